/** Serves the admin routes under `/cluster`: it polls all nodes, and keeps the last hour. See README.md. */
import { refusalOf } from "../../access/policies/authorizer.js";
import type { Caller } from "../../access/principal.js";
import { sharedResult, singleFlight } from "../../core/async/single-flight.js";
import { within } from "../../core/async/within.js";
import { CoveyError } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import type { Inspector } from "../../database/inspector.js";
import type { ItemStats } from "../../database/records/table-statistics-record.js";
import { derivedDataOf, enabledStream } from "../../database/tables/derived-data.js";
import type { Member } from "../../gossip/wire/member.js";
import { memberOf, type Topology } from "../../ring/topology.js";
import type { ParsedInput, RouteOutput } from "../admin/api/routes.js";
import { judgeStop, type StopJudgement } from "../admin/api/stop-safety.js";
import { HISTORY_MS } from "../admin/api/summary.js";
import { userOrRoleOf } from "../security/auth-context.js";
import { balancingOf } from "./balancing.js";
import { EventLog, type ClusterView } from "./event-log.js";
import { busiestPrincipalsOf, hotReplyOf, hotSpotsOf, type IsAllowed } from "./hot-spots.js";
import { LoadHistory, STEP_MS } from "./load-history.js";
import { loadOf, type OwnReading } from "./load.js";
import { REPLY_TIMEOUT_MS, PeerPoll, type PeerPollOptions } from "./peer-poll.js";
import type { PollReply, PollRequest, Summary } from "./poll-requests.js";
import { MINUTE_MS, UsageLedger } from "./usage-ledger.js";

/** The events that a starting node would take for new when it catches up. */
const LEARNED_LATE = new Set([
  "tableDeleted",
  "leaderMoved",
  "replicaMoved",
  "balancingPaused",
  "balancingResumed",
]);
const TICK_MS = 1_000;
/** Requests share the replies of a poll for this long. */
const FRESH_MS = 500;
/** Stats by table are shared for this long for each row that was read, so they cost little however many there are. */
const FRESH_MS_PER_ROW = 15;
const HEAT_ROWS_MAX = 128;
/** Another node's history is worth fetching if it is longer than this node's by this much. */
const PAST_MS_MIN = 2_000;
const PAST_TIMEOUT_MS = 10_000;
/** For how long a node keeps trying to get a history. */
const PAST_ATTEMPTS_MS = 60_000;
/** A voter may have to wait for a history, and then for a poll. */
const SUMMARY_TIMEOUT_MS = 3 * REPLY_TIMEOUT_MS;
const VOTERS_ASKED_MAX = 2;
const DRAIN_TIMEOUT_MS = 8_000;
/** A node gives the object store this long to respond to a check. */
export const STORE_CHECK_MS = 5_000;

export interface ClusterMonitorOptions extends Omit<PeerPollOptions, "replies"> {
  readonly inspector: Inspector;
  readonly topology: () => Topology;
  /** The nodes that gossip knows. */
  readonly members: () => readonly Member[];
  /** Whether this node leaves the polls to the system group's voters (S19). */
  readonly reliesOnVoters: () => boolean;
  /** Opens the idle links to these nodes, or gives up after a few seconds. */
  readonly dial: (nodes: readonly NodeId[]) => Promise<void>;
  readonly hasLostMajority: () => boolean;
  /** True until this node has caught up with what happened while it was away. */
  readonly isStarting: () => boolean;
  readonly clockOffsets: () => ReadonlyMap<NodeId, number>;
  readonly own: {
    reading(): OwnReading;
    usage(): PollReply<"usage">;
    leading(): PollReply<"leading">;
    principals(): PollReply<"hot">["principals"];
    /** Resolves within `STORE_CHECK_MS`. */
    backup(storeId: string | undefined): Promise<PollReply<"backup">>;
    /** Does not wait for the handover. */
    setDraining(draining: boolean): boolean;
  };
}

export class ClusterMonitor {
  readonly #options: ClusterMonitorOptions;
  readonly #poll: PeerPoll;
  #history = new LoadHistory();
  readonly #ledger = new UsageLedger();
  readonly #log: EventLog;
  readonly #startedAtMs: number;
  readonly #diskProblems = new Map<NodeId, string>();
  readonly #timers: (() => void)[] = [];
  /** Monotonic time at which the history begins. */
  #sinceMs: number;
  #firstLinkMs: number | undefined;
  #hasPast = false;
  #tableNames: { readonly generation: number; readonly byId: ReadonlyMap<number, string> } | undefined;
  #lastSizes: ReadonlyMap<number, ItemStats> | undefined;

  readonly #readings;
  readonly #leading;
  readonly #hot;
  readonly #usage;
  readonly #sizes;
  readonly #past;
  readonly #summaries: { readonly [Name in Summary]: (about?: string) => Promise<PollReply<Name>> } = {
    allNodes: () => this.#allNodes(),
    allPartitions: () => this.#allPartitions(),
    allLoad: (afterMs) => this.#allLoad(Number(afterMs), false),
    allLoadByNode: (afterMs) => this.#allLoad(Number(afterMs), true),
    allHeat: (afterMs) => this.#allHeat(Number(afterMs)),
    allEvents: (afterMs) => this.#allEvents(Number(afterMs)),
    allUsage: async () => {
      const { sums } = await this.#usage();
      return { windowMs: Math.min(HISTORY_MS, this.#historyMs), tables: [...sums.values()] };
    },
    allHot: async () => [...(await this.#hot())],
    allBackups: (storeId) => this.#allBackups(REPLY_TIMEOUT_MS, storeId),
    allStoreChecks: (storeId) => this.#allBackups(REPLY_TIMEOUT_MS + STORE_CHECK_MS, storeId),
  };

  constructor(options: ClusterMonitorOptions) {
    const { self, clock, inspector, own, topology } = options;
    this.#options = options;
    this.#sinceMs = clock.monotonicMs();
    this.#startedAtMs = clock.wallMs();
    this.#log = new EventLog(this.#startedAtMs, memberOf(topology(), self)?.name ?? self, this.#view());
    this.#poll = new PeerPoll({
      ...options,
      replies: {
        ...this.#summaries,
        reading: () => ({
          ...own.reading(),
          accesses: this.#ownAccesses(),
          partitionsPerRow: this.#partitionsPerRow,
          historyMs: this.#historyMs,
        }),
        usage: () => own.usage(),
        leading: () => own.leading(),
        backup: (storeId) => own.backup(storeId),
        drain: () => own.setDraining(true),
        undrain: () => own.setDraining(false),
        hot: () => ({ ...hotReplyOf(inspector.traffic.report()), principals: own.principals() }),
        past: () => ({
          historyMs: this.#historyMs,
          load: this.#history.load,
          heat: this.#history.heat,
          events: this.#log.events,
          usage: this.#ledger.handover(clock.monotonicMs()),
        }),
      },
    });
    const shared = <Result>(compute: () => Promise<Result>, rows: (result: Result) => number = () => 0) =>
      sharedResult(clock, compute, (result) => Math.max(FRESH_MS, rows(result) * FRESH_MS_PER_ROW));
    this.#readings = shared(() => this.#read());
    this.#leading = shared(() => this.#askAll("leading"));
    this.#hot = shared(() => this.#askAll("hot"));
    this.#usage = shared(
      () => this.#readUsage(),
      ({ rows }) => Math.min(rows, MINUTE_MS / 2 / FRESH_MS_PER_ROW),
    );
    this.#sizes = shared(
      async () => (this.#lastSizes = await inspector.sizes()),
      ({ size }) => size * topology().partitionCount,
    );
    this.#past = singleFlight(() => this.#fetchPast());
  }

  start(): void {
    const { clock, reliesOnVoters } = this.#options;
    this.#timers.push(
      clock.every(TICK_MS, () => {
        this.noticeChanges();
        void this.#past();
      }),
      clock.every(STEP_MS, () => reliesOnVoters() || void this.#record()),
      clock.every(MINUTE_MS, () => reliesOnVoters() || void this.#usage()),
    );
  }

  stop(): void {
    for (const cancel of this.#timers.splice(0)) cancel();
    this.#poll.stop();
  }

  /** Handles a control message. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    // Nodes that only ask to join are linked too, and must not learn keys.
    if (memberOf(this.#options.topology(), from) !== undefined) this.#poll.receive(from, bytes);
  }

  /** Records an event for each change in gossip, the topology or the catalog since the last call. */
  noticeChanges(): void {
    const { clock, inspector, isStarting } = this.#options;
    const isNew = (name: string): boolean =>
      inspector.tables().some((table) => table.name === name && table.createdAtMs >= this.#startedAtMs);
    // A starting node learns of old changes. It gets their events, with the right times, from another node.
    this.#log.observe(
      clock.wallMs(),
      this.#view(),
      ({ kind, subject }) =>
        !isStarting() || (kind === "tableCreated" ? isNew(subject) : !LEARNED_LATE.has(kind)),
    );
  }

  async nodes(): Promise<RouteOutput<"nodes">> {
    const { self, clock } = this.#options;
    const { nodes, total } = await this.#summary("allNodes");
    // A voter gives the offsets from its own clock.
    const ownMs = nodes.find(({ nodeId }) => nodeId === self)?.clockOffsetMs ?? 0;
    const shifted = nodes.map((node) =>
      node.clockOffsetMs === undefined ? node : { ...node, clockOffsetMs: node.clockOffsetMs - ownMs },
    );
    return { nodeId: self, atMs: clock.wallMs(), nodes: shifted, total };
  }

  async balancing(): Promise<RouteOutput<"balancing">> {
    const { nodes } = await this.#summary("allNodes");
    return balancingOf(this.#options.topology(), nodes);
  }

  history({ afterMs, perNode }: ParsedInput<"history">): Promise<RouteOutput<"history">> {
    return this.#summary(perNode ? "allLoadByNode" : "allLoad", `${afterMs}`);
  }

  heat({ afterMs }: ParsedInput<"heat">): Promise<RouteOutput<"heat">> {
    return this.#summary("allHeat", `${afterMs}`);
  }

  events({ afterMs }: ParsedInput<"events">): Promise<RouteOutput<"events">> {
    return this.#summary("allEvents", `${afterMs}`);
  }

  partitions(): Promise<RouteOutput<"partitions">> {
    return this.#summary("allPartitions");
  }

  async tables(): Promise<RouteOutput<"tables">> {
    const sizing = this.#sizes();
    const [usage] = await Promise.all([
      this.#summary("allUsage"),
      this.#lastSizes ? this.#briefly(sizing) : sizing,
    ]);
    const sums = new Map(usage.tables.map((row) => [row[0], row]));
    const tables = this.#options.inspector.tables().map(({ id, name }) => {
      const [, requests = 0, throttles = 0, readUnits = 0, writeUnits = 0] = sums.get(name) ?? [];
      const { count: items = 0, bytes = 0 } = this.#lastSizes!.get(id) ?? {};
      return { name, requests, throttles, readUnits, writeUnits, items, bytes };
    });
    return {
      windowMs: usage.windowMs,
      tables: tables.sort((a, b) => (a.name < b.name ? -1 : 1)),
    };
  }

  /** `caller` is undefined if the node does not verify signatures. */
  async hot(caller: Caller | undefined): Promise<RouteOutput<"hot">> {
    const { clock, inspector, topology } = this.#options;
    const replies = new Map(await this.#summary("allHot"));
    // Evaluate the policies directly: hiding a key is not a refused request, and must not reach the audit log.
    const isAllowed: IsAllowed = (permission, count) =>
      caller === undefined || refusalOf(caller, permission, clock.wallMs(), count) === undefined;
    const spots = hotSpotsOf([...replies.values()], inspector, isAllowed);
    const principals = busiestPrincipalsOf(
      [...replies.values()],
      caller && userOrRoleOf(caller.principal),
      isAllowed,
    );
    const unreachable = topology().members.filter(({ nodeId }) => !replies.has(nodeId));
    return { ...spots, principals, unreachable: unreachable.map(({ name }) => name) };
  }

  /** Rejects with CoveyError if the table does not exist or the key does not fit it. */
  async locate({ table, key }: ParsedInput<"locate">): Promise<RouteOutput<"locate">> {
    const { partitions } = await this.partitions();
    const place = this.#options.inspector.locate(table, key);
    // The partition may have split since the poll.
    const leader = partitions[place.partition]?.leader;
    const topology = this.#options.topology();
    const replicas = topology.partitions[place.partition]!.replicas.map((nodeId) => {
      const { name, zone } = memberOf(topology, nodeId)!;
      return { nodeId, name, zone };
    });
    return { ...place, replicas, leader };
  }

  /** Rejects with CoveyError if there is no such member, or it does not reply. */
  async drainMember({
    node,
    draining,
  }: Omit<ParsedInput<"drainMember">, "force">): Promise<RouteOutput<"drainMember">> {
    const { self, transport } = this.#options;
    const member = this.#memberCalled(node);
    if (member.nodeId !== self && !transport.isLinked(member.nodeId))
      throw new CoveyError("ServiceUnavailable", `${member.name} is unreachable, so nothing was changed`);
    const [reply] = (
      await this.#poll.ask(draining ? "drain" : "undrain", [member.nodeId], DRAIN_TIMEOUT_MS)
    ).values();
    if (reply !== undefined) return { draining: reply };
    throw new CoveyError(
      "InternalServerError",
      `${member.name} did not answer, but may have got the request`,
    );
  }

  /**
   * Judges a stop of a member's machine, by default of this one. Resolves to undefined if this node has left the cluster, and
   * rejects with CoveyError if there is no such member.
   */
  async judgeStop(node?: string): Promise<StopJudgement | undefined> {
    const { self, topology, transport, dial } = this.#options;
    const member = node === undefined ? memberOf(topology(), self) : this.#memberCalled(node);
    if (member === undefined) return undefined;
    // Shared readings will not do: they would miss a drain that has just begun.
    await dial(this.#memberIds().filter((nodeId) => transport.isLinked(nodeId)));
    const readings = await this.#askAll("reading");
    const reports = new Map(Array.from(readings, ([nodeId, { details }]) => [nodeId, details]));
    const { members, voters, partitions, replicationFactor } = topology();
    const voting = members.map((one) => ({ ...one, votes: voters.includes(one.nodeId) }));
    return judgeStop({ members: voting, partitions, replicationFactor }, reports, member.machine);
  }

  /** Resolves to the state of backups on each member that responds. They need longer if they check the object store. */
  backupNodes(checksStore: boolean, storeId?: string): Promise<RouteOutput<"backupStatus">["nodes"]> {
    if (!checksStore) return this.#summary("allBackups", storeId);
    return this.#summary("allStoreChecks", storeId, SUMMARY_TIMEOUT_MS + STORE_CHECK_MS);
  }

  /** Resolves to a lookup of each node's free disk space, which is unknown if the node has not replied. */
  async freeBytes(): Promise<(nodeId: NodeId) => number | undefined> {
    const { nodes } = await this.nodes();
    return (id) => nodes.find(({ nodeId }) => nodeId === id)?.details?.diskBytesAvailable;
  }

  /** Returns the names of the tables that have a stream, in order. */
  tablesWithStreams(): string[] {
    const tables = this.#options.inspector
      .tables()
      .filter((table) => enabledStream(derivedDataOf(table)) !== undefined);
    return tables.map(({ name }) => name).sort();
  }

  #memberCalled(node: string): Topology["members"][number] {
    const { members } = this.#options.topology();
    const [member, ...others] = members.filter(({ nodeId, name }) => nodeId === node || name === node);
    if (member === undefined || others.length > 0)
      throw new CoveyError("ResourceNotFoundException", "no single member has this id or name");
    return member;
  }

  /** Asks a voter if this node relies on them. If none replies, this node polls all members itself, so that an outage can be seen. */
  async #summary<Name extends Summary>(
    name: Name,
    about?: string,
    timeoutMs = SUMMARY_TIMEOUT_MS,
  ): Promise<PollReply<Name>> {
    const { reliesOnVoters, topology, transport, dial } = this.#options;
    if (reliesOnVoters()) {
      const isLinked = (nodeId: NodeId): boolean => transport.isLinked(nodeId);
      for (const voter of topology().voters.filter(isLinked).slice(0, VOTERS_ASKED_MAX)) {
        const reply = (await this.#poll.ask(name, [voter], timeoutMs, about)).get(voter);
        if (reply !== undefined) return reply;
      }
      await dial(this.#memberIds().filter(isLinked));
    }
    return this.#summaries[name](about);
  }

  async #allNodes(): Promise<RouteOutput<"nodes">> {
    const { self, clock, members, clockOffsets } = this.#options;
    const { intervals } = await this.#readings();
    const topology = this.#options.topology();
    const gossiped = new Map(members().map((member) => [member.nodeId, member]));
    const offsets = new Map([[self, 0], ...clockOffsets()]);
    const replicas = new Map<NodeId, number>();
    for (const partition of topology.partitions)
      for (const nodeId of partition.replicas) replicas.set(nodeId, (replicas.get(nodeId) ?? 0) + 1);
    const nodes = topology.members.map(({ nodeId, name, zone, machine, state: membership }) => {
      const { state = "dead", status, adminAddress = "" } = gossiped.get(nodeId) ?? {};
      const interval = intervals.get(nodeId);
      const offsetMs = offsets.get(nodeId);
      return {
        nodeId,
        name,
        zone,
        machine,
        state,
        membership,
        draining: status?.draining ?? false,
        adminAddress,
        replicas: replicas.get(nodeId) ?? 0,
        reachable: interval !== undefined,
        ...(interval && {
          clockOffsetMs: offsetMs && Math.round(offsetMs),
          details: interval.after.details,
          load: loadOf([interval]),
        }),
      };
    });
    // Put node-9 before node-10.
    const order = new Intl.Collator("en", { numeric: true });
    return {
      nodeId: self,
      atMs: clock.wallMs(),
      nodes: nodes.sort((a, b) => order.compare(a.name, b.name)),
      total: loadOf([...intervals.values()]),
    };
  }

  async #allLoad(afterMs: number, perNode: boolean): Promise<RouteOutput<"history">> {
    await this.#briefly(this.#past());
    const points = this.#history.load.filter(({ atMs }) => atMs > afterMs);
    return { stepMs: STEP_MS, points: perNode ? points : points.map(({ atMs, total }) => ({ atMs, total })) };
  }

  async #allHeat(afterMs: number): Promise<RouteOutput<"heat">> {
    await this.#briefly(this.#past());
    this.#history.setPartitionsPerRow(this.#partitionsPerRow);
    const points = this.#history.heat.filter(({ atMs }) => atMs > afterMs);
    return { stepMs: STEP_MS, partitionsPerRow: this.#partitionsPerRow, points };
  }

  async #allEvents(afterMs: number): Promise<RouteOutput<"events">> {
    await this.#briefly(this.#past());
    this.noticeChanges();
    return { events: this.#log.events.filter(({ atMs }) => atMs > afterMs) };
  }

  async #allPartitions(): Promise<RouteOutput<"partitions">> {
    const claims = [...(await this.#leading())].flatMap(([leader, led]) =>
      led.map((one) => ({ ...one, leader })),
    );
    // A deposed leader may not know it yet. The claim with the highest round comes last, and wins.
    const newest = new Map(claims.sort((a, b) => a.round - b.round).map((claim) => [claim.partition, claim]));
    const partitions = this.#options.topology().partitions.map((_, partition) => {
      const { leader, hints = [] } = newest.get(partition) ?? {};
      return { leader, hints };
    });
    return { partitions };
  }

  async #allBackups(timeoutMs: number, storeId: string | undefined): Promise<PollReply<"allBackups">> {
    const replies = await this.#poll.ask("backup", this.#memberIds(), timeoutMs, storeId);
    const { members } = this.#options.topology();
    return members.flatMap(({ nodeId, name }) =>
      replies.has(nodeId) ? { name, ...replies.get(nodeId)! } : [],
    );
  }

  get #historyMs(): number {
    return Math.round(this.#options.clock.monotonicMs() - this.#sinceMs);
  }

  /** A power of two, so that it changes only once in a split. */
  get #partitionsPerRow(): number {
    return 2 ** Math.ceil(Math.log2(Math.ceil(this.#options.topology().partitionCount / HEAT_ROWS_MAX)));
  }

  #ownAccesses(): number[] {
    const perRow = this.#partitionsPerRow;
    const rows = Array<number>(Math.ceil(this.#options.topology().partitionCount / perRow)).fill(0);
    this.#options.inspector.traffic.accesses.forEach((count, partition) => {
      const row = Math.floor(partition / perRow);
      rows[row] = (rows[row] ?? 0) + count;
    });
    return rows;
  }

  #memberIds(): NodeId[] {
    return this.#options.topology().members.map(({ nodeId }) => nodeId);
  }

  #askAll<Name extends PollRequest>(request: Name): Promise<ReadonlyMap<NodeId, PollReply<Name>>> {
    return this.#poll.ask(request, this.#memberIds());
  }

  async #read() {
    const readings = await this.#askAll("reading");
    for (const [nodeId, { details }] of readings) this.#diskProblems.set(nodeId, details.diskProblem);
    const intervals = new Map(Array.from(readings, ([id, one]) => [id, this.#history.current(id, one)]));
    return { readings, intervals };
  }

  async #record(): Promise<void> {
    const { clock, topology } = this.#options;
    const atMs = clock.wallMs();
    const { readings } = await this.#readings();
    this.#history.setPartitionsPerRow(this.#partitionsPerRow);
    this.#history.record(atMs, topology().members, readings);
  }

  async #readUsage() {
    await this.#briefly(this.#past());
    const replies = await this.#askAll("usage");
    this.#ledger.add(this.#options.clock.monotonicMs(), this.#memberIds(), replies);
    const rows = [...replies.values()].reduce((sum, { tables }) => sum + tables.length, this.#ledger.rows);
    return { sums: this.#ledger.sums(), rows };
  }

  /** Takes over the longest history of the other nodes, so that a restart does not empty the charts. */
  async #fetchPast(): Promise<void> {
    const { self, clock, transport, reliesOnVoters } = this.#options;
    if (reliesOnVoters()) {
      // This node records nothing. If it becomes a voter, it starts over with another voter's history.
      [this.#sinceMs, this.#firstLinkMs, this.#hasPast] = [clock.monotonicMs(), undefined, false];
      if (this.#history.load.length > 0) this.#history = new LoadHistory();
      return;
    }
    if (this.#hasPast) return;
    const others = this.#memberIds().filter((nodeId) => nodeId !== self);
    if (!others.some((nodeId) => transport.isLinked(nodeId))) return;
    this.#firstLinkMs ??= clock.monotonicMs();
    const { readings } = await this.#read();
    const [source] = [...readings]
      .filter(([, { historyMs }]) => historyMs > this.#historyMs + PAST_MS_MIN)
      .sort(([, a], [, b]) => b.historyMs - a.historyMs)
      .map(([nodeId]) => nodeId);
    const past =
      source === undefined
        ? undefined
        : (await this.#poll.ask("past", [source], PAST_TIMEOUT_MS)).get(source);
    const isNoneLonger = source === undefined && others.every((nodeId) => readings.has(nodeId));
    const isTooLate = clock.monotonicMs() - this.#firstLinkMs > PAST_ATTEMPTS_MS;
    this.#hasPast = past !== undefined || isNoneLonger || isTooLate;
    if (past === undefined) return;
    this.#sinceMs = clock.monotonicMs() - past.historyMs;
    this.#history.adopt(past);
    this.#log.adopt(past.events);
    this.#ledger.adopt(clock.monotonicMs(), past.usage);
  }

  /** Waits for `work`, but no longer than for a node's reply. */
  #briefly(work: Promise<unknown>): Promise<unknown> {
    return within(this.#options.clock, REPLY_TIMEOUT_MS, () => work);
  }

  #view(): ClusterView {
    const { inspector, members, hasLostMajority } = this.#options;
    const topology = this.#options.topology();
    const { generation } = inspector;
    if (this.#tableNames?.generation !== generation)
      this.#tableNames = { generation, byId: new Map(inspector.tables().map(({ id, name }) => [id, name])) };
    const gossiped = new Map(members().map((member) => [member.nodeId, member]));
    const nodes = topology.members.map(({ nodeId, name }) => {
      const { state, status } = gossiped.get(nodeId) ?? {};
      const diskProblem = this.#diskProblems.get(nodeId);
      return [nodeId, { name, state, draining: status?.draining ?? false, diskProblem }] as const;
    });
    return {
      nodes: new Map(nodes),
      isMoving: topology.partitions.some(({ phase, target }) => phase !== "stable" || target !== undefined),
      partitionCount: topology.partitionCount,
      splitCount: topology.split?.count,
      balancing: topology.balancing,
      hasLostMajority: hasLostMajority(),
      tables: this.#tableNames.byId,
    };
  }
}
