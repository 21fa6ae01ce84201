/** The checks that run at the end, after the cluster has converged. */
import { checkAcknowledgedWrites } from "../../checkers/acknowledged-writes.js";
import { checkLoggedOnce } from "../../checkers/exactly-once.js";
import { checkFailedWrites } from "../../checkers/failed-writes.js";
import type { LogAgreement } from "../../checkers/log-agreement.js";
import type { LoggedOperation } from "../../checkers/operations.js";
import { checkReplicaStates } from "../../checkers/replica-states.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { operationOf } from "../../../replication/consensus/entry.js";
import type { LogEntry } from "../../../replication/messages.js";
import { decodeLogEntry, logKey } from "../../../replication/log/records.js";
import type { ReplicaCluster } from "./replica-cluster.js";
import type { History } from "../history.js";
import { replay, stateOn } from "../replayed-state.js";

/** A run with fewer successful operations than this proves nothing. */
const USEFUL_OPERATIONS = 10;

export interface Findings {
  /** Number of keys whose history exceeded the linearizability search limit. */
  readonly undecided: number;
  /** Total number of applied entries across all partitions. */
  readonly entries: number;
}

/** Runs all final checks. Throws InvariantViolation. */
export function checkRun(cluster: ReplicaCluster, history: History, agreement: LogAgreement): Findings {
  if (history.counts.ok < USEFUL_OPERATIONS)
    throw new InvariantViolation("usefulness", `only ${history.counts.ok} operations succeeded`);
  const logs = cluster.partitions.map(({ partition }) =>
    agreement.entries(partition).map((bytes, i) => decodeLogEntry(logKey(i + 1), bytes)),
  );
  const logged = logs.flatMap(operationsOf);
  checkFailedWrites(history.writes, logged);
  checkLoggedOnce(logged);
  checkAcknowledgedWrites(history.writes, logged, appliedEverywhere(cluster));
  for (const { partition, replicas } of cluster.partitions) {
    const states = replicas.map(({ node }) => ({
      nodeId: node.nodeId,
      state: stateOn(node.disk, partition),
    }));
    checkReplicaStates(partition, replay(agreement.entries(partition)), states);
  }
  return {
    undecided: history.check(new Map(logged.map(({ operationId, index }) => [operationId, index]))),
    entries: logged.length,
  };
}

function operationsOf(log: readonly LogEntry[], partition: number): LoggedOperation[] {
  return log.flatMap(({ index, bytes }) => {
    const operation = operationOf(bytes);
    return operation === undefined ? [] : [{ operationId: operation.operationId, partition, index }];
  });
}

function appliedEverywhere(cluster: ReplicaCluster): Map<number, number> {
  return new Map(
    cluster.partitions.map(({ partition, replicas }) => [
      partition,
      Math.min(...replicas.map(({ replica }) => replica.visibleIndex)),
    ]),
  );
}
