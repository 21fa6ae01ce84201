/** What the monitor tells the balancer about this node, and operators about the balancer. */
import type { LoadSource } from "../../cluster/balancing/balancer.js";
import { obstacleToBalancing } from "../../cluster/changes/load-change.js";
import type { NodeId } from "../../core/ids.js";
import { memberOf, type LoadMove, type Topology } from "../../ring/topology.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { cpuOf, type OwnReading } from "./load.js";
import type { PollReply } from "./poll-requests.js";
import type { WorkMeter } from "./work-meter.js";

export function loadSourceOf(read: () => OwnReading, work: Pick<WorkMeter, "takeLoad">): LoadSource {
  let before: OwnReading | undefined;
  return () => {
    const after = read();
    const cpu = cpuOf({ before, after });
    before = after;
    const { waitingFor, replicasWithoutVote, cpuCores, diskBytes, diskBytesAvailable = 0 } = after.details;
    const diskUsed = diskBytesAvailable < diskBytes ? 1 - diskBytesAvailable / diskBytes : 0;
    return {
      isReady: waitingFor === "" && replicasWithoutVote === 0,
      load: { cpu, cores: Math.min(1, cpuCores), diskUsed, ...work.takeLoad() },
    };
  };
}

export function balancingOf(
  topology: Topology,
  nodes: PollReply<"allNodes">["nodes"],
): RouteOutput<"balancing"> {
  const { isPaused = false, moves = [] } = topology.balancing ?? {};
  const onDuty = nodes.map(({ details }) => details?.balancing).find((status) => status !== undefined);
  const nameOf = (nodeId: NodeId): string => memberOf(topology, nodeId)?.name ?? nodeId;
  return {
    isPaused,
    // The poll may be a moment older than the topology, and then no node has reported.
    waitingFor: obstacleToBalancing(topology) ?? onDuty?.waitingFor ?? absenceAmong(nodes),
    hot: onDuty?.hot ?? [],
    moves: moves.map((move) => {
      const { atMs, kind, partition, from, to } = move;
      return { atMs, kind, partition, from, to, message: describeMove(move, nameOf) };
    }),
  };
}

export function describeMove(move: LoadMove, nameOf: (nodeId: NodeId) => string): string {
  const { kind, partition, fromCpu, toCpu, meanCpu } = move;
  const [from, to] = [nameOf(move.from), nameOf(move.to)];
  const percent = (share: number): string => `${Math.round(100 * share)}%`;
  const what = kind === "leader" ? "The leadership" : "A replica";
  return `${what} of partition ${partition} moves from ${from} to ${to}, because their CPU loads are ${percent(fromCpu)} and ${percent(toCpu)}, and the mean is ${percent(meanCpu)}.`;
}

function absenceAmong(nodes: PollReply<"allNodes">["nodes"]): string {
  const absent = nodes.find(({ reachable }) => !reachable);
  return absent === undefined ? "" : `${absent.name} is unreachable`;
}
