/**
 * Group commit: writes are numbered, and all that have gathered become durable together. Usually one record of the
 * journal does that. When the journal cannot take them, a checkpoint does: it applies all writes to the database and
 * syncs that. A write waits for at most the rest of one sync and one of its own, however many others there are.
 *
 * Invariant (J1): every write before `#unsynced` is durable, in the one group that is being synced, or left to a
 * checkpoint. No record is written before that checkpoint has ended.
 *
 * Source: DeWitt et al., "Implementation Techniques for Main Memory Database Systems", SIGMOD 1984, section 5.2.
 */
import { StoreClosedError, StoreFailedError } from "../errors.js";
import { mutationBytes, type Mutation } from "../store.js";
import type { Journal } from "./journal.js";
import { Rounds } from "./rounds.js";
import { WriteBehind, type BatchTarget } from "./write-behind.js";

/** So many bytes start a checkpoint though no write waits for one: 600 MB of unsynced log made the next syncs crawl. */
const CHECKPOINT_BYTES = 8 * 1024 * 1024;

const DONE = Promise.resolve();

export interface CommitTarget extends BatchTarget {
  /** Removes the previous run's salt from the database. Called once, before `apply`. */
  releaseJournal(): Promise<void>;
  /** Makes everything that was applied before the call durable. One call at a time. */
  sync(): Promise<void>;
}

export interface GroupCommitOptions {
  readonly target: CommitTarget;
  readonly journal: Journal;
  /** New writes are numbered after this. */
  readonly sequence: number;
  /** Called once, when applying or syncing failed. */
  readonly onFailure: (cause: unknown) => void;
}

export class GroupCommit {
  /** Reads go through it. */
  readonly behind: WriteBehind;
  readonly #options: GroupCommitOptions;
  #sequence: number;
  #checkpointed: number;
  #bytesSinceCheckpoint = 0;
  /** The newest writes, in order. */
  #unsynced: (readonly Mutation[])[] = [];
  /** The newest write that was left to a checkpoint. */
  #leftToCheckpoint = 0;
  readonly #syncs = new Rounds(() => this.#sync(), this.fail.bind(this));
  readonly #checkpoints = new Rounds(() => this.#checkpoint(), this.fail.bind(this));
  /** Later writes wait for it too, so that they resolve in order. */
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

  /** The number of the newest write. */
  get sequence(): number {
    return this.#sequence;
  }

  get failed(): boolean {
    return this.#failure !== undefined;
  }

  /** What every call is refused with, once there is something. */
  get refusal(): Error | undefined {
    return this.#failure ?? (this.#closed ? new StoreClosedError() : undefined);
  }

  /** Resolves when reads see the write, when the database has it, or when it and all before it are durable. */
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

  /** Starts a checkpoint that no write waits for. */
  checkpointSoon(): void {
    if (this.#failure === undefined) void this.#checkpoints.next();
  }

  /** Ends the store for ever: all that waits, and all that comes, is rejected. Later calls change nothing. */
  fail(cause: unknown): void {
    if (this.#failure !== undefined) return;
    this.#failure = new StoreFailedError(cause);
    for (const part of [this.#syncs, this.#checkpoints, this.behind]) part.abort(this.#failure);
    this.#options.onFailure(cause);
  }

  /** Refuses new writes. Resolves when all others are settled and, unless the store has failed, checkpointed. */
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
   * In this order, the database never has a salt that the journal lacks (J6). Not before the first write: until then,
   * the next open must still find that the journal was lost.
   */
  async #begin(): Promise<void> {
    const { target, journal } = this.#options;
    this.#hasBegun = true;
    await target.releaseJournal();
    await target.sync();
    await journal.begin();
  }

  /** Keeping the writes for the journal would take memory without bound while a sync stalls. */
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
   * The database drops a damaged end of its log silently. An empty record after the checkpoint turns that loss into a
   * gap in the journal (J8). It always fits, because the checkpoint has freed both halves.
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
