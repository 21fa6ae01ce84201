/** Bodies of the admin routes under `/cluster`. The descriptions go into docs/admin-api.md. */
import { z } from "zod";
import { openEnum } from "./route.js";

const count = z.number().min(0);
const atMs = count.describe("Unix time.");
const latencyMs = count.optional().describe("Estimated from a histogram; absent if there was no request.");

export const load = z.object({
  requestsPerSecond: count.describe("Over HTTP and gRPC, including those that failed."),
  errorsPerSecond: count.describe(
    "Requests that failed through the cluster's fault (HTTP status 500 or 503).",
  ),
  clientErrorsPerSecond: count.describe("Requests that were invalid, not allowed, or failed a condition."),
  throttlesPerSecond: count.describe("Requests rejected for lack of memory or other resources."),
  overCapacityPerSecond: count.describe(
    "Requests rejected because they exceeded the capacity of a table or index.",
  ),
  p50Ms: latencyMs,
  p99Ms: latencyMs,
  cpu: count.describe(
    "From 0 to 1: the use of the allowed cores or of the JavaScript thread, whichever is higher. The mean for a cluster.",
  ),
  memoryBytes: count.describe("Resident memory."),
  diskBytesUsed: count.describe("Used space of the file system that holds the data."),
});

const stepShare = count.describe(
  "Time in measured steps, where 1 is a whole thread. It is a part of the CPU time, without sockets, replication and storage.",
);

const balancingWaitsFor = z.string().describe("Why nothing may move now; empty if moves are allowed.");
const hotPartitions = z
  .array(
    z.object({
      partition: count,
      nodeId: z.string(),
      cpu: count.describe("The node's CPU load, from 0 to 1."),
      meanCpu: count.describe("The mean of all nodes."),
    }),
  )
  .describe("Partitions that each keep a node busy, and would do the same to any other.");

export const balancing = z.object({
  isPaused: z.boolean(),
  waitingFor: balancingWaitsFor,
  hot: hotPartitions,
  moves: z
    .array(
      z.object({
        atMs: z.number().describe("Unix time at which it began."),
        kind: z.enum(["leader", "replica"]),
        partition: count,
        from: z.string().describe("A node's id."),
        to: z.string(),
        message: z.string().describe("One sentence, with the reason."),
      }),
    )
    .describe("The latest 32, oldest first."),
});

export const nodeDetails = z.object({
  version: z.string().describe("The release of Covey that it runs."),
  clusterVersions: z.object({
    min: count.describe("The oldest cluster version that this release supports."),
    max: count.describe("The newest one."),
    required: count.describe("The node refuses to start with a release that lacks this cluster version."),
  }),
  uptimeMs: count,
  waitingFor: z.string().describe("Why the node is not ready; empty if it is."),
  leaders: count.describe("Partitions that it leads."),
  replicasWithoutVote: count.describe("Replicas that cannot vote until they are rebuilt."),
  cpuCores: count.describe("The node's share of the cores that its machine may use."),
  cpuShortage: z
    .object({
      waiting: count.describe("The JavaScript thread was ready to run, and had no core."),
      throttled: count.describe("A control group had used up its CPU quota."),
      stolen: count.describe("The hypervisor ran something else."),
    })
    .optional()
    .describe(
      "Shares of a recent ten seconds, from 0 to 1. Only Linux reports them. Release 0.2.0 omits it.",
    ),
  memoryBytesMax: count.describe("Memory of the machine, or the limit of the container."),
  diskBytes: count.describe("Size of the file system that holds the data."),
  diskBytesAvailable: count.optional().describe("Free space that the node may use. Release 0.1.0 omits it."),
  diskProblem: z.string().describe("Says that the disk is stalled or full; empty if it is neither."),
  clockStepMs: z
    .number()
    .optional()
    .describe(
      "How far the cluster's clocks have jumped ahead, while expiry still ignores that; otherwise 0.",
    ),
  failingProviders: z
    .array(z.string())
    .optional()
    .describe("The identity providers whose keys it could not fetch at its last attempt."),
  splitPolicy: z.enum(["automatic", "always", "manual"]).optional().describe("The node's setting."),
  unknownStreamReaders: z
    .array(z.string())
    .optional()
    .describe(
      "Some of the tables whose streams were read in the last hour by a program that may not follow a split.",
    ),
  lacksVectorMemory: z
    .boolean()
    .optional()
    .describe("True if vectors that were searched in the last ten minutes did not fit in `vectorMemory`."),
  busiestReplicas: z
    .array(
      z.object({
        partition: count,
        isLeader: z.boolean(),
        requestsPerSecond: count.describe(
          "Reads and writes that it served, except eventual reads from the coordinator's own cache.",
        ),
        stepShare,
      }),
    )
    .optional()
    .describe("Up to 8, busiest first, over the last 2 to 10 seconds. Release 0.2.0 omits it."),
  balancing: z
    .object({ waitingFor: balancingWaitsFor, hot: hotPartitions })
    .optional()
    .describe("Only the node that balances the load reports it."),
  kernelBootId: z
    .string()
    .optional()
    .describe("Linux's `boot_id`. Nodes with the same one share a computer, even from separate containers."),
  openFilesMax: count.optional().describe("The process's limit, if it has one."),
  security: z.object({
    verifiesSignatures: z.boolean(),
    usesTls: z.boolean(),
    encryptsAtRest: z.boolean(),
    isExposed: z.boolean().describe("Other machines can reach one of its ports."),
  }),
});

const node = z.object({
  nodeId: z.string(),
  name: z.string(),
  zone: z.string(),
  machine: z.string(),
  state: z.enum(["alive", "suspect", "dead", "left"]).describe("According to gossip."),
  membership: z.enum(["joining", "active", "leaving"]),
  draining: z.boolean(),
  adminAddress: z.string().describe("Empty if gossip does not know the node."),
  replicas: count.describe("Partitions that it holds."),
  reachable: z.boolean().describe("Whether it replied within a second. If not, the fields below are absent."),
  clockOffsetMs: z.number().optional().describe("How far its clock is ahead of the responding node's."),
  details: nodeDetails.optional(),
  load: load.optional().describe("Over the last 2 seconds while somebody polls, or else over about 10."),
});

export const nodes = z.object({
  nodeId: z.string().describe("The node that responded."),
  atMs,
  nodes: z.array(node).describe("The members of the topology, by name."),
  total: load.describe("Of the reachable nodes. The percentiles come from the sum of their histograms."),
});

export const partitions = z.object({
  partitions: z
    .array(
      z.object({
        leader: z
          .string()
          .optional()
          .describe("Node id. Absent if no reachable node leads; the next request then elects one."),
        hints: z
          .array(z.object({ nodeId: z.string(), entries: count, bytes: count }))
          .describe(
            "Committed log entries that the leader keeps for replicas that are unreachable, or more than 100 entries behind.",
          ),
      }),
    )
    .describe("Indexed by partition number. `/topology` has the replicas, moves and lost majorities."),
});

export const newerInput = z.strictObject({
  afterMs: count.default(0).describe("Return only what is newer than this: the last `atMs` that you have."),
});

export const historyInput = newerInput.extend({
  perNode: z.boolean().default(false).describe("Include each node's load."),
});

const stepMs = count.describe("Time between two points.");

export const history = z.object({
  stepMs,
  points: z
    .array(
      z.object({
        atMs,
        total: load,
        nodes: z
          .array(load.extend({ name: z.string() }))
          .optional()
          .describe("With `perNode`: the nodes that were reachable, unless there are more than 100."),
      }),
    )
    .describe("Oldest first. A point covers the step before its time, and never changes."),
});

export const heat = z.object({
  stepMs,
  partitionsPerRow: count.describe(
    "1, unless the cluster has more than 128 partitions. When a split changes it, the points start over.",
  ),
  points: z
    .array(
      z.object({
        atMs,
        rows: z
          .array(count)
          .describe("Reads and writes per second. Row r starts at partition r × `partitionsPerRow`."),
      }),
    )
    .describe("Oldest first."),
});

export const tableUsage = z.object({
  requests: count,
  throttles: count.describe(
    "Requests throttled by a node's limits or the table's capacity, except those rejected before they were parsed.",
  ),
  readUnits: count.describe("Capacity units as DynamoDB counts them, indexes included."),
  writeUnits: count,
});

export const tables = z.object({
  windowMs: count.describe("The time that the usage covers: an hour, or less in a young cluster."),
  tables: z
    .array(
      tableUsage.extend({
        name: z.string(),
        items: count.describe("Like `bytes`, a few seconds old, or minutes if there are hundreds of tables."),
        bytes: count.describe("Size of one copy of the items and their indexes, as DescribeTable counts it."),
      }),
    )
    .describe("The tables that exist, by name."),
});

export const event = z.object({
  atMs: count.describe("Unix time at which the responding node noticed it. No two events have the same."),
  kind: openEnum([
    "nodeUp",
    "nodeSuspect",
    "nodeDead",
    "nodeLeft",
    "nodeJoined",
    "nodeRemoved",
    "nodeDraining",
    "nodeUndrained",
    "movesBegun",
    "movesFinished",
    "splitBegun",
    "splitFinished",
    "splitCanceled",
    "leaderMoved",
    "replicaMoved",
    "balancingPaused",
    "balancingResumed",
    "majorityLost",
    "majorityRegained",
    "tableCreated",
    "tableDeleted",
    "diskProblem",
    "diskRecovered",
  ]),
  severity: z.enum(["info", "warning", "error"]),
  subject: z.string().describe("Name of the node or table; empty if the event is about the cluster."),
  message: z.string().describe("One sentence."),
});

export const events = z.object({ events: z.array(event).describe("Oldest first.") });

const traffic = z.object({
  readsPerSecond: count,
  writesPerSecond: count,
  share: count.describe("Of all reads and writes, from 0 to 1."),
});

/** A key attribute's value in DynamoDB JSON. */
export const keyValue = z.union([
  z.strictObject({ S: z.string() }),
  z.strictObject({ N: z.string() }),
  z.strictObject({ B: z.string() }),
]);

const hotKey = traffic.extend({
  table: z.string(),
  index: z.string().optional().describe("The global index, if the key is one of its keys."),
  partition: count,
  key: z
    .array(z.object({ name: z.string(), value: keyValue }))
    .optional()
    .describe(
      "The partition key; only an index's can have several attributes. Absent unless the caller may use `dynamodb:Scan` on the table or index.",
    ),
});

export const hot = z.object({
  perSecond: count.describe("All reads and writes. Each item of a batch or transaction counts as one."),
  unreachable: z.array(z.string()).describe("Names of the nodes whose requests are missing."),
  tables: z
    .array(
      traffic.extend({
        table: z.string(),
        readUnitsPerSecond: count.describe("Consumed capacity, indexes included."),
        writeUnitsPerSecond: count,
        throttledUnitsPerSecond: count.describe(
          "Capacity that throttled reads and writes asked for, counting the minimum cost of each.",
        ),
      }),
    )
    .describe("Up to 20, busiest first, like the next two."),
  partitions: z.array(traffic.extend({ partition: count })),
  keys: z.array(hotKey),
  principals: z
    .array(
      z.object({
        principal: z
          .string()
          .optional()
          .describe(
            "An ARN, `anonymous`, or `covey:` and a kind of the nodes' own work. Another user or role is absent unless the caller may list it with `iam:ListUsers` or `iam:ListRoles`.",
          ),
        stepShare,
      }),
    )
    .optional()
    .describe("Up to 10, busiest first. Each is the sum over the nodes on which it is among the busiest 8."),
  insights: z
    .array(
      hotKey.omit({ partition: true }).extend({
        throttled: z
          .boolean()
          .describe("Whether the rates count only the reads and writes that were throttled."),
      }),
    )
    .optional()
    .describe(
      "Up to 40 of the most accessed and most throttled keys of the tables and indexes with Contributor Insights.",
    ),
});

export const locateInput = z.strictObject({
  table: z.string().min(1).max(255),
  key: z
    .union([z.string(), keyValue])
    .describe(
      "The partition key: DynamoDB JSON, or text that is read as the key's type (base64 for binary).",
    ),
});

export const location = z.object({
  key: z.object({ name: z.string(), value: keyValue }),
  token: count.describe("The 32-bit hash of the key."),
  partition: count,
  replicas: z.array(z.object({ nodeId: z.string(), name: z.string(), zone: z.string() })),
  leader: z.string().optional().describe("Node id; absent if no reachable node leads."),
});
