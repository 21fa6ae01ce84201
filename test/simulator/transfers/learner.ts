/**
 * Repeatedly starts and cancels a move, so that the learner's replica is closed and reopened without a node restart.
 */
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import type { ReplicaNode } from "../log/replica-node.js";
import { FALSE_ALARM } from "./copy-watch.js";
import { PARTITION, replicaOn, type RunContext } from "./run-context.js";

/** Maximum delay before a node learns of a new configuration. */
const FOLLOW_MS = 50;

export class Learner {
  readonly node: ReplicaNode;
  /**
   * If false, one move lasts for the whole run. The epoch then stays the same, so old messages are not rejected as
   * stale (R31).
   */
  readonly cancelsMoves: boolean;
  readonly #context: RunContext;
  readonly #reconfiguring = new WeakSet<ReplicationDriver>();

  constructor(context: RunContext, node: ReplicaNode) {
    this.#context = context;
    this.node = node;
    this.cancelsMoves = context.random.next() < 0.3;
  }

  start(): void {
    this.#followAll();
    this.#context.repeat([100, 400], () => {
      if (!this.#isMember) this.#configure([this.node.nodeId]);
    });
    this.#context.repeat([500, 4_000], () => {
      const replica = replicaOn(this.node);
      if (replica?.consensus.canVote !== true) return;
      if (this.cancelsMoves) this.leave();
      else replica.recovery.quarantine(FALSE_ALARM);
    });
  }

  /** Cancels the move. It restarts shortly afterward, unless the faults have ended. */
  leave(): void {
    if (this.#isMember) this.#configure([]);
  }

  get #isMember(): boolean {
    return this.#context.cluster.configurations[PARTITION]!.learners.length > 0;
  }

  #configure(learners: readonly string[]): void {
    const { cluster } = this.#context;
    const { epoch, voters } = cluster.configurations[PARTITION]!;
    cluster.configurations = cluster.configurations.with(PARTITION, { epoch: epoch + 1, voters, learners });
    this.#context.count(learners.length > 0 ? "moveBegun" : "moveCanceled", `epoch ${epoch + 1}`);
  }

  #followAll(): void {
    const { world, nodesUp } = this.#context.cluster;
    for (const { driver } of nodesUp) this.#follow(driver).catch((error: unknown) => world.fail(error));
    world.after(FOLLOW_MS, () => this.#followAll());
  }

  async #follow(driver: ReplicationDriver): Promise<void> {
    const { cluster, random } = this.#context;
    const isCurrent = driver.configurationOf(PARTITION) === cluster.configurations[PARTITION];
    if (isCurrent || this.#reconfiguring.has(driver)) return;
    this.#reconfiguring.add(driver);
    await driver.reconfigure(cluster.configurations);
    if (driver.replicaOf(PARTITION) === undefined && random.next() < 0.8) await driver.dropData(PARTITION);
    this.#reconfiguring.delete(driver);
  }
}
