/**
 * Goal: a release can be scaled, upgraded, repaired and restored on real Kubernetes without losing an acknowledged write.
 * Method: two pods in another namespace write all the time. Each step begins and ends with three healthy pods, so any of
 * them can run alone. After each, the test reads back every acknowledged write and lists every failed one.
 */
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { S3_ENVIRONMENT } from "../../support/s3-server.js";
import { acknowledged, Application, TABLE } from "./application.js";
import { isReady, LONG_STEP, machines, Namespace, WAIT_S, power, run, setting, until } from "./cluster.js";
import { startObjectStore } from "./object-store.js";
import { image, Release, SMALL } from "./release.js";
import { Report, type StepOptions } from "./report.js";

const BUCKET = "covey-backups";
const NODES_PER_POD = Number(process.env["TEST_CORES"] ?? 1);
/** How long to watch for something that must not happen: several rounds of the controller. */
const WATCH_MS = 30_000;

const database = new Namespace("database");
const shop = new Namespace("shop");
const release = new Release(database, "orders-covey");
const application = new Application(shop);
const report = new Report(application, release.host);
/** The machine of the writers and the object store, which is never killed. */
let safeMachine: string;
let values: object;

beforeAll(async () => {
  for (const name of ["TEST_KILL_MACHINE", "TEST_START_MACHINE"]) setting(name);
  const common = { image: image() };
  safeMachine = (await machines())[0]!;
  await database.create("pod-security.kubernetes.io/enforce=restricted");
  await shop.create("covey-client=true");
  await record("helm install", async () => {
    const endpoint = await startObjectStore(shop, safeMachine, BUCKET);
    await database.add({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "s3" },
      stringData: S3_ENVIRONMENT,
    });
    const settings = { ...SMALL, partitions: 16, splitPolicy: "manual" };
    values = { ...common, settings, backups: { bucket: BUCKET, s3: { endpoint, existingSecret: "s3" } } };
    await release.helm("install", { ...values, settings: { ...settings, cores: NODES_PER_POD } });
    await release.covey("table", "create", TABLE, "--key", "id:S");
    await application.start(safeMachine, await release.admit());
  });
}, LONG_STEP.timeout);

afterAll(async () => {
  if (report.lines.length === 0) return;
  console.log(report.lines.join("\n"));
  await Promise.all([shop.remove(), database.remove()]);
  expect(report.disrupted, "steps in which requests failed, although none should").toEqual([]);
}, LONG_STEP.timeout);

step("grows from 3 to 5 pods and shrinks to 3, by changing one value", async () => {
  const before = await release.uids();
  await release.helm("upgrade", { pods: 5 });
  await release.expectPods(5, NODES_PER_POD);
  const killController = async (): Promise<void> => {
    await until("a node is leaving or has left", async () => {
      const { members } = await release.topology();
      return members.filter(({ state }) => state === "active").length < 5 * NODES_PER_POD;
    });
    const names = (await release.pods("controller")).map(({ metadata }) => metadata.name);
    await database.kubectl("delete", "pod", ...names, "--force", "--ignore-not-found");
  };
  await Promise.all([release.helm("upgrade", { pods: 3 }), killController()]);
  expect(await database.kubectl("get", "pvc", "-o", "name")).not.toMatch(/-[34]$/m);
  expect(await release.uids()).toEqual(before);
});

step("restarts one pod at a time in an upgrade, and none while another is down", async () => {
  const before = await release.uids();
  const [down] = await release.pods();
  // The pod's volume is on this machine, so the pod cannot start again until the machine accepts pods.
  const cordon = (command: string) => run("kubectl", [command, down!.spec.nodeName!]);
  onTestFinished(async () => void (await cordon("uncordon")));
  await cordon("cordon");
  await database.kubectl("delete", "pod", down!.metadata.name);

  const watch = async (): Promise<void> => {
    await until("the StatefulSet has changed", async () =>
      (await database.kubectl("get", "statefulset", release.name, "-o", "json")).includes("test/upgraded"),
    );
    await delay(WATCH_MS);
    report.lines.push(`  the controller says: ${await release.status()}`);
    expect((await release.pods()).filter(isReady).map(({ metadata }) => metadata.uid)).toEqual(
      before.slice(1),
    );
    await cordon("uncordon");
    await until("all pods are new", async () => {
      const ready = (await release.pods()).filter(isReady);
      expect(ready.length).toBeGreaterThanOrEqual(2);
      return ready.filter(({ metadata }) => !before.includes(metadata.uid)).length === 3;
    });
  };
  const changes = { settings: { cacheSize: "48MiB" }, podAnnotations: { "test/upgraded": "yes" } };
  await Promise.all([release.helm("upgrade", changes), watch()]);
});

step("replaces the pod of a dead machine", { mayFail: true }, async () => {
  await release.helm("upgrade", { controller: { replaceAfter: "30s" } });
  const pods = await release.pods();
  const victims = pods.filter(
    ({ spec: { nodeName } }) =>
      nodeName !== safeMachine && pods.filter(({ spec }) => spec.nodeName === nodeName).length === 1,
  );
  // It is hardest when the controller dies too.
  const [controller] = await release.pods("controller");
  const victim = victims.find(({ spec }) => spec.nodeName === controller!.spec.nodeName) ?? victims[0]!;
  const machine = victim.spec.nodeName!;
  report.lines.push(
    `  ${machine} dies with ${victim.metadata.name}; the controller is on ${controller!.spec.nodeName}`,
  );
  await power("TEST_KILL_MACHINE", machine);
  try {
    await until("the pod is ready on another machine", async () => {
      const ready = (await release.pods()).filter((pod) => isReady(pod) && pod.spec.nodeName !== machine);
      return ready.length === 3;
    });
    await until("the controller is content", async () =>
      (await release.pods("controller")).some((pod) => isReady(pod) && pod.spec.nodeName !== machine),
    );
    await release.expectPods(3, NODES_PER_POD);
  } finally {
    await power("TEST_START_MACHINE", machine);
  }
  await run("kubectl", ["wait", `node/${machine}`, "--for=condition=Ready", `--timeout=${WAIT_S}s`]);
  await release.helm("upgrade", { controller: { replaceAfter: "" } });
});

step("makes a backup, and restores it into a second release", async () => {
  const written = acknowledged(await application.outcomes());
  await release.covey("backup", "create", TABLE, "before-restore");
  const copy = new Release(database, "copy-covey");
  await copy.helm("install", {
    ...values,
    clusterSecret: { existingSecret: `${release.name}-cluster-secret` },
  });
  await copy.covey("restore", "--yes");
  // This also needs the application's restored access key.
  expect(await application.missing(copy.host, written)).toEqual([]);
  report.lines.push(`  the second release has all ${written.length} writes from before the backup`);
  // Any upgrade waits for a new controller, which must be let in beside the restored users.
  await copy.helm("upgrade", { controller: { replaceAfter: "1h" } });
  await copy.expectPods(3);
  await run("helm", ["uninstall", copy.name, "--namespace", database.name, "--wait"]);
});

step("autoscales to 4 pods under load, and back to a lowered maximum", async () => {
  await release.helm("upgrade", {
    autoscaling: { enabled: true, maxPods: 4, targetCpu: 1, targetDisk: 100, upAfter: "10s" },
  });
  await until("there is a fourth pod", async () => (await release.pods()).filter(isReady).length === 4);
  // This must not wait for `downAfter`, which is longer than the test waits.
  await release.helm("upgrade", { autoscaling: { maxPods: 3 } });
  await release.expectPods(3, NODES_PER_POD);
  await release.helm("upgrade", { autoscaling: { enabled: false } });
});

step("brings back, with its data, a pod that was removed by scaling the StatefulSet directly", async () => {
  const before = await release.uids();
  await database.kubectl("scale", `statefulset/${release.name}`, "--replicas=2");
  await until("the last pod is back", async () =>
    (await release.pods()).some((pod) => isReady(pod) && !before.includes(pod.metadata.uid)),
  );
});

step("stops all pods, and starts them again with new addresses", { mayFail: true }, async () => {
  await database.kubectl("scale", `statefulset/${release.name}`, "--replicas=0");
  await until("all pods are gone", async () => (await release.pods()).length === 0);
  await database.kubectl("scale", `statefulset/${release.name}`, "--replicas=1");
  await until("all pods are back", async () => (await release.pods()).filter(isReady).length === 3);
});

function step(name: string, ...rest: [() => Promise<void>] | [StepOptions, () => Promise<void>]): void {
  const [options, act] = rest.length === 1 ? [{}, rest[0]] : rest;
  it(name, LONG_STEP, () => record(name, act, options));
}

/** Runs a step, checks the cluster and its data afterwards, and adds the step's requests to the report. */
async function record(name: string, act: () => Promise<void>, options?: StepOptions): Promise<void> {
  const actAndCheck = async (): Promise<void> => {
    await act();
    await release.expectPods(3, NODES_PER_POD);
  };
  try {
    await report.step(name, actAndCheck, options);
  } catch (error) {
    console.error(await database.describe(), await shop.describe());
    throw error;
  }
}
