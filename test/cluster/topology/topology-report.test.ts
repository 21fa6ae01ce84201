import { expect, it } from "vitest";
import { reportOf, reportSchema } from "../../../cluster/topology/topology-report.js";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import { topologyOf } from "../../ring/topologies.js";

it("reports the children that it can fork again, even if it leads no partition (L19)", () => {
  const replication = {
    replicas: () => [],
    replicaOf: () => undefined,
    forkable: () => [9],
  } as unknown as ReplicationDriver;
  const report = reportOf(topologyOf(["a", "b"]), replication, { leftovers: [], families: 16 });
  expect(reportSchema.parse(report).forkable).toEqual([9]);
});
