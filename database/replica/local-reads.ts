/**
 * Fast paths for a coordinator that holds a replica of the partition. They skip encoding the result. An eventual read
 * tries the cache immediately, and a strong one after its barrier (R43).
 */
import { CoveyError, isTransient } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { CachedPartitions } from "../../replication/local-partitions.js";
import type { CachedView, ViewRead } from "../../replication/machine.js";
import {
  type PartitionRouter,
  type Partitions,
  type ReadOptions,
  followSplits,
} from "../../replication/partitions.js";
import { encodeReadRequest, type GetRequest, type PageRequest } from "../commands/read-request.js";
import { decodeFoundItems, decodePage, type FoundItem, type Page } from "../commands/read-result.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { readCachedItems, readStoredItems, type ItemsRequest } from "./item-read.js";
import { readCachedPage, readPage } from "./page-read.js";

/** Sentinel for a result that was read locally and not encoded. */
const READ_HERE = new Uint8Array(0);

type FoundItems = readonly (FoundItem | undefined)[];

/** Builds the response for a page. The page's bytes may belong to the cache, so the response must be a copy. */
type Respond = (page: Page) => Uint8Array;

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

  /**
   * Serves a read that this node's replica need not wait for: immediately from the cache, or else from the store. Any
   * other read is left to `otherwise`. Throws or rejects with CoveyError.
   */
  itemsHere(
    partition: PartitionId,
    request: ItemsRequest,
    options: ReadOptions,
    otherwise: () => Promise<FoundItems>,
  ): FoundItems | Promise<FoundItems> {
    const slice = this.#sliceOf(options);
    const found = this.#fromCache(
      partition,
      options,
      (cached) =>
        readCachedItems(request, cached, this.#tables, slice) ??
        cached.readStored((view) => readStoredItems(request, view, this.#tables, slice, false), otherwise),
    );
    return found ?? otherwise();
  }

  /** Reads items from any eligible replica; see `readStoredItems`. Throws the same errors as `Partitions.read`. */
  async items(
    partitions: Partitions,
    partition: PartitionId,
    request: GetRequest,
    options: ReadOptions,
  ): Promise<readonly (FoundItem | undefined)[]> {
    let items: readonly (FoundItem | undefined)[] | undefined;
    const readHere: ViewRead = async (view, slice, cached) => {
      items =
        readCachedItems(request, cached, this.#tables, slice) ??
        (await readStoredItems(request, view, this.#tables, slice, false));
      return READ_HERE;
    };
    const result = await partitions.read(partition, encodeReadRequest(request), { readHere, ...options });
    return result === READ_HERE ? items! : decodeFoundItems(result);
  }

  /**
   * If the cache can serve the page immediately, passes it to `respond` and returns the result; otherwise returns
   * undefined.
   */
  cachedPage(
    partition: PartitionId,
    request: PageRequest,
    options: ReadOptions,
    respond: Respond,
  ): Uint8Array | undefined {
    return this.#fromCache(partition, options, (view) =>
      this.#lendPage(request, view, this.#sliceOf(options), respond),
    );
  }

  /**
   * Reads a page of the rows with one token from any eligible replica, and resolves to the result of `respond`. That
   * is called again in the rare case that a split overtakes the read. Throws the same errors as `Partitions.read`.
   */
  async page(
    token: number,
    request: PageRequest,
    options: ReadOptions,
    respond: Respond,
  ): Promise<Uint8Array> {
    let response: Uint8Array | undefined;
    let page: Page | undefined;
    const readHere: ViewRead = async (view, slice, cached) => {
      response =
        options.consistency === "strong" ? this.#lendPage(request, cached, slice, respond) : undefined;
      if (response === undefined) page = await readPage(request, view, this.#tables, slice);
      return READ_HERE;
    };
    const result = await followSplits(this.#partitions, (now) =>
      now.read(now.map.of(token), encodeReadRequest(request), { readHere, ...options }),
    );
    return result === READ_HERE ? (response ?? respond(page!)) : respond(decodePage(result));
  }

  #lendPage(
    request: PageRequest,
    view: CachedView,
    slice: TimeSlice,
    respond: Respond,
  ): Uint8Array | undefined {
    return view.lend(() => {
      const page = readCachedPage(request, view, this.#tables, slice);
      return page && respond(page);
    });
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
