/**
 * A cluster of real node processes on this machine, for tests that kill, stop and restart them. Nodes run what `npm run
 * build` made, get ports that were free a moment ago, and directories that go with the fixture. Nothing outlives the test
 * process, however it ends: nodes stop when their standard input closes, and directories go at the process's exit.
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { Agent } from "node:https";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { DynamoDBClient, type DynamoDBClientConfig } from "@aws-sdk/client-dynamodb";
import { administratorKey } from "../../access/secret/administrator.js";
import { parseSecrets, type ClusterSecret } from "../../access/secret/cluster-secret.js";
import { authorityCertificates } from "../../access/tls/authority.js";
import { Connection, type HttpRequest } from "../../cli/connection.js";
import type { CoveyClientOptions } from "../../client/index.js";
import type { Credentials } from "../../core/signature.js";
import { Child, type NodeCommand } from "../../cli/local-cluster/child.js";
import { LOCAL_HOST, planNodes, type NodePlan } from "../../cli/local-cluster/plan.js";
import { ensureSecretFile, SECRET_FILE_NAME } from "../../node/security/secret-file.js";
import { freePlacement, PORT_ATTEMPTS_MAX } from "./free-placement.js";

/** Longer than either takes where everything is slow: they matter only when something is wrong. */
const READY_TIMEOUT_MS = 180_000;
const STOP_TIMEOUT_MS = 120_000;
const INTERRUPTIONS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const LOG_TAIL_LINES = 20;

/** Also when this runs from the build. */
export const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url)).replace(/\/dist\/$/, "/");
/** The `covey` program: in end-to-end tests its bundle, which starts faster (test/end-to-end/bundle.ts). */
export const MAIN = process.env["BUNDLED_MAIN"] ?? join(REPOSITORY, "dist", "node", "main.js");

export interface LocalNodesOptions {
  /** Default 3. */
  readonly count?: number;
  /** How many of them found the cluster and are started at once; the others join it when they are. Default: all. */
  readonly founders?: number;
  /** `none`: no cluster secret. `full`: also TLS and verified signatures. Default: a secret only, like `npm start`. */
  readonly security?: "none" | "full";
  /** `COVEY_*` settings of every node. */
  readonly environment?: Readonly<Record<string, string>>;
  /** A program, with its arguments, that is to run node `i` as its child or become it. */
  readonly wrapper?: (i: number, directory: string) => readonly string[];
  /** A directory, such as a disk of its own, in which node `i` keeps its data. Default: the fixture's. */
  readonly disk?: (i: number) => string;
}

type Signal = "SIGTERM" | "SIGKILL";

export class LocalNodes {
  /** Of the fixture; each node has its own in it. */
  readonly directory: string;
  readonly #options: LocalNodesOptions;
  readonly #plans: readonly NodePlan[];
  /** Those that were started and have not been seen to end. */
  readonly #children = new Map<number, Child>();
  readonly #removeAtExit = () => this.#removeNow();
  /** A signal ends the process without its exit being announced. */
  readonly #exitOnSignal = () => process.exit(1);

  /** Resolves when every node is ready. Rejects with what kept a node from it, and the ends of the logs. */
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

  /** Nodes of which none was started. */
  static async prepare(options: LocalNodesOptions): Promise<LocalNodes> {
    const directory = mkdtempSync(join(tmpdir(), "covey-nodes-"));
    try {
      const { count = 3, founders = count, disk } = options;
      const secretFile = options.security === "none" ? undefined : join(directory, SECRET_FILE_NAME);
      if (secretFile !== undefined) await ensureSecretFile(secretFile);
      const security = { secretFile, isSecure: options.security === "full" };
      const plans = planNodes(await freePlacement(directory, count), count, founders).map((plan) => ({
        ...plan,
        ...security,
      }));
      const placed = plans.map((plan, i) =>
        disk === undefined ? plan : { ...plan, dataDirectory: join(disk(i), basename(directory)) },
      );
      return new LocalNodes(options, directory, placed);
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
    for (const signal of INTERRUPTIONS) process.once(signal, this.#exitOnSignal);
  }

  get count(): number {
    return this.#plans.length;
  }

  /** Endpoint URLs for an AWS SDK. */
  get http(): readonly string[] {
    return this.#plans.map(({ httpPort }) => this.#url(httpPort));
  }

  /** Addresses for a CoveyClient. */
  get grpc(): readonly string[] {
    return this.#plans.map(({ grpcPort }) => `${LOCAL_HOST}:${grpcPort}`);
  }

  get admin(): readonly string[] {
    return this.#plans.map(({ adminPort }) => this.#url(adminPort));
  }

  /** Shared by all nodes. */
  get secretFile(): string {
    return join(this.directory, SECRET_FILE_NAME);
  }

  /** What clients must trust, as PEM, by what the secret file holds now. */
  get ca(): string {
    return authorityCertificates(this.#secrets());
  }

  /** The administrator's, by what the secret file holds now. */
  get credentials(): Credentials {
    return administratorKey(this.#secrets()[0]!);
  }

  /** For any client of the AWS SDK that is to speak to node `i` as administrator. */
  sdkConfig(i: number) {
    return {
      endpoint: this.http[i]!,
      region: "local",
      credentials: administratorKey(this.#secrets()[0]!),
      requestHandler: { httpsAgent: new Agent({ ca: this.ca, keepAlive: true }) },
    };
  }

  /** The caller destroys it. */
  sdk(i: number, config: DynamoDBClientConfig = {}): DynamoDBClient {
    return new DynamoDBClient({ ...this.sdkConfig(i), ...config });
  }

  /** For a CoveyClient that speaks as administrator, and follows the secret file. */
  clientOptions(): CoveyClientOptions {
    if (this.#options.security !== "full") return { endpoints: this.grpc };
    return { endpoints: this.grpc, tls: { ca: () => this.ca }, credentials: () => this.credentials };
  }

  /** Status and body of a page of node `i`, asked for as administrator. */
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

  /** Starts node `i`, which does not run; resolves when it is ready. */
  async restart(i: number): Promise<void> {
    this.launch(i);
    await this.untilReady(i);
  }

  /** Starts node `i`, which does not run. */
  launch(i: number): void {
    if (this.#children.has(i)) throw new Error(`node ${i} is running`);
    this.#children.set(i, new Child(this.#command(i), this.#plans[i]!, this.#plans));
  }

  /** Resolves when node `i`, which was started, is ready. Rejects with what keeps it from it. */
  async untilReady(i: number): Promise<void> {
    const child = this.#children.get(i)!;
    const waitingFor = await child.untilReady(AbortSignal.timeout(READY_TIMEOUT_MS));
    if (!child.running) throw new Error(`node ${i} ended (${await child.ended}): ${child.log.reason()}`);
    if (waitingFor !== "") throw new Error(`node ${i} is not ready: ${waitingFor}`);
  }

  /** Starts all founders, none of which runs; resolves when all are ready. */
  async startAll(): Promise<void> {
    const founders = this.#plans.flatMap(({ expect }, i) => (expect > 0 ? [i] : []));
    for (const i of founders) this.launch(i);
    await Promise.all(founders.map((i) => this.untilReady(i)));
  }

  /** Resolves, when the node has ended, to how: "exit code 0", "signal SIGKILL". */
  async kill(i: number, signal: Signal = "SIGKILL"): Promise<string> {
    const child = this.#children.get(i);
    if (child === undefined) throw new Error(`node ${i} is not running`);
    child.signal(signal);
    const patience = setTimeout(() => child.signal("SIGKILL"), STOP_TIMEOUT_MS);
    const how = await child.ended;
    clearTimeout(patience);
    child.log.close();
    this.#children.delete(i);
    return how;
  }

  /** Resolves, when node `i` has ended by itself, to how. */
  async ended(i: number): Promise<string> {
    const child = this.#children.get(i);
    if (child === undefined) throw new Error(`node ${i} is not running`);
    const how = await child.ended;
    child.log.close();
    this.#children.delete(i);
    return how;
  }

  /** Stops the nodes' clocks, so to speak, until the returned function is called. */
  freeze(indexes: readonly number[]): () => void {
    const pids = indexes.map((i) => this.pid(i));
    for (const pid of pids) process.kill(pid, "SIGSTOP");
    return () => pids.forEach((pid) => process.kill(pid, "SIGCONT"));
  }

  /** All at once; resolves to how each of those that ran has ended. */
  stopAll(signal: Signal = "SIGTERM"): Promise<string[]> {
    return Promise.all([...this.#children.keys()].map((i) => this.kill(i, signal)));
  }

  /** Ends every node at once and removes what they stored. */
  async remove(): Promise<void> {
    await this.stopAll("SIGKILL");
    process.off("exit", this.#removeAtExit);
    for (const signal of INTERRUPTIONS) process.off(signal, this.#exitOnSignal);
    this.#removeNow();
  }

  /** What `admin` serves of node `i`, as JSON. */
  async status(i: number): Promise<unknown> {
    return (await this.adminPage(i, "/status")).json();
  }

  /** All that node `i` has said. */
  log(i: number): string {
    return readFileSync(this.#plans[i]!.logFile, "utf8");
  }

  /** The last lines of every node's log. */
  logTails(): string {
    return this.#plans.map(({ name, logFile }) => `--- ${name}\n${tail(logFile)}`).join("\n");
  }

  #url(port: number): string {
    return `${this.#options.security === "full" ? "https" : "http"}://${LOCAL_HOST}:${port}`;
  }

  #secrets(): ClusterSecret[] {
    return parseSecrets(readFileSync(this.secretFile, "utf8"));
  }

  #command(i: number): NodeCommand {
    const { environment = {}, wrapper } = this.#options;
    const settings = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    // Node.js would parse this machine's extra authorities at every start.
    return [
      "env",
      "-u",
      "NODE_EXTRA_CA_CERTS",
      ...settings,
      ...(wrapper?.(i, this.directory) ?? []),
      process.execPath,
      MAIN,
    ];
  }

  #removeNow(): void {
    for (const child of this.#children.values()) child.signal("SIGKILL");
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 3 });
  }
}

function tail(path: string): string {
  try {
    return readFileSync(path, "utf8").trimEnd().split("\n").slice(-LOG_TAIL_LINES).join("\n");
  } catch (error) {
    return `no log: ${(error as Error).message}`;
  }
}
