/** Goal: the controller resizes, restarts and repairs a cluster without risking data, and says what it waits for. */
import { describe, expect, it } from "vitest";
import { nextInteger } from "../../../core/random.js";
import { BAD_REVISIONS, MINUTE_MS, ModelCluster, POLL_MS } from "./model-cluster.js";

const HOUR_MS = 60 * MINUTE_MS;
const REPLACING = { "covey/replace-after": "30m" };

describe("the Kubernetes controller, when it scales the number of pods,", () => {
  it("first starts the three pods that bootstrap the cluster, and then the rest", async () => {
    const cluster = new ModelCluster({ "covey/pods": "5" });
    await cluster.settle();
    expect([cluster.steps, cluster.members.size]).toEqual([["scale to 3", "scale to 5"], 5]);
  });

  it("decommissions pods one at a time from five to three, even if the controller itself keeps restarting", async () => {
    const cluster = await ModelCluster.of(5);
    cluster.annotations["covey/pods"] = "3";
    await cluster.runUntil(() => {
      cluster.restartController();
      return cluster.claims.size === 3;
    });
    expect(cluster.steps.filter((step) => !step.startsWith("delete"))).toEqual([
      "decommission covey-4",
      "scale to 4",
      "decommission covey-3",
      "scale to 3",
    ]);
  });

  it.each<[string, Record<string, string>, string]>([
    ["a lower pod count", {}, "1"],
    ["autoscaling", { "covey/max-pods": "4" }, "1"],
    ["a lower pod count and a new template", {}, "2"],
  ])(
    "leaves a decommissioned pod alone until its readiness probe fails, and then removes it and its volume: %s",
    async (_, annotations, revision) => {
      const cluster = await ModelCluster.of(4);
      Object.assign(cluster, { revision, probeDelayMs: 3 * POLL_MS });
      Object.assign(cluster.annotations, { "covey/pods": "3" }, annotations);
      await cluster.run(2 * HOUR_MS);
      expect(cluster.steps.filter((step) => step.endsWith("3"))).toEqual([
        "decommission covey-3",
        "scale to 3",
        "delete data-covey-3",
      ]);
      expect(cluster.claims.size).toBe(3);
    },
  );

  it("restarts a pod with an empty volume if the pod count is raised again while it is being decommissioned", async () => {
    const cluster = await ModelCluster.of(4);
    cluster.annotations["covey/pods"] = "3";
    await cluster.run(POLL_MS);
    cluster.annotations["covey/pods"] = "4";
    await cluster.settle();
    expect(cluster.steps).toEqual(["decommission covey-3", "delete data-covey-3", "restart covey-3"]);
  });

  it("deletes a removed pod's volume before it adds the pod again", async () => {
    const cluster = await ModelCluster.of(4);
    cluster.annotations["covey/pods"] = "3";
    await cluster.runUntil(() => cluster.replicas === 3);
    cluster.annotations["covey/pods"] = "4";
    await cluster.settle();
    expect(cluster.steps.slice(2)).toEqual(["delete data-covey-3", "scale to 4"]);
  });

  it("brings back a pod that was decommissioned by hand if the pod after it cannot be removed", async () => {
    const cluster = await ModelCluster.of(5);
    cluster.decommission(3);
    cluster.members.get(3)!.untilMs += POLL_MS;
    cluster.disk = 0.8;
    cluster.annotations["covey/pods"] = "3";
    await cluster.run(HOUR_MS);
    expect(cluster.members.size).toBe(5);
  });

  it("can scale up again after a scale-down removed a pod that had crashed", async () => {
    const cluster = await ModelCluster.of(4);
    cluster.crash(3, HOUR_MS);
    for (const pods of [3, 4]) {
      cluster.annotations["covey/pods"] = String(pods);
      await cluster.settle();
      expect(cluster.members.size).toBe(pods);
    }
  });

  it("scales back down if the new pod dies before it has its share of the data", async () => {
    const cluster = await ModelCluster.of(3);
    cluster.annotations["covey/pods"] = "4";
    await cluster.runUntil(() => cluster.members.size === 4);
    cluster.crash(3, 100 * HOUR_MS);
    cluster.annotations["covey/pods"] = "3";
    await cluster.settle();
    expect(cluster.members.size).toBe(3);
  });

  it("leaves a cluster stopped at 0 replicas, and brings all its pods back when any other number is set", async () => {
    const cluster = await ModelCluster.of(5);
    cluster.replicas = 0;
    await cluster.run(HOUR_MS);
    expect([cluster.steps, cluster.status]).toEqual([[], expect.stringContaining("stopped")]);
    cluster.replicas = 1;
    await cluster.settle();
    expect(cluster.steps).toEqual(["scale to 5"]);
  });

  it("brings back a half-decommissioned pod too when a cluster scaled to 0 is started again", async () => {
    const cluster = await ModelCluster.of(4);
    cluster.annotations["covey/pods"] = "3";
    await cluster.run(POLL_MS);
    cluster.replicas = 0;
    await cluster.run(HOUR_MS);
    cluster.replicas = 1;
    await cluster.run(POLL_MS);
    expect(cluster.steps).toEqual(["decommission covey-3", "scale to 4"]);
  });

  it.each<[string, (cluster: ModelCluster) => unknown]>([
    ["covey/paused is set", (cluster) => (cluster.annotations["covey/paused"] = "true")],
    ['covey/pods is "three"', (cluster) => (cluster.annotations["covey/pods"] = "three")],
    ["covey-1 is unhealthy: dead", (cluster) => cluster.crash(1, 2 * HOUR_MS)],
    ["a disk would be 93 % full", (cluster) => (cluster.disk = 0.7)],
    ["the replication factor is 4", (cluster) => (cluster.replicationFactor = 4)],
  ])(
    "removes no pod while a scale-down is unsafe or not allowed, and gives the reason in a Kubernetes Event: %s",
    async (reason, arrange) => {
      const cluster = await ModelCluster.of(4);
      cluster.annotations["covey/pods"] = "3";
      arrange(cluster);
      cluster.events.length = 0;
      await cluster.run(HOUR_MS);
      expect(cluster.steps).toEqual([]);
      expect(cluster.events).toEqual(Array(6).fill(expect.stringContaining(reason)));
    },
  );
});

describe("a cluster that has formed on Kubernetes", () => {
  it.each([
    { before: 1, after: 1, lost: [0] },
    { before: 3, after: 1, lost: [0] },
    { before: 3, after: 2, lost: [0, 1] },
    { before: 5, after: 5, lost: [0, 1, 2] },
  ])(
    "forms no second one if it began with $before pods, is set to $after, and loses the volumes $lost",
    async ({ before, after, lost }) => {
      const cluster = await ModelCluster.of(before, { "covey/expect": String(Math.min(before, 3)) });
      cluster.setPods(after);
      await cluster.run(HOUR_MS);
      for (const ordinal of lost) cluster.loseVolume(ordinal);
      await expect(cluster.run(HOUR_MS)).resolves.toBeUndefined();
    },
  );

  it.each([
    { before: 3, after: 1, lost: [0] },
    { before: 5, after: 2, lost: [0, 1] },
    { before: 5, after: 5, lost: [0, 1, 2] },
  ])(
    "forms no second one if it had $before pods, loses the volumes $lost, and is installed again with $after",
    async ({ before, after, lost }) => {
      for (let seed = 1; seed <= 10; seed++) {
        const cluster = await ModelCluster.of(before, {}, seed);
        for (const ordinal of lost) cluster.loseVolume(ordinal);
        cluster.reinstall(after);
        await cluster.run(HOUR_MS);
        expect(cluster.steps[0]).toBe(`scale to ${before}`);
      }
    },
  );

  it("forms no second one if it is installed again with a mistake, and then lowered to one pod", async () => {
    const cluster = await ModelCluster.of(3);
    cluster.loseVolume(0);
    cluster.reinstall(3);
    cluster.revision = "bad image";
    await cluster.run(HOUR_MS);
    cluster.setPods(1);
    await cluster.run(HOUR_MS);
    expect(cluster.status).toMatch(/the replication factor is 3/);
  });

  it("is recorded only by the controller that holds the Lease", async () => {
    const cluster = await ModelCluster.of(3);
    Object.assign(cluster, { formation: undefined, holdsLease: false });
    await cluster.settle();
    expect(cluster.formation).toBeUndefined();
    cluster.holdsLease = true;
    await cluster.run(POLL_MS);
    expect([cluster.formation?.hasFormed, cluster.steps]).toEqual([true, []]);
  });
});

describe("a cluster that has not formed yet on Kubernetes", () => {
  async function unformed(revision: string, seed = 1): Promise<ModelCluster> {
    const cluster = new ModelCluster({ "covey/pods": "3" }, seed);
    cluster.revision = revision;
    await cluster.run(10 * MINUTE_MS);
    return cluster;
  }

  it.each([1, 2])("forms with the new number if the pods are lowered from 3 to %i", async (pods) => {
    for (const [seed, revision] of BAD_REVISIONS.entries()) {
      const cluster = await unformed(revision, seed);
      cluster.setPods(pods);
      await cluster.settle();
      await cluster.run(POLL_MS);
      expect([cluster.members.size, cluster.claims.size]).toEqual([pods, pods]);
    }
  });

  it("goes back to three pods if the StatefulSet is scaled up by hand", async () => {
    const cluster = await unformed("bad settings");
    cluster.replicas = 5;
    await cluster.run(HOUR_MS);
    expect(cluster.replicas).toBe(3);
  });

  it("is not confused with one that was installed again over its old volumes", async () => {
    const cluster = await ModelCluster.of(5);
    cluster.reinstall(5);
    cluster.revision = "bad image";
    await cluster.run(HOUR_MS);
    expect(cluster.steps).toEqual(["scale to 5"]);
  });

  it("forms if it is installed again over its own empty volumes", async () => {
    const cluster = await unformed("bad settings");
    cluster.reinstall(3);
    await cluster.settle();
    expect(cluster.members.size).toBe(3);
  });

  it("names the volume that keeps it from forming with fewer pods, and forms with enough", async () => {
    const cluster = await unformed("bad settings");
    cluster.reinstall(1);
    await cluster.run(HOUR_MS);
    expect(cluster.status).toMatch(/no new cluster will form, because data-covey-1 may hold/);
    cluster.setPods(3);
    await cluster.settle();
    expect(cluster.members.size).toBe(3);
  });
});

describe("a rolling restart by the Kubernetes controller", () => {
  it("waits while another node is down or catching up", async () => {
    const cluster = await ModelCluster.of(3);
    cluster.revision = "2";
    cluster.killMachine(0);
    await cluster.run(HOUR_MS);
    cluster.bootMachines();
    cluster.behind.add(0);
    await cluster.run(HOUR_MS);
    expect([cluster.steps, cluster.status]).toEqual([
      [],
      "waiting: covey-2 cannot restart yet: covey-0 is catching up",
    ]);
    cluster.behind.clear();
    await cluster.settle();
    expect(cluster.steps).toEqual(["restart covey-2", "restart covey-1", "restart covey-0"]);
  });

  it.each(BAD_REVISIONS)(
    "stops at the first pod that fails because of a %s, and repairs that pod after a rollback",
    async (revision) => {
      const cluster = await ModelCluster.of(3, REPLACING);
      cluster.revision = revision;
      await cluster.run(HOUR_MS);
      cluster.crash(0);
      await cluster.run(HOUR_MS);
      cluster.revision = "1";
      await cluster.settle();
      expect(cluster.steps).toEqual(["restart covey-2", "restart covey-2"]);
    },
  );

  it("applies a new template to crash-looping pods first, and then to the healthy one", async () => {
    const cluster = await ModelCluster.of(3);
    for (const ordinal of [0, 1]) cluster.crash(ordinal, 100 * HOUR_MS);
    cluster.revision = "more memory";
    await cluster.settle();
    expect(cluster.steps).toEqual(["restart covey-0", "restart covey-1", "restart covey-2"]);
  });

  it.each(BAD_REVISIONS)(
    "repairs a new cluster that never started because of a %s, once the template is fixed",
    async (revision) => {
      const cluster = new ModelCluster({ "covey/pods": "3" });
      cluster.revision = revision;
      await cluster.run(HOUR_MS);
      cluster.revision = "2";
      await cluster.settle();
      expect(cluster.members.size).toBe(3);
    },
  );
});

describe("a pod whose PersistentVolumeClaim was deleted by mistake", () => {
  it("gets a new volume, one pod at a time", async () => {
    const cluster = await ModelCluster.of(3);
    for (const claim of cluster.claims.values()) claim.isDeleting = true;
    await cluster.settle();
    expect(new Set(cluster.steps)).toEqual(new Set([0, 1, 2].map((ordinal) => `restart covey-${ordinal}`)));
  });

  it.each([1, 2])(
    "is not restarted, which would lose its volume, if the replication factor is only %i",
    async (replicationFactor) => {
      const cluster = await ModelCluster.of(3);
      cluster.replicationFactor = replicationFactor;
      cluster.claims.get(2)!.isDeleting = true;
      await cluster.run(HOUR_MS);
      expect([cluster.steps, cluster.status]).toEqual([[], expect.stringContaining("would lose its volume")]);
    },
  );

  it("is not restarted for a pod template change while it is crashing along with another pod whose claim was deleted", async () => {
    const cluster = await ModelCluster.of(3);
    for (const ordinal of [0, 1]) {
      cluster.claims.get(ordinal)!.isDeleting = true;
      cluster.crash(ordinal, 2 * HOUR_MS);
    }
    cluster.revision = "2";
    await cluster.run(HOUR_MS);
    expect(cluster.steps).toEqual([]);
  });
});

describe("a pod on a dead machine", () => {
  it("is recreated with a new volume, but only after the configured delay", async () => {
    const cluster = await ModelCluster.of(3, REPLACING);
    cluster.killMachine(1);
    await cluster.run(30 * MINUTE_MS);
    expect(cluster.steps).toEqual([]);
    await cluster.settle();
    expect(cluster.steps).toEqual(["force covey-1", "delete data-covey-1", "restart covey-1"]);
  });

  it("keeps its volume if the machine returns just after the pod was force-deleted", async () => {
    const cluster = await ModelCluster.of(3, REPLACING);
    cluster.killMachine(1);
    await cluster.run(33 * MINUTE_MS);
    cluster.bootMachines();
    await cluster.settle();
    expect(cluster.steps).toEqual(["force covey-1"]);
  });

  it("is replaced even during a rolling restart that it is blocking", async () => {
    const cluster = await ModelCluster.of(3, REPLACING);
    cluster.killMachine(1);
    cluster.revision = "2";
    await cluster.settle();
    expect(cluster.steps).toContain("delete data-covey-1");
  });

  it.each<[string, (cluster: ModelCluster) => unknown]>([
    ["covey/replace-after is not set", (cluster) => delete cluster.annotations["covey/replace-after"]],
    ["partitions have no majority", (cluster) => cluster.killMachine(2)],
    ["covey/expect is 1", (cluster) => (cluster.annotations["covey/expect"] = "1")],
    ["covey-0 is catching up", (cluster) => cluster.behind.add(0)],
  ])(
    "is not replaced while replacement is disabled or unsafe, and a Kubernetes Event gives the reason: %s",
    async (reason, arrange) => {
      const cluster = await ModelCluster.of(5, REPLACING);
      cluster.killMachine(1);
      arrange(cluster);
      await cluster.run(3 * HOUR_MS);
      expect(cluster.steps).toEqual([]);
      expect(cluster.events).toContainEqual(expect.stringContaining(reason));
    },
  );
});

it("the Kubernetes controller takes no unsafe step under random faults, and converges when they end", async () => {
  for (let seed = 1; seed <= 40; seed++) {
    const cluster = await ModelCluster.of(4, { "covey/replace-after": "5m" }, seed);
    const below = (bound: number): number => nextInteger(cluster.random, bound);
    cluster.probeDelayMs = below(3) * POLL_MS;
    const events = [
      () => (cluster.annotations["covey/pods"] = String(3 + below(4))),
      () => (cluster.revision = String(below(3))),
      () => (cluster.revision = BAD_REVISIONS[below(3)]!),
      () => (cluster.replicas = below(8)),
      () => cluster.restartController(),
      () => cluster.crash(below(6)),
      () => cluster.killMachine(below(6)),
      () => cluster.bootMachines(),
      () => cluster.behind.add(below(6)),
      () => cluster.behind.clear(),
    ];
    try {
      for (let event = 0; event < 25; event++) {
        events[below(events.length)]!();
        await cluster.run(POLL_MS * 2 ** below(6));
      }
      cluster.bootMachines();
      cluster.behind.clear();
      cluster.revision = "last";
      cluster.replicas ||= 1;
      await cluster.settle();
    } catch (cause) {
      throw new Error(`seed ${seed}: ${(cause as Error).message}`, { cause });
    }
    const pods = Number(cluster.annotations["covey/pods"]);
    const revisions = Array.from(cluster.pods.values(), ({ revision }) => revision);
    expect([cluster.members.size, revisions], `seed ${seed}`).toEqual([pods, Array(pods).fill("last")]);
  }
});
