/**
 * Reads all shards of a table's stream in rounds, parents first, and can continue where an earlier reader stopped.
 *
 * The Streams API says when a closed shard has been read to its end, and never says so of an open one: at DynamoDB, any
 * number of empty pages can come before a record. So the reader keeps two times, an estimate and a proven one.
 */
import { ApiError, hasCode, type DynamoApi, type Input, type StreamRecord } from "./api.js";
import { sleep } from "./sleep.js";

/** A stream keeps a record for 24 hours. This leaves a margin for clocks that differ, and for descriptions that lag. */
const RETENTION_MS = 23.5 * 3_600_000;
/** How far this machine's clock may be ahead of the server's. */
export const CLOCK_MARGIN_MS = 60_000;
/** A response with this many records, or bytes, suggests that more are waiting. */
const BEHIND_RECORDS = 100;
const BEHIND_BYTES = 100_000;
const SHARD_CONCURRENCY = 8;
const LIST_INTERVAL_MS = 10_000;
/** The interval while the children of a shard that has ended are not listed yet. */
const AWAITING_LIST_INTERVAL_MS = 1_000;
/** How long a shard that has ended is remembered while listings lack it, so that it is not read again. */
const UNLISTED_MS = 600_000;
/** The pause after a round that has left the reader behind, and has brought no record. */
const EMPTY_ROUND_PAUSE_MS = 20;

/** The last record that was read from a shard. Times are in milliseconds since 1970. */
interface Position {
  readonly sequenceNumber: string;
  readonly timeMs: number;
}

/** Plain JSON. */
export interface StreamProgress {
  /** An estimate: the changes before this time seem to have been read, or are not needed. */
  readonly upToMs: number;
  /**
   * The changes before this time have been read, in order, or are not needed. Only records and the ends of shards advance
   * it, and it stays for good once later changes may have expired unread.
   */
  readonly provenMs?: number;
  /** By shard id. Shards without a position are read from their start. */
  readonly positions: Readonly<Record<string, Position | "end" | undefined>>;
}

interface Shard {
  readonly id: string;
  readonly parentId: string | undefined;
  state: "open" | "closed" | "unlisted";
  /** When it was last listed, and last listed as open. */
  listedAtMs: number;
  openAtMs: number;
  isDone: boolean;
  iterator?: string | undefined;
  position: Position | undefined;
  /** How many more empty pages in a row it takes until a short page is taken for the shard's end. */
  emptyPagesLeft: number;
  isBehind: boolean;
  /** As in StreamProgress, but for this shard. */
  upToMs: number;
  provenMs: number;
  /** If reading began at the shard's end, when that was, in seconds since 1970. */
  notBefore?: number;
  /** Whether reading had to go back to the shard's start, so that records from before `notBefore` must be dropped. */
  skipsOld?: boolean;
}

export interface ReaderOptions {
  /** Default: all records that the stream still has. */
  readonly from?: StreamProgress;
  /** After how many empty pages in a row the estimate takes an open shard to have been read. Default: 1, which suits Covey. */
  readonly emptyPages?: number;
  readonly signal?: AbortSignal | undefined;
}

/** Its methods reject with ApiError, for example "TrimmedDataAccessException" if records expired before they were read. */
export class StreamReader {
  readonly #api: DynamoApi;
  readonly #arn: string;
  readonly #signal: AbortSignal | undefined;
  readonly #from: StreamProgress;
  readonly #emptyPages: number;
  readonly #startMs = Date.now();
  #shards = new Map<string, Shard>();
  /** The stream's status in each page of the last listing. */
  #statuses: readonly (string | undefined)[] = [undefined];
  #listedAtMs = -Infinity;
  #provenMs: number;

  constructor(api: DynamoApi, arn: string, { from, emptyPages = 1, signal }: ReaderOptions = {}) {
    this.#api = api;
    this.#arn = arn;
    this.#signal = signal;
    this.#from = from ?? { upToMs: this.#startMs - 1, positions: {} };
    this.#emptyPages = emptyPages;
    this.#provenMs = this.#from.provenMs ?? 0;
  }

  get shardCount(): number {
    return this.#shards.size;
  }

  /** Whether the stream may not record every change yet. */
  get isStarting(): boolean {
    return this.#statuses.includes("ENABLING");
  }

  /** Whether the stream has been turned off and read to its end. */
  get hasEnded(): boolean {
    return this.#isOff && this.#readable().length === 0;
  }

  /** Whether the stream has ended, and no change since `from.provenMs` can have been missed or read out of order. */
  get isComplete(): boolean {
    return this.hasEnded && isRetained(this.#provenMs);
  }

  /** Whether more records may be waiting, so that the next round should follow at once. */
  get isBehind(): boolean {
    return this.#readable().some(({ isBehind }) => isBehind);
  }

  /** What the rounds so far have yielded. Valid between two rounds. */
  get progress(): StreamProgress {
    const shards = [...this.#shards.values()];
    if (shards.length === 0) return this.#from;
    return {
      upToMs: Math.max(this.#from.upToMs, this.#earliest("upToMs")),
      provenMs: this.#provenMs,
      positions: Object.fromEntries(
        shards.map(({ id, isDone, position }) => [id, isDone ? "end" : position]),
      ),
    };
  }

  /** Makes the first round start with the next change. Call `list` first. */
  async skipToEnd(): Promise<void> {
    for (const shard of this.#shards.values()) shard.isDone = shard.state !== "open";
    for (const group of groupsOf(this.#readable()))
      await Promise.all(
        group.map(async (shard) => {
          shard.notBefore = (Date.now() - CLOCK_MARGIN_MS) / 1_000;
          shard.emptyPagesLeft = 0;
          shard.iterator = await this.#iterator(shard, { ShardIteratorType: "LATEST" });
        }),
      );
  }

  /** Yields one page, which may be empty, of each shard whose parent has been read to its end; a few pages at a time. */
  async *round(): AsyncGenerator<StreamRecord[][], void> {
    const intervalMs = this.#awaited().length > 0 ? AWAITING_LIST_INTERVAL_MS : LIST_INTERVAL_MS;
    if (performance.now() - this.#listedAtMs >= intervalMs) await this.list();
    const shards = this.#readable();
    let isEmpty = true;
    for (const group of groupsOf(shards)) {
      const pages = await Promise.all(group.map((shard) => this.#read(shard)));
      isEmpty &&= pages.every((page) => page.length === 0);
      yield pages;
    }
    // A shard that closes is followed by new ones, unless the stream was turned off.
    if (shards.length === 0 || shards.some(({ isDone }) => isDone)) await this.list();
    if (shards.length > 0 && isRetained(this.#provenMs))
      this.#provenMs = Math.max(this.#provenMs, this.#earliest("provenMs"));
    if (isEmpty && this.isBehind) await sleep(EMPTY_ROUND_PAUSE_MS, this.#signal);
  }

  /** Finds the shards. A round does so when it is due. A listing may lag, and its pages may be of different ages. */
  async list(): Promise<void> {
    const [shards, statuses, askedAtMs] = [
      new Map<string, Shard>(),
      [] as (string | undefined)[],
      Date.now(),
    ];
    let start: string | undefined;
    do {
      const input = { StreamArn: this.#arn, ExclusiveStartShardId: start };
      const stream = (await this.#api.call("DescribeStream", input, this.#signal)).StreamDescription!;
      for (const { ShardId, ParentShardId, SequenceNumberRange: range } of stream.Shards ?? []) {
        const shard = this.#shards.get(ShardId!) ?? this.#newShard(ShardId!, ParentShardId);
        shard.state = range?.EndingSequenceNumber === undefined ? "open" : "closed";
        shard.listedAtMs = askedAtMs;
        shards.set(shard.id, shard);
      }
      statuses.push(stream.StreamStatus);
      start = stream.LastEvaluatedShardId;
    } while (start !== undefined);
    for (const shard of this.#shards.values()) {
      // Only reading an unfinished shard shows that it is gone.
      if (shards.has(shard.id) || (shard.isDone && askedAtMs - shard.listedAtMs > UNLISTED_MS)) continue;
      shard.state = "unlisted";
      shards.set(shard.id, shard);
    }
    for (const shard of shards.values()) {
      const parent = shards.get(shard.parentId ?? "");
      if (parent === undefined) continue;
      if (parent.state === "open") parent.state = "closed";
      shard.upToMs = Math.max(shard.upToMs, parent.upToMs);
      shard.provenMs = Math.max(shard.provenMs, parent.provenMs);
      // The parent was not listed in time, so its changes come after newer ones.
      if (!parent.isDone && (shard.isDone || shard.position !== undefined)) this.#provenMs = 0;
    }
    for (const shard of shards.values()) if (shard.state === "open") shard.openAtMs = askedAtMs;
    [this.#shards, this.#statuses, this.#listedAtMs] = [shards, statuses, performance.now()];
  }

  get #isOff(): boolean {
    return this.#statuses.every((status) => status === "DISABLED");
  }

  #newShard(id: string, parentId: string | undefined): Shard {
    const saved = this.#from.positions[id];
    return {
      id,
      parentId,
      state: "open",
      listedAtMs: 0,
      openAtMs: 0,
      isDone: saved === "end",
      position: saved === "end" ? undefined : saved,
      emptyPagesLeft: this.#emptyPages,
      isBehind: true,
      upToMs: 0,
      provenMs: 0,
    };
  }

  #readable(): Shard[] {
    return [...this.#shards.values()].filter(
      ({ isDone, parentId = "" }) => !isDone && this.#shards.get(parentId)?.isDone !== false,
    );
  }

  /** Returns the shards that have ended, and stand in for their children until those are listed. */
  #awaited(): Shard[] {
    if (this.#isOff) return [];
    const shards = [...this.#shards.values()];
    const parents = new Set(shards.map(({ parentId }) => parentId));
    return shards.filter(({ id, isDone }) => isDone && !parents.has(id));
  }

  #earliest(time: "upToMs" | "provenMs"): number {
    return Math.min(Date.now(), ...[...this.#readable(), ...this.#awaited()].map((shard) => shard[time]));
  }

  async #read(shard: Shard): Promise<StreamRecord[]> {
    try {
      shard.iterator ??= await this.#resume(shard);
      const askedAtMs = Date.now();
      const request = { ShardIterator: shard.iterator, CoveyFollowsSplits: true };
      const page = await this.#api.call("GetRecords", request, this.#signal);
      const records = page.Records ?? [];
      shard.iterator = page.NextShardIterator ?? undefined;
      this.#advance(shard, records, askedAtMs);
      const { skipsOld, notBefore = 0 } = shard;
      return skipsOld
        ? records.filter(({ dynamodb }) => dynamodb!.ApproximateCreationDateTime! >= notBefore)
        : records;
    } catch (error) {
      await this.#recover(shard, error);
      return [];
    }
  }

  #advance(shard: Shard, records: readonly StreamRecord[], askedAtMs: number): void {
    const last = records.at(-1)?.dynamodb;
    if (last === undefined) shard.emptyPagesLeft = Math.max(shard.emptyPagesLeft - 1, 0);
    else {
      const timeMs = 1_000 * last.ApproximateCreationDateTime!;
      shard.position = { sequenceNumber: last.SequenceNumber!, timeMs };
      shard.provenMs = Math.max(shard.provenMs, timeMs);
      // A record that is newer than the reader is near the shard's end. An older one starts the count again.
      if (shard.emptyPagesLeft > 0) shard.emptyPagesLeft = timeMs >= this.#startMs ? 0 : this.#emptyPages;
    }
    shard.isDone = shard.iterator === undefined;
    if (shard.isDone) shard.provenMs = Math.max(shard.provenMs, shard.openAtMs);
    shard.isBehind = shard.isDone || shard.state !== "open" || shard.emptyPagesLeft > 0 || !isShort(records);
    shard.upToMs = shard.isBehind ? Math.max(shard.upToMs, shard.position?.timeMs ?? 0) : askedAtMs;
  }

  /** Prepares the shard for its next read after an error that loses nothing. Throws any other error. */
  async #recover(shard: Shard, error: unknown): Promise<void> {
    if (hasCode(error, "ResourceNotFoundException")) {
      // DynamoDB deletes a shard whose records have expired. The listing fails if the whole stream is gone.
      await this.list();
      if (shard.state !== "unlisted") throw error;
      if (!this.#hasLostNothing(shard)) throw expired();
      shard.isDone = true;
      return;
    }
    if (hasCode(error, "TrimmedDataAccessException") && this.#hasLostNothing(shard))
      shard.position = undefined;
    else if (!hasCode(error, "ExpiredIteratorException")) throw error;
    // Without a position, asking for the shard's end again would miss changes. Read it from its start instead.
    shard.skipsOld ||= shard.position === undefined;
    shard.iterator = undefined;
    shard.emptyPagesLeft = this.#emptyPages;
    shard.isBehind = true;
  }

  /** Whether only records that are no longer needed can have expired, as in a shard that has been quiet for a day. */
  #hasLostNothing({ position, upToMs }: Shard): boolean {
    return !isRetained(position?.timeMs ?? 0) && isRetained(Math.max(upToMs, this.#from.upToMs));
  }

  #resume(shard: Shard): Promise<string> {
    const SequenceNumber = shard.position?.sequenceNumber;
    if (SequenceNumber !== undefined)
      return this.#iterator(shard, { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber });
    // The server would start at the oldest record that is left, without an error.
    if (!this.#hasLostNothing(shard)) throw expired();
    return this.#iterator(shard, { ShardIteratorType: "TRIM_HORIZON" });
  }

  async #iterator(
    { id }: Shard,
    start: Pick<Input<"GetShardIterator">, "ShardIteratorType" | "SequenceNumber">,
  ): Promise<string> {
    const input = { StreamArn: this.#arn, ShardId: id, ...start };
    return (await this.#api.call("GetShardIterator", input, this.#signal)).ShardIterator!;
  }
}

/** Whether a stream still has all changes since this time. */
export function isRetained(timeMs: number): boolean {
  return Date.now() - timeMs < RETENTION_MS;
}

function expired(): ApiError {
  const message = "The stream keeps changes for 24 hours, and some may have expired before they were read";
  return new ApiError("TrimmedDataAccessException", message, { status: 400 });
}

function groupsOf(shards: readonly Shard[]): Shard[][] {
  const length = Math.ceil(shards.length / SHARD_CONCURRENCY);
  return Array.from({ length }, (_, i) => shards.slice(i * SHARD_CONCURRENCY, (i + 1) * SHARD_CONCURRENCY));
}

function isShort(records: readonly StreamRecord[]): boolean {
  const bytes = records.reduce((sum, { dynamodb }) => sum + (dynamodb?.SizeBytes ?? 0), 0);
  return records.length < BEHIND_RECORDS && bytes < BEHIND_BYTES;
}
