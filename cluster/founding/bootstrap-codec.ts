/**
 * The messages and the record of bootstrap (bootstrap.ts), and their bytes: JSON, of which nothing is trusted. A cluster is
 * founded once, so size and speed do not matter.
 */
import { z } from "zod";
import { BALLOT_NONE, type Ballot } from "../../core/ballot.js";
import { list, parseDocument, text } from "../../core/json-document.js";
import { arnScopeSchema, memberSchema, nameSchema } from "../../ring/topology-codec.js";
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

/** What all founders must agree on beforehand, from their configuration. */
const settings = z.object({
  clusterName: nameSchema,
  arnScope: arnScopeSchema.optional(),
  expect: z.int().min(1).max(TOPOLOGY_LIMITS.members),
  partitionCount,
  replicationFactor: replicationFactorSchema,
});

const cluster = z.object({
  clusterId: nameSchema,
  arnScope: arnScopeSchema.optional(),
  members: list(memberSchema, 1, TOPOLOGY_LIMITS.members).refine(
    (members) => new Set(members.map(({ nodeId }) => nodeId)).size === members.length,
    "two members have the same node id",
  ),
  partitionCount,
  replicationFactor: replicationFactorSchema,
});

/** `ballot` is that of the round, and in replies that of the question. */
const message = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("prepare"),
    ballot,
    founders: list(z.object({ nodeId: nameSchema, name: nameSchema }), 1, TOPOLOGY_LIMITS.members),
    settings,
  }),
  z.object({ kind: z.literal("promise"), ballot, member: memberSchema }),
  z.object({ kind: z.literal("accept"), ballot, cluster }),
  z.object({ kind: z.literal("accepted"), ballot }),
  // Not now: `promised` is the ballot that beat the round, or the receiver has another `reason`.
  z.object({
    kind: z.literal("refuse"),
    ballot,
    promised: ballot,
    reason: text(1, REASON_CHARACTERS_MAX),
  }),
  // Is there a cluster that I am a founder of?
  z.object({ kind: z.literal("ask"), ballot }),
  // There is.
  z.object({ kind: z.literal("formed"), ballot, cluster }),
]);

/** What a node must not forget. */
const record = z.object({
  /** Invariant: never goes down. */
  promised: ballot,
  /** Invariant: its ballot is at most `promised`. */
  pledge: z.object({ ballot, cluster }).optional(),
  /** Invariant: once set, never changed. */
  formed: cluster.optional(),
});

const RECORD_VERSION = 1;
const storedRecord = record.extend({ version: z.literal(RECORD_VERSION) });

export type FoundingSettings = z.infer<typeof settings>;
export type BootstrapMessage = z.infer<typeof message>;
export type BootstrapRecord = z.infer<typeof record>;

export function encodeBootstrapMessage(value: BootstrapMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(value));
}

/** Throws FormatError, and nothing else. */
export function decodeBootstrapMessage(bytes: Uint8Array): BootstrapMessage {
  return parseDocument(message, bytes, BYTES_MAX);
}

export function encodeBootstrapRecord(value: BootstrapRecord): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ version: RECORD_VERSION, ...value }));
}

/** Throws FormatError, and nothing else. A record that cannot be read must stop the node: it may be pledged. */
export function decodeBootstrapRecord(bytes: Uint8Array): BootstrapRecord {
  return parseDocument(storedRecord, bytes, BYTES_MAX);
}
