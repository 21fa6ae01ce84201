import { z } from "zod";
import type { ApiClient } from "./api-client.js";

const schema = z.object({
  metadata: z.object({ resourceVersion: z.string() }),
  spec: z.object({
    replicas: z.int().default(1),
    ordinals: z.object({ start: z.int().default(0) }).optional(),
  }),
  status: z
    .object({ currentRevision: z.string().optional(), updateRevision: z.string().optional() })
    .default({}),
});

export interface StatefulSetView {
  readonly resourceVersion: string;
  readonly replicas: number;
  readonly firstOrdinal: number;
  readonly isRollingOut: boolean;
}

export class StatefulSet {
  readonly #api: ApiClient;
  readonly #namespace: string;
  readonly #name: string;
  readonly #path: string;

  constructor(api: ApiClient, namespace: string, name: string) {
    this.#api = api;
    this.#namespace = namespace;
    this.#name = name;
    this.#path = `/apis/apps/v1/namespaces/${namespace}/statefulsets/${name}`;
  }

  /** Fetches the StatefulSet's current state. Throws ApiError. */
  async read(): Promise<StatefulSetView> {
    const { metadata, spec, status } = schema.parse(await this.#api.ask("GET", this.#path));
    return {
      resourceVersion: metadata.resourceVersion,
      replicas: spec.replicas,
      firstOrdinal: spec.ordinals?.start ?? 0,
      isRollingOut: status.currentRevision !== status.updateRevision,
    };
  }

  /**
   * Scales the StatefulSet. Throws ApiError, with `isConflict` set if the StatefulSet has changed since it was read.
   */
  async setReplicas(replicas: number, { resourceVersion }: StatefulSetView): Promise<void> {
    await this.#api.ask("PUT", `${this.#path}/scale`, {
      apiVersion: "autoscaling/v1",
      kind: "Scale",
      metadata: { name: this.#name, namespace: this.#namespace, resourceVersion },
      spec: { replicas },
    });
  }
}
