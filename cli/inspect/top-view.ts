/** The text of `covey top`. */
import { busiestReplicas } from "../../node/admin/api/busy-replicas.js";
import type { Grouping } from "../../node/admin/api/node-groups.js";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import {
  conditionOf,
  idleNote,
  nodeRowsOf,
  type Health,
  type NodeRow,
} from "../../node/admin/api/summary.js";
import { formatBytes, formatPercent, table, escapeControls } from "../format.js";

export interface Snapshot extends RouteOutput<"nodes"> {
  readonly health: Health;
  readonly partitionCount: number;
  readonly hot: RouteOutput<"hot">;
}

type Rows = readonly (readonly string[])[];
type HotKey = Snapshot["hot"]["keys"][number];

const KEY_LENGTH_MAX = 60;
/** An empty line, and a table's header. */
const HEAD_ROWS = 2;

/** Returns at most `rowsMax` lines, if the headers fit. The longest lists are shortened first. */
export function topLines(
  { health, partitionCount, total, nodes, hot }: Snapshot,
  rowsMax = Infinity,
  by?: Grouping,
): string[] {
  const summary = [
    escapeControls(health.sentence),
    ...[idleNote(nodes, partitionCount) ?? []].flat(),
    [
      `${rate(total.requestsPerSecond)} requests/s`,
      `${rate(total.errorsPerSecond)} errors/s`,
      `${rate(total.throttlesPerSecond)} throttled/s`,
      ...(total.overCapacityPerSecond > 0 ? [`${rate(total.overCapacityPerSecond)} over capacity/s`] : []),
      `p50 ${latency(total.p50Ms)}`,
      `p99 ${latency(total.p99Ms)}`,
    ].join("   "),
  ];
  const traffic = ["READS/S", "WRITES/S", "SHARE"];
  const sections: Rows[] = [
    [
      ["NODE", "ZONE", "STATE", "REQ/S", "ERR/S", "P99", "CPU", "MEMORY", "DISK", "LEADS"],
      // Unhealthy nodes come first, so that they are never cut off.
      ...nodeRowsOf(nodes, by)
        .toSorted((a, b) => Number(conditionOf(a) === "up") - Number(conditionOf(b) === "up"))
        .map(nodeRow),
    ],
    [["TABLE", ...traffic, "RCU/S", "WCU/S", "THROTTLED UNITS/S"], ...hot.tables.map(tableRow)],
    [
      ["TABLE", ...traffic, "PARTITION", "HOT KEY"],
      ...hot.keys.map((key) => keyRow(key, String(key.partition))),
    ],
    [
      ["PARTITION", "SERVED BY", "REQ/S", "STEP TIME"],
      ...busiestReplicas(nodes).map(({ partition, node, isLeader, requestsPerSecond, stepShare }) => [
        String(partition),
        isLeader ? `${node} (leader)` : node,
        rate(requestsPerSecond),
        formatPercent(stepShare),
      ]),
    ],
    [
      ["PRINCIPAL", "STEP TIME"],
      ...(hot.principals ?? []).map(({ principal, stepShare }) => [
        principal ?? "(hidden: needs iam:ListUsers or iam:ListRoles)",
        formatPercent(stepShare),
      ]),
    ],
    [
      ["TABLE", ...traffic, "INSIGHTS", "KEY"],
      ...(hot.insights ?? []).map((key) => keyRow(key, key.throttled ? "throttled" : "accessed")),
    ],
  ].filter((rows) => rows.length > 1);
  const shown = sections.map((rows) => rows.length - 1);
  const room = rowsMax - summary.length - HEAD_ROWS * sections.length;
  while (shown.reduce((sum, count) => sum + count, 0) > Math.max(room, sections.length))
    shown[shown.lastIndexOf(Math.max(...shown))]!--;
  const lines = sections.flatMap((rows, i) => {
    const cells = rows.slice(0, 1 + shown[i]!).map((row) => row.map(escapeControls));
    if (cells.length < rows.length) cells[0]![0] += ` (${shown[i]} of ${rows.length - 1})`;
    return ["", ...table(cells).trimEnd().split("\n")];
  });
  return [...summary, ...lines];
}

function nodeRow(node: NodeRow): string[] {
  const { label, zone, load, details, replicas } = node;
  const stats =
    load === undefined || details === undefined
      ? Array<string>(7).fill("-")
      : [
          rate(load.requestsPerSecond),
          rate(load.errorsPerSecond),
          latency(load.p99Ms),
          formatPercent(load.cpu),
          formatBytes(load.memoryBytes),
          formatPercent(load.diskBytesUsed / details.diskBytes),
          `${details.leaders}/${replicas}`,
        ];
  return [label, zone, conditionOf(node), ...stats];
}

function tableRow(hot: Snapshot["hot"]["tables"][number]): string[] {
  const units = [hot.readUnitsPerSecond, hot.writeUnitsPerSecond, hot.throttledUnitsPerSecond];
  return [hot.table, ...trafficCells(hot), ...units.map(rate)];
}

export function describeKey({ key }: Pick<HotKey, "key">): string {
  const text = key?.map(({ name, value }) => `${name}=${Object.values(value).join("")}`).join(", ");
  if (text === undefined) return "(hidden: needs dynamodb:Scan)";
  return text.length > KEY_LENGTH_MAX ? `${text.slice(0, KEY_LENGTH_MAX - 1)}…` : text;
}

function keyRow(hot: Omit<HotKey, "partition">, detail: string): string[] {
  return [
    hot.index === undefined ? hot.table : `${hot.table}/${hot.index}`,
    ...trafficCells(hot),
    detail,
    describeKey(hot),
  ];
}

function trafficCells(traffic: Pick<HotKey, "readsPerSecond" | "writesPerSecond" | "share">): string[] {
  return [rate(traffic.readsPerSecond), rate(traffic.writesPerSecond), formatPercent(traffic.share)];
}

function rate(perSecond: number): string {
  return perSecond.toLocaleString("en", { maximumFractionDigits: perSecond < 10 ? 1 : 0 });
}

function latency(ms: number | undefined): string {
  return ms === undefined ? "-" : `${ms < 10 ? Number(ms.toPrecision(2)) : Math.round(ms)} ms`;
}
