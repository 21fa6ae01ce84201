/** What one node can ask another for the routes under `/cluster`, and the schema of each reply. */
import { z } from "zod";
import { backupNode } from "../admin/api/backup-status-schemas.js";
import * as api from "../admin/api/cluster-schemas.js";

const count = z.number().min(0);
const traffic = z.object({ reads: count, writes: count });

/** Totals since the node started. The difference between two readings is the load between them. */
const reading = z.object({
  /** Differs after each restart. */
  run: z.string(),
  uptimeMs: count,
  cpuMs: count,
  mainThreadMs: count,
  errors: count,
  clientErrors: count,
  throttles: count,
  overCapacity: count,
  /** Requests in each bucket of the latency histogram. */
  latencies: z.array(count),
  /** Reads and writes in each row of the heat map. */
  accesses: z.array(count),
  partitionsPerRow: count,
  memoryBytes: count,
  diskBytesUsed: count,
  details: api.nodeDetails,
  /** For how long the node has a history, including the part that it took over. */
  historyMs: count,
});

/** A table's name, requests, throttles, read units and write units. */
const usageRows = z.array(z.tuple([z.string(), count, count, count, count]));
const usage = z.object({ run: z.string(), uptimeMs: count, tables: usageRows });

const countedKey = traffic.extend({ tableId: count, indexId: count, values: z.array(z.string()) });
const hot = z.object({
  perSecond: count,
  tables: z.array(
    traffic.extend({ tableId: count, readUnits: count, writeUnits: count, throttledUnits: count }),
  ),
  partitions: z.array(traffic.extend({ partition: count })),
  keys: z.array(countedKey.extend({ partition: count })),
  insights: z.array(countedKey.extend({ isThrottled: z.boolean() })),
  /** Release 0.2.0 omits it. */
  principals: z.array(z.object({ principal: z.string(), stepShare: count })).optional(),
});

/** What a node gathers from all members. In a large cluster, the other nodes ask a voter of the system group for these (S19). */
const SUMMARIES = {
  allNodes: api.nodes,
  allPartitions: api.partitions,
  /** These four take a time, and return only what is newer. */
  allLoad: api.history,
  allLoadByNode: api.history,
  allHeat: api.heat,
  allEvents: api.events,
  allUsage: z.object({ windowMs: count, tables: usageRows }),
  allHot: z.array(z.tuple([z.string(), hot])),
  /** These two can name a store, like `backup`. The second waits for slow checks of the store. */
  allBackups: z.array(backupNode.extend({ name: z.string() })),
  allStoreChecks: z.array(backupNode.extend({ name: z.string() })),
};

export type Summary = keyof typeof SUMMARIES;

export const REPLIES = {
  ...SUMMARIES,
  reading,
  /** Totals since the node started. */
  usage,
  /** The partitions that the node leads. */
  leading: z.array(
    z.object({ partition: count, round: count, hints: api.partitions.shape.partitions.element.shape.hints }),
  ),
  hot,
  /** The request can name the id of a store that the cluster has not recorded yet (B18). */
  backup: backupNode,
  /** These two change the node. They reply whether it is draining now. */
  drain: z.boolean(),
  undrain: z.boolean(),
  /** The node's history of the cluster, for a node that has just started. */
  past: z.object({
    historyMs: count,
    load: api.history.shape.points,
    heat: api.heat.shape.points,
    events: api.events.shape.events,
    usage: z.object({
      minutes: z.array(z.object({ ageMs: count, tables: usageRows })),
      totals: z.array(usage.extend({ nodeId: z.string() })),
    }),
  }),
};

export type PollRequest = keyof typeof REPLIES;
export type PollReply<Name extends PollRequest> = DeepReadonly<z.output<(typeof REPLIES)[Name]>>;
export type Reading = PollReply<"reading">;

type DeepReadonly<T> = { readonly [Key in keyof T]: DeepReadonly<T[Key]> };
