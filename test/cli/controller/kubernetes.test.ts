/** Goal: the controller reads Kubernetes' objects correctly, and only one instance acts. */
import { expect, it, onTestFinished } from "vitest";
import { ApiClient, ApiError } from "../../../cli/controller/kubernetes/api-client.js";
import { Lease } from "../../../cli/controller/kubernetes/lease.js";
import { Workload } from "../../../cli/controller/kubernetes/workload.js";
import { KubernetesApi } from "../../support/kubernetes-api.js";
import { ManualClock } from "../../support/manual-clock.js";

const metadata = (name: string, more = {}): object => ({ name, uid: name, resourceVersion: "7", ...more });

function workloadOf(pods: object[], claims: object[] = [], observedGeneration = 2): Workload {
  const set = {
    metadata: metadata("db", { generation: 2 }),
    spec: { replicas: 3, selector: { matchLabels: { a: "1", b: "2" } } },
    status: { observedGeneration, updateRevision: "db-new" },
  };
  const objects: Record<string, object> = {
    "/apis/apps/v1/namespaces/shop/statefulsets/db": set,
    "/api/v1/namespaces/shop/pods?labelSelector=a%3D1%2Cb%3D2": { items: pods },
    "/api/v1/namespaces/shop/persistentvolumeclaims?labelSelector=a%3D1%2Cb%3D2": { items: claims },
    "/api/v1/namespaces/shop/configmaps/db-bootstrap": { metadata: metadata("db-bootstrap") },
  };
  return new Workload({ ask: (_method, path) => Promise.resolve(objects[path]) }, "shop", "db");
}

it("the Kubernetes controller distinguishes a pod on a dead machine from one that fails or cannot be scheduled", async () => {
  const running = [{ state: { running: {} } }];
  const conditions = (Ready: string, ContainersReady: string): object[] =>
    Object.entries({ Ready, ContainersReady }).map(([type, status]) => ({ type, status }));
  const message = "0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available";
  const statuses = [
    { conditions: conditions("True", "True"), containerStatuses: running, podIP: "10.0.0.1" },
    { conditions: conditions("False", "True"), containerStatuses: running, podIP: "10.0.0.2" },
    { conditions: conditions("False", "False"), containerStatuses: running },
    { containerStatuses: [{ state: { waiting: { reason: "ImagePullBackOff" } } }] },
    { conditions: [{ type: "PodScheduled", status: "False", message }] },
  ];
  const pods = statuses.map((status, ordinal) => ({ metadata: metadata(`db-${ordinal}`), status }));
  const terminating = { metadata: metadata("db-5", { deletionTimestamp: "now" }), status: statuses[0] };
  const view = await workloadOf([...pods, terminating]).read();
  expect(view.pods.map(({ phase, detail }) => `${phase} ${detail}`.trim())).toEqual([
    "ready",
    "silent",
    "running",
    "stopped ImagePullBackOff",
    "unschedulable 0/3 nodes are available: 3 Insufficient cpu",
    "terminating",
  ]);
  expect(view.readyHosts).toEqual(["10.0.0.1"]);
});

it("the controller ignores volume claims of other applications, and does not trust the revision in an outdated StatefulSet status", async () => {
  const claims = ["data-db-1", "data-db-2-0", "backups"].map((name) => ({
    metadata: metadata(name),
    status: {},
  }));
  expect(await workloadOf([], claims).read()).toMatchObject({ revision: "db-new", claims: [{ ordinal: 1 }] });
  expect((await workloadOf([], [], 1).read()).revision).toBeUndefined();
});

it("the controller records that the cluster has formed, and keeps the ConfigMap's labels and version", async () => {
  const path = "/api/v1/namespaces/shop/configmaps/formed";
  const empty = { kind: "ConfigMap", metadata: metadata("formed", { labels: { owner: "Helm" } }) };
  const objects: Record<string, object> = { [path]: empty };
  const annotations = { "covey/bootstrap-config-map": "formed" };
  objects["/apis/apps/v1/namespaces/shop/statefulsets/db"] = {
    metadata: metadata("db", { annotations }),
    spec: { replicas: 1, selector: {} },
    status: {},
  };
  const ask = (_method: string, path: string, body?: object): Promise<object> => {
    if (body !== undefined) objects[path] = body;
    return Promise.resolve(objects[path] ?? { items: [] });
  };
  const workload = new Workload({ ask }, "shop", "db");
  expect(await workload.read()).toMatchObject({ formation: undefined, missingConfigMap: undefined });
  for (const hasFormed of [false, true]) {
    const formation = { hasFormed, isPresumed: !hasFormed };
    await workload.recordFormation(formation, await workload.read());
    expect((await workload.read()).formation).toEqual(formation);
  }
  expect(objects[path]).toEqual({ ...empty, data: { formed: "true", presumed: "false" } });
});

it("the controller tells a ConfigMap that was deleted from one that it failed to read", async () => {
  const set = {
    metadata: metadata("db"),
    spec: { replicas: 3, selector: {} },
    status: {},
  };
  const read = (status: number) => {
    const ask = async (_method: string, path: string): Promise<object> => {
      if (path.includes("/configmaps/")) throw new ApiError(status, "refused");
      return path.endsWith("/statefulsets/db") ? set : { items: [] };
    };
    return new Workload({ ask }, "shop", "db").read();
  };
  expect(await read(404)).toMatchObject({
    replicas: 3,
    formation: undefined,
    missingConfigMap: "db-bootstrap",
  });
  await expect(read(500)).rejects.toThrow("refused");
});

it("state saved in the controller's Lease passes to the next holder, and the former one cannot update it", async () => {
  const server = await KubernetesApi.start({ name: "db", namespace: "shop", replicas: 3 });
  onTestFinished(() => server.stop());
  const clock = new ManualClock();
  const options = {
    api: new ApiClient({ url: server.url }),
    clock,
    namespace: "shop",
    name: "db",
    durationMs: 30_000,
  };
  const [first, second] = [
    new Lease({ ...options, identity: "a" }),
    new Lease({ ...options, identity: "b" }),
  ];
  const notes = { retiring: ["x", "y"], replacing: "z" };
  expect([await first.hold(), await first.update(notes, ""), await second.hold()]).toEqual([
    true,
    true,
    false,
  ]);
  clock.advance(30_001);
  expect([await second.hold(), await first.update({ ...notes, retiring: [] }, "")]).toEqual([true, false]);
  expect(second.notes).toEqual(notes);
});
