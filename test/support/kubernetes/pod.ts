/**
 * Runs a StatefulSet's pod the way the kubelet does, with the command, environment, probes, `preStop` hook and grace
 * period from the manifests. The container is a process on its own test network host, so it also has its own address.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { openSync } from "node:fs";
import { get as httpGet } from "node:http";
import { get as httpsGet } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import type { IProbe } from "kubernetes-models/v1/Probe";
import type { Gateway } from "../network/gateway.js";
import type { Network } from "../network/network.js";
import type { KubernetesObject } from "./kubectl.js";
import { environmentOf } from "./pod-environment.js";
import { containerOf, type StatefulSet } from "./stateful-set.js";

/** Delay before restarting a container that exited. Real Kubernetes backs off exponentially. */
const RESTART_PAUSE_MS = 1_000;

/**
 * Sets the pod's hostname. It differs from the network host's name, because the pod moves to a new host and address on
 * every restart.
 */
const WITH_HOSTNAME = 'hostname "$0" && exec "$@"';

export interface PodOptions {
  readonly name: string;
  readonly host: string;
  readonly network: Network;
  readonly gateway: Gateway;
  readonly set: StatefulSet;
  readonly objects: readonly KubernetesObject[];
  /** Environment variables set by the image, in addition to those in the manifests. */
  readonly imageEnvironment: Readonly<Record<string, string>>;
  /** Test overrides for the manifests' environment variables. */
  readonly settings: Readonly<Record<string, string>>;
  /** Maps a path in a mounted Secret to a local path. */
  readonly locate: (text: string) => string;
  readonly entryPoint: string;
  readonly logFile: string;
}

export class Pod {
  readonly name: string;
  readonly host: string;
  readonly #options: PodOptions;
  readonly environment: Readonly<Record<string, string>>;
  readonly #log: number;
  readonly #ended: Promise<void>;
  #process: ChildProcess | undefined;
  #isStarted = false;
  #isReady = false;
  #isTerminating = false;
  restarts = 0;

  constructor(options: PodOptions) {
    const { name, host, network, set, objects, imageEnvironment, settings, logFile } = options;
    this.name = name;
    this.host = host;
    this.#options = options;
    const pod = { name, namespace: set.metadata!.namespace!, ip: network.address(host) };
    const variables = Object.entries(environmentOf(set, objects, pod)).map(
      ([key, value]) => [key, options.locate(value)] as const,
    );
    this.environment = { ...imageEnvironment, ...Object.fromEntries(variables), ...settings };
    this.#log = openSync(logFile, "a");
    this.#ended = this.#run();
    const { startupProbe, readinessProbe, livenessProbe } = containerOf(set);
    void this.#probe(
      startupProbe!,
      () => !this.#isStarted,
      (ok) => (this.#isStarted ||= ok),
    );
    void this.#probe(
      readinessProbe!,
      () => true,
      (ok) => (this.#isReady = ok && this.#isStarted),
    );
    void this.#probe(
      livenessProbe!,
      () => true,
      (ok) => void (ok || this.#process?.kill("SIGKILL")),
    );
  }

  /** True if Services would route clients to this pod. */
  get isReady(): boolean {
    return this.#isReady && !this.#isTerminating;
  }

  /**
   * Deletes the pod by running `preStop`, sending SIGTERM, and sending SIGKILL if the grace period expires. Resolves to
   * the time taken.
   */
  async terminate(): Promise<{ readonly ms: number; readonly killed: boolean }> {
    this.#isTerminating = true;
    const startedMs = performance.now();
    const { terminationGracePeriodSeconds = 30 } = this.#options.set.spec.template.spec!;
    let killed = false;
    const killer = setTimeout(() => {
      killed = true;
      this.#process?.kill("SIGKILL");
    }, terminationGracePeriodSeconds * 1_000);
    const preStopCode = await this.exec(containerOf(this.#options.set).lifecycle!.preStop!.exec!.command!);
    this.#process?.kill("SIGTERM");
    await this.#ended;
    clearTimeout(killer);
    // Treat a failed `preStop` hook as an error. Kubernetes itself would only record an event.
    if (preStopCode !== 0) throw new Error(`preStop of ${this.name} ended with ${preStopCode}`);
    return { ms: performance.now() - startedMs, killed };
  }

  /** Simulates `kubectl exec`. Resolves to the exit code. */
  exec([program, ...args]: readonly string[]): Promise<number | null> {
    const child = this.#spawn(program!, args);
    return new Promise((resolve) => child.once("exit", resolve));
  }

  /** Kills the pod immediately, as if its machine had died. */
  async lose(): Promise<void> {
    this.#isTerminating = true;
    this.#process?.kill("SIGKILL");
    await this.#ended;
  }

  /** Runs the container and restarts it whenever it exits, until the pod is deleted. */
  async #run(): Promise<void> {
    while (!this.#isTerminating) {
      const child = this.#spawn(this.#options.entryPoint, containerOf(this.#options.set).args!);
      this.#process = child;
      await new Promise((resolve) => child.once("exit", resolve));
      this.#process = undefined;
      this.#isReady = false;
      if (this.#isTerminating) return;
      this.restarts++;
      await sleep(RESTART_PAUSE_MS);
    }
  }

  #spawn(program: string, args: readonly string[]): ChildProcess {
    const { network, host, name } = this.#options;
    const [enter, ...rest] = [...network.command(host), "sh", "-c", WITH_HOSTNAME, name, program, ...args];
    return spawn(enter!, rest, { env: this.environment, stdio: ["ignore", this.#log, this.#log] });
  }

  /**
   * Runs a probe periodically. Reports a success to `tell` immediately, and a failure after `failureThreshold`
   * consecutive failures.
   */
  async #probe(probe: IProbe, isNeeded: () => boolean, tell: (ok: boolean) => void): Promise<void> {
    const { periodSeconds = 10, timeoutSeconds = 1, failureThreshold = 3, httpGet: page } = probe;
    const port = containerOf(this.#options.set).ports!.find(({ name }) => name === page!.port)!.containerPort;
    const url = `${page!.scheme ?? "HTTP"}://${await this.#options.gateway.to(this.host, port)}${page!.path}`;
    let failures = 0;
    while (!this.#isTerminating && isNeeded()) {
      const ok = await succeeds(new URL(url), timeoutSeconds * 1_000);
      failures = ok ? 0 : failures + 1;
      if (ok || failures >= failureThreshold) tell(ok);
      await sleep(periodSeconds * 1_000);
    }
  }
}

/**
 * Sends an HTTP probe and resolves to true if it succeeds. Like the kubelet, it accepts any certificate and does not
 * sign the request.
 */
function succeeds(url: URL, timeoutMs: number): Promise<boolean> {
  const get = url.protocol === "https:" ? httpsGet : httpGet;
  const options = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(timeoutMs) };
  return new Promise((resolve) => {
    get(url, options, (response) => resolve(response.resume().statusCode! < 400)).on("error", () =>
      resolve(false),
    );
  });
}
