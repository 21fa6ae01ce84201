import { expect, it } from "vitest";
import { reportOf } from "../../../cluster/topology/topology-report.js";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import { topologyOf } from "../../ring/topologies.js";

/** Returns the partitions whose move may go on. Partitions 0 and 1 each have a learner that has caught up. */
function matchedWhile(forkable: readonly number[]): number[] {
  const configuration = { epoch: 4, voters: [["a"]], learners: ["b"], sources: ["a"] };
  const consensus = { configuration, openIndex: 1, commitIndex: 9, matchIndexOf: () => 9 };
  const replication = {
    replicas: () => [0, 1].map((partition) => ({ partition, consensus, catchUp: { transferredBytes: 0 } })),
    replicaOf: () => undefined,
    forkable: () => forkable,
  } as unknown as ReplicationDriver;
  const report = reportOf(topologyOf(["a", "b"]), replication, { leftovers: [], families: 16 });
  return report.matched.map(({ partition }) => partition);
}

it("holds back a parent's move until its lost child has been forked again (L19)", () => {
  expect(matchedWhile([9])).toEqual([0]);
  expect(matchedWhile([])).toEqual([0, 1]);
});
