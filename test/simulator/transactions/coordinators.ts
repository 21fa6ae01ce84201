/**
 * Sends the transaction clients' calls to nodes. It tracks the calls in flight, so that it can tell when a
 * transaction's decision record is safe to discard without the usual ten-minute wait.
 */
import { CoveyError, errorForRetriedWrite } from "../../../core/errors.js";
import { nextBetween, type Random } from "../../../core/random.js";
import { tokenOfRecordKey, COLLECTABLE_ROWS } from "../../../database/records/transaction-record.js";
import { TaskRunner } from "../../../database/jobs/runner/task-runner.js";
import { TransactionSweeper } from "../../../database/jobs/transaction-sweeper.js";
import { NO_LOG } from "../../support/no-log.js";
import type { Call, Reply } from "../../support/transaction-clients.js";
import type { DatabaseCluster } from "../derived-data/database-cluster.js";
import type { ReplicaNode } from "../log/replica-node.js";

const UNKNOWN: Reply = { end: "unknown" };
/** Fraction of calls for which the client retries while the first attempt is still running (T12). */
const IMPATIENT_SHARE = 0.15;

export class Coordinators {
  readonly #cluster: DatabaseCluster;
  readonly #running = new Set<Call>();
  readonly #doneTokens = new Set<string>();

  constructor(cluster: DatabaseCluster) {
    this.#cluster = cluster;
  }

  /** Number of calls that nodes are still processing, including those whose client has given up. */
  get running(): number {
    return this.#running.size;
  }

  /** Sends a call to a random node, with a random client timeout. */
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

  /** Sends a call to `node`. Resolves when the node responds or crashes. */
  async sendTo(node: ReplicaNode, call: Call): Promise<Reply> {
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
            // Convert the error for a retried write just as a real node's endpoints do (R11).
            const { outcome, code, details } = call.retry === true ? errorForRetriedWrite(error) : error;
            resolve(outcome === "none" ? { end: "failed", code, body: details } : UNKNOWN);
          },
        );
      });
    });
    this.#running.delete(call);
    return reply;
  }

  /** Records that no client will send this token again. */
  tokenDone(token: string): void {
    this.#doneTokens.add(token);
  }

  /** Makes the leaders discard decisions that no client or coordinator will ask for again (T10). */
  forgetEarly(): void {
    const { world, partitions } = this.#cluster;
    for (const { partition } of partitions) {
      const node = this.#cluster.leaderOf(partition);
      if (node === undefined) continue;
      const { clock, driver, background } = node;
      const forget = async (): Promise<void> => {
        const { view } = driver.localPartition(partition)!;
        // Ignore disk errors here and leave them for the node's own reads to detect.
        const rows = await view.scan({ ...COLLECTABLE_ROWS.record, limit: 1_000 }).catch(() => []);
        const unused = rows.filter(({ key }) => this.#isUnused(tokenOfRecordKey(key)));
        const sweeper = new TransactionSweeper({ partitions: driver, local: driver });
        const runner = new TaskRunner(sweeper.name, { clock, background, logger: NO_LOG });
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
