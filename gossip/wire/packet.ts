/**
 * A gossip packet holds the sender's identity, one message, and as many claims as fit. Datagrams and streams use the
 * same encoding, with a length prefix on streams.
 *
 *     header   magic u8 · version u8 · oldest version understood u8 · cluster id · node id · name
 *     message  kind u8 · its fields
 *     claims   count varint · (length u16 · claim) each
 *
 * All input is untrusted. Decoding checks every length before using it, and returns a rejection reason instead of
 * throwing.
 */
import { MalformedRecordError } from "../../core/byte-writer.js";
import type { ClusterId, NodeId } from "../../core/ids.js";
import { PacketReader } from "./packet-reader.js";
import { PacketWriter } from "./packet-writer.js";
import { decodeClaim, HOST_BYTES_MAX, TEXT_BYTES_MAX, type Claim } from "./claim.js";
import type { Address } from "./member.js";

export const PROTOCOL_VERSION = 1;
/** The oldest protocol version that this code can read. */
const PROTOCOL_VERSION_OLDEST = 1;

/** Below the smallest common path MTU, so that no datagram is fragmented. */
export const DATAGRAM_BYTES_MAX = 1_400;
/** Large enough for a full sync of the largest cluster, even with long names. */
export const STREAM_PACKET_BYTES_MAX = 1_048_576;
/** Size of the length prefix of each claim. */
export const CLAIM_OVERHEAD_BYTES = 2;
/** Maximum combined size of the message kind, the message fields and the claim count. */
const MESSAGE_BYTES_MAX = 1 + 1 + 2 * (TEXT_BYTES_MAX + 1) + HOST_BYTES_MAX + 1 + 2 + 3;

const MAGIC = 0xc5;

export interface Sender {
  readonly nodeId: NodeId;
  readonly name: string;
  readonly clusterId: ClusterId;
}

/** `sequence` is an unsigned 32-bit number chosen by the requester. */
export type Message =
  /** A direct probe. Only `target` replies, because another node may have taken over its address. */
  | { readonly kind: "ping"; readonly sequence: number; readonly target: NodeId }
  /** Asks the recipient to probe `target` on the sender's behalf, and to send a nack if it gets no ack in time. */
  | { readonly kind: "pingRequest"; readonly sequence: number; readonly target: NodeId }
  | { readonly kind: "ack"; readonly sequence: number }
  /** The relay received the `pingRequest`, but the target has not replied yet (Lifeguard §IV-A). */
  | { readonly kind: "nack"; readonly sequence: number }
  /** Carries only claims. */
  | { readonly kind: "gossip" }
  /** Carries the sender's full state and requests the recipient's. Sent only over streams. */
  | { readonly kind: "syncRequest" }
  | { readonly kind: "syncReply" }
  /**
   * Refuses to admit the recipient. `holder` is the refusing node or, for a name conflict, the member that already uses
   * the name.
   */
  | {
      readonly kind: "refusal";
      readonly reason: "foreignCluster" | "nameConflict" | "storeFenced";
      readonly holder: Address & { readonly nodeId: NodeId; readonly name: string };
    };

export interface Packet {
  readonly sender: Sender;
  readonly message: Message;
  readonly claims: readonly Claim[];
}

export type RefusalReason = "magic" | "version" | "malformed" | "oversized";

export type Decoded =
  | { readonly kind: "packet"; readonly packet: Packet }
  | { readonly kind: "refused"; readonly reason: RefusalReason };

const KINDS = [
  "ping",
  "pingRequest",
  "ack",
  "nack",
  "gossip",
  "syncRequest",
  "syncReply",
  "refusal",
] as const;
const REASONS = ["foreignCluster", "nameConflict", "storeFenced"] as const;

/** Encodes the header that starts every packet from this sender. */
export function encodeHeader(sender: Sender): Uint8Array {
  const writer = new PacketWriter(3 + 3 * (TEXT_BYTES_MAX + 1));
  writer.byte(MAGIC);
  writer.byte(PROTOCOL_VERSION);
  writer.byte(PROTOCOL_VERSION_OLDEST);
  writer.id(sender.clusterId);
  writer.id(sender.nodeId);
  writer.text(sender.name);
  return writer.finish();
}

/**
 * Returns the bytes left for claims, including their overhead, in a packet of `bytesMax` with this header and message.
 */
export function claimRoomBytes(header: Uint8Array, message: Message, bytesMax: number): number {
  return bytesMax - header.length - messageBytesMax(message);
}

/** Encodes a packet. The caller must choose claims that fit the transport's size limit. */
export function encodePacket(
  header: Uint8Array,
  message: Message,
  claims: readonly Uint8Array[],
): Uint8Array {
  let bytes = header.length + messageBytesMax(message);
  for (const claim of claims) bytes += claim.length + CLAIM_OVERHEAD_BYTES;
  const writer = new PacketWriter(bytes);
  writer.raw(header);
  writeMessage(writer, message);
  writer.varint(claims.length);
  for (const claim of claims) {
    writer.uint16(claim.length);
    writer.raw(claim);
  }
  return writer.finish();
}

/** Decodes a packet, or returns the reason for refusing it. The result shares memory with `bytes`. */
export function decodePacket(bytes: Uint8Array): Decoded {
  if (bytes.length > STREAM_PACKET_BYTES_MAX) return refused("oversized");
  const [magic, version = 0, oldest = 0] = bytes;
  if (magic !== MAGIC) return refused("magic");
  if (version < PROTOCOL_VERSION_OLDEST || oldest > PROTOCOL_VERSION) return refused("version");
  try {
    return { kind: "packet", packet: readPacket(new PacketReader(bytes, 3)) };
  } catch (error) {
    if (error instanceof MalformedRecordError) return refused("malformed");
    throw error;
  }
}

function refused(reason: RefusalReason): Decoded {
  return { kind: "refused", reason };
}

/** Reads everything after the version bytes. */
function readPacket(reader: PacketReader): Packet {
  const clusterId = reader.id(TEXT_BYTES_MAX);
  const nodeId = reader.id(TEXT_BYTES_MAX);
  const name = reader.text(TEXT_BYTES_MAX);
  const message = readMessage(reader);
  const claims = readClaims(reader);
  if (nodeId === "" || !reader.atEnd)
    throw new MalformedRecordError("packet has no sender or has trailing bytes");
  return { sender: { nodeId, name, clusterId }, message, claims };
}

/** Returns an upper bound on the size of the message, including its kind and the claim count. */
function messageBytesMax(message: Message): number {
  switch (message.kind) {
    case "refusal":
      return MESSAGE_BYTES_MAX;
    case "ping":
    case "pingRequest":
      return 1 + 4 + (message.target.length + 1) + 3;
    default:
      return 1 + 4 + 3;
  }
}

function writeMessage(writer: PacketWriter, message: Message): void {
  writer.byte(KINDS.indexOf(message.kind));
  switch (message.kind) {
    case "ping":
    case "pingRequest":
      writer.uint32(message.sequence).id(message.target);
      break;
    case "ack":
    case "nack":
      writer.uint32(message.sequence);
      break;
    case "refusal": {
      const { nodeId, name, host, port } = message.holder;
      writer.byte(REASONS.indexOf(message.reason)).id(nodeId).text(name).text(host).uint16(port);
    }
  }
}

function readMessage(reader: PacketReader): Message {
  const kind = KINDS[reader.byte()];
  switch (kind) {
    case "ping":
    case "pingRequest":
      return { kind, sequence: reader.uint32(), target: reader.id(TEXT_BYTES_MAX) };
    case "ack":
    case "nack":
      return { kind, sequence: reader.uint32() };
    case "refusal": {
      const reason = REASONS[reader.byte()];
      if (reason === undefined) throw new MalformedRecordError("unknown refusal");
      const holder = {
        nodeId: reader.id(TEXT_BYTES_MAX),
        name: reader.text(TEXT_BYTES_MAX),
        host: reader.text(HOST_BYTES_MAX),
        port: reader.uint16(),
      };
      return { kind, reason, holder };
    }
    case undefined:
      throw new MalformedRecordError("unknown message");
    default:
      return { kind };
  }
}

function readClaims(reader: PacketReader): Claim[] {
  const count = reader.varint(0xffff);
  // The count is untrusted, so do not preallocate the array.
  const claims: Claim[] = [];
  for (let i = 0; i < count; i++) claims.push(decodeClaim(reader.raw(reader.uint16())));
  return claims;
}
