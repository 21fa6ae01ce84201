/**
 * Parses a frame from a peer. Entries, payloads, keys and values are views into `bytes`. Holding one keeps the whole
 * frame in memory, so copy any that are long-lived.
 */
import { covey } from "../../proto/generated/peer.js";
import type { PeerMessage } from "../../replication/messages.js";
import { GOODBYE_REASONS, type Goodbye, type Hello } from "./hello.js";
import { DELIMITED, fieldKey, FRAME, VARINT } from "./peer-fields.js";
import { RECORDS_MAX } from "./peer-limits.js";
import { RecordReader } from "./record-reader.js";
import type { BallotOwners } from "./record-schemas.js";
import type { StringCache } from "./string-cache.js";
import { WireError, WireReader } from "./wire-reader.js";

export interface Frame {
  readonly kind: "frame";
  readonly hello: Hello | undefined;
  readonly goodbye: Goodbye | undefined;
  /** The ping and pong sequence numbers, or 0 if absent. */
  readonly ping: number;
  readonly pong: number;
  readonly bulkWanted: boolean;
  readonly messages: readonly PeerMessage[];
  /** For each message of a kind that this version does not know, its field number in Record. */
  readonly unknown: readonly number[];
}

/** Returned for a malformed frame. */
export interface FrameRefusal {
  readonly kind: "refused";
  readonly why: string;
}

/** Generous upper bound on the size of a hello or goodbye. */
const SIGNAL_BYTES_MAX = 16 * 1024;

export function readFrame(
  bytes: Uint8Array,
  strings: StringCache,
  owners: BallotOwners = [],
): Frame | FrameRefusal {
  try {
    return readFields(new WireReader(bytes, strings), owners);
  } catch (error) {
    if (error instanceof WireError) return { kind: "refused", why: error.message };
    throw error;
  }
}

function readFields(from: WireReader, owners: BallotOwners): Frame {
  let hello: Hello | undefined;
  let goodbye: Goodbye | undefined;
  let ping = 0;
  let pong = 0;
  let bulkWanted = false;
  const messages: PeerMessage[] = [];
  const unknown: number[] = [];
  const records = new RecordReader(from, owners);
  while (from.more) {
    const key = from.key();
    switch (key) {
      case fieldKey(FRAME.records, DELIMITED): {
        const message = records.record();
        if (typeof message === "number") unknown.push(message);
        else messages.push(message);
        if (messages.length + unknown.length > RECORDS_MAX)
          throw new WireError("too many messages in one frame");
        break;
      }
      case fieldKey(FRAME.ping, VARINT):
        ping = from.unsigned();
        break;
      case fieldKey(FRAME.pong, VARINT):
        pong = from.unsigned();
        break;
      case fieldKey(FRAME.bulkWanted, VARINT):
        bulkWanted = from.boolean();
        break;
      case fieldKey(FRAME.hello, DELIMITED):
        hello = readSignal(covey.peer.v1.Hello, from);
        break;
      case fieldKey(FRAME.goodbye, DELIMITED):
        goodbye = readGoodbye(from);
        break;
      default:
        from.skip(key);
    }
  }
  return { kind: "frame", hello, goodbye, ping, pong, bulkWanted, messages, unknown };
}

function readGoodbye(from: WireReader): Goodbye {
  const { reason, detail } = readSignal(covey.peer.v1.Goodbye, from);
  return { reason: GOODBYE_REASONS[reason] ?? "unspecified", detail };
}

/** Decodes a hello or goodbye. They are rare, so the slower protobufjs decoder is good enough. */
function readSignal<T>(type: { decode(bytes: Uint8Array): T }, from: WireReader): T {
  const bytes = from.bytes();
  if (bytes.length > SIGNAL_BYTES_MAX) throw new WireError(`hello or goodbye of ${bytes.length} bytes`);
  try {
    // Copy the bytes, because a hello lives as long as its stream and should not keep the frame in memory.
    return type.decode(bytes.slice());
  } catch (error) {
    throw new WireError((error as Error).message);
  }
}
