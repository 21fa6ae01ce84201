/** Serves the admin routes under `/cluster`, from polls of all nodes and from the history. See README.md. */
import { refusalOf } from "../../access/policies/authorizer.js";
import type { Caller } from "../../access/principal.js";
import type { NodeId } from "../../core/ids.js";
import type { ItemStats } from "../../database/records/table-statistics-record.js";
import { derivedDataOf, enabledStream } from "../../database/tables/derived-data.js";
import { memberOf } from "../../ring/topology.js";
import type { ParsedInput, RouteOutput } from "../admin/api/routes.js";
import { userOrRoleOf } from "../security/auth-context.js";
import { balancingOf } from "./balancing.js";
import { ClusterHistory, type ClusterHistoryOptions } from "./cluster-history.js";
import { busiestPrincipalsOf, hotReplyOf, hotSpotsOf, type IsAllowed } from "./hot-spots.js";
import { loadOf, type OwnReading } from "./load.js";
import { MemberDrains, type MemberDrainsOptions } from "./member-drains.js";
import { PeerPoll, REPLY_TIMEOUT_MS, sharedPoll } from "./peer-poll.js";
import type { PollReply, Summary } from "./poll-requests.js";

/** A voter may have to wait for a history, and then for a poll. */
const SUMMARY_TIMEOUT_MS = 3 * REPLY_TIMEOUT_MS;
const VOTERS_ASKED_MAX = 2;
/** A node gives the object store this long to respond to a check. */
export const STORE_CHECK_MS = 5_000;

export interface ClusterMonitorOptions extends ClusterHistoryOptions, MemberDrainsOptions {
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
  readonly drains: MemberDrains;
  readonly #options: ClusterMonitorOptions;
  readonly #history: ClusterHistory;
  readonly #poll: PeerPoll;
  #lastSizes: ReadonlyMap<number, ItemStats> | undefined;

  readonly #leading;
  readonly #hot;
  readonly #sizes;
  readonly #summaries: { readonly [Name in Summary]: (about?: string) => Promise<PollReply<Name>> } = {
    allNodes: () => this.#allNodes(),
    allPartitions: () => this.#allPartitions(),
    allLoad: (afterMs) => this.#history.load(Number(afterMs), false),
    allLoadByNode: (afterMs) => this.#history.load(Number(afterMs), true),
    allHeat: (afterMs) => this.#history.heat(Number(afterMs)),
    allEvents: (afterMs) => this.#history.events(Number(afterMs)),
    allUsage: () => this.#history.usage(),
    allHot: async () => [...(await this.#hot())],
    allBackups: (storeId) => this.#allBackups(REPLY_TIMEOUT_MS, storeId),
    allStoreChecks: (storeId) => this.#allBackups(REPLY_TIMEOUT_MS + STORE_CHECK_MS, storeId),
  };

  constructor(options: ClusterMonitorOptions) {
    const { clock, inspector, own, topology } = options;
    this.#options = options;
    this.#poll = new PeerPoll({
      ...options,
      replies: {
        ...this.#summaries,
        reading: () => this.#history.complete(own.reading()),
        usage: () => own.usage(),
        leading: () => own.leading(),
        backup: (storeId) => own.backup(storeId),
        drain: () => own.setDraining(true),
        undrain: () => own.setDraining(false),
        hot: () => ({ ...hotReplyOf(inspector.traffic.report()), principals: own.principals() }),
        past: () => this.#history.handover(),
      },
    });
    this.#history = new ClusterHistory(options, this.#poll);
    this.drains = new MemberDrains(options, this.#poll);
    this.#leading = sharedPoll(clock, () => this.#poll.askAll("leading"));
    this.#hot = sharedPoll(clock, () => this.#poll.askAll("hot"));
    this.#sizes = sharedPoll(
      clock,
      async () => (this.#lastSizes = await inspector.sizes()),
      ({ size }) => size * topology().partitionCount,
    );
  }

  start(): void {
    this.#history.start();
  }

  stop(): void {
    this.#history.stop();
    this.#poll.stop();
  }

  /** Handles a control message. Throws FormatError if it is malformed. */
  receive(from: NodeId, bytes: Uint8Array): void {
    // Nodes that only ask to join are linked too, and must not learn keys.
    if (memberOf(this.#options.topology(), from) !== undefined) this.#poll.receive(from, bytes);
  }

  /** Call it when gossip, the topology or the catalog has changed. */
  noticeChanges(): void {
    this.#history.noticeChanges();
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
      this.#lastSizes ? this.#poll.briefly(sizing) : sizing,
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
      await dial(this.#poll.memberIds().filter(isLinked));
    }
    return this.#summaries[name](about);
  }

  async #allNodes(): Promise<RouteOutput<"nodes">> {
    const { self, clock, members, clockOffsets } = this.#options;
    const { intervals } = await this.#history.readings();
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
    const replies = await this.#poll.ask("backup", this.#poll.memberIds(), timeoutMs, storeId);
    const { members } = this.#options.topology();
    return members.flatMap(({ nodeId, name }) =>
      replies.has(nodeId) ? { name, ...replies.get(nodeId)! } : [],
    );
  }
}
