/** `covey status`: members, partitions and moves, as one node knows them. */
import { AnyNode } from "./admin/any-node.js";
import type { NodeStatus, TopologyView } from "./admin/admin-views.js";
import { Connection, type ConnectionOptions } from "./connection.js";
import { formatDuration } from "./duration.js";
import { counted, formatBytes, table } from "./figures.js";
import type { Surroundings } from "./surroundings.js";

/** How many partitions are named in a line. */
const NAMED_MAX = 10;

export async function showStatus(
  { admin, json, ...options }: ConnectionOptions & { readonly admin: string; readonly json?: true },
  { print }: Surroundings,
): Promise<void> {
  const node = new AnyNode([admin], Connection.of(options));
  const [status, topology] = await Promise.all([
    node.ask((client) => client.status()),
    node.ask((client) => client.topology()),
  ]);
  const overview = overviewOf(status, topology);
  print(json ? `${JSON.stringify(overview, undefined, 2)}\n` : describe(overview));
}

/** What `--json` prints. */
export type Overview = ReturnType<typeof overviewOf>;

export function overviewOf(status: NodeStatus, topology: TopologyView) {
  const { clusterId, epoch, replicationFactor, progress, waiting, lostMajority } = topology;
  const gossiped = new Map(status.members.map((member) => [member.nodeId, member]));
  return {
    clusterId,
    epoch,
    replicationFactor,
    partitions: topology.partitions.length,
    members: topology.members.map((member) => {
      const { state = "dead", draining = false } = gossiped.get(member.nodeId) ?? {};
      return { ...member, health: state, draining };
    }),
    progress,
    waiting,
    lostMajority,
  };
}

export function describe(overview: Overview): string {
  const { clusterId, epoch, replicationFactor, partitions, members, waiting } = overview;
  const rows = members.map(({ name, zone, state, health, draining, partitions, votes }) => [
    name,
    zone,
    draining && health === "alive" ? "draining" : health,
    state,
    String(partitions),
    votes ? "voter" : "",
  ]);
  const head = ["NODE", "ZONE", "HEALTH", "MEMBERSHIP", "REPLICAS", "SYSTEM GROUP"];
  return [
    `cluster ${clusterId}, epoch ${epoch}: ${counted(partitions, "partition")} with ${counted(replicationFactor, "replica")}\n\n`,
    table([head, ...rows]),
    `\n${describeMoves(overview.progress)}\n`,
    ...waiting.map(({ partition, reason }) => `partition ${partition} waits: ${reason}\n`),
    describeLoss(overview.lostMajority),
  ].join("");
}

export function describeMoves(progress: TopologyView["progress"]): string {
  const { partitionsDone, partitionsLeft, bytesLeft, msLeft } = progress;
  if (partitionsLeft === 0) return "no partition has to move";
  const time = msLeft === undefined ? "" : `, about ${formatDuration(msLeft)}`;
  const total = partitionsDone + partitionsLeft;
  return `moved ${partitionsDone} of ${counted(total, "partition")}, ${formatBytes(bytesLeft)} left${time}`;
}

function describeLoss({ systemGroup, partitions }: TopologyView["lostMajority"]): string {
  const named = partitions.slice(0, NAMED_MAX).join(", ") + (partitions.length > NAMED_MAX ? ", …" : "");
  const lost = partitions.length === 0 ? [] : [`${counted(partitions.length, "partition")} (${named})`];
  if (systemGroup) lost.unshift("the system group");
  return lost.length === 0 ? "" : `WITHOUT A MAJORITY: ${lost.join(" and ")}\n`;
}
