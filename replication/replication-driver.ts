/**
 * All replicas of one node, and the way to every partition of the cluster: hands messages, time and new configurations
 * to the parts that they are for. Its replicas are in open-replicas.ts, turns in turn-scheduler.ts, and requests in
 * client-requests.ts and forwarding.ts.
 */
import { AgreedTime } from "./agreed-time.js";
import { bootIdOf, firstIdOf, type LogIndex, type NodeId, type PartitionId } from "../core/ids.js";
import { OversizedError } from "./message-limits.js";
import { Arrivals } from "./requests/arrivals.js";
import { Forwarding } from "./requests/forwarding.js";
import { CatchUpSlots } from "./context/catch-up-slots.js";
import { ClientRequests } from "./requests/client-requests.js";
import { CommitNotices } from "./context/commit-notices.js";
import { Digests } from "./digests.js";
import { ElectionCounters } from "./context/election-counters.js";
import { HandoffCounters } from "./context/handoff-counters.js";
import { IntegrityCounters, type Corruption } from "./context/integrity.js";
import type { CachedView } from "./machine.js";
import { EarlyMessages } from "./early-messages.js";
import type { Hints } from "./log/log-keeper.js";
import type { PartitionMessage, PeerMessage } from "./messages.js";
import type { NodeContext, NodeParts } from "./context/node-context.js";
import { Pace } from "./context/pace.js";
import { QuorumReads, type QuorumReadCounters } from "./requests/quorum-reads.js";
import { OpenReplicas, type OpenReplicasOptions } from "./open-replicas.js";
import type { PartitionReplica } from "./partition/partition-replica.js";
import type { CachedPartitions, LocalPartition, LocalPartitions } from "./local-partitions.js";
import type { Partitions, ReadOptions, WriteOptions } from "./partitions.js";
import { votersOf, type Configuration } from "../ring/configuration.js";
import { keptHints } from "./kept-hints.js";
import { Maintenance } from "./maintenance.js";
import { resign } from "./partition/resignation.js";
import { Scrub, type ScrubReport } from "./scrub/scrub.js";
import { StandIns, type Neighbourhood } from "./catch-up/stand-ins.js";
import { Ticker } from "../core/ticker.js";
import { TurnScheduler } from "./context/turn-scheduler.js";
import { FailedAssertion } from "./consensus/assertion.js";

export interface ReplicationOptions extends NodeParts, OpenReplicasOptions {
  /** Random hex digits, unique to this start (R38). */
  readonly startId: string;
  /** Without it this node stands in for nobody. */
  readonly neighbourhood?: Neighbourhood;
  /** The node must stop: the store failed or an invariant broke (R15). Called at most once. */
  readonly onFailure: (error: unknown) => void;
  /** The machine has thrown, or a payload is oversized; only that request has failed. Absent: the node must stop. */
  readonly onCommandBug?: (partition: PartitionId, error: unknown) => void;
  /** Something on this node's disk, or on that of a peer whose replica was compared with ours, is not what it should be. */
  readonly onCorruption?: (found: Corruption) => void;
  /** A replica of this node may have changes in its outbox. */
  readonly onOutbox?: NodeContext["onOutbox"];
  /** Whether the disk has not answered for a while. Default: it always answers. */
  readonly diskStalled?: () => boolean;
  /** Whether a peer is about to stop: it is given no ballots. Default: none is. */
  readonly isLeaving?: (nodeId: NodeId) => boolean;
  /** A peer named a newer configuration epoch than ours for this partition, or we did to it. */
  readonly onEpochMismatch?: (peer: NodeId, partition: PartitionId, theirEpoch: number) => void;
}

export class ReplicationDriver implements Partitions, LocalPartitions, CachedPartitions {
  readonly partitionCount: number;
  readonly counters = new IntegrityCounters();
  readonly elections = new ElectionCounters();
  readonly handoff = new HandoffCounters();
  readonly #options: ReplicationOptions;
  readonly #context: NodeContext;
  readonly #replicas: OpenReplicas;
  readonly #scrub: Scrub;
  readonly #quorumReads: QuorumReads;
  readonly #standIns: StandIns | undefined;
  readonly #turnScheduler: TurnScheduler;
  readonly #notices: CommitNotices;
  readonly #ticker: Ticker;
  readonly #forwarding: Forwarding;
  readonly #clientRequests: ClientRequests;
  readonly #digests: Digests;
  readonly #maintenance: Maintenance;
  readonly #earlyMessages = new EarlyMessages();
  readonly #arrivals: Arrivals;
  #failed = false;
  #stopped = false;
  /** Once this node has resigned: whether another one may lead in its place. */
  #successor: ((nodeId: NodeId) => boolean) | undefined;

  constructor(options: ReplicationOptions) {
    this.#options = options;
    this.partitionCount = options.configurations.length - 1;
    const { self, store, clock, random, settings, continueTrace } = options;
    const { systemPartition } = this;
    const transport = new CommitNotices({ ...options, waitMs: settings.tellCommitMs, systemPartition });
    this.#notices = transport;
    const fail = (error: unknown): void => this.#fail(error);
    const configurationOf = (partition: PartitionId): Configuration => this.configurationOf(partition);
    const replicaOf = (partition: PartitionId): PartitionReplica | undefined => this.replicaOf(partition);
    this.#turnScheduler = new TurnScheduler({ store, clock, settings, fail });
    this.#ticker = new Ticker({ clock, tickMs: settings.tickMs, tick: (nowMs) => this.#tick(nowMs) });
    const boot = bootIdOf(options.startId);
    let lastTransferId = firstIdOf(boot);
    this.#context = {
      self,
      boot,
      newTransferId: () => ++lastTransferId,
      store,
      clock,
      random,
      transport,
      settings,
      continueTrace,
      agreedTime: new AgreedTime(self, clock),
      catchUpSlots: new CatchUpSlots(settings.catchUpsMax),
      catchUpPace: new Pace(clock, settings.catchUpBytesPerSecond),
      elections: this.elections,
      handoff: this.handoff,
      scrubPace: new Pace(clock, settings.scrubBytesPerSecond),
      counters: this.counters,
      yields: (configuration) =>
        options.diskStalled?.() === true ||
        (this.#successor !== undefined && votersOf(configuration).some(this.#successor)),
      onCommandBug: (partition, error) => {
        if (error instanceof OversizedError) this.#context.counters.oversized++;
        if (options.onCommandBug === undefined) this.#context.fail(error);
        else options.onCommandBug(partition, error);
      },
      onOutbox: (partition, added) => options.onOutbox?.(partition, added),
      onCorruption: (found) => options.onCorruption?.(found),
      wake: (replica) => {
        this.#ticker.hurry();
        this.#turnScheduler.wake(replica);
      },
      fail,
    };
    this.#replicas = new OpenReplicas(this.#context, options);
    this.#scrub = new Scrub(this.#context, () => this.#replicas.values());
    const { neighbourhood } = options;
    if (neighbourhood !== undefined) {
      this.#standIns = new StandIns({
        context: this.#context,
        neighbourhood,
        configurations: () => this.#replicas.configurations.slice(0, this.partitionCount),
        replicaOf,
        appliedBy: (peer, partition) => this.appliedBy(peer, partition),
      });
    }
    this.#quorumReads = new QuorumReads({ context: this.#context, configurationOf, replicaOf });
    this.#arrivals = new Arrivals(clock);
    const arrivals = this.#arrivals;
    this.#forwarding = new Forwarding({ ...this.#context, arrivals, replicaOf });
    this.#clientRequests = new ClientRequests({
      ...this.#context,
      systemPartition,
      arrivals,
      configurationOf,
      replicaOf,
      forwarding: this.#forwarding,
      quorumReads: this.#quorumReads,
    });
    this.#digests = new Digests({
      clock,
      transport,
      digestMs: settings.digestMs,
      replicas: this.#replicas.byPartition,
      peers: () => this.#replicas.peers,
    });
    this.#maintenance = new Maintenance({
      self,
      replicas: this.#replicas.byPartition,
      operationCountMax: settings.operationCountMax,
      appliedBy: (peer, partition) => this.appliedBy(peer, partition),
      isLeaving: (nodeId) => this.#isLeaving(nodeId),
    });
  }

  /** Reads this node's replicas from disk and begins. */
  async start(): Promise<void> {
    await this.#replicas.open();
    await this.#standIns?.start();
    this.#ticker.start();
  }

  /**
   * The node is about to stop: from now on it leads nothing that others can lead, and passes requests on to them.
   * Resolves to true when its ballots are given away, or to false after `timeoutMs`.
   */
  resign(timeoutMs: number): Promise<boolean> {
    const { self, clock, transport } = this.#options;
    const isCandidate = (nodeId: NodeId): boolean =>
      this.#successor === isCandidate &&
      nodeId !== self &&
      transport.isLinked(nodeId) &&
      !this.#isLeaving(nodeId);
    this.#successor = isCandidate;
    return resign({ self, clock, replicas: () => this.#replicas.values(), isCandidate, timeoutMs });
  }

  /** The node does not stop after all: it may lead again. */
  resume(): void {
    this.#successor = undefined;
  }

  /** Ends timers, and answers what is under way. Does not close the store. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#ticker.stop();
    this.#turnScheduler.stop();
    this.#notices.flush();
    this.#clientRequests.stop();
    this.#arrivals.stop();
    this.#forwarding.expire(Infinity);
    this.#quorumReads.stop();
    this.#standIns?.stop();
    for (const replica of this.#replicas.values()) replica.giveUpRequests();
    await this.#scrub.stop();
  }

  get quorumReads(): QuorumReadCounters {
    return this.#quorumReads.counters;
  }

  get systemPartition(): PartitionId {
    return this.partitionCount;
  }

  /** This node's replica of a partition, if it holds one. */
  replicaOf(partition: PartitionId): PartitionReplica | undefined {
    return this.#replicas.get(partition);
  }

  /** Those of the system group are no partitions. */
  *localPartitions(): IterableIterator<LocalPartition> {
    for (const replica of this.#replicas.values())
      if (replica.partition !== this.systemPartition) yield replica;
  }

  localPartition(partition: PartitionId): LocalPartition | undefined {
    return partition === this.systemPartition ? undefined : this.#replicas.get(partition);
  }

  /**
   * Rises when this node applies a change to the partition or the system group. Undefined if it lacks either, or would not
   * answer an eventual read of the partition at once.
   */
  versionOf(partition: PartitionId): number | undefined {
    const replica = this.#replicas.get(partition);
    const system = this.#replicas.get(this.systemPartition);
    if (system === undefined || replica?.cachedView(0) === undefined) return undefined;
    return replica.visibleIndex + system.visibleIndex;
  }

  replicas(): IterableIterator<PartitionReplica> {
    return this.#replicas.values();
  }

  configurationOf(partition: PartitionId): Configuration {
    return this.#replicas.configurations[partition]!;
  }

  /** The node believed to lead a partition; undefined when nobody does as far as is known here. */
  proposerOf(partition: PartitionId): NodeId | undefined {
    return this.#forwarding.proposerOf(partition);
  }

  /** How far a peer has applied a partition, by its last digest; 0 when it never told. */
  appliedBy(peer: NodeId, partition: PartitionId): LogIndex {
    return this.#digests.appliedBy(peer, partition);
  }

  /** The time that a majority of the system group's voters has reached (X16); undefined while their clocks are unknown. */
  agreedMs(): number | undefined {
    return this.#context.agreedTime.of(this.configurationOf(this.systemPartition));
  }

  /** By how many milliseconds the clock of each linked peer is ahead of ours, less the time that its last message took. */
  clockOffsets(): Map<NodeId, number> {
    const { transport } = this.#options;
    return new Map([...this.#context.agreedTime.offsets()].filter(([peer]) => transport.isLinked(peer)));
  }

  /** Committed entries that this node keeps for replicas that have not applied them, by their node. */
  hints(): Map<NodeId, Hints> {
    return keptHints(this.#options.self, this.#replicas.values(), (peer, partition) =>
      this.appliedBy(peer, partition),
    );
  }

  /** What this node keeps, standing in, for replicas of partitions that it does not hold; by their node. */
  standInHints(): Map<NodeId, Hints> {
    return this.#standIns?.hints() ?? new Map<NodeId, Hints>();
  }

  /** How long ago the oldest hint that this node keeps was written, in milliseconds; 0 when it keeps none for long. */
  oldestHintAgeMs(): number {
    let oldestMs = Infinity;
    for (const { log } of this.#replicas.values())
      oldestMs = Math.min(oldestMs, log.oldestHintMs ?? Infinity);
    return Math.max(0, this.#options.clock.wallMs() - oldestMs);
  }

  /**
   * Compares the replicas of a partition that this node holds, after the scrub that is under way; what differs is put
   * right (see scrub.ts). Undefined: they could not be compared now.
   */
  async scrub(partition: PartitionId): Promise<ScrubReport | undefined> {
    const replica = this.#replicas.get(partition);
    return replica === undefined ? undefined : this.#scrub.scrub(replica);
  }

  // Requests.

  write(partition: PartitionId, command: Uint8Array, options: WriteOptions): Promise<Uint8Array> {
    this.#ticker.hurry();
    return this.#clientRequests.write(partition, command, options);
  }

  read(partition: PartitionId, command: Uint8Array, options: ReadOptions): Promise<Uint8Array> {
    this.#ticker.hurry();
    return this.#clientRequests.read(partition, command, options);
  }

  cachedView(partition: PartitionId, options: ReadOptions): CachedView | undefined {
    return this.#failed ? undefined : this.#clientRequests.cachedView(partition, options);
  }

  // Peers.

  /** Tells every peer at once how far this node is, instead of with the next digest. */
  announce(): void {
    this.#digests.announce();
  }

  /** To be called by the owner of the transport. */
  onMessage(from: NodeId, message: PeerMessage): void {
    if (this.#failed || this.#stopped) return;
    switch (message.kind) {
      case "forward":
        this.#ticker.hurry();
        return this.#forwarding.receive(from, message);
      case "forwardReply":
        return this.#forwarding.answered(from, message);
      case "digest":
        this.#context.agreedTime.heard(from, message.wallMs);
        return this.#digests.receive(from, message);
      case "control":
        return;
      default:
        return this.#onPartitionMessage(from, message);
    }
  }

  /** Only replicas with the same configuration of their partition hear each other (R31). */
  #onPartitionMessage(from: NodeId, message: PartitionMessage): void {
    const { partition } = message;
    const epoch = this.#replicas.configurations[partition]?.epoch ?? 0;
    if (message.epoch === epoch) {
      try {
        return this.#deliver(from, message);
      } catch (error) {
        this.#rethrow(error);
      }
    }
    if (message.epoch > epoch) this.#earlyMessages.hold(from, message);
    this.#options.onEpochMismatch?.(from, partition, message.epoch);
  }

  #deliver(from: NodeId, message: PartitionMessage): void {
    const replica = this.#replicas.get(message.partition);
    switch (message.kind) {
      case "scrubReply":
      case "scrubRows":
        return this.#scrub.answered(from, message);
      case "quorumRead":
      case "quorumReadReply":
        return this.#quorumReads.receive(from, message);
      case "hintRequest":
        return this.#standIns?.answer(from, message);
      case "hints":
        return this.#standIns?.take(from, message);
      case "catchUp":
        // A node without a replica may keep hints for the one that asks.
        return replica === undefined
          ? this.#standIns?.handOver(from, message)
          : replica.receive(from, message);
      case "scrubRequest":
        this.#scrub.scrubbedElsewhere(message.partition);
        return replica?.receive(from, message);
      default:
        return replica?.receive(from, message);
    }
  }

  onLink(peer: NodeId, up: boolean): void {
    if (!up) {
      this.#forwarding.linkBroke(peer);
      this.#scrub.linkBroke(peer);
      this.#digests.linkBroke(peer);
    }
    for (const replica of this.#replicas.values()) replica.linkChanged(peer, up);
    if (up) this.#digests.linkCameUp(peer);
  }

  // Time.

  /** Answers whether something is under way that has to be looked after every few milliseconds. */
  #tick(now: number): boolean {
    this.#forwarding.expire(now);
    this.#quorumReads.tick(now);
    let isBusy = this.#forwarding.count > 0 || this.#quorumReads.isWatching;
    for (const replica of this.#replicas.values()) {
      if (!replica.busy) continue;
      isBusy = true;
      replica.tick(now);
    }
    this.#digests.tick(now);
    if (this.#maintenance.tick(now)) {
      for (const replica of this.#replicas.values()) isBusy ||= replica.busy;
      this.#scrub.maintain(now);
      this.#standIns?.maintain(now);
    }
    return isBusy;
  }

  #isLeaving(nodeId: NodeId): boolean {
    return this.#options.isLeaving?.(nodeId) === true;
  }

  #fail(error: unknown): void {
    if (this.#failed || this.#stopped) return;
    this.#failed = true;
    this.#turnScheduler.halt();
    this.#forwarding.halt();
    this.#options.onFailure(error);
  }

  /** A failed assertion stops the node before the next turn is written, whatever the caller does with the error. */
  #rethrow(error: unknown): never {
    if (error instanceof FailedAssertion) this.#fail(error);
    throw error;
  }

  // Configurations.

  /** See `OpenReplicas.reconfigure`. Then delivers the messages that waited for these configurations. */
  async reconfigure(configurations: readonly Configuration[]): Promise<void> {
    if (this.#stopped) return;
    try {
      await this.#replicas.reconfigure(configurations);
    } catch (error) {
      this.#rethrow(error);
    }
    this.#earlyMessages.release(
      (partition) => this.#replicas.configurations[partition]?.epoch ?? 0,
      (from, message) => this.#onPartitionMessage(from, message),
    );
  }

  /** See `OpenReplicas.leftovers`. */
  leftovers(): Promise<PartitionId[]> {
    return this.#replicas.leftovers();
  }

  /** See `OpenReplicas.dropData`. */
  dropData(partition: PartitionId): Promise<void> {
    return this.#replicas.dropData(partition);
  }

  /** See `OpenReplicas.bytesOf`. */
  bytesOf(partition: PartitionId): Promise<number> {
    return this.#replicas.bytesOf(partition);
  }
}
