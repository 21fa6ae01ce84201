/** Reads and changes a StatefulSet, its pods, their claims, and the ConfigMap that says whether the cluster has formed. */
import { z } from "zod";
import type { Claim, Formation, Pod, Pods } from "../rules/state.js";
import { ApiError, type ApiClient } from "./api-client.js";

/** Name of the claim template that holds the nodes' data. */
const VOLUME = "data";

const texts = z.record(z.string(), z.string()).default({});
const metadata = z.object({
  name: z.string(),
  uid: z.string(),
  resourceVersion: z.string(),
  generation: z.int().optional(),
  deletionTimestamp: z.string().optional(),
  labels: texts,
  annotations: texts,
});

const setSchema = z.object({
  metadata,
  spec: z.object({
    replicas: z.int(),
    ordinals: z.object({ start: z.int().default(0) }).optional(),
    selector: z.object({ matchLabels: texts }),
  }),
  status: z.object({
    observedGeneration: z.int().optional(),
    updateRevision: z.string().optional(),
    availableReplicas: z.int().default(0),
  }),
});

const podSchema = z.object({
  metadata,
  status: z.object({
    podIP: z.string().optional(),
    conditions: z
      .array(z.object({ type: z.string(), status: z.string(), message: z.string().default("") }))
      .default([]),
    containerStatuses: z
      .array(
        z.object({
          state: z.object({
            running: z.object({}).optional(),
            waiting: z.object({ reason: z.string().optional() }).optional(),
          }),
        }),
      )
      .default([]),
  }),
});

const claimSchema = z.object({ metadata, status: z.object({ phase: z.string().optional() }) });

/** Keeps unknown fields, because an update replaces the whole object. */
const configMapSchema = z.looseObject({ metadata: z.looseObject({ name: z.string() }), data: texts });

export interface WorkloadView extends Pods {
  readonly uid: string;
  readonly resourceVersion: string;
  readonly annotations: Readonly<Record<string, string>>;
  /** The IP addresses of the pods that are ready. */
  readonly readyHosts: readonly string[];
  /** The ConfigMap that stores `formation`. Undefined if it was deleted. */
  readonly configMap?: z.infer<typeof configMapSchema> | undefined;
}

/** Every method throws ApiError. A change fails with `isConflict` if its object is no longer the one that was read. */
export class Workload {
  readonly #api: Pick<ApiClient, "ask">;
  readonly #namespace: string;
  readonly #name: string;
  readonly #path: string;
  readonly #core: string;

  constructor(api: Pick<ApiClient, "ask">, namespace: string, name: string) {
    this.#api = api;
    this.#namespace = namespace;
    this.#name = name;
    this.#path = `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`;
    this.#core = `/api/v1/namespaces/${namespace}`;
  }

  async read(): Promise<WorkloadView> {
    const { metadata, spec, status } = setSchema.parse(await this.#api.ask("GET", this.#path));
    // Kubernetes gives these labels to the claims too.
    const labelSelector = Object.entries(spec.selector.matchLabels)
      .map((label) => label.join("="))
      .join();
    const list = async <T>(resource: string, item: z.ZodType<T>): Promise<T[]> => {
      const path = `${this.#core}/${resource}?${new URLSearchParams({ labelSelector }).toString()}`;
      return z.object({ items: z.array(item) }).parse(await this.#api.ask("GET", path)).items;
    };
    // A pod is created after its claim. So in this order, a claim that is missing has really been deleted.
    const pods = await list("pods", podSchema);
    const claims = await list("persistentvolumeclaims", claimSchema);
    const configMapName = metadata.annotations["covey/bootstrap-config-map"] ?? `${this.#name}-bootstrap`;
    const configMap = await this.#readConfigMap(configMapName);
    const { formed, presumed } = configMap?.data ?? {};
    return {
      name: this.#name,
      uid: metadata.uid,
      resourceVersion: metadata.resourceVersion,
      annotations: metadata.annotations,
      readyHosts: pods.flatMap((pod) => (phaseOf(pod).phase === "ready" ? (pod.status.podIP ?? []) : [])),
      configMap,
      missingConfigMap: configMap === undefined ? configMapName : undefined,
      formation:
        formed === undefined ? undefined : { hasFormed: formed === "true", isPresumed: presumed === "true" },
      replicas: spec.replicas,
      firstOrdinal: spec.ordinals?.start ?? 0,
      revision: status.observedGeneration === metadata.generation ? status.updateRevision : undefined,
      available: status.availableReplicas,
      pods: pods.flatMap((pod): Pod[] => {
        const { name, uid, labels } = pod.metadata;
        const ordinal = ordinalOf(name, this.#name);
        const revision = labels["controller-revision-hash"] ?? "";
        return ordinal === undefined ? [] : [{ name, uid, ordinal, revision, ...phaseOf(pod) }];
      }),
      claims: claims.flatMap(({ metadata: { name, uid, deletionTimestamp }, status }): Claim[] => {
        const ordinal = ordinalOf(name, `${VOLUME}-${this.#name}`);
        const isDeleting = deletionTimestamp !== undefined;
        return ordinal === undefined
          ? []
          : [{ name, uid, ordinal, isBound: status.phase === "Bound", isDeleting }];
      }),
    };
  }

  async setReplicas(replicas: number, { resourceVersion }: WorkloadView): Promise<void> {
    await this.#api.ask("PUT", `${this.#path}/scale`, {
      apiVersion: "autoscaling/v1",
      kind: "Scale",
      metadata: { name: this.#name, namespace: this.#namespace, resourceVersion },
      spec: { replicas },
    });
  }

  /** Nodes get `hasFormed` as their setting `joinOnly` whenever their container starts. Does nothing without a ConfigMap. */
  async recordFormation({ hasFormed, isPresumed }: Formation, { configMap }: WorkloadView): Promise<void> {
    if (configMap === undefined) return;
    const data = { ...configMap.data, formed: String(hasFormed), presumed: String(isPresumed) };
    await this.#api.ask("PUT", `${this.#core}/configmaps/${configMap.metadata.name}`, { ...configMap, data });
  }

  /** Fails with status 429 if the PodDisruptionBudget does not allow it. */
  async evict({ name, uid }: Pod): Promise<void> {
    await this.#api.ask("POST", `${this.#core}/pods/${name}/eviction`, {
      apiVersion: "policy/v1",
      kind: "Eviction",
      metadata: { name, namespace: this.#namespace },
      deleteOptions: { preconditions: { uid } },
    });
  }

  async deletePod({ name, uid }: Pod, { force }: { readonly force: boolean }): Promise<void> {
    const options = { preconditions: { uid }, ...(force && { gracePeriodSeconds: 0 }) };
    await this.#api.ask("DELETE", `${this.#core}/pods/${name}`, options);
  }

  async deleteClaim({ name, uid }: Claim): Promise<void> {
    await this.#api.ask("DELETE", `${this.#core}/persistentvolumeclaims/${name}`, { preconditions: { uid } });
  }

  /** Adds an Event, which `kubectl describe statefulset` shows. `reason` is one word in upper camel case. */
  async addEvent({ uid }: WorkloadView, reason: string, message: string, wallMs: number): Promise<void> {
    const [name, namespace, now] = [this.#name, this.#namespace, new Date(wallMs).toISOString()];
    await this.#api.ask("POST", `${this.#core}/events`, {
      apiVersion: "v1",
      kind: "Event",
      metadata: { generateName: `${name}.`, namespace },
      involvedObject: { apiVersion: "apps/v1", kind: "StatefulSet", name, namespace, uid },
      source: { component: "covey-controller" },
      type: "Normal",
      reason,
      message,
      firstTimestamp: now,
      lastTimestamp: now,
    });
  }

  async #readConfigMap(name: string): Promise<WorkloadView["configMap"]> {
    try {
      return configMapSchema.parse(await this.#api.ask("GET", `${this.#core}/configmaps/${name}`));
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error;
    }
  }
}

/** Returns 3 for "covey-3" and the prefix "covey", or undefined if the name has another form. */
export function ordinalOf(name: string, prefix: string): number | undefined {
  const ordinal = name.startsWith(`${prefix}-`) ? name.slice(prefix.length + 1) : "";
  return /^(0|[1-9]\d{0,8})$/.test(ordinal) ? Number(ordinal) : undefined;
}

function phaseOf({ metadata, status }: z.infer<typeof podSchema>): Pick<Pod, "phase" | "detail"> {
  const condition = (type: string) => status.conditions.find((one) => one.type === type);
  if (metadata.deletionTimestamp !== undefined) return { phase: "terminating", detail: "" };
  const scheduled = condition("PodScheduled");
  if (scheduled?.status === "False")
    return {
      phase: "unschedulable",
      detail: scheduled.message.replace(/\.? (no new claims|preemption:).*/s, ""),
    };
  if (condition("Ready")?.status === "True") return { phase: "ready", detail: "" };
  // When a machine stops reporting, Kubernetes changes only the condition Ready of its pods.
  if (condition("ContainersReady")?.status === "True") return { phase: "silent", detail: "" };
  const states = status.containerStatuses.map(({ state }) => state);
  if (states.some(({ running }) => running !== undefined)) return { phase: "running", detail: "" };
  return { phase: "stopped", detail: states[0]?.waiting?.reason ?? "" };
}
