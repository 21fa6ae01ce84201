/** Writes at a pace that can be changed, through nodes that may come and go, and remembers what was acknowledged. */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { attempt } from "../support/one-attempt.js";

const LANES = 8;
/** Between writes while there should be none. */
const IDLE_MS = 50;

export class PacedWriter {
  readonly acknowledged: string[] = [];
  /** Of all lanes; 0: none. */
  perSecond = 0;
  readonly #lanes: readonly Promise<void>[];
  #stopped = false;

  /** `endpoints` are those that clients are sent to now. */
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
      // Whatever else comes back, nothing was promised.
      if (end.kind === "ok") this.acknowledged.push(id);
      const restMs = (LANES * 1_000) / perSecond - (performance.now() - startedMs);
      if (restMs > 0) await delay(restMs);
    }
  }
}
