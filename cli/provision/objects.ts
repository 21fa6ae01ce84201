/** Creates Secrets and ConfigMaps in a namespace. It needs no permission to read them or to modify a Secret. */
import { ApiError, type ApiClient } from "../controller/kubernetes/api-client.js";

type Kind = "Secret" | "ConfigMap";
type Texts = Readonly<Record<string, string>>;

/** Every method throws ApiError. */
export class KubernetesObjects {
  readonly #api: ApiClient;
  readonly #namespace: string;

  constructor(api: ApiClient, namespace: string) {
    this.#api = api;
    this.#namespace = namespace;
  }

  /** Checks whether the object exists by attempting a dry-run create. */
  async has(kind: Kind, name: string): Promise<boolean> {
    try {
      await this.#api.ask("POST", `${this.#pathOf(kind)}?dryRun=All`, objectOf(kind, name));
      return false;
    } catch (error) {
      if (error instanceof ApiError && error.isConflict) return true;
      throw error;
    }
  }

  /** Creates a Secret. Fails with a conflict if it already exists. */
  async createSecret(name: string, stringData: Texts, finalizers: readonly string[] = []): Promise<void> {
    await this.#api.ask("POST", this.#pathOf("Secret"), {
      ...objectOf("Secret", name, finalizers),
      stringData,
    });
  }

  async putConfigMap(name: string, data: Texts): Promise<void> {
    const [path, map] = [this.#pathOf("ConfigMap"), { ...objectOf("ConfigMap", name), data }];
    if (await this.has("ConfigMap", name)) await this.#api.ask("PUT", `${path}/${name}`, map);
    else await this.#api.ask("POST", path, map);
  }

  #pathOf(kind: Kind): string {
    return `/api/v1/namespaces/${this.#namespace}/${kind.toLowerCase()}s`;
  }
}

/** Builds a minimal manifest. It has no labels or owner, so the object is never pruned. */
function objectOf(kind: Kind, name: string, finalizers: readonly string[] = []): object {
  return { apiVersion: "v1", kind, metadata: { name, finalizers } };
}
