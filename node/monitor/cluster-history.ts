/** Records the cluster's last hour: its load, its heat map, the usage of its tables and its events. See README.md. */
import { singleFlight } from "../../core/async/single-flight.js";
import type { NodeId } from "../../core/ids.js";
import type { Inspector } from "../../database/inspector.js";
import type { Member } from "../../gossip/wire/member.js";
import { memberOf } from "../../ring/topology.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { HISTORY_MS } from "../admin/api/summary.js";
import { EventLog, type ClusterView } from "./event-log.js";
import { LoadHistory, STEP_MS } from "./load-history.js";
import type { OwnReading } from "./load.js";
import { FRESH_MS_PER_ROW, sharedPoll, type PeerPoll, type PeerPollOptions } from "./peer-poll.js";
import type { PollReply } from "./poll-requests.js";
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
const HEAT_ROWS_MAX = 128;
/** Another node's history is worth fetching if it is longer than this node's by this much. */
const PAST_MS_MIN = 2_000;
const PAST_TIMEOUT_MS = 10_000;
/** For how long a node keeps trying to get a history. */
const PAST_ATTEMPTS_MS = 60_000;

export interface ClusterHistoryOptions extends Omit<PeerPollOptions, "replies"> {
  readonly inspector: Inspector;
  /** The nodes that gossip knows. */
  readonly members: () => readonly Member[];
  /** Whether this node leaves the polls to the system group's voters (S19). */
  readonly reliesOnVoters: () => boolean;
  readonly hasLostMajority: () => boolean;
  /** True until this node has caught up with what happened while it was away. */
  readonly isStarting: () => boolean;
}

export class ClusterHistory {
  /** Polls all members for their totals, unless that has just been done. */
  readonly readings;
  readonly #options: ClusterHistoryOptions;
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
  readonly #usage;
  readonly #past = singleFlight(() => this.#fetchPast());

  constructor(options: ClusterHistoryOptions, poll: PeerPoll) {
    const { self, clock, topology } = options;
    this.#options = options;
    this.#poll = poll;
    this.#sinceMs = clock.monotonicMs();
    this.#startedAtMs = clock.wallMs();
    this.#log = new EventLog(this.#startedAtMs, memberOf(topology(), self)?.name ?? self, this.#view());
    this.readings = sharedPoll(clock, () => this.#read());
    this.#usage = sharedPoll(
      clock,
      () => this.#readUsage(),
      ({ rows }) => Math.min(rows, MINUTE_MS / 2 / FRESH_MS_PER_ROW),
    );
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

  async load(afterMs: number, perNode: boolean): Promise<RouteOutput<"history">> {
    await this.#poll.briefly(this.#past());
    const points = this.#history.load.filter(({ atMs }) => atMs > afterMs);
    return { stepMs: STEP_MS, points: perNode ? points : points.map(({ atMs, total }) => ({ atMs, total })) };
  }

  async heat(afterMs: number): Promise<RouteOutput<"heat">> {
    await this.#poll.briefly(this.#past());
    this.#history.setPartitionsPerRow(this.#partitionsPerRow);
    const points = this.#history.heat.filter(({ atMs }) => atMs > afterMs);
    return { stepMs: STEP_MS, partitionsPerRow: this.#partitionsPerRow, points };
  }

  async events(afterMs: number): Promise<RouteOutput<"events">> {
    await this.#poll.briefly(this.#past());
    this.noticeChanges();
    return { events: this.#log.events.filter(({ atMs }) => atMs > afterMs) };
  }

  async usage(): Promise<PollReply<"allUsage">> {
    const { sums } = await this.#usage();
    return { windowMs: Math.min(HISTORY_MS, this.#historyMs), tables: [...sums.values()] };
  }

  /** Adds what other nodes' histories need to this node's reading. */
  complete(reading: OwnReading): PollReply<"reading"> {
    return {
      ...reading,
      accesses: this.#ownAccesses(),
      partitionsPerRow: this.#partitionsPerRow,
      historyMs: this.#historyMs,
    };
  }

  /** Returns the whole history, for a node that has just started. */
  handover(): PollReply<"past"> {
    return {
      historyMs: this.#historyMs,
      load: this.#history.load,
      heat: this.#history.heat,
      events: this.#log.events,
      usage: this.#ledger.handover(this.#options.clock.monotonicMs()),
    };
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

  async #read() {
    const readings = await this.#poll.askAll("reading");
    for (const [nodeId, { details }] of readings) this.#diskProblems.set(nodeId, details.diskProblem);
    const intervals = new Map(Array.from(readings, ([id, one]) => [id, this.#history.current(id, one)]));
    return { readings, intervals };
  }

  async #record(): Promise<void> {
    const { clock, topology } = this.#options;
    const atMs = clock.wallMs();
    const { readings } = await this.readings();
    this.#history.setPartitionsPerRow(this.#partitionsPerRow);
    this.#history.record(atMs, topology().members, readings);
  }

  async #readUsage() {
    await this.#poll.briefly(this.#past());
    const replies = await this.#poll.askAll("usage");
    this.#ledger.add(this.#options.clock.monotonicMs(), this.#poll.memberIds(), replies);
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
    const others = this.#poll.memberIds().filter((nodeId) => nodeId !== self);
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
