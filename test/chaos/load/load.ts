/** The clients of a run, in a process of their own on the cluster's network. */
import { spawn, type ChildProcess } from "node:child_process";
import { join } from "node:path";
import { REPOSITORY } from "../../support/local-nodes.js";
import { until } from "../../end-to-end/support/patience.js";
import { CLIENT_HOST, type Cluster } from "../cluster/cluster.js";
import type { FromLoad, LoadReport, ToLoad } from "./messages.js";

const PROGRAM = join(REPOSITORY, "dist/test/chaos/load/load-main.js");

export class Load {
  readonly #cluster: Cluster;
  readonly #process: ChildProcess;
  #ended: string | undefined;
  #hasStarted = false;
  #succeeded = 0;
  #report: LoadReport | undefined;

  /** Resolves when the table is there and clients use it. */
  static async start(cluster: Cluster, nodes: readonly string[]): Promise<Load> {
    const load = new Load(cluster, nodes);
    await load.#until("clients have started", () => load.#hasStarted);
    return load;
  }

  private constructor(cluster: Cluster, nodes: readonly string[]) {
    this.#cluster = cluster;
    const endpoints = JSON.stringify(cluster.endpoints(nodes));
    const command = [...cluster.network.command(CLIENT_HOST), process.execPath, PROGRAM, endpoints];
    const [program, ...args] = command;
    this.#process = spawn(program!, args, { stdio: ["ignore", "inherit", "inherit", "ipc"] });
    this.#process.on("message", (message: FromLoad) => this.#take(message));
    this.#process.once("exit", (code, signal) => (this.#ended = `exit code ${code}, signal ${signal}`));
  }

  /** How many operations have succeeded. */
  get succeeded(): number {
    return this.#succeeded;
  }

  /** Resolves when so many more operations have succeeded. */
  async more(count: number): Promise<void> {
    const enough = this.#succeeded + count;
    await this.#until(`${count} more operations succeed`, () => this.#succeeded >= enough);
  }

  /** Stops the clients, checks what they saw and what these nodes have, and resolves to what was found. */
  async finish(nodes: readonly string[]): Promise<LoadReport> {
    const message: ToLoad = { kind: "finish", http: this.#cluster.endpoints(nodes).http };
    this.#process.send(message);
    while (this.#report === undefined)
      // Checking takes its time; what hangs is told by the checks themselves.
      await this.#until("there is a report", () => this.#report !== undefined).catch((error: unknown) => {
        if (this.#ended !== undefined) throw error;
      });
    return this.#report;
  }

  close(): void {
    this.#process.kill("SIGKILL");
  }

  #take(message: FromLoad): void {
    if (message.kind === "started") this.#hasStarted = true;
    else if (message.kind === "progress") this.#succeeded = message.succeeded;
    else this.#report = message.report;
  }

  #until(what: string, isSo: () => boolean): Promise<void> {
    return until(what, () => {
      if (this.#ended !== undefined && !isSo()) throw new Error(`the clients' process ended: ${this.#ended}`);
      return isSo();
    });
  }
}
