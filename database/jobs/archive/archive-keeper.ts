/**
 * Opens and ends archives and makes their bases. The node that received the request starts at once. The table's first
 * replica does the rest, and takes over work that has stalled.
 */
import type { Archiver } from "../../backup/archive/archiver.js";
import type { BackupServices } from "../../backup/backup-services.js";
import {
  tableTask,
  type Attempt,
  type Job,
  type JobContext,
  type JobHandle,
  type TableTask,
} from "../runner/job.js";

export class ArchiveKeeper implements Job<TableTask> {
  readonly name = "archive";
  readonly owner = "firstReplica";
  readonly pollMs = 5_000;
  readonly concurrency = 2;
  readonly retry = "backoff";
  readonly #context: JobContext;
  readonly #archiver: Archiver;
  /** The progress of each table at the previous poll, by table id. */
  #progress = new Map<number, string>();

  constructor(context: JobContext & { readonly backup: BackupServices }) {
    this.#context = context;
    this.#archiver = context.backup.archiver;
  }

  listen(runner: JobHandle<TableTask>): () => void {
    this.#archiver.resume((tableId) => runner.runNow(this.#taskFor(tableId)));
    return () => this.#archiver.stop();
  }

  find(): readonly TableTask[] {
    const before = this.#progress;
    this.#progress = new Map(
      this.#archiver.tablesWithWork().map((id) => [id, this.#archiver.progressOf(id)]),
    );
    const stalled = [...this.#progress].filter(([id, progress]) => before.get(id) === progress);
    return stalled.map(([id]) => this.#taskFor(id));
  }

  async run({ tableId }: TableTask, { signal }: Attempt): Promise<void> {
    await this.#archiver.work(tableId, signal);
  }

  #taskFor(id: number): TableTask {
    const { tables, partitions } = this.#context;
    return tableTask(tables.byId(id) ?? { id, name: "(deleted)" }, partitions);
  }
}
