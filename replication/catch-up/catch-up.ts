/**
 * Brings a replica that was away up to date, from any peer that has more: committed log entries while the peer still
 * has them (R9, R20: they are the hints), a snapshot of the whole partition otherwise (R18).
 *
 * The replica asks, so it sets the pace: the number of partitions that catch up at once and the bytes that all of them
 * get in a second are bounded per node.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import { compareBytes } from "../../core/bytes.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { nextInteger } from "../../core/random.js";
import { StoreCorruptError } from "../../storage/errors.js";
import type { Mutation, Row } from "../../storage/store.js";
import type {
  CatchUpRequest,
  CaughtUp,
  Digest,
  HintOffer,
  LogEntry,
  Promised,
  TransferChunk,
  TransferRequest,
} from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { sourceFor, votersOf } from "../../ring/configuration.js";
import { FailedAssertion } from "../consensus/assertion.js";
import { EMPTY_LOG } from "../consensus/messages.js";
import { isReplica, isVoter } from "../consensus/quorum.js";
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
import type { LogKeeper } from "../log/log-keeper.js";
import type { OperationTable } from "../log/operation-table.js";
import { readLocks } from "../log/locks.js";
import { restoreOperations } from "../log/restore.js";
import { checksumOf, TransferSource, type TransferredReplica } from "./transfer-source.js";

/** A replica only pulls when a proposer has not brought it up to date for so long. Milliseconds. */
const PATIENCE_MS = 300;
/** After how long an unanswered request is given up. Milliseconds. */
const ANSWER_MS = 3_000;
/** How long copies may be too short before a peer is asked to take a ballot. Milliseconds. */
const SHORT_MS = 3_000;
/** A learner copies from the replica that its move names unless that one is so much behind another. Log entries. */
const SOURCE_LAG_MAX = 1_000;
/** Copies in a row that cannot be read back, before the whole store is given up. */
const UNREADABLE_COPIES_MAX = 3;

const NOTHING: Applied = { index: 0, ballot: BALLOT_NONE };

/** The replica that is brought up to date, and that brings others up to date. */
interface CatchingUpReplica extends TransferredReplica {
  readonly log: LogKeeper;
  readonly operations: OperationTable;
  readonly visibleIndex: LogIndex;
  /** It does not know what it has promised or accepted: a transfer would give it its vote too soon. */
  readonly hasLostMemory: boolean;
  quarantine(cause: unknown): void;
  beginTransfer(): void;
  finishTransfer(applied: Applied, locks: readonly Row[]): void;
}

type Commit = Pick<Digest["partitions"][number], "epoch" | "commitIndex" | "commitBallot">;

interface Installing {
  /** What the snapshot shows. */
  readonly applied: Applied;
  lastKey: Uint8Array | undefined;
  /** Of the rows so far. */
  bytes: number;
}

export class CatchUp {
  readonly #context: NodeContext;
  readonly #replica: CatchingUpReplica;
  /** How far each peer has committed, by its last digest. */
  readonly #peers = new Map<NodeId, Commit>();
  /** The same by its first digest: what this replica missed before it was opened. */
  readonly #toldFirst = new Map<NodeId, LogIndex>();
  /** Peers that did not give what they were asked for, until they tell again how far they are. */
  readonly #passedOver = new Set<NodeId>();
  /** What stand-ins keep for this replica. */
  readonly #offers = new Map<NodeId, { readonly fromIndex: LogIndex; readonly lastIndex: LogIndex }>();
  #behindSinceMs: number | undefined;
  /** Without a transfer id, entries were asked for. Only `close` ends it while a chunk is being installed. */
  #asked: { peer: NodeId; atMs: number; transferId?: number } | undefined;
  #transferWanted = false;
  /** The greatest end that this replica's log may have had beside the one it has: a majority may count on it. */
  #accepted: Applied = NOTHING;
  /** Since when copies have been too short; undefined while none was. */
  #shortSinceMs: number | undefined;
  #installing: Installing | undefined;
  #unreadableCopies = 0;
  readonly #source: TransferSource;
  /** It has had its share for now. */
  #resting = false;
  /** Chunks are installed one after another. */
  #work: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(options: { context: NodeContext; replica: CatchingUpReplica }) {
    this.#context = options.context;
    this.#replica = options.replica;
    this.#source = new TransferSource(options);
  }

  /**
   * This replica's data are incomplete: only a transfer helps, and only one that shows everything that this replica may
   * have accepted. With less it would vote as if it had never accepted the rest (R16).
   */
  needTransfer(accepted: Applied = NOTHING): void {
    this.#transferWanted = true;
    if (compareEnds(accepted, this.#accepted) > 0) this.#accepted = accepted;
  }

  /** The greatest end that this replica's log has, or may have had. Its index is Infinity while that is unknown. */
  get acceptedEnd(): Applied {
    const { lastIndex: index, lastBallot: ballot } = this.#replica.consensus;
    return compareEnds({ index, ballot }, this.#accepted) > 0 ? { index, ballot } : this.#accepted;
  }

  /** Nothing beyond this end counts on this replica (see lost-memory.ts). */
  acceptedAtMost(end: Applied): void {
    if (compareEnds(end, this.#accepted) < 0) this.#accepted = end;
  }

  /**
   * A peer, asked by `#outgrow`, told what it has promised. When that is its own ballot it leads, and does not take another
   * one: a follower does, which has promised the same. Any of them, as one may have no vote either: next time it is another.
   */
  refused(from: NodeId, { ballot, promised, partition, epoch }: Promised): void {
    if (this.#shortSinceMs === undefined || !sameBallot(ballot, this.#question)) return;
    const { self, transport, random } = this.#context;
    const isOther = (id: NodeId): boolean => id !== self && id !== from && transport.isLinked(id);
    const followers = votersOf(this.#replica.consensus.configuration).filter(isOther);
    const leads = promised.nodeId === from && followers.length > 0;
    const to = leads ? followers[nextInteger(random, followers.length)]! : from;
    transport.send(to, { kind: "takeOver", partition, epoch, ballot: promised });
  }

  /** A peer told how far it has committed. */
  peerCommitted(peer: NodeId, commit: Commit, nowMs: number): void {
    const { commitIndex } = commit;
    const ownIndex = this.#replica.consensus.commitIndex;
    const order = this.#compareCommitBallots(commit);
    // Ballots never decrease along a log, so either case is a conflict. The replica with the older ballot gives way (R40).
    if (order < 0 && commitIndex >= ownIndex) return;
    if (order > 0 && commitIndex <= ownIndex && !this.#giveWayTo(peer)) return;
    this.#peers.set(peer, commit);
    if (!this.#toldFirst.has(peer)) this.#toldFirst.set(peer, commitIndex);
    this.#passedOver.delete(peer);
    if (commitIndex > this.#replica.consensus.commitIndex) this.#behindSinceMs ??= nowMs;
  }

  /** Whether this replica has all that the peer had committed when it told for the first time. False until it has. */
  hasCaughtUpWith(peer: NodeId): boolean {
    return (this.#toldFirst.get(peer) ?? Infinity) <= this.#replica.consensus.commitIndex;
  }

  maintain(nowMs: number): void {
    this.#source.maintain(nowMs);
    if (this.#asked !== undefined && nowMs - this.#asked.atMs > ANSWER_MS) {
      // Another peer next, until this one tells again how far it is.
      this.#passOver(this.#asked.peer);
      this.#offers.delete(this.#asked.peer);
      this.#finishAsking();
    }
    if (this.#asked !== undefined || this.#resting) return;
    const best = this.#bestPeer();
    if (this.#transferWanted) {
      if (best !== undefined && !this.#replica.hasLostMemory)
        this.#askTransfer(this.#namedSource(best.commitIndex) ?? best.peer, nowMs);
      return;
    }
    if (!this.#replica.consensus.canVote) return;
    const isBehind = best !== undefined && best.commitIndex > this.#replica.consensus.commitIndex;
    const source = isBehind ? best.peer : this.#standIn();
    if (source === undefined) {
      this.#behindSinceMs = undefined;
      return;
    }
    this.#behindSinceMs ??= nowMs;
    if (nowMs - this.#behindSinceMs >= PATIENCE_MS) this.#askEntries(source, nowMs);
  }

  /** Bytes of rows that the transfer under way has brought so far; 0 when none is. */
  get transferredBytes(): number {
    return this.#installing?.bytes ?? 0;
  }

  /** Nothing is asked or answered any more; resolves when what is under way has ended. */
  async close(): Promise<void> {
    this.#closed = true;
    this.#finishAsking();
    await Promise.all([this.#work, this.#source.close()]);
  }

  receive(
    from: NodeId,
    message: CatchUpRequest | CaughtUp | TransferRequest | TransferChunk | HintOffer,
  ): void {
    if (this.#closed) return;
    switch (message.kind) {
      case "catchUp":
        return this.#sendEntries(from, message);
      case "caughtUp":
        return this.#onCaughtUp(from, message);
      case "hintOffer":
        this.#offers.set(from, message);
        return;
      case "transferRequest":
        return this.#source.receive(from, message);
      case "transferChunk":
        this.#work = this.#work
          .then(() => this.#install(from, message))
          .catch((error: unknown) => this.#installFailed(error));
    }
  }

  /** Positive if the peer's last committed entry has a newer ballot than ours. 0 if they are in different epochs (R31). */
  #compareCommitBallots({ epoch, commitBallot }: Commit): number {
    const { consensus } = this.#replica;
    return epoch === consensus.configuration.epoch ? compareBallots(commitBallot, consensus.commitBallot) : 0;
  }

  /** Quarantines this replica and returns true, unless the peer is a learner: its log may predate an unsafe recovery. */
  #giveWayTo(peer: NodeId): boolean {
    const { commitIndex, configuration } = this.#replica.consensus;
    if (!isVoter(configuration, peer)) return false;
    const conflict = `the log committed here (up to entry ${commitIndex}) conflicts with that of node ${peer}`;
    this.#replica.quarantine(new Error(`${conflict}: acknowledged writes may have been lost`));
    return true;
  }

  #passOver(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#passedOver.add(peer);
  }

  #bestPeer(): { peer: NodeId; commitIndex: LogIndex } | undefined {
    let best: { peer: NodeId; commitIndex: LogIndex } | undefined;
    for (const [peer, { commitIndex }] of this.#peers) {
      if (!isReplica(this.#replica.consensus.configuration, peer)) continue;
      if (!this.#context.transport.isLinked(peer)) continue;
      if (best === undefined || commitIndex > best.commitIndex) best = { peer, commitIndex };
    }
    return best;
  }

  /** The replica that the move of a learner names, as long as its copy is not too short. */
  #namedSource(newest: LogIndex): NodeId | undefined {
    if (this.#shortSinceMs !== undefined) return undefined;
    const { self, transport } = this.#context;
    const isAble = (peer: NodeId): boolean =>
      transport.isLinked(peer) &&
      !this.#passedOver.has(peer) &&
      (this.#peers.get(peer)?.commitIndex ?? newest) + SOURCE_LAG_MAX >= newest;
    return sourceFor(self, this.#replica.consensus.configuration, isAble);
  }

  /** Somebody that keeps just what comes next: asked when no replica is there that has more. */
  #standIn(): NodeId | undefined {
    const next = this.#replica.consensus.commitIndex + 1;
    for (const [peer, { fromIndex, lastIndex }] of this.#offers) {
      if (lastIndex < next) this.#offers.delete(peer);
      else if (fromIndex <= next && this.#context.transport.isLinked(peer)) return peer;
    }
    return undefined;
  }

  // Entries.

  #askEntries(peer: NodeId, nowMs: number): void {
    if (this.#closed || this.#asked !== undefined || !this.#context.catchUpSlots.take()) return;
    this.#asked = { peer, atMs: nowMs };
    const { consensus } = this.#replica;
    const fromIndex = consensus.commitIndex + 1;
    this.#context.transport.send(peer, { kind: "catchUp", ...consensus.header, fromIndex });
  }

  #finishAsking(): void {
    if (this.#asked === undefined) return;
    this.#asked = undefined;
    this.#context.catchUpSlots.giveBack();
  }

  #sendEntries(to: NodeId, message: CatchUpRequest): void {
    const { consensus, visibleIndex } = this.#replica;
    if (!consensus.canVote) return;
    // What was committed and written when we began to read: above that, the entries read may have been replaced since.
    this.#replica.log.read(message.fromIndex).then(({ entries, trimmed }) => {
      const committed = entries.filter((entry) => entry.index <= visibleIndex);
      this.#context.handoff.handedOver(committed);
      this.#context.transport.sendBulk(to, {
        kind: "caughtUp",
        ...consensus.header,
        entries: committed,
        commitIndex: visibleIndex,
        trimmed,
      });
    }, this.#replica.readFailed.bind(this.#replica));
  }

  /** The entries themselves are taken by the replica, right after this. */
  #onCaughtUp(from: NodeId, message: CaughtUp): void {
    if (this.#asked?.peer !== from || this.#asked.transferId !== undefined) return;
    this.#finishAsking();
    const last = message.entries.at(-1)?.index ?? 0;
    if (message.trimmed) {
      this.#transferWanted = true;
      return;
    }
    if (this.#replica.consensus.conflictsWith(message.entries)) {
      const commit = this.#peers.get(from);
      if (commit !== undefined && this.#compareCommitBallots(commit) > 0 && this.#giveWayTo(from)) return;
      this.#offers.delete(from);
      return this.#passOver(from);
    }
    const news = message.entries.filter(({ index }) => index > this.#replica.consensus.commitIndex);
    this.#context.handoff.entriesCaughtUp += news.length;
    // A replica that has lost its vote since took none of these: asking on would never end, nor get to the transfer.
    if (this.#transferWanted) return;
    if (news.length > 0 && last < message.commitIndex) this.#askForMore(from, bytesOf(news));
  }

  /** Asks for the rest once the replica has taken what came, and had its share of the pace. */
  #askForMore(peer: NodeId, bytes: number): void {
    const { catchUpPace, clock, fail } = this.#context;
    this.#resting = true;
    catchUpPace
      .spent(bytes)
      .then(() => {
        this.#resting = false;
        if (!this.#closed && !this.#transferWanted)
          clock.atTurnEnd(() => this.#askEntries(peer, clock.monotonicMs()));
      })
      .catch(fail);
  }

  // Transfers.

  #askTransfer(peer: NodeId, nowMs: number): void {
    if (!this.#context.catchUpSlots.take()) return;
    const transferId = this.#context.newTransferId();
    this.#asked = { peer, atMs: nowMs, transferId };
    this.#installing = undefined;
    this.#requestChunk(peer, transferId, undefined);
  }

  #requestChunk(peer: NodeId, transferId: number, afterKey: Uint8Array | undefined): void {
    const { header } = this.#replica.consensus;
    this.#context.transport.send(peer, { kind: "transferRequest", ...header, transferId, afterKey });
  }

  async #install(from: NodeId, chunk: TransferChunk): Promise<void> {
    const asked = this.#asked;
    if (asked?.peer !== from || chunk.transferId !== asked.transferId) return;
    const { consensus, family } = this.#replica;
    if (chunk.refused || chunk.checksum !== checksumOf(chunk.rows)) {
      // Another peer next, until this one tells again how far it is.
      this.#passOver(from);
      return this.#finishAsking();
    }
    // A first request that arrives twice can open a second snapshot under the same id.
    if (this.#installing !== undefined && chunk.appliedIndex !== this.#installing.applied.index) return;
    // Every copy of a chunk would ask for the next one, and so multiply the copies.
    if (isRepeated(chunk, this.#installing?.lastKey)) return;
    // The peer is not overdue while our own disk is slow. Another transfer, begun now, would be mixed with this one.
    asked.atMs = Infinity;
    const { store, handoff } = this.#context;
    if (this.#installing === undefined) {
      // What we have beyond the snapshot may be what a majority relies on. If we still have it, entries can help, and
      // must; if not, another peer may have more, or this one later.
      const shown = { index: chunk.appliedIndex, ballot: chunk.appliedBallot };
      const accepted = this.acceptedEnd;
      if (compareEnds(accepted, shown) > 0) {
        if (consensus.canVote) this.#transferWanted = false;
        else this.#outgrow(from);
        return this.#finishAsking();
      }
      this.#shortSinceMs = undefined;
      this.#replica.beginTransfer();
      handoff.transfersBegun++;
      // Not how far the snapshot goes: its source may be lost, and whoever is left have less.
      const needed = encodeApplied(Number.isFinite(accepted.index) ? accepted : shown);
      await store.write([{ family, key: INSTALLING_KEY, value: needed }], { sync: "always" });
      const cleared: Mutation[] = [...STATE_RANGES, { gte: LOG_START, lt: LOG_END }].map(({ gte, lt }) => ({
        family,
        key: gte,
        end: lt,
      }));
      await store.write([...cleared, { family, key: APPLIED_KEY }], { sync: "none" });
      this.#installing = { applied: shown, lastKey: undefined, bytes: 0 };
    }
    const installing = this.#installing;
    if (consensus.isComplete)
      throw new FailedAssertion("R16", "a replica kept its vote during a transfer", consensus.partition);
    await store.write(
      chunk.rows.map(({ key, value }) => ({ family, key, value })),
      { sync: "none" },
    );
    const bytes = chunk.rows.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    handoff.transferBytes += bytes;
    installing.bytes += bytes;
    installing.lastKey = chunk.rows.at(-1)?.key ?? installing.lastKey;
    if (!chunk.last) {
      await this.#context.catchUpPace.spent(bytes);
      if (this.#closed) return;
      asked.atMs = this.#context.clock.monotonicMs();
      return this.#requestChunk(from, chunk.transferId, installing.lastKey);
    }
    if (this.#closed) return;
    const { applied } = installing;
    if (compareEnds(this.acceptedEnd, applied) > 0)
      throw new FailedAssertion("R18", `a transfer ends too early, at ${applied.index}`, consensus.partition);
    // While the transfer still counts as unfinished: it begins anew when they cannot be read.
    this.#replica.operations.clear();
    await restoreOperations(store, family, this.#replica.operations);
    const locks = await readLocks(store, family);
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
    this.#behindSinceMs = undefined;
    this.#replica.finishTransfer(applied, locks);
    this.#finishAsking();
  }

  /**
   * What was corrupt as soon as it was written is asked for anew; anything else ends the node (R15). So does a bad block that no
   * copy gets rid of: RocksDB still reads the block at the end of a deleted range.
   */
  #installFailed(error: unknown): void {
    this.#installing = undefined;
    this.#finishAsking();
    if (isCorrupt(error) && ++this.#unreadableCopies >= UNREADABLE_COPIES_MAX)
      this.#context.fail(
        new StoreCorruptError(`the store of partition ${this.#replica.consensus.partition}`, error),
      );
    else this.#replica.readFailed(error);
  }

  /**
   * What this replica has accepted alone, its peers will never commit, and while nobody writes they have no reason to go
   * beyond it. One that takes a new ballot does, with its OPEN. So the peer is asked what it has promised, by a Prepare
   * with a ballot that nobody can promise, and then to take the next one. Not at once: what is missing may be on its way.
   */
  #outgrow(peer: NodeId): void {
    const { clock, transport } = this.#context;
    const { header } = this.#replica.consensus;
    this.#shortSinceMs ??= clock.monotonicMs();
    if (clock.monotonicMs() - this.#shortSinceMs < SHORT_MS) return;
    transport.send(peer, { kind: "prepare", ...header, ballot: this.#question, ...EMPTY_LOG });
  }

  get #question(): Ballot {
    return { round: 0, nodeId: this.#context.self, boot: this.#context.boot };
  }
}

/** The last chunk is always taken: it ends the transfer, and its operations (R11) are not in the order of the scan. */
function isRepeated({ rows: [first], last }: TransferChunk, lastKey: Uint8Array | undefined): boolean {
  return !last && first !== undefined && lastKey !== undefined && compareBytes(first.key, lastKey) <= 0;
}

function bytesOf(entries: readonly LogEntry[]): number {
  return entries.reduce((sum, { bytes }) => sum + bytes.length, 0);
}
