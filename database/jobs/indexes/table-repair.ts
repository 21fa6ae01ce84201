/**
 * Repairs global indexes (X12). After an unsafe recovery has lost log entries, an index may have rows for items that no
 * longer exist, and may be missing other rows. The weekly scrub runs the same steps.
 *
 *     1. Partitions whose list of derived data was rolled back adopt it again, and drop indexes that were deleted.
 *     2. Fence: wait until everything the sources have fed so far has arrived, and ignore later duplicates of it.
 *     3. Backfill every item whose row is missing or wrong.
 *     4. Send every row that does not match its item to the item's partition, which deletes the row if it is still
 *        wrong.
 *     5. Wait until all these changes have arrived.
 *
 * Items and index rows are compared before anything is rewritten, so correct rows cost no writes.
 */
import type { Step } from "../../../core/background.js";
import { CoveyError } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import type { Position } from "../../../core/position.js";
import { RecordKind } from "../../../core/record-kind.js";
import {
  forEachPartition,
  REPEATABLE,
  type Partitions,
  type PartitionRouter,
} from "../../../replication/partitions.js";
import { decodeBackfillResult, type BackfilledItem } from "../../commands/derived-commands.js";
import { encodeCommand } from "../../commands/write-command.js";
import { addressOfExpiryKey, rangeOfDerived } from "../../records/derived-key.js";
import { rangeOfKind, type KeyRange } from "../../records/record-key.js";
import { derivedListOf } from "../../replica/derived-list.js";
import { adoptEverywhere } from "../../tables/adopt-everywhere.js";
import {
  derivedDataOf,
  FIRST_DERIVED_ID,
  liveExpiry,
  type Expiry,
  type GlobalIndex,
} from "../../tables/derived-data.js";
import { readKeys } from "../../tables/read-keys.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { BackfillPace } from "./backfill-pace.js";
import { IndexCheck, isUnchanged, type Difference } from "./index-check.js";
import { sweepDerivedData, untilDelivered } from "./partition-steps.js";
import type { RepairProgress } from "./repair-progress.js";

const PARTITION_CONCURRENCY = 4;
/** Kept small, because a page's items are read together and each can be up to 400 KB. */
const KEYS_PER_PAGE = 25;
/** Delay before rechecking a difference, which may just be a change in flight to the index. */
const RECHECK_MS = 1_000;

export interface TableRepairOptions {
  readonly partitions: PartitionRouter;
  readonly table: TableDefinition;
  /** Progress carried over from earlier attempts. Steps that they finished are skipped. */
  readonly progress: RepairProgress;
  readonly pause: (delayMs: number) => Promise<void>;
  readonly step: Step;
  /**
   * Called with the number of missing or wrong rows that a scrub has found. Unlike after an unsafe recovery, such rows
   * are unexpected.
   */
  readonly onWrongRows: (index: GlobalIndex, count: number) => void;
}

export class TableRepair {
  readonly #options: TableRepairOptions;

  constructor(options: TableRepairOptions) {
    this.#options = options;
  }

  /** Resolves when the indexes match the items. Rejects with CoveyError if a step fails. */
  async run(): Promise<void> {
    const { partitions, table, progress } = this.#options;
    await adoptEverywhere(partitions, table);
    if (!progress.isScrub) await this.#restore();
    for (const index of indexesOf(table)) {
      // A scrub skips an index that is still being built, since it is expected to be incomplete.
      if (progress.isScrub && index.state === "building") continue;
      await this.#fence(index);
      await this.#forward(index);
      await this.#backward(index);
    }
    for (const [source, position] of progress.sent) await this.#untilDelivered(source, position);
  }

  /**
   * Redoes work that an unsafe recovery may have rolled back. Sweeps the rows of deleted indexes again, and rebuilds
   * the expiry index, which no longer matches the items in a partition that lost the entry adopting it.
   */
  async #restore(): Promise<void> {
    const { table, step } = this.#options;
    const derived = derivedDataOf(table);
    const expiry = liveExpiry(derived);
    // Sweep every id that is not live, including indexes still listed as closing, because the recovery may have undone
    // an earlier sweep.
    const fed = [...derivedListOf(table).numbers].sort((a, b) => a - b);
    await this.#everywhere(async (partition, partitions) => {
      let id = FIRST_DERIVED_ID;
      for (const next of [...fed, derived.lastId + 1]) {
        if (id < next)
          await sweepDerivedData(partitions, partition, { tableId: table.id, id, lastId: next - 1 }, step);
        id = next + 1;
      }
      if (expiry === undefined) return;
      const rows = rangeOfDerived(RecordKind.expiry, table.id, expiry.id);
      await this.#inPages(partitions, "expiries", partition, rows, async (keys) => {
        const items = keys.map((seen) => ({ key: addressOfExpiryKey(seen).itemKey, seen }));
        await this.#backfill(partitions, partition, expiry, items);
      });
      await this.#inPages(
        partitions,
        "expiring",
        partition,
        rangeOfKind(RecordKind.item, table.id),
        async (keys) => {
          await this.#backfill(
            partitions,
            partition,
            expiry,
            keys.map((key) => ({ key })),
          );
        },
      );
    });
  }

  /**
   * Waits until every source has delivered its current outbox, then tells the targets to ignore late duplicates of
   * those changes (X5).
   */
  async #fence(index: GlobalIndex): Promise<void> {
    const { progress } = this.#options;
    const step = progress.step(`fence ${index.id}`, 0);
    if (step.isDone === true) return;
    const positions = await this.#everywhere(async (source, partitions) => {
      const position = await this.#backfill(partitions, source, index, []);
      await this.#untilDelivered(source, position);
      return { source, position };
    });
    const command = encodeCommand({ kind: "fence", positions: [...positions.values()] });
    await this.#everywhere((target, partitions) => partitions.write(target, command, REPEATABLE));
    step.isDone = true;
  }

  async #forward(index: GlobalIndex): Promise<void> {
    const { table } = this.#options;
    const items = rangeOfKind(RecordKind.item, table.id);
    await this.#everywhere((source, partitions) =>
      this.#inPages(partitions, `forward ${index.id}`, source, items, async (keys) => {
        const check = new IndexCheck(partitions, table, index);
        const wrong = await this.#twice(
          partitions,
          keys,
          (some) => check.itemsWithWrongRow(some),
          index,
          () => source,
        );
        await this.#send(
          partitions,
          source,
          index,
          wrong.map((key) => ({ key })),
        );
      }),
    );
  }

  async #backward(index: GlobalIndex): Promise<void> {
    const { table } = this.#options;
    const rows = rangeOfDerived(RecordKind.globalIndex, table.id, index.id);
    await this.#everywhere((target, partitions) =>
      this.#inPages(partitions, `backward ${index.id}`, target, rows, async (keys) => {
        const check = new IndexCheck(partitions, table, index);
        const wrong = await this.#twice(
          partitions,
          keys,
          (some) => check.rowsWithoutItem(some),
          index,
          (key) => check.itemOf(key).source,
        );
        for (const seen of wrong) {
          const { source, key } = check.itemOf(seen);
          await this.#send(partitions, source, index, [{ key, seen }]);
        }
      }),
    );
  }

  /**
   * Runs `find` twice with a delay in between, and returns the keys that differ both times. A scrub also reports a
   * difference as a fault if it is unchanged after the source has delivered its pending outbox rows. `sourceOf` maps a
   * key to the partition that holds its item.
   */
  async #twice(
    partitions: Partitions,
    keys: readonly Uint8Array[],
    find: (keys: readonly Uint8Array[]) => Promise<readonly Difference[]>,
    index: GlobalIndex,
    sourceOf: (key: Uint8Array) => PartitionId,
  ): Promise<readonly Uint8Array[]> {
    const { progress, pause, onWrongRows } = this.#options;
    const first = new Map((await find(keys)).map((difference) => [difference.key, difference]));
    if (first.size === 0) return [];
    await pause(RECHECK_MS);
    const found = [...first.keys()];
    if (progress.isScrub) {
      for (const source of new Set(found.map(sourceOf)))
        await this.#untilDelivered(source, await this.#backfill(partitions, source, index, []));
    }
    const second = await find(found);
    const faults = second.filter((difference) => isUnchanged(first.get(difference.key), difference)).length;
    if (progress.isScrub && faults > 0) onWrongRows(index, faults);
    return second.map(({ key }) => key);
  }

  /** Runs `work` on each page of `range`, resuming after the last page that this step completed. */
  async #inPages(
    partitions: Partitions,
    name: string,
    partition: PartitionId,
    range: KeyRange,
    work: (keys: readonly Uint8Array[]) => Promise<void>,
  ): Promise<void> {
    const { progress, step } = this.#options;
    const cursor = progress.step(name, partition);
    while (cursor.isDone !== true) {
      await step(async () => {
        const keys = await readKeys(partitions, partition, { ...range, after: cursor.after }, KEYS_PER_PAGE);
        await work(keys);
        cursor.after = keys.at(-1);
        cursor.isDone = keys.length < KEYS_PER_PAGE;
      });
    }
  }

  async #send(
    partitions: Partitions,
    source: PartitionId,
    index: GlobalIndex,
    items: readonly BackfilledItem[],
  ): Promise<void> {
    if (items.length === 0) return;
    this.#options.progress.noteSent(source, await this.#backfill(partitions, source, index, items));
  }

  /** Sends `backfill` commands for the items and resolves to the position of the last log entry. */
  async #backfill(
    partitions: Partitions,
    source: PartitionId,
    { id: derivedId }: GlobalIndex | Expiry,
    items: readonly BackfilledItem[],
  ): Promise<Position> {
    const { table, pause } = this.#options;
    const tableId = table.id;
    const pace = new BackfillPace(pause);
    for (let left = items; ;) {
      const page = left.slice(0, pace.size);
      const command = encodeCommand({ kind: "backfill", tableId, derivedId, purpose: "repair", items: page });
      const result = decodeBackfillResult(await partitions.write(source, command, REPEATABLE));
      if (result.kind === "notAdopted")
        throw new CoveyError("ServiceUnavailable", `partition ${source} does not feed the index`);
      if (result.kind === "paused") {
        await pace.refused();
        continue;
      }
      pace.accepted(result.count);
      left = left.slice(result.count);
      if (left.length === 0) return result.position;
    }
  }

  async #untilDelivered(source: PartitionId, position: Position): Promise<void> {
    await untilDelivered(this.#options.partitions.anyDepth, source, position, this.#options.pause);
  }

  async #everywhere<R>(
    work: (partition: PartitionId, partitions: Partitions) => Promise<R>,
  ): Promise<ReadonlyMap<PartitionId, R>> {
    return await forEachPartition(this.#options.partitions, PARTITION_CONCURRENCY, work);
  }
}

export function indexesOf(table: TableDefinition): readonly GlobalIndex[] {
  return derivedDataOf(table).globalIndexes.filter(({ state }) => state !== "closing");
}
