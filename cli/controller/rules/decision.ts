/**
 * Decides the controller's next step from the current state alone, so a controller that restarts picks up where it left
 * off. Each rule checks for itself that its step is safe. So a rule that has to wait does not hold up the others, one of
 * which may remove the obstacle.
 */
import { wantedPods } from "./autoscaling.js";
import { isNew, resizeNew, surplusClaims, whyNotForming } from "./bootstrap.js";
import { replaceStranded, replacingAfter } from "./replacement.js";
import { repairBroken, restartOutdated } from "./restart.js";
import { discardRetired, resize, restoreScaledAway, retiringAfter } from "./size.js";
import {
  at,
  changeOf,
  describePod,
  lastOrdinal,
  troubleOf,
  wait,
  type Cluster,
  type Decision,
  type NoCluster,
  type Notes,
  type Situation,
} from "./state.js";

export function decide(situation: Situation<Cluster | NoCluster>): Decision {
  const { set, cluster, policy } = situation;
  if (policy.isPaused) return wait("the annotation covey/paused is set");
  if (set.replicas === 0) return wait("the cluster is stopped; scale the StatefulSet to 1 to start it");
  if (set.missingConfigMap !== undefined)
    return wait(`no pod can start without the ConfigMap ${set.missingConfigMap}; apply the chart again`);
  const scaling = isNew(situation) ? resizeNew(situation) : restoreScaledAway(situation);
  const urgent = scaling ?? repairBroken(situation);
  if (urgent !== undefined) return urgent;
  if ("why" in cluster) {
    const pod = set.pods.find(({ phase }) => phase !== "ready");
    const why = pod === undefined ? cluster.why : `${describePod(set, pod.ordinal)}, and ${cluster.why}`;
    return wait([why, whyNotForming(situation)].filter(Boolean).join("; "));
  }
  const known = { ...situation, cluster };
  const wanted = wantedPods(known);
  const decisions = [
    replaceStranded(known),
    // This comes before `resize`, so that a new pod does not start on a claim that is about to be deleted.
    discardRetired(known, wanted),
    resize(known, wanted),
    rebalanceIfEmpty(cluster),
    restartOutdated(known),
    unsettled(known),
  ].filter((decision) => decision !== undefined);
  const first = decisions.find(({ kind }) => kind !== "wait") ?? decisions[0];
  return first ?? { kind: "rest", reason: wanted.reason };
}

/** Returns the notes to store before the decision is carried out. */
export function notesAfter(situation: Situation<Cluster | NoCluster>, decision: Decision): Notes {
  const { cluster, notes } = situation;
  if (isNew(situation)) return { ...notes, retiring: surplusClaims(situation).map(({ uid }) => uid) };
  if ("why" in cluster) return notes;
  const known = { ...situation, cluster };
  return { retiring: retiringAfter(known, decision), replacing: replacingAfter(known, decision) };
}

function rebalanceIfEmpty(cluster: Cluster): Decision | undefined {
  if ((changeOf(cluster) ?? troubleOf(cluster)) !== undefined) return undefined;
  const joined = cluster.members.find(({ state, partitions }) => state === "joining" && partitions === 0);
  return joined && { kind: "rebalance", reason: `${joined.name} has no share of the partitions` };
}

/** Returns what the cluster is still waiting for, if the controller has no step to take. */
function unsettled({ set, cluster }: Situation): Decision | undefined {
  const obstacle = troubleOf(cluster) ?? changeOf(cluster);
  if (obstacle !== undefined) return wait(obstacle);
  const leaving = cluster.members.find(({ state }) => state === "leaving");
  if (leaving !== undefined) return wait(`${leaving.name} is leaving`);
  for (let ordinal = set.firstOrdinal; ordinal <= lastOrdinal(set); ordinal++) {
    if (at(set.pods, ordinal)?.phase !== "ready") return wait(describePod(set, ordinal));
    if (at(cluster.members, ordinal) === undefined) return wait(`${set.name}-${ordinal} has not joined`);
  }
  const surplus = set.pods.find(({ ordinal }) => ordinal > lastOrdinal(set));
  return surplus && wait(`${surplus.name} has not stopped yet`);
}
