/** Stores changes that the receiver rejected in a dead-letter table, which is created on demand. */
import type { Clock } from "../core/clock.js";
import type { CoveyClient } from "../client/index.js";
import { createKeyTable } from "../client/consumer/key-table.js";
import { changeEvent } from "./change-event.js";
import type { Refusal } from "./sink.js";

const KEY = "event_id";
/** Leaves room for the other attributes within the 400 KB item limit. */
const EVENT_BYTES_MAX = 390 * 1024;

export class DeadLetters {
  readonly #client: CoveyClient;
  readonly #clock: Clock;
  readonly #tableName: string;
  #tableExists = false;

  constructor(client: CoveyClient, clock: Clock, tableName: string) {
    this.#client = client;
    this.#clock = clock;
    this.#tableName = tableName;
  }

  /** Resolves once all records are stored. An event that is too large for an item is stored without its images. */
  async add(refusals: readonly Refusal[], streamArn: string): Promise<void> {
    if (refusals.length === 0) return;
    const [client, tableName] = [this.#client, this.#tableName];
    if (!this.#tableExists) await createKeyTable({ client, clock: this.#clock, tableName, key: KEY });
    // Clear the flag until all puts succeed. If one fails, the table may have been deleted, so the next call must
    // re-create it if needed.
    this.#tableExists = false;
    await Promise.all(
      refusals.map(async ({ record, reason }) => {
        const whole = JSON.stringify(changeEvent(record, streamArn));
        const event =
          Buffer.byteLength(whole) <= EVENT_BYTES_MAX
            ? whole
            : JSON.stringify(changeEvent(record, streamArn, false));
        const refusedAt = new Date(this.#clock.wallMs()).toISOString();
        await client.putItem({
          tableName,
          item: { [KEY]: record.eventID, refused_at: refusedAt, reason: reason.slice(0, 1_000), event },
        });
      }),
    );
    this.#tableExists = true;
  }
}
