/**
 * The driver of one replica: feeds the pure core (replica.ts) with messages and time, and carries its effects out
 * through the store and the transport. All partitions of a node share each turn's write batch.
 */
import type { Position } from "../../core/position.js";
import type { LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import type { Family, Row } from "../../storage/store.js";
import { AppliedState, type OnApplied } from "./applied-state.js";
import type { ApplyPause } from "../scrub/apply-pause.js";
import { CatchUp } from "../catch-up/catch-up.js";
import { CurrentReads } from "./current-reads.js";
import { Leadership } from "./leadership.js";
import { LogWriter } from "./log-writer.js";
import { LogKeeper } from "../log/log-keeper.js";
import type { CachedView, PartitionMachine, PartitionView } from "../machine.js";
import type { ReplicaMessage } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { OperationTable } from "../log/operation-table.js";
import type { Configuration } from "../../ring/configuration.js";
import type { QuorumReadPart } from "../consensus/quorum-read.js";
import { isCorrupt, withoutVersion, type Applied } from "../log/records.js";
import { isLockKey, Locks } from "../log/locks.js";
import { Positions } from "./positions.js";
import type { PendingRequest, Request, Settle } from "./request.js";
import { Replica } from "../consensus/replica.js";
import type { DiskRequest } from "../consensus/replica-output.js";
import type { Restored } from "../log/restore.js";
import { ScrubSource } from "../scrub/scrub-source.js";
import { StrongReads } from "./strong-reads.js";
import type { Turn } from "../context/turn.js";
import { VoteRecovery } from "./vote-recovery.js";
import { WritePipeline } from "./write-pipeline.js";

export class PartitionReplica {
  readonly partition: PartitionId;
  readonly family: Family;
  readonly consensus: Replica;
  readonly operations: OperationTable;
  readonly catchUp: CatchUp;
  readonly log: LogKeeper;
  readonly scrub: ScrubSource;
  readonly #context: NodeContext;
  readonly #positions: Positions;
  readonly #applied: AppliedState;
  readonly #locks: Locks;
  readonly #writer: LogWriter;
  readonly #pipeline: WritePipeline;
  readonly #reads: StrongReads;
  readonly #currentReads: CurrentReads;
  readonly #leadership: Leadership;
  readonly #voteRecovery: VoteRecovery;
  readonly #onApplied: OnApplied | undefined;

  #transferring = false;
  /** What is on disk cannot be trusted, until a transfer has replaced it. */
  #isQuarantined = false;
  #closed = false;

  constructor(options: {
    readonly context: NodeContext;
    readonly partition: PartitionId;
    readonly family: Family;
    readonly configuration: Configuration;
    readonly machine: PartitionMachine;
    readonly restored: Restored;
    readonly onApplied?: OnApplied;
  }) {
    const { context, partition, family, restored } = options;
    this.#context = context;
    this.#onApplied = options.onApplied;
    this.partition = partition;
    this.family = family;
    this.operations = restored.operations;
    this.#locks = new Locks(restored.locks);
    this.#applied = new AppliedState({
      context,
      partition,
      family,
      locks: this.#locks,
      machine: options.machine,
      index: restored.applied.index,
      namesKeys: options.onApplied !== undefined,
      onVisible: (index, keys) => this.#becameVisible(index, keys),
      onOutbox: (added) => context.onOutbox(partition, added),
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
      restored: {
        promised: restored.promised,
        commitIndex: restored.applied.index,
        tail: restored.tail,
        canVote: restored.complete,
        hasDamagedTail: restored.hasDamagedTail === true,
      },
    });
    this.#positions = new Positions(this.consensus);
    this.log = new LogKeeper({ context, family, firstIndex: restored.firstIndex, bytes: restored.logBytes });
    this.#writer = new LogWriter({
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
    const answer = ({ request, settle }: PendingRequest): void =>
      this.#applied.answer(request.command, settle, request.readHere);
    this.#reads = new StrongReads({ replica: this.consensus, visibleIndex: this.visibleIndex, answer });
    this.#currentReads = new CurrentReads({
      ...context,
      consensus: this.consensus,
      visibleIndex: () => this.visibleIndex,
      answer,
    });
    this.#pipeline = new WritePipeline(
      {
        partition,
        consensus: this.consensus,
        clock: context.clock,
        machine: options.machine,
        operations: this.operations,
        settings: context.settings,
        load: (keys) => context.store.getMany(family, keys),
        cached: (key) => context.store.cache.get(family, key),
        loadOperation: (index, operationId) => this.log.findOperation(this, index, operationId),
        agreedMs: () => this.agreedMs(),
        locks: this.#locks,
        reads: this.#reads,
        continueTrace: context.continueTrace,
        wake: () => context.wake(this),
        fail: (error) => this.readFailed(error),
        onBug: (error) => context.onCommandBug(partition, error),
      },
      this.visibleIndex,
    );
    this.catchUp = new CatchUp({ context, replica: this });
    this.scrub = new ScrubSource({ context, replica: this });
    if (!restored.complete) this.catchUp.needTransfer(restored.accepted);
    const { consensus, catchUp } = this;
    this.#voteRecovery = new VoteRecovery({ context, consensus, catchUp, forgotten: restored.forgotten });
    if (restored.corruption !== undefined) this.quarantine(restored.corruption);
  }

  get appliedIndex(): LogIndex {
    return this.#applied.appliedIndex;
  }

  /** Every effect up to here can be read from the store. */
  get visibleIndex(): LogIndex {
    return this.#applied.visibleIndex;
  }

  /** Everything up to here can be read from `view`. */
  get position(): Position {
    return this.#positions.at(this.visibleIndex);
  }

  /** Whether this replica appends to the partition's log, and can read all that was in it before. */
  get isProposing(): boolean {
    return !this.#closed && this.consensus.isOpen && this.visibleIndex >= this.consensus.openIndex!;
  }

  /** The applied state. */
  get view(): PartitionView {
    return this.#applied.view;
  }

  /** What `read` finds in the applied state; undefined if that was being replaced, or the replica closed, meanwhile. */
  async readIntact<T>(read: (view: PartitionView) => Promise<T>): Promise<T | undefined> {
    const { generation, view } = this.#applied;
    const found = await read(view);
    return this.#applied.isIntactSince(generation) ? found : undefined;
  }

  /** What the lock rows of the applied state say. */
  locks(): readonly Uint8Array[] {
    return this.#locks.values();
  }

  /** In milliseconds since the epoch (X16). */
  agreedMs(): number | undefined {
    return this.#context.agreedTime.of(this.consensus.configuration);
  }

  /** Requests wait until this replica has become the proposer. */
  get isWaitingForBallot(): boolean {
    return this.#pipeline.waitingCount > 0 || this.#reads.isWaitingForBallot;
  }

  /** True while `tick` has something to look after every few milliseconds. */
  get busy(): boolean {
    return (
      this.#pipeline.count > 0 ||
      this.#reads.isBusy ||
      this.consensus.isCampaigning ||
      (this.consensus.isLeading && this.consensus.lastIndex > this.consensus.commitIndex)
    );
  }

  // Requests.

  /** `settle` is called once: at once or later. */
  serve(request: Request, settle: Settle): void {
    const isRead = request.operation === "read";
    if (isRead && request.consistency === "eventual") {
      if (this.#leadership.isUnfit) settle({ kind: "elsewhere", hint: this.consensus.proposer });
      else this.#currentReads.read({ request, settle });
      return;
    }
    const lead = this.#leadership.lead(this.#context.clock.monotonicMs());
    if (lead !== "here") return settle({ kind: "elsewhere", hint: lead.hint });
    if (isRead) this.#reads.add(request, settle);
    else this.#pipeline.submit(request, settle);
    if (isRead || !this.consensus.isOpen) this.#context.wake(this);
  }

  /** Undefined unless an eventual read that must show the log up to `afterIndex` would be answered here at once. */
  cachedView(afterIndex: LogIndex): CachedView | undefined {
    const mayAnswer = this.#leadership.mayLead && this.#currentReads.isCurrent(afterIndex);
    return mayAnswer ? this.#applied.cachedView : undefined;
  }

  /** This replica's part of a quorum read (R8); `settle` gets undefined when it has no say, or none any more. */
  readPart(command: Uint8Array, settle: (part: QuorumReadPart | undefined) => void): void {
    if (!this.#leadership.mayLead || this.#closed) return settle(undefined);
    // Both are as of this moment; the result may show more than was applied by now.
    const [appliedIndex, { lastIndex }] = [this.visibleIndex, this.consensus];
    this.#applied.answer(command, (attempt) =>
      settle(attempt.kind === "done" ? { appliedIndex, lastIndex, result: attempt.result } : undefined),
    );
  }

  /** A peer sends requests elsewhere (see `Leadership`). */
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
        this.catchUp.refused(from, message);
        this.consensus.receive(from, message, now);
        break;
      case "caughtUp":
        this.catchUp.receive(from, message);
        this.consensus.receive(from, message, now);
        break;
      case "commitAnswer":
        this.consensus.receive(from, message, now);
        this.#currentReads.told(message);
        break;
      default:
        this.consensus.receive(from, message, now);
        // The reply of the slower follower changes nothing, and is not worth a turn.
        if (message.kind === "accepted" && !this.consensus.hasOutput) return;
    }
    this.#context.wake(this);
  }

  linkChanged(peer: NodeId, up: boolean): void {
    this.consensus.linkChanged(peer, up);
    if (up) this.#context.wake(this);
    else this.#leadership.linkBroke(peer);
  }

  /** A newer configuration in which this node still takes part; its epoch is on disk. */
  configure(configuration: Configuration): void {
    this.consensus.configure(configuration, this.#context.clock.monotonicMs());
    this.#positions.configured();
    this.#context.wake(this);
  }

  /**
   * This node no longer takes part in the partition: waiting requests are sent elsewhere, and nothing is written
   * once the returned promise has resolved. The data stay.
   */
  async close(): Promise<void> {
    this.#closed = true;
    this.consensus.forget();
    this.giveUpRequests();
    this.#applied.dropHeldBack();
    this.#applied.abandon();
    await Promise.all([this.catchUp.close(), this.scrub.close(), this.log.close()]);
  }

  /** Answers every request that waits here. Only when no turn follows: writes would not see those in flight any more. */
  giveUpRequests(): void {
    this.#lost();
    this.#reads.dropUnapplied();
    this.#currentReads.sendElsewhere();
  }

  tick(nowMs: number): void {
    this.consensus.tick(nowMs);
    this.#pipeline.expire(nowMs);
    this.#reads.expire(nowMs);
    if (this.isWaitingForBallot) this.#seekBallot(nowMs);
    this.#wakeUnlessIdle();
  }

  /** Called about once a second: catching up, trimming, finishing what a crash left, handing over. */
  maintain(
    nowMs: number,
    peers: { readonly appliedEverywhere: LogIndex; readonly preferred: NodeId | undefined },
  ): void {
    if (this.#voteRecovery.maintain()) this.#context.wake(this);
    this.catchUp.maintain(nowMs);
    this.scrub.maintain(nowMs);
    this.operations.expire(nowMs);
    if (this.#leadership.isUnfit) {
      // Reads that wait for entries to be applied are better served elsewhere.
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

  /** Hands the ballot over, if it is held, to a voter that has everything; nothing happens when it has not. */
  handOver(to: NodeId): void {
    this.consensus.handOver(to, this.#context.clock.monotonicMs());
    this.#context.wake(this);
  }

  /** Gives the ballot up whatever is in flight, and asks `to` to take one. */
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

  // The end of a turn.

  /** Evaluates what is ready, takes the core's output and adds it to the turn. */
  flush(turn: Turn): void {
    if (this.#closed) return;
    const { clock, transport } = this.#context;
    if (this.#reads.isWaitingForBallot && this.consensus.isOpen) this.#reads.ballotOpened();
    this.#pipeline.evaluate(clock.monotonicMs(), clock.wallMs());
    if (this.consensus.hasUntoldCommit) this.consensus.tellCommit();
    const output = this.consensus.takeOutput();
    this.#leadership.count(output.lost);
    if (output.lost) this.#lost();
    // Before any write is answered, so that a commit notice rides with the answer.
    for (const { to, message } of output.send) transport.send(to, this.#pipeline.traces.sent(message));
    this.#writer.write(output, turn);
    this.#pipeline.traces.flushed(turn, output.write !== undefined);
    const due = this.#applied.due(output.committed);
    if (due.length > 0) {
      for (const entry of due) this.#pipeline.committed(entry);
      this.#applied.apply(due, this.consensus.commitIndex, turn);
    }
    for (const { id, index } of output.readsReady) this.#reads.ready(id, index);
    for (const request of output.diskRequests) this.#answerFromDisk(request);
  }

  #lost(): void {
    this.#pipeline.lost();
    this.#reads.lost();
  }

  #becameVisible(index: LogIndex, keys: readonly Uint8Array[] | undefined): void {
    this.consensus.releaseTail(index);
    this.#pipeline.visible(index);
    this.#onApplied?.(index, keys);
    this.#reads.visible(index);
    this.#currentReads.visible();
    if (this.isWaitingForBallot) this.#context.wake(this);
  }

  #answerFromDisk(request: DiskRequest): void {
    this.log.read(request.fromIndex).then(({ entries, trimmed }) => {
      const answer = this.consensus.fetchedFrom(request, entries, trimmed);
      if (answer !== undefined) this.#context.transport.sendBulk(answer.to, answer.message);
    }, this.readFailed.bind(this));
  }

  // Pauses and corruption.

  /**
   * Stops applying above `index`, from when it is reached until the pause is ended. Undefined: the replica is past it,
   * or paused already, or its data are being replaced.
   */
  pauseAt(index: LogIndex): ApplyPause | undefined {
    return this.#closed || !this.consensus.canVote ? undefined : this.#applied.pauseAt(index);
  }

  /** Rows of the applied state were put right; those without bytes were deleted. */
  changed(rows: readonly Row[]): void {
    for (const { key, value } of rows)
      if (isLockKey(key)) this.#locks.changed(key, value.length === 0 ? undefined : withoutVersion(value));
    const keys = rows.map(({ key }) => key);
    this.#onApplied?.(this.visibleIndex, keys);
  }

  /** A read of this partition's data failed: what is corrupt costs the replica its vote, anything else ends the node. */
  readFailed(error: unknown): void {
    if (isCorrupt(error)) this.quarantine(error);
    else this.#context.fail(error);
  }

  /** What this replica has on disk cannot be trusted: no vote and no reads until a transfer has replaced it (R15). */
  quarantine(cause: unknown): void {
    if (this.#isQuarantined || this.#closed) return;
    this.#isQuarantined = true;
    this.#context.counters.quarantines++;
    this.#context.onCorruption({ kind: "quarantined", partition: this.partition, cause });
    this.catchUp.needTransfer();
    this.#loseVote();
    this.#context.wake(this);
  }

  /** True while this replica does not know what it has promised or accepted: a transfer would give it its vote too soon. */
  get hasLostMemory(): boolean {
    return this.#voteRecovery.hasLostMemory;
  }

  #loseVote(): void {
    this.#currentReads.sendElsewhere();
    this.#applied.dropHeldBack();
    this.consensus.forget();
    this.#lost();
  }

  // Transfers.

  /** From now on this replica's data are being replaced. */
  beginTransfer(): void {
    this.#transferring = true;
    this.#applied.abandon();
    this.#loseVote();
  }

  /** A transfer is complete and on disk. `locks` are its lock rows. */
  finishTransfer({ index, ballot }: Applied, locks: readonly Row[]): void {
    this.#transferring = false;
    this.#isQuarantined = false;
    this.consensus.installed(index, ballot);
    this.log.reset(index + 1);
    this.#applied.replaced(index, locks);
    this.#context.wake(this);
  }

  get transferring(): boolean {
    return this.#transferring;
  }
}
