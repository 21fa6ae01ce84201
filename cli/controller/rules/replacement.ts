/**
 * Replaces a pod whose machine is dead, in two steps. First the pod is deleted by force, which is enough if its volume
 * can move to another machine. If the volume then keeps the new pod from being scheduled, the claim is deleted too, and
 * the pod's nodes start empty and replace the old members of the same names (R32). That fences the old stores, so they
 * do no harm if the machine returns.
 */
import {
  at,
  describePod,
  isProven,
  wait,
  whyIrreplaceable,
  whyNeeded,
  type Cluster,
  type Decision,
  type Pod,
  type Situation,
} from "./state.js";

/** Longest wait between the two steps. It gives Kubernetes time to add a machine on which the volume can be used. */
const SCHEDULING_MS = 300_000;

/**
 * Whether Kubernetes cannot run the pod and the cluster has lost its nodes. A pod that merely crashes is not stranded,
 * and neither is one whose machine has only lost contact with Kubernetes.
 */
export function isStranded({ phase, ordinal }: Pod, { members }: Cluster): boolean {
  const isStuck = phase === "silent" || phase === "terminating" || phase === "unschedulable";
  return isStuck && members.every((member) => member.ordinal !== ordinal || member.isDead);
}

export function replaceStranded(situation: Situation): Decision | undefined {
  const { set, cluster } = situation;
  const decisions = set.pods.filter((pod) => isStranded(pod, cluster)).map((pod) => replace(situation, pod));
  return decisions.find((decision) => decision?.kind !== "wait" && decision) ?? decisions.find(Boolean);
}

function replace(situation: Situation, pod: Pod): Decision | undefined {
  const { set, policy, notes, strandedMs } = situation;
  const claim = at(set.claims, pod.ordinal);
  const isUnschedulable = pod.phase === "unschedulable";
  if (isUnschedulable && (claim === undefined || claim.isDeleting))
    return { kind: "deletePod", pod, reason: "it needs a new claim" };
  const isSecondStep = isUnschedulable && claim?.uid === notes.replacing;
  // Deleting the volume would not help a pod that lacks something else, or whose template no machine can satisfy.
  // The scheduler speaks of a claim when one is missing or unbound. That is another claim, such as the one for backups.
  const isHeldByVolume =
    claim?.isBound === true && /volume/i.test(pod.detail) && !/persistentvolumeclaim/i.test(pod.detail);
  if (isUnschedulable && !(isHeldByVolume && (isSecondStep || isProven(set, pod.revision)))) return undefined;
  const stranded = describePod(set, pod.ordinal);
  const forMs = strandedMs.get(pod.uid) ?? 0;
  const { replaceAfterMs = Infinity } = policy;
  if (
    forMs <
    (isSecondStep && replaceAfterMs < Infinity ? Math.min(replaceAfterMs, SCHEDULING_MS) : replaceAfterMs)
  ) {
    // Every restart passes through this phase.
    if (pod.phase === "terminating" && forMs < 60_000) return undefined;
    const outlook =
      replaceAfterMs < Infinity
        ? "it will be replaced after covey/replace-after"
        : "covey/replace-after is not set";
    return wait(`${stranded}; ${outlook}`);
  }
  const obstacle = whyNeeded(situation, pod.ordinal) ?? whyIrreplaceable(situation, pod.ordinal);
  if (obstacle !== undefined) return wait(`${pod.name} cannot be replaced yet: ${obstacle}`);
  return isUnschedulable
    ? { kind: "deleteClaim", claim: claim!, reason: stranded }
    : { kind: "forceDeletePod", pod, reason: stranded };
}

export function replacingAfter({ set, notes }: Situation, decision: Decision): string | undefined {
  if (decision.kind === "forceDeletePod") return at(set.claims, decision.pod.ordinal)?.uid;
  const claim = set.claims.find(({ uid }) => uid === notes.replacing);
  return claim === undefined || at(set.pods, claim.ordinal)?.phase === "ready" ? undefined : claim.uid;
}
