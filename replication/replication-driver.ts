/**
 * Runs all replicas of one node and provides access to every partition of the cluster. It dispatches messages, ticks
 * and new configurations to the components that handle them: open-replicas.ts for replicas, group-commit.ts for
 * turns, and client-requests.ts and forwarding.ts for requests.
 */
import { PartitionMap } from "../core/partition-map.js";
import { ZonePreference } from "../core/zone-preference.js";
import { AgreedTime } from "./agreed-time.js";
import {
  bootIdOf,
  firstIdOf,
  type LogIndex,
  type NodeId,
  type PartitionId,
  SYSTEM_PARTITION,
} from "../core/ids.js";
import { OversizedError } from "./message-limits.js";
import type { Arrivals } from "../core/connections/arrivals.js";
import { Forwarding } from "./requests/forwarding.js";
import { BarrierExchange, type BarrierCounters } from "./context/barrier-exchange.js";
import { CatchUpSlots } from "./context/catch-up-slots.js";
import { ClientRequests } from "./requests/client-requests.js";
import { CommitNotices } from "./context/commit-notices.js";
import { Digests } from "./digests.js";
import { ElectionCounters } from "./context/election-counters.js";
import { HandoffCounters } from "./context/handoff-counters.js";
import { IntegrityCounters, type Corruption } from "./context/integrity.js";
import type { CachedView } from "./machine.js";
import { EarlyMessages } from "./early-messages.js";
import type { Hints } from "./log/log-retention.js";
import type { PartitionMessage, PeerMessage } from "./messages.js";
import type { NodeContext, NodeParts } from "./context/node-context.js";
import { QuorumReads, type QuorumReadCounters } from "./requests/quorum-reads.js";
import { OpenReplicas, type OpenReplicasOptions } from "./open-replicas.js";
import type { PartitionReplica } from "./partition/partition-replica.js";
import type { CachedPartitions, LocalPartition, LocalPartitions } from "./local-partitions.js";
import type { Partitions, ReadOptions, WriteOptions, PartitionRequests } from "./partitions.js";
import { votersOf, type Configuration } from "../ring/configuration.js";
import { keptHints } from "./kept-hints.js";
import { Maintenance } from "./maintenance.js";
import { resign } from "./partition/resignation.js";
import { Scrub, type ScrubReport } from "./scrub/scrub.js";
import { StandIns, type RingView } from "./catch-up/stand-ins.js";
import { Ticker } from "../core/async/ticker.js";
import { PartitionGroupCommit } from "./context/group-commit.js";
import { FailedAssertion } from "./consensus/assertion.js";
import { renumbered, renumbering } from "./wire-numbers.js";

const UNKNOWN_PARTITION: Configuration = { epoch: 0, voters: [[]], learners: [] };

export interface ReplicationOptions extends NodeParts, OpenReplicasOptions {
  /** Random hex digits, unique to this start (R38). */
  readonly startId: string;
  readonly arrivals: Arrivals;
  /** Returns the cluster's version, as far as this node knows (S28). */
  readonly clusterVersion: () => number;
  /** Returns the nodes with which this one exchanges digests (S19). If omitted, or if it returns undefined, all peers do. */
  readonly neighbors?: () => ReadonlySet<NodeId> | undefined;
  /** If omitted, this node never acts as a stand-in. */
  readonly ring?: RingView;
  /** Called at most once, when the store fails or an invariant breaks. The node must then stop (R15). */
  readonly onFailure: (error: unknown) => void;
  /**
   * Called when the state machine throws or a payload is oversized, which fails only that request. If omitted, the node
   * stops instead.
   */
  readonly onCommandBug?: (partition: PartitionId, error: unknown) => void;
  /** Called when corrupt data is found on this node, or on a peer whose replica was compared with ours. */
  readonly onCorruption?: (found: Corruption) => void;
  /** Called when a local replica may have changes in its outbox. */
  readonly onOutbox?: NodeContext["onOutbox"];
  readonly onStreamRows?: NodeContext["onStreamRows"];
  /** Returns whether the disk has stalled. If omitted, it is assumed never to stall. */
  readonly diskStalled?: () => boolean;
  /** Whether a peer is about to stop, in which case no ballots are handed to it. Defaults to false for all peers. */
  readonly isLeaving?: (nodeId: NodeId) => boolean;
  /** Whether a peer is in this node's zone. Defaults to false for all peers. */
  readonly isInZone?: (nodeId: NodeId) => boolean;
  /** Must not be ahead of the configurations. Defaults to false for all peers. */
  readonly isFenced?: NodeContext["isFenced"];
  /** Called when a peer's message has a different configuration epoch from ours for this partition. */
  readonly onEpochMismatch?: (peer: NodeId, partition: PartitionId, theirEpoch: number) => void;
}

export class ReplicationDriver implements PartitionRequests, LocalPartitions, CachedPartitions {
  readonly counters = new IntegrityCounters();
  readonly elections = new ElectionCounters();
  readonly writes = { proposed: 0 };
  readonly handoff = new HandoffCounters();
  readonly #options: ReplicationOptions;
  readonly #context: NodeContext;
  readonly #replicas: OpenReplicas;
  readonly #scrub: Scrub;
  readonly #quorumReads: QuorumReads;
  readonly #standIns: StandIns | undefined;
  readonly #groupCommit: PartitionGroupCommit;
  readonly #notices: CommitNotices;
  readonly #ticker: Ticker;
  readonly #forwarding: Forwarding;
  readonly #clientRequests: ClientRequests;
  readonly #digests: Digests;
  readonly #maintenance: Maintenance;
  readonly #earlyMessages = new EarlyMessages();
  #current: Partitions;
  #failed = false;
  #stopped = false;
  /** Returns whether a given node may take over leadership from this one. Undefined unless this node has resigned. */
  #successor: ((nodeId: NodeId) => boolean) | undefined;

  constructor(options: ReplicationOptions) {
    this.#options = options;
    this.#current = this.#partitionsOf(options.configurations);
    const { self, store, clock, arrivals, random, settings, continueTrace } = options;
    const wire = renumbering(options.transport, store.nodeFamily);
    const transport = new CommitNotices({ ...options, transport: wire, waitMs: settings.tellCommitMs });
    this.#notices = transport;
    const fail = (error: unknown): void => this.#fail(error);
    const configurationOf = (partition: PartitionId): Configuration => this.configurationOf(partition);
    const replicaOf = (partition: PartitionId): PartitionReplica | undefined => this.replicaOf(partition);
    this.#groupCommit = new PartitionGroupCommit({ store, clock, settings, fail });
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
      background: options.background,
      scheduler: options.scheduler,
      transport,
      settings,
      continueTrace,
      isDiskFull: options.isDiskFull,
      agreedTime: new AgreedTime(self, clock),
      barriers: new BarrierExchange({
        boot,
        clock,
        transport,
        settings,
        clusterVersion: options.clusterVersion,
        consensusOf: (partition) => replicaOf(partition)?.consensus,
      }),
      catchUpSlots: new CatchUpSlots(settings.catchUpsMax),
      yieldingSlots: new CatchUpSlots(settings.catchUpsMax),
      elections: this.elections,
      writes: this.writes,
      handoff: this.handoff,
      counters: this.counters,
      shouldYield: (configuration) =>
        options.diskStalled?.() === true ||
        (this.#successor !== undefined && votersOf(configuration).some(this.#successor)),
      isFenced: (nodeId) => options.isFenced?.(nodeId) === true,
      onCommandBug: (partition, error) => {
        if (error instanceof OversizedError) this.#context.counters.oversized++;
        if (options.onCommandBug === undefined) this.#context.fail(error);
        else options.onCommandBug(partition, error);
      },
      onOutbox: (partition, added) => options.onOutbox?.(partition, added),
      onStreamRows: options.onStreamRows,
      onCorruption: (found) => options.onCorruption?.(found),
      wake: (replica) => {
        this.#ticker.speedUp();
        this.#groupCommit.wake(replica);
      },
      fail,
    };
    this.#replicas = new OpenReplicas(this.#context, options, () => this.#releaseMessages());
    this.#scrub = new Scrub(this.#context, () => this.#replicas.values());
    const { ring } = options;
    if (ring !== undefined) {
      this.#standIns = new StandIns({
        context: this.#context,
        ring,
        configurations: () => this.#replicas.configurations,
        replicaOf,
        appliedBy: (peer, partition) => this.appliedBy(peer, partition),
      });
    }
    this.#quorumReads = new QuorumReads({ context: this.#context, configurationOf, replicaOf });
    this.#forwarding = new Forwarding({
      ...this.#context,
      arrivals,
      replicaOf,
    });
    this.#clientRequests = new ClientRequests({
      ...this.#context,
      map: () => this.#current.map,
      arrivals,
      configurationOf,
      replicaOf,
      forwarding: this.#forwarding,
      quorumReads: this.#quorumReads,
      zonePreference: new ZonePreference(clock, (nodeId) => options.isInZone?.(nodeId) === true),
    });
    this.#digests = new Digests({
      clock,
      transport,
      store,
      fail,
      digestMs: settings.digestMs,
      replicas: this.#replicas.byPartition,
      peers: () => options.neighbors?.() ?? this.#replicas.peers,
    });
    this.#maintenance = new Maintenance({
      self,
      replicas: this.#replicas.byPartition,
      operationCountMax: settings.operationCountMax,
      appliedBy: (peer, partition) => this.#hintsBeginAfter(peer, partition),
      isLeaving: (nodeId) => this.#isLeaving(nodeId),
    });
  }

  /** Loads this node's replicas from disk and starts them. */
  async start(): Promise<void> {
    await this.#replicas.open();
    await this.#standIns?.start();
    this.#ticker.start();
  }

  /**
   * Prepares for shutdown. From now on, this node gives up leadership wherever another node can take over, and forwards
   * requests for those partitions. Resolves to true once all are handed over, or to false after `timeoutMs`.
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

  /** Undoes `resign`, so that the node may lead again. */
  resume(): void {
    this.#successor = undefined;
  }

  /** Stops the timers and settles the requests in flight. Does not close the store. */
  async stop(): Promise<void> {
    this.#stopped = true;
    this.#ticker.stop();
    this.#groupCommit.stop();
    this.#notices.flush();
    this.#clientRequests.stop();
    this.#context.barriers.stop();
    this.#forwarding.expire(Infinity);
    this.#quorumReads.stop();
    this.#standIns?.stop();
    for (const replica of this.#replicas.values()) replica.giveUpRequests();
    await Promise.all([this.#scrub.stop(), this.#replicas.stop()]);
  }

  get self(): NodeId {
    return this.#options.self;
  }

  /** The partitions of the newest configurations. This class's own `read` and `write` name no depth. */
  get current(): Partitions {
    return this.#current;
  }

  get barrierReads(): BarrierCounters {
    return this.#context.barriers.counters;
  }

  get quorumReads(): QuorumReadCounters {
    return this.#quorumReads.counters;
  }

  /** The number of replicas that hold a slot for catching up. */
  get catchUpCount(): number {
    return this.#context.catchUpSlots.taken + this.#context.yieldingSlots.taken;
  }

  /** This node's replica of a partition, if it holds one. */
  replicaOf(partition: PartitionId): PartitionReplica | undefined {
    return this.#replicas.get(partition);
  }

  /** Yields the local replicas, excluding the system group. */
  *localPartitions(): IterableIterator<LocalPartition> {
    for (const replica of this.#replicas.values()) if (replica.partition !== SYSTEM_PARTITION) yield replica;
  }

  localPartition(partition: PartitionId): LocalPartition | undefined {
    return partition === SYSTEM_PARTITION ? undefined : this.#replicas.get(partition);
  }

  /**
   * Returns a number that increases whenever this node applies a change to the partition or the system group. Undefined
   * if the node lacks either replica or could not serve an eventual read of the partition without waiting.
   */
  versionOf(partition: PartitionId): number | undefined {
    const replica = this.#replicas.get(partition);
    const system = this.#replicas.get(SYSTEM_PARTITION);
    if (system === undefined || replica?.cachedView(0) === undefined) return undefined;
    return replica.visibleIndex + system.visibleIndex;
  }

  replicas(): IterableIterator<PartitionReplica> {
    return this.#replicas.values();
  }

  /** A child that this node has not heard of yet has epoch 0 and no replicas. */
  configurationOf(partition: PartitionId): Configuration {
    return this.#replicas.configurationOf(partition) ?? UNKNOWN_PARTITION;
  }

  /** Returns the node believed to lead the partition, or undefined if none is known. */
  leaderOf(partition: PartitionId): NodeId | undefined {
    return this.#forwarding.leaderOf(partition);
  }

  /** Returns a peer's applied index from its latest digest, or 0 if it has reported none. */
  appliedBy(peer: NodeId, partition: PartitionId): LogIndex {
    return this.#digests.appliedBy(peer, partition);
  }

  /**
   * Returns the latest timestamp that the clocks of a majority of system-group voters have passed (X16), or undefined
   * until enough voters have reported their clocks.
   */
  agreedMs(): number | undefined {
    return this.#context.agreedTime.of(this.configurationOf(SYSTEM_PARTITION));
  }

  /** Returns cluster time (B4): like `agreedMs`, but nearly the same on every node. */
  clusterMs(): number | undefined {
    return this.#context.agreedTime.precise(this.configurationOf(SYSTEM_PARTITION));
  }

  /** Returns how many milliseconds each linked peer's clock is ahead of ours, minus the latency of its last message. */
  clockOffsets(): Map<NodeId, number> {
    const { transport } = this.#options;
    return new Map(
      [...this.#context.agreedTime.offsets()].filter(
        ([peer]) => this.#isNeighbor(peer) && transport.isLinked(peer),
      ),
    );
  }

  /** Returns, for each peer, the committed entries that our replicas keep because that peer has not applied them. */
  hints(): Map<NodeId, Hints> {
    return keptHints(this.#options.self, this.#replicas.values(), (peer, partition) =>
      this.#hintsBeginAfter(peer, partition),
    );
  }

  /** Returns, for each peer, the hints that this node keeps as a stand-in for partitions it does not hold. */
  standInHints(): Map<NodeId, Hints> {
    return this.#standIns?.hints() ?? new Map<NodeId, Hints>();
  }

  /** Returns the age of this node's oldest hint in milliseconds, or 0 if it has no long-lived hints. */
  oldestHintAgeMs(): number {
    let oldestMs = Infinity;
    for (const { log } of this.#replicas.values())
      oldestMs = Math.min(oldestMs, log.oldestHintMs ?? Infinity);
    return Math.max(0, this.#options.clock.wallMs() - oldestMs);
  }

  /**
   * Compares the replicas of a local partition and repairs any differences (see scrub.ts), after the current scrub has
   * finished. Returns undefined if they cannot be compared right now.
   */
  async scrub(partition: PartitionId): Promise<ScrubReport | undefined> {
    const replica = this.#replicas.get(partition);
    return replica === undefined ? undefined : this.#scrub.scrub(replica);
  }

  // Requests.

  write(
    partition: PartitionId,
    command: Uint8Array,
    options: WriteOptions,
    depth?: number,
  ): Promise<Uint8Array> {
    this.#ticker.speedUp();
    return this.#clientRequests.write(partition, command, options, depth);
  }

  read(
    partition: PartitionId,
    command: Uint8Array,
    options: ReadOptions,
    depth?: number,
  ): Promise<Uint8Array> {
    this.#ticker.speedUp();
    return this.#clientRequests.read(partition, command, options, depth);
  }

  cachedView(partition: PartitionId, options: ReadOptions): CachedView | undefined {
    return this.#failed ? undefined : this.#clientRequests.cachedView(partition, options);
  }

  // Peers.

  /** Sends a digest to every peer now, without waiting for the next interval. */
  announce(): void {
    this.#digests.announce();
  }

  /** Calls `listener` whenever a digest arrives or a link breaks. Returns a function that unsubscribes it. */
  onPeerChange(listener: () => void): () => void {
    return this.#digests.onPeerChange(listener);
  }

  /** Handles a message from a peer. Called by the transport's owner. */
  onMessage(from: NodeId, received: PeerMessage): void {
    if (this.#failed || this.#stopped) return;
    const message = renumbered(received, this.#context.store.nodeFamily);
    switch (message.kind) {
      case "forward":
        this.#ticker.speedUp();
        return this.#forwarding.receive(from, message);
      case "forwardReply":
        return this.#forwarding.onReply(from, message);
      case "barrierRequest":
        return this.#context.barriers.onRequest(from, message);
      case "barrierReply":
        return this.#context.barriers.onReply(from, message);
      case "digest":
        this.#context.agreedTime.heard(from, message.wallMs);
        return this.#digests.receive(from, message);
      case "control":
        return;
      default:
        return this.#onPartitionMessage(from, message);
    }
  }

  /** Delivers a message only if its configuration epoch matches ours (R31). */
  #onPartitionMessage(from: NodeId, message: PartitionMessage): void {
    const { partition } = message;
    const epoch = this.#replicas.epochOf(partition);
    if (message.epoch === epoch) {
      try {
        return this.#deliver(from, message);
      } catch (error) {
        this.#rethrow(error);
      }
    }
    if (message.epoch > epoch) this.#earlyMessages.hold(from, message);
    if (message.epoch !== this.configurationOf(partition).epoch)
      this.#options.onEpochMismatch?.(from, partition, message.epoch);
  }

  #deliver(from: NodeId, message: PartitionMessage): void {
    const replica = this.#replicas.get(message.partition);
    switch (message.kind) {
      case "scrubReply":
      case "scrubRows":
        return this.#scrub.onReply(from, message);
      case "quorumRead":
      case "quorumReadReply":
        return this.#quorumReads.receive(from, message);
      case "hintRequest":
        return this.#standIns?.reply(from, message);
      case "hints":
        return this.#standIns?.take(from, message);
      case "catchUp":
        // If this node has no replica, serve the request from any hints that it keeps as the sender's stand-in.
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
      this.#context.barriers.linkBroke(peer);
      this.#forwarding.linkBroke(peer);
      this.#scrub.linkBroke(peer);
      this.#digests.linkBroke(peer);
    }
    for (const replica of this.#replicas.values()) replica.linkChanged(peer, up);
    if (up && this.#isNeighbor(peer)) this.#digests.linkCameUp(peer);
  }

  // Time.

  /** Runs periodic work. Returns true if pending work needs frequent ticks. */
  #tick(now: number): boolean {
    const { barriers } = this.#context;
    barriers.expire(now);
    this.#forwarding.expire(now);
    this.#quorumReads.tick(now);
    let isBusy = barriers.isBusy || this.#forwarding.count > 0 || this.#quorumReads.isWatching;
    for (const replica of this.#replicas.values()) {
      if (!replica.busy) continue;
      isBusy = true;
      replica.tick(now);
    }
    this.#digests.tick(now);
    if (this.#maintenance.tick(now)) {
      for (const replica of this.#replicas.values()) isBusy ||= replica.busy;
      this.#replicas.openWaitingChildren();
      this.#scrub.maintain(now);
      this.#standIns?.maintain(now);
    }
    return isBusy;
  }

  #isNeighbor(peer: NodeId): boolean {
    return this.#options.neighbors?.()?.has(peer) !== false;
  }

  /** Every member follows the system group, but only neighbors report their progress. The voters keep the hints for the rest. */
  #hintsBeginAfter(peer: NodeId, partition: PartitionId): LogIndex {
    return partition !== SYSTEM_PARTITION || this.#isNeighbor(peer)
      ? this.appliedBy(peer, partition)
      : Infinity;
  }

  #isLeaving(nodeId: NodeId): boolean {
    return this.#options.isLeaving?.(nodeId) === true;
  }

  #fail(error: unknown): void {
    if (this.#failed || this.#stopped) return;
    this.#failed = true;
    this.#groupCommit.halt();
    this.#forwarding.halt();
    this.#options.onFailure(error);
  }

  /**
   * Rethrows `error`. If it is a failed assertion, first stops the node so that the next turn is never written, even if
   * the caller catches the error.
   */
  #rethrow(error: unknown): never {
    if (error instanceof FailedAssertion) this.#fail(error);
    throw error;
  }

  // Configurations.

  /** Calls `OpenReplicas.reconfigure`, then delivers the messages that were waiting for these configurations. */
  async reconfigure(configurations: readonly Configuration[]): Promise<void> {
    if (this.#stopped) return;
    try {
      await this.#replicas.reconfigure(configurations, () => {
        if (configurations.length - 1 > this.#current.map.all.length)
          this.#current = this.#partitionsOf(configurations);
      });
    } catch (error) {
      this.#rethrow(error);
    }
    this.#releaseMessages();
  }

  #releaseMessages(): void {
    if (this.#stopped) return;
    this.#earlyMessages.release(
      (partition) => this.#replicas.epochOf(partition),
      (from, message) => this.#onPartitionMessage(from, message),
    );
  }

  #partitionsOf(configurations: readonly Configuration[]): Partitions {
    const map = PartitionMap.of(this.#options.store.nodeFamily, configurations.length - 1);
    return {
      map,
      write: (partition, command, options) => this.write(partition, command, options, map.depthOf(partition)),
      read: (partition, command, options) => this.read(partition, command, options, map.depthOf(partition)),
    };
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
