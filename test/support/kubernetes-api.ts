/**
 * A fake Kubernetes API server with one StatefulSet, plus Leases, Secrets and ConfigMaps. It uses the same paths,
 * resource versions and errors as the real one. Writing a stale version returns 409.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { json } from "node:stream/consumers";
import type { AddressInfo } from "node:net";
import type { IPolicyRule } from "kubernetes-models/rbac.authorization.k8s.io/v1/PolicyRule";

/** A Secret or ConfigMap, stored as the client sent it. */
export interface Stored {
  readonly metadata: { readonly name: string; readonly finalizers?: readonly string[] };
  readonly stringData?: Readonly<Record<string, string>>;
  readonly data?: Readonly<Record<string, string>>;
}

const STORED = /^\/api\/v1\/namespaces\/([^/]+)\/(secrets|configmaps)(?:\/[\w-]+)?(\?dryRun=All)?$/;
const SET = /^\/apis\/apps\/v1\/namespaces\/([^/]+)\/statefulsets\/([^/]+?)(\/scale)?$/;
const LEASES = /^\/apis\/coordination\.k8s\.io\/v1\/namespaces\/([^/]+)\/leases(?:\/([^/]+))?$/;

interface Written {
  readonly metadata: { readonly name: string; readonly resourceVersion?: string };
  readonly spec: { readonly replicas: number };
}

interface StatefulSetOptions {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number;
  readonly firstOrdinal?: number;
}

class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export class KubernetesApi {
  replicas: number;
  /** Revision of the newest pods. Any value other than "1" means that a rollout is in progress. */
  revision = "1";
  /** Number of writes rejected for a stale version. */
  conflicts = 0;
  /** Called after the replica count changes. */
  onScale: (replicas: number) => void = () => undefined;
  readonly #set: StatefulSetOptions;
  readonly #leases = new Map<string, Written>();
  #setVersion = 1;
  #version = 1;
  readonly #server: Server;
  /** Keyed by "secrets/NAME" or "configmaps/NAME". */
  readonly stored = new Map<string, Stored>();
  /** The Role rules used to authorize requests. If undefined, all requests are allowed. */
  rules: readonly IPolicyRule[] | undefined;

  private constructor(set: StatefulSetOptions) {
    this.#set = set;
    this.replicas = set.replicas;
    this.#server = createServer((request, response) => void this.#respond(request, response));
  }

  static async start(set: StatefulSetOptions): Promise<KubernetesApi> {
    const api = new KubernetesApi(set);
    await new Promise<void>((resolve) => api.#server.listen(0, "127.0.0.1", resolve));
    return api;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  /** Simulates `kubectl scale`. */
  scale(replicas: number): void {
    this.#setVersion = ++this.#version;
    this.replicas = replicas;
    this.onScale(replicas);
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let [status, body]: [number, object] = [200, {}];
    try {
      const written = request.method === "GET" ? undefined : ((await json(request)) as Written);
      body = this.#reply(request.method!, request.url!, written);
      if (request.method === "POST") status = 201;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      ({ status } = error);
      body = { kind: "Status", apiVersion: "v1", status: "Failure", code: status, message: error.message };
    }
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
  }

  #reply(method: string, path: string, written: Written | undefined): object {
    this.#authorize(method, path);
    const [, storeNamespace, resource, isDryRun] = STORED.exec(path) ?? [];
    if (storeNamespace === this.#set.namespace && written !== undefined) {
      const key = `${resource!}/${written.metadata.name}`;
      if (method === "POST" && this.stored.has(key)) throw new Refusal(409, `${key} already exists`);
      if (method === "PUT" && !this.stored.has(key)) throw new Refusal(404, `${key} not found`);
      if (isDryRun === undefined) this.stored.set(key, written);
      return written;
    }
    const [, setNamespace, setName, isScale] = SET.exec(path) ?? [];
    if (setNamespace === this.#set.namespace && setName === this.#set.name) {
      if (written === undefined) return isScale === undefined ? this.#statefulSet() : this.#scale();
      if (method !== "PUT" || isScale === undefined) throw new Refusal(405, "method not allowed");
      this.#requireVersion(written, String(this.#setVersion));
      this.scale(written.spec.replicas);
      return this.#scale();
    }
    const [, namespace, name] = LEASES.exec(path) ?? [];
    if (namespace !== this.#set.namespace) throw new Refusal(404, `${path} not found`);
    if (written === undefined) return this.#lease(name!);
    if (name === undefined && this.#leases.has(written.metadata.name))
      throw new Refusal(409, "lease already exists");
    if (name !== undefined) this.#requireVersion(written, this.#lease(name).metadata.resourceVersion!);
    const lease = {
      ...written,
      metadata: { ...written.metadata, resourceVersion: String(++this.#version) },
    };
    this.#leases.set(written.metadata.name, lease);
    return lease;
  }

  #authorize(method: string, path: string): void {
    if (this.rules === undefined) return;
    const [kind, name = "", ...rest] = path.replace(/^.*\/namespaces\/[^/]+\/|\?.*/g, "").split("/");
    const resource = [kind, ...rest].join("/");
    const verb = { GET: "get", POST: "create", PUT: "update" }[method] ?? method;
    const allows = ({ verbs, resources = [], resourceNames = [name] }: IPolicyRule): boolean =>
      verbs.includes(verb) && resources.includes(resource) && resourceNames.includes(name);
    if (!this.rules.some(allows)) throw new Refusal(403, `cannot ${verb} ${resource} ${name}`);
  }

  #lease(name: string): Written {
    const lease = this.#leases.get(name);
    if (lease === undefined) throw new Refusal(404, `leases.coordination.k8s.io "${name}" not found`);
    return lease;
  }

  #requireVersion({ metadata }: Written, current: string): void {
    if (metadata.resourceVersion === current) return;
    this.conflicts++;
    throw new Refusal(409, "the object has been modified; please apply your changes to the latest version");
  }

  #metadata(): object {
    const { name, namespace } = this.#set;
    return { name, namespace, resourceVersion: String(this.#setVersion) };
  }

  #statefulSet(): object {
    return {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: this.#metadata(),
      spec: { replicas: this.replicas, ordinals: { start: this.#set.firstOrdinal ?? 0 } },
      status: { replicas: this.replicas, currentRevision: "1", updateRevision: this.revision },
    };
  }

  #scale(): object {
    return {
      apiVersion: "autoscaling/v1",
      kind: "Scale",
      metadata: this.#metadata(),
      spec: { replicas: this.replicas },
      status: { replicas: this.replicas },
    };
  }
}
