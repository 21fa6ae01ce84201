/**
 * Executes a split step by step, on the node that also executes moves. It gets the steps from `cluster/changes/split-schedule.ts`,
 * sends them to the partitions, and records their cutovers. All durable state is in the topology and the partitions' logs, so
 * another node can resume at any point.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { NodeId, PartitionId } from "../../core/ids.js";
import { depthOf } from "../../core/partition-map.js";
import { reached } from "../../core/reached.js";
import type { Split, Topology } from "../../ring/topology.js";
import { commitChangesOf, planMoves } from "../changes/move-plan.js";
import type { SplitChange } from "../changes/split-change.js";
import { scheduleSplit, type SplitReport } from "../changes/split-schedule.js";
import { type TopologyChange } from "../changes/topology-change.js";
import type { TopologyReport } from "./topology-report.js";
import type { TopologyWriter } from "./topology-writer.js";

const POLL_MS = 100;
/** A partition without a majority holds up the other steps for this long. */
const COMMAND_MS = 2_000;
/** A split that makes no progress for this long is canceled, because its twins take space and double every write (L17). */
const STALLED_MS = 3_600_000;

export interface SplitStep {
  readonly step: "begin" | "cutover" | "cancel";
  /** The split's id, and the partition's depth before it. */
  readonly id: number;
  readonly depth: number;
}

export interface SplitsOptions {
  readonly clock: Clock;
  readonly writer: TopologyWriter;
  readonly topology: () => Topology;
  /** Resolves once a committed topology is active on this node. */
  readonly take: (topology: Topology) => Promise<void>;
  readonly onDuty: () => boolean;
  /** Returns a node's latest report, unless it is unreachable. */
  readonly reportOf: (nodeId: NodeId) => TopologyReport | undefined;
  /**
   * Commits a step in the partition's log, if it applies there. Resolves to a Unix time in milliseconds if the log has the cutover,
   * whichever step was sent. Rejects with CoveyError.
   */
  readonly sendSplitStep: (
    partition: PartitionId,
    step: SplitStep,
    deadlineMs: number,
  ) => Promise<number | undefined>;
  readonly sendGrow: (to: NodeId, split: Split) => void;
  readonly log: (what: object, message: string) => void;
  readonly fail: (error: unknown) => void;
}

export class Splits {
  readonly #options: SplitsOptions;
  #cancelTimer: (() => void) | undefined;
  #isRunning = false;
  #isStopped = false;
  #waitingFor = "";
  #progress = { text: "", sinceMs: 0 };

  constructor(options: SplitsOptions) {
    this.#options = options;
  }

  /** What the split waits for, as the end of a sentence. Empty unless this node executes it. */
  get waitingFor(): string {
    return this.#options.onDuty() ? this.#waitingFor : "";
  }

  /** Call it with every new topology. Polls for as long as there is a split. */
  wake(): void {
    if (this.#isRunning || this.#isStopped || this.#options.topology().split === undefined) return;
    this.#cancelTimer?.();
    this.#isRunning = true;
    this.#work()
      .catch((error: unknown) => {
        if (!(error instanceof CoveyError)) throw error;
        this.#waitingFor = `a majority: ${error.message}`;
      })
      .then(() => {
        this.#isRunning = false;
        if (!this.#isStopped) this.#cancelTimer = this.#options.clock.after(POLL_MS, () => this.wake());
      })
      .catch(this.#options.fail);
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTimer?.();
  }

  async #work(): Promise<void> {
    const { clock, sendSplitStep, sendGrow } = this.#options;
    const topology = this.#options.topology();
    const { foundingCount, partitionCount } = topology;
    const split = topology.split!;
    const reports = this.#reportsOn(topology, split);
    const isStalled = this.#isStalled(topology, reports);
    if (!this.#options.onDuty()) return;
    if (isStalled && !split.isCanceled) {
      this.#options.log(
        { waitingFor: this.#waitingFor },
        "split canceled, because it has made no progress for an hour",
      );
      return await this.#commit(topology, { kind: "cancelSplit", atMs: clock.wallMs() });
    }
    const { grow, commands, change, waitingFor } = scheduleSplit(topology, split, reports);
    this.#waitingFor = waitingFor;
    if (grow !== undefined) sendGrow(grow, split);
    // One after the other, because both halves of a partition wait until its cutover is recorded.
    for (const { partition, step } of commands) {
      const depth = depthOf(foundingCount, partitionCount, partition);
      const cutoverAtMs = await sendSplitStep(
        partition,
        { step, id: split.id, depth },
        clock.monotonicMs() + COMMAND_MS,
      );
      if (cutoverAtMs === undefined) continue;
      // If a later partition is cut over, so was the first. Either this node's topology is out of date, and nothing is
      // committed, or an unsafe recovery has lost that cutover, which is then repeated (L19).
      reached("a cancel finds the cutover", step === "cancel");
      return await this.#commit(topology, { kind: "recordCutover", child: partitionCount, cutoverAtMs });
    }
    if (change !== undefined) await this.#commit(topology, change);
  }

  #reportsOn({ members }: Topology, { id }: Split): Map<NodeId, SplitReport> {
    const reports = new Map<NodeId, SplitReport>();
    for (const { nodeId } of members) {
      const report = this.#options.reportOf(nodeId)?.split;
      if (report?.id === id) reports.set(nodeId, report);
    }
    return reports;
  }

  /** Sweeps may take hours. Waiting only for them costs nothing, because there are no twins meanwhile. */
  #isStalled(topology: Topology, reports: ReadonlyMap<NodeId, SplitReport>): boolean {
    const { split, partitionCount, members } = topology;
    const isSweeping =
      split!.openTo === partitionCount &&
      reports.size === members.length &&
      [...reports.values()].every(({ families }) => families >= split!.count);
    const nowMs = this.#options.clock.monotonicMs();
    const copied = [...reports.values()].flatMap(({ twins }) => twins.map(({ bytes }) => bytes));
    const text = `${split!.id} ${split!.openTo} ${partitionCount} ${copied.join()}`;
    if (isSweeping || text !== this.#progress.text) this.#progress = { text, sinceMs: nowMs };
    return nowMs - this.#progress.sinceMs > STALLED_MS;
  }

  /** Commits the change, unless the split has gone on since `seen`. */
  async #commit(seen: Topology, change: SplitChange): Promise<void> {
    const { writer, take, log } = this.#options;
    let isTaken = false;
    const outcome = await writer.change((newest) => {
      const { id, openTo, isCanceled } = newest.split ?? {};
      const isSameSplit = id === seen.split!.id && newest.partitionCount === seen.partitionCount;
      const isUnchanged = openTo === seen.split!.openTo && isCanceled === seen.split!.isCanceled;
      isTaken = isSameSplit && (isUnchanged || change.kind === "recordCutover");
      if (!isTaken) return [];
      return change.kind === "endSplit" && !isCanceled ? [change, ...this.#rebalanceOf(newest)] : [change];
    });
    if (outcome.kind === "refused") throw new Error(`step of a split refused: ${outcome.reason}`);
    const { epoch, partitionCount } = outcome.topology;
    if (isTaken) log({ epoch, partitionCount, step: change.kind }, "step of a split taken");
    // The reason was about the old topology. The next poll finds the new one.
    this.#waitingFor = "";
    await take(outcome.topology);
  }

  /** Spreads the children over the nodes, unless a node has joined and waits for an operator to give it partitions. */
  #rebalanceOf(topology: Topology): readonly TopologyChange[] {
    if (topology.members.some(({ state }) => state === "joining")) return [];
    const plan = planMoves(topology, [], () => 0);
    if (plan.kind !== "refused") return commitChangesOf(plan);
    this.#options.log({ reason: plan.reason }, "no rebalance after the split");
    return [];
  }
}
