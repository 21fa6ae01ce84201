/**
 * The coordinator's part of synchronous global indexes (X17 to X20). After a write has committed, the coordinator asks
 * the leader of the item's partition to reply once the item's index rows have been delivered. Reads of such an index are
 * strong reads, so they show those rows through any node.
 */
import { within } from "../core/async/within.js";
import type { Clock } from "../core/clock.js";
import { CoveyError } from "../core/errors.js";
import type { PartitionId } from "../core/ids.js";
import {
  type PartitionRouter,
  type ReadOptions,
  followSplits,
  MovedError,
  type Partitions,
} from "../replication/partitions.js";
import { encodeReadRequest } from "./commands/read-request.js";
import { decodeIsDelivered } from "./commands/read-result.js";
import type { Written } from "./commands/write-result.js";
import type { RequestContext } from "./database.js";
import { DELIVERY_WAIT_MS } from "./jobs/feed/delivery-waits.js";
import { addressOfItemKey } from "./records/record-key.js";
import { FIRST_DERIVED_ID } from "./tables/derived-data.js";
import { hasSynchronousIndexes, type IndexMode } from "./tables/indexes-tag.js";
import { isGlobalIndex, type TableDefinition, type TableIndex } from "./tables/table-definition.js";

/** Counts of write requests since the node started. */
export interface IndexWaitCounters {
  /** Requests that waited for their index rows. */
  waits: number;
  /** Waits that timed out. Those requests succeeded, although their index rows may not have arrived. */
  timeouts: number;
}

export class SynchronousIndexes {
  readonly counters: IndexWaitCounters = { waits: 0, timeouts: 0 };
  readonly #partitions: PartitionRouter;
  readonly #clock: Clock;
  readonly #defaultMode: IndexMode;

  constructor(partitions: PartitionRouter, clock: Clock, defaultMode: IndexMode) {
    this.#partitions = partitions;
    this.#clock = clock;
    this.#defaultMode = defaultMode;
  }

  /**
   * Whether a successful write to the table must `wait`. That includes a write that changed no index row, because an
   * earlier write's rows may still be on their way (X18). `written` can reveal an index that this node does not know yet.
   */
  mustWait(table: TableDefinition, written: Written | undefined): boolean {
    if (!hasSynchronousIndexes(table, this.#defaultMode)) return false;
    if (table.derived !== undefined && table.derived.globalIndexes.length > 0) return true;
    return written?.indexUnits.some(({ indexId }) => indexId >= FIRST_DERIVED_ID) === true;
  }

  /** Whether reads of the index must be strong reads (X19). */
  needsStrongReads(table: TableDefinition, index: TableIndex | undefined): boolean {
    return index !== undefined && isGlobalIndex(index) && hasSynchronousIndexes(table, this.#defaultMode);
  }

  /**
   * Resolves when the global indexes reflect every committed write to these items. If that takes longer than
   * DELIVERY_WAIT_MS or half the time left until the request's deadline, it counts a timeout and resolves anyway (X20).
   */
  async wait(
    itemKeys: readonly Uint8Array[],
    { deadlineMs = Infinity, trace, slice }: RequestContext,
  ): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const waitMs = Math.max(0, Math.min(DELIVERY_WAIT_MS, (deadlineMs - nowMs) / 2));
    const options = {
      consistency: "strong",
      atLeader: true,
      deadlineMs: nowMs + waitMs,
      trace,
      slice,
    } as const;
    // A read can outlast its deadline, for example while the leader's disk is slow, so we need a timer of our own.
    const replies = await within(this.#clock, waitMs, () =>
      followSplits(this.#partitions, (now) =>
        Promise.all(
          Array.from(this.#byPartition(now, itemKeys), ([partition, keys]) =>
            this.#isDelivered(now, partition, keys, options),
          ),
        ),
      ),
    );
    this.counters.waits++;
    if (replies === undefined || replies.includes(false)) this.counters.timeouts++;
  }

  async #isDelivered(
    partitions: Partitions,
    partition: PartitionId,
    keys: readonly Uint8Array[],
    options: ReadOptions,
  ): Promise<boolean> {
    try {
      const request = encodeReadRequest({ kind: "delivery", keys });
      return decodeIsDelivered(await partitions.read(partition, request, options));
    } catch (error) {
      // The write has committed, so the client must not get an error.
      if (error instanceof CoveyError && !(error instanceof MovedError)) return false;
      throw error;
    }
  }

  #byPartition({ map }: Partitions, itemKeys: readonly Uint8Array[]): Map<PartitionId, Uint8Array[]> {
    const groups = new Map<PartitionId, Uint8Array[]>();
    for (const key of itemKeys) {
      const partition = map.of(addressOfItemKey(key).token);
      const keys = groups.get(partition);
      if (keys === undefined) groups.set(partition, [key]);
      else keys.push(key);
    }
    return groups;
  }
}
