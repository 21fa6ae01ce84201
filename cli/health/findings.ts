/**
 * The one place that judges a cluster's health. `covey doctor`, `covey status` and the console show its findings, so this folder also
 * runs in a browser. Where an alert in deploy/chart/monitoring checks the same, the limit is the same.
 */
import { CLOCK_OFFSET_MS_MAX } from "../../core/clock.js";
import { isLarge, nameGroups } from "../../node/admin/api/node-groups.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { healthOf, upgradeOf } from "../../node/admin/api/summary.js";
import { counted, formatDuration, formatPercent, namePartitions } from "../format.js";
import { backupTroubles, summarizeBackups, unprotectedTables, type BackupStatus } from "./backup-findings.js";
import { loadTroubles, type Reachable } from "./load-findings.js";
import { regionFindings, type RegionStatus } from "./region-findings.js";
import { subscriptionFindings, type SubscriptionList } from "./subscription-findings.js";
import { describeTolerance, drainTroubles, toleranceTroubles } from "./tolerance-findings.js";
import {
  nameSome,
  problem,
  runbook,
  shorten,
  warning,
  worstFirst,
  type Finding,
  type Trouble,
} from "./trouble.js";

const DISK_SHARE_MAX = 0.75;
const MEMORY_SHARE_MAX = 0.9;
/** With fewer, a busy node has to limit its connections, and its store keeps closing and opening files. */
const OPEN_FILES_MIN = 16_384;
/** Of the requests that fail or are throttled. */
const FAILED_SHARE_MAX = 0.01;

type Nodes = Pick<RouteOutput<"nodes">, "nodes" | "total">;
type Topology = Pick<
  RouteOutput<"topology">,
  | "lostMajority"
  | "members"
  | "progress"
  | "partitions"
  | "warnings"
  | "replicationFactor"
  | "clusterVersion"
  | "split"
  | "splitAdvice"
>;
type ClusterNode = Nodes["nodes"][number];

/** The responses of the admin routes that the checks read. */
export interface HealthInput {
  readonly nodes: Nodes;
  readonly topology: Topology;
  readonly backups: BackupStatus;
  readonly regions: RegionStatus;
  readonly subscriptions: SubscriptionList;
}

/** Returns the problems that each check found, or one "ok" finding for a check that passed. */
export function findingsOf(input: HealthInput): Finding[] {
  const { nodes: cluster, topology, backups, regions, subscriptions } = input;
  const up = cluster.nodes.filter((node): node is Reachable => node.reachable);
  const zones = new Set(cluster.nodes.map(({ zone }) => zone)).size;
  const isLocal = up.every(({ details }) => !details.security.isExposed);
  const upgrade = upgradeOf(cluster, topology);
  const checks: [check: string, troubles: Trouble[], otherwise: string][] = [
    ["nodes", nodeTroubles(cluster, topology, up), healthOf(cluster, topology).sentence],
    [
      "requests",
      requestTroubles(cluster),
      `At most ${formatPercent(FAILED_SHARE_MAX)} of the requests fail or are throttled.`,
    ],
    ["load", loadTroubles(up), "No node is far busier than the others."],
    ["clocks", [...clockTroubles(up), ...stepTroubles(up)], summarizeClocks(up)],
    [
      "disks",
      up.flatMap(diskTroubles),
      `The fullest disk is ${formatPercent(Math.max(...up.map(diskShare)))} full.`,
    ],
    [
      "limits",
      [...limitTroubles(up), ...up.flatMap(vectorTroubles)],
      "Memory and the limit on open files are sufficient.",
    ],
    [
      "versions",
      upgrade.stage === "none" ? [] : [{ level: "warning", message: upgrade.sentence }],
      upgrade.sentence,
    ],
    [
      "zones",
      zoneTroubles(cluster.nodes, zones),
      zones === 1 ? "The only machine is in one zone." : `The nodes are in ${zones} zones.`,
    ],
    [
      "replication",
      [
        ...[...topology.warnings, ...splitAdvice(topology)].map((message): Trouble => ({
          level: "warning",
          message,
        })),
        ...toleranceTroubles(up, topology),
      ],
      `Every partition has ${counted(topology.replicationFactor, "replica")}. ${describeTolerance(up, topology)}`,
    ],
    [
      "security",
      securityTroubles(up),
      isLocal
        ? "The nodes accept connections only from their own machine."
        : "The nodes verify signatures, use TLS and encrypt new tables, except for their sort keys, which need an encrypted disk.",
    ],
    [
      "backups",
      [...backupTroubles(backups), ...unprotectedTables(backups)],
      `There is ${summarizeBackups(backups)}.`,
    ],
  ];
  // The other checks need at least one node's stats.
  const findings = checks.slice(0, up.length === 0 ? 1 : undefined).flatMap(([check, troubles, message]) =>
    (troubles.length > 0 ? troubles : [{ level: "ok" as const, message }]).map((one) => ({
      check,
      ...one,
    })),
  );
  return [...findings, ...regionFindings(regions), ...subscriptionFindings(subscriptions)];
}

/** Returns the problems and then the warnings. For a large cluster, it shortens repeated ones. */
export function troublesOf(findings: readonly Finding[], nodes: readonly unknown[]): Finding[] {
  const troubles = findings.filter(({ level }) => level !== "ok");
  return isLarge(nodes) ? shorten(troubles) : worstFirst(troubles);
}

/** Returns what the cluster says about its need for a split, if it has one. */
export function splitAdvice({ splitAdvice: advice }: Pick<Topology, "splitAdvice">): string[] {
  return advice === undefined ? [] : [advice];
}

function nodeTroubles(cluster: Nodes, topology: Topology, up: readonly Reachable[]): Trouble[] {
  const { level, sentence } = healthOf(cluster, topology);
  return [
    ...(level === "unavailable"
      ? [
          problem(
            `${sentence} Without a majority: ${lossOf(topology)}.`,
            `Bring the nodes back. ${runbook("MajorityLost")}`,
          ),
        ]
      : []),
    ...forNodes(
      cluster.nodes,
      ({ reachable }) => !reachable,
      (names) =>
        problem(`No reply from ${names}.`, `Check the process and the network. ${runbook("NodeDown")}`),
    ),
    ...(topology.split?.isCanceled === false && up.length < cluster.nodes.length
      ? [
          warning(
            `The split into ${topology.split.count} partitions needs every node.`,
            'Bring them back, or run "covey split --cancel".',
          ),
        ]
      : []),
    ...drainTroubles(up, topology),
    ...up.flatMap(({ name, draining, details: { waitingFor, replicasWithoutVote } }) => {
      if (draining) return [];
      if (waitingFor !== "") return problem(`${name} is not ready: ${waitingFor}.`, runbook("NodeNotReady"));
      if (replicasWithoutVote === 0) return [];
      return warning(
        `${name} is rebuilding ${counted(replicasWithoutVote, "replica")}.`,
        `Stop no other node until that is done. ${runbook("ReplicasIncomplete")}`,
      );
    }),
  ];
}

function lossOf({ lostMajority: { systemGroup, partitions } }: Topology): string {
  const lost = partitions.length === 0 ? [] : [namePartitions(partitions)];
  return [...(systemGroup ? ["the system group"] : []), ...lost].join(" and ");
}

function requestTroubles({ total }: Nodes): Trouble[] {
  const above = (perSecond: number, what: string, alert: string): Trouble[] =>
    perSecond > total.requestsPerSecond * FAILED_SHARE_MAX
      ? [
          warning(
            `${formatPercent(Math.min(1, perSecond / total.requestsPerSecond))} of the requests ${what}.`,
            runbook(alert),
          ),
        ]
      : [];
  return [
    ...above(total.errorsPerSecond, "fail", "RequestsFail"),
    ...above(total.throttlesPerSecond, "are throttled", "RequestsThrottled"),
  ];
}

/** Compares each clock with the median, because the wrong clock may be the responding node's own. */
function clockTroubles(nodes: readonly Reachable[]): Trouble[] {
  const offsets = nodes.flatMap(({ clockOffsetMs }) => clockOffsetMs ?? []).sort((a, b) => a - b);
  const medianMs = offsets[offsets.length >> 1] ?? 0;
  return nodes.flatMap(({ name, clockOffsetMs = medianMs }) => {
    const aheadMs = clockOffsetMs - medianMs;
    if (Math.abs(aheadMs) <= CLOCK_OFFSET_MS_MAX) return [];
    return problem(
      `The clock of ${name} is ${formatDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? "ahead" : "behind"}.`,
      `Synchronize it with NTP. ${runbook("ClocksDiffer")}`,
    );
  });
}

/** A clock is measured over the link to its node, which may not be open yet. */
function summarizeClocks(nodes: readonly Reachable[]): string {
  const unknown = nodes.filter(({ clockOffsetMs }) => clockOffsetMs === undefined).map(({ name }) => name);
  const agree = `agree within ${formatDuration(CLOCK_OFFSET_MS_MAX)}`;
  if (unknown.length === 0) return `The clocks ${agree}.`;
  return `The clocks that were measured ${agree}. Not measured yet: ${nameSome(unknown)}.`;
}

function vectorTroubles({ name, details }: Reachable): Trouble[] {
  if (details.lacksVectorMemory !== true) return [];
  return [
    warning(
      `Searches on node ${name} are slow, because its vectors do not fit in memory.`,
      `Raise vectorMemory. ${runbook("VectorMemoryFull")}`,
    ),
  ];
}

function stepTroubles(nodes: readonly Reachable[]): Trouble[] {
  const stepMs = nodes.map(({ details }) => details.clockStepMs).find(Boolean);
  if (stepMs === undefined) return [];
  const what = `The clocks have jumped ${formatDuration(Math.abs(stepMs))} ${stepMs > 0 ? "ahead, or the cluster was off for that long" : "back"}.`;
  return [
    warning(
      what,
      `Check the time now: after clockStepDelay, items and streams expire by it. ${runbook("ClocksDiffer")}`,
    ),
  ];
}

function diskShare({ load, details }: Reachable): number {
  return load.diskBytesUsed / details.diskBytes;
}

function diskTroubles(node: Reachable): Trouble[] {
  const { name, details } = node;
  const share = diskShare(node);
  const grow = `Enlarge the disk or add a node. ${runbook("DiskFilling")}`;
  if (details.diskProblem !== "")
    return [
      problem(
        `On ${name}, ${details.diskProblem}.`,
        details.diskProblem.endsWith("full") ? grow : runbook("DiskNotResponding"),
      ),
    ];
  return share > DISK_SHARE_MAX
    ? [warning(`The disk of ${name} is ${formatPercent(share)} full.`, grow)]
    : [];
}

function limitTroubles(nodes: readonly Reachable[]): Trouble[] {
  return [
    ...forNodes(
      nodes,
      ({ details }) => (details.openFilesMax ?? Infinity) < OPEN_FILES_MIN,
      (names) =>
        warning(
          `The limit on open files is below ${OPEN_FILES_MIN} on ${names}.`,
          'Raise it with "ulimit -n", or LimitNOFILE in systemd.',
        ),
    ),
    ...forNodes(
      nodes,
      ({ load, details }) => load.memoryBytes > details.memoryBytesMax * MEMORY_SHARE_MAX,
      (names) =>
        problem(
          `More than ${formatPercent(MEMORY_SHARE_MAX)} of the memory is in use on ${names}.`,
          "Provide more memory, or lower --cache-size.",
        ),
    ),
  ];
}

/** The topology's own warnings cover nodes in too few zones, but not those in a single one. */
function zoneTroubles(nodes: readonly ClusterNode[], zones: number): Trouble[] {
  if (zones > 1 || nodes.every(({ machine }) => machine === nodes[0]!.machine)) return [];
  return [
    warning(
      "All nodes are in one zone, so its failure stops the cluster.",
      'Run them in three zones, each with its --zone, and then run "covey update-members".',
    ),
  ];
}

function securityTroubles(nodes: readonly Reachable[]): Trouble[] {
  const exposed = nodes.filter(({ details }) => details.security.isExposed);
  const lacking = (
    what: keyof Reachable["details"]["security"],
    trouble: (names: string) => Trouble,
  ): Trouble[] => forNodes(exposed, ({ details }) => !details.security[what], trouble);
  const failing = new Set(nodes.flatMap(({ details }) => details.failingProviders ?? []));
  return [
    ...Array.from(failing, (provider) =>
      warning(
        `The keys of the identity provider ${provider} cannot be fetched, so its next key will be refused.`,
        runbook("ProviderUnreachable"),
      ),
    ),
    ...lacking("verifiesSignatures", (names) =>
      problem(
        `Anyone who reaches ${names} can read and change all data.`,
        `Set --auth verify. ${runbook("Insecure")}`,
      ),
    ),
    ...lacking("usesTls", (names) =>
      problem(`Connections to ${names} are not encrypted.`, `Turn on --tls. ${runbook("Insecure")}`),
    ),
    ...lacking("encryptsAtRest", (names) =>
      warning(
        `Tables created through ${names} are not encrypted on disk.`,
        "Set a cluster secret, and leave --encrypt-at-rest on.",
      ),
    ),
  ];
}

/** Returns one finding that covers all matching nodes, or none if no node matches. */
function forNodes<Node extends ClusterNode>(
  nodes: readonly Node[],
  matches: (node: Node) => boolean,
  trouble: (names: string) => Trouble,
): Trouble[] {
  const found = nodes.filter(matches);
  if (found.length === 0) return [];
  const names = found.map(({ name }) => name);
  return [isLarge(nodes) ? { ...trouble(nameGroups(found)), nodes: names } : trouble(names.join(", "))];
}
