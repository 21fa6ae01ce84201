/** Gives one shard's records to their handler, in order, and knows how far it is. */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/pause.js";
import type { CoveyClient } from "../covey-client.js";
import type { FollowedRecords, StreamRecord } from "../streams/stream-requests.js";

/** A checkpoint: the shard is closed, and all its records are done. */
export const SHARD_END = "end";
const RETRY_MS_MIN = 100;
const RETRY_MS_MAX = 10_000;

export interface ShardReaderOptions {
  readonly client: Pick<CoveyClient, "followStream">;
  readonly clock: Clock;
  readonly streamArn: string;
  readonly shardId: string;
  /** Empty: at the oldest record, or with `fromLatest` behind the last one. */
  readonly checkpoint: string;
  readonly fromLatest: boolean;
  readonly handle: (records: readonly StreamRecord[], shardId: string) => Promise<void> | void;
  readonly onError: (error: unknown, shardId: string) => void;
}

export class ShardReader {
  readonly #options: ShardReaderOptions;
  readonly #abort = new AbortController();
  readonly #done: Promise<void>;
  #retryMs = RETRY_MS_MIN;
  /** Of all records before it, the handler has resolved. */
  checkpoint: string;
  recordCount = 0;
  /** The time of the change that is next or was last, on the wall clock; undefined: all changes so far are done. */
  #behindSinceMs: number | undefined;

  constructor(options: ShardReaderOptions) {
    this.#options = options;
    this.checkpoint = options.checkpoint;
    this.#done = this.#run();
  }

  /** How old the changes are that are being worked on; 0: all are done. */
  get behindMs(): number {
    if (this.#behindSinceMs === undefined) return 0;
    return Math.max(0, this.#options.clock.wallMs() - this.#behindSinceMs);
  }

  /** Resolves when the handler is not running any more. */
  async stop(): Promise<void> {
    this.#abort.abort();
    await this.#done;
  }

  async #run(): Promise<void> {
    const { client, streamArn, shardId, fromLatest, onError } = this.#options;
    const { signal } = this.#abort;
    // What comes after the checkpoint is gone: go on with the oldest record that is left.
    let isTrimmed = false;
    while (!signal.aborted && this.checkpoint !== SHARD_END) {
      const positions = this.checkpoint === "" || isTrimmed ? {} : { [shardId]: this.checkpoint };
      const input = {
        streamArn,
        shardIds: [shardId],
        positions,
        fromLatest: fromLatest && !isTrimmed,
        signal,
      };
      try {
        for await (const page of client.followStream(input)) {
          await this.#take(page);
          isTrimmed = false;
          // Pages that have arrived would still come, and skip one that the handler has not taken.
          if (signal.aborted) return;
        }
        if (signal.aborted) return;
        this.checkpoint = SHARD_END;
        this.#behindSinceMs = undefined;
      } catch (error) {
        onError(error, shardId);
        isTrimmed ||= error instanceof CoveyError && error.code === "TrimmedDataAccessException";
        await this.#pause();
      }
    }
  }

  /** Until the handler has taken them. */
  async #take({ records, position }: FollowedRecords): Promise<void> {
    const { handle, shardId, onError } = this.#options;
    while (records.length > 0) {
      this.#behindSinceMs = records[0]!.dynamodb.approximateCreationDateTime.getTime();
      try {
        await handle(records, shardId);
        break;
      } catch (error) {
        onError(error, shardId);
        if (this.#abort.signal.aborted) return;
        await this.#pause();
      }
    }
    this.#retryMs = RETRY_MS_MIN;
    this.#behindSinceMs = records.at(-1)?.dynamodb.approximateCreationDateTime.getTime();
    this.recordCount += records.length;
    this.checkpoint = position;
  }

  async #pause(): Promise<void> {
    await pause(this.#options.clock, this.#retryMs, this.#abort.signal);
    this.#retryMs = Math.min(2 * this.#retryMs, RETRY_MS_MAX);
  }
}
