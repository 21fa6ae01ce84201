/** Bodies of the admin routes under `/topology`. The descriptions go into docs/admin-api.md. */
import { z } from "zod";
import { replicationFactorSchema } from "../../../ring/replication-factor.js";

const count = z.number().min(0);
const nodeIds = z.array(z.string());
const partitionIds = z.array(count);
const sentences = z.array(z.string());
const msLeft = count.optional().describe("Estimate; absent until some data has been copied.");

const member = z.object({
  nodeId: z.string(),
  storeId: z.string(),
  name: z.string(),
  zone: z.string(),
  machine: z.string().describe("Nodes on one machine never hold the same partition."),
  weight: z.number().describe("Relative share of the partitions."),
  state: z.enum(["joining", "active", "leaving"]),
  replaces: z.string().describe("Id of the member that this one replaces, or empty."),
  partitions: count.describe("How many replicas it holds."),
  votes: z.boolean().describe("Whether it votes in the system group."),
});

const move = z.object({
  partition: count,
  phase: z
    .enum(["waiting", "learners", "joint"])
    .describe("Not started; being copied; served by the old and new replicas together."),
  from: nodeIds,
  to: nodeIds,
  bytes: count,
  bytesDone: count,
  msLeft,
});

const partition = z.object({
  epoch: count,
  replicas: nodeIds.describe("In order of preference."),
  leader: z.string().optional().describe("The replica that should lead, if that is not the first."),
  phase: z.enum(["stable", "learners", "joint"]),
  next: nodeIds.optional().describe("The replicas after the current move."),
  target: nodeIds.optional().describe("The replicas that the committed plan asks for."),
  recoveredAt: count
    .optional()
    .describe("The partition's epoch after its last unsafe recovery or accepted loss."),
});

export const view = z.object({
  nodeId: z.string().describe("The node that responded."),
  clusterId: z.string(),
  epoch: count.describe("Version of the topology."),
  clusterVersion: count.describe("The version of everything that the nodes store and send."),
  replicationFactor: count,
  members: z.array(member),
  fenced: z.array(z.string()).describe("Stores that may never rejoin."),
  lineage: z
    .object({ id: z.string(), epoch: count, lost: nodeIds })
    .optional()
    .describe("The latest unsafe recovery."),
  progress: z
    .object({
      partitionsDone: count,
      partitionsLeft: count,
      bytesDone: count,
      bytesLeft: count,
      msLeft,
      moves: z.array(move),
    })
    .describe("Progress of the current plan, or of the last one. Bytes are estimates."),
  onDuty: z.string().describe("The node that drives the moves; empty if no voter is reachable."),
  leftovers: partitionIds.describe("Partitions that moved off this node and are not deleted yet."),
  waiting: z
    .array(z.object({ partition: count, reason: z.string() }))
    .describe("Why moves are not making progress. Only the node in `onDuty` reports this."),
  lostMajority: z
    .object({ systemGroup: z.boolean(), partitions: partitionIds })
    .describe("Groups for which this node cannot reach a majority."),
  warnings: sentences.describe("Problems that need an operator's attention."),
  foundingCount: count
    .optional()
    .describe("The number of partitions before the first split. Release 0.1.0 omits it."),
  needsSplit: z
    .boolean()
    .optional()
    .describe("The nodes have too few partitions to share the load evenly, and no split is under way."),
  splitAdvice: z
    .string()
    .optional()
    .describe("Why the cluster needs more partitions, and what the split waits for."),
  split: z
    .object({
      count: count.describe("The number of partitions when it is done."),
      isCanceled: z.boolean().describe("If so, it ends as soon as the partitions have dropped their copies."),
      waitingFor: z.string().describe("What it waits for. Only the node in `onDuty` reports this."),
    })
    .optional()
    .describe("The split that is under way."),
  partitions: z
    .array(partition)
    .describe("Indexed by partition number. After a split, that is not the order of the tokens."),
});

const node = z.string().min(1).max(255).describe("A node's id or name.");
const nodes = node.describe("A node's id or name, or the name of a machine for all its nodes.");
const planId = z.string().min(1).max(100);

/** Builds the union schema of all topology changes, adding the `extra` fields to each variant. */
function changesWith<Extra extends z.ZodRawShape>(extra: Extra) {
  return z.discriminatedUnion("change", [
    z
      .strictObject({ change: z.literal("rebalance"), ...extra })
      .describe("Gives every member its share of the partitions."),
    z
      .strictObject({
        change: z.literal("setReplicationFactor"),
        replicationFactor: replicationFactorSchema,
        ...extra,
      })
      .describe("Adds or deletes replicas."),
    z
      .strictObject({ change: z.literal("updateMembers"), ...extra })
      .describe("Adopts the names, zones and machines that the nodes run with."),
    z
      .strictObject({ change: z.literal("decommission"), node: nodes, ...extra })
      .describe("A live node hands over all its data, then leaves."),
    z
      .strictObject({ change: z.literal("recommission"), node: nodes, ...extra })
      .describe("Cancels a decommission."),
    z
      .strictObject({ change: z.literal("removeDead"), node: nodes, ...extra })
      .describe("Gives the partitions of a dead node to others."),
    z
      .strictObject({ change: z.literal("replace"), node, successor: node, ...extra })
      .describe("A node that is waiting to join (`--replace-policy manual`) takes the place of a member."),
  ]);
}

export const change = changesWith({});

export const commitInput = changesWith({
  planId: planId.optional().describe("From the plan. Required unless `basedOn` is given."),
  basedOn: z.int().min(1).optional().describe("Commit only if the topology is still at this epoch."),
}).refine((input) => input.planId !== undefined || input.basedOn !== undefined, {
  error: "planId or basedOn is required, as returned by POST /topology/plan",
});

const planHeader = z.object({
  planId: z.string().describe("Send this with the commit."),
  basedOn: count.describe("The epoch that the plan was made for."),
});

export const plan = planHeader.extend({
  changes: z
    .array(z.looseObject({ kind: z.string() }))
    .describe("The membership changes; further fields depend on `kind`."),
  summary: sentences.describe(
    "One line for each change of the replication factor, a name, a zone or a machine.",
  ),
  warnings: sentences.describe("Problems that will remain after the change."),
  partitions: count.describe("How many partitions change their replicas, or the order of them."),
  bytes: count.describe("Estimated bytes to copy."),
  moves: z.array(
    z.object({
      partition: count,
      from: z.string().optional().describe("The node that loses a replica."),
      to: z.string().optional().describe("The node that gets one."),
      bytes: count,
    }),
  ),
});

export const splitPlan = planHeader.pick({ basedOn: true }).extend({
  from: count.describe("The number of partitions now."),
  to: count.describe("The number afterwards."),
  bytes: count.describe("Estimated bytes that all nodes together copy on their own disks."),
  diskBytes: count.describe("Estimated free space that a node needs, at most."),
  durationMs: count.describe("A rough estimate for a cluster without clients, not counting the rebalance."),
  warnings: sentences,
});

export const splitInput = z.strictObject({ basedOn: z.int().min(1).describe("From the plan.") });

export const committed = z.object({ epoch: count.describe("Version of the topology after the change.") });

export const recoveryInput = z.strictObject({
  lost: z.array(node).min(1).max(1_000).describe("Ids or names of the nodes that are gone for good."),
});

export const recoveryCommitInput = recoveryInput.extend({
  planId: planId.describe("From the plan."),
  confirmation: z.string().max(200_000).describe("From the plan, word for word."),
});

const recoveredGroup = z.object({
  survivor: z.string().describe("The node whose copy is kept."),
  lastIndex: count.describe("Acknowledged writes after this log index may be lost."),
  commitIndex: count.describe("No acknowledged write up to this index is lost."),
  lost: nodeIds,
});

export const recoveryPlan = planHeader.extend({
  lost: z.array(member.pick({ nodeId: true, name: true, storeId: true })),
  survivors: z.array(member.pick({ nodeId: true, name: true })),
  systemGroup: recoveredGroup.optional().describe("Absent if the system group still has a majority."),
  partitions: z
    .array(recoveredGroup.extend({ partition: count }))
    .describe("Partitions that lost their majority."),
  emptied: partitionIds.describe("Partitions without a complete copy: expect all their items to be lost."),
  stuck: partitionIds.describe(
    "Partitions without a complete copy that no survivor has room for. They stay unavailable.",
  ),
  warnings: sentences,
  confirmation: z.string().describe("Send this with the commit."),
});
