/**
 * Clients that use the table through every node until stopped, and record the results. They work on registers (to check
 * linearizability), counters whose increments are retried until they succeed, and items that are written only once.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import type { Item } from "../../../core/items/attribute-value.js";
import { nextInteger, SeededRandom } from "../../../core/random.js";
import { textOfItem } from "../../checkers/item-text.js";
import type { RegisterOperation } from "../../checkers/linearizability.js";
import { SEED } from "../../harness/mode.js";
import type { RegisterResult } from "../../simulator/log/register-machine.js";
import type { Client, RequestOutcome } from "./clients.js";
import type { Pace } from "./pace.js";
import type { LoadRecord } from "./record.js";
import { colorOf, itemOf, TABLE, valueOf } from "./table.js";

const random = new SeededRandom(SEED);

/** Number of concurrent loops of each kind, per client. */
const LANES = { registers: 2, counters: 2, onceWritten: 1 };
const PAUSE_MS = { registers: 60, counters: 80, onceWritten: 100, witnesses: 30 };
/**
 * Number of registers in use at a time. Each is replaced after `OPERATIONS_EACH` operations, to keep its history small
 * enough for the checker.
 */
const REGISTERS = 8;
const OPERATIONS_EACH = 120;
/** Number of counters, chosen so that every partition gets some. */
export const COUNTERS = 64;

type Command = Extract<RegisterOperation, { kind: "write" }>["command"];

export interface WorkloadOptions {
  /** Bytes of padding in the items that are written once. Default: 0. */
  readonly paddingBytes?: number;
  /** Multiplies the pauses between requests. Default: 1. */
  readonly pauseFactor?: number;
}

export class Workload {
  readonly #options: WorkloadOptions;
  readonly #record: LoadRecord;
  readonly #pace: Pace | undefined;
  readonly #lanes: Promise<void>[];
  readonly #registers = Array.from({ length: REGISTERS }, (_, i) => ({ name: `r${i}-0`, uses: 0 }));
  /** The last value seen in each register, used to build conditions that have a chance of succeeding. */
  readonly #seen = new Map<string, number | null>();
  #isStopped = false;
  #value = 0;
  #counter = 0;

  /**
   * Starts the clients. Each client in `witnesses` only reads registers, always through the same node, mainly to catch
   * stale reads from a deposed leader that still thinks it is the leader.
   */
  constructor(
    clients: readonly Client[],
    witnesses: readonly Client[],
    record: LoadRecord,
    options: WorkloadOptions = {},
    pace?: Pace,
  ) {
    this.#options = options;
    this.#record = record;
    this.#pace = pace;
    const lanes = (
      count: number,
      pauseMs: number,
      turn: (client: Client) => Promise<void>,
    ): Promise<void>[] =>
      clients.flatMap((client) =>
        Array.from({ length: count }, () => this.#repeat(pauseMs, () => turn(client))),
      );
    this.#lanes = [
      ...lanes(LANES.registers, PAUSE_MS.registers, (client) => this.#useRegister(client)),
      ...lanes(LANES.counters, PAUSE_MS.counters, (client) => this.#increment(client)),
      ...lanes(LANES.onceWritten, PAUSE_MS.onceWritten, (client) => this.#writeOnce(client)),
      ...witnesses.map((witness) => this.#repeat(PAUSE_MS.witnesses, () => this.#witness(witness))),
    ];
    // Suppress unhandled rejections here. `stop` rethrows the errors.
    for (const lane of this.#lanes) lane.catch(() => undefined);
  }

  /** Stops the clients and resolves once nothing is in flight. Rejects if a client hit an unexpected error. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#lanes);
  }

  async #repeat(pauseMs: number, turn: () => Promise<void>): Promise<void> {
    while (!this.#isStopped) {
      await turn();
      await delay(pauseMs * (this.#options.pauseFactor ?? 1) * (0.5 + random.next()));
      await this.#pace?.turn();
    }
  }

  async #useRegister(client: Client): Promise<void> {
    const slot = nextInteger(random, REGISTERS);
    const register = this.#registers[slot]!;
    const key = register.name;
    if (++register.uses === OPERATIONS_EACH)
      this.#registers[slot] = { name: `r${slot}-${this.#value}`, uses: 0 };
    const kind = random.next();
    if (kind < 0.4) await this.#read(client, key);
    else if (kind < 0.65) await this.#write(client, { kind: "put", key, value: ++this.#value });
    else if (kind < 0.75) await this.#write(client, { kind: "delete", key });
    else {
      const expected = this.#seen.get(key) ?? null;
      await this.#write(client, { kind: "compareAndSet", key, expected, value: ++this.#value });
    }
  }

  async #read(client: Client, key: string): Promise<void> {
    const calledMs = performance.now();
    const end = await this.#send(client, ...readOf(key));
    if (end.kind === "ok") this.#seen.set(key, this.#noteRead(client, key, calledMs, end));
  }

  /**
   * Reads a random register and records the result. Failed reads are ignored, because a node affected by a fault is
   * allowed to reject them.
   */
  async #witness(client: Client): Promise<void> {
    const key = this.#registers[nextInteger(random, REGISTERS)]!.name;
    const [calledMs, wallMs] = [performance.now(), Date.now()];
    const [operation, input] = readOf(key);
    const end = await client.send(operation, { TableName: TABLE, ...input });
    if (end.kind !== "ok") return;
    this.#noteRead(client, key, calledMs, end);
    this.#record.ended(client.protocol, "ok", wallMs);
  }

  #noteRead(
    client: Client,
    key: string,
    calledMs: number,
    end: Extract<RequestOutcome, { kind: "ok" }>,
  ): number | null {
    const value = valueOf(end.response.Item);
    const returnedMs = performance.now();
    const { protocol: node } = client;
    this.#record.history.record({
      key,
      node,
      operation: { kind: "read" },
      calledMs,
      returnedMs,
      result: { value },
    });
    return value;
  }

  async #write(client: Client, command: Command): Promise<void> {
    const key = (command as { key: string }).key;
    const calledMs = performance.now();
    const end = await this.#send(client, ...requestOf(command));
    if ("value" in command) this.#noteValue(itemOf(key, command.value), end);
    if (end.kind === "failed") return;
    const result = resultOf(end);
    if (result !== undefined) this.#seen.set(key, result.before);
    if (end.kind === "ok" && "value" in command) this.#seen.set(key, command.value);
    const returnedMs = end.kind === "unknown" ? Infinity : performance.now();
    const operation = { kind: "write", command } as const;
    this.#record.history.record({ key, node: client.protocol, operation, calledMs, returnedMs, result });
  }

  /** Increments a counter, retrying with the same operation id until it succeeds or the workload stops. */
  async #increment(client: Client): Promise<void> {
    const key = `c${this.#counter++ % COUNTERS}`;
    const operationId = randomUUID();
    const calledMs = Date.now();
    const input = {
      Key: { id: { S: key } },
      UpdateExpression: "ADD #value :one SET #color = :color",
      ExpressionAttributeNames: { "#value": "value", "#color": "color" },
      ExpressionAttributeValues: { ":one": { N: "1" }, ":color": { S: colorOf(this.#counter) } },
    };
    let isUnknown = false;
    let end: RequestOutcome;
    do {
      end = await this.#send(client, "UpdateItem", input, operationId);
      isUnknown ||= end.kind === "unknown";
    } while (end.kind !== "ok" && !this.#isStopped);
    if (end.kind === "ok") this.#record.retriedUntilSuccess(calledMs);
    this.#record.history.incremented(key, end.kind === "ok" ? "ok" : isUnknown ? "unknown" : "failed");
  }

  async #writeOnce(client: Client): Promise<void> {
    const id = randomUUID();
    const item = {
      ...itemOf(id, ++this.#value),
      padding: { S: "x".repeat(this.#options.paddingBytes ?? 0) },
    };
    const end = await this.#send(client, "PutItem", { Item: item });
    this.#noteValue(item, end);
    this.#record.written.set(id, end.kind as "ok" | "failed" | "unknown");
  }

  #noteValue(item: Item, end: RequestOutcome): void {
    const outcome = end.kind === "unmet" ? "failed" : end.kind;
    this.#record.values.push({ key: item["id"]!.S!, value: textOfItem(item), end: outcome });
  }

  async #send(
    client: Client,
    operation: string,
    input: object,
    operationId?: string,
  ): Promise<RequestOutcome> {
    const calledMs = Date.now();
    const end = await client.send(operation, { TableName: TABLE, ...input }, operationId);
    const kind = end.kind === "unmet" ? "ok" : end.kind;
    this.#record.ended(client.protocol, kind, calledMs, "why" in end ? end.why : "");
    return end;
  }
}

function readOf(key: string): [operation: string, input: object] {
  return ["GetItem", { Key: { id: { S: key } }, ConsistentRead: true }];
}

/** Builds a write request. Every write asks for the previous item. */
function requestOf(command: Command): [operation: string, input: object] {
  const { key } = command as { key: string };
  if (command.kind === "delete") return ["DeleteItem", { Key: { id: { S: key } }, ReturnValues: "ALL_OLD" }];
  const put = { Item: itemOf(key, command.value), ReturnValues: "ALL_OLD" };
  if (command.kind !== "compareAndSet") return ["PutItem", put];
  const condition =
    command.expected === null
      ? { ConditionExpression: "attribute_not_exists(id)" }
      : {
          ConditionExpression: "#value = :expected",
          ExpressionAttributeNames: { "#value": "value" },
          ExpressionAttributeValues: { ":expected": { N: String(command.expected) } },
        };
  return ["PutItem", { ...put, ...condition, ReturnValuesOnConditionCheckFailure: "ALL_OLD" }];
}

function resultOf(end: RequestOutcome): RegisterResult | undefined {
  switch (end.kind) {
    case "ok":
      return { applied: true, before: valueOf(end.response.Attributes) };
    case "unmet":
      return { applied: false, before: valueOf(end.item) };
    default:
      return undefined;
  }
}
