/**
 * Every sector of the journal ends with its own checksum (J7).
 *
 *     sector = payload (508 bytes) | CRC-32 of the payload (4)
 *
 * A power cut leaves each sector of a write either old or new, so every checksum still holds. A sector whose checksum
 * fails was damaged, possibly after its write was acknowledged. Source: Alagappan et al., "Protocol-Aware Recovery for
 * Consensus-Based Storage", FAST 2018, section 3.3 (telling crashes from corruption).
 */
import { crc32 } from "node:zlib";

const SECTOR_BYTES = 512;
const PAYLOAD_BYTES = SECTOR_BYTES - 4;

const BLANK_SECTOR = Buffer.alloc(SECTOR_BYTES);
addChecksum(BLANK_SECTOR, 0);

/** `bytes` of valid sectors with a payload of zeros. */
export function blankSectors(bytes: number): Buffer {
  return Buffer.alloc(bytes, BLANK_SECTOR);
}

/** How many bytes of payload fit into `bytes` of sectors. */
export function payloadBytesIn(bytes: number): number {
  return (bytes / SECTOR_BYTES) * PAYLOAD_BYTES;
}

/** The size of the sectors that hold `payloadBytes`. */
export function sectorBytesFor(payloadBytes: number): number {
  return Math.ceil(payloadBytes / PAYLOAD_BYTES) * SECTOR_BYTES;
}

/** Spreads the first `payloadBytes` of `buffer` over sectors, in place, and fills the rest with blank sectors. */
export function spreadOverSectors(buffer: Buffer, payloadBytes: number): void {
  const end = sectorBytesFor(payloadBytes);
  buffer.fill(0, payloadBytes, payloadBytesIn(end));
  for (let at = end - SECTOR_BYTES; at >= 0; at -= SECTOR_BYTES) {
    const from = payloadBytesIn(at);
    buffer.copyWithin(at, from, from + PAYLOAD_BYTES);
    addChecksum(buffer, at);
  }
  buffer.fill(BLANK_SECTOR, end);
}

/** A copy of the payloads, joined. Does not verify them. */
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

function addChecksum(sectors: Buffer, at: number): void {
  sectors.writeUInt32BE(checksumAt(sectors, at), at + PAYLOAD_BYTES);
}

function checksumAt(sectors: Buffer, at: number): number {
  return crc32(sectors.subarray(at, at + PAYLOAD_BYTES));
}
