/**
 * JSON encoding of the bootstrap messages and record (`bootstrap.ts`). All input is validated. Size and speed do not
 * matter, because a cluster bootstraps only once.
 */
import { z } from "zod";
import { BALLOT_NONE, type Ballot } from "../../core/ballot.js";
import { list, parseDocument, text } from "../../core/json-document.js";
import { arnScopeSchema, clusterVersionSchema, memberSchema, nameSchema } from "../../ring/topology-codec.js";
import { replicationFactorSchema } from "../../ring/replication-factor.js";
import { TOPOLOGY_LIMITS } from "../../ring/topology.js";

const BYTES_MAX = 1024 * 1024;
const REASON_CHARACTERS_MAX = 4_096;

const ballot = z
  .object({ round: z.int().min(0), nodeId: text(0, TOPOLOGY_LIMITS.text), boot: z.int().min(0) })
  .refine(({ round, nodeId }) => round === 0 || nodeId !== "", "a ballot must name its node")
  .transform((value): Ballot => (value.round === 0 ? BALLOT_NONE : value));

const partitionCount = z
  .int()
  .min(1)
  .max(TOPOLOGY_LIMITS.partitions)
  .refine((count) => Number.isInteger(Math.log2(count)), "not a power of two");

/** Configuration that must be identical on all bootstrap nodes. */
const settings = z.object({
  clusterName: nameSchema,
  arnScope: arnScopeSchema.optional(),
  clusterVersion: clusterVersionSchema.optional(),
  expect: z.int().min(1).max(TOPOLOGY_LIMITS.members),
  /** If absent, it follows from the number of nodes on all machines. */
  partitionCount: partitionCount.optional(),
  replicationFactor: replicationFactorSchema,
});

const cluster = z.object({
  clusterId: nameSchema,
  arnScope: arnScopeSchema.optional(),
  clusterVersion: clusterVersionSchema.optional(),
  members: list(memberSchema, 1, TOPOLOGY_LIMITS.members).refine(
    (members) => new Set(members.map(({ nodeId }) => nodeId)).size === members.length,
    "two members have the same node id",
  ),
  partitionCount,
  replicationFactor: replicationFactorSchema,
});

/**
 * The messages between bootstrap nodes. `ballot` identifies the round, and a reply echoes the ballot of its request.
 */
const message = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("prepare"),
    ballot,
    initialMembers: list(z.object({ nodeId: nameSchema, name: nameSchema }), 1, TOPOLOGY_LIMITS.members),
    settings,
  }),
  z.object({
    kind: z.literal("promise"),
    ballot,
    member: memberSchema,
    cores: z.int().min(1).max(TOPOLOGY_LIMITS.members),
  }),
  z.object({ kind: z.literal("accept"), ballot, cluster }),
  z.object({ kind: z.literal("accepted"), ballot }),
  // Rejects the round, either because `promised` is a higher ballot or for another `reason`.
  z.object({
    kind: z.literal("refuse"),
    ballot,
    promised: ballot,
    reason: text(1, REASON_CHARACTERS_MAX),
  }),
  // Asks whether a cluster has formed with the sender as a bootstrap node.
  z.object({ kind: z.literal("ask"), ballot }),
  // Announces that this cluster has formed.
  z.object({ kind: z.literal("formed"), ballot, cluster }),
]);

/** The bootstrap state that a node must persist. */
const record = z.object({
  /** The highest ballot that this node has promised. Never decreases. */
  promised: ballot,
  /** The last proposal that this node accepted. Its ballot is never higher than `promised`. */
  accepted: z.object({ ballot, cluster }).optional(),
  /** The cluster that was formed. Never changes once set. */
  formed: cluster.optional(),
});

const RECORD_VERSION = 1;
const storedRecord = record.extend({ version: z.literal(RECORD_VERSION) });

export type BootstrapSettings = z.infer<typeof settings>;
export type BootstrapMessage = z.infer<typeof message>;
export type BootstrapRecord = z.infer<typeof record>;

export function encodeBootstrapMessage(value: BootstrapMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(value));
}

/** Decodes a message. Throws only FormatError. */
export function decodeBootstrapMessage(bytes: Uint8Array): BootstrapMessage {
  return parseDocument(message, bytes, BYTES_MAX);
}

export function encodeBootstrapRecord(value: BootstrapRecord): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ version: RECORD_VERSION, ...value }));
}

/**
 * Decodes the record. Throws only FormatError. An unreadable record must stop the node, because it may hold an accepted
 * proposal.
 */
export function decodeBootstrapRecord(bytes: Uint8Array): BootstrapRecord {
  return parseDocument(storedRecord, bytes, BYTES_MAX);
}
