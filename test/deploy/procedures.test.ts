/** Checks that the procedures in docs/kubernetes.md match the chart. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { DEPLOY } from "../support/kubernetes/kubectl.js";

const guide = readFileSync(join(DEPLOY, "../docs/kubernetes.md"), "utf8");

it("the Kubernetes guide recreates a deleted StatefulSet from a saved copy, as the chart sets no replica count", () => {
  const next = [...guide.matchAll(/delete statefulset .*\n(.*)/g)].map(([, line]) => line!.trim());
  expect(next).toEqual([expect.stringContaining("-f statefulset.json")]);
});

it("no procedure in the Kubernetes guide assumes a cluster of exactly three nodes", () => {
  expect(guide).not.toMatch(/in 0 1 2|--replicas=3/);
});

it("the guide's kubectl uninstall command uses --ignore-not-found, because the setup Job deletes itself", () => {
  expect(guide).toContain("kubectl delete -k OVERLAY --ignore-not-found");
});

it("the Kubernetes guide tells the reader to set the node label that the production topologySpreadConstraints depend on", () => {
  const set = readFileSync(join(DEPLOY, "overlays/production/rendered/stateful-set.yaml"), "utf8");
  const [, label] = /topologySpreadConstraints:\s+- topologyKey: (\S+)/.exec(set)!;
  expect(guide).toContain(`kubectl label node MACHINE ${label}=`);
});
