/** Deletes the objects in the backup bucket that nothing needs any more (B13). */
import type { BackupServices } from "../../backup/backup-services.js";
import type { Attempt, Job, Task } from "../runner/job.js";

export class ArchiveGarbage implements Job {
  readonly name = "archive-garbage";
  readonly owner = "firstReplica";
  readonly pollMs: number;
  readonly concurrency = 1;
  readonly retry = "nextPoll";
  readonly #backup: BackupServices;

  constructor({ backup }: { readonly backup: BackupServices }) {
    this.#backup = backup;
    this.pollMs = backup.tuning.garbagePollMs;
  }

  find(): readonly Task[] {
    const { archives } = this.#backup;
    return archives.hasOpen || archives.ended().length > 0 ? [{ id: "store", partition: 0 }] : [];
  }

  async run(_task: Task, { signal }: Attempt): Promise<void> {
    await this.#backup.garbage.collect(signal);
  }
}
