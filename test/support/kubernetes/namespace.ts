/**
 * Emulates the objects around the StatefulSet: Secrets and ConfigMaps in the fake API server, their volumes, and the
 * containers of Jobs and Deployments. The containers run locally, one at a time, with the permissions of their Role.
 */
import { execFile } from "node:child_process";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { IRole } from "kubernetes-models/rbac.authorization.k8s.io/v1/Role";
import type { IRoleBinding } from "kubernetes-models/rbac.authorization.k8s.io/v1/RoleBinding";
import type { IPodSpec } from "kubernetes-models/v1/PodSpec";
import type { KubernetesApi } from "../kubernetes-api.js";
import type { KubernetesObject } from "./kubectl.js";
import type { StatefulSet } from "./stateful-set.js";

const TIMEOUT_MS = 300_000;

export class Namespace {
  readonly #objects: readonly KubernetesObject[];
  readonly #api: KubernetesApi;
  readonly #directory: string;

  /** `directory` must contain the `covey` executable. Volumes are created there too. */
  constructor(objects: readonly KubernetesObject[], api: KubernetesApi, directory: string) {
    this.#objects = objects;
    this.#api = api;
    this.#directory = directory;
  }

  /** Returns the data of "secrets/NAME" or "configmaps/NAME". Throws if it is missing and not optional. */
  read(key: string, isOptional = false): Readonly<Record<string, string>> {
    const stored = this.#api.stored.get(key);
    if (stored === undefined && !isOptional) throw new Error(`there is no ${key}`);
    return { ...stored?.data, ...stored?.stringData };
  }

  /** Writes a pod's Secrets and ConfigMaps to files. Returns a function that maps container paths to local paths. */
  mount({ containers, volumes = [] }: IPodSpec): (text: string) => string {
    const mounts = (containers[0]!.volumeMounts ?? []).flatMap(({ name, mountPath }) => {
      const { secret, configMap } = volumes.find((volume) => volume.name === name) ?? {};
      const key = secret ? `secrets/${secret.secretName!}` : configMap && `configmaps/${configMap.name!}`;
      if (key === undefined) return [];
      const directory = join(this.#directory, key);
      mkdirSync(directory, { recursive: true });
      for (const [file, text] of Object.entries(this.read(key, (secret ?? configMap)!.optional))) {
        // Replace the file atomically, because other pods may be reading it.
        writeFileSync(join(directory, "..new"), text);
        renameSync(join(directory, "..new"), join(directory, file));
      }
      return [{ mountPath, directory }];
    });
    return (text) => {
      const mount = mounts.find(({ mountPath }) => text.startsWith(`${mountPath}/`));
      return mount === undefined ? text : mount.directory + text.slice(mount.mountPath.length);
    };
  }

  /** Runs a Job to completion with `exec`. `flags` are appended to its arguments. */
  runJob(name: string, ...flags: string[]): Promise<string> {
    const { containers, serviceAccountName } = this.#podOf(name);
    const roles = this.#all<IRoleBinding>("RoleBinding")
      .filter(({ subjects }) => subjects!.some((subject) => subject.name === serviceAccountName))
      .map(({ roleRef }) => roleRef.name);
    this.#api.rules = this.#all<IRole>("Role").flatMap(({ metadata, rules }) =>
      roles.includes(metadata!.name!) ? rules! : [],
    );
    return this.exec(
      name,
      ...containers[0]!.args!,
      "--api-server",
      this.#api.url,
      "--namespace",
      "covey",
      ...flags,
    );
  }

  /** Runs `covey` in the container of a Job or Deployment. Resolves to its stdout, and rejects if it fails. */
  async exec(name: string, ...args: string[]): Promise<string> {
    const pod = this.#podOf(name);
    const locate = this.mount(pod);
    const { env: variables = [], envFrom = [] } = pod.containers[0]!;
    const env = Object.fromEntries([
      ...envFrom.flatMap(({ secretRef }) => Object.entries(this.read(`secrets/${secretRef!.name!}`))),
      ...variables.map((variable) => [variable.name, locate(variable.value!)] as const),
    ]);
    const program = join(this.#directory, "covey");
    return (await promisify(execFile)(program, args.map(locate), { env, timeout: TIMEOUT_MS })).stdout;
  }

  #podOf(name: string): IPodSpec {
    return this.#all<StatefulSet>("Job", "Deployment").find(({ metadata }) => metadata!.name === name)!.spec
      .template.spec!;
  }

  #all<T>(...kinds: string[]): T[] {
    return this.#objects.filter(({ kind }) => kinds.includes(kind)) as T[];
  }
}
