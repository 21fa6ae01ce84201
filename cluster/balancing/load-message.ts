/** The messages by which the node on duty samples the load. They need cluster version 4. */
import { z } from "zod";
import { list, parseDocument, text } from "../../core/json-document.js";
import { partitionIdSchema } from "../../ring/topology-codec.js";

export const LOAD_TOPIC = "load";
/** A node reports so many of its busiest replicas. */
export const REPLICAS_REPORTED_MAX = 64;
const BYTES_MAX = 64 * 1024;

const amount = z.number().min(0);
const messageSchema = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("ask"), round: z.int() }),
  z.object({
    kind: z.literal("load"),
    round: z.int(),
    release: text(1, 255),
    /** False if the node is starting, draining or otherwise unfit to lead. */
    isReady: z.boolean(),
    /** Since the node was last asked. */
    load: z.object({
      cpu: amount.max(1),
      cores: z.number().positive().max(1),
      diskUsed: amount,
      work: amount,
      replicas: list(
        z.tuple([partitionIdSchema, amount, z.boolean()]).readonly(),
        0,
        REPLICAS_REPORTED_MAX,
      ).readonly(),
    }),
  }),
]);

export type LoadMessage = z.infer<typeof messageSchema>;

export function encodeLoadMessage(message: LoadMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(message));
}

/** Throws FormatError. */
export function decodeLoadMessage(bytes: Uint8Array): LoadMessage {
  return parseDocument(messageSchema, bytes, BYTES_MAX);
}
