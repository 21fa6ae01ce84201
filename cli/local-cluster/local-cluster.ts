/** Starts, monitors and stops all nodes of a local cluster. */
import { REMOVED_FROM_CLUSTER, StartError } from "../../core/start-error.js";
import { Child, type NodeCommand } from "./child.js";
import { startArguments, type NodePlan } from "./plan.js";

/**
 * Nodes are killed if they have not stopped after this long. It is longer than a node's own maximum shutdown time
 * (grace period plus cleanup).
 */
const STOP_TIMEOUT_MS = 45_000;
const LOG_POLL_MS = 200;

export interface LauncherOutput {
  /** Prints one line to the terminal. */
  line(text: string): void;
}

export class LocalCluster {
  readonly #command: NodeCommand;
  readonly #plans: readonly NodePlan[];
  readonly #output: LauncherOutput;
  readonly #children: Child[] = [];
  #logTimer: NodeJS.Timeout | undefined;
  #ready = false;
  /** Set once a stop has been requested. */
  #stopped: Promise<void> | undefined;

  constructor(command: NodeCommand, plans: readonly NodePlan[], output: LauncherOutput) {
    this.#command = command;
    this.#plans = plans;
    this.#output = output;
  }

  /**
   * Starts all nodes and resolves when they are ready. If a node exits before then or the wait times out, stops all
   * nodes and rejects with StartError.
   */
  async start(options: { readyTimeoutMs: number; verbose: boolean }): Promise<void> {
    try {
      for (const plan of this.#plans) this.#children.push(new Child(this.#command, plan, this.#plans));
      if (options.verbose) this.#logTimer = setInterval(() => this.#printLogs(), LOG_POLL_MS);
      await this.#untilReady(options.readyTimeoutMs);
    } catch (error) {
      await this.stop();
      throw error;
    }
    this.#ready = true;
    for (const child of this.#children) void this.#watch(child);
  }

  /** Resolves when all nodes have exited, for any reason. */
  async ended(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.ended));
  }

  /** Sends SIGTERM to every node, waits for them to exit, and kills any that take too long. Idempotent. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stopAll();
    return this.#stopped;
  }

  /** Kills every node immediately, so that `stop` resolves soon. */
  kill(): void {
    for (const child of this.#children) child.signal("SIGKILL");
  }

  async #stopAll(): Promise<void> {
    for (const child of this.#children) child.signal("SIGTERM");
    const timer = setTimeout(() => this.kill(), STOP_TIMEOUT_MS);
    await this.ended();
    clearTimeout(timer);
    this.#printLogs();
    clearInterval(this.#logTimer);
    for (const child of this.#children) child.log.close();
  }

  async #untilReady(timeoutMs: number): Promise<void> {
    const enough = new AbortController();
    const timer = setTimeout(() => enough.abort(), timeoutMs);
    try {
      const failed = Promise.race(this.#children.map((child) => this.#failure(child)));
      const ready = Promise.all(this.#children.map((child) => child.untilReady(enough.signal)));
      const waitingFor = await Promise.race([failed, ready]);
      if (this.#stopped) throw new StartError("node-ended", "the nodes were stopped before they were ready");
      // If a node has exited, report its error. That is more useful than reporting that the others are waiting for it.
      if (this.#children.some((child) => !child.running)) await failed;
      const late = waitingFor.findIndex((what) => what !== "");
      if (late >= 0) {
        const { plan, log } = this.#children[late]!;
        throw new StartError(
          "node-ended",
          `${plan.name} was not ready after ${timeoutMs} ms: ${waitingFor[late]}; its log is ${log.path}`,
        );
      }
    } finally {
      clearTimeout(timer);
      enough.abort();
    }
  }

  /** Rejects if the node exits before all nodes are ready. */
  async #failure(child: Child): Promise<never> {
    const how = await child.ended;
    if (this.#ready || this.#stopped) return new Promise<never>(() => undefined);
    const reason = child.log.reason();
    throw new StartError(
      "node-ended",
      reason === ""
        ? `${child.plan.name} exited while starting (${how}); its log is ${child.log.path}`
        : `${child.plan.name} could not start: ${reason} (${how}; its log is ${child.log.path})`,
    );
  }

  async #watch(child: Child): Promise<void> {
    const how = await child.ended;
    if (this.#stopped) return;
    const { plan, log } = child;
    const reason = log.reason();
    // Do not suggest restarting a removed node, because the cluster would refuse it.
    if (reason.includes(REMOVED_FROM_CLUSTER)) {
      this.#output.line(`${plan.name} stopped: ${reason}. Its log is ${log.path}`);
      return;
    }
    this.#output.line(
      `${plan.name} exited (${how}${reason === "" ? "" : `: ${reason}`}). Its log is ${log.path}. Restart it with:`,
    );
    this.#output.line(`  ${[...this.#command, ...startArguments(plan, this.#plans)].join(" ")}`);
  }

  #printLogs(): void {
    if (this.#logTimer === undefined) return;
    for (const { plan, log } of this.#children) {
      for (const line of log.newLines()) this.#output.line(`${plan.name} ${line}`);
    }
  }
}
