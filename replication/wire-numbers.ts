/**
 * Between nodes, the system group has the founding count as its number, as in release 0.1.0. The first child has that number
 * too, so in messages the two swap places (ADR 0028). Barriers, which no such release sees, keep the numbers as they are.
 */
import { SYSTEM_PARTITION, type PartitionId } from "../core/ids.js";
import type { PeerMessage } from "./messages.js";
import type { Transport } from "./transport.js";

/** Converts a message to the numbers of the wire, or from them. */
export function renumbered<M extends PeerMessage>(message: M, foundingCount: number): M;
export function renumbered(message: PeerMessage, foundingCount: number): PeerMessage {
  if (message.kind === "control" || message.kind === "barrierRequest" || message.kind === "barrierReply")
    return message;
  if (message.kind !== "digest") return swapped(message, foundingCount);
  return { ...message, partitions: message.partitions.map((one) => swapped(one, foundingCount)) };
}

/** Returns a transport that converts the messages that it sends. */
export function renumbering(transport: Transport, foundingCount: number): Transport {
  return {
    send: (to, message) => transport.send(to, renumbered(message, foundingCount)),
    sendBulk: (to, message) => transport.sendBulk(to, renumbered(message, foundingCount)),
    isLinked: (nodeId) => transport.isLinked(nodeId),
    waitingBytes: (nodeId) => transport.waitingBytes(nodeId),
  };
}

function swapped<T extends { readonly partition: PartitionId }>(about: T, foundingCount: number): T {
  if (about.partition === SYSTEM_PARTITION) return { ...about, partition: foundingCount };
  return about.partition === foundingCount ? { ...about, partition: SYSTEM_PARTITION } : about;
}
