/**
 * Posts changes to a URL as `{ Records: [...] }`, the event that functions triggered by DynamoDB get.
 *
 * Requests are signed as the Standard Webhooks specification says: the headers `webhook-id`, `webhook-timestamp` (seconds) and
 * `webhook-signature`, which is `v1,` and the base64 of HMAC-SHA256 over id, time and body, joined by dots. Libraries that
 * check it exist for most languages. The id is the same when a request is repeated.
 *
 * A status of 2xx means that all records were taken. When the receiver refuses a request, each half is sent by itself, until
 * the record is found that it cannot take. A delivery spends a few seconds at most on trying such records again.
 *
 * When the receiver fails instead, the delivery fails, and comes again. After a minute of that, the record at fault is looked
 * for in the same way; stuck-records.ts decides when it is given up.
 */
import { createHash, createHmac } from "node:crypto";
import type { Clock } from "../core/clock.js";
import { pause } from "../core/pause.js";
import type { StreamRecord } from "../client/index.js";
import { changeEvent } from "./change-event.js";
import { checkedUrl, post, type Reply } from "./post.js";
import { groupsOf, type Refusal, type Sink, type SinkSource } from "./sink.js";
import { StuckRecords } from "./stuck-records.js";

/** Of one delivery, before it takes a refusal as final. */
const PAUSES_MS = [500, 1_000, 2_000];
const REQUEST_BYTES_MAX = 4 * 1024 * 1024;
const SECRET_PREFIX = "whsec_";

export interface WebhookOptions extends SinkSource {
  readonly clock: Clock;
  readonly url: string;
  /** `whsec_` and base64, or any text. Absent: requests are not signed. */
  readonly secret?: string | undefined;
  readonly authorization?: string | undefined;
  /** Records in one request. Default 100. */
  readonly recordsMax?: number | undefined;
  /** A record is given up when the receiver has failed on it, and accepted others, for so many minutes. Default 15. */
  readonly giveUpAfterMinutes?: number | undefined;
}

interface Event {
  readonly record: StreamRecord;
  readonly json: string;
}

export class Webhook implements Sink {
  readonly views = ["KEYS_ONLY", "NEW_IMAGE", "OLD_IMAGE", "NEW_AND_OLD_IMAGES"] as const;
  readonly recordsMin: number;
  readonly waitMs = 200;
  readonly #options: WebhookOptions;
  readonly #key: Buffer | undefined;
  readonly #stuck: StuckRecords;
  /** What is not sent again when the rest of its delivery is: why a record was refused, or undefined when it was accepted. */
  readonly #settled = new WeakMap<StreamRecord, string | undefined>();

  constructor(options: WebhookOptions) {
    const { clock, secret, recordsMax = 100, giveUpAfterMinutes = 15 } = options;
    this.#stuck = new StuckRecords(clock, giveUpAfterMinutes);
    checkedUrl(options.url);
    this.#options = options;
    this.recordsMin = recordsMax;
    if (secret !== undefined) {
      const isEncoded = secret.startsWith(SECRET_PREFIX);
      this.#key = isEncoded
        ? Buffer.from(secret.slice(SECRET_PREFIX.length), "base64")
        : Buffer.from(secret, "utf8");
    }
  }

  async deliver(records: readonly StreamRecord[], signal: AbortSignal): Promise<readonly Refusal[]> {
    const { streamArn } = this.#options;
    const events = records
      .filter((record) => !this.#settled.has(record))
      .map((record) => ({ record, json: JSON.stringify(changeEvent(record, streamArn)) }));
    const bounds = {
      countMax: this.recordsMin,
      bytesMax: REQUEST_BYTES_MAX,
      bytesOf: ({ json }: Event) => Buffer.byteLength(json),
    };
    const pausesMs = [...PAUSES_MS];
    for (const group of groupsOf(events, bounds)) await this.#send(group, pausesMs, signal);
    return records.flatMap((record) => {
      const reason = this.#settled.get(record);
      return reason === undefined ? [] : [{ record, reason }];
    });
  }

  /** Resolves when all are settled. Takes the pauses that it makes out of `pausesMs`. */
  async #send(
    events: readonly Event[],
    pausesMs: number[],
    signal: AbortSignal,
    isSearching = false,
  ): Promise<void> {
    const { record } = events[0]!;
    const sendHalves = async (isSearch: boolean): Promise<void> => {
      const half = Math.ceil(events.length / 2);
      await this.#send(events.slice(0, half), pausesMs, signal, isSearch);
      await this.#send(events.slice(half), pausesMs, signal, isSearch);
    };
    for (;;) {
      let reply: Reply;
      try {
        reply = await this.#post(events, signal);
      } catch (error) {
        signal.throwIfAborted();
        if (events.length > 1 && (isSearching || this.#stuck.isStuck(record))) return await sendHalves(true);
        if (events.length > 1 || !this.#stuck.isHopeless(record)) throw error;
        this.#settled.set(record, `gave up: ${(error as Error).message}`);
        return;
      }
      const { status, excerpt } = reply;
      if (status < 300) {
        this.#stuck.onAccepted();
        for (const accepted of events) this.#settled.set(accepted.record, undefined);
        return;
      }
      if (events.length > 1) return await sendHalves(isSearching);
      const pauseMs = pausesMs.shift();
      if (pauseMs === undefined) {
        this.#settled.set(record, `status ${status}: ${excerpt}`);
        return;
      }
      await this.#pause(pauseMs, signal);
    }
  }

  async #pause(durationMs: number, signal: AbortSignal): Promise<void> {
    await pause(this.#options.clock, durationMs, signal);
    signal.throwIfAborted();
  }

  async #post(events: readonly Event[], signal: AbortSignal): Promise<Reply> {
    const { clock, url, authorization } = this.#options;
    const body = `{"Records":[${events.map(({ json }) => json).join(",")}]}`;
    const ids = createHash("sha256");
    for (const { record } of events) ids.update(record.eventID);
    const id = ids.digest("hex").slice(0, 32);
    const second = Math.floor(clock.wallMs() / 1_000);
    const signature =
      this.#key && createHmac("sha256", this.#key).update(`${id}.${second}.${body}`).digest("base64");
    return await post(url, {
      body,
      authorization,
      signal,
      headers: {
        "content-type": "application/json",
        "webhook-id": id,
        "webhook-timestamp": String(second),
        ...(signature !== undefined && { "webhook-signature": `v1,${signature}` }),
      },
    });
  }
}
