/**
 * Completes DeleteTable: closes the table in every partition, releases its name, and deletes its rows. Every step is
 * idempotent and can run on any node, so a sweep interrupted by a crash is simply restarted. Each node polls for deleted
 * tables whose sweep is overdue.
 *
 * Partitions are closed first, so that a late write cannot add a row after the sweep, and so that every partition
 * rejects the old table before a new one serves requests under its name (F1). Before even that, the table's backups
 * are completed (B11).
 */
import { Semaphore } from "../../core/async/semaphore.js";
import type { TokenRange } from "../../core/partition-map.js";
import { forEachPartition } from "../../replication/partitions.js";
import { rangesOfTable } from "../records/derived-key.js";
import { rangeOfTableLock } from "../records/table-lock.js";
import { sweepRanges } from "../tables/range-sweep.js";
import type { DeletedTable } from "../tables/table-definition.js";
import type { BackupJobContext } from "./backup/backup-task.js";
import { finishLastBackups } from "./backup/last-backups.js";
import { tableTask, type Attempt, type Job, type TableTask } from "./runner/job.js";
import type { TableChanges } from "./table-changes.js";
import { TableCloser } from "./table-closer.js";

const PARTITION_CONCURRENCY = 8;
/** For all tables together. Thousands of scans at once take gigabytes of the store's memory. */
const SWEEP_CONCURRENCY = 16;
/** How long after a table's deletion other nodes take over its sweep. They also do if the deletion time is this far in the future. */
const TAKE_OVER_MS = 30_000;

interface SweepTask extends TableTask {
  readonly table: DeletedTable;
}

export class TableSweeper implements Job<SweepTask> {
  readonly name = "table-sweep";
  readonly owner = "anyNode";
  readonly pollMs = 15_000;
  /** Unlimited, because tables that are swept together share the log entries that close them. */
  readonly concurrency = Infinity;
  readonly retry = "backoff";
  readonly #context: BackupJobContext;
  readonly #changes: TableChanges;
  readonly #closer: TableCloser;
  readonly #sweeps = new Semaphore(SWEEP_CONCURRENCY);

  constructor(context: BackupJobContext, changes: TableChanges) {
    this.#context = context;
    this.#changes = changes;
    this.#closer = new TableCloser(context.partitions);
  }

  find(): readonly SweepTask[] {
    const { tables, clock } = this.#context;
    return tables
      .deleted()
      .filter(({ deletedAtMs }) => Math.abs(clock.wallMs() - deletedAtMs) > TAKE_OVER_MS)
      .map((table) => this.taskFor(table));
  }

  taskFor(table: DeletedTable): SweepTask {
    return { ...tableTask(table, this.#context.partitions), table };
  }

  async run({ table }: SweepTask, attempt: Attempt): Promise<void> {
    const { partitions, tables } = this.#context;
    // Nothing to do if another node has finished the sweep, or if an unsafe recovery has undone the deletion.
    if (!tables.awaitsSweep(table)) return;
    const withRows = await this.#changes.track(table.name, this.#close(table, attempt));
    if (withRows.length === 0) return;
    // The lock comes last, because it must outlast the items (F2).
    const ranges = [...rangesOfTable(table.id, table.hasDerivedData), rangeOfTableLock(table.id)];
    await forEachPartition(partitions, PARTITION_CONCURRENCY, async (partition, now) => {
      const { firstToken } = now.map.rangeOf(partition);
      if (withRows.some((tokens) => tokens.firstToken <= firstToken && firstToken <= tokens.lastToken))
        await this.#sweeps.take(() => sweepRanges(now, partition, ranges, attempt.step));
    });
    await tables.forget(table);
  }

  /** Closes the table and releases its name. Resolves to the tokens of the partitions that may still have its rows. */
  async #close(table: DeletedTable, attempt: Attempt): Promise<TokenRange[]> {
    await finishLastBackups(this.#context, table.id, attempt);
    if (!this.#context.tables.awaitsSweep(table)) return [];
    const withRows = await this.#closer.close(table.id);
    await this.#context.tables.release(table, { hasRows: withRows.length > 0 });
    return withRows;
  }
}
