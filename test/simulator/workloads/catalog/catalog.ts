/**
 * A table is repeatedly deleted and recreated, sometimes with a different key. Each time, one node misses the change because it
 * is frozen, down, cut off or slow to update its catalog. No response may come from a table that was replaced (F1 to F8).
 */
import { CoveyError } from "../../../../core/errors.js";
import { nextBetween, nextInteger, type Random } from "../../../../core/random.js";
import { RecordKind } from "../../../../core/record-kind.js";
import { decodeCommand } from "../../../../database/commands/write-command.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { tableRequest } from "../../../support/tables.js";
import type { SimulatedCluster } from "../../cluster.js";
import { between } from "../../faults/links.js";
import type { Attempt, SimulatedNode } from "../../node.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../../workload.js";
import type { World } from "../../world/world.js";
import { READ_UNITS, TABLE_NAME, TableClients } from "./table-clients.js";
import { Incarnation, TableHistory } from "./table-history.js";

/** The probability that a step of a deletion is delayed, as by an unavailable partition or a large table. */
const DELAYED: Readonly<Record<string, number>> = { close: 0.15, sweep: 0.4 };
/** Longer than DeleteTable waits (F7), so CreateTable often has to wait for the name. */
const DELAY_MS = [2_000, 5_000] as const;
const CLIENTS = 2;
const CLIENT_PAUSE_MS = 150;
const RETRY_MS = 50;
const AWAY_MS = [1_000, 3_000] as const;
const ABSENCES = ["lag", "lag", "pause", "crash", "isolate"] as const;

export const catalog: WorkloadKind = {
  name: "catalog",
  excludes: NEEDS_EVERY_WRITE,
  // Few deletions finish once nodes are failing.
  racesMs: 8_000,
  create: (run) => new Catalog(run),
};

class Catalog implements Workload {
  readonly #run: Run;
  readonly #cluster: SimulatedCluster;
  readonly #world: World;
  readonly #random: Random;
  readonly #history = new TableHistory();
  readonly #clients: TableClients;
  /** The node that misses the current change. */
  #absent: SimulatedNode | undefined;
  #createdWhileDeleting = 0;

  constructor(run: Run) {
    const { cluster, world, nemesis } = run;
    this.#run = run;
    this.#cluster = cluster;
    this.#world = world;
    this.#random = world.stream("tables");
    this.#clients = new TableClients(cluster, this.#history);
    const random = world.stream("slow deletion");
    cluster.disturbances.add((partitions, clock) => ({
      ...partitions,
      write: async (partition, bytes, options) => {
        const command = decodeCommand(bytes);
        const share =
          nemesis.isHealed || (command.kind === "sweep" && command.keys[0]?.[0] === RecordKind.outbox)
            ? 0
            : DELAYED[command.kind];
        if (random.next() < (share ?? 0)) await clock.sleep(nextBetween(random, ...DELAY_MS));
        return await partitions.write(partition, bytes, options);
      },
    }));
  }

  get counts(): Workload["counts"] {
    return {
      ...this.#clients.counts,
      "tables created": this.#history.current?.number ?? 0,
      "created after waiting for the name": this.#createdWhileDeleting,
    };
  }

  async setUp(): Promise<void> {
    await this.#create();
  }

  async run(signal: AbortSignal): Promise<void> {
    const clients = this.#run.clients(
      { name: "catalog client", count: CLIENTS, pauseMs: CLIENT_PAUSE_MS, signal },
      async () => {
        const requests = this.#clients.requests(this.#pick(this.#cluster.nodes), this.#history.current!);
        this.#run.start(this.#pick(requests)());
      },
    );
    await Promise.all([clients, this.#recreate(signal)]);
  }

  /** Sends every kind of request to every node once more. */
  async check(): Promise<void> {
    for (const node of this.#cluster.nodesUp)
      await Promise.all(this.#clients.requests(node, this.#history.current!).map((request) => request()));
  }

  async #recreate(signal: AbortSignal): Promise<void> {
    for (let table = this.#history.current!; !signal.aborted;) {
      await this.#world.sleep(nextBetween(this.#random, 0, 500));
      const absent = (this.#absent = this.#pick(this.#cluster.present));
      const backMs = this.#takeOffline(absent);
      const deletion = await this.#delete(table);
      const { deleteSentMs } = table;
      table = await this.#create();
      for (const endMs = backMs + 3_000; !absent.isUp && this.#world.nowMs < endMs;)
        await this.#world.sleep(1);
      // Send every kind of request to the absent node. If it is frozen, it receives them when it resumes.
      const requests = this.#clients.requests(absent, table).map((request) => request());
      requests.push(this.#deleteLate(absent, deletion, deleteSentMs));
      await Promise.race([Promise.all(requests), this.#world.sleep(backMs - this.#world.nowMs + 1_000)]);
      requests.forEach((request) => this.#run.start(request));
    }
  }

  /** Makes the node miss the next change. Returns the approximate time at which it will be back. */
  #takeOffline(node: SimulatedNode): number {
    const kind = this.#pick(ABSENCES);
    const durationMs = nextBetween(this.#random, ...AWAY_MS);
    const { cluster, nemesis } = this.#run;
    if (nemesis.isHealed) return this.#world.nowMs;
    cluster.log(`${node.name} misses the next table (${kind})`);
    if (kind === "crash") nemesis.crash(node, { powerCut: false, awayMs: durationMs });
    else if (kind === "isolate") nemesis.cut(between([node], cluster.nodes), durationMs);
    else if (node.isUp && kind === "pause") node.clock.pauseUntil(this.#world.nowMs + durationMs);
    else if (node.isUp) this.#cluster.learnsLate(node, durationMs);
    return this.#world.nowMs + durationMs;
  }

  /** Deletes the table while reads race with the deletion of its rows. Resolves to the operation id. */
  async #delete(table: Incarnation): Promise<string> {
    table.deleteSentMs = this.#world.nowMs;
    const absent = this.#absent!;
    for (let ms = 0; ms < 30; ms += 3)
      this.#world.after(ms, () => this.#run.start(this.#pick(this.#clients.requests(absent, table))()));
    const operationId = `delete table ${table.number}`;
    const doneCodes = ["ResourceNotFoundException", "ResourceInUseException"];
    await this.#repeat("DeleteTable", { TableName: TABLE_NAME }, doneCodes, { operationId, retry: true });
    return operationId;
  }

  /**
   * Delivers a delayed first attempt at a DeleteTable whose table has been replaced. Its deadline is no later than the end
   * of the time for which the operation is remembered (R11).
   */
  async #deleteLate(node: SimulatedNode, operationId: string, sentMs: number): Promise<void> {
    const { operationWindowMs, requestTimeoutMs } = node.settings;
    const heldMs = Math.max(0, this.#world.nowMs + requestTimeoutMs - sentMs - operationWindowMs);
    const response = await this.#clients.send(
      node,
      "DeleteTable",
      { TableName: TABLE_NAME },
      { operationId, heldMs },
    );
    if (response !== undefined && !(response instanceof CoveyError))
      throw new InvariantViolation("F8", `a late attempt to ${operationId} deleted a later table`);
  }

  /**
   * Creates and populates the next table. The table's number is stored in each item and added to the table's read
   * capacity, so that responses show which table they came from.
   */
  async #create(): Promise<Incarnation> {
    const number = this.#history.all.length + 1;
    const table = new Incarnation(number, this.#random.next() < 0.25 ? "b" : "a");
    this.#history.all.push(table);
    const ProvisionedThroughput = { ReadCapacityUnits: READ_UNITS + number, WriteCapacityUnits: 1_000 };
    const request = { BillingMode: "PROVISIONED", ProvisionedThroughput };
    table.createSentMs = this.#world.nowMs;
    const input = tableRequest(TABLE_NAME, `${table.keyName}:S`, { request });
    while (!(await this.#tryCreate(input, number))) await this.#world.sleep(RETRY_MS);
    table.createdMs = this.#world.nowMs;
    for (const key of this.#clients.fixedKeys) {
      const Item = { [table.keyName]: { S: key }, table: { N: String(number) } };
      await this.#repeat("PutItem", { TableName: TABLE_NAME, Item });
    }
    table.filledMs = this.#world.nowMs;
    this.#cluster.log(`table ${number} is filled`);
    return table;
  }

  /** Resolves to true if table `number` exists now. CreateTable is refused while the previous one is DELETING (F1). */
  async #tryCreate(input: object, number: number): Promise<boolean> {
    const node = this.#presentNode();
    const old = node.isUp ? node.tables.byName(TABLE_NAME) : undefined;
    const response = await this.#clients.send(node, "CreateTable", input);
    if (response === undefined) return false;
    if (!(response instanceof CoveyError)) {
      if (old?.table.deletedAtMs !== undefined) this.#createdWhileDeleting++;
      return true;
    }
    // An earlier attempt may have taken effect.
    const described = await this.#clients.send(this.#presentNode(), "DescribeTable", {
      TableName: TABLE_NAME,
    });
    return (
      !(described instanceof CoveyError) &&
      described?.Table?.ProvisionedThroughput.ReadCapacityUnits === READ_UNITS + number
    );
  }

  #presentNode(): SimulatedNode {
    const others = this.#cluster.present.filter((one) => one !== this.#absent);
    return this.#pick(others.some(({ isUp }) => isUp) ? others : this.#cluster.present);
  }

  /**
   * Retries a request until it succeeds or fails with one of `doneCodes`, which show that an earlier attempt took
   * effect. Throws InvariantViolation if the first attempt fails with one of them.
   */
  async #repeat(
    operation: string,
    input: object,
    doneCodes: readonly string[] = [],
    context?: Attempt,
  ): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      const response = await this.#clients.send(this.#presentNode(), operation, input, context);
      if (response instanceof CoveyError) {
        const isDone = doneCodes.includes(response.code);
        if (isDone && attempt === 1)
          throw new InvariantViolation("F1", `the first ${operation} got ${response.code}`);
        if (isDone) return;
      } else if (response !== undefined) return;
      await this.#world.sleep(RETRY_MS);
    }
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[nextInteger(this.#random, choices.length)]!;
  }
}
