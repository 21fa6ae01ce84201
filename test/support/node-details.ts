import type { Reading } from "../../node/monitor/poll-requests.js";

/** Returns the details of a healthy node, as `/cluster/nodes` reports them. */
export function nodeDetails(changes: Partial<Reading["details"]> = {}): Reading["details"] {
  return {
    version: "1.0.0",
    clusterVersions: { min: 1, max: 1, required: 1 },
    uptimeMs: 1,
    waitingFor: "",
    leaders: 1,
    replicasWithoutVote: 0,
    cpuCores: 2,
    memoryBytesMax: 100,
    diskBytes: 100,
    diskProblem: "",
    security: { verifiesSignatures: true, usesTls: true, encryptsAtRest: true, isExposed: true },
    ...changes,
  };
}
