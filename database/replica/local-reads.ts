/** Fast paths for a coordinator that holds a replica of the partition. They skip encoding the request and result. */
import { CoveyError, isTransient } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { CachedPartitions } from "../../replication/local-partitions.js";
import type { CachedView, ViewRead } from "../../replication/machine.js";
import { type PartitionRouter, type ReadOptions, followSplits } from "../../replication/partitions.js";
import { encodeReadRequest, type GetRequest, type PageRequest } from "../commands/read-request.js";
import { decodePage, type FoundItem, type Page } from "../commands/read-result.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { readCachedItems } from "./item-read.js";
import { readCachedPage, readPage } from "./page-read.js";

/** Sentinel result for a page that was read locally and not encoded. */
const READ_HERE = new Uint8Array(0);

export class LocalReads {
  readonly #partitions: PartitionRouter;
  readonly #local: CachedPartitions;
  readonly #tables: TableLookup;
  readonly #sliceOf: (options: ReadOptions) => TimeSlice;

  constructor(
    partitions: PartitionRouter,
    local: CachedPartitions,
    tables: TableLookup,
    sliceOf: (options: ReadOptions) => TimeSlice,
  ) {
    this.#sliceOf = sliceOf;
    this.#partitions = partitions;
    this.#local = local;
    this.#tables = tables;
  }

  /** Returns the items if the cache can serve them immediately, or undefined otherwise. */
  cachedItems(
    partition: PartitionId,
    request: Pick<GetRequest, "keys" | "clauses">,
    options: ReadOptions,
  ): readonly (FoundItem | undefined)[] | undefined {
    return this.#fromCache(partition, options, (view) =>
      readCachedItems(request, view, this.#tables, this.#sliceOf(options)),
    );
  }

  /**
   * If the cache can serve the page immediately, passes it to `respond` and returns the result; otherwise returns
   * undefined. The page's bytes belong to the cache, so `respond` must return a copy.
   */
  cachedPage(
    partition: PartitionId,
    request: PageRequest,
    options: ReadOptions,
    respond: (page: Page) => Uint8Array,
  ): Uint8Array | undefined {
    return this.#fromCache(partition, options, (view) =>
      view.lend(() => {
        const page = readCachedPage(request, view, this.#tables, this.#sliceOf(options));
        return page && respond(page);
      }),
    );
  }

  /** Reads a page of the rows with one token from any eligible replica. Throws the same errors as `Partitions.read`. */
  async page(token: number, request: PageRequest, options: ReadOptions): Promise<Page> {
    let page: Page | undefined;
    const readHere: ViewRead = async (view, slice) => {
      page = await readPage(request, view, this.#tables, slice);
      return READ_HERE;
    };
    const result = await followSplits(this.#partitions, (now) =>
      now.read(now.map.of(token), encodeReadRequest(request), { readHere, ...options }),
    );
    return result === READ_HERE ? page! : decodePage(result);
  }

  #fromCache<T>(partition: PartitionId, options: ReadOptions, read: (view: CachedView) => T): T | undefined {
    const view = this.#local.cachedView(partition, options);
    try {
      return view && read(view);
    } catch (error) {
      // This node lacks an encryption key. Fall back to the normal read, which tries other replicas (E8).
      if (error instanceof CoveyError && isTransient(error)) return undefined;
      throw error;
    }
  }
}
