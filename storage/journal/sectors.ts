/**
 * Every sector of the journal ends with its own checksum (J7).
 *
 *     sector = payload (508 bytes) | CRC-32 of the payload (4)
 *
 * A power failure leaves each sector either entirely old or entirely new, so all checksums stay valid. A bad checksum
 * therefore means that the sector was damaged, possibly after its write was acknowledged.
 *
 * Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018, section 3.3
 * (distinguishing crashes from corruption).
 */
import { crc32 } from "node:zlib";

const SECTOR_BYTES = 512;
const PAYLOAD_BYTES = SECTOR_BYTES - 4;

const BLANK_SECTOR = Buffer.alloc(SECTOR_BYTES);
BLANK_SECTOR.writeUInt32BE(checksumAt(BLANK_SECTOR, 0), PAYLOAD_BYTES);

/** Returns a buffer of size `bytes`, filled with valid sectors whose payload is all zeros. */
export function blankSectors(bytes: number): Buffer {
  return Buffer.alloc(bytes, BLANK_SECTOR);
}

/** Returns the payload capacity of sectors with a total size of `bytes`. */
export function payloadBytesIn(bytes: number): number {
  return (bytes / SECTOR_BYTES) * PAYLOAD_BYTES;
}

/** Returns the total size of the sectors needed to hold `payloadBytes`. */
export function sectorBytesFor(payloadBytes: number): number {
  return Math.ceil(payloadBytes / PAYLOAD_BYTES) * SECTOR_BYTES;
}

/** Memory in which records are split into sectors again and again. */
export class Sectors {
  readonly #memory: Buffer;
  /** A view of each sector's payload that has been used so far. Making one costs nearly as much as its checksum. */
  readonly #payloads: Buffer[] = [];

  constructor(memory: Buffer) {
    this.#memory = memory;
  }

  /** Splits the first `payloadBytes` into sectors, in place, and fills the rest of the first `bytes` with blank sectors. */
  spread(payloadBytes: number, bytes: number): void {
    const memory = this.#memory;
    const payloads = this.#payloads;
    const end = sectorBytesFor(payloadBytes);
    for (let at = payloads.length * SECTOR_BYTES; at < end; at += SECTOR_BYTES)
      payloads.push(memory.subarray(at, at + PAYLOAD_BYTES));
    memory.fill(0, payloadBytes, payloadBytesIn(end));
    for (let at = end - SECTOR_BYTES; at >= 0; at -= SECTOR_BYTES) {
      const from = payloadBytesIn(at);
      memory.copyWithin(at, from, from + PAYLOAD_BYTES);
      memory.writeUInt32BE(crc32(payloads[at / SECTOR_BYTES]!), at + PAYLOAD_BYTES);
    }
    memory.fill(BLANK_SECTOR, end, bytes);
  }
}

/** Returns a copy of the concatenated payloads, without verifying their checksums. */
export function payloadOf(sectors: Buffer): Buffer {
  const payload = Buffer.allocUnsafe(payloadBytesIn(sectors.length));
  for (let at = 0; at < sectors.length; at += SECTOR_BYTES)
    sectors.copy(payload, payloadBytesIn(at), at, at + PAYLOAD_BYTES);
  return payload;
}

export function hasDamagedSector(sectors: Buffer): boolean {
  for (let at = 0; at < sectors.length; at += SECTOR_BYTES)
    if (sectors.readUInt32BE(at + PAYLOAD_BYTES) !== checksumAt(sectors, at)) return true;
  return false;
}

function checksumAt(sectors: Buffer, at: number): number {
  return crc32(sectors.subarray(at, at + PAYLOAD_BYTES));
}
