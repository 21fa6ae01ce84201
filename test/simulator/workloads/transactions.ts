/**
 * Clients that run transactions, whose steps are late, lost or repeated. The history must be strictly serializable, and
 * no item may stay locked.
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import { TaskRunner } from "../../../database/jobs/runner/task-runner.js";
import { TransactionSweeper } from "../../../database/jobs/transaction-sweeper.js";
import { isTableLock } from "../../../database/records/table-lock.js";
import { COLLECTABLE_ROWS, tokenOfRecordKey } from "../../../database/records/transaction-record.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { NO_LOG } from "../../support/no-log.js";
import { TransactionClients, type Call, type Reply } from "../../support/transaction-clients.js";
import { slowTransactionSteps, UNDECIDED_TOKEN } from "../faults/slow-steps.js";
import type { SimulatedNode } from "../node.js";
import { NEEDS_EVERY_WRITE, type Run, type Workload, type WorkloadKind } from "../workload.js";
import { keyIn, tableWithIndexes } from "./indexes/simulated-table.js";

const TABLE = "Transactions";
const CLIENTS = 6;
const UNKNOWN: Reply = { end: "unknown" };
/** Fraction of calls for which the client retries while the first attempt is still running (T12). */
const SHORT_TIMEOUT_SHARE = 0.15;
const FORGET_MS = 250;
/** Deadline for releasing all locks after the last client has finished. */
const FREE_MS = 10_000;
/** How long a lock may outlive its coordinator. */
const LOCK_MS_MAX = 3_000;

export const transactions: WorkloadKind = {
  name: "transactions",
  excludes: NEEDS_EVERY_WRITE,
  // Far more transactions conflict while no node is failing.
  racesMs: 3_000,
  // One partition that decides, and two other participants.
  partitionCount: 4,
  create: (run) => new Transactions(run),
};

class Transactions implements Workload {
  counts = {};
  readonly #run: Run;
  readonly #random: Random;
  readonly #clients: TransactionClients;
  /** The calls that nodes are still processing, including those whose client has given up. */
  readonly #running = new Set<Call>();
  /** No client will send these tokens again. */
  readonly #doneTokens = new Set<string>();

  constructor(run: Run) {
    this.#run = run;
    this.#random = run.world.stream("transactions");
    slowTransactionSteps(run);
    this.#clients = new TransactionClients({
      table: TABLE,
      itemCount: 2 + nextInteger(this.#random, 3) ** 2,
      pauseMsMax: 100,
      send: (call, random) => this.#send(call, random),
      sleep: (ms) => run.world.sleep(ms),
      onTokenDone: (token) => this.#doneTokens.add(token),
    });
  }

  setUp(): Promise<void> {
    return this.#run.cluster.createTable(tableWithIndexes(TABLE, 2));
  }

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    if (this.#random.next() < 0.5) this.#run.repeat("forget early", FORGET_MS, () => this.#forgetEarly());
    if (this.#random.next() < 0.3) this.#run.start(this.#flicker());
    signal.addEventListener("abort", () => this.#clients.stop());
    await Promise.all(
      Array.from({ length: CLIENTS }, (_, i) => this.#clients.run(world.stream(`transaction client ${i}`))),
    );
    await cluster.until("all transactions have ended", () => this.#running.size === 0);
  }

  async check(): Promise<void> {
    const { cluster, world } = this.#run;
    if (!(await world.poll(FREE_MS, () => !this.#isAnyLocked)))
      throw new InvariantViolation("T8", "items stay locked");
    await this.#clients.check(this.#random);
    await this.#checkTokenMisuse();
    const lockedMs = this.#run.survivesCrash ? await this.#checkLocksOfDeadCoordinator() : 0;
    this.counts = { ...this.#clients.counts, "coordinators killed with locks": Math.sign(lockedMs) };
    await cluster.until("the cluster settles", () => cluster.isSettled);
  }

  /** Until the first fault, creates and deletes an item together with a flag. A snapshot with the flag set must have the item (T16). */
  async #flicker(): Promise<void> {
    const { cluster, world, plan } = this.#run;
    const stop = new AbortController();
    world.after(plan.racesMs, () => stop.abort());
    const [item, flag] = [0, 1].map((i) => ({
      TableName: TABLE,
      Key: { pk: { S: keyIn(i, cluster) } },
    }));
    const write = (random: Random) => {
      const isThere = random.next() < 0.5;
      const Put = { TableName: TABLE, Item: { ...flag!.Key, isThere: { BOOL: isThere } } };
      return cluster.send(random, "TransactWriteItems", {
        TransactItems: [{ Put }, isThere ? { Put: { TableName: TABLE, Item: item!.Key } } : { Delete: item }],
      });
    };
    const read = async (random: Random): Promise<void> => {
      const { response } = await cluster.send<{ Responses: { Item?: Item }[] }>(random, "TransactGetItems", {
        TransactItems: [{ Get: item }, { Get: flag }],
      });
      const [found, said] = response?.Responses ?? [];
      if (said?.Item?.["isThere"]?.BOOL === true && found?.Item === undefined)
        throw new InvariantViolation(
          "T16",
          "a snapshot lacks an item that was written together with another",
        );
    };
    const options = { pauseMs: 20, signal: stop.signal };
    await Promise.all([
      this.#run.clients({ ...options, name: "flickering writer" }, write),
      this.#run.clients({ ...options, name: "flickering reader", count: 6 }, read),
    ]);
  }

  get #isAnyLocked(): boolean {
    const replicas = this.#run.cluster.partitions.flatMap(({ replicas }) => replicas);
    return replicas.some(({ replica }) => replica.view.locks().some((lock) => !isTableLock(lock)));
  }

  /** Sends a call to a random node, with a random client timeout. */
  async #send(call: Call, random: Random): Promise<Reply> {
    const { cluster, world } = this.#run;
    const node = cluster.anyNode(random);
    if (node === undefined) return UNKNOWN;
    const hasShortTimeout = call.operationId !== undefined && random.next() < SHORT_TIMEOUT_SHARE;
    const timeoutMs = hasShortTimeout
      ? nextBetween(random, 0, 20)
      : nextBetween(random, 300, node.settings.requestTimeoutMs);
    const reply = await Promise.race([this.#sendTo(node, call), world.sleep(timeoutMs).then(() => UNKNOWN)]);
    world.trace(`${call.operationId} ${call.operation} ${reply.end}`);
    return reply;
  }

  async #sendTo(node: SimulatedNode, call: Call): Promise<Reply> {
    this.#running.add(call);
    const { end, response, error } = await node.send(call.operation, call.input, call);
    this.#running.delete(call);
    return end === "unknown" ? UNKNOWN : { end, code: error?.code, body: response ?? error?.details };
  }

  /** Makes the leaders discard decisions that no client or coordinator will ask for again, without the usual wait (T10). */
  #forgetEarly(): void {
    const { cluster } = this.#run;
    for (const { partition } of cluster.partitions)
      void cluster
        .leaderOf(partition)
        ?.call(async ({ clock, driver, database, services: { background, router } }) => {
          const view = driver.localPartition(partition)?.view;
          // Leave disk errors for the node's own reads to detect.
          const rows = (await view?.scan({ ...COLLECTABLE_ROWS.record, limit: 1_000 }).catch(() => [])) ?? [];
          const unused = rows.filter(({ key }) => this.#isUnused(tokenOfRecordKey(key)));
          const sweeper = new TransactionSweeper({
            partitions: router,
            local: driver,
            time: database.time,
          });
          const runner = new TaskRunner(sweeper.name, { clock, background, logger: NO_LOG });
          runner.start();
          await runner.run("forget early", (attempt) => sweeper.forgetDecisions(partition, unused, attempt));
        });
  }

  #isUnused(token: string): boolean {
    const hasToken = ({ input }: Call): boolean =>
      "ClientRequestToken" in input && input.ClientRequestToken === token;
    return this.#doneTokens.has(token) && ![...this.#running].some(hasToken);
  }

  /** Checks that a token cannot be used for another request, even if the two share no partition (T13). */
  async #checkTokenMisuse(): Promise<void> {
    const node = this.#run.cluster.nodesUp[0]!;
    const [first, second] = shuffle(this.#random, [[0], [1, 2]]).map((partitions) =>
      this.#put(partitions, "misused"),
    );
    const [used, { end, code }] = [await this.#sendTo(node, first!), await this.#sendTo(node, second!)];
    // A disk that turns out to be corrupt now can cost a partition its majority.
    const isExcused = end !== "ok" && this.#run.has("damagedDisk");
    if (used.end === "ok" && code !== "IdempotentParameterMismatchException" && !isExcused)
      throw new InvariantViolation("T13", `another request with a used token ends as ${code ?? end}`);
  }

  /**
   * Checks that locks are released when a coordinator is killed mid-transaction and there is no other traffic to trigger
   * a leader election (T8). Resolves to the milliseconds until the last lock was released.
   */
  async #checkLocksOfDeadCoordinator(): Promise<number> {
    const { cluster, world } = this.#run;
    const random = this.#random;
    const [victim, other] = [cluster.anyNode(random)!, cluster.anyNode(random)!];
    // Cut one link, so that the victim's last entries reach only one other replica.
    if (other !== victim) cluster.network.cut(victim.name, other.name, true);
    const hangs = random.next() < 0.4;
    void this.#sendTo(victim, this.#put(shuffle(random, [0, 1, 2]), hangs ? UNDECIDED_TOKEN : "abandoned"));
    await world.sleep(nextBetween(random, 0, hangs ? 500 : 8));
    victim.crash({ powerCut: false });
    const diedMs = world.nowMs;
    let lockedMs = 0;
    // Keep polling even when no locks are held. A prepare that the dead node left uncommitted may be committed later and
    // lock its items then.
    for (; world.nowMs < diedMs + 3 * LOCK_MS_MAX; await world.sleep(50))
      if (this.#isAnyLocked) lockedMs = Math.round(world.nowMs - diedMs);
    if (lockedMs >= LOCK_MS_MAX)
      throw new InvariantViolation("T8", `an item is locked ${lockedMs} ms after its coordinator died`);
    cluster.network.healAll();
    void victim.start();
    return lockedMs;
  }

  #put(partitions: readonly number[], ClientRequestToken: string): Call {
    const TransactItems = partitions.map((partition) => ({
      Put: { TableName: TABLE, Item: { pk: { S: keyIn(partition, this.#run.cluster) } } },
    }));
    return { operation: "TransactWriteItems", input: { TransactItems, ClientRequestToken } };
  }
}
