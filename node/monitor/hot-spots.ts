/** Merges the nodes' samples into the busiest tables, partitions and keys of the cluster (H3 to H5). */
import type { Permission } from "../../access/permission.js";
import { groupBy, sum } from "../../core/lists.js";
import type { Inspector } from "../../database/inspector.js";
import {
  idOf,
  insightIdOf,
  listOf,
  sumByTable,
  type CountedKey,
  type InsightKey,
  type Traffic,
  type TrafficReport,
} from "../../database/traffic/traffic-sampler.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { rounded } from "./load.js";
import type { PollReply } from "./poll-requests.js";

const SHOWN_MAX = 20;
/** A node reports more partitions than are shown, because their loads are often close to each other. */
const PARTITIONS_REPORTED_MAX = 64;
const PRINCIPALS_MAX = 10;
const INSIGHTS_MAX = 40;
const INSIGHTS_PER_LIST_MAX = 10;

/** Whether the caller has a permission, as one of `count` that are checked for its request. */
export type IsAllowed = (permission: Permission, count: number) => boolean;

/** Trims this node's report to the part that it sends to other nodes. */
export function hotReplyOf({ tables, partitions, keys, insights }: TrafficReport): PollReply<"hot"> {
  return {
    perSecond: sum(tables.map(totalOf)),
    tables: busiest(tables, SHOWN_MAX),
    partitions: busiest(partitions, PARTITIONS_REPORTED_MAX),
    keys: busiest(keys, SHOWN_MAX),
    insights: topOfEachList(insights),
  };
}

export function hotSpotsOf(
  replies: readonly PollReply<"hot">[],
  inspector: Pick<Inspector, "table" | "name">,
  isAllowed: IsAllowed,
): Omit<RouteOutput<"hot">, "unreachable"> {
  const perSecond = sum(replies.map((reply) => reply.perSecond));
  const rates = (traffic: Traffic) => ({
    readsPerSecond: traffic.reads,
    writesPerSecond: traffic.writes,
    share: Math.min(1, rounded(totalOf(traffic) / perSecond)),
  });
  const tables = busiest(sumByTable(replies.flatMap((one) => one.tables)), SHOWN_MAX);
  const partitions = merged(
    replies.flatMap((one) => one.partitions),
    ({ partition }) => partition,
  );
  const keys = merged(
    replies.flatMap((one) => one.keys),
    idOf,
  );
  const insights = topOfEachList(
    merged(
      replies.flatMap((one) => one.insights),
      insightIdOf,
      Infinity,
    ),
  );
  const rowOf = <More>(one: Traffic & CountedKey, more: More) => {
    const named = inspector.name(one);
    if (named === undefined) return [];
    const { table, index, key, permission } = named;
    const isShown = isAllowed(permission, keys.length + insights.length);
    return [{ table, index, ...more, ...(isShown && { key }), ...rates(one) }];
  };
  return {
    perSecond: rounded(perSecond),
    tables: tables.flatMap((one) => {
      const table = inspector.table(one.tableId);
      if (table === undefined) return [];
      return {
        table: table.name,
        ...rates(one),
        readUnitsPerSecond: rounded(one.readUnits),
        writeUnitsPerSecond: rounded(one.writeUnits),
        throttledUnitsPerSecond: rounded(one.throttledUnits),
      };
    }),
    partitions: partitions.map((one) => ({ partition: one.partition, ...rates(one) })),
    keys: keys.flatMap((one) => rowOf(one, { partition: one.partition })),
    insights: insights.flatMap((one) => rowOf(one, { throttled: one.isThrottled })),
  };
}

/** Adds up the nodes' busiest principals. It hides the users and roles that the caller, who is `own`, may not list (H6). */
export function busiestPrincipalsOf(
  replies: readonly Pick<PollReply<"hot">, "principals">[],
  own: string | undefined,
  isAllowed: IsAllowed,
): RouteOutput<"hot">["principals"] {
  const isShown = (principal: string): boolean => {
    const kind = /^arn:[^/]*:(user|role)\//.exec(principal)?.[1];
    if (kind === undefined || principal === own) return true;
    const resource = principal.slice(0, principal.lastIndexOf("/") + 1);
    return isAllowed(
      { action: kind === "user" ? "iam:ListUsers" : "iam:ListRoles", resource },
      PRINCIPALS_MAX,
    );
  };
  const byPrincipal = groupBy(
    replies.flatMap(({ principals = [] }) => principals),
    ({ principal }) => principal,
  );
  return Array.from(byPrincipal, ([principal, nodes]) => ({
    principal,
    stepShare: rounded(sum(nodes.map(({ stepShare }) => stepShare))),
  }))
    .sort((a, b) => b.stepShare - a.stepShare)
    .slice(0, PRINCIPALS_MAX)
    .map((one) => (isShown(one.principal) ? one : { stepShare: one.stepShare }));
}

/** Gives each list the same room, so that a busy table does not hide a quiet one (H5). */
function topOfEachList(keys: readonly InsightKey[]): InsightKey[] {
  const lists = new Map<string, InsightKey[]>();
  for (const key of busiest(keys, Infinity)) {
    const list = lists.get(listOf(key)) ?? [];
    if (list.length < INSIGHTS_PER_LIST_MAX) lists.set(listOf(key), [...list, key]);
  }
  const room = Math.max(1, Math.floor(INSIGHTS_MAX / lists.size));
  return [...lists.values()].flatMap((list) => list.slice(0, room)).slice(0, INSIGHTS_MAX);
}

function merged<Entry extends Traffic>(
  entries: readonly Entry[],
  idOf: (entry: Entry) => unknown,
  count = SHOWN_MAX,
): Entry[] {
  const sums = new Map<unknown, Entry>();
  for (const entry of entries) {
    const id = idOf(entry);
    const { reads = 0, writes = 0 } = sums.get(id) ?? {};
    sums.set(id, { ...entry, reads: reads + entry.reads, writes: writes + entry.writes });
  }
  return busiest([...sums.values()], count);
}

function busiest<Entry extends Traffic>(entries: readonly Entry[], count: number): Entry[] {
  return entries
    .toSorted((a, b) => totalOf(b) - totalOf(a))
    .slice(0, count)
    .map((entry) => ({ ...entry, reads: rounded(entry.reads), writes: rounded(entry.writes) }));
}

function totalOf({ reads, writes }: Traffic): number {
  return reads + writes;
}
