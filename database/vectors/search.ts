/**
 * The coordinator's part of a search. It asks the partitions for candidates (V6), and reads their rows in the order of their bounds
 * until no other row can be among the nearest (V7). This is the multi-step search of Seidl and Kriegel, "Optimal Multi-Step
 * k-Nearest Neighbor Search" (1998), section 3, in batches.
 */
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError, validationError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { reached } from "../../core/reached.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { MEBIBYTE } from "../../replication/message-limits.js";
import type { Partitions, ReadOptions } from "../../replication/partitions.js";
import { decodeCandidates, rowKeyOf, type Candidate } from "../commands/candidates-request.js";
import { NO_CLAUSES, type Clauses } from "../commands/clauses.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { decodeFoundItems } from "../commands/read-result.js";
import { evaluateCondition, type BoundCondition } from "../expressions/expressions.js";
import type { VectorIndex } from "../tables/derived-data.js";
import { decodeVectorRow, distanceBetween, type VectorRow } from "./distance.js";
import type { VectorCache } from "./vector-cache.js";

const PARTITION_CONCURRENCY = 64;
/** A partition first returns twice its share of `topK`, plus this many. */
const SPARE_CANDIDATES = 8;
const CANDIDATES_GROWTH = 8;
/** Beyond either limit, the replicas score the rows instead of sending them. */
const ROWS_MAX = 2_048;
const ROWS_BYTES_MAX = 32 * MEBIBYTE;
const BATCH_BYTES_MAX = 4 * MEBIBYTE;
const RESULT_BYTES_MAX = 16 * MEBIBYTE;
/** The admission cost of one request to a partition, in bytes read (V13). */
const PARTITION_WORK_BYTES = 4_096;
/** A replica gets this part of the remaining time, so that its reply can still say why it failed. */
const SCAN_TIME_PART = 0.8;
const DEFAULT_TIMEOUT_MS = 5_000;

export interface SearchPlan {
  readonly index: VectorIndex;
  /** The key prefix of the rows. */
  readonly group: Uint8Array;
  /** The token of the `HASH` value. Without one, all partitions are searched. */
  readonly token: number | undefined;
  readonly query: Float32Array;
  readonly topK: number;
  readonly condition: BoundCondition | undefined;
  /** The condition in the form that is sent to replicas. */
  readonly clauses: Clauses;
  /** Returns the JSON of the item that the client gets for a row. */
  readonly show: (row: VectorRow) => Uint8Array;
  readonly options: ReadOptions;
  /** The caller's own slice, in which rows are scored. */
  readonly slice: TimeSlice;
  readonly shouldStop: (() => boolean) | undefined;
  /** The search adds its work here, even if it fails. */
  readonly work: { readBytes: number };
}

export interface Neighbor {
  readonly distance: number;
  readonly key: string;
  readonly json: Uint8Array;
}

/** Stands for the candidates that a partition has not returned. `count` is how many to ask it for next. */
interface Remainder {
  readonly bound: number;
  readonly count: number;
}

type Pending = { readonly partition: PartitionId; readonly next: Candidate | Remainder };

export class Search {
  /** The nearest comes first. */
  readonly neighbors: Neighbor[] = [];
  /** The DynamoDB size of the rows that were read. */
  readSize = 0;
  readonly #plan: SearchPlan;
  readonly #partitions: Partitions;
  readonly #clock: Clock;
  readonly #vectors: VectorCache;
  readonly #deadlineMs: number;
  readonly #pending: Pending[] = [];
  /** The keys of the rows that were read. */
  readonly #read = new Set<string>();
  #readBytes = 0;
  #isExact = false;

  constructor(
    plan: SearchPlan,
    partitions: Partitions,
    { clock, vectors }: { clock: Clock; vectors: VectorCache },
  ) {
    this.#plan = plan;
    this.#partitions = partitions;
    this.#clock = clock;
    this.#vectors = vectors;
    this.#deadlineMs = plan.options.deadlineMs ?? clock.monotonicMs() + DEFAULT_TIMEOUT_MS;
  }

  /** Rejects with CoveyError if any partition does not reply (V8), and with MovedError after a split. */
  async run(): Promise<this> {
    const { token, topK } = this.#plan;
    const { map } = this.#partitions;
    const asked = token === undefined ? map.all : [map.of(token)];
    const count = Math.floor((2 * topK) / asked.length) + SPARE_CANDIDATES;
    await forEachBounded(asked, PARTITION_CONCURRENCY, (partition) => this.#ask(partition, count));
    for (;;) {
      this.#pending.sort((a, b) => a.next.bound - b.next.bound);
      if (!this.#mayWin(this.#pending[0]?.next)) return this;
      if (this.#plan.shouldStop?.() === true) throw this.#outOfTime();
      if (this.#isAtLimit) await this.#askExactly();
      else await this.#readBatch();
    }
  }

  async #askExactly(): Promise<void> {
    this.#isExact = true;
    this.#vectors.counters.exactSearches++;
    const open = this.#pending.splice(0).filter(({ next }) => this.#mayWin(next));
    const partitions = [...new Set(open.map(({ partition }) => partition))];
    await forEachBounded(partitions, PARTITION_CONCURRENCY, (partition) =>
      this.#ask(partition, this.#plan.topK),
    );
  }

  async #readBatch(): Promise<void> {
    const { rows, remainders } = this.#takeBatch();
    await forEachBounded([...rows], PARTITION_CONCURRENCY, ([partition, keys]) =>
      this.#readRows(partition, keys),
    );
    await forEachBounded([...remainders], PARTITION_CONCURRENCY, async ([partition, remainder]) => {
      if (!this.#mayWin(remainder)) return;
      reached("a search asks a partition for more candidates");
      await this.#ask(partition, remainder.count);
    });
  }

  #mayWin(next: { readonly bound: number } | undefined): boolean {
    return next !== undefined && next.bound < (this.neighbors[this.#plan.topK - 1]?.distance ?? Infinity);
  }

  get #isAtLimit(): boolean {
    return !this.#isExact && (this.#read.size >= ROWS_MAX || this.#readBytes >= ROWS_BYTES_MAX);
  }

  /** Batches start at `topK` rows and then double the total read, to keep the number of rounds low. */
  #takeBatch(): { rows: Map<PartitionId, string[]>; remainders: Map<PartitionId, Remainder> } {
    const rows = new Map<PartitionId, string[]>();
    const remainders = new Map<PartitionId, Remainder>();
    const rowsEnd = this.#read.size + Math.max(this.#plan.topK, this.#read.size);
    const bytesEnd = this.#readBytes + BATCH_BYTES_MAX;
    let taken = 0;
    for (const { partition, next } of this.#pending) {
      if (!this.#mayWin(next) || this.#read.size >= rowsEnd || this.#readBytes >= bytesEnd || this.#isAtLimit)
        break;
      taken++;
      if ("count" in next) remainders.set(partition, next);
      else if (!this.#read.has(next.key)) {
        this.#read.add(next.key);
        this.#readBytes += next.rowBytes;
        if (!rows.has(partition)) rows.set(partition, []);
        rows.get(partition)!.push(next.key);
      }
    }
    this.#pending.splice(0, taken);
    return { rows, remainders };
  }

  async #ask(partition: PartitionId, count: number): Promise<void> {
    const { group, query, clauses, options, work } = this.#plan;
    const timeoutMs = Math.max(
      0,
      Math.floor((this.#deadlineMs - this.#clock.monotonicMs()) * SCAN_TIME_PART),
    );
    const mayRedirect = options.consistency === "eventual";
    const request = encodeReadRequest({
      kind: "candidates",
      group,
      query,
      count,
      timeoutMs,
      mayRedirect,
      isExact: this.#isExact,
      clauses,
    });
    work.readBytes += Math.max(PARTITION_WORK_BYTES, request.length);
    const { isComplete, workBytes, candidates } = decodeCandidates(
      await this.#partitions.read(partition, request, options),
    );
    work.readBytes += workBytes;
    if (!isComplete) throw this.#outOfTime();
    for (const next of candidates) this.#pending.push({ partition, next });
    if (count === 0 || candidates.length < count) return;
    const more = Math.min(CANDIDATES_GROWTH * count, ROWS_MAX + SPARE_CANDIDATES);
    this.#pending.push({ partition, next: { bound: candidates.at(-1)!.bound, count: more } });
  }

  #outOfTime(): CoveyError {
    const why = this.#isExact
      ? "too many vectors are almost equally near"
      : "the index is still loading, does not fit in vectorMemory, or its nodes are overloaded";
    return new CoveyError(
      "ServiceUnavailable",
      `The search of ${this.#plan.index.name} ran out of time: ${why}`,
    );
  }

  async #readRows(partition: PartitionId, names: readonly string[]): Promise<void> {
    const { group, options, work } = this.#plan;
    const keys = names.map((name) => rowKeyOf(group, name));
    const request = encodeReadRequest({ kind: "get", keys, clauses: NO_CLAUSES });
    const rows = decodeFoundItems(await this.#partitions.read(partition, request, options));
    for (const [i, row] of rows.entries()) {
      if (row === undefined) continue;
      this.readSize += row.size;
      work.readBytes += row.json.length;
      await this.#plan.slice.run(() => this.#score(names[i]!, row.json));
    }
    // A missing row may mean that the whole index was deleted, so check that it still exists.
    if (rows.includes(undefined)) await this.#ask(partition, 0);
    if (rows.length < names.length) await this.#readRows(partition, names.slice(rows.length));
  }

  #score(key: string, json: Uint8Array): void {
    const { index, query, condition, topK, show } = this.#plan;
    const { neighbors } = this;
    const row = decodeVectorRow(index, json);
    // The row may have changed since it was scanned.
    if (condition !== undefined && !evaluateCondition(condition, row.item)) return;
    const distance = distanceBetween(index.vector.distance, query, row.floats);
    const rank =
      1 +
      neighbors.findLastIndex(
        (one) => one.distance < distance || (one.distance === distance && one.key < key),
      );
    if (rank === topK) return;
    neighbors.splice(rank, 0, { distance, key, json: show(row) });
    neighbors.splice(topK);
    if (neighbors.reduce((sum, one) => sum + one.json.length, 0) > RESULT_BYTES_MAX)
      throw validationError("The search results exceed 16 MB; use a ProjectionExpression or a lower TopK");
  }
}
