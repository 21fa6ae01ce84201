/** Goal: under any load, autoscaling respects its limits, does not flap, and survives restarts of the controller. */
import { expect, it } from "vitest";
import { nextInteger } from "../../../core/random.js";
import { MINUTE_MS, ModelCluster, POLL_MS } from "./model-cluster.js";

const HOUR_MS = 60 * MINUTE_MS;
const POLLS_PER_HOUR = HOUR_MS / POLL_MS;
const AUTOSCALING = { "covey/pods": "3", "covey/max-pods": "9", "covey/up-after": "2m" };
const TARGET_CPU = 0.6;

async function autoscaled(pods: number, seed?: number): Promise<ModelCluster> {
  const cluster = await ModelCluster.of(pods, {}, seed);
  Object.assign(cluster.annotations, AUTOSCALING);
  return cluster;
}

it("autoscaling does not both add and remove pods while the load only fluctuates", async () => {
  for (let seed = 0; seed < 14; seed++) {
    const pods = 3 + (seed % 7);
    const cluster = await autoscaled(pods, seed);
    const { random } = cluster;
    // Pick a load close to the capacity of some number of nodes, where a bad rule would flap.
    const work = (3 + nextInteger(random, 7)) * TARGET_CPU * (0.8 + random.next() * 0.3);
    for (let poll = 0; poll < 3 * POLLS_PER_HOUR; poll++) {
      // Individual samples vary by ±25 %. Only the averages should matter.
      cluster.work = work * (0.75 + random.next() / 2);
      await cluster.run(POLL_MS);
    }
    const hasGrown = cluster.steps.includes(`scale to ${pods + 1}`);
    const hasShrunk = cluster.steps.some((step) => step.startsWith("decommission"));
    expect(hasGrown && hasShrunk, `seed ${seed}`).toBe(false);
  }
});

it("autoscaling keeps to its limits and changes one pod at a time, under any load and across restarts", async () => {
  for (let seed = 0; seed < 10; seed++) {
    const cluster = await autoscaled(3, seed);
    const { random } = cluster;
    for (let hour = 0; hour < 6; hour++) {
      const work = 12 * random.next() ** 2;
      for (let poll = 0; poll < POLLS_PER_HOUR; poll++) {
        if (random.next() < 0.01) cluster.restartController();
        const before = cluster.replicas;
        cluster.work = work * (0.5 + random.next());
        await cluster.run(POLL_MS);
        const { replicas, members } = cluster;
        if (replicas > 9 || members.size < 3 || Math.abs(replicas - before) > 1)
          throw new Error(`seed ${seed}: from ${before} to ${replicas} pods with ${members.size} members`);
      }
    }
  }
});

it("autoscaling reaches the number of pods that a load needs within a few hours", async () => {
  const cluster = await autoscaled(3);
  const podsAfter = async (work: number): Promise<number> => {
    cluster.work = work;
    await cluster.run(4 * HOUR_MS);
    return cluster.replicas;
  };
  expect([await podsAfter(1.5), await podsAfter(3), await podsAfter(20), await podsAfter(1)]).toEqual([
    3, 5, 9, 3,
  ]);
});

it("autoscaling removes a pod above the maximum count at once, without the usual scale-down delay", async () => {
  const cluster = await autoscaled(4);
  Object.assign(cluster.annotations, { "covey/max-pods": "3", "covey/target-disk": "100" });
  cluster.disk = 0.95;
  await cluster.run(POLL_MS);
  expect(cluster.steps).toEqual(["decommission covey-3"]);
});

it("autoscaling adds a pod when disk usage exceeds its target, and removes the pod once that target is raised to 100 %", async () => {
  const cluster = await autoscaled(3);
  cluster.disk = 0.75;
  await cluster.runUntil(() => cluster.members.size === 4);
  cluster.annotations["covey/target-disk"] = "100";
  await cluster.runUntil(() => cluster.replicas === 3);
  expect(cluster.steps).toEqual(["scale to 4", "decommission covey-3", "scale to 3"]);
});

it("autoscaling never goes below the replication factor, even if the configured minimum is lower", async () => {
  const cluster = await autoscaled(5);
  cluster.replicationFactor = 5;
  await cluster.run(HOUR_MS);
  expect([cluster.steps, cluster.status]).toEqual([[], expect.stringMatching(/^nothing to do/)]);
});

it("autoscaling adds no pod while a node is down, even under high load", async () => {
  const cluster = await autoscaled(4);
  cluster.work = 20;
  cluster.killMachine(1);
  await cluster.run(HOUR_MS);
  expect(cluster.steps).toEqual([]);
});

it("autoscaling removes a new pod that died before joining, so that a rolling restart can proceed", async () => {
  const cluster = await autoscaled(3);
  cluster.work = 2;
  await cluster.runUntil(() => cluster.pods.size === 4);
  cluster.killMachine(3);
  cluster.revision = "2";
  await cluster.runUntil(() => cluster.steps.length === 3);
  expect(cluster.steps).toEqual(["scale to 4", "scale to 3", "restart covey-2"]);
});
