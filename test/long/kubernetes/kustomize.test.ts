/**
 * Goal: `kubectl apply -k deploy/overlays/dev` starts a cluster, and applying it again changes nothing.
 * Method: applies an overlay on top of it that sets only the namespace and the image.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { copyOfDeploy, LONG_STEP, WAIT_S, until, useNamespace } from "./cluster.js";
import { image, Release } from "./release.js";

it(
  "kubectl apply -k starts a cluster, and applying again keeps its pods, secret and data",
  LONG_STEP,
  async () => {
    const { repository: newName, tag: newTag } = image();
    const folder = copyOfDeploy();
    const namespace = useNamespace("kustomize");
    const overlay = {
      namespace: namespace.name,
      resources: ["deploy/overlays/dev"],
      images: [{ name: "covey", newName, newTag }],
    };
    writeFileSync(join(folder, "kustomization.yaml"), JSON.stringify(overlay));
    const release = new Release(namespace, "covey");
    const apply = async (): Promise<unknown> => {
      await namespace.kubectl("apply", "-k", folder);
      await namespace.kubectl("rollout", "status", "deployment/covey-controller", `--timeout=${WAIT_S}s`);
      await until(
        "the Job has finished",
        async () => (await namespace.kubectl("get", "jobs", "-o", "name")) === "",
      );
      await release.expectPods(3);
      const secret = await namespace.kubectl(
        "get",
        "secret",
        "covey-cluster-secret",
        "-o",
        "jsonpath={.data}",
      );
      return { secret, pods: await release.uids() };
    };
    const first = await apply();
    await release.covey("table", "create", "notes", "--key", "id:N");
    await release.covey("put", "notes", '{"id": 1, "text": "hello"}');
    expect(await apply()).toEqual(first);
    expect(await release.covey("scan", "notes")).toContain("hello");
  },
);
