/** Runs the workload and the checks of test/chaos against a cluster whose members change. */
import { setTimeout as delay } from "node:timers/promises";
import { HttpClient, type Client, type RequestOutcome } from "../../chaos/load/clients.js";
import { Pace } from "../../chaos/load/pace.js";
import { LoadRecord } from "../../chaos/load/record.js";
import { createTable } from "../../chaos/load/table.js";
import { checkWebhook, judge } from "../../chaos/load/verdict.js";
import { Workload, type WorkloadOptions } from "../../chaos/load/workload.js";
import { LoadStats } from "./load-stats.js";

/** How long the clients avoid a node that is down or not serving, as real clients with a node list would. */
const AVOID_MS = 1_000;
const FAILURE_PAUSE_MS = 15;

/** A pause for a `TopologyWatch`. Under load, the steps of moves are half a second apart (S25), so several sweeps see each. */
export const LOADED_SWEEP_MS = 125;

export interface MemberLoadOptions extends WorkloadOptions {
  /** Returns the endpoints to use. Called before every request. */
  readonly endpoints: () => readonly string[];
  /** Each client has five requests in flight at most. */
  readonly clients: number;
}

export class MemberLoad {
  readonly stats = new LoadStats();
  readonly #pace = new Pace();
  readonly #record = new LoadRecord();
  readonly #endpoints: () => readonly string[];
  readonly #avoidedUntilMs = new Map<string, number>();
  readonly #workload: Workload;
  #turn = 0;

  /** Creates the table and starts the clients. */
  static async start(options: MemberLoadOptions): Promise<MemberLoad> {
    await createTable(new HttpClient(options.endpoints(), 0));
    return new MemberLoad(options);
  }

  private constructor(options: MemberLoadOptions) {
    this.#endpoints = options.endpoints;
    const client: Client = { protocol: "HTTP", send: (...request) => this.#sendOnce(request), close() {} };
    const clients = Array<Client>(options.clients).fill(client);
    this.#workload = new Workload(clients, [], this.#record, options, this.#pace);
  }

  /** See `Pace`. */
  restDuring<T>(wait: Promise<T>): Promise<T> {
    return this.#pace.restDuring(wait);
  }

  /** Resolves once no request is in flight. */
  stop(): Promise<void> {
    return this.#workload.stop();
  }

  /** Checks the history and the data after `stop`, and resolves to a summary. */
  async check(): Promise<string> {
    const perNode = this.#endpoints().map((endpoint) => new HttpClient([endpoint], 0));
    return (await judge(this.#record, perNode[0]!, perNode)).join("\n");
  }

  /** Checks the bodies that a webhook sink on the table has sent, after `stop`. Resolves to a summary. */
  checkWebhook(bodies: readonly string[]): Promise<string> {
    return checkWebhook(this.#record, new HttpClient(this.#endpoints(), 0), bodies);
  }

  /** Does not retry, so that `stats` has every error. */
  async #sendOnce(request: Parameters<Client["send"]>): Promise<RequestOutcome> {
    const calledMs = performance.now();
    const all = this.#endpoints();
    const good = all.filter((one) => calledMs > (this.#avoidedUntilMs.get(one) ?? 0));
    const from = good.length === 0 ? all : good;
    const endpoint = from[this.#turn++ % from.length]!;
    const end = await new HttpClient([endpoint], 0, 0).send(...request);
    this.stats.attemptEnded(end, calledMs, performance.now());
    if (end.kind === "failed") {
      this.#avoidedUntilMs.set(endpoint, calledMs + AVOID_MS);
      await delay(FAILURE_PAUSE_MS);
      await this.#pace.turn();
    }
    return end;
  }
}
