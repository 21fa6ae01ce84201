/**
 * An ambush cuts a node's power right after it sends a message that others will rely on, and restarts it almost
 * immediately.
 *
 * Half of the ambushes are staged to expose lost state:
 * 1. One node (`absent`) is cut off, so it misses whatever the others agree on.
 * 2. The sender loses power, along with anything that its slow disk has not synced.
 * 3. The receiver (`witness`) is cut off.
 * 4. The absent node returns and forms a majority with the sender, which may have lost state.
 */
import { nextBetween, type Random } from "../../../core/random.js";
import type { NodeId } from "../../../core/ids.js";
import type { ProcessGroup } from "../process-group.js";
import { between, both, type Direction } from "./links.js";
import type { SimulatedProcess } from "../process.js";
import type { Fault } from "./faults.js";
import type { JournalDamage } from "../world/journal-damage.js";

/**
 * The message kinds that trigger an ambush, and the maximum delay before the crash. Transfers take longer, so they get
 * longer delays.
 */
const KINDS = [
  { kind: "promised", withinMs: 2 },
  { kind: "promised", withinMs: 2 },
  { kind: "accepted", withinMs: 2 },
  { kind: "accept", withinMs: 2 },
  { kind: "forwardReply", withinMs: 2 },
  { kind: "takeOver", withinMs: 2 },
  { kind: "transferRequest", withinMs: 12 },
  { kind: "transferRequest", withinMs: 40 },
] as const;
type AmbushKind = (typeof KINDS)[number];

const AWAY_MS = [5, 150] as const;
const SLOWNESS = 30;
const SLOW_BY_MS = 100;
/**
 * Minimum time to wait for the trigger message. No promise is sent until the other nodes have timed out waiting for the
 * absent node.
 */
const WAIT_MS = 2_500;
/**
 * How long the witness (the node that received the message) stays unreachable. It must be back before it discards the
 * state that it received.
 */
const HIDDEN_MS = [300, 2_000] as const;
const APART_MS = 500;
/**
 * How long a follower stays unreachable after its leader is ambushed. This gives another node time to become the
 * leader.
 */
const REPLACED_MS = [1_500, 3_000] as const;

/** The nemesis's operations for injecting faults. */
export interface FaultActions {
  crash(
    node: SimulatedProcess,
    options: {
      readonly powerCut: boolean;
      readonly awayMs: number;
      readonly damage?: JournalDamage | undefined;
    },
  ): void;
  /** Cuts links. Returns a function that heals them early. */
  cut(directions: readonly Direction[], durationMs: number): () => void;
}

export class Ambushes {
  readonly #cluster: ProcessGroup;
  readonly #random: Random;
  readonly #blows: FaultActions;

  constructor(cluster: ProcessGroup, random: Random, blows: FaultActions) {
    this.#cluster = cluster;
    this.#random = random;
    this.#blows = blows;
  }

  /** Sets up an ambush. `nodes` lists all nodes, most affected first. */
  lay(
    nodes: readonly SimulatedProcess[],
    { strength, durationMs }: Pick<Fault, "strength" | "durationMs">,
  ): void {
    const place = strength * KINDS.length;
    const on = KINDS[Math.floor(place)]!;
    const node = nodes[0]!;
    if (on.kind === "transferRequest") {
      // Take the node down for a while, so that it needs a transfer when it returns.
      this.#blows.crash(node, { powerCut: false, awayMs: durationMs });
      this.#onSending(node, on, () => this.#strike(node, false));
    } else if (on.kind !== "promised" && this.#random.next() < 0.5) {
      this.#onSending(node, on, () => this.#strike(node, true));
    } else if (on.kind === "accepted" && place % 1 < 0.5) {
      this.#queueForLeader(nodes, on, durationMs);
    } else {
      this.#layWithAbsentNode(nodes, on, durationMs);
    }
  }

  /**
   * Cuts the leader's power just as a follower acknowledges an entry that the leader's slow disk has not synced. The
   * follower is then cut off, and the two remaining nodes must still have every committed entry.
   */
  #queueForLeader(nodes: readonly SimulatedProcess[], on: AmbushKind, durationMs: number): void {
    const leader = this.#anyLeader() ?? nodes[0]!;
    const [follower, ...others] = nodes.filter((node) => node !== leader);
    const waitMs = Math.max(durationMs, WAIT_MS);
    const bringBack = others.map((absent) => this.#blows.cut(between([absent], nodes), waitMs));
    leader.disk.slowness = 10 * SLOWNESS;
    let forget: (() => void) | undefined;
    const end = (): void => {
      forget?.();
      leader.disk.slowness = 1;
    };
    // Delay the ambush until all writes in flight were started after the disk became slow.
    const world = this.#cluster.world;
    world.after(SLOW_BY_MS, () => {
      forget = this.#onSending(follower!, on, () => {
        end();
        this.#strike(leader, true);
        for (const back of bringBack) back();
        this.#hide(follower!, others[0]!, [leader], REPLACED_MS);
      });
    });
    world.after(waitMs, end);
  }

  #layWithAbsentNode(nodes: readonly SimulatedProcess[], on: AmbushKind, durationMs: number): void {
    // When ambushing a promise, cut off a current leader. A forgotten promise only causes damage if the previous leader
    // still thinks it is leading.
    const absent = (on.kind === "promised" ? this.#anyLeader() : undefined) ?? nodes[2]!;
    const present = nodes.filter((node) => node !== absent);
    const waitMs = Math.max(durationMs, WAIT_MS);
    const bringBack = this.#blows.cut(between([absent], nodes), waitMs);
    for (const { disk } of present) disk.slowness = SLOWNESS;
    const end = (): void => {
      forget();
      stopWaiting();
      for (const { disk } of present) disk.slowness = 1;
    };
    const stopWaiting = this.#cluster.world.after(waitMs, () => end());
    const forgets = present.map((node) =>
      this.#onSending(node, on, (to) => {
        end();
        this.#strike(node, true);
        bringBack();
        // The receiver may have joined after the ambush was set up.
        const witness = this.#cluster.nodes.find(({ name }) => name === to)!;
        this.#hide(witness, absent, present);
      }),
    );
    const forget = (): void => {
      for (const each of forgets) each();
    };
  }

  /**
   * Cuts off `witness`, the node that received the message. It later reconnects to the `present` nodes, which may have
   * lost state, and shortly afterward to `absent`.
   */
  #hide(
    witness: SimulatedProcess,
    absent: SimulatedProcess,
    present: readonly SimulatedProcess[],
    [leastMs, mostMs]: readonly [number, number] = HIDDEN_MS,
  ): void {
    const hiddenMs = nextBetween(this.#random, leastMs, mostMs);
    this.#blows.cut(between([witness], present), hiddenMs);
    if (witness !== absent) this.#blows.cut(both(witness, absent), hiddenMs + APART_MS);
  }

  #onSending(node: SimulatedProcess, on: AmbushKind, strike: (to: NodeId) => void): () => void {
    return this.#cluster.network.ambush(node.name, on, strike);
  }

  #strike(node: SimulatedProcess, powerCut: boolean): void {
    this.#blows.crash(node, { powerCut, awayMs: nextBetween(this.#random, ...AWAY_MS) });
  }

  #anyLeader(): SimulatedProcess | undefined {
    const leaders = this.#cluster.partitions.flatMap(({ replicas }) =>
      replicas.filter(({ replica }) => replica.consensus.isLeading).map(({ node }) => node),
    );
    return leaders[Math.floor(this.#random.next() * leaders.length)];
  }
}
