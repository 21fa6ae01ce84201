/**
 * Goal: `covey autoscale` adds exactly one node under load and removes it afterwards, without losing an acknowledged
 * write. Method: run the real controller against a fake Kubernetes API, and start and stop real nodes as `replicas`
 * changes.
 */
import { afterAll, beforeAll, expect, it } from "vitest";
import { until } from "../support/patience.js";
import { AutoscaledCluster } from "./autoscaled-cluster.js";

let cluster: AutoscaledCluster;
beforeAll(async () => {
  cluster = await AutoscaledCluster.start({ max: 4, partitions: 8 });
});
afterAll(() => cluster.remove());

it("adds a node and removes it, and the node can come back", async () => {
  const { api, pods, timeline, writer } = cluster;
  const controller = cluster.autoscale(
    ...["--target-cpu", "5", "--interval", "1s", "--up-after", "2s", "--down-after", "4s"],
  );
  writer.perSecond = 2_000;
  await controller.shown(/replicas 3 to 4: CPU is/);
  await until("node-4 has its share", () => timeline.isSteadyWith(4));
  writer.perSecond = 0;
  await controller.shown(/replicas 4 to 3: the decommissioned node has left/);
  await pods.settle();
  controller.signal("SIGTERM");
  expect([await controller.ended, controller.errors]).toEqual([0, ""]);
  timeline.addLog("autoscaler", controller);
  await until("the last change is seen", () => timeline.replicas.at(-1) === 3);
  expect(timeline.replicas).toEqual([3, 4, 3]);
  expect(timeline.membersMin).toBe(3);

  // The pod still has its old volume, but joins as a new node.
  api.scale(4);
  await until("node-4 is back", () => timeline.isSteadyWith(4));
  expect(pods.crashes).toEqual([]);
  expect(writer.acknowledged.length).toBeGreaterThan(0);
  expect(await cluster.lostWrites()).toEqual([]);
});
