/** Frames a packet on a TCP stream as an unsigned 32-bit big-endian length followed by the bytes. */
import { asBuffer } from "../../core/bytes.js";
import { SEAL_BYTES } from "./keyring.js";
import { STREAM_PACKET_BYTES_MAX } from "./packet.js";

const LENGTH_BYTES = 4;
const FRAME_BYTES_MAX = STREAM_PACKET_BYTES_MAX + SEAL_BYTES;

/** Returns the length prefix for a packet. */
export function frameLength(packet: Uint8Array): Uint8Array {
  const bytes = Buffer.allocUnsafe(LENGTH_BYTES);
  bytes.writeUInt32BE(packet.length, 0);
  return bytes;
}

export type Frame =
  | { readonly kind: "packet"; readonly bytes: Uint8Array }
  | { readonly kind: "incomplete" }
  /** The declared length exceeds the packet size limit. The data was discarded. */
  | { readonly kind: "oversized" };

/** Assembles one packet from chunks. Memory is allocated only for bytes received, never for the declared length. */
export class FrameReader {
  #chunks: Uint8Array[] = [];
  #length = 0;

  push(chunk: Uint8Array): Frame {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < LENGTH_BYTES) return { kind: "incomplete" };
    if (this.#chunks[0]!.length < LENGTH_BYTES) this.#chunks = [Buffer.concat(this.#chunks)];
    const head = this.#chunks[0]!;
    const packetBytes = asBuffer(head).readUInt32BE(0);
    if (packetBytes > FRAME_BYTES_MAX) {
      this.#chunks = [];
      return { kind: "oversized" };
    }
    if (this.#length < LENGTH_BYTES + packetBytes) return { kind: "incomplete" };
    const whole = Buffer.concat(this.#chunks);
    return { kind: "packet", bytes: whole.subarray(LENGTH_BYTES, LENGTH_BYTES + packetBytes) };
  }
}
