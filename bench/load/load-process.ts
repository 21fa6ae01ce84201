/** Controls a load generator process. */
import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { LoadResponse, LoadCommand, LoadName, LoadProtocol } from "./load-messages.js";
import type { LoadOptions, LoadResult } from "./load.js";

export class LoadProcess {
  readonly #process: ChildProcess;

  private constructor(process: ChildProcess) {
    this.#process = process;
  }

  /** Starts the process and opens its connections. Rejects if a connection fails. */
  static async start(protocol: LoadProtocol, options: LoadOptions<LoadName>): Promise<LoadProcess> {
    const program = fileURLToPath(new URL("load-generator.js", import.meta.url));
    const load = new LoadProcess(fork(program, { serialization: "advanced" }));
    await load.#order({ kind: "open", protocol, options });
    return load;
  }

  /** `rate` overrides the one that the process was started with. */
  async run(forMs: number, rate?: number): Promise<LoadResult> {
    return (await this.#order({ kind: "run", forMs, rate })).result;
  }

  /** Reads items back and resolves to their count. Rejects if one differs from what was written. */
  async verify(): Promise<number> {
    return (await this.#order({ kind: "verify" })).items;
  }

  async stop(): Promise<void> {
    if (this.#process.exitCode !== null || this.#process.signalCode !== null) return;
    const exit = once(this.#process, "exit");
    this.#process.disconnect();
    await exit;
  }

  #order(order: { kind: "open" } & LoadCommand): Promise<LoadResponse & { kind: "opened" }>;
  #order(order: { kind: "run" } & LoadCommand): Promise<LoadResponse & { kind: "ran" }>;
  #order(order: { kind: "verify" } & LoadCommand): Promise<LoadResponse & { kind: "verified" }>;
  async #order(order: LoadCommand): Promise<LoadResponse> {
    const waiting = new AbortController();
    const { signal } = waiting;
    try {
      const responded = once(this.#process, "message", { signal }).then(
        ([response]) => response as LoadResponse,
      );
      const ended = once(this.#process, "exit", { signal }).then(([code]): LoadResponse => {
        return { kind: "failed", message: `the load generator ended with exit code ${code}` };
      });
      // Ignore the rejection that the loser of the race gets when the signal is aborted.
      responded.catch(() => undefined);
      ended.catch(() => undefined);
      this.#process.send(order);
      const response = await Promise.race([responded, ended]);
      if (response.kind === "failed") throw new Error(`${order.kind}: ${response.message}`);
      return response;
    } finally {
      waiting.abort();
    }
  }
}
