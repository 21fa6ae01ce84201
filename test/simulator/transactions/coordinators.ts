/**
 * The nodes as clients of transactions reach them. It knows which calls are still running, and so which decisions could be
 * forgotten now without waiting for ten minutes.
 */
import { CoveyError, refusalOfRetry } from "../../../core/errors.js";
import { nextBetween, type Random } from "../../../core/random.js";
import { tokenOfRecordKey, FORGOTTEN_ROWS } from "../../../database/records/transaction-record.js";
import { TaskRunner } from "../../../database/jobs/runner/task-runner.js";
import { TransactionSweeper } from "../../../database/jobs/transaction-sweeper.js";
import { NO_LOG } from "../../support/no-log.js";
import type { Call, Reply } from "../../support/transaction-clients.js";
import type { DatabaseCluster } from "../attachments/database-cluster.js";
import type { SimulatedNode } from "../node.js";

const UNKNOWN: Reply = { end: "unknown" };
/** These clients try again while their first attempt is still running (T12). */
const IMPATIENT_SHARE = 0.15;

export class Coordinators {
  readonly #cluster: DatabaseCluster;
  readonly #running = new Set<Call>();
  readonly #doneTokens = new Set<string>();

  constructor(cluster: DatabaseCluster) {
    this.#cluster = cluster;
  }

  /** How many calls nodes are working on, whether or not a client still waits. */
  get running(): number {
    return this.#running.size;
  }

  /** Through any node, for a client that gives up at some time. */
  async send(call: Call, random: Random): Promise<Reply> {
    const { world } = this.#cluster;
    const node = this.#cluster.anyNode(random);
    if (node === undefined) return UNKNOWN;
    const isImpatient = call.operationId !== undefined && random.next() < IMPATIENT_SHARE;
    const patienceMs = isImpatient
      ? nextBetween(random, 0, 20)
      : nextBetween(random, 300, node.requestTimeoutMs);
    const reply = await Promise.race([this.sendTo(node, call), world.sleep(patienceMs).then(() => UNKNOWN)]);
    world.trace(`${call.operationId} ${call.operation} ${reply.end}`);
    return reply;
  }

  /** Resolves when the node has replied or died. */
  async sendTo(node: SimulatedNode, call: Call): Promise<Reply> {
    const { database } = this.#cluster.databaseOf(node);
    const { operation, input, ...context } = call;
    this.#running.add(call);
    const reply = await new Promise<Reply>((resolve) => {
      void node.clock.ended.then(() => resolve(UNKNOWN));
      node.clock.deliver(() => {
        database.execute(operation, structuredClone(input), context).then(
          (body) => resolve({ end: "ok", body: JSON.parse(Buffer.from(body).toString()) as object }),
          (error: unknown) => {
            if (!(error instanceof CoveyError)) return this.#cluster.world.fail(error);
            // As the endpoints of a node do (R11).
            const { outcome, code, details } = call.retry === true ? refusalOfRetry(error) : error;
            resolve(outcome === "none" ? { end: "failed", code, body: details } : UNKNOWN);
          },
        );
      });
    });
    this.#running.delete(call);
    return reply;
  }

  /** No client will send this token again. */
  tokenDone(token: string): void {
    this.#doneTokens.add(token);
  }

  /** Lets the proposers forget the decisions that no client or coordinator will ask for again (T10). */
  forgetEarly(): void {
    const { world, partitions } = this.#cluster;
    for (const { partition } of partitions) {
      const node = this.#cluster.proposerOf(partition);
      if (node === undefined) continue;
      const { clock, driver } = node;
      const forget = async (): Promise<void> => {
        const { view } = driver.localPartition(partition)!;
        // The disk's faults are for the node's own reads to find.
        const rows = await view.scan({ ...FORGOTTEN_ROWS.record, limit: 1_000 }).catch(() => []);
        const unused = rows.filter(({ key }) => this.#isUnused(tokenOfRecordKey(key)));
        const sweeper = new TransactionSweeper({ partitions: driver, local: driver });
        const runner = new TaskRunner(sweeper.name, { clock, logger: NO_LOG });
        runner.start();
        await runner.run("forget early", (attempt) => sweeper.forgetDecisions(partition, unused, attempt));
      };
      clock.deliver(() => {
        forget().catch((error: unknown) => {
          if (!(error instanceof CoveyError) && !clock.stopped) world.fail(error);
        });
      });
    }
  }

  #isUnused(token: string): boolean {
    const hasToken = ({ input }: Call): boolean =>
      "ClientRequestToken" in input && input.ClientRequestToken === token;
    return this.#doneTokens.has(token) && ![...this.#running].some(hasToken);
  }
}
