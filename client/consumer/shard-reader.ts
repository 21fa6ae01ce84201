/** Delivers one shard's records to the handler in order and tracks the checkpoint. */
import { backoffMs } from "../../core/async/backoff.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";
import type { CoveyClient } from "../covey-client.js";
import type { FollowedRecords, StreamRecord } from "../streams/stream-requests.js";

/** Checkpoint value for a closed shard whose records have all been handled. */
export const SHARD_END = "end";
const BACKOFF = { minMs: 100, maxMs: 10_000 };

export interface ShardReaderOptions {
  readonly client: Pick<CoveyClient, "followStream">;
  readonly clock: Clock;
  readonly streamArn: string;
  readonly shardId: string;
  /** If empty, reading starts at the oldest record, or after the newest one with `fromLatest`. */
  readonly checkpoint: string;
  readonly fromLatest: boolean;
  readonly handle: (records: readonly StreamRecord[], shardId: string) => Promise<void> | void;
  readonly onError: (error: unknown, shardId: string) => void;
}

export class ShardReader {
  readonly #options: ShardReaderOptions;
  readonly #abort = new AbortController();
  readonly #done: Promise<void>;
  #retries = 0;
  /** The handler has finished all records before this position. */
  checkpoint: string;
  recordCount = 0;
  /**
   * Wall-clock time of the change being handled, of the last one handled, or of the first failure to read more. Undefined
   * when caught up.
   */
  #behindSinceMs: number | undefined;

  constructor(options: ShardReaderOptions) {
    this.#options = options;
    this.checkpoint = options.checkpoint;
    this.#done = this.#run();
  }

  /** Age of the changes that may be waiting, or 0 when caught up. */
  get behindMs(): number {
    if (this.#behindSinceMs === undefined) return 0;
    return Math.max(0, this.#options.clock.wallMs() - this.#behindSinceMs);
  }

  /** Stops reading and resolves once the handler has finished. */
  async stop(): Promise<void> {
    this.#abort.abort();
    await this.#done;
  }

  async #run(): Promise<void> {
    const { client, streamArn, shardId, fromLatest, onError } = this.#options;
    const { signal } = this.#abort;
    // Set if the records after the checkpoint were trimmed. Reading then resumes at the oldest remaining record.
    let isTrimmed = false;
    while (!signal.aborted && this.checkpoint !== SHARD_END) {
      const positions = this.checkpoint === "" || isTrimmed ? {} : { [shardId]: this.checkpoint };
      const input = {
        streamArn,
        shardIds: [shardId],
        followsSplits: true,
        positions,
        fromLatest: fromLatest && !isTrimmed,
        signal,
      };
      try {
        for await (const page of client.followStream(input)) {
          await this.#take(page);
          isTrimmed = false;
          // Stop here once aborted. Otherwise buffered pages would still be delivered, moving the checkpoint past a
          // page that the handler failed on.
          if (signal.aborted) return;
        }
        if (signal.aborted) return;
        this.checkpoint = SHARD_END;
        this.#behindSinceMs = undefined;
      } catch (error) {
        this.#behindSinceMs ??= this.#options.clock.wallMs();
        onError(error, shardId);
        isTrimmed ||= error instanceof CoveyError && error.code === "TrimmedDataAccessException";
        await this.#pause();
      }
    }
  }

  /** Passes the records to the handler, retrying until it succeeds or the reader is stopped. */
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
    this.#retries = 0;
    this.#behindSinceMs = records.at(-1)?.dynamodb.approximateCreationDateTime.getTime();
    this.recordCount += records.length;
    this.checkpoint = position;
  }

  async #pause(): Promise<void> {
    await pause(this.#options.clock, backoffMs(BACKOFF, this.#retries++), this.#abort.signal);
  }
}
