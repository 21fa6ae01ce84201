/**
 * Runs one node of a local cluster as a child process. The child has its own process group, so Ctrl-C reaches only the
 * launcher, which signals each node exactly once. The child's stdin is a pipe that closes when the launcher exits for
 * any reason.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";
import { MALLOC_ENVIRONMENT } from "../../node/malloc-environment.js";
import { LogFile } from "./log-file.js";
import { startArguments, type NodePlan } from "./plan.js";
import { createAdminPoller, type AdminPoller } from "./admin-poller.js";

const POLL_MS = 100;

/** The program that runs a node, and any arguments that precede the node's own. */
export type NodeCommand = readonly [program: string, ...args: string[]];

export class Child {
  readonly plan: NodePlan;
  readonly log: LogFile;
  /** How the process ended, such as "exit code 1" or "signal SIGKILL". */
  readonly ended: Promise<string>;
  readonly #process: ChildProcess;
  readonly #poll: AdminPoller;
  #running = true;

  /** Starts the process. Throws StartError when its log cannot be written. */
  constructor(command: NodeCommand, plan: NodePlan, plans: readonly NodePlan[]) {
    this.plan = plan;
    this.#poll = createAdminPoller(plan);
    this.log = new LogFile(plan.logFile);
    const [program, ...args] = command;
    this.#process = spawn(program, [...args, ...startArguments(plan, plans), "--stop-with-parent"], {
      detached: true,
      env: { ...MALLOC_ENVIRONMENT, ...process.env },
      stdio: ["pipe", this.log.descriptor, this.log.descriptor],
    });
    // Ignore errors on stdin. Nothing is written to it, so an error only means that the process has exited.
    this.#process.stdin!.on("error", () => undefined);
    this.ended = new Promise((resolve) => {
      this.#process.once("error", (error) => this.#end(resolve, error.message));
      this.#process.once("exit", (code, signal) =>
        this.#end(resolve, signal === null ? `exit code ${code}` : `signal ${signal}`),
      );
    });
  }

  get running(): boolean {
    return this.#running;
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  signal(signal: "SIGTERM" | "SIGKILL"): void {
    if (this.#running) this.#process.kill(signal);
  }

  /**
   * Waits until the node is ready, its process exits, or `abort` fires. Resolves to "" if the node is ready, otherwise
   * to its last not-ready reason.
   */
  async untilReady(abort: AbortSignal): Promise<string> {
    let waitingFor = "the admin port is not responding";
    while (this.#running && !abort.aborted) {
      const readiness = await this.#poll("readiness");
      if (readiness?.ready === true) return "";
      if (readiness !== undefined) waitingFor = readiness.reasons.join(", ");
      await delay(POLL_MS);
    }
    return waitingFor;
  }

  #end(resolve: (how: string) => void, how: string): void {
    if (!this.#running) return;
    this.#running = false;
    resolve(how);
  }
}
