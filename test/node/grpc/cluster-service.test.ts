import { status } from "@grpc/grpc-js";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { covey } from "../../../proto/generated/covey.js";
import { clusterService } from "../../../proto/services.js";
import { callUnary, nodeView, startFixture, type Fixture } from "./grpc-fixture.js";

const { NODE_STATE_ALIVE, NODE_STATE_DEAD } = covey.v1.NodeState;

describe("the gRPC service covey.v1.Cluster", () => {
  let fixture: Fixture;
  beforeEach(async () => {
    fixture = await startFixture();
  });
  afterEach(() => fixture.stop());

  it("returns the topology with nodes, replicas and leaders", async () => {
    fixture.cluster.topologyView = {
      clusterId: "c1",
      epoch: 7,
      nodes: [nodeView("a", "h:1"), { ...nodeView("b", "h:2"), state: "dead" }],
      partitions: [
        { replicas: ["a", "b"], leader: "b" },
        { replicas: ["b", "a"], leader: undefined },
      ],
    };
    const { topology } = await callUnary(fixture.client, clusterService.GetTopology, {});
    expect(topology).toMatchObject({
      clusterId: "c1",
      epoch: 7,
      nodes: [
        { nodeId: "a", name: "name-a", grpcAddress: "h:1", zone: "z1", state: NODE_STATE_ALIVE },
        { nodeId: "b", state: NODE_STATE_DEAD },
      ],
      partitions: [
        { replicaNodeIds: ["a", "b"], leaderNodeId: "b" },
        { replicaNodeIds: ["b", "a"], leaderNodeId: "" },
      ],
    });
  });

  it("lists the partition of each equal-sized hash range in GetTopology, so a partition that spans two ranges appears twice", async () => {
    fixture.cluster.foundedWith = 2;
    const tableOf = async (count: number) => {
      const partitions = Array.from({ length: count }, (_, i) => ({
        replicas: [`n${i}`],
        leader: undefined,
      }));
      fixture.cluster.topologyView = { clusterId: "c1", epoch: 1, nodes: [], partitions };
      const { topology } = await callUnary(fixture.client, clusterService.GetTopology, {});
      for (const { number, replicaNodeIds } of topology!.partitions!)
        expect(replicaNodeIds).toEqual([`n${number}`]);
      return topology!.partitions!.map(({ number }) => number);
    };
    expect(await tableOf(2)).toEqual([0, 1]);
    expect(await tableOf(3)).toEqual([0, 2, 1, 1]);
    expect(await tableOf(4)).toEqual([0, 2, 1, 3]);
    expect(await tableOf(5)).toEqual([0, 4, 2, 2, 1, 1, 3, 3]);
  });

  it("fails GetTopology with UNAVAILABLE until the node knows the cluster's topology", async () => {
    const call = callUnary(fixture.client, clusterService.GetTopology, {});
    await expect(call).rejects.toMatchObject({ code: status.UNAVAILABLE });
  });

  it("returns the node's status", async () => {
    expect(await callUnary(fixture.client, clusterService.GetStatus, {})).toMatchObject({
      node: { nodeId: "node-a" },
      clusterId: "c1",
      version: "0.1.0",
      uptimeMs: 5,
      ready: false,
      waitingFor: "peers",
    });
  });
});
