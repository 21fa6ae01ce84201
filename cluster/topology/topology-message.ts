/** JSON control messages about the topology. All input is validated. */
import { z } from "zod";
import { parseDocument, text } from "../../core/json-document.js";
import {
  clusterVersionSchema,
  epochSchema,
  memberSchema,
  nameSchema,
  topologyText,
  topologyTextSchema,
} from "../../ring/topology-codec.js";
import { reportSchema, stepsSchema } from "./topology-report.js";

export const TOPOLOGY_TOPIC = "topology";

const BYTES_MAX = 20 * 1024 * 1024;
const REASON_MAX = 4_096;

const build = {
  release: nameSchema,
  supported: z.object({ min: clusterVersionSchema, max: clusterVersionSchema }),
};

const messageSchema = z.discriminatedUnion("kind", [
  // Announces the sender's epoch. A receiver with an older epoch fetches the topology.
  z.object({ kind: z.literal("announce"), epoch: epochSchema }),
  z.object({ kind: z.literal("fetch") }),
  z
    .object({ kind: z.literal("document"), text: topologyTextSchema })
    .transform(({ kind, text: topology }) => ({ kind, topology })),
  z.object({ kind: z.literal("report"), report: reportSchema }),
  // Partitions whose data can be deleted, each with the epoch on which that decision was based.
  z.object({ kind: z.literal("drop"), partitions: stepsSchema }),
  // It is the receiver's turn to reopen its store for the split with this id (L14).
  z.object({ kind: z.literal("grow"), split: epochSchema }),
  // Sent by a node that has no cluster. The reply is either a topology that includes the node, or a refusal.
  z.object({ kind: z.literal("join"), clusterName: nameSchema, member: memberSchema, ...build }),
  z.object({ kind: z.literal("joinRefused"), reason: text(1, REASON_MAX) }),
  // Asks for `versions`. With `minimum`, a receiver that supports that version first stores it (S29).
  z.object({ kind: z.literal("askVersions"), minimum: clusterVersionSchema.optional() }),
  z.object({
    kind: z.literal("versions"),
    ...build,
    current: clusterVersionSchema,
    minimum: clusterVersionSchema,
  }),
]);

export type TopologyMessage = z.infer<typeof messageSchema>;

export function encodeTopologyMessage(message: TopologyMessage): Uint8Array {
  const plain =
    message.kind === "document" ? { kind: "document", text: topologyText(message.topology) } : message;
  return new TextEncoder().encode(JSON.stringify(plain));
}

/** Decodes a message. Throws only FormatError. */
export function decodeTopologyMessage(bytes: Uint8Array): TopologyMessage {
  return parseDocument(messageSchema, bytes, BYTES_MAX);
}
