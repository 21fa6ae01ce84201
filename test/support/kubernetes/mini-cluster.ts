/**
 * Emulates just enough of Kubernetes to run the output of `kubectl apply -k` as a StatefulSet on a test network. A pod
 * gets a new address on every start, and its name keeps resolving to the old one for a while, as with real DNS.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { V8_FLAGS } from "../../../node/v8-flags.js";
import type { KubernetesApi } from "../kubernetes-api.js";
import { MAIN } from "../local-nodes.js";
import { Gateway } from "../network/gateway.js";
import { Network } from "../network/network.js";
import type { KubernetesObject } from "./kubectl.js";
import { Namespace } from "./namespace.js";
import { Pod } from "./pod.js";
import { containerOf, statefulSetOf, type StatefulSet } from "./stateful-set.js";

const CLIENT = "client";
const POLL_MS = 100;
const READY_TIMEOUT_MS = 300_000;
const LOG_TAIL_LINES = 30;

export interface MiniClusterOptions {
  /** How long a name keeps resolving to a pod's old address. Kubernetes DNS caches for up to 30 s. */
  readonly staleNamesMs: number;
  /** Overrides the StatefulSet's value, to save time. */
  readonly minReadySeconds?: number;
  /** Settings that override or extend those in the manifests. */
  readonly settings?: Readonly<Record<string, string>>;
}

export class MiniCluster {
  readonly namespace: Namespace;
  readonly #options: MiniClusterOptions;
  readonly #objects: readonly KubernetesObject[];
  readonly #set: StatefulSet;
  readonly #directory = mkdtempSync(join(tmpdir(), "covey-pods-"));
  readonly #network = new Network([CLIENT]);
  readonly #gateway = new Gateway(this.#network, CLIENT);
  readonly #pods = new Map<number, Pod>();
  #addresses = 0;

  /** No pods run until `startUpTo` or `scale` is called. */
  constructor(objects: readonly KubernetesObject[], api: KubernetesApi, options: MiniClusterOptions) {
    this.#options = options;
    this.#objects = objects;
    this.namespace = new Namespace(objects, api, this.#directory);
    this.#set = statefulSetOf(this.#objects);
    const program = `#!/bin/sh\nexec ${process.execPath} ${V8_FLAGS.join(" ")} ${MAIN} "$@"\n`;
    writeFileSync(join(this.#directory, "covey"), program, { mode: 0o755 });
  }

  /** Starts any missing pods without waiting for them. */
  startUpTo(replicas: number): void {
    for (let ordinal = 0; ordinal < replicas; ordinal++) if (!this.#pods.has(ordinal)) this.#start(ordinal);
  }

  pod(ordinal: number): Pod {
    return this.#pods.get(ordinal)!;
  }

  /** Returns the URL of `port` on each ready pod. These are the pods that a Service would route to. */
  async ready(port: "http" | "admin"): Promise<string[]> {
    const pods = [...this.#pods.values()].filter(({ isReady }) => isReady);
    return Promise.all(pods.map((pod) => this.url(pod, port)));
  }

  async url(pod: Pod, port: "http" | "admin"): Promise<string> {
    const { containerPort } = containerOf(this.#set).ports!.find(({ name }) => name === port)!;
    return `https://${await this.#gateway.to(pod.host, containerPort)}`;
  }

  /** Simulates `kubectl scale --replicas`. Resolves when all pods are ready and the surplus ones are gone. */
  async scale(replicas: number): Promise<void> {
    const excess = [...this.#pods.keys()].filter((ordinal) => ordinal >= replicas);
    this.startUpTo(replicas);
    await Promise.all([...excess.map((ordinal) => this.delete(ordinal)), this.untilReady()]);
  }

  /**
   * Simulates `kubectl rollout restart`, restarting one pod at a time from the highest ordinal down. Resolves to the
   * time that each took to stop.
   */
  async restartAll(): Promise<number[]> {
    const { minReadySeconds = this.#set.spec.minReadySeconds ?? 0 } = this.#options;
    const stopMs: number[] = [];
    for (const ordinal of [...this.#pods.keys()].sort((a, b) => b - a)) {
      stopMs.push(await this.delete(ordinal));
      this.#start(ordinal);
      await this.untilReady();
      await sleep(minReadySeconds * 1_000);
    }
    return stopMs;
  }

  /** Deletes a pod gracefully and keeps its volume. Resolves to the time that it took to stop. */
  async delete(ordinal: number): Promise<number> {
    const { ms, killed } = await this.pod(ordinal).terminate();
    if (killed) throw new Error(`covey-${ordinal} did not stop within its grace period`);
    this.#pods.delete(ordinal);
    return ms;
  }

  /** Simulates losing a machine along with its volume, and restarts the pod on a new one. */
  async replaceMachine(ordinal: number): Promise<void> {
    await this.pod(ordinal).lose();
    rmSync(this.#volume(ordinal), { recursive: true });
    this.#start(ordinal);
  }

  async untilReady(): Promise<void> {
    const deadlineMs = performance.now() + READY_TIMEOUT_MS;
    while (![...this.#pods.values()].every(({ isReady }) => isReady)) {
      if (performance.now() > deadlineMs) throw new Error(`pods are not ready\n${this.logTails()}`);
      await sleep(POLL_MS);
    }
  }

  logTails(): string {
    return [...this.#pods.keys()]
      .map((ordinal) => {
        const lines = readFileSync(this.#log(ordinal), "utf8").trimEnd().split("\n");
        return [`--- covey-${ordinal}`, ...lines.slice(-LOG_TAIL_LINES)].join("\n");
      })
      .join("\n");
  }

  async remove(): Promise<void> {
    await Promise.all([...this.#pods.values()].map((pod) => pod.lose()));
    this.#gateway.close();
    await this.#network.remove();
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });
  }

  #start(ordinal: number): void {
    const name = `${this.#set.metadata!.name!}-${ordinal}`;
    const host = `pod-${this.#addresses++}`;
    this.#network.add(host);
    this.#name(name, host);
    const data = this.#volume(ordinal);
    mkdirSync(data, { recursive: true });
    this.#pods.set(
      ordinal,
      new Pod({
        name,
        host,
        network: this.#network,
        gateway: this.#gateway,
        set: this.#set,
        objects: this.#objects,
        imageEnvironment: { PATH: `${this.#directory}:${process.env["PATH"]}`, COVEY_DATA: data },
        settings: this.#options.settings ?? {},
        locate: this.namespace.mount(this.#set.spec.template.spec!),
        entryPoint: "covey",
        logFile: this.#log(ordinal),
      }),
    );
  }

  /** Updates the headless service's DNS records for a pod. */
  #name(name: string, host: string): void {
    const { serviceName } = this.#set.spec;
    const { namespace } = this.#set.metadata!;
    const isNew = !this.#known.has(name);
    this.#known.add(name);
    const set = (): void => {
      if (this.#network.hosts.length === 0) return;
      for (const suffix of ["", `.${namespace!}.svc.cluster.local`])
        this.#network.setService(`${name}.${serviceName!}${suffix}`, [host]);
    };
    if (isNew) set();
    else setTimeout(set, this.#options.staleNamesMs).unref();
  }

  readonly #known = new Set<string>();

  #volume(ordinal: number): string {
    return join(this.#directory, `volume-${ordinal}`);
  }

  #log(ordinal: number): string {
    return join(this.#directory, `covey-${ordinal}.log`);
  }
}
