/** Finds the nodes that lack CPU time, or are far busier than the others, and says why. */
import { sum } from "../../core/lists.js";
import { weightOf } from "../../node/admin/api/busy-replicas.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { formatPercent, namePartitions } from "../format.js";
import { runbook, warning, type Trouble } from "./trouble.js";

/** How many times the median node's value counts as far more. */
const FAR = 2.5;
/** Enough for the CPU load if hot partitions explain it, because the other nodes work too: they forward and replicate. */
const FAR_IF_HOT = 1.5;
/** Smaller differences from the median never count. */
const EXCESS_MIN = { cpu: 0.15, requests: 10, weight: 0.01 };
/** A node is busy while it starts and catches up. */
const UPTIME_MS_MIN = 30_000;
const FIND_HOT_KEYS =
  'Find the hot keys and their principals with "covey top", and spread the requests over more keys.';
const SHORTAGE_MAX = 0.25;
/** A throttled thread also waits, so the more exact causes come first. */
const SHORTAGES = [
  ["throttled", "its CPU limit stops it", "Raise or remove the CPU limit of its container or unit."],
  ["stolen", "the hypervisor takes its cores away", "Move it to a machine with dedicated cores."],
  ["waiting", "it waits for a core", "Move other programs off its machine, or add cores."],
] as const;

type ClusterNode = RouteOutput<"nodes">["nodes"][number];
type HotPartition = RouteOutput<"balancing">["hot"][number];
export type Reachable = ClusterNode & {
  readonly [Key in "details" | "load"]-?: NonNullable<ClusterNode[Key]>;
};

export function loadTroubles(up: readonly Reachable[]): Trouble[] {
  return [...up.flatMap(shortageTroubles), ...unevenTroubles(up)];
}

/** Says that balancing has left a partition where it is, and why. */
export function describeHotPartition({ partition, cpu, meanCpu }: HotPartition, node: string): string {
  return `Partition ${partition} alone keeps ${node} busy, and would do the same to any other node: its CPU load is ${formatPercent(cpu)}, and the mean is ${formatPercent(meanCpu)}.`;
}

function shortageTroubles({ name, details: { cpuShortage, uptimeMs } }: Reachable): Trouble[] {
  if (cpuShortage === undefined || uptimeMs < UPTIME_MS_MIN) return [];
  const found = SHORTAGES.find(([cause]) => cpuShortage[cause] > SHORTAGE_MAX);
  if (found === undefined) return [];
  const [cause, what, advice] = found;
  return [
    warning(
      `${name} is short of CPU: ${what} for ${formatPercent(cpuShortage[cause])} of the time.`,
      `${advice} ${runbook("ShortOfCpu")}`,
    ),
  ];
}

function unevenTroubles(up: readonly Reachable[]): Trouble[] {
  const nodes = up.filter(({ draining }) => !draining);
  const medianOf = (stat: keyof typeof EXCESS_MIN): number =>
    nodes.map((node) => statsOf(node)[stat]).sort((a, b) => a - b)[(nodes.length - 1) >> 1] ?? 0;
  const median = { cpu: medianOf("cpu"), requests: medianOf("requests"), weight: medianOf("weight") };
  const unmovable = up.flatMap(({ details }) => details.balancing?.hot ?? []);
  return nodes.flatMap((node) => {
    const hot = unmovable.find(({ nodeId }) => nodeId === node.nodeId);
    if (hot !== undefined) return warning(describeHotPartition(hot, node.name), FIND_HOT_KEYS);
    const own = statsOf(node);
    const exceeds = (stat: keyof typeof EXCESS_MIN, times = FAR): boolean =>
      own[stat] >= Math.max(times * median[stat], median[stat] + EXCESS_MIN[stat]);
    const isHot = exceeds("weight");
    if (node.details.uptimeMs < UPTIME_MS_MIN || !exceeds("cpu", isHot ? FAR_IF_HOT : FAR)) return [];
    const what = `${node.name} is far busier than the others: its CPU load is ${formatPercent(own.cpu)}, and the median is ${formatPercent(median.cpu)}.`;
    // This comes first, because Covey's own client sends its requests to the leader.
    if (isHot)
      return warning(
        `${what} ${describeReplicas(node)}`,
        `${FIND_HOT_KEYS} If several partitions stay hot on one node, "covey balancing status" says why.`,
      );
    if (exceeds("requests"))
      return warning(
        `${what} Clients send it ${rate(own.requests)}, and the median node ${rate(median.requests)}.`,
        "Spread the clients over all nodes.",
      );
    return warning(
      `${what} It reports neither far more requests nor a hot partition.`,
      `Look for costly requests with "covey top", and for background work. ${runbook("EventLoopSlow")}`,
    );
  });
}

function statsOf({ load, details: { busiestReplicas = [] } }: Reachable) {
  return { cpu: load.cpu, requests: load.requestsPerSecond, weight: sum(busiestReplicas.map(weightOf)) };
}

/** Leaves out the replicas that are far less busy than the first. */
function describeReplicas({ details: { busiestReplicas: all = [] } }: Reachable): string {
  const busy = all.filter((one) => FAR * weightOf(one) >= weightOf(all[0]!));
  const verb = busy.every(({ isLeader }) => isLeader) ? "leads" : "serves";
  const partitions = namePartitions(busy.map(({ partition }) => partition).sort((a, b) => a - b));
  return `It ${verb} ${partitions} with ${rate(sum(busy.map(({ requestsPerSecond }) => requestsPerSecond)))}.`;
}

function rate(perSecond: number): string {
  return `${Math.round(perSecond).toLocaleString("en")} requests/s`;
}
