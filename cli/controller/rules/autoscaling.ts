/** Decides how many pods there should be. Autoscaling adds or removes one at a time, while nothing else is changing. */
import type { Load } from "./load-history.js";
import {
  at,
  isRetiring,
  lastOrdinal,
  percent,
  troubleOf,
  type Cluster,
  type Pods,
  type Policy,
  type Situation,
} from "./state.js";

/** A pod is only removed if the projected load stays within this fraction of the target. The gap prevents flapping. */
const HEADROOM = 0.8;

export interface Wanted {
  readonly pods: number;
  readonly reason: string;
}

export function wantedPods(situation: Situation): Wanted {
  const { set, cluster, policy, load } = situation;
  if (policy.maxPods === undefined) return { pods: policy.pods, reason: `covey/pods is ${policy.pods}` };
  const { replicas } = set;
  const least = Math.max(policy.pods, Math.min(cluster.replicationFactor, replicas));
  const most = Math.max(policy.maxPods, least);
  if (replicas < least) return { pods: least, reason: `there should be at least ${least} pods` };
  if (replicas > most) return { pods: most, reason: `there should be at most ${most} pods` };
  const stay = (reason: string): Wanted => ({ pods: replicas, reason });
  const remove = (reason: string): Wanted => ({ pods: Math.max(least, replicas - 1), reason });
  if (isLastSpare(situation)) return remove("the last pod is not needed");
  if (isChanging(cluster, set) || troubleOf(cluster) !== undefined || cluster.members.length !== replicas)
    return stay("the cluster is changing");
  const pressure = pressureOf(load, policy);
  if (pressure !== undefined)
    return replicas < most
      ? { pods: replicas + 1, reason: pressure }
      : stay(`${pressure}, but there are already ${most} pods`);
  if (replicas > least && isLow(load, policy, replicas / (replicas - 1)))
    return remove(`CPU was at most ${percent(load.cpuPeak!)}`);
  const cpu = `CPU is ${load.cpu === undefined ? "not known yet" : percent(load.cpu)}, the target ${percent(policy.cpu)}`;
  const isEarly = replicas > least && load.cpuPeak === undefined;
  return stay(isEarly ? `${cpu}; no pod is removed until load has been low for covey/down-after` : cpu);
}

/** Returns true during a rolling restart, a move, a split or a decommission, when load does not reflect client traffic. */
export function isChanging({ members, isMoving, isSplitting }: Cluster, set: Pods): boolean {
  return isRollingOut(set) || isMoving || isSplitting || members.some(({ state }) => state === "leaving");
}

function isRollingOut({ pods, revision }: Pods): boolean {
  return pods.some((pod) => pod.revision !== revision);
}

/** Whether the last pod has been decommissioned, or has not joined and is either unneeded or in the way of a rollout. */
function isLastSpare(situation: Situation): boolean {
  const { set, cluster, policy, load } = situation;
  const last = lastOrdinal(set);
  if (at(cluster.members, last) !== undefined) return false;
  return isRetiring(situation, last) || isRollingOut(set) || isLow(load, policy, 1);
}

/** Returns the reason to add a pod, if there is one. */
function pressureOf({ cpu, disk }: Load, policy: Policy): string | undefined {
  if (cpu !== undefined && cpu > policy.cpu)
    return `CPU is ${percent(cpu)}, above the target of ${percent(policy.cpu)}`;
  if (disk !== undefined && disk > policy.disk)
    return `a disk is ${percent(disk)} full, above the target of ${percent(policy.disk)}`;
  return undefined;
}

/** Whether load would stay well below both targets if it grew by the factor `growth` on every node. */
function isLow({ cpuPeak, disk }: Load, policy: Policy, growth: number): boolean {
  if (cpuPeak === undefined || disk === undefined) return false;
  const fitsOnDisk = policy.disk === 1 || disk * growth <= policy.disk * HEADROOM;
  return fitsOnDisk && cpuPeak * growth <= policy.cpu * HEADROOM;
}
