/** Reads one shard's records. It reads only when a node has reported new ones, and polls only if none can (N7). */
import { backoffMs } from "../core/async/backoff.js";
import { CoveyError } from "../core/errors.js";
import type { ShardGrant } from "../core/subscriptions/leases.js";
import { checkpointAfter, eventOf, type ChangeEvent, type StreamRecordJson } from "./change-event.js";
import type { Task } from "./task.js";

/** For a shard that no node reports on, or that is about to end. */
const POLL_BACKOFF = { minMs: 20, maxMs: 1_000 };
/** For a reported record that has not reached the replica which was asked. */
const LAG_BACKOFF = { minMs: 2, maxMs: 1_000 };
/** Every shard is read this often, in case a report has gone missing. All are read at once, which is cheaper. */
const UNREAD_MS_MAX = 120_000;

export class ShardReader {
  /** All records below this sequence number have been returned. */
  checkpoint: string;
  isEnded = false;
  readonly #task: Task;
  readonly #shardId: string;
  readonly #isWatched: () => boolean;
  #iterator: string | undefined;
  /** The newest record that was reported, if nothing can have been missed since. */
  #head: string | undefined;
  #isDue = true;
  #isClosed = false;
  #emptyReads = 0;
  #wake: () => void = () => undefined;

  constructor(task: Task, { shardId, checkpoint }: ShardGrant, isWatched: () => boolean) {
    this.#task = task;
    this.#shardId = shardId;
    this.checkpoint = checkpoint;
    this.#isWatched = isWatched;
    task.stopping.addEventListener("abort", () => this.#wake());
  }

  /** Reports a new record, or without `sequenceNumber`, that there may be some. */
  onHead(sequenceNumber?: string): void {
    if (sequenceNumber === undefined) this.#head = undefined;
    else if (sequenceNumber > (this.#head ?? "")) this.#head = sequenceNumber;
    if (sequenceNumber !== undefined && sequenceNumber < this.checkpoint) return;
    this.#isDue ||= sequenceNumber === undefined;
    this.#emptyReads = 0;
    this.#wake();
  }

  /** Reports that the shard gets no more records. No head announces its end. */
  onClosed(): void {
    if (!this.#isClosed) this.onHead();
    this.#isClosed = true;
  }

  /** Resolves when the shard should be read, when the task stops, or after `waitMsMax`. */
  async untilDue(waitMsMax: number): Promise<void> {
    const { clock, stopping } = this.#task;
    const waitMs = Math.min(waitMsMax, this.#pauseMs());
    if (waitMs <= 0 || stopping.aborted) return;
    await new Promise<void>((resolve) => {
      const cancel = clock.after(waitMs, resolve);
      this.#wake = () => (cancel(), resolve());
    });
  }

  /** Rejects with CoveyError, which is TrimmedDataAccessException if records after the checkpoint have expired. */
  async read(limit: number): Promise<ChangeEvent[]> {
    const { cluster, assignment } = this.#task;
    this.#isDue = false;
    const request = { Limit: limit, CoveyFollowsSplits: true };
    let page: { readonly Records: readonly StreamRecordJson[]; readonly NextShardIterator?: string };
    try {
      this.#iterator ??= await this.#newIterator();
      page = await cluster.request("GetRecords", { ...request, ShardIterator: this.#iterator });
    } catch (error) {
      if (!(error instanceof CoveyError) || error.code !== "ExpiredIteratorException") throw error;
      this.#iterator = await this.#newIterator();
      page = await cluster.request("GetRecords", { ...request, ShardIterator: this.#iterator });
    }
    const last = page.Records.at(-1);
    this.#iterator = page.NextShardIterator;
    this.isEnded = page.NextShardIterator === undefined;
    this.#emptyReads = last === undefined ? this.#emptyReads + 1 : 0;
    if (last !== undefined) this.checkpoint = checkpointAfter(last);
    this.#isDue ||= last !== undefined && this.#head === undefined;
    return page.Records.map((record) => eventOf(record, assignment.streamArn));
  }

  #pauseMs(): number {
    const isBehind = this.#head !== undefined && this.#head >= this.checkpoint;
    if (this.#isDue || (isBehind && this.#emptyReads === 0)) return 0;
    if (isBehind) return backoffMs(LAG_BACKOFF, this.#emptyReads - 1);
    if (this.#isClosed || !this.#isWatched()) return backoffMs(POLL_BACKOFF, this.#emptyReads);
    return UNREAD_MS_MAX - (this.#task.clock.wallMs() % UNREAD_MS_MAX);
  }

  async #newIterator(): Promise<string> {
    const { ShardIterator } = await this.#task.cluster.request<{ ShardIterator: string }>(
      "GetShardIterator",
      {
        StreamArn: this.#task.assignment.streamArn,
        ShardId: this.#shardId,
        ShardIteratorType: "AT_SEQUENCE_NUMBER",
        SequenceNumber: this.checkpoint,
      },
    );
    return ShardIterator;
  }
}
