/** What the controller's rules see, and what they can decide. */
import type { Load } from "./load-history.js";

/** The nodes of one pod, as the cluster sees them. */
export interface Member {
  readonly name: string;
  /** The ordinal of the member's pod. */
  readonly ordinal: number;
  readonly state: "joining" | "active" | "leaving";
  /** Why the member is not serving, such as "dead" or "draining". Empty if it is healthy. */
  readonly problem: string;
  /** Gossip reports all its nodes as dead or stopped. */
  readonly isDead: boolean;
  /** It lacks writes that other replicas committed a while ago. */
  readonly isBehind: boolean;
  /** Why the cluster advises against stopping the pod now, if waiting would help. */
  readonly whyNotStop?: string | undefined;
  readonly partitions: number;
  /** The member's store is barred from the cluster, so its pod does not need to come back. */
  readonly isFenced: boolean;
}

export interface Cluster {
  readonly members: readonly Member[];
  /** Members that are not pods of the StatefulSet. */
  readonly unmanaged: readonly string[];
  readonly replicationFactor: number;
  /** The fewest replicas that any partition has now. */
  readonly replicasMin: number;
  readonly isMoving: boolean;
  readonly isSplitting: boolean;
  /** Number of replica groups that have lost their majority. */
  readonly withoutMajority: number;
  /** Utilization of the fullest disk, from 0 to 1. */
  readonly disk: number;
}

/** No node could describe the cluster, perhaps because it does not exist yet. */
export interface NoCluster {
  readonly why: string;
}

export interface Pod {
  readonly name: string;
  readonly uid: string;
  readonly ordinal: number;
  /** The version of the pod template that it was created from. */
  readonly revision: string;
  /**
   * - `unschedulable`: no machine can take it.
   * - `stopped`: its container is not running, because it has not started yet or keeps failing.
   * - `running`: its container runs, but is not ready.
   * - `silent`: it was ready when its machine stopped reporting to Kubernetes.
   */
  readonly phase: "unschedulable" | "stopped" | "running" | "ready" | "silent" | "terminating";
  /** Kubernetes' explanation of the phase, or "". */
  readonly detail: string;
}

/** A pod's PersistentVolumeClaim. */
export interface Claim {
  readonly name: string;
  readonly uid: string;
  readonly ordinal: number;
  readonly isBound: boolean;
  readonly isDeleting: boolean;
}

/** Whether the cluster has ever formed (see `bootstrap.ts`). */
export interface Formation {
  /** If so, nodes with empty volumes only join. */
  readonly hasFormed: boolean;
  /** The controller found claims of an earlier installation, and has seen no member yet. So it goes by those claims. */
  readonly isPresumed: boolean;
}

/** The StatefulSet, with its pods and claims. */
export interface Pods {
  readonly name: string;
  readonly replicas: number;
  readonly firstOrdinal: number;
  /** The version of the pod template that new pods get. Undefined until Kubernetes has processed the latest change. */
  readonly revision: string | undefined;
  /** Number of pods that have been ready for `minReadySeconds`. */
  readonly available: number;
  /** As last recorded. Undefined before the first record. */
  readonly formation?: Formation | undefined;
  /** The name of the ConfigMap for that record, if it has been deleted. */
  readonly missingConfigMap?: string | undefined;
  readonly pods: readonly Pod[];
  readonly claims: readonly Claim[];
}

/** What the operator asks for. docs/autoscaling.md describes each setting. */
export interface Policy {
  /** With autoscaling, the minimum. */
  readonly pods: number;
  /** Number of pods that bootstrap a new cluster. */
  readonly expect: number;
  /** Undefined turns autoscaling off. */
  readonly maxPods: number | undefined;
  /** Target utilization, from 0 to 1. */
  readonly cpu: number;
  /** Target disk utilization, from 0 to 1. A value of 1 disables all disk checks. */
  readonly disk: number;
  readonly upAfterMs: number;
  readonly downAfterMs: number;
  /** Undefined for never. */
  readonly replaceAfterMs: number | undefined;
  readonly isPaused: boolean;
}

/**
 * Two facts that cannot be observed, and must survive a restart of the controller. Both name claims by uid, so they
 * can never apply to a later pod with the same name.
 */
export interface Notes {
  /** Claims whose nodes are leaving or have left. Without this, a pod that has left looks like one that has not joined. */
  readonly retiring: readonly string[];
  /** The claim of the pod that was last taken off a dead machine, until its nodes are back. */
  readonly replacing: string | undefined;
}

export interface Situation<View = Cluster> {
  readonly set: Pods;
  readonly cluster: View;
  readonly policy: Policy;
  readonly notes: Notes;
  readonly load: Load;
  /** For how long each pod has been stranded (see `replacement.ts`), keyed by its uid. */
  readonly strandedMs: ReadonlyMap<string, number>;
}

export type Decision = { readonly reason: string } & (
  | { readonly kind: "rest" | "wait" | "rebalance" }
  | { readonly kind: "setReplicas"; readonly replicas: number }
  | { readonly kind: "decommission"; readonly member: Member }
  /** An eviction respects the PodDisruptionBudget. A forced deletion does not wait for the pod's machine. */
  | { readonly kind: "evict" | "deletePod" | "forceDeletePod"; readonly pod: Pod }
  | { readonly kind: "deleteClaim"; readonly claim: Claim }
);

export function wait(reason: string): Decision {
  return { kind: "wait", reason };
}

export function at<T extends { readonly ordinal: number }>(
  all: readonly T[],
  ordinal: number,
): T | undefined {
  return all.find((one) => one.ordinal === ordinal);
}

export function lastOrdinal({ firstOrdinal, replicas }: Pods): number {
  return firstOrdinal + replicas - 1;
}

/** A member that was replaced or declared lost is leaving too, but it is fenced and does not hand over its data. */
export function isBeingDecommissioned({ members }: Cluster, ordinal: number): boolean {
  const own = members.filter((member) => member.ordinal === ordinal);
  return own.length > 0 && own.every(({ state, isFenced }) => state === "leaving" && !isFenced);
}

/** Whether this pod's claim is marked for deletion after its nodes leave the cluster. */
export function isRetiring({ set, notes }: Situation, ordinal: number): boolean {
  const claim = at(set.claims, ordinal);
  return claim !== undefined && notes.retiring.includes(claim.uid);
}

/** Whether a pod with this version of the pod template is ready, which shows that the template works. */
export function isProven({ pods }: Pods, revision: string | undefined): boolean {
  return pods.some((pod) => pod.revision === revision && pod.phase === "ready");
}

/** Returns what is wrong with the cluster, if anything, apart from the health of the pod with the ordinal `except`. */
export function troubleOf(
  { members, unmanaged, withoutMajority }: Cluster,
  except?: number,
): string | undefined {
  if (unmanaged.length > 0) return `the cluster has members outside the StatefulSet: ${unmanaged.join(", ")}`;
  if (withoutMajority > 0) return `${withoutMajority} partitions have no majority`;
  const ill = members.find(({ ordinal, problem }) => ordinal !== except && problem !== "");
  if (ill === undefined) return undefined;
  return ill.isFenced
    ? `the data of the former ${ill.name} is being rebuilt`
    : `${ill.name} is unhealthy: ${ill.problem}`;
}

/** Returns what is happening to the partitions, or undefined if they are at rest. */
export function changeOf({ isMoving, isSplitting }: Cluster): string | undefined {
  if (isMoving) return "partitions are moving";
  return isSplitting ? "partitions are splitting" : undefined;
}

/** Returns why the cluster cannot do without the pod with this ordinal right now, or undefined if it can. */
export function whyNeeded({ set, cluster }: Situation, ordinal: number): string | undefined {
  const others = cluster.members.filter((member) => member.ordinal !== ordinal);
  const behind = others.find(({ isBehind }) => isBehind);
  // Kubernetes knows first when a pod stops, and gossip when it is cut off.
  const away = others.find((member) => at(set.pods, member.ordinal)?.phase !== "ready");
  return (
    troubleOf(cluster, ordinal) ??
    (behind && `${behind.name} is catching up`) ??
    (away && describePod(set, away.ordinal))
  );
}

/** Returns why the pod with this ordinal could not get its data back after losing its volume, or undefined if it could. */
export function whyIrreplaceable({ cluster, policy }: Situation, ordinal: number): string | undefined {
  if (at(cluster.members, ordinal) === undefined) return undefined;
  // Without this pod, the other replicas must still be a majority.
  if (cluster.replicasMin < 3) return "some partitions have fewer than three replicas";
  return policy.expect === 1 ? "covey/expect is 1, so an empty node could form a second cluster" : undefined;
}

/** Returns, for example, "covey-1 is not running (ImagePullBackOff)". */
export function describePod(set: Pods, ordinal: number): string {
  const pod = at(set.pods, ordinal);
  if (pod === undefined) return `${set.name}-${ordinal} does not exist yet`;
  const phase = {
    unschedulable: "cannot be scheduled",
    stopped: "is not running",
    running: "is not ready",
    ready: "is ready",
    silent: "is on a machine that does not respond",
    terminating: "is terminating",
  }[pod.phase];
  return `${pod.name} ${phase}${pod.detail && ` (${pod.detail})`}`;
}

export function percent(share: number): string {
  return `${Math.round(share * 100)} %`;
}
