/**
 * Manages the topology on a cluster member. It follows updates from the system group and from peers, reports this
 * node's progress, handles join requests, and deletes partitions that have moved away.
 *
 * The node that is "on duty" also executes moves. This is the system group's leader, or the first reachable voter if
 * there is no leader. Reports go to all voters, so whichever voter takes over already has them.
 */
import type { Background } from "../../core/background.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import {
  type Epoch,
  type LogIndex,
  type NodeId,
  type PartitionId,
  SYSTEM_PARTITION,
} from "../../core/ids.js";
import { Ticker } from "../../core/async/ticker.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import type { Transport } from "../../replication/transport.js";
import { isQuorum, majorityOf } from "../../ring/configuration.js";
import { lastRecoveryOf, memberOf, takesPart, type Topology } from "../../ring/topology.js";
import { StoreClosedError } from "../../storage/errors.js";
import type { Store } from "../../storage/store.js";
import { judgeTopology } from "../changes/topology-judge.js";
import { checkFences, type FenceCheckOptions } from "./fence-check.js";
import { JoinRequests, type JoinRequestsOptions } from "./join-requests.js";
import { Moves, type MoveDriverOptions } from "./moves.js";
import { hasNewMoves, MoveProgress } from "./move-progress.js";
import { estimateSizes } from "./partition-sizes.js";
import { Splits, type SplitsOptions } from "./splits.js";
import { TopologyApplier, type TopologyApplierOptions } from "./topology-applier.js";
import {
  decodeTopologyMessage,
  encodeTopologyMessage,
  TOPOLOGY_TOPIC,
  type TopologyMessage,
} from "./topology-message.js";
import { PATCH_COUNT_RECORD, TOPOLOGY_RECORD, topologyRecordsIn } from "./topology-record.js";
import type { TopologyRequestContext } from "./topology-request.js";
import { reportOf, type TopologyReport } from "./topology-report.js";
import { TopologyWriter, type TopologyWriterOptions } from "./topology-writer.js";
import { Upgrade, type NodeVersions } from "./upgrade.js";

/** How often a report is built while partitions are moving. It is only sent if it has changed. */
const REPORT_MS = 100;
/** An unchanged report is resent after this long, in case it was lost. */
const REPEAT_MS = 2_000;
/** How often the bytes copied so far are reported. They change all the time, and no step waits for them. */
const COPIED_MS = 500;
/** Minimum interval between messages sent to the same peer about an epoch mismatch. */
const ASK_MS = 100;

export interface TopologyDriverOptions
  extends
    Pick<FenceCheckOptions, "commitBarrier" | "dial">,
    Pick<JoinRequestsOptions, "clusterName" | "joining" | "runningAs">,
    Pick<MoveDriverOptions, "isDiskFull">,
    Pick<SplitsOptions, "sendSplitStep">,
    Pick<TopologyApplierOptions, "growStore"> {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly background: Pick<Background, "isYielding">;
  readonly store: Store;
  readonly versions: NodeVersions;
  readonly transport: Transport;
  readonly replication: ReplicationDriver;
  readonly systemGroup: SystemGroup;
  /** The topology that replication was started with. */
  readonly topology: Topology;
  /** Whether the link to a node stays open (S19). It changes with `onChange`. */
  readonly isNeighbor: (nodeId: NodeId) => boolean;
  /** Whether this node's store has lost writes, and so perhaps topologies (R16, R42). */
  readonly mayBeOutdated: () => boolean;
  /**
   * Extra changes to commit to the system group along with the first topology recorded after an unsafe recovery (R33).
   */
  readonly lineageChanges: TopologyWriterOptions["lineageChanges"];
  /** Says why this node could not run with so many partitions, if it could not. */
  readonly obstacleToGrowth: (partitionCount: number) => string | undefined;
  /** Runs `work` after handing this node's leadership over, and lets it lead again afterwards. */
  readonly whileResigned: (work: () => Promise<void>) => Promise<void>;
  /** Called when a newer topology becomes active on this node. */
  readonly onChange: (topology: Topology, before: Topology) => void;
  readonly log: (what: object, message: string) => void;
  readonly fail: (error: unknown) => void;
}

export class TopologyDriver {
  readonly writer: TopologyWriter;
  readonly moves: Moves;
  readonly splits: Splits;
  readonly upgrade: Upgrade;
  readonly #options: TopologyDriverOptions;
  readonly #applier: TopologyApplier;
  #leftovers: readonly PartitionId[] = [];
  #lastReport = "";
  #reportedMs = -Infinity;
  readonly #askedMs = new Map<NodeId, number>();
  readonly #progress = new MoveProgress();
  /** The partitions' sizes when the latest plan began. Measuring them at every step would cost more than the step. */
  #sizes: Promise<(partition: PartitionId) => number> | undefined;
  /** The newest epoch that this node has asked a peer for. */
  #fetched = { epoch: 0, atMs: -Infinity };
  /** The id of the last split for which this node was told to reopen its store. */
  #grownFor = 0;
  /** The highest epoch that was logged as diverged. */
  #divergedEpoch = 0;
  /** The epoch of the latest lineage that has superseded the topology of this node. */
  #supersededAt = 0;
  readonly #joinRequests: JoinRequests;
  readonly #reporting: Ticker;
  readonly #stops: (() => void)[] = [];

  constructor(options: TopologyDriverOptions) {
    const { self, replication, systemGroup } = options;
    this.#options = options;
    this.#applier = new TopologyApplier({
      ...options,
      onChange: (after, before) => this.#changed(after, before),
    });
    this.#reporting = new Ticker({
      clock: options.clock,
      tickMs: REPORT_MS,
      tick: (nowMs) => this.#sendReport(nowMs),
    });
    const leadsSystemGroup = (): boolean =>
      replication.replicaOf(SYSTEM_PARTITION)?.consensus.isOpen ?? false;
    this.writer = new TopologyWriter({
      systemGroup,
      leadsSystemGroup,
      known: () => this.#applier.topology,
      lineageChanges: options.lineageChanges,
      checkFences: (before, after) => checkFences(before, after, { ...options, ...this.context() }),
    });
    this.#joinRequests = new JoinRequests({
      ...options,
      writer: this.writer,
      topology: () => this.topology,
      estimateSizes: () => this.estimateSizes(),
      send: (to, message) => this.#send(to, message),
      fail: (error) => this.#fail(error),
    });
    this.upgrade = new Upgrade({
      ...options,
      writer: this.writer,
      topology: () => this.topology,
      take: (topology) => this.take(topology),
      send: (to, message) => this.#send(to, message),
    });
    this.splits = new Splits({
      ...options,
      writer: this.writer,
      topology: () => this.topology,
      take: (topology) => this.take(topology),
      onDuty: () => this.onDuty === self,
      reportOf: (nodeId) => {
        if (nodeId === self) return this.#report();
        return options.transport.isLinked(nodeId) ? this.moves.reports.get(nodeId) : undefined;
      },
      sendGrow: (to, { id }) => (to === self ? this.#grow(id) : this.#send(to, { kind: "grow", split: id })),
    });
    this.moves = new Moves({
      ...options,
      writer: this.writer,
      topology: () => this.#applier.topology,
      isReachable: (nodeId) => options.transport.isLinked(nodeId),
      report: () => this.#report(),
      onDuty: () => this.onDuty === self,
      leadsSystemGroup,
      wakeSystemGroup: () => systemGroup.refresh(),
      sendDrop: (to, partitions) => {
        if (to === self) void this.#drop(partitions);
        else this.#send(to, { kind: "drop", partitions });
      },
    });
  }

  get self(): NodeId {
    return this.#options.self;
  }

  get wallMs(): number {
    return this.#options.clock.wallMs();
  }

  get topology(): Topology {
    return this.#applier.topology;
  }

  isReachable(nodeId: NodeId): boolean {
    return nodeId === this.self || this.#options.transport.isLinked(nodeId);
  }

  /** Empty unless the cluster has given up this node's history. */
  get notReadyReason(): string {
    if (this.#supersededAt <= lastRecoveryOf(this.topology)) return "";
    return `this node has missed the unsafe recovery or accepted loss at epoch ${this.#supersededAt}, and cannot catch up: stop it and replace it`;
  }

  /** The node that currently executes moves, as far as this node knows. Undefined if no voter is reachable. */
  get onDuty(): NodeId | undefined {
    const leader = this.#options.replication.leaderOf(SYSTEM_PARTITION);
    const { voters } = this.topology;
    if (leader !== undefined && voters.includes(leader) && this.isReachable(leader)) return leader;
    return voters.find((nodeId) => this.isReachable(nodeId));
  }

  /** The highest epoch this node has seen, whether active, pending, or in its copy of the system group. */
  get newestEpoch(): Epoch {
    const recorded = this.#recorded?.epoch ?? 1;
    return Math.max(this.#applier.newest.epoch, recorded);
  }

  /** The system group log index that `newestEpoch` reflects. It can lag the applied index while the disk is slow. */
  get followedIndex(): LogIndex {
    return this.#options.systemGroup.version;
  }

  /** Partitions for which this node still has data but is no longer a replica. */
  get leftovers(): readonly PartitionId[] {
    return this.#leftovers;
  }

  /** Returns a function that estimates the size of one replica of a partition, in bytes. */
  estimateSizes(): Promise<(partition: PartitionId) => number> {
    return estimateSizes(this.#options.replication);
  }

  /**
   * Adopts a topology that was committed or produced by an unsafe recovery. Resolves once it is persisted and active on
   * this node.
   */
  take(topology: Topology): Promise<void> {
    this.#offer(topology);
    return this.#applier.run(() => Promise.resolve());
  }

  /** See `PartitionRouter.cutoverAtMs`. */
  cutoverAtMs(child: PartitionId): number {
    // Replication shows a child before its topology is active.
    const { cutoverTimes, foundingCount } = this.#applier.newest;
    const timeMs = cutoverTimes[child - foundingCount];
    if (timeMs !== undefined) return timeMs;
    throw new CoveyError("ServiceUnavailable", `the split of partition ${child} is not recorded yet`);
  }

  /** Resolves once every cutover that this node's copy of the system group has recorded is active on this node. */
  async untilCutoversActive(): Promise<void> {
    const recorded = this.#recorded;
    if (recorded !== undefined && recorded.partitionCount > this.topology.partitionCount)
      await this.take(recorded);
  }

  /**
   * Returns the groups in which this node cannot reach a majority. The system group is listed as
   * `SYSTEM_PARTITION`. Returns an empty list once this node has left the cluster, because the other nodes are then unreachable by
   * design, not because they have failed.
   */
  withoutMajority(): PartitionId[] {
    const { replication } = this.#options;
    const { isReachable } = this.context();
    return this.#watchedGroups().filter(
      (group) => !isQuorum(replication.configurationOf(group), isReachable),
    );
  }

  /** Returns the groups that already have unreachable voters and would lose their majority if one more failed. */
  atRisk(): PartitionId[] {
    const { replication } = this.#options;
    const { isReachable } = this.context();
    const isAtRisk = (voters: readonly NodeId[]): boolean => {
      const reachable = voters.filter(isReachable).length;
      return reachable < voters.length && reachable === majorityOf(voters.length);
    };
    return this.#watchedGroups().filter((group) => {
      const configuration = replication.configurationOf(group);
      return isQuorum(configuration, isReachable) && configuration.voters.some(isAtRisk);
    });
  }

  #watchedGroups(): PartitionId[] {
    const { self, replication } = this.#options;
    const isMember = this.topology.members.some(({ nodeId }) => nodeId === self);
    return isMember ? [...replication.current.map.all, SYSTEM_PARTITION] : [];
  }

  get progress() {
    return this.#progress.view(this.#options.clock.monotonicMs(), (partition) =>
      this.moves.copiedOf(partition),
    );
  }

  /** Returns the context needed to plan an operator's request. */
  context(): Omit<TopologyRequestContext, "bytesOf"> {
    const { clock, joining, runningAs } = this.#options;
    return {
      runningAs,
      isDead: joining.isDead,
      isReachable: (nodeId) => this.isReachable(nodeId),
      newcomers: this.#joinRequests.newcomers.list(clock.monotonicMs()),
    };
  }

  /**
   * Starts following topology updates, sending reports and executing moves. Resolves once the current topology is on
   * disk.
   */
  async start(): Promise<void> {
    const { systemGroup } = this.#options;
    await this.#applier.start();
    await this.#applier.run(() => this.#findLeftovers());
    this.#stops.push(
      systemGroup.onChange((keys) => {
        if (keys.includes(TOPOLOGY_RECORD) || keys.includes(PATCH_COUNT_RECORD)) this.#followRecord();
      }),
      () => this.#reporting.stop(),
    );
    this.#reporting.start();
    this.#followRecord();
    this.#observeProgress();
    this.moves.start();
    this.splits.wake();
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop();
    this.moves.stop();
    this.splits.stop();
    await this.#applier.stop();
  }

  /** Handles a control message on `TOPOLOGY_TOPIC`. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    const message = decodeTopologyMessage(bytes);
    if (message.kind === "join") return this.#joinRequests.receive(from, message);
    if (message.kind === "document") return this.#offer(message.topology, from);
    if (memberOf(this.topology, from) !== undefined) return this.#handleMessage(from, message);
    // The sender is not a member, for example because it was removed and does not know yet.
    this.#send(from, { kind: "document", topology: this.topology });
  }

  /**
   * Called when a peer has a different epoch for a partition, which means that one of the two nodes is behind (R31).
   */
  onEpochMismatch(peer: NodeId, partition: PartitionId, theirEpoch: Epoch): void {
    const { clock, replication } = this.#options;
    const now = clock.monotonicMs();
    if (now - (this.#askedMs.get(peer) ?? -Infinity) < ASK_MS) return;
    this.#askedMs.set(peer, now);
    const isBehind = theirEpoch > replication.configurationOf(partition).epoch;
    if (isBehind) this.onPeerEpoch(peer, this.topology.epoch + 1);
    else this.#send(peer, { kind: "announce", epoch: this.topology.epoch });
  }

  /** Fetches the topology if a peer is known to have a newer epoch, for example through gossip. */
  onPeerEpoch(peer: NodeId, epoch: Epoch): void {
    const nowMs = this.#options.clock.monotonicMs();
    // All peers report a new epoch at about the same time, and one copy of the topology is enough.
    const isAsked = epoch <= this.#fetched.epoch && nowMs - this.#fetched.atMs < ASK_MS;
    if (epoch <= this.#applier.newest.epoch || isAsked) return;
    this.#fetched = { epoch, atMs: nowMs };
    this.#send(peer, { kind: "fetch" });
  }

  #handleMessage(from: NodeId, message: Exclude<TopologyMessage, { kind: "join" | "document" }>): void {
    switch (message.kind) {
      case "announce":
        return this.onPeerEpoch(from, message.epoch);
      case "fetch":
        return this.#send(from, { kind: "document", topology: this.topology });
      case "report":
        this.onPeerEpoch(from, message.report.epoch);
        return this.moves.reported(from, message.report);
      case "drop":
        void this.#drop(message.partitions);
        return;
      case "grow":
        return this.#grow(message.split);
      case "askVersions":
      case "versions":
        return this.upgrade.receive(from, message);
      case "joinRefused":
        return;
    }
  }

  /** Every topology that reaches a member comes through here. */
  #offer(offered: Topology, sender?: NodeId): void {
    const { mayBeOutdated, log } = this.#options;
    const own = this.#applier.newest;
    const local = {
      mayBeOutdated: mayBeOutdated(),
      isReachable: (nodeId: NodeId) => this.isReachable(nodeId),
    };
    switch (judgeTopology(own, offered, sender, local)) {
      case "adopt":
        return this.#applier.adopt(offered);
      case "fetch":
        return this.#fetchFromMemberOf(offered);
      case "ignore":
        return;
      case "superseded":
        if (lastRecoveryOf(offered) <= this.#supersededAt) return;
        this.#supersededAt = lastRecoveryOf(offered);
        return log(
          { recoveryEpoch: this.#supersededAt, peer: sender },
          "the cluster has given up this node's history: stop it and replace it",
        );
      case "diverged":
        if (sender !== undefined) this.#send(sender, { kind: "document", topology: this.topology });
        if (offered.epoch <= this.#divergedEpoch) return;
        this.#divergedEpoch = offered.epoch;
        log(
          { epoch: offered.epoch, ownEpoch: own.epoch, peer: sender },
          "ignoring a topology of another lineage",
        );
    }
  }

  /** In a large cluster, only voters gossip the newest epoch (S19), and all of them may have joined while this node was away. */
  #fetchFromMemberOf(newer: Topology): void {
    const { transport } = this.#options;
    const source = this.topology.members.find(
      ({ nodeId }) => memberOf(newer, nodeId) && transport.isLinked(nodeId),
    );
    if (source !== undefined) this.#send(source.nodeId, { kind: "fetch" });
  }

  get #recorded(): Topology | undefined {
    return topologyRecordsIn(this.#options.systemGroup).topology;
  }

  #followRecord(): void {
    if (this.#recorded !== undefined) this.#offer(this.#recorded);
  }

  #changed(topology: Topology, before: Topology): void {
    // Notify removed members directly. They will be disconnected soon and cannot learn of their removal from the log.
    const { self, isNeighbor } = this.#options;
    for (const { nodeId } of before.members)
      if (nodeId !== self && isNeighbor(nodeId) && memberOf(topology, nodeId) === undefined)
        this.#send(nodeId, { kind: "document", topology });
    if (hasNewMoves(topology, before)) this.#sizes = undefined;
    this.#observeProgress();
    this.#options.onChange(topology, before);
    void this.#applier.run(() => this.#findLeftovers());
    this.#reporting.speedUp();
    this.moves.pollSoon();
    this.splits.wake();
  }

  /** Reopens the store with families for the split's children (L14). */
  #grow(id: Epoch): void {
    const { store, growStore, obstacleToGrowth, whileResigned, log } = this.#options;
    const { split } = this.topology;
    if (split?.id !== id || store.partitionCount >= split.count || this.#grownFor === id) return;
    this.#grownFor = id;
    const reason = obstacleToGrowth(split.count);
    if (reason !== undefined) return log({ reason }, "this node cannot take part in the split");
    whileResigned(() => growStore(split.count))
      .then(() => log({ partitionCount: split.count }, "store reopened for a split"))
      .catch((error: unknown) => this.#fail(error));
  }

  #observeProgress(): void {
    const { clock } = this.#options;
    const { topology } = this;
    (this.#sizes ??= this.estimateSizes())
      .then((bytesOf) => this.#progress.observe(topology, bytesOf, clock.monotonicMs()))
      .catch((error: unknown) => this.#fail(error));
  }

  /** An estimate of sizes may outlast `stop`, and then finds the store closed. */
  #fail(error: unknown): void {
    if (this.#stops.length > 0 || !(error instanceof StoreClosedError)) this.#options.fail(error);
  }

  #report(): TopologyReport {
    const { replication, store } = this.#options;
    return reportOf(this.topology, replication, {
      leftovers: this.#leftovers,
      families: store.partitionCount,
    });
  }

  /**
   * Sends this node's report to the voters if it has changed or is due to be resent. Returns whether it is likely to
   * change again soon.
   */
  #sendReport(nowMs: number): boolean {
    const { self, transport } = this.#options;
    const report = this.#report();
    const text = JSON.stringify({ ...report, copied: [] }, (key, value: unknown) =>
      key === "bytes" ? 0 : value,
    );
    const isNew = text !== this.#lastReport;
    if (isNew || nowMs - this.#reportedMs >= (report.copied.length > 0 ? COPIED_MS : REPEAT_MS)) {
      this.#lastReport = text;
      this.#reportedMs = nowMs;
      for (const voter of this.topology.voters)
        if (voter !== self && transport.isLinked(voter)) this.#send(voter, { kind: "report", report });
      this.moves.pollSoon();
    }
    return (
      isNew || report.split !== undefined || this.topology.partitions.some(({ phase }) => phase !== "stable")
    );
  }

  async #findLeftovers(): Promise<void> {
    this.#leftovers = await this.#options.replication.leftovers();
  }

  #drop(partitions: readonly { readonly partition: PartitionId; readonly epoch: Epoch }[]): Promise<void> {
    const { self, replication, log } = this.#options;
    return this.#applier.run(async () => {
      for (const { partition, epoch } of partitions) {
        const known = this.topology.partitions[partition];
        // Skip a drop request that was based on a different epoch. It will be sent again if it still applies.
        if (known?.epoch !== epoch || takesPart(known, self) || !this.#leftovers.includes(partition))
          continue;
        await replication.dropData(partition);
        log({ partition, epoch }, "data of moved partition deleted");
      }
      await this.#findLeftovers();
    });
  }

  #send(to: NodeId, message: TopologyMessage): void {
    const bytes = encodeTopologyMessage(message);
    this.#options.transport.send(to, { kind: "control", topic: TOPOLOGY_TOPIC, bytes });
  }
}
