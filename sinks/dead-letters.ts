/** The table of changes that their receiver refused. It is made when it is needed and missing. */
import type { Clock } from "../core/clock.js";
import type { CoveyClient } from "../client/index.js";
import { createKeyTable } from "../client/consumer/key-table.js";
import { changeEvent } from "./change-event.js";
import type { Refusal } from "./sink.js";

const KEY = "event_id";
/** Room for the other attributes in an item of 400 KB. */
const EVENT_BYTES_MAX = 390 * 1024;

export class DeadLetters {
  readonly #client: CoveyClient;
  readonly #clock: Clock;
  readonly #tableName: string;
  #isThere = false;

  constructor(client: CoveyClient, clock: Clock, tableName: string) {
    this.#client = client;
    this.#clock = clock;
    this.#tableName = tableName;
  }

  /** Resolves when all are stored. An event that is too large for an item is stored without its images. */
  async add(refusals: readonly Refusal[], streamArn: string): Promise<void> {
    if (refusals.length === 0) return;
    const [client, tableName] = [this.#client, this.#tableName];
    if (!this.#isThere) await createKeyTable({ client, clock: this.#clock, tableName, key: KEY });
    // Unless all are stored, it may have been deleted.
    this.#isThere = false;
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
    this.#isThere = true;
  }
}
