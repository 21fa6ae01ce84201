/** Asks the nodes about the cluster's members, their load and their health. */
import { AdminClient, AdminError } from "../admin/admin-client.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { judgeStop, problemOf } from "../../node/admin/api/stop-safety.js";
import type { Connection } from "../connection.js";
import { isAtRest } from "../cluster/member-change.js";
import { ordinalOf, type WorkloadView } from "./kubernetes/workload.js";
import { cpuShareOf } from "./rules/load-history.js";
import type { Cluster, Member, NoCluster } from "./rules/state.js";

/** Shorter than usual, because a dead machine never replies. */
const QUICKLY = { timeoutMs: 4_000 };

export interface Observation {
  /** The node with the newest topology. Changes are sent to it. */
  readonly node: Pick<AdminClient, "call">;
  readonly cluster: Cluster;
  /** Identifies the set of members that `cpu` covers. */
  readonly members: string;
  /** Mean CPU utilization, from 0 to 1. Undefined unless every member responded to this poll and the previous one. */
  readonly cpu: number | undefined;
}

interface Reading {
  readonly node: AdminClient;
  readonly load: RouteOutput<"load">;
  readonly status: RouteOutput<"status">;
}

/** Keyed by node id. */
type Readings = ReadonlyMap<string, Reading>;
type Topology = RouteOutput<"topology">;

export class Observer {
  readonly #service: string;
  readonly #connection: Connection;
  #previous: Readings | undefined;

  /** `service` is the "host:port" of the admin ports of all pods. */
  constructor(service: string, connection: Connection) {
    this.#service = service;
    this.#connection = connection;
  }

  async observe(set: Pick<WorkloadView, "name" | "readyHosts">): Promise<Observation | NoCluster> {
    try {
      const first = await this.#anyStatus(set.readyHosts);
      const readings = await this.#readAll(first.members);
      const newest = newestOf(readings);
      if (newest === undefined && first.epoch > 0)
        return { why: "no node responds at its advertised address" };
      if (newest === undefined) return { why: `there is no cluster yet: ${first.waitingFor}` };
      const topology = await newest.node.call("topology");
      const previous = this.#previous;
      this.#previous = readings;
      return {
        node: newest.node,
        cluster: clusterOf(set.name, topology, newest.status, readings, previous ?? readings),
        members: topology.members.map(({ nodeId }) => nodeId).join(),
        cpu: previous && cpuOf(topology, previous, readings),
      };
    } catch (error) {
      if (!(error instanceof AdminError)) throw error;
      return { why: `cannot query the cluster: ${error.message}` };
    }
  }

  /** Prefers pods that are ready. The service might lead to the same pod every time, and that pod may not have joined. */
  async #anyStatus(hosts: readonly string[]): Promise<RouteOutput<"status">> {
    const port = this.#service.slice(this.#service.lastIndexOf(":"));
    for (const host of hosts) {
      const node = new AdminClient((host.includes(":") ? `[${host}]` : host) + port, this.#connection);
      const status = await node.call("status", undefined, QUICKLY).catch(unlessAdminError);
      if (status !== undefined) return status;
    }
    return await new AdminClient(this.#service, this.#connection).call("status", undefined, QUICKLY);
  }

  /** Leaves out the nodes that do not respond. */
  async #readAll(members: RouteOutput<"status">["members"]): Promise<Readings> {
    const readings = new Map<string, Reading>();
    const read = async (node: AdminClient): Promise<void> => {
      const status = await node.call("status", undefined, QUICKLY);
      // Use the id in the response, because a new node may have taken over the address.
      readings.set(status.node.nodeId, { node, status, load: await node.call("load", undefined, QUICKLY) });
    };
    await Promise.all(
      members
        .filter(({ state, adminAddress }) => !isGone(state) && adminAddress !== "")
        .map(({ adminAddress }) =>
          read(new AdminClient(adminAddress, this.#connection)).catch(unlessAdminError),
        ),
    );
    return readings;
  }
}

function unlessAdminError(error: unknown): undefined {
  if (!(error instanceof AdminError)) throw error;
  return undefined;
}

function isGone(state: string): boolean {
  return state === "dead" || state === "left";
}

/** Picks the node with the newest topology. Nodes that are cut off, have left or have not joined have an old one or none. */
function newestOf(readings: Readings): Reading | undefined {
  // A node that has left knows the newest topology too, but is no longer in touch with the others.
  const rank = ({ load }: Reading): number => load.epoch + (load.waitingFor === "" ? 0.5 : 0);
  return [...readings.values()].filter(({ load }) => load.epoch > 0).sort((a, b) => rank(b) - rank(a))[0];
}

function clusterOf(
  statefulSet: string,
  topology: Topology,
  gossip: RouteOutput<"status">,
  readings: Readings,
  previous: Readings,
): Cluster {
  const found = topology.members.map((member) => {
    // The nodes of a pod with several cores have the pod's name as their machine.
    const name = ordinalOf(member.machine, statefulSet) === undefined ? member.name : member.machine;
    return { ...member, name, ordinal: ordinalOf(name, statefulSet) };
  });
  const committed = commitIndexesOf(previous);
  const nodes = found.flatMap(({ nodeId, storeId, name, ordinal, state, partitions }): Member[] => {
    if (ordinal === undefined) return [];
    const reading = readings.get(nodeId);
    const liveness = gossip.members.find((member) => member.nodeId === nodeId)?.state ?? "dead";
    const isBehind = (reading?.status.partitions ?? []).some(
      ({ partition, lastIndex }) =>
        topology.partitions[partition]?.replicas.includes(nodeId) === true &&
        lastIndex < (committed.get(partition) ?? 0),
    );
    const problem =
      liveness === "alive" ? problemOf(reading?.load) : liveness === "left" ? "stopped" : liveness;
    const isDead = isGone(liveness) && reading === undefined;
    return [
      {
        name,
        ordinal,
        state,
        partitions,
        problem,
        isDead,
        isBehind,
        isFenced: topology.fenced.includes(storeId),
      },
    ];
  });
  const reports = new Map(Array.from(readings, ([nodeId, { load }]) => [nodeId, load]));
  // A pod is a machine, whatever its nodes were told.
  const byPod = { ...topology, members: found.map((member) => ({ ...member, machine: member.name })) };
  const { lostMajority, replicationFactor } = topology;
  return {
    members: podsOf(nodes).map((pod) => {
      const { verdict, reason } = judgeStop(byPod, reports, pod.name);
      return { ...pod, whyNotStop: verdict === "wait" ? reason : undefined };
    }),
    unmanaged: found.flatMap(({ name, ordinal }) => (ordinal === undefined ? [name] : [])),
    replicationFactor,
    replicasMin: Math.min(...topology.partitions.map(({ replicas }) => replicas.length)),
    isMoving: !isAtRest(topology),
    isSplitting: topology.split !== undefined,
    withoutMajority: lostMajority.partitions.length + (lostMajority.systemGroup ? 1 : 0),
    disk: Math.max(...Array.from(readings.values(), ({ load }) => load.diskBytesUsed / load.diskBytes)),
  };
}

/**
 * Returns the highest commit index of each partition. A replica that has not reached it by the next poll is behind. After a
 * split, the system group's old number is a child's, so a replica may seem behind for one poll.
 */
function commitIndexesOf(readings: Readings): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>();
  for (const { status } of readings.values())
    for (const { partition, commitIndex } of status.partitions)
      indexes.set(partition, Math.max(commitIndex, indexes.get(partition) ?? 0));
  return indexes;
}

/**
 * Merges the nodes of each pod into one member, because pods are what can be added and removed. A pod is leaving only if
 * all its nodes are. Fenced nodes stay apart from the nodes that replace them.
 */
function podsOf(nodes: readonly Member[]): Member[] {
  const keyOf = ({ ordinal, isFenced }: Member): string => `${ordinal} ${isFenced}`;
  return [...new Set(nodes.map(keyOf))].map((key) => {
    const own = nodes.filter((node) => keyOf(node) === key);
    const first = own.find(({ state }) => state === "joining") ?? own.find(({ state }) => state === "active");
    return {
      ...(first ?? own[0]!),
      problem: own.find(({ problem }) => problem !== "")?.problem ?? "",
      isDead: own.every(({ isDead }) => isDead),
      isBehind: own.some(({ isBehind }) => isBehind),
    };
  });
}

function cpuOf({ members }: Topology, before: Readings, after: Readings): number | undefined {
  let cpu = 0;
  for (const { nodeId } of members) {
    const [earlier, later] = [before.get(nodeId), after.get(nodeId)];
    const share = earlier && later && cpuShareOf(earlier.load, later.load);
    if (share === undefined) return undefined;
    cpu += share / members.length;
  }
  return cpu;
}
