/**
 * A cluster of real node processes on this machine, for benchmarks and for tests that kill, stop and restart nodes. The nodes run the
 * output of `npm run build`, on free ports and in temporary directories. Nothing outlives the test process. Nodes stop
 * when their stdin closes, and the directories are removed on exit.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { Agent } from "node:https";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { DynamoDBClient, type DynamoDBClientConfig } from "@aws-sdk/client-dynamodb";
import { administratorKey } from "../../access/secret/administrator.js";
import { parseSecrets, type ClusterSecret } from "../../access/secret/cluster-secret.js";
import { authorityCertificates } from "../../access/tls/authority.js";
import { Connection, type HttpRequest } from "../../cli/connection.js";
import type { CoveyClientOptions } from "../../client/index.js";
import type { Credentials } from "../../core/signature.js";
import { Child, type NodeCommand } from "../../cli/local-cluster/child.js";
import { LOCAL_HOST, planNodes, type NodePlan } from "../../cli/local-cluster/plan.js";
import type { Tuning } from "../../node/runtime/platform.js";
import { ensureSecretFile, SECRET_FILE_NAME } from "../../node/security/secret-file.js";
import { freePlacement, PORT_ATTEMPTS_MAX } from "./free-placement.js";
import { REPOSITORY } from "./repository.js";

/** These timeouts are generous even for a slow machine, so they expire only if something is wrong. */
const READY_TIMEOUT_MS = 180_000;
const STOP_TIMEOUT_MS = 120_000;
const INTERRUPTIONS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const LOG_TAIL_LINES = 20;

/** The `covey` program. It is the bundle that the package ships. */
export const MAIN = join(REPOSITORY, "dist", "covey", "covey.cjs");

export interface LocalNodesOptions {
  /** Number of nodes. Defaults to 3. */
  readonly count?: number;
  /** Number of bootstrap nodes, which start immediately. The rest join when they are started. Defaults to all. */
  readonly initialMembers?: number;
  /**
   * By default, nodes have only a cluster secret, as with `npm start`. `none` omits it, and `full` adds TLS and
   * signature verification.
   */
  readonly security?: "none" | "full";
  /**
   * The nodes' names, if each runs on the host of that name in a test network. `wrapper` must enter the host, and a
   * `Gateway` must mirror the ports that this process uses.
   */
  readonly hosts?: readonly string[];
  /** `COVEY_*` settings for every node. */
  readonly environment?: Readonly<Record<string, string>>;
  /** Limits that have no setting, such as timers that a test should not wait for. It is read at each start. */
  readonly tuning?: Tuning;
  /** Flags of `covey start`. They override those that `security` implies. */
  readonly flags?: readonly string[];
  /** Flags of Node.js. */
  readonly nodeFlags?: readonly string[];
  /** Set this if the caller handles SIGINT and SIGTERM. By default, they make this process exit. */
  readonly ignoresSignals?: boolean;
  /** Returns the path of the program that node `i` runs at its next start. Defaults to `MAIN`. */
  readonly program?: (i: number) => string;
  /** Returns a command prefix that spawns or execs node `i`. */
  readonly wrapper?: (i: number, directory: string) => readonly string[];
  /**
   * Returns the parent directory for node `i`'s data, such as a dedicated disk. Defaults to the fixture's directory.
   */
  readonly disk?: (i: number) => string;
}

type Signal = "SIGTERM" | "SIGKILL";

export class LocalNodes {
  /** The fixture's directory, which has a subdirectory for each node. */
  readonly directory: string;
  readonly #options: LocalNodesOptions;
  readonly #plans: readonly NodePlan[];
  /** Nodes that were started and whose exit has not been observed yet. */
  readonly #children = new Map<number, Child>();
  readonly #removeAtExit = () => this.#removeNow();
  /**
   * Runs the `exit` listeners, which a signal would skip, and raises the signal again. It cannot call `process.exit`,
   * because Vitest replaces that with a function that throws.
   */
  readonly #exitOnSignal = (signal: NodeJS.Signals): void => {
    process.emit("exit", 1);
    process.kill(process.pid, signal);
  };

  /** Starts a cluster and resolves when every node is ready. Rejects with the not-ready reason and the log tails. */
  static async start(options: LocalNodesOptions = {}): Promise<LocalNodes> {
    for (let attempt = 1; ; attempt++) {
      const nodes = await LocalNodes.prepare(options);
      try {
        await nodes.startAll();
        return nodes;
      } catch (error) {
        const isClash = nodes.logTails().includes("the port is in use");
        const failure = new Error(`${String(error)}\n${nodes.logTails()}`, { cause: error });
        await nodes.remove();
        if (!isClash || attempt === PORT_ATTEMPTS_MAX) throw failure;
      }
    }
  }

  /** Sets up the nodes without starting them. */
  static async prepare(options: LocalNodesOptions): Promise<LocalNodes> {
    const directory = mkdtempSync(join(tmpdir(), "covey-nodes-"));
    try {
      const { count = 3, initialMembers = count, disk, hosts } = options;
      const secretFile = options.security === "none" ? undefined : join(directory, SECRET_FILE_NAME);
      if (secretFile !== undefined) await ensureSecretFile(secretFile);
      const security = { secretFile, isSecure: options.security === "full", flags: options.flags ?? [] };
      const plans = planNodes(await freePlacement(directory, count), count, initialMembers).map((plan) => ({
        ...plan,
        ...security,
      }));
      const placed = plans.map((plan, i) =>
        disk === undefined ? plan : { ...plan, dataDirectory: join(disk(i), basename(directory)) },
      );
      return new LocalNodes(options, directory, hosts === undefined ? placed : onHosts(placed, hosts));
    } catch (error) {
      rmSync(directory, { recursive: true, force: true });
      throw error;
    }
  }

  private constructor(options: LocalNodesOptions, directory: string, plans: readonly NodePlan[]) {
    this.#options = options;
    this.directory = directory;
    this.#plans = plans;
    process.once("exit", this.#removeAtExit);
    if (!options.ignoresSignals) for (const signal of INTERRUPTIONS) process.once(signal, this.#exitOnSignal);
  }

  get count(): number {
    return this.#plans.length;
  }

  /** Endpoint URLs for an AWS SDK. */
  get http(): readonly string[] {
    return this.#plans.map(({ httpPort }) => this.#url(httpPort));
  }

  /** Addresses for a `CoveyClient`. */
  get grpc(): readonly string[] {
    return this.#plans.map(({ grpcPort }) => `${LOCAL_HOST}:${grpcPort}`);
  }

  get admin(): readonly string[] {
    return this.#plans.map(({ adminPort }) => this.#url(adminPort));
  }

  /** Path of the cluster secret file, which all nodes share. */
  get secretFile(): string {
    return join(this.directory, SECRET_FILE_NAME);
  }

  /** The CA certificates that clients must trust, as PEM, derived from the current secret file. */
  get ca(): string {
    return authorityCertificates(this.#secrets());
  }

  /** The administrator's credentials, derived from the current secret file. */
  get credentials(): Credentials {
    return administratorKey(this.#secrets()[0]!);
  }

  /** Returns AWS SDK client settings for connecting to node `i` as the administrator. */
  sdkConfig(i: number) {
    return {
      endpoint: this.http[i]!,
      region: "local",
      credentials: administratorKey(this.#secrets()[0]!),
      requestHandler: { httpsAgent: new Agent({ ca: this.ca, keepAlive: true }) },
    };
  }

  /** Creates an SDK client for node `i`. The caller must destroy it. */
  sdk(i: number, config: DynamoDBClientConfig = {}): DynamoDBClient {
    return new DynamoDBClient({ ...this.sdkConfig(i), ...config });
  }

  /** Returns options for a `CoveyClient` that connects as the administrator and picks up changes to the secret file. */
  clientOptions(): CoveyClientOptions {
    if (this.#options.security !== "full") return { endpoints: this.grpc };
    return { endpoints: this.grpc, tls: { ca: () => this.ca }, credentials: () => this.credentials };
  }

  /** Fetches an admin page from node `i` as the administrator. The response has only the status and body. */
  async adminPage(
    i: number,
    path: string,
    init: Pick<HttpRequest, "method" | "headers" | "body"> = {},
  ): Promise<Response> {
    const connection = Connection.of({ clusterSecretFile: this.#plans[i]!.secretFile }, {});
    const { status, text } = await connection.send({
      ...init,
      address: this.admin[i]!,
      path,
      service: "covey",
    });
    return new Response(text, { status });
  }

  dataDirectory(i: number): string {
    return this.#plans[i]!.dataDirectory;
  }

  gossipPort(i: number): number {
    return this.#plans[i]!.gossipPort;
  }

  logFile(i: number): string {
    return this.#plans[i]!.logFile;
  }

  isRunning(i: number): boolean {
    return this.#children.get(i)?.running === true;
  }

  pid(i: number): number {
    const pid = this.#children.get(i)?.pid;
    if (pid === undefined) throw new Error(`node ${i} is not running`);
    return pid;
  }

  /** Starts node `i`, which must be stopped, and resolves when it is ready. */
  async restart(i: number): Promise<void> {
    this.launch(i);
    await this.untilReady(i);
  }

  /** Starts node `i` without waiting for it. Throws if it is already running. */
  launch(i: number): Child {
    if (this.isRunning(i)) throw new Error(`node ${i} is running`);
    this.#children.get(i)?.log.close();
    const child = new Child(this.#command(i), this.#plans[i]!, this.#plans);
    this.#children.set(i, child);
    return child;
  }

  /**
   * Waits for node `i`, which must have been started, to be ready. Rejects with the reason if it exits or times out.
   */
  async untilReady(i: number, timeoutMs = READY_TIMEOUT_MS): Promise<void> {
    const child = this.#children.get(i)!;
    const waitingFor = await child.untilReady(AbortSignal.timeout(timeoutMs));
    if (!child.running) throw new Error(`node ${i} ended (${await child.ended}): ${child.log.reason()}`);
    if (waitingFor !== "") throw new Error(`node ${i} is not ready: ${waitingFor}`);
  }

  /** Starts all bootstrap nodes, which must be stopped, and resolves when they are ready. */
  async startAll(): Promise<void> {
    const initialMembers = this.#plans.flatMap(({ expect }, i) => (expect > 0 ? [i] : []));
    for (const i of initialMembers) this.launch(i);
    await Promise.all(initialMembers.map((i) => this.untilReady(i)));
  }

  /** Signals node `i` and waits for it to exit. Resolves to a description such as "exit code 0" or "signal SIGKILL". */
  async kill(i: number, signal: Signal = "SIGKILL"): Promise<string> {
    const child = this.#children.get(i);
    if (child === undefined) throw new Error(`node ${i} is not running`);
    child.signal(signal);
    const timeout = setTimeout(() => child.signal("SIGKILL"), STOP_TIMEOUT_MS);
    const how = await child.ended;
    clearTimeout(timeout);
    child.log.close();
    this.#children.delete(i);
    return how;
  }

  /** Waits for node `i` to exit on its own. Resolves to its exit code or signal, as `kill` does. */
  async ended(i: number): Promise<string> {
    const child = this.#children.get(i);
    if (child === undefined) throw new Error(`node ${i} is not running`);
    const how = await child.ended;
    child.log.close();
    this.#children.delete(i);
    return how;
  }

  /** Pauses the nodes with SIGSTOP. Returns a function that resumes them. */
  freeze(indexes: readonly number[]): () => void {
    const pids = indexes.map((i) => this.pid(i));
    for (const pid of pids) process.kill(pid, "SIGSTOP");
    return () => pids.forEach((pid) => process.kill(pid, "SIGCONT"));
  }

  /** Stops all running nodes concurrently. Resolves to their exit codes or signals. */
  stopAll(signal: Signal = "SIGTERM"): Promise<string[]> {
    return Promise.all([...this.#children.keys()].map((i) => this.kill(i, signal)));
  }

  /** Kills all nodes and deletes their data. */
  async remove(): Promise<void> {
    await this.stopAll("SIGKILL");
    process.off("exit", this.#removeAtExit);
    for (const signal of INTERRUPTIONS) process.off(signal, this.#exitOnSignal);
    this.#removeNow();
  }

  /** Fetches and parses node `i`'s `/status` page. */
  async status(i: number): Promise<unknown> {
    return (await this.adminPage(i, "/status")).json();
  }

  log(i: number): string {
    return readFileSync(this.#plans[i]!.logFile, "utf8");
  }

  logTails(lines = LOG_TAIL_LINES): string {
    return this.#plans.map(({ name, logFile }) => `--- ${name}\n${tail(logFile, lines)}`).join("\n");
  }

  #url(port: number): string {
    return `${this.#options.security === "full" ? "https" : "http"}://${LOCAL_HOST}:${port}`;
  }

  #secrets(): ClusterSecret[] {
    return parseSecrets(readFileSync(this.secretFile, "utf8"));
  }

  #command(i: number): NodeCommand {
    const { environment = {}, nodeFlags = [], program, tuning, wrapper } = this.#options;
    const settings = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    // Tests choose few partitions to be cheap, and count on that number.
    if ((program?.(i) ?? MAIN) === MAIN) settings.unshift("COVEY_SPLIT_POLICY=manual");
    if (tuning !== undefined) settings.push(`TEST_COVEY_TUNING=${JSON.stringify(tuning)}`);
    // Unset NODE_EXTRA_CA_CERTS, or Node.js would parse those certificates on every start.
    return [
      "env",
      "-u",
      "NODE_EXTRA_CA_CERTS",
      ...settings,
      ...(wrapper?.(i, this.directory) ?? []),
      process.execPath,
      ...nodeFlags,
      program?.(i) ?? MAIN,
    ];
  }

  #removeNow(): void {
    for (const child of this.#children.values()) child.signal("SIGKILL");
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 3 });
  }
}

function onHosts(plans: readonly NodePlan[], hosts: readonly string[]): NodePlan[] {
  const seeds = plans.map(({ gossipPort }, i) => `${hosts[i]}:${gossipPort}`).join(",");
  return plans.map(({ flags = [], ...plan }, i) => ({
    ...plan,
    name: hosts[i]!,
    flags: ["--host", "0.0.0.0", "--advertise-host", hosts[i]!, "--seeds", seeds, ...flags],
  }));
}

function tail(path: string, lines: number): string {
  try {
    return readFileSync(path, "utf8").trimEnd().split("\n").slice(-lines).join("\n");
  } catch (error) {
    return `no log: ${(error as Error).message}`;
  }
}
