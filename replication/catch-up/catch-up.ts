/**
 * Brings a lagging replica up to date from any peer that is ahead. It fetches committed log entries (the hints) if the
 * peer still has them (R9, R20), and a snapshot of the whole partition otherwise (R18).
 *
 * The lagging replica pulls, so it controls the pace. Each node limits how many partitions catch up concurrently, and
 * the work yields to clients unless they depend on it (S25).
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import { compareBytes } from "../../core/bytes.js";
import { groupName } from "../../core/errors.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { nextInteger } from "../../core/random.js";
import { reached } from "../../core/reached.js";
import { StoreCorruptError } from "../../storage/errors.js";
import type { Mutation, Row } from "../../storage/store.js";
import type {
  CatchUpRequest,
  CaughtUp,
  Digest,
  HintOffer,
  Promised,
  TransferChunk,
  TransferRequest,
} from "../messages.js";
import type { CatchUpSlots } from "../context/catch-up-slots.js";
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
import type { OperationTable } from "../log/operation-table.js";
import { readLocks } from "../log/locks.js";
import type { RangeRecord } from "../log/range-record.js";
import { readRange, restoreOperations } from "../log/restore.js";
import { checksumOf, TransferSource, type TransferredReplica } from "./transfer-source.js";
import { isUrgent, transferStep } from "./urgency.js";

/** How long a lagging replica waits for the leader to bring it up to date before it starts pulling. */
const PULL_DELAY_MS = 300;
/** Timeout for a request to a peer. */
const REPLY_MS = 3_000;
/** How long to wait for entries from a snapshot's source before copying the partition again. */
const SOURCE_WAIT_MS = 3 * REPLY_MS;
/**
 * If peers keep offering snapshots that lack entries we accepted, we wait this long and then ask a peer to start a new
 * ballot.
 */
const SHORT_MS = 3_000;
/**
 * A learner copies from the source named in its move, unless that source lags another peer by more entries than this.
 */
const SOURCE_LAG_MAX = 1_000;
/** The whole store counts as corrupt after this many consecutive snapshots cannot be read back. */
const UNREADABLE_COPIES_MAX = 3;

const NOTHING: Applied = { index: 0, ballot: BALLOT_NONE };

/** The local replica, which both catches up from peers and helps them catch up. */
interface CatchingUpReplica extends TransferredReplica {
  readonly operations: OperationTable;
  readonly visibleIndex: LogIndex;
  readonly writer: { readonly unsyncedBytes: number; afterDurable(callback: () => void): void };
  /**
   * True while the replica does not know what it has promised or accepted. No transfer starts in this state, because it
   * would restore the vote too early.
   */
  readonly hasLostMemory: boolean;
  readonly recovery: {
    quarantine(cause: unknown): void;
    beginTransfer(): void;
    finishTransfer(applied: Applied, locks: readonly Row[], range: RangeRecord): void;
  };
}

type Commit = Pick<Digest["partitions"][number], "epoch" | "commitIndex" | "commitBallot">;

interface Installing {
  /** The last entry that the snapshot includes. */
  readonly applied: Applied;
  lastKey: Uint8Array | undefined;
  /** Total size of the rows received so far. */
  bytes: number;
}

export class CatchUp {
  readonly #context: NodeContext;
  readonly #replica: CatchingUpReplica;
  /** Each peer's commit position, from its latest digest. */
  readonly #peers = new Map<NodeId, Commit>();
  /**
   * The commit index in each peer's first digest. Reaching it means that the replica has the entries it missed while it
   * was closed.
   */
  readonly #firstReported = new Map<NodeId, LogIndex>();
  /** Peers that failed to serve a request. They are skipped until they report progress again. */
  readonly #skippedPeers = new Set<NodeId>();
  /** Ranges of entries that stand-ins hold for this replica. */
  readonly #offers = new Map<NodeId, { readonly fromIndex: LogIndex; readonly lastIndex: LogIndex }>();
  #behindSinceMs: number | undefined;
  /**
   * The request in flight: for a snapshot if it has a transfer id, otherwise for entries. While a chunk is being
   * installed, only `close` clears it.
   */
  #asked: { peer: NodeId; atMs: number; slots: CatchUpSlots; transferId?: number } | undefined;
  #transferWanted = false;
  /**
   * The last log position that this replica may have acknowledged before it lost its data. Entries up to here may have
   * been committed with its vote.
   */
  #accepted: Applied = NOTHING;
  /** When we first received a snapshot that lacked entries we had accepted, or undefined if that has not happened. */
  #shortSinceMs: number | undefined;
  #installing: Installing | undefined;
  /**
   * The source of the snapshot that was just installed, and when we last made progress with it. It keeps the entries
   * after the snapshot, which other peers may have trimmed (R17).
   */
  #copiedFrom: { readonly peer: NodeId; atMs: number } | undefined;
  #unreadableCopies = 0;
  readonly #source: TransferSource;
  /** True while catch-up is throttled or waiting for the disk. */
  #isPaused = false;
  /** The fewest entries that this replica has been behind since it began to catch up. */
  #smallestLag = Infinity;
  /** Serializes the installation of chunks. */
  #work: Promise<void> = Promise.resolve();
  readonly #closing = new AbortController();

  constructor(options: { context: NodeContext; replica: CatchingUpReplica }) {
    this.#context = options.context;
    this.#replica = options.replica;
    this.#source = new TransferSource(options);
  }

  /**
   * Marks this replica's data as incomplete, so that it requests a transfer. The snapshot must include everything that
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

  /** Records the commit position that a peer reported. */
  peerCommitted(peer: NodeId, commit: Commit, nowMs: number): void {
    const { commitIndex } = commit;
    const ownIndex = this.#replica.consensus.commitIndex;
    const order = this.#compareCommitBallots(commit);
    // Ballots never decrease along a log, so if the replica with the older ballot has committed at least as far, the
    // logs conflict. That replica is quarantined (R40).
    if (order < 0 && commitIndex >= ownIndex) return;
    if (order > 0 && commitIndex <= ownIndex && !this.#giveWayTo(peer)) return;
    this.#peers.set(peer, commit);
    if (!this.#firstReported.has(peer)) this.#firstReported.set(peer, commitIndex);
    this.#skippedPeers.delete(peer);
    if (commitIndex > this.#replica.consensus.commitIndex) this.#behindSinceMs ??= nowMs;
  }

  /** Whether this replica has everything that the peer had committed at its first report. False before that report. */
  hasCaughtUpWith(peer: NodeId): boolean {
    return (this.#firstReported.get(peer) ?? Infinity) <= this.#replica.consensus.commitIndex;
  }

  /** Whether every other voter has reported, and none had committed anything. */
  get areAllVotersEmpty(): boolean {
    return votersOf(this.#replica.consensus.configuration).every(
      (voter) => voter === this.#context.self || this.#firstReported.get(voter) === 0,
    );
  }

  maintain(nowMs: number): void {
    this.#source.maintain(nowMs);
    if (this.#asked !== undefined && nowMs - this.#asked.atMs > REPLY_MS) {
      // Skip this peer until it reports progress again.
      this.#skipPeer(this.#asked.peer);
      this.#offers.delete(this.#asked.peer);
      this.#finishAsking();
    }
    if (this.#copiedFrom !== undefined && nowMs - this.#copiedFrom.atMs > SOURCE_WAIT_MS)
      this.#copiedFrom = undefined;
    if (this.#asked !== undefined || this.#isPaused) return;
    const best = this.#bestPeer();
    if (this.#transferWanted) {
      if (best !== undefined && !this.#replica.hasLostMemory)
        this.#askTransfer(this.#namedSource(best.commitIndex) ?? best.peer, nowMs);
      return;
    }
    if (!this.#replica.consensus.canVote) return;
    const isBehind = best !== undefined && best.commitIndex > this.#replica.consensus.commitIndex;
    const source = isBehind ? (this.#snapshotSource() ?? best.peer) : this.#standIn();
    if (source === undefined) {
      this.#behindSinceMs = undefined;
      this.#smallestLag = Infinity;
      return;
    }
    this.#behindSinceMs ??= nowMs;
    if (nowMs - this.#behindSinceMs >= PULL_DELAY_MS) this.#askEntries(source, nowMs);
  }

  /**
   * Starts a new learner's transfer without waiting for digests and the next `maintain` (S26). If the source cannot
   * serve it, `maintain` finds another.
   */
  startAsLearner(nowMs: number): void {
    const source = this.#namedSource(0);
    if (source !== undefined && !this.#replica.hasLostMemory) this.#askTransfer(source, nowMs);
  }

  /** Bytes of rows received by the current transfer, or 0 if none is running. */
  get transferredBytes(): number {
    return this.#installing?.bytes ?? 0;
  }

  /** Trimming past this log index would force a peer to restart its transfer. Infinity if there is no limit. */
  get trimLimit(): LogIndex {
    return this.#source.trimLimit;
  }

  /** Stops sending and serving requests. Resolves when the work in flight has finished. */
  async close(): Promise<void> {
    this.#closing.abort();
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

  /**
   * Returns a positive number if the peer's last committed entry has a newer ballot than ours, or 0 if the peer is in a
   * different epoch (R31).
   */
  #compareCommitBallots({ epoch, commitBallot }: Commit): number {
    const { consensus } = this.#replica;
    return epoch === consensus.configuration.epoch ? compareBallots(commitBallot, consensus.commitBallot) : 0;
  }

  /**
   * Quarantines this replica and returns true, unless the peer is a learner, whose log may predate an unsafe recovery.
   */
  #giveWayTo(peer: NodeId): boolean {
    const { commitIndex, configuration } = this.#replica.consensus;
    if (!isVoter(configuration, peer)) return false;
    const conflict = `the log committed here (up to entry ${commitIndex}) conflicts with that of node ${peer}`;
    this.#replica.recovery.quarantine(new Error(`${conflict}: acknowledged writes may have been lost`));
    return true;
  }

  #skipPeer(peer: NodeId): void {
    this.#peers.delete(peer);
    this.#skippedPeers.add(peer);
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

  /**
   * Returns the node that this learner's move says to copy from. Returns undefined if a snapshot has already lacked
   * entries that we accepted. A source that lags must be ahead of us, or lagging replicas could copy from each other forever.
   */
  #namedSource(newest: LogIndex): NodeId | undefined {
    if (this.#shortSinceMs !== undefined) return undefined;
    const { self, transport } = this.#context;
    const { commitIndex, configuration } = this.#replica.consensus;
    const indexMin = Math.min(newest, Math.max(commitIndex + 1, newest - SOURCE_LAG_MAX));
    const isAble = (peer: NodeId): boolean =>
      transport.isLinked(peer) &&
      !this.#skippedPeers.has(peer) &&
      (this.#peers.get(peer)?.commitIndex ?? newest) >= indexMin;
    return sourceFor(self, configuration, isAble);
  }

  /** Returns the peer that sent the snapshot we just installed, if it is still a replica and is responding. */
  #snapshotSource(): NodeId | undefined {
    const peer = this.#copiedFrom?.peer;
    if (peer === undefined || this.#skippedPeers.has(peer)) return undefined;
    return isReplica(this.#replica.consensus.configuration, peer) && this.#context.transport.isLinked(peer)
      ? peer
      : undefined;
  }

  /** Returns a stand-in that holds the next entry we need. Used when no reachable replica is ahead of us. */
  #standIn(): NodeId | undefined {
    const next = this.#replica.consensus.commitIndex + 1;
    for (const [peer, { fromIndex, lastIndex }] of this.#offers) {
      if (lastIndex < next) this.#offers.delete(peer);
      else if (fromIndex <= next && this.#context.transport.isLinked(peer)) return peer;
    }
    return undefined;
  }

  // Catching up from log entries.

  #askEntries(peer: NodeId, nowMs: number): void {
    const { catchUpSlots: slots, settings } = this.#context;
    const { consensus, writer } = this.#replica;
    if (this.#closed || this.#asked !== undefined) return;
    // Entries stay in memory until they are durable, so do not fetch them faster than the disk can write them (R20).
    if (writer.unsyncedBytes > settings.consensus.windowBytesMax)
      return this.#askAfter(peer, new Promise<void>((resolve) => writer.afterDurable(resolve)));
    if (!slots.take()) return;
    this.#asked = { peer, atMs: nowMs, slots };
    const fromIndex = consensus.commitIndex + 1;
    this.#context.transport.send(peer, { kind: "catchUp", ...consensus.header, fromIndex });
  }

  #finishAsking(): void {
    this.#asked?.slots.release();
    this.#asked = undefined;
  }

  #sendEntries(to: NodeId, message: CatchUpRequest): void {
    const { consensus, visibleIndex } = this.#replica;
    if (!consensus.canVote) return;
    this.#source.entriesRequested(to, message.fromIndex);
    // Send only entries that were committed and written before the read began. Later ones may have been replaced since.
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

  /**
   * Marks the catch-up request as finished and decides whether to ask for more. The replica appends the entries itself,
   * right after this call.
   */
  #onCaughtUp(from: NodeId, message: CaughtUp): void {
    if (this.#asked?.peer !== from || this.#asked.transferId !== undefined) return;
    this.#finishAsking();
    const last = message.entries.at(-1)?.index ?? 0;
    const { self, clock } = this.#context;
    if (this.#copiedFrom?.peer === from) {
      if (message.entries.length === 0) this.#copiedFrom = undefined;
      else if (last < message.commitIndex) this.#copiedFrom.atMs = clock.monotonicMs();
    }
    if (message.trimmed) {
      // The snapshot's source may still have these entries, so wait for it unless clients need this replica now.
      if (this.#copiedFrom === undefined || isUrgent(this.#context, this.#replica, self))
        this.#transferWanted = true;
      return;
    }
    if (this.#replica.consensus.conflictsWith(message.entries)) {
      const commit = this.#peers.get(from);
      if (commit !== undefined && this.#compareCommitBallots(commit) > 0 && this.#giveWayTo(from)) return;
      this.#offers.delete(from);
      return this.#skipPeer(from);
    }
    const news = message.entries.filter(({ index }) => index > this.#replica.consensus.commitIndex);
    this.#context.handoff.entriesCaughtUp += news.length;
    // Stop if a transfer is needed. A replica that has lost its vote ignores these entries, so asking for more would
    // loop forever and the transfer would never start.
    if (this.#transferWanted) return;
    if (news.length > 0 && last < message.commitIndex) this.#askForMore(from, message.commitIndex - last);
  }

  /**
   * Requests more entries once the replica has appended the last batch. It yields to clients only while its lag is
   * shrinking. Otherwise it might never catch up.
   */
  #askForMore(peer: NodeId, lag: number): void {
    const { self, background } = this.#context;
    const isGaining = lag < this.#smallestLag;
    if (isGaining) this.#smallestLag = lag;
    const mayYield = isGaining && !isUrgent(this.#context, this.#replica, self);
    this.#askAfter(peer, mayYield ? background.begin("catch-up") : Promise.resolve());
  }

  /** Pauses catch-up until `ready` resolves, then requests more entries. */
  #askAfter(peer: NodeId, ready: Promise<unknown>): void {
    const { clock, fail } = this.#context;
    this.#isPaused = true;
    ready
      .then(() => {
        this.#isPaused = false;
        if (!this.#closed && !this.#transferWanted)
          clock.atTurnEnd(() => this.#askEntries(peer, clock.monotonicMs()));
      })
      .catch(fail);
  }

  // Catching up from a snapshot.

  #askTransfer(peer: NodeId, nowMs: number): void {
    const { self, catchUpSlots, yieldingSlots } = this.#context;
    const slots = isUrgent(this.#context, this.#replica, self) ? catchUpSlots : yieldingSlots;
    if (!slots.take()) return;
    const transferId = this.#context.newTransferId();
    this.#asked = { peer, atMs: nowMs, slots, transferId };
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
      reached("a source refuses a transfer");
      // Skip this peer until it reports progress again.
      this.#skipPeer(from);
      return this.#finishAsking();
    }
    // If our first request was delivered twice, the peer may have opened two snapshots under the same id. They can
    // continue each other only if they have the same applied index.
    if (this.#installing !== undefined && chunk.appliedIndex !== this.#installing.applied.index) return;
    // Ignore duplicates. Each one would request the next chunk, which would multiply the duplicates.
    if (isRepeated(chunk, this.#installing?.lastKey)) return;
    // Suspend the request's timeout while we write. Otherwise a slow local disk could start a second transfer that
    // interleaves with this one.
    asked.atMs = Infinity;
    const { self, store, handoff, background } = this.#context;
    if (this.#installing === undefined) {
      // Reject a snapshot that lacks entries we accepted, because they may have been committed with our vote. If we
      // still have our log, catch up from log entries instead. Otherwise wait for a newer snapshot from any peer.
      const shown = { index: chunk.appliedIndex, ballot: chunk.appliedBallot };
      const accepted = this.acceptedEnd;
      if (compareEnds(accepted, shown) > 0) {
        reached("a snapshot lacks entries that its receiver has accepted");
        if (consensus.canVote) this.#transferWanted = false;
        else this.#requestNewBallot(from);
        return this.#finishAsking();
      }
      this.#shortSinceMs = undefined;
      this.#replica.recovery.beginTransfer();
      handoff.transfersBegun++;
      // Persist the position that a snapshot must reach if this transfer is interrupted. Use the end of our accepted
      // entries if it is known: the source may fail, and the other peers may be behind this snapshot.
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
    const { overdue } = chunk;
    await transferStep(this.#context, this.#replica, { receiver: self, overdue }, () =>
      store.fill(family, chunk.rows),
    );
    const bytes = chunk.rows.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
    handoff.transferBytes += bytes;
    installing.bytes += bytes;
    installing.lastKey = chunk.rows.at(-1)?.key ?? installing.lastKey;
    if (!chunk.last) {
      if (this.#closed) return;
      asked.atMs = this.#context.clock.monotonicMs();
      return this.#requestChunk(from, chunk.transferId, installing.lastKey);
    }
    if (this.#closed) return;
    const { applied } = installing;
    if (compareEnds(this.acceptedEnd, applied) > 0)
      throw new FailedAssertion("R18", `a transfer ends too early, at ${applied.index}`, consensus.partition);
    // Load the operations and locks before marking the transfer as finished, so that it restarts if they are
    // unreadable.
    this.#replica.operations.clear();
    const pace =
      overdue || isUrgent(this.#context, this.#replica, self)
        ? undefined
        : background.pacer("transfer", this.#closing.signal);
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
    this.#copiedFrom = { peer: from, atMs: this.#context.clock.monotonicMs() };
    this.#unreadableCopies = 0;
    this.#installing = undefined;
    this.#transferWanted = false;
    this.#accepted = NOTHING;
    this.#behindSinceMs = undefined;
    this.#replica.recovery.finishTransfer(applied, locks, range);
    this.#finishAsking();
  }

  /**
   * Retries the transfer if the data was corrupt right after being written. Any other error stops the node (R15). So
   * does a bad block that survives repeated transfers, which can happen because RocksDB still reads the block at the
   * end of a deleted range.
   */
  #installFailed(error: unknown): void {
    this.#installing = undefined;
    this.#finishAsking();
    if (isCorrupt(error) && ++this.#unreadableCopies >= UNREADABLE_COPIES_MAX)
      this.#context.fail(
        new StoreCorruptError(`the store of ${groupName(this.#replica.consensus.partition)}`, error),
      );
    else this.#replica.readFailed(error);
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

  get #closed(): boolean {
    return this.#closing.signal.aborted;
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
