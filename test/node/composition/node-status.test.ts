import { expect, it } from "vitest";
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import { NodeStatus } from "../../../node/composition/node-status.js";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import { topologyOf } from "../../ring/topologies.js";

it("/status lists the replica of the cluster metadata as an extra partition, numbered after the last data partition", () => {
  const topology = topologyOf(["a", "b", "c"]);
  const replicas = [0, SYSTEM_PARTITION].map((partition) => ({ partition, consensus: {}, log: {} }));
  const status = new NodeStatus({
    ...{
      nodeId: "a",
      version: "0",
      startedMs: 0,
      monotonicMs: () => 0,
      members: () => [],
      waitingFor: () => "",
    },
    topology: () => topology,
    replication: () => ({ replicas: () => replicas }) as unknown as ReplicationDriver,
  });
  expect(status.report().partitions.map(({ partition }) => partition)).toEqual([
    0,
    topology.partitions.length,
  ]);
});
