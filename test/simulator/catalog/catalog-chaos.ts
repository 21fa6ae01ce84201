/**
 * A seeded run with the faults of `chaos.ts`, in which a table is repeatedly deleted and recreated, sometimes with a
 * different key. Each time, one node misses the change because it is frozen, down, cut off or slow to update its
 * catalog. The steps of a deletion are delayed, so CreateTable often has to wait for them.
 */
import { CoveyError } from "../../../core/errors.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { RequestContext } from "../../../database/database.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { faultsOf, type DerivedDataOptions } from "../derived-data/derived-data-chaos.js";
import { DatabaseCluster } from "../derived-data/database-cluster.js";
import { describeFault } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { Watch } from "../watch.js";
import { World } from "../world/world.js";
import { withSlowDeletion } from "./slow-deletion.js";
import { TABLE_NAME, TableClients } from "./table-clients.js";
import { Incarnation, TableHistory } from "./table-history.js";

/**
 * Duration of the initial phase, in which the only fault is the node that misses each change. Few table deletions
 * finish once the other faults are active.
 */
const CALM_MS = 8_000;
const CHAOS_MS = 10_000;
const HEALED_MS = 4_000;
const CLIENTS = 2;
const CLIENT_PAUSE_MS = 150;
const RETRY_MS = 50;
const AWAY_MS = [1_000, 3_000] as const;
const ABSENCES = ["lag", "lag", "pause", "crash", "isolate"] as const;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runCatalogChaos(options: DerivedDataOptions): Promise<SeedReport> {
  const log = options.log ?? ((): void => undefined);
  const world = new World(options.seed);
  const shape = drawShape(world.stream("shape"));
  log(JSON.stringify(shape));
  const watch = new Watch({
    world,
    agreement: new LogAgreement(),
    partitionCount: shape.partitionCount,
    onStopped: (node) => nemesis.nodeStopped(node),
    corruptible: shape.corruptible.map((number) => `n${number + 1}`),
  });
  const delays = world.stream("slow deletion");
  const cluster = new DatabaseCluster(world, {
    ...shape,
    observer: watch,
    disturb: (partitions, clock) => withSlowDeletion(partitions, clock, delays),
  });
  const nemesis = new Nemesis(cluster, shape.corruptible, log);
  const workload = new RecreatingWorkload(cluster, nemesis, log);

  await cluster.start();
  // Wait for the nodes to connect.
  await world.run(world.nowMs + 1_000);
  workload.start();
  await world.run(world.nowMs + CALM_MS);
  nemesis.start(faultsOf(options), describeFault);
  await world.run(world.nowMs + CHAOS_MS);
  nemesis.heal();
  await world.run(world.nowMs + HEALED_MS);
  return {
    seed: world.seed,
    traceHash: world.traceHash(),
    counts: workload.counts,
    faults: { ...nemesis.faultCounts },
  };
}

class RecreatingWorkload {
  readonly #cluster: DatabaseCluster;
  readonly #world: World;
  readonly #nemesis: Nemesis;
  readonly #log: (line: string) => void;
  readonly #random: Random;
  readonly #history = new TableHistory();
  readonly #clients: TableClients;
  /** The node that misses the current change. */
  #absent: ReplicaNode | undefined;
  #createdWhileDeleting = 0;

  constructor(cluster: DatabaseCluster, nemesis: Nemesis, log: (line: string) => void) {
    this.#cluster = cluster;
    this.#world = cluster.world;
    this.#nemesis = nemesis;
    this.#log = log;
    this.#random = cluster.world.stream("tables");
    this.#clients = new TableClients(cluster, this.#history);
  }

  get counts(): SeedReport["counts"] {
    return {
      ...this.#clients.counts,
      "tables created": this.#history.current?.number ?? 0,
      "created after waiting for the name": this.#createdWhileDeleting,
    };
  }

  start(): void {
    this.#inBackground(this.#recreate());
    for (let i = 0; i < CLIENTS; i++) this.#inBackground(this.#runClient());
  }

  async #runClient(): Promise<never> {
    for (;;) {
      await this.#world.sleep(nextBetween(this.#random, 0, CLIENT_PAUSE_MS));
      const table = this.#history.current;
      if (table !== undefined)
        this.#inBackground(this.#pick(this.#clients.requests(this.#pick(this.#cluster.nodes), table))());
    }
  }

  async #recreate(): Promise<never> {
    let table = await this.#create();
    for (;;) {
      await this.#world.sleep(nextBetween(this.#random, 0, 500));
      const absent = (this.#absent = this.#pick(this.#cluster.nodes));
      const backMs = this.#takeOffline(absent);
      const deletion = await this.#delete(table);
      const { deleteSentMs } = table;
      table = await this.#create();
      while (!absent.isUp) await this.#world.sleep(1);
      // Send every kind of request to the absent node. If it is frozen, it receives them when it resumes.
      const requests = this.#clients.requests(absent, table).map((request) => request());
      requests.push(this.#deleteLate(absent, deletion, deleteSentMs));
      await Promise.race([Promise.all(requests), this.#world.sleep(backMs - this.#world.nowMs + 1_000)]);
      requests.forEach((request) => this.#inBackground(request));
    }
  }

  /** Makes the node miss the next change. Returns the approximate time at which it will be back. */
  #takeOffline(node: ReplicaNode): number {
    const kind = this.#pick(ABSENCES);
    const durationMs = nextBetween(this.#random, ...AWAY_MS);
    this.#log(`${this.#world.nowMs.toFixed(0)} ms: ${node.nodeId} misses the next table (${kind})`);
    if (kind === "crash" || kind === "isolate") {
      const all = this.#cluster.nodes;
      const nodes = all.map((_, i) => (all.indexOf(node) + i) % all.length);
      this.#nemesis.start([{ number: 0, kind, atMs: 0, durationMs, nodes, strength: 0 }], describeFault);
    } else if (node.isUp && kind === "pause") node.clock.pauseUntil(this.#world.nowMs + durationMs);
    else if (node.isUp) this.#cluster.learnsLate(node, durationMs);
    return this.#world.nowMs + durationMs;
  }

  /** Deletes the table while reads race with the deletion of its rows. Resolves to the operation id. */
  async #delete(table: Incarnation): Promise<string> {
    table.deleteSentMs = this.#world.nowMs;
    const absent = this.#absent!;
    for (let ms = 0; ms < 30; ms += 3)
      this.#world.after(ms, () => this.#inBackground(this.#pick(this.#clients.requests(absent, table))()));
    const operationId = `delete table ${table.number}`;
    const doneCodes = ["ResourceNotFoundException", "ResourceInUseException"];
    await this.#repeat("DeleteTable", { TableName: TABLE_NAME }, doneCodes, { operationId, retry: true });
    return operationId;
  }

  /**
   * Delivers a delayed first attempt at a DeleteTable whose table has been replaced. Like every request on a real node,
   * it has a deadline. This one is late, at the end of the time for which the operation is remembered (R11).
   */
  async #deleteLate(node: ReplicaNode, operationId: string, sentMs: number): Promise<void> {
    const leftMs = sentMs + this.#cluster.options.settings!.operationWindowMs! - this.#world.nowMs;
    const response = await this.#clients.send(
      node,
      "DeleteTable",
      { TableName: TABLE_NAME },
      { operationId, deadlineMs: node.clock.monotonicMs() + leftMs },
    );
    if (response !== undefined && !(response instanceof CoveyError))
      throw new InvariantViolation("F8", `a late attempt to ${operationId} deleted a later table`);
  }

  /**
   * Creates and populates the next table. The table's number is stored in each item and used as the table's read
   * capacity, so that responses show which table they came from.
   */
  async #create(): Promise<Incarnation> {
    const number = this.#history.all.length + 1;
    const table = new Incarnation(number, this.#random.next() < 0.25 ? "b" : "a");
    this.#history.all.push(table);
    const ProvisionedThroughput = { ReadCapacityUnits: number, WriteCapacityUnits: 1 };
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
    this.#log(`${this.#world.nowMs.toFixed(0)} ms: table ${number} is filled`);
    return table;
  }

  /** Resolves to true if table `number` exists now. CreateTable is refused while the previous one is DELETING (F1). */
  async #tryCreate(input: object, number: number): Promise<boolean> {
    const node = this.#presentNode();
    const old = node.isUp ? this.#cluster.databaseOf(node).tables.byName(TABLE_NAME) : undefined;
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
      described?.Table?.ProvisionedThroughput.ReadCapacityUnits === number
    );
  }

  #presentNode(): ReplicaNode {
    return this.#pick(this.#cluster.nodes.filter((one) => one !== this.#absent));
  }

  /**
   * Retries a request until it succeeds or fails with one of `doneCodes`, which show that an earlier attempt took
   * effect. Throws InvariantViolation if the first attempt fails with one of them.
   */
  async #repeat(
    operation: string,
    input: object,
    doneCodes: readonly string[] = [],
    context?: RequestContext,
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

  #inBackground(work: Promise<unknown>): void {
    work.catch((error: unknown) => this.#world.fail(error));
  }
}
