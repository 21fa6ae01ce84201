/** Writes at an adjustable rate through a changing set of nodes, and records the acknowledged writes. */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { attempt } from "../support/one-attempt.js";

const LANES = 8;
/** Poll interval while the rate is 0. */
const IDLE_MS = 50;

export class PacedWriter {
  readonly acknowledged: string[] = [];
  /** Writes per second, summed over all concurrent write loops. 0 pauses the writer. */
  perSecond = 0;
  readonly #lanes: readonly Promise<void>[];
  #stopped = false;

  /** `endpoints` returns the nodes that currently receive client traffic. */
  constructor(endpoints: () => readonly string[], table: string) {
    this.#lanes = Array.from({ length: LANES }, (_, lane) => this.#run(endpoints, table, lane));
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#lanes);
  }

  async #run(endpoints: () => readonly string[], table: string, lane: number): Promise<void> {
    for (let turn = lane; !this.#stopped; turn++) {
      const startedMs = performance.now();
      const { perSecond } = this;
      if (perSecond === 0) {
        await delay(IDLE_MS);
        continue;
      }
      const there = endpoints();
      const id = randomUUID();
      const item = { id: { S: id }, text: { S: `message ${id}` } };
      const end = await attempt(there[turn % there.length]!, "PutItem", { TableName: table, Item: item });
      // Record only successful writes, since no others are guaranteed to be durable.
      if (end.kind === "ok") this.acknowledged.push(id);
      const restMs = (LANES * 1_000) / perSecond - (performance.now() - startedMs);
      if (restMs > 0) await delay(restMs);
    }
  }
}
