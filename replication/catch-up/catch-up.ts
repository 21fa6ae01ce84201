/**
 * Brings a lagging replica up to date from any peer that is ahead. It fetches committed log entries (the hints) if the
 * peer still has them (R9, R20), and a snapshot of the whole partition otherwise (R18).
 *
 * The lagging replica pulls, so it controls the pace. Each node limits how many partitions catch up concurrently, and
 * the work yields to clients unless they depend on it (S25).
 */
import { compareBallots } from "../../core/ballot.js";
import { SYSTEM_PARTITION, type LogIndex, type NodeId } from "../../core/ids.js";
import { reached } from "../../core/reached.js";
import type {
  CatchUpRequest,
  CaughtUp,
  Digest,
  HintOffer,
  TransferChunk,
  TransferRequest,
} from "../messages.js";
import type { CatchUpSlots } from "../context/catch-up-slots.js";
import type { NodeContext } from "../context/node-context.js";
import { sourceFor, votersOf } from "../../ring/configuration.js";
import { isReplica, isVoter } from "../consensus/quorum.js";
import { TransferReceiver, type ReceivingReplica } from "./transfer-receiver.js";
import { checksumOf, TransferSource } from "./transfer-source.js";
import { isUrgent } from "./urgency.js";

/** How long a lagging replica waits for the leader to bring it up to date before it starts pulling. */
const PULL_DELAY_MS = 300;
/**
 * Timeout for a request to a peer. It doubles after each timeout, because a transfer that times out starts over, and on a slow
 * link would do so forever. The maximum is below the time for which a source keeps an idle snapshot.
 */
const REPLY_MS = 3_000;
const REPLY_MS_MAX = 8 * REPLY_MS;
/** How many timeouts to wait for entries from a snapshot's source before copying the partition again. */
const SOURCE_TIMEOUTS = 3;
/**
 * A learner copies from the source named in its move, unless that source lags another peer by more entries than this.
 */
const SOURCE_LAG_MAX = 1_000;

/** The local replica, which both catches up from peers and helps them catch up. */
interface CatchingUpReplica extends ReceivingReplica {
  readonly visibleIndex: LogIndex;
  readonly writer: { readonly unsyncedBytes: number; afterDurable(callback: () => void): void };
  readonly recovery: ReceivingReplica["recovery"] & { quarantine(cause: unknown): void };
}

type Commit = Pick<Digest["partitions"][number], "epoch" | "commitIndex" | "commitBallot">;

export class CatchUp {
  readonly receiver: TransferReceiver;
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
  /** Goes back to `REPLY_MS` once the replica has caught up. */
  #replyMs = REPLY_MS;
  /**
   * The request in flight: for a snapshot if it has a transfer id, otherwise for entries. While a chunk is being
   * installed, only `close` clears it.
   */
  #asked: { peer: NodeId; atMs: number; slots: CatchUpSlots; transferId?: number } | undefined;
  /**
   * The source of the snapshot that was just installed, and when we last made progress with it. It keeps the entries
   * after the snapshot, which other peers may have trimmed (R17).
   */
  #copiedFrom: { readonly peer: NodeId; atMs: number } | undefined;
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
    this.receiver = new TransferReceiver({ ...options, closing: this.#closing.signal });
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
    if (this.#asked !== undefined && nowMs - this.#asked.atMs > this.#replyMs) {
      this.#replyMs = Math.min(2 * this.#replyMs, REPLY_MS_MAX);
      // Skip this peer until it reports progress again.
      this.#skipPeer(this.#asked.peer);
      this.#offers.delete(this.#asked.peer);
      this.#finishAsking();
    }
    if (this.#copiedFrom !== undefined && nowMs - this.#copiedFrom.atMs > SOURCE_TIMEOUTS * this.#replyMs)
      this.#copiedFrom = undefined;
    if (this.#asked !== undefined || this.#isPaused) return;
    const best = this.#bestPeer();
    if (this.receiver.isTransferWanted) {
      if (best !== undefined && !this.#replica.consensus.hasForgotten)
        this.#askTransfer(this.#namedSource(best.commitIndex) ?? best.peer, nowMs);
      return;
    }
    if (!this.#replica.consensus.canVote) return;
    const isBehind = best !== undefined && best.commitIndex > this.#replica.consensus.commitIndex;
    const source = isBehind ? (this.#snapshotSource() ?? best.peer) : this.#standIn();
    if (source === undefined) {
      this.#behindSinceMs = undefined;
      this.#smallestLag = Infinity;
      if (best !== undefined) this.#replyMs = REPLY_MS;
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
    if (source !== undefined && !this.#replica.consensus.hasForgotten) this.#askTransfer(source, nowMs);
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
          .then(() => this.#onChunk(from, message))
          .catch((error: unknown) => {
            this.#finishAsking();
            this.receiver.installFailed(error);
          });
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
    if (this.receiver.needsNewerSnapshot) return undefined;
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
        this.receiver.needTransfer();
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
    if (this.receiver.isTransferWanted) return;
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
        if (!this.#closed && !this.receiver.isTransferWanted)
          clock.atTurnEnd(() => this.#askEntries(peer, clock.monotonicMs()));
      })
      .catch(fail);
  }

  // Catching up from a snapshot.

  #askTransfer(peer: NodeId, nowMs: number): void {
    const { self, catchUpSlots, yieldingSlots } = this.#context;
    const slots = isUrgent(this.#context, this.#replica, self) ? catchUpSlots : yieldingSlots;
    if (this.#lacksRoom || !slots.take()) return;
    const transferId = this.#context.newTransferId();
    this.#asked = { peer, atMs: nowMs, slots, transferId };
    this.receiver.restart();
    this.#requestChunk(peer, transferId);
  }

  #requestChunk(peer: NodeId, transferId: number): void {
    const afterKey = this.receiver.lastKey;
    const { header } = this.#replica.consensus;
    this.#context.transport.send(peer, { kind: "transferRequest", ...header, transferId, afterKey });
  }

  async #onChunk(from: NodeId, chunk: TransferChunk): Promise<void> {
    const asked = this.#asked;
    if (asked?.peer !== from || chunk.transferId !== asked.transferId) return;
    if (chunk.refused || chunk.checksum !== checksumOf(chunk.rows)) {
      reached("a source refuses a transfer");
      // Skip this peer until it reports progress again.
      this.#skipPeer(from);
      return this.#finishAsking();
    }
    if (!this.receiver.isNext(chunk)) return;
    // Suspend the request's timeout while we write. Otherwise a slow local disk could start a second transfer that
    // interleaves with this one.
    asked.atMs = Infinity;
    if (!this.receiver.admit(from, chunk)) return this.#finishAsking();
    const isComplete = await this.receiver.install(chunk);
    if (this.#closed) return;
    const nowMs = this.#context.clock.monotonicMs();
    if (!isComplete) {
      if (this.#lacksRoom) return this.#finishAsking();
      asked.atMs = nowMs;
      return this.#requestChunk(from, chunk.transferId);
    }
    this.#copiedFrom = { peer: from, atMs: nowMs };
    this.#behindSinceMs = undefined;
    this.#finishAsking();
    this.#askLeaderToContinue();
  }

  /**
   * Tells the leader where our log ends now, so that it need not wait for its next probe (S26). A refusal acknowledges
   * nothing, so it may be sent at any time.
   */
  #askLeaderToContinue(): void {
    const { self, transport } = this.#context;
    const { header, leader, promised, lastIndex } = this.#replica.consensus;
    if (leader === undefined || leader === self) return;
    transport.send(leader, {
      kind: "acceptRefused",
      ...header,
      ballot: promised,
      promised,
      nextIndex: lastIndex + 1,
    });
  }

  /** A learner's copy adds to the disk (S31). A voter's replaces what it has, and the system group is small. */
  get #lacksRoom(): boolean {
    const { self, isDiskFull } = this.#context;
    const { configuration, partition } = this.#replica.consensus;
    return isDiskFull?.() === true && partition !== SYSTEM_PARTITION && !isVoter(configuration, self);
  }

  get #closed(): boolean {
    return this.#closing.signal.aborted;
  }
}
