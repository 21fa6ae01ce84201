/** A replica's part of a search: it scans one group, and returns the keys of the rows that may be nearest (V6). */
import { within } from "../../core/async/within.js";
import { bytesToMapKey } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { reached } from "../../core/reached.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { PartitionView } from "../../replication/machine.js";
import { rowKeyOf, type Candidates, type CandidatesRequest } from "../commands/candidates-request.js";
import { bindTrusted } from "../commands/clauses.js";
import { indexOfGlobalIndexKey } from "../records/derived-key.js";
import { statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { refuseDeletedSource } from "../replica/page-read.js";
import { filtersOf, vectorIndexesOf, type VectorIndex } from "../tables/derived-data.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { BestCandidates } from "./best-candidates.js";
import { PAGE_BYTES } from "./code-memory.js";
import { distanceBetween } from "./distance.js";
import { compileFilter, encodeFilterValues, type Filter } from "./filter.js";
import { BATCH_ROWS, type GroupRow, type GroupSource } from "./group-rows.js";
import type { Group } from "./group.js";
import type { VectorCache } from "./vector-cache.js";

/** How long a search waits for a load before it tries another replica (V11). */
const LOAD_WAIT_MS = 100;
/** Admission charges one byte read for this many bytes of scanned codes (V13). */
const CODE_BYTES_PER_WORK = 64;

export interface CandidateServices {
  readonly tables: TableLookup;
  readonly clock: Clock;
  readonly vectors: VectorCache;
}

/** Returns the vector index that a row key or a group's prefix belongs to, if this node knows it. */
export function vectorIndexAt(tables: TableLookup, key: Uint8Array): VectorIndex | undefined {
  const table = tables.byId(tableIdOfItemKey(key));
  return table && vectorIndexesOf(table).find(({ id }) => id === indexOfGlobalIndexKey(key));
}

/**
 * The group's memory counts against the principal of `slice` (V10). Rejects with CoveyError if the index was deleted, or if another replica
 * should serve the read.
 */
export async function readCandidates(
  request: CandidatesRequest,
  view: PartitionView,
  services: CandidateServices,
  slice: TimeSlice,
): Promise<Candidates> {
  const { group: prefix } = request;
  const index = vectorIndexAt(services.tables, prefix);
  const result = index && (await new GroupScan(request, { view, index, prefix, slice }, services).run());
  // This read throws if the store has failed, so we never serve a search from memory alone (M5).
  refuseDeletedSource({ gte: prefix }, await view.get(statisticsKey(tableIdOfItemKey(prefix))));
  if (result !== undefined) return result;
  throw new CoveyError("ServiceUnavailable", "this node has not learned of the index yet");
}

class GroupScan {
  readonly #request: CandidatesRequest;
  readonly #source: GroupSource;
  readonly #clock: Clock;
  readonly #vectors: VectorCache;
  readonly #deadlineMs: number;
  #filter: Filter | undefined;
  #workBytes = 0;

  constructor(request: CandidatesRequest, source: GroupSource, { clock, vectors }: CandidateServices) {
    this.#request = request;
    this.#source = source;
    this.#clock = clock;
    this.#vectors = vectors;
    this.#deadlineMs = clock.monotonicMs() + request.timeoutMs;
  }

  async run(): Promise<Candidates> {
    const { count, clauses } = this.#request;
    if (count === 0) return { isComplete: true, workBytes: 0, candidates: [] };
    if (clauses.condition !== undefined)
      this.#filter = await this.#source.slice.run(() =>
        compileFilter(
          filtersOf(this.#source.index),
          bindTrusted(clauses, "SearchConditionExpression").condition!.root!,
        ),
      );
    while (!this.#isLate) {
      const best = new BestCandidates(count);
      const group = this.#vectors.forSearch(this.#source);
      if (await (group === undefined ? this.#scanRows(best) : this.#scanCodes(group, best)))
        return { isComplete: true, workBytes: Math.ceil(this.#workBytes), candidates: best.list };
    }
    return { isComplete: false, workBytes: Math.ceil(this.#workBytes), candidates: [] };
  }

  get #isLate(): boolean {
    return this.#clock.monotonicMs() >= this.#deadlineMs;
  }

  /** Resolves to false if the time ran out or the group was dropped. */
  async #scanCodes(group: Group, best: BestCandidates): Promise<boolean> {
    const { lastChange } = group;
    if (group.isBehind(lastChange)) await this.#awaitCodes(group, lastChange);
    if (group.isBehind(lastChange)) return false;
    const { slice } = this.#source;
    const { codes } = group;
    if (codes === undefined) return !group.isDropped;
    const found = this.#request.isExact ? new BestCandidates(Infinity) : best;
    const scan = codes.scanner(this.#request.query, this.#filter, found);
    const pages = codes.pages.values();
    for (;;) {
      while (slice.isUsedUp) {
        await slice.nextTurn();
        if (this.#isLate) return false;
      }
      // A page may be freed during a pause, so we take the next one only now.
      const page = pages.next().value;
      if (page === undefined) return !group.isDropped;
      slice.measure(() => scan(page));
      this.#workBytes += PAGE_BYTES / CODE_BYTES_PER_WORK;
      if (found !== best && !(await this.#refine(found, best))) return false;
    }
  }

  /** Moves the candidates from `found` to `best`, with their exact distances. Resolves to false if the time ran out. */
  async #refine(found: BestCandidates, best: BestCandidates): Promise<boolean> {
    while (found.list.length > 0 && !this.#isLate) {
      const keys = found.list.splice(0, BATCH_ROWS).map(({ key }) => rowKeyOf(this.#source.prefix, key));
      await this.#vectors.rows.get(this.#source, keys, (row) => this.#score(row, best));
    }
    found.limit = best.limit;
    return !this.#isLate;
  }

  async #awaitCodes(group: Group, change: number): Promise<void> {
    const catchUp = async (): Promise<true> => {
      while (group.isBehind(change) && !this.#isLate) {
        const readBytes = await group.advance(this.#source);
        this.#workBytes += readBytes;
      }
      return true;
    };
    if (!group.isLoading || !this.#request.mayRedirect) return void (await catchUp());
    // The load goes on after the wait. If it fails then, the next search or the job repeats the batch and gets the error.
    if (await within(this.#clock, LOAD_WAIT_MS, catchUp)) return;
    reached("a search leaves a replica that is loading");
    throw new CoveyError("ServiceUnavailable", "this replica is still loading the vector index");
  }

  /** Serves a group that does not fit in memory, with exact distances as bounds (V10). Resolves to false if the time ran out. */
  async #scanRows(best: BestCandidates): Promise<boolean> {
    reached("a search reads the rows of a group that does not fit");
    let from: Uint8Array | undefined = this.#source.prefix;
    while (from !== undefined && !this.#isLate)
      from = await this.#vectors.rows.scan(this.#source, from, (row) => this.#score(row, best));
    return from === undefined;
  }

  #score({ key, item, floats, rowBytes }: GroupRow, best: BestCandidates): void {
    const { index } = this.#source;
    this.#workBytes += rowBytes;
    if (this.#filter?.(encodeFilterValues(filtersOf(index), item), 0) === false) return;
    const bound = distanceBetween(index.vector.distance, this.#request.query, floats);
    if (bound < best.limit) best.add({ bound, rowBytes, key: bytesToMapKey(key) });
  }
}
