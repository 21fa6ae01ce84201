/**
 * Leader election with a Kubernetes Lease, as in Kubernetes' own controllers. Only the instance that holds and renews
 * the Lease acts. Clocks are never compared across machines. A lease expires once this instance has seen it unchanged
 * for its full duration.
 *
 * The Lease also holds the controller's notes and status. Writes to it fail once another instance has taken over, so an
 * instance that was paused finds out before it acts.
 */
import { z } from "zod";
import type { Clock } from "../../../core/clock.js";
import { ApiError, type ApiClient } from "./api-client.js";
import type { Notes } from "../rules/state.js";

const RETIRING = "covey/retiring-claims";
const REPLACING = "covey/replacing-claim";
const STATUS = "covey/status";

const schema = z.object({
  metadata: z.object({
    resourceVersion: z.string(),
    annotations: z.record(z.string(), z.string()).optional(),
  }),
  spec: z
    .object({
      holderIdentity: z.string().optional(),
      leaseTransitions: z.int().optional(),
      acquireTime: z.string().optional(),
      renewTime: z.string().optional(),
    })
    .default({}),
});

type LeaseObject = z.infer<typeof schema>;

export interface LeaseOptions {
  readonly api: ApiClient;
  readonly clock: Clock;
  readonly namespace: string;
  readonly name: string;
  /** Unique id of this instance. */
  readonly identity: string;
  readonly durationMs: number;
}

export class Lease {
  readonly #options: LeaseOptions;
  readonly #path: string;
  #known: LeaseObject | undefined;
  /** When the current version was first seen. */
  #seenMs = 0;

  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#path = `/apis/coordination.k8s.io/v1/namespaces/${options.namespace}/leases`;
  }

  /** The last known holder. */
  get holder(): string {
    return this.#known?.spec.holderIdentity ?? "";
  }

  get notes(): Notes {
    const { [RETIRING]: retiring, [REPLACING]: replacing } = this.#known?.metadata.annotations ?? {};
    return { retiring: retiring ? retiring.split(",") : [], replacing: replacing || undefined };
  }

  /**
   * Renews the lease, or acquires it if it is free or expired. Returns whether this instance holds it. Throws ApiError.
   */
  async hold(): Promise<boolean> {
    const { clock, identity, durationMs } = this.#options;
    const found = await this.#read();
    const nowMs = clock.monotonicMs();
    if (found?.metadata.resourceVersion !== this.#known?.metadata.resourceVersion) this.#seenMs = nowMs;
    this.#known = found;
    const isFree = this.holder === "" || nowMs - this.#seenMs > durationMs;
    if (this.holder !== identity && !isFree) return false;
    return this.#writeIfUnchanged(identity);
  }

  /** Renews the lease, and stores the notes and the status. Returns false if another instance has taken over. */
  async update({ retiring, replacing = "" }: Notes, status: string): Promise<boolean> {
    const annotations = { [RETIRING]: retiring.join(), [REPLACING]: replacing, [STATUS]: status };
    return await this.#writeIfUnchanged(this.#options.identity, annotations);
  }

  /** Releases the lease so that another instance can take over immediately. */
  async release(): Promise<void> {
    if (this.holder === this.#options.identity) await this.#writeIfUnchanged("");
  }

  async #read(): Promise<LeaseObject | undefined> {
    const { api, name } = this.#options;
    try {
      return schema.parse(await api.ask("GET", `${this.#path}/${name}`));
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error;
    }
  }

  async #writeIfUnchanged(holder: string, annotations: Record<string, string> = {}): Promise<boolean> {
    const { api, clock, namespace, name, durationMs } = this.#options;
    const { metadata, spec } = this.#known ?? {};
    const now = new Date(clock.wallMs()).toISOString().replace("Z", "000Z");
    const isNewHolder = spec?.holderIdentity !== holder;
    const body = {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: {
        name,
        namespace,
        annotations: { ...metadata?.annotations, ...annotations },
        ...(metadata && { resourceVersion: metadata.resourceVersion }),
      },
      spec: {
        holderIdentity: holder,
        leaseDurationSeconds: Math.ceil(durationMs / 1_000),
        acquireTime: isNewHolder ? now : spec.acquireTime,
        renewTime: now,
        leaseTransitions: (spec?.leaseTransitions ?? 0) + (isNewHolder ? 1 : 0),
      },
    };
    try {
      const written = metadata
        ? await api.ask("PUT", `${this.#path}/${name}`, body)
        : await api.ask("POST", this.#path, body);
      this.#known = schema.parse(written);
      this.#seenMs = clock.monotonicMs();
      return true;
    } catch (error) {
      if (error instanceof ApiError && error.isConflict) return false;
      throw error;
    }
  }
}
