/** JSON control messages for unsafe recovery. All input is validated. */
import { z } from "zod";
import { list, parseDocument, row, text } from "../../core/json-document.js";
import {
  epochSchema,
  nameSchema,
  partitionIdSchema,
  topologyText,
  topologyTextSchema,
} from "../../ring/topology-codec.js";
import { TOPOLOGY_LIMITS } from "../../ring/topology.js";
import type { CopyState, SurvivorState } from "../changes/unsafe-recovery.js";

export const RECOVERY_TOPIC = "recovery";

const BYTES_MAX = 20 * 1024 * 1024;
const REASON_MAX = 4_096;

const countSchema = z.int().min(0);
const copySchema = z.object({
  round: countSchema,
  nodeId: text(0, TOPOLOGY_LIMITS.text),
  boot: countSchema,
  lastIndex: countSchema,
  commitIndex: countSchema,
  complete: z.boolean(),
});

const stateSchema = z
  .object({
    topology: topologyTextSchema,
    epochBound: epochSchema,
    system: row(copySchema.shape),
    copies: list(row({ partition: partitionIdSchema, ...copySchema.shape }), 0, TOPOLOGY_LIMITS.partitions),
    // Release 0.2.0 sends none.
    lastChild: partitionIdSchema.default(0),
    leftovers: list(partitionIdSchema, 0, TOPOLOGY_LIMITS.partitions),
  })
  .transform(({ system, copies, ...state }): SurvivorState => ({
    ...state,
    system: toCopyState(system),
    copies: new Map(copies.map(({ partition, ...copy }) => [partition, toCopyState(copy)])),
  }));

/** `id` identifies the attempt, so replies to an earlier attempt can be ignored. */
const messageSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("ask"), id: nameSchema }),
  z.object({ kind: z.literal("state"), id: nameSchema, state: stateSchema }),
  z.object({ kind: z.literal("install"), id: nameSchema, topology: topologyTextSchema }),
  // `refusal` is empty if the topology was persisted and activated.
  z.object({ kind: z.literal("installed"), id: nameSchema, refusal: text(0, REASON_MAX) }),
]);

export type RecoveryMessage = z.infer<typeof messageSchema>;

export function encodeRecoveryMessage(message: RecoveryMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(plainOf(message)));
}

/** Decodes a message. Throws only FormatError. */
export function decodeRecoveryMessage(bytes: Uint8Array): RecoveryMessage {
  return parseDocument(messageSchema, bytes, BYTES_MAX);
}

function plainOf(message: RecoveryMessage): object {
  if (message.kind === "install") return { ...message, topology: topologyText(message.topology) };
  if (message.kind !== "state") return message;
  const { topology, system, copies } = message.state;
  const rows = [...copies].map(([partition, copy]) => [partition, ...rowOf(copy)]);
  const state = {
    ...message.state,
    topology: topologyText(topology),
    system: rowOf(system),
    copies: rows,
  };
  return { ...message, state };
}

function rowOf({ lastBallot, lastIndex, commitIndex, complete }: CopyState): unknown[] {
  return [lastBallot.round, lastBallot.nodeId, lastBallot.boot, lastIndex, commitIndex, complete];
}

function toCopyState({ round, nodeId, boot, ...copy }: z.infer<typeof copySchema>): CopyState {
  return { lastBallot: { round, nodeId, boot }, ...copy };
}
