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
addChecksum(BLANK_SECTOR, 0);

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

/** Splits the first `payloadBytes` of `buffer` into sectors, in place, and fills the rest with blank sectors. */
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

function addChecksum(sectors: Buffer, at: number): void {
  sectors.writeUInt32BE(checksumAt(sectors, at), at + PAYLOAD_BYTES);
}

function checksumAt(sectors: Buffer, at: number): number {
  return crc32(sectors.subarray(at, at + PAYLOAD_BYTES));
}
