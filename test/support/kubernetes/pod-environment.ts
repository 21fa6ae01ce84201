/** Computes a container's environment variables the way the kubelet does. */
import { containerOf, type StatefulSet } from "./stateful-set.js";

export interface Pod {
  readonly name: string;
  readonly namespace: string;
  readonly ip: string;
  /** The data of the ConfigMaps in its namespace, by their names. */
  readonly configMaps?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** Returns a pod's environment. Throws if the manifests refer to something that they do not define. */
export function environmentOf(set: StatefulSet, pod: Pod): Record<string, string> {
  const labels = set.spec.template.metadata?.labels ?? {};
  const environment: Record<string, string> = {};
  for (const { name, value, valueFrom } of containerOf(set).env ?? []) {
    const source = valueFrom?.configMapKeyRef;
    if (source !== undefined) {
      const text = pod.configMaps?.[source.name!]?.[source.key];
      if (text !== undefined) environment[name] = text;
      else if (source.optional !== true) throw new Error(`the ConfigMap ${source.name} lacks ${source.key}`);
      continue;
    }
    const path = valueFrom?.fieldRef?.fieldPath;
    environment[name] = path === undefined ? expanded(value ?? "", environment) : fieldOf(path, pod, labels);
  }
  return environment;
}

/** Expands `$(NAME)` references to previously defined variables. */
function expanded(value: string, environment: Readonly<Record<string, string>>): string {
  return value.replace(/\$\((\w+)\)/g, (reference, name: string) => environment[name] ?? reference);
}

function fieldOf(path: string, pod: Pod, labels: Readonly<Record<string, string>>): string {
  const label = /^metadata\.labels\['(.+)'\]$/.exec(path)?.[1];
  if (label !== undefined) return labels[label] ?? "";
  const fields: Record<string, string> = {
    "metadata.name": pod.name,
    "metadata.namespace": pod.namespace,
    "status.podIP": pod.ip,
  };
  const value = fields[path];
  if (value === undefined) throw new Error(`unknown field ${path}`);
  return value;
}
