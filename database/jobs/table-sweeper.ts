/**
 * Completes DeleteTable: closes the table in every partition, deletes its rows, and removes its definition. Every step
 * is idempotent and can run on any node, so a sweep interrupted by a crash is simply restarted. Each node polls for
 * deleted tables whose sweep is overdue.
 *
 * Partitions are closed first, so that a late write cannot add a row after the sweep. The name is freed last, so that
 * every partition rejects the old table before a new one exists (F1).
 */
import { forEachBounded } from "../../core/for-each-bounded.js";
import { rangesOfTable } from "../records/derived-key.js";
import { sweepRange } from "../tables/range-sweep.js";
import { tableTask, type Job, type JobContext, type TableTask } from "./runner/job.js";
import { TableCloser } from "./table-closer.js";

const PARTITION_CONCURRENCY = 8;
/** How long after a table's deletion other nodes take over its sweep. */
const TAKE_OVER_MS = 30_000;

export class TableSweeper implements Job<TableTask> {
  readonly name = "table-sweep";
  readonly owner = "anyNode";
  readonly pollMs = 15_000;
  /** Unlimited, because tables that are swept together share the log entries that close them. */
  readonly concurrency = Infinity;
  readonly retry = "backoff";
  readonly #context: JobContext;
  readonly #closer: TableCloser;

  constructor(context: JobContext) {
    this.#context = context;
    this.#closer = new TableCloser(context.partitions);
  }

  find(): readonly TableTask[] {
    const { partitions, tables, clock } = this.#context;
    return tables
      .deleted()
      .filter(({ deletedAtMs }) => clock.wallMs() - deletedAtMs! > TAKE_OVER_MS)
      .map((table) => tableTask(table, partitions));
  }

  async run({ tableId }: TableTask): Promise<void> {
    const { partitions, tables } = this.#context;
    const table = tables.byId(tableId);
    // Nothing to do if another node has finished the sweep, or if an unsafe recovery has undone the deletion.
    if (table?.deletedAtMs === undefined) return;
    const withRows = await this.#closer.close(table.id);
    const ranges = rangesOfTable(table.id, table.derived !== undefined);
    await forEachBounded(withRows, PARTITION_CONCURRENCY, async (partition) => {
      for (const range of ranges) await sweepRange(partitions, partition, range);
    });
    await tables.forget(table);
  }
}
