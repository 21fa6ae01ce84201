/**
 * Repairs global indexes (X12). After an unsafe recovery a partition's log has lost entries: indexes may have rows of items that
 * are gone, and may lack rows that nobody keeps any more. The same steps are also a scrub, every week.
 *
 *     1. Partitions whose list of attachments went back adopt it again, and forget what the table has no more.
 *     2. Fence: whatever the sources have fed up to now has arrived, and later copies of it are ignored.
 *     3. Every item whose row is missing or wrong is filled.
 *     4. Every row that its item does not have is sent to the item's partition, whose log decides.
 *     5. All of that has arrived.
 *
 * Both sides are read first, so a correct index costs no writes.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch, PartitionId } from "../../core/ids.js";
import type { Position } from "../../core/position.js";
import type { Random } from "../../core/random.js";
import { RecordKind } from "../../core/record-kind.js";
import { REPEATABLE, type Partitions } from "../../replication/partitions.js";
import { decodeFillResult, type FilledItem } from "../commands/attachment-commands.js";
import { encodeCommand } from "../commands/write-command.js";
import { addressOfExpiryKey, rangeOfAttachment } from "../records/attachment-key.js";
import { rangeOfKind, type KeyRange } from "../records/record-key.js";
import {
  attachmentsOf,
  FIRST_ATTACHMENT,
  numbersOf,
  openAttachments,
  type Expiry,
  type GlobalIndex,
} from "../tables/attachments.js";
import { readKeys } from "../tables/read-keys.js";
import type { TableCatalog } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { FillPace } from "./fill-pace.js";
import { IndexCheck, isUnchanged, type Difference } from "./index-check.js";
import { adoptEverywhere, forEachPartition, sweepAttachments, untilArrived } from "./partition-steps.js";
import { RepairProgress } from "./repair-progress.js";
import { TableChores } from "./table-chores.js";

const TABLES_AT_ONCE = 2;
const PARTITIONS_AT_ONCE = 4;
/** The items of a page are read at once, and each may have 400 KB. */
const KEYS_PER_PAGE = 25;
/** After each page, so that clients' requests come first. */
const PAGE_PAUSE_MS = 5;
const SCRUB_PAGE_PAUSE_MS = 50;
const SCRUB_INTERVAL_MS = 7 * 24 * 60 * 60 * 1_000;
/** A change may be on its way to the index: what differs is looked at again after this long. */
const SECOND_LOOK_MS = 1_000;

export interface MenderOptions {
  readonly partitions: Partitions;
  readonly tables: TableCatalog;
  readonly clock: Clock;
  readonly random: Random;
  /** The epoch of the last unsafe recovery of any partition; 0: there was none. */
  readonly lastRecovery: () => Epoch;
  /** Whether this node looks after what belongs to a partition. */
  readonly isResponsible: (partition: PartitionId) => boolean;
  /** So many rows of an index were missing or wrong although no log had lost anything; they are put right. */
  readonly onFault: (table: TableDefinition, index: GlobalIndex, count: number) => void;
}

interface Compared {
  readonly isScrub: boolean;
  readonly table: TableDefinition;
  readonly index: GlobalIndex;
  /** The partition of the item that a key is about. */
  readonly sourceOf: (key: Uint8Array) => PartitionId;
}

export class IndexMender {
  readonly #options: MenderOptions;
  readonly #chores: TableChores;
  /** By table: of repairs that are under way or have failed. */
  readonly #progress = new Map<number, RepairProgress>();

  constructor(options: MenderOptions) {
    this.#options = options;
    this.#chores = new TableChores({
      ...options,
      tablesAtOnce: TABLES_AT_ONCE,
      work: async (tableId) => {
        // Another node may have been quicker.
        const table = options.tables.byId(tableId);
        if (table !== undefined && this.#isDue(table)) await this.repair(tableId);
      },
      find: () => Promise.resolve(this.#findDue()),
    });
  }

  start(): void {
    this.#chores.start();
  }

  async stop(): Promise<void> {
    await this.#chores.stop();
  }

  /** Repairs a table soon if it needs that, unless that is under way. */
  begin(tableId: number): void {
    this.#chores.enqueue(tableId);
  }

  /** Whether what partitions have of the table's attachments may be wrong since a log has lost its end. */
  needsRepair(table: TableDefinition): boolean {
    const { repaired = 0 } = attachmentsOf(table);
    return table.attachments !== undefined && repaired < this.#options.lastRecovery();
  }

  /** Resolves when the table's indexes are what its items say. Rejects with CoveyError when it cannot be done now. */
  async repair(tableId: number): Promise<void> {
    const { partitions, tables, clock, lastRecovery } = this.#options;
    const table = tables.byId(tableId);
    if (table === undefined || table.deletedAtMs !== undefined) return;
    const epoch = lastRecovery();
    const isScrub = !this.needsRepair(table);
    const progress = this.#progressOf(table, epoch, isScrub);
    await adoptEverywhere(partitions, table);
    if (!isScrub) await this.#restore(table, progress);
    for (const index of indexesOf(table)) {
      // Nothing is wrong with what is not there yet.
      if (isScrub && index.state === "filling") continue;
      await this.#fence(table, index, progress);
      await this.#forward(table, index, progress);
      await this.#backward(table, index, progress);
    }
    for (const [source, position] of progress.sent) await this.#untilArrived(source, position);
    const isSame = (now: TableDefinition): boolean =>
      attachmentsOf(now).revision === attachmentsOf(table).revision;
    const changed = await tables.change(table.name, ({ table: now }) => {
      if (now.id !== table.id || now.deletedAtMs !== undefined || !isSame(now)) return now;
      const attachments = attachmentsOf(now);
      const repaired = Math.max(epoch, attachments.repaired ?? 0);
      return { ...now, attachments: { ...attachments, repaired, repairedAtMs: clock.wallMs() } };
    });
    // An index that this node had not heard of may have lost rows as well. What is done is not done again.
    if (changed.table.id === tableId && !isSame(changed.table)) return await this.repair(tableId);
    this.#progress.delete(tableId);
  }

  #progressOf(table: TableDefinition, epoch: Epoch, isScrub: boolean): RepairProgress {
    const cause = `${epoch} ${attachmentsOf(table).repairedAtMs}`;
    let progress = this.#progress.get(table.id);
    if (progress?.cause !== cause || progress.isScrub !== isScrub)
      this.#progress.set(table.id, (progress = new RepairProgress(cause, isScrub)));
    return progress;
  }

  #findDue(): readonly number[] {
    const { partitions, tables, isResponsible } = this.#options;
    const found = tables.all().filter((table) => this.#isDue(table));
    return found.map(({ id }) => id).filter((id) => isResponsible(id % partitions.partitionCount));
  }

  #isDue(table: TableDefinition): boolean {
    if (table.deletedAtMs !== undefined) return false;
    if (this.needsRepair(table)) return true;
    const { repairedAtMs = table.createdAtMs } = attachmentsOf(table);
    return indexesOf(table).length > 0 && this.#options.clock.wallMs() - repairedAtMs > SCRUB_INTERVAL_MS;
  }

  /**
   * With the end of its log, a partition may have lost that it had swept an attachment, or that it feeds one: then it has rows
   * that nobody knows any more, and its expiry index is not that of its items.
   */
  async #restore(table: TableDefinition, progress: RepairProgress): Promise<void> {
    const { partitions } = this.#options;
    const attachments = attachmentsOf(table);
    const open = openAttachments(attachments);
    const { expiry } = open;
    // A sweep by the keeper may have been before the recovery, even of what the table still has as closing.
    const fed = [...numbersOf(open)].sort((a, b) => a - b);
    await this.#everywhere(async (partition) => {
      let id = FIRST_ATTACHMENT;
      for (const next of [...fed, attachments.lastId + 1]) {
        if (id < next)
          await sweepAttachments(partitions, partition, { tableId: table.id, id, lastId: next - 1 });
        id = next + 1;
      }
      if (expiry === undefined) return;
      const rows = rangeOfAttachment(RecordKind.expiry, table.id, expiry.id);
      const inPages = this.#inPages.bind(this, progress);
      await inPages("expiries", partition, rows, async (keys) => {
        const items = keys.map((seen) => ({ key: addressOfExpiryKey(seen).itemKey, seen }));
        await this.#fill(partition, table, expiry, items);
      });
      await inPages("expiring", partition, rangeOfKind(RecordKind.item, table.id), async (keys) => {
        await this.#fill(
          partition,
          table,
          expiry,
          keys.map((key) => ({ key })),
        );
      });
    });
  }

  /** What a source has put into its outbox before this is at its targets, and they ignore it from now on (X5). */
  async #fence(table: TableDefinition, index: GlobalIndex, progress: RepairProgress): Promise<void> {
    const { partitions } = this.#options;
    const step = progress.step(`fence ${index.id}`, 0);
    if (step.isDone === true) return;
    const positions = await this.#everywhere(async (source) => {
      const position = await this.#fill(source, table, index, []);
      await this.#untilArrived(source, position);
      return { source, position };
    });
    const command = encodeCommand({ kind: "fence", positions });
    await this.#everywhere((target) => partitions.write(target, command, REPEATABLE));
    step.isDone = true;
  }

  async #forward(table: TableDefinition, index: GlobalIndex, progress: RepairProgress): Promise<void> {
    const check = new IndexCheck(this.#options.partitions, table, index);
    const items = rangeOfKind(RecordKind.item, table.id);
    await this.#everywhere((source) =>
      this.#inPages(progress, `forward ${index.id}`, source, items, async (keys) => {
        const wrong = await this.#twice(keys, (some) => check.itemsWithWrongRow(some), {
          isScrub: progress.isScrub,
          table,
          index,
          sourceOf: () => source,
        });
        await this.#send(
          source,
          { table, index, progress },
          wrong.map((key) => ({ key })),
        );
      }),
    );
  }

  async #backward(table: TableDefinition, index: GlobalIndex, progress: RepairProgress): Promise<void> {
    const check = new IndexCheck(this.#options.partitions, table, index);
    const rows = rangeOfAttachment(RecordKind.globalIndex, table.id, index.id);
    await this.#everywhere((target) =>
      this.#inPages(progress, `backward ${index.id}`, target, rows, async (keys) => {
        const wrong = await this.#twice(keys, (some) => check.rowsWithoutItem(some), {
          isScrub: progress.isScrub,
          table,
          index,
          sourceOf: (key) => check.itemOf(key).source,
        });
        for (const seen of wrong) {
          const { source, key } = check.itemOf(seen);
          await this.#send(source, { table, index, progress }, [{ key, seen }]);
        }
      }),
    );
  }

  /**
   * Those of `keys` that `find` finds now and a little later. A scrub counts faults: what has not changed in between, although
   * all that its source had to feed at the first look has arrived.
   */
  async #twice(
    keys: readonly Uint8Array[],
    find: (keys: readonly Uint8Array[]) => Promise<readonly Difference[]>,
    { isScrub, table, index, sourceOf }: Compared,
  ): Promise<readonly Uint8Array[]> {
    const first = new Map((await find(keys)).map((difference) => [difference.key, difference]));
    if (first.size === 0) return [];
    await this.#chores.pause(SECOND_LOOK_MS);
    const found = [...first.keys()];
    if (isScrub) {
      for (const source of new Set(found.map(sourceOf)))
        await this.#untilArrived(source, await this.#fill(source, table, index, []));
    }
    const second = await find(found);
    const faults = second.filter((difference) => isUnchanged(first.get(difference.key), difference)).length;
    if (isScrub && faults > 0) this.#options.onFault(table, index, faults);
    return second.map(({ key }) => key);
  }

  /** Goes on after the last page of that step that was done. */
  async #inPages(
    progress: RepairProgress,
    name: string,
    partition: PartitionId,
    range: KeyRange,
    work: (keys: readonly Uint8Array[]) => Promise<void>,
  ): Promise<void> {
    const step = progress.step(name, partition);
    while (step.isDone !== true) {
      const from = { ...range, after: step.after };
      const keys = await readKeys(this.#options.partitions, partition, from, KEYS_PER_PAGE);
      await work(keys);
      step.after = keys.at(-1);
      step.isDone = keys.length < KEYS_PER_PAGE;
      if (!step.isDone) await this.#chores.pause(progress.isScrub ? SCRUB_PAGE_PAUSE_MS : PAGE_PAUSE_MS);
    }
  }

  async #send(
    source: PartitionId,
    repair: {
      readonly table: TableDefinition;
      readonly index: GlobalIndex;
      readonly progress: RepairProgress;
    },
    items: readonly FilledItem[],
  ): Promise<void> {
    if (items.length === 0) return;
    repair.progress.noteSent(source, await this.#fill(source, repair.table, repair.index, items));
  }

  /** Resolves to the position of the last entry that it took. */
  async #fill(
    source: PartitionId,
    { id: tableId }: TableDefinition,
    { id: attachmentId }: GlobalIndex | Expiry,
    items: readonly FilledItem[],
  ): Promise<Position> {
    const pace = new FillPace((delayMs) => this.#chores.pause(delayMs));
    for (let left = items; ;) {
      const page = left.slice(0, pace.size);
      const command = encodeCommand({ kind: "fill", tableId, attachmentId, purpose: "repair", items: page });
      const result = decodeFillResult(await this.#options.partitions.write(source, command, REPEATABLE));
      if (result.kind === "notAdopted")
        throw new CoveyError("ServiceUnavailable", `partition ${source} does not feed the index`);
      if (result.kind === "paused") {
        await pace.refused();
        continue;
      }
      pace.filled(result.count);
      left = left.slice(result.count);
      if (left.length === 0) return result.position;
    }
  }

  async #untilArrived(source: PartitionId, position: Position): Promise<void> {
    await untilArrived(this.#options.partitions, source, position, (delayMs) => this.#chores.pause(delayMs));
  }

  async #everywhere<R>(work: (partition: PartitionId) => Promise<R>): Promise<R[]> {
    return await forEachPartition(this.#options.partitions, PARTITIONS_AT_ONCE, work);
  }
}

function indexesOf(table: TableDefinition): readonly GlobalIndex[] {
  return openAttachments(attachmentsOf(table)).globalIndexes;
}
