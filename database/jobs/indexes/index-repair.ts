/** Schedules index repairs (table-repair.ts): after an unsafe recovery, and as a weekly scrub. */
import type { Epoch } from "../../../core/ids.js";
import { derivedDataOf } from "../../tables/derived-data.js";
import { statusForJobs, type TableDefinition } from "../../tables/table-definition.js";
import {
  tableTask,
  type Attempt,
  type Job,
  type JobContext,
  type JobHandle,
  type TableTask,
} from "../runner/job.js";
import { RepairProgress } from "./repair-progress.js";
import { indexesOf, TableRepair } from "./table-repair.js";

const SCRUB_INTERVAL_MS = 7 * 24 * 60 * 60 * 1_000;

export interface IndexRepairOptions extends JobContext {
  /** Returns the epoch of the latest unsafe recovery of any partition, or 0 if there has been none. */
  readonly lastRecovery: () => Epoch;
}

export class IndexRepair implements Job<TableTask> {
  readonly name = "index-repair";
  readonly owner = "firstReplica";
  readonly pollMs = 15_000;
  readonly concurrency = 2;
  readonly retry = "backoff";
  readonly #options: IndexRepairOptions;
  /** Progress of running or failed repairs, keyed by table id. */
  readonly #progress = new Map<number, RepairProgress>();
  #runner: JobHandle<TableTask> | undefined;
  #wrongRows = 0;

  constructor(options: IndexRepairOptions) {
    this.#options = options;
  }

  /** Number of missing or wrong global index rows that scrubs on this node have repaired. */
  get wrongRows(): number {
    return this.#wrongRows;
  }

  listen(runner: JobHandle<TableTask>): () => void {
    this.#runner = runner;
    return () => (this.#runner = undefined);
  }

  /**
   * Returns true if the table needs a repair after an unsafe recovery, and in that case queues the repair on this node.
   */
  repairIfNeeded(table: TableDefinition): boolean {
    const isNeeded = this.#needsRepair(table);
    if (isNeeded) this.#runner?.enqueue(tableTask(table, this.#options.partitions));
    return isNeeded;
  }

  find(): readonly TableTask[] {
    const { partitions, tables } = this.#options;
    return tables
      .all()
      .filter((table) => this.#isOutstanding(table))
      .map((table) => tableTask(table, partitions));
  }

  async run({ tableId }: TableTask, attempt: Attempt): Promise<void> {
    // Another node may have repaired the table already.
    const table = this.#options.tables.byId(tableId);
    if (table !== undefined && this.#isOutstanding(table)) await this.repair(tableId, attempt);
  }

  /**
   * Resolves once the table's indexes match its items. Rejects with CoveyError if the repair cannot finish right now.
   */
  async repair(tableId: number, attempt: Attempt): Promise<void> {
    const { partitions, tables, clock, logger, lastRecovery } = this.#options;
    const table = tables.byId(tableId);
    if (table === undefined || table.deletedAtMs !== undefined) return;
    const epoch = lastRecovery();
    await new TableRepair({
      partitions,
      table,
      progress: this.#progressOf(table, epoch, !this.#needsRepair(table)),
      pause: attempt.pause,
      step: attempt.step,
      onWrongRows: (index, rows) => {
        this.#wrongRows += rows;
        logger.error(
          { table: table.name, index: index.name, rows },
          "scrub found incorrect rows in a global index",
        );
      },
    }).run();
    const isSame = (now: TableDefinition): boolean =>
      derivedDataOf(now).revision === derivedDataOf(table).revision;
    const changed = await tables.change(table.name, ({ table: now }) => {
      if (now.id !== table.id || now.deletedAtMs !== undefined || !isSame(now)) return now;
      const derived = derivedDataOf(now);
      const repaired = Math.max(epoch, derived.repaired ?? 0);
      return { ...now, derived: { ...derived, repaired, repairedAtMs: clock.wallMs() } };
    });
    // Run again if the table's indexes changed during the repair, because an index that this node did not know about
    // may have lost rows too. Completed steps are skipped.
    if (changed.table.id === tableId && !isSame(changed.table)) return await this.repair(tableId, attempt);
    this.#progress.delete(tableId);
  }

  /**
   * Returns true if the table's derived data may be wrong because it has not been repaired since the last unsafe
   * recovery.
   */
  #needsRepair(table: TableDefinition): boolean {
    const { repaired = 0 } = derivedDataOf(table);
    return table.derived !== undefined && repaired < this.#options.lastRecovery();
  }

  #isOutstanding(table: TableDefinition): boolean {
    if (statusForJobs(table) !== "ACTIVE") return false;
    if (this.#needsRepair(table)) return true;
    const { repairedAtMs = table.createdAtMs } = derivedDataOf(table);
    // A time far in the future comes from a clock that was ahead.
    const ageMs = Math.abs(this.#options.clock.wallMs() - repairedAtMs);
    return indexesOf(table).length > 0 && ageMs > SCRUB_INTERVAL_MS;
  }

  #progressOf(table: TableDefinition, epoch: Epoch, isScrub: boolean): RepairProgress {
    const cause = `${epoch} ${derivedDataOf(table).repairedAtMs}`;
    let progress = this.#progress.get(table.id);
    if (progress?.cause !== cause || progress.isScrub !== isScrub)
      this.#progress.set(table.id, (progress = new RepairProgress(cause, isScrub)));
    return progress;
  }
}
