/** Finds the StatefulSet in a set of manifests. Its types come from the library that validates the manifests. */
import type { IStatefulSet } from "kubernetes-models/apps/v1/StatefulSet";
import type { IContainer } from "kubernetes-models/v1/Container";
import type { KubernetesObject } from "./kubectl.js";

export type StatefulSet = IStatefulSet & { readonly spec: NonNullable<IStatefulSet["spec"]> };

export function statefulSetOf(objects: readonly KubernetesObject[]): StatefulSet {
  return objects.find(({ kind }) => kind === "StatefulSet") as unknown as StatefulSet;
}

/** Returns the container that runs the Covey node. */
export function containerOf({ spec }: StatefulSet): IContainer {
  return spec.template.spec!.containers[0]!;
}
