/** Merges the nodes' samples into the busiest tables, partitions and keys of the cluster (H3, H4). */
import type { Permission } from "../../access/permission.js";
import type { Inspector } from "../../database/inspector.js";
import {
  idOf,
  sumByTable,
  type Traffic,
  type TrafficReport,
} from "../../database/traffic/traffic-sampler.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { rounded } from "./load.js";
import type { PollReply } from "./poll-requests.js";

const SHOWN_MAX = 20;
/** A node reports more partitions than are shown, because their loads are often close to each other. */
const PARTITIONS_REPORTED_MAX = 64;

/** Whether the caller has a permission, as one of `count` that are checked for its request. */
export type IsAllowed = (permission: Permission, count: number) => boolean;

/** Trims this node's report to the part that it sends to other nodes. */
export function hotReplyOf({ tables, partitions, keys }: TrafficReport): PollReply<"hot"> {
  return {
    perSecond: tables.reduce((sum, table) => sum + totalOf(table), 0),
    tables: busiest(tables, SHOWN_MAX),
    partitions: busiest(partitions, PARTITIONS_REPORTED_MAX),
    keys: busiest(keys, SHOWN_MAX),
  };
}

export function hotSpotsOf(
  replies: readonly PollReply<"hot">[],
  inspector: Pick<Inspector, "table" | "name">,
  isAllowed: IsAllowed,
): Omit<RouteOutput<"hot">, "unreachable"> {
  const perSecond = replies.reduce((sum, reply) => sum + reply.perSecond, 0);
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
    keys: keys.flatMap((one) => {
      const named = inspector.name(one);
      if (named === undefined) return [];
      const { table, index, key, permission } = named;
      const isShown = isAllowed(permission, keys.length);
      return { table, index, partition: one.partition, ...(isShown && { key }), ...rates(one) };
    }),
  };
}

function merged<Entry extends Traffic>(entries: readonly Entry[], idOf: (entry: Entry) => unknown): Entry[] {
  const sums = new Map<unknown, Entry>();
  for (const entry of entries) {
    const id = idOf(entry);
    const { reads = 0, writes = 0 } = sums.get(id) ?? {};
    sums.set(id, { ...entry, reads: reads + entry.reads, writes: writes + entry.writes });
  }
  return busiest([...sums.values()], SHOWN_MAX);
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
