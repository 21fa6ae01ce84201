/** Checks that the procedures in docs/kubernetes.md match the chart. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { DEPLOY } from "../support/kubernetes/kubectl.js";

const guide = readFileSync(join(DEPLOY, "../docs/kubernetes.md"), "utf8");

it("a deleted StatefulSet is created again from its copy, because the chart has no replica count", () => {
  const next = [...guide.matchAll(/delete statefulset .*\n(.*)/g)].map(([, line]) => line!.trim());
  expect(next).toEqual([expect.stringContaining("-f statefulset.json")]);
});

it("no Kubernetes procedure assumes three nodes", () => {
  expect(guide).not.toMatch(/in 0 1 2|--replicas=3/);
});

it("uninstalling with kubectl ignores the Job, which has removed itself", () => {
  expect(guide).toContain("kubectl delete -k OVERLAY --ignore-not-found");
});

it("the guide names the label that production pods need on their machines", () => {
  const set = readFileSync(join(DEPLOY, "overlays/production/rendered/stateful-set.yaml"), "utf8");
  const [, label] = /topologySpreadConstraints:\s+- topologyKey: (\S+)/.exec(set)!;
  expect(guide).toContain(`kubectl label node MACHINE ${label}=`);
});
