/**
 * Clients that read and write a few registers and counters, one item at a time. Every item must be linearizable (I1), no
 * increment may be lost or counted twice (I5), and an eventual read shows what its node has acknowledged (R37).
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextInteger, type Random } from "../../../core/random.js";
import { OwnWrites } from "../../checkers/own-writes.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { History } from "../history.js";
import type { RegisterCommand } from "../log/register-machine.js";
import type { Outcome, SimulatedNode } from "../node.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";
import { keyIn } from "./indexes/simulated-table.js";

const TableName = "Registers";
const CLIENTS = 5;
/** The sort keys in each partition. */
const REGISTERS = ["a", "b"];
const COUNTER = "counter";

type Command = Exclude<RegisterCommand, { kind: "putAll" }>;

export const registers: WorkloadKind = {
  name: "registers",
  excludes: NEEDS_EVERY_WRITE,
  create: (run) => new Registers(run),
};

class Registers implements Workload {
  readonly #run: Run;
  readonly #history = new History();
  readonly #ownWrites = new OwnWrites();
  readonly #partitionKeys: readonly string[];
  readonly counts = this.#history.counts;
  #lastNumber = 0;

  constructor(run: Run) {
    const { partitionCount } = run.cluster.options;
    this.#run = run;
    this.#partitionKeys = Array.from({ length: partitionCount }, (_, i) => keyIn(i, run.cluster));
  }

  setUp(): Promise<void> {
    return this.#run.cluster.createTable(tableRequest(TableName, "pk:S sk:S"));
  }

  run(signal: AbortSignal): Promise<void> {
    return this.#run.clients(
      { name: "register client", count: CLIENTS, pauseMs: 100, signal },
      async (random) => {
        const node = this.#run.cluster.anyNode(random);
        if (node === undefined) return;
        const pk = this.#partitionKeys[nextInteger(random, this.#partitionKeys.length)]!;
        const key = `${pk}/${REGISTERS[nextInteger(random, REGISTERS.length)]}`;
        const counter = `${pk}/${COUNTER}`;
        const value = ++this.#lastNumber;
        const dice = random.next();
        if (dice < 0.3) await this.#read(node, dice < 0.25 ? key : counter);
        else if (dice < 0.4) await this.#readOwnWrites(node, counter);
        else if (dice < 0.65) await this.#write(random, node, { kind: "put", key, value });
        else if (dice < 0.7) await this.#write(random, node, { kind: "delete", key });
        else await this.#write(random, node, { kind: "add", key: counter, value: 1 });
      },
    );
  }

  async check(): Promise<void> {
    const { cluster, world } = this.#run;
    for (const key of this.#partitionKeys.flatMap((pk) =>
      [...REGISTERS, COUNTER].map((sk) => `${pk}/${sk}`),
    )) {
      const calledMs = world.nowMs;
      const { Item } = await cluster.insist<{ Item?: Item }>("GetItem", {
        ...targetOf(key),
        ConsistentRead: true,
      });
      this.#recordRead(key, "any node", calledMs, Item);
    }
    Object.assign(this.counts, {
      "histories checked": [...this.#history.keys].length - this.#history.check(),
    });
  }

  async #write(random: Random, node: SimulatedNode, command: Command): Promise<void> {
    const { world } = this.#run;
    const { key, kind } = command;
    const calledMs = world.nowMs;
    const [operation, input] = requestFor(command);
    const { end, response, server } = checked(
      await this.#run.write<{ Attributes?: Item }>(random, node, operation, input),
    );
    this.#history.counts[end]++;
    if (kind === "add") this.#history.incremented(key, end);
    if (end === "failed") return;
    const result = response && { applied: true, before: valueOf(response.Attributes) };
    if (kind === "add" && result !== undefined)
      this.#ownWrites.acknowledged(server, key, (result.before ?? 0) + 1);
    const returnedMs = end === "ok" ? world.nowMs : Infinity;
    this.#history.record({
      key,
      node: node.name,
      operation: { kind: "write", command },
      calledMs,
      returnedMs,
      result,
    });
  }

  async #read(node: SimulatedNode, key: string): Promise<void> {
    const calledMs = this.#run.world.nowMs;
    const { response } = checked(
      await node.execute<{ Item?: Item }>("GetItem", { ...targetOf(key), ConsistentRead: true }),
    );
    if (response !== undefined) this.#recordRead(key, node.name, calledMs, response.Item);
  }

  async #readOwnWrites(node: SimulatedNode, key: string): Promise<void> {
    const { server } = node;
    const least = this.#ownWrites.least(server, key);
    const { response } = checked(await node.execute<{ Item?: Item }>("GetItem", targetOf(key)));
    if (response !== undefined) this.#ownWrites.shown(server, key, valueOf(response.Item), least);
  }

  #recordRead(key: string, node: string, calledMs: number, item: Item | undefined): void {
    const returnedMs = this.#run.world.nowMs;
    this.#history.record({
      key,
      node,
      operation: { kind: "read" },
      calledMs,
      returnedMs,
      result: { value: valueOf(item) },
    });
  }
}

/** All requests are valid, so only faults and load may make them fail. */
function checked<T extends Outcome<unknown>>(outcome: T): T {
  if (
    outcome.error === undefined ||
    /^(Throttling|ServiceUnavailable|InternalServer)/.test(outcome.error.code)
  )
    return outcome;
  throw new InvariantViolation("I1", `a valid request got ${outcome.error.code}: ${outcome.error.message}`);
}

function targetOf(key: string) {
  const [pk, sk] = key.split("/");
  return { TableName, Key: { pk: { S: pk }, sk: { S: sk } } };
}

function requestFor(command: Command): readonly [string, object] {
  const target = { ...targetOf(command.key), ReturnValues: "ALL_OLD" };
  if (command.kind === "delete") return ["DeleteItem", target];
  const UpdateExpression = command.kind === "add" ? "ADD n :n" : "SET n = :n";
  return [
    "UpdateItem",
    { ...target, UpdateExpression, ExpressionAttributeValues: { ":n": { N: `${command.value}` } } },
  ];
}

function valueOf(item: Item | undefined): number | null {
  return item === undefined ? null : Number(item["n"]!.N);
}
