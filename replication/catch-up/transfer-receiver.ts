/**
 * The receiving side of a transfer (R18). It checks that a snapshot includes everything this replica has accepted (R16),
 * and replaces the replica's data with it. catch-up.ts chooses the source and requests the chunks.
 */
import { BALLOT_NONE, sameBallot, type Ballot } from "../../core/ballot.js";
import { compareBytes } from "../../core/bytes.js";
import { groupName } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import { nextInteger } from "../../core/random.js";
import { reached } from "../../core/reached.js";
import { votersOf } from "../../ring/configuration.js";
import { StoreCorruptError } from "../../storage/errors.js";
import type { Mutation, Row } from "../../storage/store.js";
import { FailedAssertion } from "../consensus/assertion.js";
import { EMPTY_LOG } from "../consensus/messages.js";
import type { NodeContext } from "../context/node-context.js";
import { readLocks } from "../log/locks.js";
import type { OperationTable } from "../log/operation-table.js";
import type { RangeRecord } from "../log/range-record.js";
import {
  APPLIED_KEY,
  compareEnds,
  encodeApplied,
  INSTALLING_KEY,
  isCorrupt,
  LOG_END,
  LOG_START,
  STATE_RANGES,
  type Applied,
} from "../log/records.js";
import { readRange, restoreOperations } from "../log/restore.js";
import type { Promised, TransferChunk } from "../messages.js";
import type { TransferredReplica } from "./transfer-source.js";
import { isUrgent, transferStep } from "./urgency.js";

/**
 * If peers keep offering snapshots that lack entries we accepted, we wait this long and then ask a peer to start a new
 * ballot.
 */
const SHORT_MS = 3_000;
/** If this many snapshots in a row are unreadable after we install them, we treat the whole store as corrupt. */
const UNREADABLE_COPIES_MAX = 3;

const NOTHING: Applied = { index: 0, ballot: BALLOT_NONE };

export interface ReceivingReplica extends TransferredReplica {
  readonly operations: OperationTable;
  readonly recovery: {
    beginTransfer(): void;
    finishTransfer(applied: Applied, locks: readonly Row[], range: RangeRecord): void;
  };
}

interface Installing {
  /** The last entry that the snapshot includes. */
  readonly applied: Applied;
  lastKey: Uint8Array | undefined;
  /** Total size of the rows received so far. */
  bytes: number;
}

export class TransferReceiver {
  readonly #context: NodeContext;
  readonly #replica: ReceivingReplica;
  readonly #closing: AbortSignal;
  #transferWanted = false;
  /**
   * The last log position that this replica may have acknowledged before it lost its data. Entries up to here may have
   * been committed with its vote.
   */
  #accepted: Applied = NOTHING;
  /** When we first received a snapshot that lacked entries we had accepted, or undefined if that has not happened. */
  #shortSinceMs: number | undefined;
  #installing: Installing | undefined;
  #unreadableCopies = 0;

  constructor(options: { context: NodeContext; replica: ReceivingReplica; closing: AbortSignal }) {
    this.#context = options.context;
    this.#replica = options.replica;
    this.#closing = options.closing;
  }

  get isTransferWanted(): boolean {
    return this.#transferWanted;
  }

  /** Whether we are waiting for a newer snapshot because the last one lacked entries that we had accepted. */
  get needsNewerSnapshot(): boolean {
    return this.#shortSinceMs !== undefined;
  }

  /** The last key received by the current transfer, if any. */
  get lastKey(): Uint8Array | undefined {
    return this.#installing?.lastKey;
  }

  /** Bytes of rows received by the current transfer, or 0 if none is running. */
  get transferredBytes(): number {
    return this.#installing?.bytes ?? 0;
  }

  /**
   * Records that this replica needs a transfer, which `CatchUp` then requests. The snapshot must include everything that
   * the replica may have accepted. Otherwise it would vote as if it had never accepted the rest (R16).
   */
  needTransfer(accepted: Applied = NOTHING): void {
    this.#transferWanted = true;
    if (compareEnds(accepted, this.#accepted) > 0) this.#accepted = accepted;
  }

  /**
   * The end of this replica's log, or of the log it lost if that one was further ahead. The index is Infinity while the
   * lost log's end is unknown.
   */
  get acceptedEnd(): Applied {
    const { lastIndex: index, lastBallot: ballot } = this.#replica.consensus;
    return compareEnds({ index, ballot }, this.#accepted) > 0 ? { index, ballot } : this.#accepted;
  }

  /**
   * Lowers the position that a snapshot must reach to `end`, once it is known that no later entry was committed with
   * this replica's vote (see voter-state-query.ts).
   */
  acceptedAtMost(end: Applied): void {
    if (compareEnds(end, this.#accepted) < 0) this.#accepted = end;
  }

  /**
   * Handles a peer's reply to the Prepare from `#requestNewBallot` by asking a voter to take over. If the peer has
   * promised its own ballot, it is the leader and will not start a new one, so we ask a follower instead. The follower
   * is picked at random because some followers may have lost their vote too.
   */
  refused(from: NodeId, { ballot, promised, partition, epoch }: Promised): void {
    if (this.#shortSinceMs === undefined || !sameBallot(ballot, this.#queryBallot)) return;
    const { self, transport, random } = this.#context;
    const isOther = (id: NodeId): boolean => id !== self && id !== from && transport.isLinked(id);
    const followers = votersOf(this.#replica.consensus.configuration).filter(isOther);
    const leads = promised.nodeId === from && followers.length > 0;
    const to = leads ? followers[nextInteger(random, followers.length)]! : from;
    transport.send(to, { kind: "takeOver", partition, epoch, ballot: promised });
  }

  /** Discards the current transfer's progress, so that the next chunk starts a new snapshot. */
  restart(): void {
    this.#installing = undefined;
  }

  /** Whether a chunk starts or continues the current transfer. Other chunks must be ignored. */
  isNext(chunk: TransferChunk): boolean {
    // If our first request was delivered twice, the peer may have opened two snapshots under the same id. They can
    // continue each other only if they have the same applied index.
    if (this.#installing !== undefined && chunk.appliedIndex !== this.#installing.applied.index) return false;
    // Ignore duplicates. Each one would request the next chunk, which would multiply the duplicates.
    return !isRepeated(chunk, this.lastKey);
  }

  /**
   * Returns false if the chunk starts a snapshot that lacks entries we accepted, because they may have been committed
   * with our vote. If we still have our log, we then catch up from log entries instead. Otherwise we wait for a newer
   * snapshot from any peer.
   */
  admit(from: NodeId, chunk: TransferChunk): boolean {
    if (this.#installing !== undefined || compareEnds(this.acceptedEnd, appliedOf(chunk)) <= 0) return true;
    reached("a snapshot lacks entries that its receiver has accepted");
    if (this.#replica.consensus.canVote) this.#transferWanted = false;
    else this.#requestNewBallot(from);
    return false;
  }

  /**
   * Writes a chunk that has just passed `isNext` and `admit`. Resolves to true if that completed the transfer. Calls must
   * not overlap. Pass any error to `installFailed`.
   */
  async install(chunk: TransferChunk): Promise<boolean> {
    const { self, store, handoff } = this.#context;
    const { consensus, family } = this.#replica;
    const installing = (this.#installing ??= await this.#begin(appliedOf(chunk)));
    if (consensus.isComplete)
      throw new FailedAssertion("R16", "a replica kept its vote during a transfer", consensus.partition);
    const { overdue } = chunk;
    await transferStep(this.#context, this.#replica, { receiver: self, overdue }, () =>
      store.fill(family, chunk.rows),
    );
    const bytes = chunk.rows.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    handoff.transferBytes += bytes;
    installing.bytes += bytes;
    installing.lastKey = chunk.rows.at(-1)?.key ?? installing.lastKey;
    if (!chunk.last || this.#closing.aborted) return false;
    await this.#finish(installing.applied, overdue);
    return true;
  }

  /**
   * Allows another transfer if the data was corrupt right after being written. Any other error stops the node (R15). So
   * does a bad block that survives repeated transfers, which can happen because RocksDB still reads the block at the
   * end of a deleted range.
   */
  installFailed(error: unknown): void {
    this.#installing = undefined;
    if (isCorrupt(error) && ++this.#unreadableCopies >= UNREADABLE_COPIES_MAX)
      this.#context.fail(
        new StoreCorruptError(`the store of ${groupName(this.#replica.consensus.partition)}`, error),
      );
    else this.#replica.readFailed(error);
  }

  /** Gives up the replica's vote and deletes its data. */
  async #begin(applied: Applied): Promise<Installing> {
    const { store, handoff } = this.#context;
    const { family } = this.#replica;
    const accepted = this.acceptedEnd;
    this.#shortSinceMs = undefined;
    this.#replica.recovery.beginTransfer();
    handoff.transfersBegun++;
    // We are about to erase our data. If the transfer is interrupted, the next snapshot must cover everything we had
    // accepted, so save that position first. This snapshot's position is only a fallback: if the source dies, no
    // other peer may be that far ahead.
    const needed = encodeApplied(Number.isFinite(accepted.index) ? accepted : applied);
    await store.write([{ family, key: INSTALLING_KEY, value: needed }], { sync: "always" });
    const cleared: Mutation[] = [...STATE_RANGES, { gte: LOG_START, lt: LOG_END }].map(({ gte, lt }) => ({
      family,
      key: gte,
      end: lt,
    }));
    await store.write([...cleared, { family, key: APPLIED_KEY }], { sync: "none" });
    return { applied, lastKey: undefined, bytes: 0 };
  }

  /** Makes the snapshot durable and restores the replica's vote. */
  async #finish(applied: Applied, overdue: boolean): Promise<void> {
    const { self, store, handoff, background } = this.#context;
    const { consensus, family } = this.#replica;
    if (compareEnds(this.acceptedEnd, applied) > 0)
      throw new FailedAssertion("R18", `a transfer ends too early, at ${applied.index}`, consensus.partition);
    // Load the operations and locks before marking the transfer as finished, so that it restarts if they are
    // unreadable.
    this.#replica.operations.clear();
    const pace =
      overdue || isUrgent(this.#context, this.#replica, self)
        ? undefined
        : background.pacer("transfer", this.#closing);
    await restoreOperations(store, family, this.#replica.operations, pace);
    const locks = await readLocks(store, family);
    const range = await readRange(store, family);
    await store.write(
      [
        { family, key: APPLIED_KEY, value: encodeApplied(applied) },
        { family, key: INSTALLING_KEY },
      ],
      { sync: "always" },
    );
    handoff.transfersFinished++;
    this.#unreadableCopies = 0;
    this.#installing = undefined;
    this.#transferWanted = false;
    this.#accepted = NOTHING;
    this.#replica.recovery.finishTransfer(applied, locks, range);
  }

  /**
   * Triggers a new ballot so that the peers' logs overtake ours. The peers will never commit entries that only this
   * replica accepted, and their logs do not grow without writes, but a new ballot's OPEN entry puts them ahead. We send
   * a Prepare that cannot be granted, to learn which ballot the peer has promised, and `refused` then asks for a
   * takeover. Nothing is sent for the first `SHORT_MS`, because the missing entries may still be in flight.
   */
  #requestNewBallot(peer: NodeId): void {
    const { clock, transport } = this.#context;
    const { header } = this.#replica.consensus;
    this.#shortSinceMs ??= clock.monotonicMs();
    if (clock.monotonicMs() - this.#shortSinceMs < SHORT_MS) return;
    transport.send(peer, { kind: "prepare", ...header, ballot: this.#queryBallot, ...EMPTY_LOG });
  }

  get #queryBallot(): Ballot {
    return { round: 0, nodeId: this.#context.self, boot: this.#context.boot };
  }
}

/**
 * Whether a chunk repeats rows that were already received. Even a last chunk can: a second snapshot may group the same
 * operations into other records, and records that overlap would hide operations from a retry (R11).
 */
function isRepeated({ rows: [first] }: TransferChunk, lastKey: Uint8Array | undefined): boolean {
  return first !== undefined && lastKey !== undefined && compareBytes(first.key, lastKey) <= 0;
}

function appliedOf(chunk: TransferChunk): Applied {
  return { index: chunk.appliedIndex, ballot: chunk.appliedBallot };
}
