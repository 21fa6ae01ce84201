/**
 * Executes the committed plan step by step. This runs on the node "on duty", normally the system group's leader. It
 * collects the nodes' reports, gets the allowed steps from `cluster/changes/move-schedule.ts`, and commits them. All
 * durable state is in the topology, so another node can resume at any point, and it is safe for two nodes to do this
 * concurrently (R30).
 */
import type { Background } from "../../core/background.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch, NodeId, PartitionId } from "../../core/ids.js";
import {
  mayDropData,
  scheduleMoves,
  type MoveLimits,
  type MoveObservation,
  type MoveSchedule,
} from "../changes/move-schedule.js";
import { applyChanges, type TopologyChange } from "../changes/topology-change.js";
import { memberOf, type Topology } from "../../ring/topology.js";
import { areVotersSettled, nextVoterChange } from "../changes/voters.js";
import type { TopologyReport } from "./topology-report.js";
import type { TopologyWriter } from "./topology-writer.js";

/** How often to check for steps that can be taken. An incoming report triggers an earlier check. */
const POLL_MS = 250;
/** Delay between a report and the check, so that reports about the same step are handled together. */
const SETTLE_MS = 20;
/**
 * While clients are active, steps are gathered for this long and committed together (S25). Every node has to read,
 * sync and apply each new topology, however few steps it has.
 */
const GATHER_MS = 500;

/**
 * The limit on moves grows with the cluster, so that a large one moves more at a time. Without clients, all limits are
 * doubled, so that some moves copy while others wait for their next step (S26).
 */
function limitsFor({ members }: Topology, hasClients: boolean): MoveLimits {
  const factor = hasClients ? 1 : 2;
  return { total: factor * Math.max(16, 4 * members.length), perSource: factor * 6, perTarget: factor * 8 };
}

export interface MoveDriverOptions {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly writer: TopologyWriter;
  readonly topology: () => Topology;
  readonly background: Pick<Background, "isYielding">;
  readonly isReachable: (nodeId: NodeId) => boolean;
  readonly isDiskFull: (nodeId: NodeId) => boolean;
  readonly report: () => TopologyReport;
  /** Whether this node is currently responsible for executing moves. */
  readonly onDuty: () => boolean;
  /** Whether this node leads the system group and has committed an entry under its ballot (R29). */
  readonly leadsSystemGroup: () => boolean;
  /** Ensures that the system group has a leader. */
  readonly wakeSystemGroup: () => Promise<void>;
  readonly sendDrop: (
    to: NodeId,
    partitions: readonly { readonly partition: PartitionId; readonly epoch: Epoch }[],
  ) => void;
  readonly log: (what: object, message: string) => void;
  readonly fail: (error: unknown) => void;
}

/** Returns, for example, "3 enterJoint, 1 finishMove". */
function countsOf(changes: readonly TopologyChange[]): string {
  const counts = new Map<string, number>();
  for (const { kind } of changes) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts].map(([kind, count]) => `${count} ${kind}`).join(", ");
}

export class Moves {
  readonly #options: MoveDriverOptions;
  readonly #reports = new Map<NodeId, TopologyReport>();
  #waiting: MoveSchedule["waiting"] = [];
  #stopTimer: (() => void) | undefined;
  #scheduled = false;
  #running = false;
  /** When this node last committed steps. */
  #steppedMs = -Infinity;
  /**
   * True if the last check found nothing pending, which pauses polling. The next check then runs when something changes
   * or when this node resends its own report.
   */
  #isAtRest = false;
  #stopped = false;

  constructor(options: MoveDriverOptions) {
    this.#options = options;
  }

  start(): void {
    this.#stopTimer = this.#options.clock.every(POLL_MS, () => {
      if (!this.#isAtRest) this.#check();
    });
  }

  stop(): void {
    this.#stopped = true;
    this.#stopTimer?.();
  }

  /** The reasons why moves are blocked, as of the last check. Empty unless this node is the one executing moves. */
  get waiting(): MoveSchedule["waiting"] {
    return this.#options.onDuty() ? this.#waiting : [];
  }

  /**
   * Returns the bytes that a partition's learners report having received in ongoing transfers. Completed copies count
   * as 0.
   */
  copiedOf(partition: PartitionId): number {
    let bytes = 0;
    for (const { copied } of this.#reports.values())
      for (const each of copied) if (each.partition === partition) bytes += each.bytes;
    return bytes;
  }

  /** The latest report of each node. */
  get reports(): ReadonlyMap<NodeId, TopologyReport> {
    return this.#reports;
  }

  reported(from: NodeId, report: TopologyReport): void {
    const isRepeated = JSON.stringify(report) === JSON.stringify(this.#reports.get(from));
    this.#reports.set(from, report);
    if (!isRepeated || !this.#isAtRest) this.pollSoon();
  }

  pollSoon(): void {
    this.#isAtRest = false;
    if (this.#scheduled || this.#stopped || !this.#options.onDuty()) return;
    this.#scheduled = true;
    this.#options.clock.after(SETTLE_MS, () => {
      this.#scheduled = false;
      this.#isAtRest = false;
      this.#check();
    });
  }

  #check(): void {
    if (this.#running || this.#stopped || !this.#options.onDuty()) return;
    const { clock, background } = this.#options;
    if (background.isYielding && clock.monotonicMs() - this.#steppedMs < GATHER_MS) return;
    this.#running = true;
    this.#work()
      .finally(() => (this.#running = false))
      .catch((error: unknown) => {
        // A CoveyError means that there was no majority or the outcome is unknown. Just log it, since the next check
        // starts from the current topology.
        if (error instanceof CoveyError) this.#options.log({ err: error }, "topology step postponed");
        else this.#options.fail(error);
      });
  }

  async #work(): Promise<void> {
    const { self, topology, report, writer, leadsSystemGroup, wakeSystemGroup, log } = this.#options;
    for (const nodeId of this.#reports.keys())
      if (memberOf(topology(), nodeId) === undefined) this.#reports.delete(nodeId);
    this.#reports.set(self, report());
    this.#sendDrops();

    // If a voter change is due, wake the system group. The change requires a leader that has committed an entry under
    // its ballot, and an idle group has no leader.
    if (!leadsSystemGroup() && this.#voterChange(topology(), true) !== undefined) await wakeSystemGroup();
    let taken: readonly TopologyChange[] = [];
    const outcome = await writer.change((newest) => (taken = this.#steps(newest)));
    if (outcome.kind === "refused")
      throw new Error(`topology step refused: ${outcome.code}: ${outcome.reason}`);
    if (taken.length === 0) {
      this.#isAtRest = this.#isSettled(outcome.topology);
      return;
    }
    this.#steppedMs = this.#options.clock.monotonicMs();
    log({ epoch: outcome.topology.epoch, steps: countsOf(taken) }, "topology steps taken");
  }

  #isSettled(topology: Topology): boolean {
    return (
      this.#waiting.length === 0 &&
      topology.partitions.every(({ phase }) => phase === "stable") &&
      [...this.#reports.values()].every(({ leftovers }) => leftovers.length === 0) &&
      this.#voterChange(topology, true) === undefined
    );
  }

  /** Returns the steps that can be taken now: either a single voter change or any number of other steps. */
  #steps(topology: Topology): readonly TopologyChange[] {
    const voter = this.#voterChange(topology, this.#options.leadsSystemGroup());
    if (voter !== undefined) return [voter];
    const limits = limitsFor(topology, this.#options.background.isYielding);
    const { changes, waiting } = scheduleMoves(topology, this.#observation(topology), limits);
    this.#waiting = waiting;
    // Skip any step that conflicts with an earlier one in this batch. It is reconsidered at the next check.
    const fitting: TopologyChange[] = [];
    for (const change of changes)
      if (applyChanges(topology, [...fitting, change]).kind === "changed") fitting.push(change);
    return fitting;
  }

  #voterChange(topology: Topology, opened: boolean): TopologyChange | undefined {
    const persisted = new Map<NodeId, Epoch>();
    const reachable = new Set<NodeId>();
    for (const [nodeId, { votersEpoch, followsSystemGroup }] of this.#reports) {
      persisted.set(nodeId, votersEpoch);
      if (followsSystemGroup && this.#isReachable(nodeId)) reachable.add(nodeId);
    }
    return nextVoterChange(topology, { persisted, reachable, opened });
  }

  #observation(topology: Topology): MoveObservation {
    const persisted = new Map<NodeId, Readonly<Record<PartitionId, Epoch>>>();
    const matched = new Map<PartitionId, Set<NodeId>>();
    const opened = new Map<PartitionId, Epoch>();
    for (const [nodeId, report] of this.#reports) {
      persisted.set(nodeId, report.held ?? report.partitions);
      for (const { partition, epoch, nodeIds } of report.matched) {
        if (topology.partitions[partition]?.epoch !== epoch) continue;
        matched.set(partition, new Set([...(matched.get(partition) ?? []), ...nodeIds]));
      }
      for (const { partition, epoch } of report.opened)
        opened.set(partition, Math.max(opened.get(partition) ?? 0, epoch));
    }
    const reachable = topology.members.map(({ nodeId }) => nodeId).filter((id) => this.#isReachable(id));
    const votersSettled = areVotersSettled(topology, (nodeId) => this.#reports.get(nodeId)?.votersEpoch);
    const full = new Set(reachable.filter(this.#options.isDiskFull));
    return { persisted, matched, opened, votersSettled, reachable: new Set(reachable), full };
  }

  #isReachable(nodeId: NodeId): boolean {
    return nodeId === this.#options.self || this.#options.isReachable(nodeId);
  }

  #sendDrops(): void {
    const topology = this.#options.topology();
    const observation = this.#observation(topology);
    for (const [nodeId, { leftovers }] of this.#reports) {
      const partitions = leftovers
        .filter((partition) => partition < topology.partitionCount)
        .filter((partition) => mayDropData(partition, nodeId, topology, observation))
        .map((partition) => ({ partition, epoch: topology.partitions[partition]!.epoch }));
      if (partitions.length > 0) this.#options.sendDrop(nodeId, partitions);
    }
  }
}
