/** Goal: the cluster secret is created only once, however often the installation is repeated. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { parse } from "yaml";
import { ClusterSecret, parseSecrets } from "../../access/secret/cluster-secret.js";
import { ApiClient } from "../../cli/controller/kubernetes/api-client.js";
import { provisionClusterSecret } from "../../cli/provision/cluster-secret.js";
import { KubernetesObjects } from "../../cli/provision/objects.js";
import { KubernetesApi } from "../support/kubernetes-api.js";

const SECRET = "secrets/covey-cluster-secret";

let api: KubernetesApi;
let directory: string;

beforeEach(async () => {
  api = await KubernetesApi.start({ name: "covey", namespace: "covey", replicas: 3 });
  directory = mkdtempSync(join(tmpdir(), "covey-provision-"));
});
afterEach(async () => {
  await api.stop();
  rmSync(directory, { recursive: true });
});

function provision(options: { protect?: true } = {}): Promise<string> {
  const objects = new KubernetesObjects(new ApiClient({ url: api.url }), "covey");
  return provisionClusterSecret(objects, {
    secret: "covey-cluster-secret",
    caConfigMap: "covey-ca",
    mounted: join(directory, "mounted"),
    ...options,
  });
}

it("provisioning never overwrites an existing Kubernetes Secret, and publishes a CA certificate for each cluster secret stored there", async () => {
  await provision();
  const created = api.stored.get(SECRET)!;
  await expect(provision()).rejects.toThrow("has not appeared");
  writeFileSync(
    join(directory, "mounted"),
    created.stringData!["cluster-secret"]! + new ClusterSecret().toLine(),
  );
  expect(await provision()).toMatch(/^kept/);
  expect(api.stored.get(SECRET)).toBe(created);
  expect(api.stored.get("configmaps/covey-ca")!.data!["ca.pem"]!.match(/BEGIN CERTIFICATE/g)).toHaveLength(2);
});

it("provisioning fails instead of generating a new cluster secret if the Kubernetes Secret was deleted", async () => {
  await provision();
  api.stored.delete(SECRET);
  await expect(provision()).rejects.toThrow("restore it");
  expect(api.stored.has(SECRET)).toBe(false);
});

it("provisioning adds a finalizer that blocks the Secret's deletion only if asked to protect it", async () => {
  await provision();
  expect(api.stored.get(SECRET)!.metadata.finalizers).toEqual([]);
  api.stored.clear();
  await provision({ protect: true });
  expect(api.stored.get(SECRET)!.metadata.finalizers).toHaveLength(1);
});

it("compose.yaml generates the cluster secret only on the first start, in a file that only its owner can read", () => {
  const text = readFileSync(new URL("../../deploy/compose.yaml", import.meta.url), "utf8");
  const { services } = parse(text.replaceAll("/etc/covey", directory)) as {
    services: { provision: { command: [string]; environment: { COVEY_CLUSTER_SECRET_FILE: string } } };
  };
  const file = services.provision.environment.COVEY_CLUSTER_SECRET_FILE;
  for (const volume of ["secret", "ca"]) mkdirSync(join(directory, volume));
  const up = (): string => {
    // Stub out `covey ca`, which has its own tests and would need a build.
    execFileSync("sh", ["-ec", `covey() { :; }\n${services.provision.command[0]}`]);
    return readFileSync(file, "utf8");
  };
  const first = up();
  expect(parseSecrets(first)).toHaveLength(1);
  expect(up()).toBe(first);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});
