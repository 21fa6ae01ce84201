/**
 * A pod of a StatefulSet, as the kubelet runs it: command, environment, probes, `preStop` and grace period come from the
 * manifests. Its container is a process on a host of its own in a test network, so it has an address of its own as well.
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

/** Before a container that has ended is started again. Kubernetes waits longer each time. */
const RESTART_PAUSE_MS = 1_000;

/** Sets the pod's host name, which is not that of its host in the network: a pod has another address after each restart. */
const UNDER_NAME = 'hostname "$0" && exec "$@"';

export interface PodOptions {
  readonly name: string;
  readonly host: string;
  readonly network: Network;
  readonly gateway: Gateway;
  readonly set: StatefulSet;
  readonly objects: readonly KubernetesObject[];
  /** What the image sets, besides what the manifests do. */
  readonly imageEnvironment: Readonly<Record<string, string>>;
  /** What the test sets in place of the manifests. */
  readonly settings: Readonly<Record<string, string>>;
  /** Turns a path in a mounted Secret into one on this machine. */
  readonly locate: (text: string) => string;
  /** The image's entry point. */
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
  /** How often its container was started again. */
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

  /** Whether services send clients to it. */
  get isReady(): boolean {
    return this.#isReady && !this.#isTerminating;
  }

  /** Deletes the pod: `preStop`, SIGTERM, and SIGKILL at the end of the grace period. Resolves to how long it took. */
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
    // Kubernetes would only record an event.
    if (preStopCode !== 0) throw new Error(`preStop of ${this.name} ended with ${preStopCode}`);
    return { ms: performance.now() - startedMs, killed };
  }

  /** What `kubectl exec` does. Resolves to the exit code. */
  exec([program, ...args]: readonly string[]): Promise<number | null> {
    const child = this.#spawn(program!, args);
    return new Promise((resolve) => child.once("exit", resolve));
  }

  /** Its machine is gone. */
  async lose(): Promise<void> {
    this.#isTerminating = true;
    this.#process?.kill("SIGKILL");
    await this.#ended;
  }

  /** Runs the container, again and again, until the pod is deleted. */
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
    const [enter, ...rest] = [...network.command(host), "sh", "-c", UNDER_NAME, name, program, ...args];
    return spawn(enter!, rest, { env: this.environment, stdio: ["ignore", this.#log, this.#log] });
  }

  /** `tell` hears of success at once, and of failure after as many failures in a row as the probe allows. */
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

/** The kubelet accepts any certificate, and signs nothing. */
function succeeds(url: URL, timeoutMs: number): Promise<boolean> {
  const get = url.protocol === "https:" ? httpsGet : httpGet;
  const options = { agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(timeoutMs) };
  return new Promise((resolve) => {
    get(url, options, (response) => resolve(response.resume().statusCode! < 400)).on("error", () =>
      resolve(false),
    );
  });
}
