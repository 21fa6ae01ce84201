/** The second phase of a run: with everything healed, the cluster must serve, agree and drain within a deadline. */
import { checkHintsDrained, type KeptHints } from "../checkers/hints.js";
import { checkProgress, type Probe } from "../checkers/progress.js";
import { InvariantViolation } from "../checkers/violation.js";
import { nextInteger, type Random } from "../../core/random.js";
import type { SimulatedCluster } from "./cluster.js";
import type { SimulatedNode } from "./node.js";
import { flippedOn } from "./replayed-state.js";
import type { World } from "./world/world.js";

/** Nodes that are paused, disks that are slow and links that are down get so long to be themselves again. */
const SETTLE_MS = 10_000;
const CLIENTS_MS = 20_000;
/** For so long after a freeze, a node refuses requests that may have waited in a socket. */
const THAWED_MS = 500;
const CONVERGE_MS = 30_000;
/** For scrubs of every partition: one runs after the other, and each again after what it healed. */
const SCRUBBED_MS = 60_000;
/** So many writes for replicas that cannot vote yet, and so long after each. */
const NUDGES_MAX = 8;
const NUDGE_MS = 4_000;
/** From a request to its answer, once healed. */
const PROBE_MS = 10_000;

/** The clients of a run, as far as its second phase needs them. */
export interface Clients {
  /** Those that still wait for something. */
  readonly active: number;
  /** A write and a strong read of a partition. Both resolve to whether they succeeded. */
  probeWrite(random: Random, node: SimulatedNode, partition: number): Promise<boolean>;
  probeRead(node: SimulatedNode, partition: number): Promise<boolean>;
  /** Reads what is there in the end. */
  readEverything(node: SimulatedNode, partition: number): Promise<unknown>;
}

export class Recovery {
  readonly #world: World;
  readonly #cluster: SimulatedCluster;
  readonly #clients: Clients;

  constructor(cluster: SimulatedCluster, clients: Clients) {
    this.#world = cluster.world;
    this.#cluster = cluster;
    this.#clients = clients;
  }

  /** To be called when every fault has ended. Throws InvariantViolation. */
  async complete(): Promise<void> {
    const thawedMs = Math.max(...this.#cluster.nodesUp.map(({ clock }) => clock.pausedUntilMs));
    await this.#world.run(Math.max(this.#world.nowMs, thawedMs + THAWED_MS));
    await this.#world.run(this.#world.nowMs + CLIENTS_MS, () => this.#clients.active === 0);
    if (this.#clients.active > 0)
      throw new InvariantViolation("I14", `${this.#clients.active} clients still wait after healing`);
    await this.#world.run(this.#world.nowMs + SETTLE_MS, () => hasConverged(this.#cluster));
    // One that cannot read the end of its log waits until the others are past it, which takes writes (R16).
    for (let i = 0; i < NUDGES_MAX && this.#lacksVotes; i++) {
      await this.#probe();
      await this.#world.run(this.#world.nowMs + NUDGE_MS, () => hasConverged(this.#cluster));
    }
    // What a replica logged and nobody committed may lie there until the next write decides over it.
    await this.#converge(() => hasAgreed(this.#cluster));
    await this.#probe();
    await this.#converge(() => hasConverged(this.#cluster));
    await this.#heal();
    await this.#readEverything();
  }

  /** With nobody writing, replicas reach the same state, and nobody keeps anything for anybody (I6, I7). */
  async #converge(isDone: () => boolean): Promise<void> {
    const reached = async (done: () => boolean): Promise<boolean> => {
      const deadlineMs = this.#world.nowMs + CONVERGE_MS;
      while (!done() && this.#world.nowMs < deadlineMs) await this.#world.run(this.#world.nowMs + 200);
      return done();
    };
    if (!(await reached(isDone)))
      throw new InvariantViolation("I6", `replicas do not converge: ${this.#describe()}`);
    if (!(await reached(() => this.#hints.every(({ entries }) => entries === 0))))
      checkHintsDrained(this.#hints);
  }

  /** Scrubs find what is wrong on the disks, and put it right (I6). */
  async #heal(): Promise<void> {
    const { partitions } = this.#cluster;
    const wrong = (): number =>
      partitions
        .flatMap(({ partition, replicas }) => replicas.map(({ node }) => flippedOn(node.disk, partition)))
        .reduce((sum, rows) => sum + rows, 0);
    const deadlineMs = this.#world.nowMs + SCRUBBED_MS;
    while (wrong() > 0 && this.#world.nowMs < deadlineMs) await this.#world.run(this.#world.nowMs + 200);
    if (wrong() > 0)
      throw new InvariantViolation("I6", `rows with flipped bits are not healed: ${this.#describeFlips()}`);
    await this.#converge(() => hasConverged(this.#cluster));
  }

  #describeFlips(): string {
    return this.#cluster.partitions
      .flatMap(({ partition, replicas }) =>
        replicas.map(
          ({ node }) =>
            `${node.nodeId} has ${flippedOn(node.disk, partition)} in partition ${partition} (${JSON.stringify(node.driver.counters)})`,
        ),
      )
      .join(", ");
  }

  get #lacksVotes(): boolean {
    return this.#cluster.partitions.some(({ replicas }) =>
      replicas.some(({ replica }) => !replica.consensus.canVote),
    );
  }

  get #hints(): KeptHints[] {
    return this.#cluster.nodesUp.flatMap((node) =>
      [...node.driver.hints(), ...node.driver.standInHints()].map(([target, { entries }]) => ({
        keeper: node.nodeId,
        target,
        entries,
      })),
    );
  }

  #describe(): string {
    return this.#cluster.partitions
      .map(({ partition, replicas }) => {
        const states = replicas.map(({ node, replica: { consensus, visibleIndex } }) => {
          const flags = `${consensus.canVote ? "" : "no vote "}${consensus.isLeading ? "leads " : ""}`;
          return `${node.nodeId} ${flags}${consensus.lastIndex}/${consensus.commitIndex}/${visibleIndex}`;
        });
        return `partition ${partition} (last/committed/visible): ${states.join(", ")}`;
      })
      .join("; ");
  }

  /** A write and a strong read of every partition are served soon, through any node (I14). */
  async #probe(): Promise<void> {
    const random = this.#world.stream("probe");
    const probes: Probe[] = [];
    for (const { partition } of this.#cluster.partitions) {
      const node = this.#cluster.nodes[nextInteger(random, this.#cluster.nodes.length)]!;
      const probe = async (what: string, work: Promise<boolean>): Promise<void> => {
        const sentMs = this.#world.nowMs;
        const isAnswered = await this.#wait(work);
        const answeredMs = isAnswered === true ? this.#world.nowMs : undefined;
        probes.push({ what: `${what} of partition ${partition} at ${node.nodeId}`, sentMs, answeredMs });
      };
      await probe("a write", this.#clients.probeWrite(random, node, partition));
      await probe("a strong read", this.#clients.probeRead(node, partition));
    }
    checkProgress(probes, PROBE_MS);
  }

  /** So that the histories end with what is there. */
  async #readEverything(): Promise<void> {
    const node = this.#cluster.nodes[0]!;
    for (const { partition } of this.#cluster.partitions)
      await this.#wait(this.#clients.readEverything(node, partition));
  }

  /** Undefined: it took too long. */
  async #wait<T>(work: Promise<T>): Promise<T | undefined> {
    let done = false;
    const finish = (): void => {
      done = true;
    };
    work.then(finish, finish);
    await this.#world.run(this.#world.nowMs + CLIENTS_MS, () => done);
    return done ? await work : undefined;
  }
}

/** Every replica has committed and applied the same. */
function hasAgreed({ partitions, options }: SimulatedCluster): boolean {
  return partitions.every(({ replicas }) => {
    const commitIndex = replicas[0]?.replica.consensus.commitIndex;
    return (
      replicas.length === options.replicationFactor &&
      replicas.every(
        ({ replica: { consensus, visibleIndex } }) =>
          consensus.canVote &&
          !consensus.isRecoveringTail &&
          consensus.commitIndex === commitIndex &&
          visibleIndex === commitIndex,
      )
    );
  });
}

/** The same, and nothing is left that is not committed. */
export function hasConverged(cluster: SimulatedCluster): boolean {
  const replicas = cluster.partitions.flatMap((partition) => partition.replicas);
  return (
    hasAgreed(cluster) &&
    replicas.every(({ replica: { consensus } }) => consensus.lastIndex === consensus.commitIndex)
  );
}
