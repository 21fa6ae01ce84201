/** Injects a run's faults and heals them afterward. */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { familyOf } from "../../../storage/store.js";
import { Ambushes, type FaultActions } from "./ambushes.js";
import type { ProcessGroup } from "../process-group.js";
import type { Fault, FaultKind } from "./faults.js";
import { between, both, type Direction } from "./links.js";
import { LostStores } from "./lost-stores.js";
import type { JournalDamage } from "../world/journal-damage.js";
import { CALM } from "../world/network.js";
import type { SimulatedProcess } from "../process.js";
import { OldSource } from "./old-source.js";
import { takeOverUnnoticed } from "./unnoticed-takeover.js";
import type { World } from "../world/world.js";

/** Range of restart delays for a process that exited on its own. */
const RESTART_MS = [50, 1_000] as const;

/** Mostly within the timeout of a barrier. */
const SLOW_BARRIER_MS = [20, 130] as const;

const DAY_MS = 86_400_000;
const PAUSES_MS = { pause: [50, 1_550], longPause: [2_000, 8_000], freeze: [10_500, 16_000] } as const;
/** A node that resumes from a freeze takes this long for each connection in its listen queue. */
const ACCEPT_MS = 100;

/** The fraction of transfers whose receiver crashes, the delay before the crash, and the downtime. */
const TRANSFER_CRASH = { share: 0.5, afterMs: [0, 10], awayMs: [5, 150] } as const;

/** The faults that need more than one node. */
const NODES_NEEDED: Partial<Record<FaultKind, number>> = { cutOneWay: 2, cutPair: 2, flap: 2, ambush: 3 };

type CountedFault =
  | FaultKind
  | "stoppedItself"
  | "crashInTransfer"
  | "crashInMove"
  | "crashInSplit"
  | "crashInLoadMove"
  | "leftBehind"
  | `worker${"Kill" | "Pause" | "Cut" | "Stop"}`;

export class Nemesis<Node extends SimulatedProcess = SimulatedProcess> implements FaultActions {
  readonly #world: World;
  readonly #cluster: ProcessGroup<Node>;
  readonly #random: Random;
  readonly #corruptible: readonly number[];
  readonly #ambushes: Ambushes;
  readonly #oldSource: OldSource;
  readonly #lostStores: LostStores;
  readonly #log: (line: string) => void;
  /** Number of faults of each kind that actually took effect. */
  readonly faultCounts: Partial<Record<CountedFault, number>> = {};
  readonly #cancelRestarts: (() => void)[] = [];
  isHealed = false;

  /** `corruptible` lists the numbers of the nodes whose disks may be corrupted. */
  constructor(cluster: ProcessGroup<Node>, corruptible: readonly number[], log: (line: string) => void) {
    this.#world = cluster.world;
    this.#cluster = cluster;
    this.#corruptible = corruptible;
    this.#random = cluster.world.stream("nemesis");
    this.#ambushes = new Ambushes(cluster, this.#random, this);
    this.#oldSource = new OldSource(cluster, this.#random, this);
    const random = cluster.world.stream("lost stores");
    this.#lostStores = new LostStores(cluster, { corruptible, random, blows: this });
    this.#log = log;
  }

  start(faults: readonly Fault[], describe: (fault: Fault) => string): void {
    for (const fault of faults) {
      this.#world.after(fault.atMs, () => {
        if (this.isHealed) return;
        this.#world.trace(describe(fault));
        const nodes = fault.nodes
          .flatMap((number) => this.#cluster.nodes[number] ?? [])
          .filter(({ isGone }) => !isGone);
        const bit = nodes.length >= (NODES_NEEDED[fault.kind] ?? 1) && this.inject(fault, nodes);
        const shown = describe({ ...fault, nodes: nodes.map((node) => this.#cluster.nodes.indexOf(node)) });
        this.#log(`${this.#world.nowMs.toFixed(0)} ms: ${shown}${bit ? "" : " (had no effect)"}`);
        if (bit) this.count(fault.kind);
      });
    }
  }

  /** Restarts a node that exited on its own, as a supervisor would. */
  nodeStopped(node: SimulatedProcess): void {
    this.count("stoppedItself");
    this.#log(`${this.#world.nowMs.toFixed(0)} ms: ${node.name} ended itself`);
    this.restart(node, nextBetween(this.#random, ...RESTART_MS));
  }

  /**
   * May crash a node that has begun to install a transfer. Installing takes only milliseconds, so randomly timed faults
   * rarely hit it.
   */
  transferBegun(node: SimulatedProcess): void {
    const random = this.#random;
    const { share, afterMs, awayMs } = TRANSFER_CRASH;
    if (random.next() >= share) return;
    this.#world.after(nextBetween(random, ...afterMs), () => {
      if (this.isHealed) return;
      this.count("crashInTransfer");
      this.#log(`${this.#world.nowMs.toFixed(0)} ms: ${node.name} crashes in a transfer`);
      this.#crash(node, random.next() < 0.5, nextBetween(random, ...awayMs));
    });
  }

  /** Ends all faults and starts any nodes that are down. */
  heal(): void {
    this.isHealed = true;
    // Cancel pending restarts, which could otherwise revive a node that a later check kills on purpose.
    for (const cancel of this.#cancelRestarts) cancel();
    this.#cluster.network.healAll();
    for (const node of this.#cluster.nodes) {
      node.disk.slowness = 1;
      node.disk.full = false;
      node.disk.syncFails = false;
      if (!node.isUp) this.#start(node);
    }
  }

  count(kind: CountedFault): void {
    this.faultCounts[kind] = (this.faultCounts[kind] ?? 0) + 1;
  }

  /** Injects a fault. Returns false if it had no effect. */
  protected inject(fault: Fault, nodes: readonly Node[]): boolean {
    const { nodes: all, network } = this.#cluster;
    const [node, other] = nodes as [Node, Node];
    const { durationMs, strength } = fault;
    const later = (run: () => void): void => void this.#world.after(durationMs, run);
    switch (fault.kind) {
      case "crash":
      case "powerCut":
        return this.#crash(node, fault.kind === "powerCut", durationMs);
      case "blackout":
      case "restartAll":
        return nodes.map((each) => this.#crash(each, fault.kind === "blackout", durationMs)).includes(true);
      case "tornBlackout": {
        // If the cluster has corruptible disks, tear writes only on those. Otherwise an entry's only copy could be
        // corrupt while the other nodes cannot tell whether they ever had the entry, and they would be forced to wait
        // (R39).
        const isSpared = (i: number): boolean =>
          (i === 0 && strength < 0.3) ||
          (this.#corruptible.length > 0 && !this.#corruptible.includes(all.indexOf(nodes[i]!)));
        const damageOf = (i: number) => (isSpared(i) ? undefined : "tornWrite");
        return nodes.map((each, i) => this.#crash(each, true, durationMs, damageOf(i))).includes(true);
      }
      case "ambush":
        this.#ambushes.lay(nodes, fault);
        return true;
      case "isolate":
        return this.#cutEach(between([node], nodes), durationMs);
      case "cutOneWay":
        return this.#cutEach([[node, other]], durationMs);
      case "cutPair":
        return this.#cutEach(both(node, other), durationMs);
      case "bridge": {
        const half = Math.ceil((nodes.length - 1) / 2) + 1;
        return this.#cutEach(between(nodes.slice(1, half), nodes.slice(half)), durationMs);
      }
      case "ring": {
        const isNext = (i: number, j: number): boolean => (i + 1) % nodes.length === j;
        const directions = nodes.flatMap((a, i) =>
          nodes.filter((_, j) => i !== j && !isNext(i, j)).map((b) => [a, b] as const),
        );
        return this.#cutEach(directions, durationMs);
      }
      case "flap":
        for (let i = 0; i < 6; i++)
          this.#world.after((i * durationMs) / 3, () => this.#cutEach(both(node, other), durationMs / 6));
        return true;
      case "oldSource":
        return this.#oldSource.begin();
      case "unnoticedTakeover":
        return takeOverUnnoticed(this.#cluster, this.#random, durationMs);
      case "slowBarriers":
        network.delay(durationMs, ({ message }) => {
          if (message.kind === "barrierReply") return nextBetween(this.#random, ...SLOW_BARRIER_MS);
          return message.kind === "accept" && message.entries.length === 0 ? Infinity : 0;
        });
        return true;
      case "pause":
      case "longPause":
      case "freeze": {
        if (!node.isUp) return false;
        const [shortestMs, longestMs] = PAUSES_MS[fault.kind];
        const untilMs = this.#world.nowMs + shortestMs + strength * (longestMs - shortestMs);
        node.freezeUntil(untilMs, fault.kind === "freeze" ? ACCEPT_MS : 0);
        return true;
      }
      case "clockJump":
        node.skew.wallOffsetMs = (strength - 0.5) * 2 * DAY_MS;
        return true;
      case "clockDrift":
        node.skew.rate = 0.8 + 0.4 * strength;
        later(() => {
          node.skew.rate = 1;
        });
        return true;
      case "slowDisk":
        node.disk.slowness = 1 + strength * 80;
        later(() => {
          node.disk.slowness = 1;
        });
        return true;
      case "syncFailure":
        if (!node.isUp) return false;
        node.disk.syncFails = true;
        return true;
      case "fullDisk":
        node.disk.full = true;
        later(() => {
          node.disk.full = false;
        });
        return true;
      case "badNetwork":
        network.faults = {
          delayMs: [0.1, 0.5 + strength * 120],
          lossRate: this.#random.next() * 0.2,
          duplicateRate: this.#random.next() * 0.2,
          reorderRate: this.#random.next() * 0.3,
        };
        later(() => {
          network.faults = CALM;
        });
        return true;
      case "oldMessages":
        network.repeatOldMessages(Math.ceil(strength * 30), durationMs);
        return true;
      case "flippedBit":
        return this.#flipBit();
      case "lostStore":
      case "olderStore":
      case "olderDirectory":
      case "damagedLastRecord":
      case "damagedRecord":
        return this.#lostStores.strike(fault.kind, nodes, durationMs);
      default:
        throw new Error(`${fault.kind} needs whole nodes`);
    }
  }

  /** Returns false if there was nothing to corrupt. */
  #flipBit(): boolean {
    const random = this.#random;
    const { nodes, partitionCount } = this.#cluster;
    const number = this.#corruptible[nextInteger(random, Math.max(1, this.#corruptible.length))];
    const partition = nextInteger(random, partitionCount);
    const places = this.#cluster.flipPlaces(partition);
    const { gte, lt, kind } = places[nextInteger(random, places.length)]!;
    const [position, chosen] = [random.next(), random.next()];
    if (number === undefined) return false;
    const { disk } = nodes[number]!;
    const family = familyOf(disk, partition);
    const rows = disk.rowsNow(family, { gte, lt, limit: Infinity });
    const row = rows[Math.floor(chosen * rows.length)];
    if (row !== undefined) disk.flip(family, row, { kind, position });
    return row !== undefined;
  }

  crash(node: SimulatedProcess, { powerCut, awayMs, damage }: Parameters<FaultActions["crash"]>[1]): void {
    this.#crash(node, powerCut, awayMs, damage);
  }

  #crash(node: SimulatedProcess, powerCut: boolean, awayMs: number, damage?: JournalDamage): boolean {
    const wasUp = node.isUp;
    node.crash({ powerCut, damage });
    this.restart(node, awayMs);
    return wasUp;
  }

  restart(node: SimulatedProcess, afterMs: number): void {
    const cancel = this.#world.after(afterMs, () => {
      if (!node.isUp) this.#start(node);
    });
    this.#cancelRestarts.push(cancel);
  }

  #start(node: SimulatedProcess): void {
    node.start().catch((error: unknown) => this.#world.fail(error));
  }

  #cutEach(directions: readonly Direction[], durationMs: number): boolean {
    this.cut(directions, durationMs);
    return !this.isHealed && directions.length > 0;
  }

  /** Cuts the links. Returns a function that heals them early. */
  cut(directions: readonly Direction[], durationMs: number): () => void {
    if (this.isHealed) return () => undefined;
    const { network } = this.#cluster;
    const cut = (isCut: boolean): void => {
      for (const [from, to] of directions) network.cut(from.name, to.name, isCut);
    };
    cut(true);
    const cancel = this.#world.after(durationMs, () => cut(false));
    return () => {
      cancel();
      cut(false);
    };
  }
}
