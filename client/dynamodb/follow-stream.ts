/** Follows all shards of a table's stream with the Streams API. */
import { ApiError, hasCode, type DynamoApi, type Input, type StreamRecord } from "./api.js";
import { sleep } from "./sleep.js";

const SHARDS_AT_ONCE = 8;
/** The pause between two rounds over all shards. It doubles while nothing changes. */
const PAUSE_MS_MIN = 200;
/** After this long without a change, `pauseMsPerShard` counts four times. It grows evenly until then. */
const IDLE_MS = 30_000;
const LIST_INTERVAL_MS = 10_000;
/** A response with this many records suggests that more are waiting. */
const BEHIND_RECORDS = 100;
/** How far this machine's clock may be ahead of the server's. */
const CLOCK_MARGIN_MS = 60_000;

export interface FollowOptions {
  /** Starts with the oldest record that the stream still has, instead of the next change. */
  readonly fromStart?: boolean | undefined;
  /** The longest pause between two rounds, each of which sends one request per shard. Default: 1,000. */
  readonly pauseMsMax?: number | undefined;
  /** Makes the shortest pause grow with the number of shards, which limits the rate of requests. Default: 0. */
  readonly pauseMsPerShard?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called once. No change made after this call is missed. */
  readonly onReady?: (() => void) | undefined;
  /** If set, a transient error is passed here and the request is repeated until it succeeds; then this gets undefined. */
  readonly onOutage?: ((error: ApiError | undefined) => void) | undefined;
}

interface Shard {
  readonly id: string;
  readonly parentId: string | undefined;
  isDone: boolean;
  iterator?: string | undefined;
  /** The sequence number of the last record read. */
  position?: string | undefined;
  /** If reading began at the shard's end, when that was, in seconds since 1970. */
  notBefore?: number;
  /** Whether reading had to go back to the shard's start, so that records from before `notBefore` must be dropped. */
  skipsOld?: boolean;
}

/**
 * Yields records as they arrive, in arrays that are never empty. The changes of one item come in order; those of
 * different items may not. Returns when the signal aborts, or when the stream has been turned off and read to its end.
 * Rejects with ApiError, for example with "TrimmedDataAccessException" if records expired before they were read.
 */
export async function* followStream(
  api: DynamoApi,
  streamArn: string,
  options: FollowOptions = {},
): AsyncGenerator<StreamRecord[], void> {
  try {
    yield* new Follower(api, streamArn, options).records();
  } catch (error) {
    if (!options.signal?.aborted) throw error;
  }
}

class Follower {
  readonly #api: DynamoApi;
  readonly #arn: string;
  readonly #options: FollowOptions;
  #shards = new Map<string, Shard>();
  #isOff = false;
  #listedAtMs = 0;

  constructor(api: DynamoApi, arn: string, options: FollowOptions) {
    this.#api = api;
    this.#arn = arn;
    this.#options = options;
  }

  async *records(): AsyncGenerator<StreamRecord[], void> {
    const { fromStart, pauseMsMax = 1_000, pauseMsPerShard = 0, signal, onReady } = this.#options;
    await this.#list(!fromStart);
    if (!fromStart)
      for (const group of this.#readable())
        await Promise.all(
          group.map(async (shard) => {
            shard.notBefore = (Date.now() - CLOCK_MARGIN_MS) / 1_000;
            shard.iterator = await this.#iterator(shard, { ShardIteratorType: "LATEST" });
          }),
        );
    onReady?.();
    let changedAtMs = performance.now();
    for (let pauseMs = PAUSE_MS_MIN; ;) {
      const groups = this.#readable();
      if (groups.length === 0 && this.#isOff) return;
      let most = 0;
      for (const group of groups) {
        const pages = await Promise.all(group.map((shard) => this.#read(shard)));
        most = Math.max(most, ...pages.map((page) => page.length));
        if (pages.some((page) => page.length > 0)) yield pages.flat();
      }
      pauseMs = Math.min(most > 0 ? PAUSE_MS_MIN : 2 * pauseMs, pauseMsMax);
      if (most > 0) changedAtMs = performance.now();
      const idleness = Math.min((performance.now() - changedAtMs) / IDLE_MS, 1);
      const shortestMs = pauseMsPerShard * this.#shards.size * (1 + 3 * idleness);
      if (most < BEHIND_RECORDS) await sleep(Math.max(pauseMs, shortestMs), signal);
      // A shard that closes is followed by new ones, unless the stream was turned off.
      const hasClosed = groups.length === 0 || groups.flat().some(({ isDone }) => isDone);
      if (hasClosed || performance.now() - this.#listedAtMs >= LIST_INTERVAL_MS) await this.#list(false);
    }
  }

  /** Returns the shards whose parents have been read to the end, in groups to read at once. */
  #readable(): Shard[][] {
    const shards = [...this.#shards.values()].filter(
      ({ isDone, parentId = "" }) => !isDone && this.#shards.get(parentId)?.isDone !== false,
    );
    const length = Math.ceil(shards.length / SHARDS_AT_ONCE);
    return Array.from({ length }, (_, i) => shards.slice(i * SHARDS_AT_ONCE, (i + 1) * SHARDS_AT_ONCE));
  }

  async #list(skipsClosed: boolean): Promise<void> {
    const shards = new Map<string, Shard>();
    let start: string | undefined;
    do {
      const input = { StreamArn: this.#arn, ExclusiveStartShardId: start };
      const stream = (await this.#call("DescribeStream", input)).StreamDescription!;
      for (const { ShardId, ParentShardId: parentId, SequenceNumberRange: range } of stream.Shards ?? []) {
        const isDone = skipsClosed && range?.EndingSequenceNumber !== undefined;
        shards.set(ShardId!, this.#shards.get(ShardId!) ?? { id: ShardId!, parentId, isDone });
      }
      this.#isOff = stream.StreamStatus === "DISABLED";
      start = stream.LastEvaluatedShardId;
    } while (start !== undefined);
    this.#shards = shards;
    this.#listedAtMs = performance.now();
  }

  async #read(shard: Shard): Promise<StreamRecord[]> {
    shard.iterator ??= await this.#iterator(
      shard,
      shard.position === undefined
        ? { ShardIteratorType: "TRIM_HORIZON" }
        : { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: shard.position },
    );
    try {
      const { Records = [], NextShardIterator } = await this.#call("GetRecords", {
        ShardIterator: shard.iterator,
      });
      shard.iterator = NextShardIterator ?? undefined;
      shard.isDone = shard.iterator === undefined;
      shard.position = Records.at(-1)?.dynamodb?.SequenceNumber ?? shard.position;
      const { skipsOld, notBefore = 0 } = shard;
      return skipsOld
        ? Records.filter(({ dynamodb }) => dynamodb!.ApproximateCreationDateTime! >= notBefore)
        : Records;
    } catch (error) {
      if (!hasCode(error, "ExpiredIteratorException")) throw error;
      // Without a position, asking for the shard's end again would miss changes. Read it from its start instead.
      shard.skipsOld ||= shard.position === undefined;
      shard.iterator = undefined;
      return [];
    }
  }

  async #iterator(
    { id }: Shard,
    start: Pick<Input<"GetShardIterator">, "ShardIteratorType" | "SequenceNumber">,
  ): Promise<string> {
    return (await this.#call("GetShardIterator", { StreamArn: this.#arn, ShardId: id, ...start }))
      .ShardIterator!;
  }

  readonly #call: DynamoApi["call"] = async (name, input) => {
    const { signal, onOutage } = this.#options;
    for (let hasFailed = false; ; hasFailed = true) {
      try {
        const output = await this.#api.call(name, input, signal);
        if (hasFailed) onOutage?.(undefined);
        return output;
      } catch (error) {
        if (onOutage === undefined || !(error instanceof ApiError && error.isTransient)) throw error;
        onOutage(error);
        await sleep(1_000, signal);
      }
    }
  };
}
