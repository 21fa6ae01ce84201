/**
 * Group commit. Writes are numbered, and all pending writes become durable together, usually in one journal record. If
 * they do not fit in the journal, a checkpoint is used instead, which applies all writes to the database and syncs it.
 * A write waits for at most the sync in progress plus its own, no matter how many other writes there are.
 *
 * Invariant (J1): every write before `#unsynced` is either durable, in the group being synced, or deferred to a
 * checkpoint. No record is written until that checkpoint has finished.
 *
 * Source: DeWitt et al., "Implementation Techniques for Main Memory Database Systems", SIGMOD 1984, section 5.2.
 */
import { StoreClosedError, StoreFailedError } from "../errors.js";
import { mutationBytes, type Mutation } from "../store.js";
import type { Journal } from "./journal.js";
import { Rounds } from "./rounds.js";
import { WriteBehind, type BatchTarget } from "./write-behind.js";

/**
 * Start a checkpoint after this many bytes, even if no write is waiting for one. Letting 600 MB of unsynced log build
 * up made later syncs very slow.
 */
const CHECKPOINT_BYTES = 8 * 1024 * 1024;

const DONE = Promise.resolve();

export interface CommitTarget extends BatchTarget {
  /**
   * Removes the previous run's journal salt from the database, so that the old journal records are no longer replayed.
   * Called once, before `apply`.
   */
  releaseJournal(): Promise<void>;
  /** Makes all previously applied writes durable. Calls must not overlap. */
  sync(): Promise<void>;
}

export interface GroupCommitOptions {
  readonly target: CommitTarget;
  readonly journal: Journal;
  /** New writes are numbered starting after this value. */
  readonly sequence: number;
  /** Called once if an apply or sync fails. */
  readonly onFailure: (cause: unknown) => void;
}

export class GroupCommit {
  /** Reads must go through this buffer to see pending writes. */
  readonly behind: WriteBehind;
  readonly #options: GroupCommitOptions;
  #sequence: number;
  #checkpointed: number;
  #bytesSinceCheckpoint = 0;
  /** Writes that have not been passed to a sync yet, in order. */
  #unsynced: (readonly Mutation[])[] = [];
  /** Sequence number of the latest write that was deferred to a checkpoint. */
  #leftToCheckpoint = 0;
  readonly #syncs = new Rounds(() => this.#sync(), this.fail.bind(this));
  readonly #checkpoints = new Rounds(() => this.#checkpoint(), this.fail.bind(this));
  /** Resolves when the last backlog has been flushed. Later writes wait for it too, so that writes resolve in order. */
  #backPressure = DONE;
  #hasBegun = false;
  #closed = false;
  #failure: StoreFailedError | undefined;

  constructor(options: GroupCommitOptions) {
    this.#options = options;
    this.#sequence = options.sequence;
    this.#checkpointed = options.sequence;
    const target = { reader: options.target.reader, apply: this.#apply.bind(this) };
    this.behind = new WriteBehind(target, (cause) => this.fail(cause));
  }

  /** Sequence number of the latest write. */
  get sequence(): number {
    return this.#sequence;
  }

  get failed(): boolean {
    return this.#failure !== undefined;
  }

  /** The error to reject calls with once the store has failed or closed. Undefined until then. */
  get refusal(): Error | undefined {
    return this.#failure ?? (this.#closed ? new StoreClosedError() : undefined);
  }

  /**
   * Submits a write. Depending on `until`, resolves when it is visible to reads, applied to the database, or durable
   * along with all earlier writes.
   */
  write(mutations: readonly Mutation[], until: "visible" | "applied" | "durable"): Promise<void> {
    const refusal = this.refusal;
    if (refusal !== undefined) return Promise.reject(refusal);
    const bytes = mutationBytes(mutations);
    this.behind.add(mutations, ++this.#sequence, bytes);
    this.#unsynced.push(mutations);
    this.#bytesSinceCheckpoint += bytes;
    if (this.#bytesSinceCheckpoint > CHECKPOINT_BYTES) this.#leaveToCheckpoint();
    if (until === "durable") return this.#syncs.next();
    if (until === "applied") return this.behind.flush();
    if (this.behind.isBacklogged) this.#backPressure = this.behind.flush();
    return this.#backPressure;
  }

  /** Starts a checkpoint in the background. */
  checkpointSoon(): void {
    if (this.#failure === undefined) void this.#checkpoints.next();
  }

  /** Fails the store permanently, rejecting all pending and future calls. Idempotent. */
  fail(cause: unknown): void {
    if (this.#failure !== undefined) return;
    this.#failure = new StoreFailedError(cause);
    for (const part of [this.#syncs, this.#checkpoints, this.behind]) part.abort(this.#failure);
    this.#options.onFailure(cause);
  }

  /**
   * Rejects new writes. Resolves when all pending writes have settled and, unless the store has failed, been
   * checkpointed.
   */
  async close(): Promise<void> {
    this.#closed = true;
    this.checkpointSoon();
    for (const part of [this.#syncs, this.#checkpoints, this.behind]) await part.idle();
  }

  async #apply(mutations: readonly Mutation[], sequence: number): Promise<void> {
    if (!this.#hasBegun) await this.#begin();
    await this.#options.target.apply(mutations, sequence);
  }

  /**
   * Starts this run's journal. The old salt is removed and synced first, so that the database never refers to a salt
   * that the journal lacks (J6). This runs only on the first write, so that until then a reopen can still detect a lost
   * journal.
   */
  async #begin(): Promise<void> {
    const { target, journal } = this.#options;
    this.#hasBegun = true;
    await target.releaseJournal();
    await target.sync();
    await journal.begin();
  }

  /**
   * Defers the pending writes to a checkpoint. Keeping them for the journal would use unbounded memory while a sync is
   * stalled.
   */
  #leaveToCheckpoint(): void {
    this.#unsynced = [];
    this.#leftToCheckpoint = this.#sequence;
    this.checkpointSoon();
  }

  #sync(): Promise<void> {
    if (this.#leftToCheckpoint > this.#checkpointed) return this.#syncByCheckpoint();
    const { journal } = this.#options;
    const writes = this.#unsynced;
    this.#unsynced = [];
    const appended = journal.append({ first: this.#sequence - writes.length + 1, writes });
    if (journal.needsCheckpoint && this.#checkpoints.isIdle) this.checkpointSoon();
    return appended ?? this.#syncByCheckpoint();
  }

  /**
   * Makes the writes durable with a checkpoint, then appends an empty record. The database silently drops a damaged log
   * tail, and the empty record makes that loss show up as a gap in the journal (J8). The record always fits, because
   * the checkpoint has freed both halves.
   */
  async #syncByCheckpoint(): Promise<void> {
    await this.#checkpoints.next();
    await this.#options.journal.append({ first: this.#checkpointed + 1, writes: [] });
  }

  async #checkpoint(): Promise<void> {
    const sequence = this.#sequence;
    if (sequence === this.#checkpointed) return;
    this.#bytesSinceCheckpoint = 0;
    await this.behind.flush();
    await this.#options.target.sync();
    this.#checkpointed = sequence;
    this.#options.journal.checkpointed(sequence);
    const newer = this.#sequence - sequence;
    this.#unsynced.splice(0, Math.max(0, this.#unsynced.length - newer));
  }
}
