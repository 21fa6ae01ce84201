/** What the console and the commands both derive from the routes under `/cluster`. */
import { sum } from "../../../core/lists.js";
import { groupNodes, isLarge, type Grouping, type NodeGroup } from "./node-groups.js";
import type { RouteOutput } from "./routes.js";

type ClusterNode = RouteOutput<"nodes">["nodes"][number];
type Topology = Pick<RouteOutput<"topology">, "lostMajority" | "progress" | "partitions" | "split">;

/** How much history the nodes keep. */
export const HISTORY_MS = 3_600_000;
/** A sentence names at most this many nodes. */
const NAMED_MAX = 3;

export interface Health {
  /** `degraded`: all data is available, but a node is not. `unavailable`: some requests fail. */
  readonly level: "healthy" | "degraded" | "unavailable";
  readonly sentence: string;
}

/** One word for a node's state; the worst one that applies. */
export function conditionOf({ state, reachable, draining, details, membership }: ClusterNode) {
  if (!reachable) return state === "alive" ? "unreachable" : state;
  if (draining) return "draining";
  if (details?.waitingFor !== "") return "not ready";
  return membership === "active" ? "up" : membership;
}

/** A group of nodes, in the shape of a single node. Fields that `nodeRowsOf` does not combine, such as `nodeId`, are those of its first node. */
export type NodeRow = ClusterNode & NodeGroup<ClusterNode>;

/** Groups the nodes. Counts are sums, but latency, CPU, disk and uptime are the worst in the group, so that no outlier hides. */
export function nodeRowsOf(nodes: readonly ClusterNode[], by?: Grouping): NodeRow[] {
  return groupNodes(nodes, (node) => conditionOf(node) + (node.details?.diskProblem ?? ""), by).map(
    (group) => {
      const row = {
        ...group.nodes[0]!,
        ...group,
        replicas: sum(group.nodes.map(({ replicas }) => replicas)),
      };
      if (!row.load || !row.details) return row;
      const stats = group.nodes.flatMap(({ load, details }) =>
        load && details ? { ...load, ...details } : [],
      );
      const all = <Field extends keyof (typeof stats)[number]>(field: Field) =>
        stats.map((one) => one[field]);
      const fullest = stats.reduce((a, b) =>
        b.diskBytesUsed / b.diskBytes > a.diskBytesUsed / a.diskBytes ? b : a,
      );
      const latencies = all("p99Ms").filter((ms) => ms !== undefined);
      const load = {
        ...row.load,
        requestsPerSecond: sum(all("requestsPerSecond")),
        errorsPerSecond: sum(all("errorsPerSecond")),
        memoryBytes: sum(all("memoryBytes")),
        p99Ms: latencies.length === 0 ? undefined : Math.max(...latencies),
        cpu: Math.max(...all("cpu")),
        diskBytesUsed: fullest.diskBytesUsed,
      };
      const details = {
        ...row.details,
        leaders: sum(all("leaders")),
        diskBytes: fullest.diskBytes,
        uptimeMs: Math.min(...all("uptimeMs")),
        version: [...new Set(all("version"))].join(", "),
        waitingFor: new Set(all("waitingFor")).size === 1 ? row.details.waitingFor : "for several reasons",
      };
      return { ...row, load, details };
    },
  );
}

/** Says in one sentence whether this cluster's nodes are up and its data is available. `cli/health` judges everything else. */
export function healthOf({ nodes }: Pick<RouteOutput<"nodes">, "nodes">, topology: Topology): Health {
  const { lostMajority, progress, partitions, split } = topology;
  const problems = [
    clause(nodes, ({ reachable }) => !reachable, "unreachable"),
    clause(nodes, (node) => conditionOf(node) === "not ready", "not ready"),
    clause(nodes, (node) => conditionOf(node) === "draining", "draining"),
  ].flat();
  const lost = lostMajority.partitions.length;
  if (lost > 0 || lostMajority.systemGroup) {
    const effect =
      lost > 0
        ? `Writes and strong reads fail in ${lost} of ${partitions.length} partitions`
        : "Tables, users and the topology cannot be changed";
    return { level: "unavailable", sentence: `${effect}: ${problems.join("; ") || "the majority is lost"}.` };
  }
  const left = progress.partitionsLeft;
  const moves = left === 0 ? "" : `; ${left} ${left === 1 ? "partition is" : "partitions are"} moving`;
  const changes =
    moves + (split?.isCanceled === false ? `; the partitions are being split into ${split.count}` : "");
  if (problems.length > 0)
    return { level: "degraded", sentence: `All data is available, but ${problems.join(" and ")}${changes}.` };
  const up = nodes.length === 1 ? "The node is up" : `All ${nodes.length} nodes are up`;
  return { level: "healthy", sentence: `${up} and all data is available${changes}.` };
}

type Split = NonNullable<Topology["split"]>;

/** `share` is from 0 to 1. */
export function splitProgress({ count }: Split, partitionCount: number): { text: string; share: number } {
  const [done, total] = [partitionCount - count / 2, count / 2];
  return { text: `${done} of ${total} partitions split, on the way to ${count}`, share: done / total };
}

/** Returns, for example, "splitting: 1 of 4 partitions split, on the way to 8, waiting for n1 to copy partition 1". */
export function describeSplit(split: Split, partitionCount: number): string {
  const doing = split.isCanceled ? "canceling the split" : "splitting";
  const reason = split.waitingFor && `, waiting for ${split.waitingFor}`;
  return `${doing}: ${splitProgress(split, partitionCount).text}${reason}`;
}

/** Explains why the nodes lead fewer partitions than there are. It is undefined if they do not, or if a node is not up. */
export function idleNote(nodes: RouteOutput<"nodes">["nodes"], partitionCount: number): string | undefined {
  const idle = partitionCount - nodes.reduce((total, { details }) => total + (details?.leaders ?? 0), 0);
  if (idle <= 0 || nodes.some((node) => conditionOf(node) !== "up")) return undefined;
  return `${idle} of ${partitionCount} partitions ${idle === 1 ? "is" : "are"} idle, and will elect a leader at the next request.`;
}

export interface UpgradeState {
  /**
   * `none`: no upgrade is under way. `mixed`: the nodes run different releases. `unfinished`: they run the same one, which
   * supports a newer cluster version. `interrupted`: some nodes cannot go back, but the version has not been raised.
   */
  readonly stage: "none" | "mixed" | "unfinished" | "interrupted";
  /** The newest cluster version that all reachable nodes support, if it is newer than the cluster's. */
  readonly nextVersion: number | undefined;
  readonly sentence: string;
}

/** Sums up the releases of the reachable nodes, and says what to do next (docs/upgrades.md). */
export function upgradeOf(
  { nodes }: Pick<RouteOutput<"nodes">, "nodes">,
  { clusterVersion }: Pick<RouteOutput<"topology">, "clusterVersion">,
): UpgradeState {
  const up = nodes.flatMap(({ name, details }) => (details ? { name, ...details } : []));
  const shared = Math.min(...up.map(({ clusterVersions }) => clusterVersions.max));
  const nextVersion = up.length > 0 && shared > clusterVersion ? shared : undefined;
  const state = (stage: UpgradeState["stage"], sentence: string) => ({ stage, nextVersion, sentence });
  const releases = [...new Set(up.map(({ version }) => version))];
  const groups = releases.map((one) => `${one} on ${subjectOf(up.filter(({ version }) => version === one))}`);
  const committed = up.filter(({ clusterVersions }) => clusterVersions.required > clusterVersion);
  if (committed.length > 0)
    return state(
      "interrupted",
      `The cluster is still at version ${clusterVersion}, but ${subjectOf(committed)} can no longer go back. Start all nodes with the new release, and run "covey upgrade finish" again.`,
    );
  if (releases.length > 1)
    return state(
      "mixed",
      `The nodes run different releases: ${groups.join("; ")}. Upgrade the remaining nodes, or roll the others back.`,
    );
  const running = `All ${up.length < nodes.length ? "reachable " : ""}nodes run Covey ${releases.join()}`;
  if (nextVersion === undefined) return state("none", `${running}, at cluster version ${clusterVersion}.`);
  return state(
    "unfinished",
    `${running}, but the cluster is still at version ${clusterVersion}, so you can roll back. Run "covey upgrade finish" ${up.length < nodes.length ? "once all nodes are up, " : ""}to raise it to ${nextVersion}.`,
  );
}

function subjectOf(nodes: readonly { readonly name: string }[]): string {
  return nodes.length > NAMED_MAX ? `${nodes.length} nodes` : nodes.map(({ name }) => name).join(", ");
}

/** Returns, for example, ["n1, n2 are draining"], or nothing if no node matches. */
function clause(
  nodes: readonly ClusterNode[],
  matches: (node: ClusterNode) => boolean,
  what: string,
): string[] {
  const found = nodes.filter(matches);
  if (found.length === 0) return [];
  return [`${subjectOf(found)}${placeOf(found, nodes)} ${found.length === 1 ? "is" : "are"} ${what}`];
}

/** Returns " on m1" or " in zone a" if that says where in a large cluster the unnamed nodes are. */
function placeOf(found: readonly ClusterNode[], nodes: readonly ClusterNode[]): string {
  if (found.length <= NAMED_MAX || !isLarge(nodes)) return "";
  const { machine, zone } = found[0]!;
  if (found.every((node) => node.machine === machine)) return ` on ${machine}`;
  const isInZone = (node: ClusterNode): boolean => node.zone === zone;
  return found.every(isInZone) && !nodes.every(isInZone) ? ` in zone ${zone}` : "";
}

/** Appends the points of a response to those of earlier responses, and drops those older than an hour. */
export function appendPoints<Point extends { readonly atMs: number }>(
  known: readonly Point[],
  added: readonly Point[],
): Point[] {
  const lastMs = known.at(-1)?.atMs ?? 0;
  const points = [...known, ...added.filter(({ atMs }) => atMs > lastMs)];
  const oldestMs = (points.at(-1)?.atMs ?? 0) - HISTORY_MS;
  return points.filter(({ atMs }) => atMs > oldestMs);
}
