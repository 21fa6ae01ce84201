/** Infers a move's current step from the nodes' topology views, and picks the node to kill at that step. */
import { WAITING_FOR_COPY } from "../../../cluster/changes/move-schedule.js";
import type { PartitionConfiguration } from "../../../ring/topology.js";
import type { NodeView, Sweep, TopologyWatch } from "../support/topology-watch.js";

/**
 * The steps of a move:
 * - planned: a target is committed, but nothing has started.
 * - learners: the new replica is a learner, but has not started copying.
 * - copying: the new replica is copying.
 * - joint: majorities of both the old and the new replicas are required.
 * - new: the move has finished, but not every node knows.
 * - cleanup: the old replica still has its data.
 * - voters: the system group's voters have changed, but not every node knows.
 */
export const STEPS = ["planned", "learners", "copying", "joint", "new", "cleanup", "voters"] as const;
export type Step = (typeof STEPS)[number];

/** The driver runs the move, the source gives up the partition, and the target receives it. */
export const ROLES = ["driver", "source", "target"] as const;
export type Role = (typeof ROLES)[number];

export interface Moment {
  /** Undefined for the system group. */
  readonly partition: number | undefined;
  /** The partition's epoch. For the system group, the epoch of the topology document. */
  readonly epoch: number;
  /** The system group's voters. */
  readonly voters: readonly string[];
  /** Index of the node to kill. */
  readonly victim: number;
}

/**
 * Returns a `Moment` for each move in `sweep` that is at `step`. Its victim is the node that plays `role` in that move.
 */
export function momentsOf(watch: TopologyWatch, sweep: Sweep, step: Step, role: Role): Moment[] {
  const newest = newestOf(sweep);
  const driver = sweep.find((view) => view !== undefined && view.onDuty === view.nodeId);
  if (newest === undefined || driver === undefined) return [];
  const place = (nodeId: string | undefined): number => sweep.findIndex((view) => view?.nodeId === nodeId);
  if (step === "voters") return voterMoments(sweep, newest, driver, role, place);

  return newest.partitions.flatMap((configuration, partition): Moment[] => {
    const { epoch, phase, target } = configuration;
    const before = watch.configurationAt(partition, epoch - 1);
    const finished = phase === "stable" && before?.phase === "joint" && target === undefined;
    const moving = finished ? before : configuration;
    const to = finished ? configuration.replicas : (configuration.next ?? target ?? []);
    const source = moving.replicas.find((nodeId) => !to.includes(nodeId));
    const goal = to.find((nodeId) => !moving.replicas.includes(nodeId));
    if (goal === undefined) return [];
    if (!isAt(step, { configuration, partition, finished, sweep, driver, source })) return [];
    const victim = place({ driver: driver.nodeId, source, target: goal }[role]);
    return victim < 0 ? [] : [{ partition, epoch, victim, voters: votersOf(newest) }];
  });
}

/** Whether the other nodes still report the move at the same step. */
export function isStillAt({ partition, epoch, voters }: Moment, others: Sweep): boolean {
  const newest = newestOf(others);
  if (newest === undefined) return false;
  return partition === undefined
    ? sameSet(votersOf(newest), voters)
    : newest.partitions[partition]?.epoch === epoch;
}

export function newestOf(sweep: Sweep): NodeView | undefined {
  return sweep.reduce(
    (best, view) => (view !== undefined && view.epoch > (best?.epoch ?? 0) ? view : best),
    undefined,
  );
}

function isAt(
  step: Exclude<Step, "voters">,
  at: {
    readonly configuration: PartitionConfiguration;
    readonly partition: number;
    readonly finished: boolean;
    readonly sweep: Sweep;
    readonly driver: NodeView;
    readonly source: string | undefined;
  },
): boolean {
  const { configuration, partition, finished, sweep, driver, source } = at;
  const { phase, target, epoch } = configuration;
  switch (step) {
    case "planned":
      return phase === "stable" && target !== undefined;
    case "learners":
      return phase === "learners" && !isCopying(driver, partition);
    case "copying":
      return phase === "learners" && isCopying(driver, partition);
    case "joint":
      return phase === "joint";
    case "new":
      return finished && sweep.some((view) => (view?.partitions[partition]?.epoch ?? epoch) < epoch);
    case "cleanup":
      return finished && sweep.some((view) => view?.nodeId === source && view?.leftovers.includes(partition));
  }
}

function isCopying({ waiting }: NodeView, partition: number): boolean {
  return waiting.some((one) => one.partition === partition && one.reason.startsWith(WAITING_FOR_COPY));
}

function voterMoments(
  sweep: Sweep,
  newest: NodeView,
  driver: NodeView,
  role: Role,
  place: (nodeId: string | undefined) => number,
): Moment[] {
  const voters = votersOf(newest);
  const behind = sweep.find((view) => view !== undefined && !sameSet(votersOf(view), voters));
  if (behind === undefined) return [];
  const before = votersOf(behind);
  const victim = place(
    {
      driver: driver.nodeId,
      source: before.find((nodeId) => !voters.includes(nodeId)),
      target: voters.find((nodeId) => !before.includes(nodeId)),
    }[role],
  );
  return victim < 0 ? [] : [{ partition: undefined, epoch: newest.epoch, victim, voters }];
}

function votersOf({ members }: NodeView): string[] {
  return members.filter(({ votes }) => votes).map(({ nodeId }) => nodeId);
}

function sameSet(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((one) => b.includes(one));
}
