/** Checks that the Kubernetes procedures in docs/operations.md match the manifests. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { DEPLOY } from "../support/kubernetes/kubectl.js";

const guide = readFileSync(join(DEPLOY, "../docs/operations.md"), "utf8");

it("a deleted StatefulSet is created again from its copy, because an autoscaled overlay has no replica count", () => {
  const next = [...guide.matchAll(/delete statefulset .*\n(.*)/g)].map(([, line]) => line!.trim());
  expect(next).toEqual(["kubectl create -f statefulset.yaml"]);
  // The guide must remove this annotation before copying the StatefulSet. Otherwise the next `kubectl apply` would
  // reset an autoscaled cluster to one pod.
  expect(guide).toMatch(/last-applied-configuration- &&\n.*patch statefulset covey --dry-run/);
});

it("no procedure assumes three nodes", () => {
  expect(guide).not.toMatch(/in 0 1 2|--replicas=3/);
});

it("uninstalling ignores the Jobs, which must remove themselves so that an upgrade can change their image", () => {
  for (const job of ["base/provision-secret.yaml", "components/autoscaling/provision-key.yaml"])
    expect(readFileSync(join(DEPLOY, job), "utf8")).toContain("ttlSecondsAfterFinished: 0");
  expect(guide).toContain("kubectl delete -k OVERLAY --ignore-not-found");
});

it("the guide names the label that production pods need on their machines", () => {
  const placement = readFileSync(join(DEPLOY, "overlays/production/placement.yaml"), "utf8");
  const [, label] = /topologySpreadConstraints:\s+- topologyKey: (\S+)/.exec(placement)!;
  expect(guide).toContain(`kubectl label node MACHINE ${label}=`);
});
