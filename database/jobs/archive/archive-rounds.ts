/**
 * Decides when a round is due: after five seconds if there is something to store, and otherwise after a minute. The first
 * replica of partition 0 runs it. Any other node does so five seconds later.
 */
import type { BackupServices } from "../../backup/backup-services.js";
import type { Job, JobContext, Task } from "../runner/job.js";

/** A round then waits for the next whole second, so rounds end five seconds apart. */
const BUSY_MS = 4_000;
const IDLE_MS = 60_000;
const TAKE_OVER_MS = 5_000;

export class ArchiveRounds implements Job {
  readonly name = "archive-round";
  readonly owner = "firstReplica";
  readonly pollMs = 500;
  readonly jitter = false;
  readonly concurrency = 1;
  readonly retry = "backoff";
  readonly #context: JobContext;
  readonly #backup: BackupServices;
  /** When this node first saw the last round's end, on the monotonic clock, and the catalog's state at that time. */
  #seen = { end: -1, atMs: 0, catalog: "" };

  constructor(context: JobContext & { readonly backup: BackupServices }) {
    this.#context = context;
    this.#backup = context.backup;
  }

  find(): readonly Task[] {
    const lateMs = this.#lateMs();
    return lateMs < 0 ? [] : [{ id: "round", partition: 0, isOverdue: lateMs >= TAKE_OVER_MS }];
  }

  async run(): Promise<void> {
    const { rounds } = this.#backup.archiver;
    if (this.#lateMs() >= 0) await rounds.run();
    else if (rounds.isHeadMissing) await rounds.storeHead();
  }

  /** Returns for how long a round has been due. The result is negative if none is. */
  #lateMs(): number {
    const { archives, archiver, changes, catalog } = this.#backup;
    if (!archives.hasOpen) return -1;
    const { end, isBusy } = archives.round;
    const nowMs = this.#context.clock.monotonicMs();
    if (end !== this.#seen.end) this.#seen = { end, atMs: nowMs, catalog: catalog.state };
    const sinceMs = nowMs - this.#seen.atMs;
    if (sinceMs < BUSY_MS) return -1;
    const hasNews = isBusy || changes.latestChangeSecond() >= end || catalog.state !== this.#seen.catalog;
    const isAwaited = archiver.rounds.isRequested || archives.isRoundAwaited();
    return sinceMs - (hasNews || isAwaited ? BUSY_MS : IDLE_MS);
  }
}
