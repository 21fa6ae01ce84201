/**
 * The driver of one replica. It feeds messages and time into the pure core (replica.ts) and performs the resulting
 * effects on the store and the transport. All partitions of a node share each turn's write batch.
 */
import type { Position } from "../../core/position.js";
import type { LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import { childOf, firstDepthOf } from "../../core/partition-map.js";
import type { Family, Row } from "../../storage/store.js";
import { AppliedState, type OnApplied } from "./applied-state.js";
import type { ApplyPause } from "../scrub/apply-pause.js";
import { CatchUp } from "../catch-up/catch-up.js";
import { EventualReads } from "./eventual-reads.js";
import { Leadership } from "./leadership.js";
import { LogWriter } from "./log-writer.js";
import { LogRetention } from "../log/log-retention.js";
import type { CachedView, Effect, PartitionMachine, PartitionView } from "../machine.js";
import type { ReplicaMessage } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { OperationTable } from "../log/operation-table.js";
import type { Configuration } from "../../ring/configuration.js";
import type { QuorumReadPart } from "../consensus/quorum-read.js";
import { withoutVersion } from "../log/records.js";
import { isLockKey, Locks } from "../log/locks.js";
import { Positions } from "./positions.js";
import {
  type LocalRead,
  type PendingRequest,
  type ReplicaWork,
  type Request,
  type Settle,
  isMoved,
} from "./request.js";
import { Replica } from "../consensus/replica.js";
import type { DiskRequest } from "../consensus/replica-output.js";
import type { Standing } from "../consensus/standing.js";
import type { Restored } from "../log/restore.js";
import { ScrubSource } from "../scrub/scrub-source.js";
import { ReplicaRecovery } from "./replica-recovery.js";
import { StrongReads } from "./strong-reads.js";
import type { Turn } from "../context/turn.js";
import type { PartitionRange, RangeRecord } from "../log/range-record.js";
import { Twin, type StoredTwin, type TwinHost } from "./twin.js";
import { VoteRecovery } from "./vote-recovery.js";
import { WritePipeline } from "./write-pipeline.js";

export class PartitionReplica {
  readonly partition: PartitionId;
  readonly family: Family;
  readonly consensus: Replica;
  readonly operations: OperationTable;
  readonly catchUp: CatchUp;
  readonly log: LogRetention;
  readonly writer: LogWriter;
  readonly recovery: ReplicaRecovery;
  readonly scrub: ScrubSource;
  readonly twin: Twin;
  /** The last applied index that is known to be on disk. `Digests` updates it after each sync. */
  syncedIndex: LogIndex;
  readonly #context: NodeContext;
  readonly #positions: Positions;
  readonly #applied: AppliedState;
  readonly #locks: Locks;
  readonly #pipeline: WritePipeline;
  readonly #reads: StrongReads;
  readonly #eventualReads: EventualReads;
  readonly #leadership: Leadership;
  readonly #voteRecovery: VoteRecovery;
  readonly #onApplied: OnApplied | undefined;

  #closed = false;
  #scrubRepairs = 0;

  constructor(options: {
    readonly context: NodeContext;
    readonly partition: PartitionId;
    readonly family: Family;
    readonly configuration: Configuration;
    readonly machine: PartitionMachine;
    readonly restored: Restored;
    readonly standing: Standing;
    readonly range: PartitionRange;
    readonly host: TwinHost;
    readonly twin: StoredTwin | undefined;
    readonly onApplied?: OnApplied;
  }) {
    const { context, partition, family, restored } = options;
    this.#context = context;
    this.#onApplied = options.onApplied;
    this.partition = partition;
    this.family = family;
    this.operations = restored.operations;
    this.syncedIndex = restored.applied.index;
    this.#locks = new Locks(restored.locks);
    this.#applied = new AppliedState({
      context,
      partition,
      family,
      locks: this.#locks,
      machine: options.machine,
      index: restored.applied.index,
      range: options.range,
      twin: () => this.twin,
      onRange: (before) => this.#rangeChanged(before, options.host),
      listsEffects: options.onApplied !== undefined,
      onVisible: (index, effects) => this.#becameVisible(index, effects),
      onOutbox: (added) => context.onOutbox(partition, added),
      onStreamRows: (keys) => context.onStreamRows?.(partition, keys),
      wake: () => context.wake(this),
      readFailed: (error) => this.readFailed(error),
      onBug: (error) => context.onCommandBug(partition, error),
    });
    this.consensus = new Replica({
      partition,
      self: context.self,
      boot: context.boot,
      configuration: options.configuration,
      random: context.random,
      settings: context.settings.consensus,
      standing: options.standing,
      restored: { promised: restored.promised, commitIndex: restored.applied.index, tail: restored.tail },
    });
    this.#positions = new Positions(this.consensus);
    this.log = new LogRetention({
      lastIndex: () => this.consensus.lastIndex,
      context,
      family,
      firstIndex: restored.firstIndex,
      bytes: restored.logBytes,
    });
    this.writer = new LogWriter({
      family,
      log: this.log,
      operations: this.operations,
      transport: context.transport,
      onDurable: (mark) => {
        this.consensus.persisted(mark, context.clock.monotonicMs());
        if (this.consensus.hasOutput) context.wake(this);
      },
    });
    this.#leadership = new Leadership(context, this.consensus);
    this.twin = new Twin({ context, host: options.host, parent: this, stored: options.twin });
    const serve = (read: PendingRequest): void => this.#read(read);
    this.#reads = new StrongReads({
      context,
      replica: this.consensus,
      visibleIndex: this.visibleIndex,
      serve,
      wake: () => context.wake(this),
    });
    this.#eventualReads = new EventualReads({
      ...context,
      consensus: this.consensus,
      visibleIndex: () => this.visibleIndex,
      serve,
    });
    this.#pipeline = new WritePipeline(
      {
        partition,
        consensus: this.consensus,
        clock: context.clock,
        machine: options.machine,
        operations: this.operations,
        writes: context.writes,
        settings: context.settings,
        writer: this.writer,
        load: (keys) => context.store.getMany(family, keys),
        cached: (key) => context.store.cache.get(family, key),
        loadOperation: (index, operationId) => this.log.findOperation(this, index, operationId),
        agreedMs: () => this.agreedMs(),
        locks: this.#locks,
        range: () => this.range,
        reads: this.#reads,
        continueTrace: context.continueTrace,
        wake: () => context.wake(this),
        fail: (error) => this.readFailed(error),
        stopNode: context.fail,
        onBug: (error) => context.onCommandBug(partition, error),
      },
      this.visibleIndex,
    );
    this.catchUp = new CatchUp({ context, replica: this });
    this.scrub = new ScrubSource({ context, replica: this });
    if (!restored.complete) this.catchUp.receiver.needTransfer(restored.accepted);
    const { consensus, catchUp } = this;
    this.#voteRecovery = new VoteRecovery({ context, consensus, catchUp });
    this.recovery = new ReplicaRecovery({
      context,
      consensus,
      catchUp,
      applied: this.#applied,
      log: this.log,
      isClosed: () => this.#closed,
      loseVote: () => this.#loseVote(),
      wake: () => context.wake(this),
    });
    if (restored.corruption !== undefined) this.recovery.quarantine(restored.corruption);
  }

  get appliedIndex(): LogIndex {
    return this.#applied.appliedIndex;
  }

  /** All effects up to this index are readable from the store. */
  get visibleIndex(): LogIndex {
    return this.#applied.visibleIndex;
  }

  /** The partition's tokens at the applied index. */
  get range(): PartitionRange {
    return this.#applied.range;
  }

  /** Returns the range at the end of the log, applied or not. Reads all unapplied entries. */
  loggedRange(): RangeRecord {
    return this.#applied.rangeAfter(this.consensus.tail);
  }

  /** Returns the last child whose cutover is in the log, or 0. */
  lastChild(): PartitionId {
    const { foundingCount, partition } = this.range;
    const depth = this.loggedRange().cutovers.length;
    return depth > firstDepthOf(foundingCount, partition) ? childOf(foundingCount, partition, depth - 1) : 0;
  }

  /** Whether the log has applied exactly the cutovers that the topology lists. */
  get isAtRecordedDepth(): boolean {
    return this.range.depth === (this.consensus.configuration.depth ?? 0);
  }

  /** `view` reflects everything up to this position. */
  get position(): Position {
    return this.#positions.at(this.visibleIndex);
  }

  get repairCount(): number {
    return this.#applied.generation + this.#scrubRepairs;
  }

  /** Whether this replica is the leader and can read all entries from before its ballot. */
  get isProposing(): boolean {
    return !this.#closed && this.consensus.isOpen && this.visibleIndex >= this.consensus.openIndex!;
  }

  /** The applied state. */
  get view(): PartitionView {
    return this.#applied.view;
  }

  /**
   * Runs `read` on the applied state. Returns undefined if the state was replaced or the replica was closed meanwhile.
   */
  async readIntact<T>(read: (view: PartitionView) => Promise<T>): Promise<T | undefined> {
    const { generation, view } = this.#applied;
    const found = await read(view);
    return this.#applied.isIntactSince(generation) ? found : undefined;
  }

  /**
   * Returns the latest Unix timestamp, in milliseconds, that the clocks of a majority of the partition's voters have
   * passed (X16).
   */
  agreedMs(): number | undefined {
    return this.#context.agreedTime.of(this.consensus.configuration);
  }

  /** Whether any requests are waiting for this replica to become the leader. */
  get isWaitingForBallot(): boolean {
    return this.#pipeline.waitingCount > 0 || this.#reads.isWaitingForBallot;
  }

  /** True while there is pending work that needs frequent ticks. */
  get busy(): boolean {
    return (
      this.#pipeline.count > 0 ||
      this.#reads.isBusy ||
      this.consensus.isCampaigning ||
      (this.consensus.isLeading && this.consensus.lastIndex > this.consensus.commitIndex)
    );
  }

  /** Returns the work since the last call. It omits the short reads from `cachedView`, which every replica serves for its own node. */
  takeWork(): ReplicaWork {
    const total = { requests: 0, stepMs: 0 };
    for (const { work } of [this.#applied, this.#pipeline]) {
      total.requests += work.requests;
      total.stepMs += work.stepMs;
      work.requests = work.stepMs = 0;
    }
    return total;
  }

  // Requests.

  /** Serves a request. Calls `settle` exactly once, possibly synchronously. */
  serve(request: Request, settle: Settle): void {
    const isRead = request.operation === "read";
    if (isRead && request.consistency === "eventual") {
      if (this.#leadership.isIneligible) settle({ kind: "elsewhere", hint: this.consensus.leader });
      else this.#eventualReads.read({ request, settle });
      return;
    }
    const triesBarrier = isRead && (request.atAnyVoter || this.consensus.isLeading);
    if (triesBarrier && this.#leadership.mayLead && this.#reads.addAtBarrier(request, settle)) return;
    // The coordinator knows better than `lead` which voter should campaign.
    if (request.atAnyVoter && !this.consensus.isLeading)
      return settle({ kind: "elsewhere", hint: undefined });
    const lead = this.#leadership.lead(this.#context.clock.monotonicMs());
    if (lead !== "here") return settle({ kind: "elsewhere", hint: lead.hint });
    if (isRead) this.#reads.add(request, settle);
    else this.#pipeline.submit(request, settle);
    if (isRead || !this.consensus.isOpen) this.#context.wake(this);
  }

  /** Serves a read from the applied state, if that is at the depth that the sender assumed (L9). */
  #read({ request, settle }: PendingRequest): void {
    const { depth } = request;
    if (depth === undefined) return this.#applied.serve(request, settle);
    if (depth > this.range.depth) return settle({ kind: "elsewhere", hint: undefined });
    // Check afterwards, because the partition may cut over and sweep the rows while they are being read.
    const check: Settle = (result) =>
      settle(isMoved(depth, this.range, this.consensus.configuration) ? { kind: "moved" } : result);
    this.#applied.serve(request, check);
  }

  /**
   * Returns the cached rows if an eventual read that must reflect `afterIndex` could be served here without waiting.
   */
  cachedView(afterIndex: LogIndex): CachedView | undefined {
    const mayServe =
      this.isAtRecordedDepth && this.#leadership.mayLead && this.#eventualReads.isCurrent(afterIndex);
    return mayServe ? this.#applied.cachedView : undefined;
  }

  /**
   * Runs this replica's part of a quorum read (R8). `settle` gets undefined if the replica has no vote or cannot
   * complete the read.
   */
  readPart(read: LocalRead, settle: (part: QuorumReadPart | undefined) => void): void {
    if (!this.#leadership.mayLead || this.#closed || !this.isAtRecordedDepth) return settle(undefined);
    // Capture both indexes before the read. Its result may also reflect entries applied later.
    const [appliedIndex, { lastIndex }] = [this.visibleIndex, this.consensus];
    this.#applied.serve(read, (attempt) =>
      settle(
        attempt.kind === "done" && this.isAtRecordedDepth
          ? { appliedIndex, lastIndex, result: attempt.result }
          : undefined,
      ),
    );
  }

  /** Records that a peer redirected a request (see `Leadership`). */
  declined(peer: NodeId): void {
    this.#leadership.declined(peer);
  }

  // Events.

  receive(from: NodeId, message: ReplicaMessage): void {
    const now = this.#context.clock.monotonicMs();
    if (message.kind === "accept") this.#pipeline.traces.received(message);
    switch (message.kind) {
      case "catchUp":
      case "transferRequest":
      case "transferChunk":
      case "hintOffer":
        this.catchUp.receive(from, message);
        break;
      case "scrubRequest":
      case "scrubRowsRequest":
      case "scrubHeal":
        this.scrub.receive(from, message);
        break;
      case "prepare":
        this.#voteRecovery.asked(from, message);
        this.consensus.receive(from, message, now);
        break;
      case "promised":
        this.#voteRecovery.heard(from, message);
        this.catchUp.receiver.refused(from, message);
        this.consensus.receive(from, message, now);
        break;
      case "caughtUp":
        this.catchUp.receive(from, message);
        this.consensus.receive(from, message, now);
        break;
      case "commitReply":
        this.consensus.receive(from, message, now);
        this.#eventualReads.onCommitReply(message);
        break;
      default:
        this.consensus.receive(from, message, now);
        // Do not schedule a turn for an acknowledgment that changes nothing, such as the slower follower's.
        if (message.kind === "accepted" && !this.consensus.hasOutput) return;
    }
    this.#context.wake(this);
  }

  linkChanged(peer: NodeId, up: boolean): void {
    this.consensus.linkChanged(peer, up);
    if (up) this.#context.wake(this);
    else this.#leadership.linkBroke(peer);
  }

  /** Adopts a newer configuration that still includes this node. Its epoch must already be on disk. */
  configure(configuration: Configuration): void {
    this.consensus.configure(configuration, this.#context.clock.monotonicMs());
    this.#positions.configured();
    this.#context.wake(this);
  }

  /**
   * Closes the replica when this node leaves the partition. Waiting requests are redirected, and nothing is written
   * after the returned promise resolves. The data stays on disk.
   */
  async close(): Promise<void> {
    this.#closed = true;
    this.consensus.forget();
    this.giveUpRequests();
    this.#applied.dropHeldBack();
    this.#applied.abandon();
    this.twin.drop();
    await Promise.all([this.twin.stop(), this.catchUp.close(), this.scrub.close(), this.log.close()]);
  }

  /** Cancels any scrub or split copy in progress. Call only at shutdown, after the group commit has stopped. */
  async stop(): Promise<void> {
    this.#applied.dropHeldBack();
    await Promise.all([this.twin.stop(), this.scrub.close()]);
  }

  /**
   * Settles every waiting request. Call only if no more turns will run, because later writes would not see the effects
   * of writes still in flight.
   */
  giveUpRequests(): void {
    this.#lost();
    this.#reads.dropUnapplied();
    this.#eventualReads.sendElsewhere();
  }

  tick(nowMs: number): void {
    this.consensus.tick(nowMs);
    this.#pipeline.expire(nowMs);
    this.#reads.expire(nowMs);
    if (this.isWaitingForBallot) this.#seekBallot(nowMs);
    this.#wakeUnlessIdle();
  }

  /**
   * Catches up, trims the log, commits entries left by a crash and hands over leadership. Called about once a second.
   */
  maintain(
    nowMs: number,
    peers: { readonly appliedEverywhere: LogIndex; readonly preferred: NodeId | undefined },
  ): void {
    if (this.#voteRecovery.maintain()) this.#context.wake(this);
    this.catchUp.maintain(nowMs);
    if (this.consensus.standing.mustFollow) this.consensus.mayStopFollowing(this.catchUp.areAllVotersEmpty);
    this.scrub.maintain(nowMs);
    this.twin.advance();
    this.operations.expire(nowMs);
    if (this.#leadership.isIneligible) {
      // Reads that are waiting for entries to be applied should retry on another replica.
      this.#reads.dropUnapplied();
      this.#leadership.giveWay(nowMs);
    } else {
      this.#leadership.finish(nowMs);
    }
    this.#leadership.restore(peers.preferred, nowMs);
    this.log.trim(this, peers.appliedEverywhere);
    this.#wakeUnlessIdle();
  }

  #wakeUnlessIdle(): void {
    if (this.busy || this.consensus.hasOutput) this.#context.wake(this);
  }

  /** Hands leadership over to a voter. Does nothing unless we are the leader and that voter is up to date. */
  handOver(to: NodeId): void {
    this.consensus.handOver(to, this.#context.clock.monotonicMs());
    this.#context.wake(this);
  }

  /** Steps down despite any writes in flight and asks `to` to take over. */
  abdicate(to: NodeId): void {
    this.consensus.abdicate(to, this.#context.clock.monotonicMs());
    this.#context.wake(this);
  }

  #seekBallot(nowMs: number): void {
    const lead = this.#leadership.seek(nowMs);
    if (lead === "here") return;
    this.#pipeline.sendElsewhere(lead.hint);
    this.#reads.sendElsewhere(lead.hint);
  }

  // End of turn.

  /** Evaluates the writes that are ready and adds the core's output to the turn. */
  flush(turn: Turn): void {
    if (this.#closed) return;
    const { transport } = this.#context;
    if (this.#reads.isWaitingForBallot && this.consensus.isOpen) this.#reads.ballotOpened();
    this.#pipeline.evaluate();
    if (this.consensus.hasUnsentCommit) this.consensus.sendCommitNotice();
    const output = this.consensus.takeOutput();
    this.#leadership.count(output.lost);
    if (output.lost) this.#lost();
    // Send these before replying to any write, so that a commit notice can share the reply's frame.
    for (const { to, message } of output.send) transport.send(to, this.#pipeline.traces.sent(message));
    this.writer.write(output, turn);
    this.#pipeline.traces.flushed(turn, output.write !== undefined);
    const due = this.#applied.due(output.committed);
    if (due.length > 0) {
      for (const entry of due) this.#pipeline.committed(entry);
      this.#applied.apply(due, this.consensus.commitIndex, turn);
    }
    for (const { id, index } of output.readsReady) this.#reads.ready(id, index);
    for (const request of output.diskRequests) this.#serveFromDisk(request);
  }

  #lost(): void {
    this.#pipeline.lost();
    this.#reads.lost();
  }

  #becameVisible(index: LogIndex, effects: readonly Effect[] | undefined): void {
    this.consensus.releaseTail(index);
    this.#pipeline.visible(index);
    this.#onApplied?.(index, effects);
    this.#reads.visible(index);
    this.#eventualReads.visible();
    if (this.isWaitingForBallot) this.#context.wake(this);
  }

  #rangeChanged(before: PartitionRange, host: TwinHost): void {
    this.twin.advance();
    host.openWaitingChildren();
    const isSwept =
      this.range.sweep === "done" && (before.sweep !== "done" || before.depth < this.range.depth);
    if (isSwept && !this.#closed) this.#context.store.compact(this.family).catch(this.readFailed.bind(this));
  }

  #serveFromDisk(request: DiskRequest): void {
    this.log.read(request.fromIndex).then(({ entries, trimmed }) => {
      const reply = this.consensus.fetchedFrom(request, entries, trimmed);
      if (reply !== undefined) this.#context.transport.sendBulk(reply.to, reply.message);
    }, this.readFailed.bind(this));
  }

  // Pauses and corruption.

  /**
   * Stops applying entries above `index` until the pause is ended. Returns undefined if the replica is past that index,
   * is already paused, or has no vote.
   */
  pauseAt(index: LogIndex): ApplyPause | undefined {
    return this.#closed || !this.consensus.canVote ? undefined : this.#applied.pauseAt(index);
  }

  /** Called after rows of the applied state were repaired. An empty value means that the row was deleted. */
  changed(rows: readonly Row[]): void {
    this.#scrubRepairs++;
    for (const { key, value } of rows)
      if (isLockKey(key)) this.#locks.changed(key, value.length === 0 ? undefined : withoutVersion(value));
    // The twin may have the rows as they were before.
    this.twin.drop();
    this.#onApplied?.(this.visibleIndex, undefined);
  }

  /** See `ReplicaRecovery.readFailed`. */
  readFailed(error: unknown): void {
    this.recovery.readFailed(error);
  }

  #loseVote(): void {
    this.twin.drop();
    this.#eventualReads.sendElsewhere();
    this.#applied.dropHeldBack();
    this.consensus.forget();
    this.#lost();
  }
}
