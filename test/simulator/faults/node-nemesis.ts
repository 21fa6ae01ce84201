/** Adds the faults that need whole nodes: those of operators, of dates and of the object store. */
import type { SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";
import type { SystemWatch } from "../system-watch.js";
import type { Fault } from "./faults.js";
import { between } from "./links.js";
import { Nemesis } from "./nemesis.js";
import { UnsafeRecovery } from "./unsafe-recovery.js";

/** More than the 35 days for which the last backup of a deleted table is kept. */
const WRONG_MS_MAX = 40 * 86_400_000;
const LATE_CATALOG_MS = 2_500;
/** Long enough for quick gossip to declare a node dead, and for a stand-in to fetch its hints. */
const DEAD_MS = 4_500;
const WAIT_MS = 20_000;

export class NodeNemesis extends Nemesis<SimulatedNode> {
  readonly unsafeRecovery: UnsafeRecovery;
  /** If true, archives have ended and restores may have failed, as after an unsafe recovery (R42). */
  hasAcceptedLoss = false;
  /** A replacement after a start without the volume takes a replica away, so a run may do that or destroy disks, not both. */
  disks: "untouched" | "unmounted" | "destroyed" = "untouched";
  readonly #cluster: SimulatedCluster;
  readonly #corruptible: readonly number[];
  /** What operators have begun. They finish it even after the faults have ended. */
  readonly #procedures = new Set<Promise<unknown>>();
  #isDirectoryMissing = false;

  constructor(
    cluster: SimulatedCluster,
    watch: SystemWatch,
    corruptible: readonly number[],
    log: (line: string) => void,
  ) {
    super(cluster, corruptible, log);
    this.#cluster = cluster;
    this.#corruptible = corruptible;
    this.unsafeRecovery = new UnsafeRecovery(cluster, watch);
  }

  override heal(): void {
    super.heal();
    this.#cluster.objects.heal();
    this.#cluster.diskBytes = 2 ** 40;
    this.#cluster.world.after(WAIT_MS, () => this.#acceptLosses());
  }

  /** Starts an unsafe recovery that the plan does not have. */
  loseMajority(partition: number, meanwhile: () => Promise<unknown>): void {
    this.count("unsafeRecovery");
    this.#begin(this.unsafeRecovery.run(meanwhile, partition));
  }

  async untilIdle(): Promise<void> {
    await Promise.all(this.#procedures);
  }

  protected override inject(fault: Fault, nodes: readonly SimulatedNode[]): boolean {
    const { objects, world } = this.#cluster;
    const { durationMs, strength } = fault;
    const node = nodes[0]!;
    switch (fault.kind) {
      case "stop":
        return node.isUp && this.#begin(node.stop().then(() => this.restart(node, durationMs / 3)));
      case "returnToStandIn": {
        const { replicas } = this.#cluster.newest.partitions[0]!;
        const [away, ...others] = nodes.filter(({ nodeId }) => replicas.includes(nodeId));
        if (away === undefined || nodes.length === replicas.length) return false;
        this.crash(away, { powerCut: false, awayMs: DEAD_MS });
        world.after(DEAD_MS - 1, () => this.cut(between([away], others), DEAD_MS));
        return true;
      }
      case "emptyDirectory": {
        // A damaged disk is harmless only while the other nodes keep theirs.
        const victim = this.#cluster.nodes[this.#corruptible[0]!] ?? node;
        return this.#mayUnmount(victim) && this.#begin(this.#startEmpty(victim, durationMs));
      }
      case "needlessAcceptLoss":
        return node.isUp && node.identity!.storeState.kind !== "damaged" && this.#acceptLoss(node);
      case "wrongDate":
        return this.#begin(this.#setDate([node], fault));
      case "wrongDateEverywhere":
        return this.#begin(this.#setDate(nodes, fault));
      case "lateCatalog":
        if (node.isUp) this.#cluster.learnsLate(node, strength * LATE_CATALOG_MS);
        return node.isUp;
      case "lowBandwidth":
        for (const bandwidth of [this.#cluster.network.bulkBandwidth, objects.bandwidth]) {
          bandwidth.bytesPerSecond = 200 + strength * 5_000;
          world.after(durationMs, () => (bandwidth.bytesPerSecond = Infinity));
        }
        return true;
      case "storeAway":
        objects.awayUntilMs = world.nowMs + durationMs;
        return objects.isUsed;
      case "slowStore":
        objects.slowUntilMs = world.nowMs + durationMs;
        return objects.isUsed;
      case "lostObject":
        return objects.loseObject();
      case "unsafeRecovery":
        return this.#begin(this.unsafeRecovery.run(() => world.sleep(strength * 4_000)));
      default:
        return super.inject(fault, nodes);
    }
  }

  /** A node with a damaged journal tail waits for all other voters (R39). If one is gone for good, an operator must step in. */
  #acceptLosses(): void {
    const { newest, present, nodesUp, world } = this.#cluster;
    const isVoterGone = newest.members.some(
      (member) => !present.some(({ nodeId }) => nodeId === member.nodeId),
    );
    for (const node of isVoterGone ? nodesUp : []) {
      if (node.identity!.storeState.kind === "damaged") this.#acceptLoss(node);
      else if (this.#stillFollows(node)) {
        this.#cluster.log(`operator: restart ${node.name}`);
        this.#begin(node.stop().then(() => void node.start()));
      }
    }
    world.after(WAIT_MS, () => this.#acceptLosses());
  }

  /** After an accepted loss, an empty replica waits for the voter that is gone, until its node restarts (R42). */
  #stillFollows({ identity, driver }: SimulatedNode): boolean {
    if (identity!.storeState.isLossUnrecorded) return false;
    return [...driver.replicas()].some(({ consensus }) => consensus.standing.mustFollow);
  }

  #acceptLoss(node: SimulatedNode): true {
    this.#cluster.log(`operator: accept-loss on ${node.name}`);
    this.hasAcceptedLoss = true;
    return this.#begin(node.stop().then(() => (node.acceptLoss(), void node.start())));
  }

  /** A node that is alone would form a new cluster. */
  #mayUnmount(node: SimulatedNode): boolean {
    const cluster = this.#cluster;
    return (
      !this.#isDirectoryMissing &&
      this.disks !== "destroyed" &&
      cluster.isMember(node) &&
      cluster.newest.members.length > 1 &&
      !node.isGone
    );
  }

  #begin(procedure: Promise<unknown>): true {
    this.#procedures.add(procedure);
    procedure.catch((error: unknown) => this.#cluster.world.fail(error));
    return true;
  }

  /** Starts a node without its volume, and later with it. The cluster may have replaced the node by then (R41). */
  async #startEmpty(node: SimulatedNode, durationMs: number): Promise<void> {
    this.disks = "unmounted";
    this.#isDirectoryMissing = true;
    const mountAgain = node.unmount();
    void node.start();
    await this.#cluster.world.sleep(durationMs);
    mountAgain({ hasJoined: this.#cluster.isMember(node) });
    void node.start();
    this.#isDirectoryMissing = false;
  }

  /** Puts clocks days ahead or behind for a while. In half of the cases, the nodes start with these clocks. */
  async #setDate(nodes: readonly SimulatedNode[], { strength, durationMs, atMs }: Fault): Promise<void> {
    const errorMs = (2 * strength - 1) * WRONG_MS_MAX;
    for (const node of nodes) {
      if (atMs % 2 === 0) this.crash(node, { powerCut: false, awayMs: 10 });
      node.skew.errorMs = errorMs;
    }
    await this.#cluster.world.sleep(durationMs);
    for (const { skew } of nodes) skew.errorMs = 0;
  }
}
