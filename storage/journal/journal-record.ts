/**
 * The journal's disk format. A record holds consecutive writes and occupies whole blocks, so that a torn write cannot
 * damage an earlier record. Its bytes are split across checksummed sectors (`sectors.ts`). Integers are big-endian.
 *
 *     record   = salt (8 bytes) | CRC-32 of body (4) | length of body (4) | body | zeros up to the end of the block
 *     body     = sequence number of the first write (6) | write*
 *     write    = number of mutations (varint) | mutation*
 *     mutation = kind (1) | family (varint) | key | value or end of range, if any
 *
 * Each run of the store picks a random salt. This distinguishes its records from those of earlier runs, and from user
 * data that imitates a record.
 *
 * Source: SQLite's file format, section 4.1 (the salt of the write-ahead log).
 */
import { crc32 } from "node:zlib";
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { Mutation } from "../store.js";
import { hasDamagedSector, payloadBytesIn, payloadOf, sectorBytesFor, Sectors } from "./sectors.js";

export const BLOCK_BYTES = 4096;
export const SALT_BYTES = 8;
const HEAD_BYTES = SALT_BYTES + 8;
/** Upper bound on the framing overhead of a record, write or mutation, in bytes. */
const OVERHEAD_BYTES_MAX = 32;

const Kind = { put: 0, delete: 1, deleteRange: 2 } as const;

export interface JournalRecord {
  /** Sequence number of the first write. The other writes are numbered consecutively. */
  readonly first: number;
  readonly writes: readonly (readonly Mutation[])[];
}

export interface FoundRecord extends JournalRecord {
  /** The file offset just past the record's last block. */
  readonly end: number;
}

/** Encodes one record at a time, reusing the same buffer. */
export class JournalRecordWriter {
  readonly #memory: Buffer;
  readonly #out: ByteWriter;
  readonly #salt: Uint8Array;
  readonly #sectors: Sectors;

  /** The size of `memory` must be a whole number of blocks. */
  constructor(salt: Uint8Array, memory: Buffer) {
    this.#memory = memory;
    this.#out = new ByteWriter(memory);
    this.#salt = salt;
    this.#sectors = new Sectors(memory);
  }

  /**
   * Returns the record as whole blocks, which are valid until the next call. Returns undefined if it does not fit in
   * the buffer.
   */
  encode({ first, writes }: JournalRecord): Buffer | undefined {
    const out = this.#out;
    out.truncate(0);
    out.raw(this.#salt).uint32(0).uint32(0).uint48(first);
    for (const mutations of writes) {
      if (!this.#hasRoomFor(0)) return undefined;
      out.varint(mutations.length);
      for (const { family, key, value, end } of mutations) {
        const second = value ?? end;
        if (!this.#hasRoomFor(key.length + (second?.length ?? 0))) return undefined;
        const kind = value !== undefined ? Kind.put : end === undefined ? Kind.delete : Kind.deleteRange;
        out.byte(kind).varint(family).bytes(key);
        if (second !== undefined) out.bytes(second);
      }
    }
    const buffer = this.#memory;
    const used = out.length;
    buffer.writeUInt32BE(crc32(buffer.subarray(HEAD_BYTES, used)), SALT_BYTES);
    buffer.writeUInt32BE(used - HEAD_BYTES, SALT_BYTES + 4);
    const blocks = buffer.subarray(0, blockBytesFor(used));
    this.#sectors.spread(used, blocks.length);
    return blocks;
  }

  #hasRoomFor(bytes: number): boolean {
    return this.#out.length + bytes + OVERHEAD_BYTES_MAX <= payloadBytesIn(this.#memory.length);
  }
}

/** Scans the whole file and returns every intact record with this salt, oldest first. */
export function findRecords(file: Buffer, salt: Uint8Array): FoundRecord[] {
  const records: FoundRecord[] = [];
  for (let at = 0; at + BLOCK_BYTES <= file.length; at += BLOCK_BYTES) {
    const head = headAt(file, at, salt);
    if (head === undefined) continue;
    const { checksum, length, end } = head;
    const body = payloadOf(file.subarray(at, end)).subarray(HEAD_BYTES, HEAD_BYTES + length);
    if (length > 0 && crc32(body) === checksum) records.push({ ...decodeBody(new ByteReader(body)), end });
  }
  // An empty record sorts before a non-empty one with the same `first`.
  return records.sort((a, b) => a.first - b.first || a.writes.length - b.writes.length);
}

/** Whether file offset `at` may hold a record with this salt that was fully written and later damaged (J7). */
export function mayBeDamagedRecord(file: Buffer, at: number, salt: Uint8Array): boolean {
  // If the header is unreadable, the length is unknown, so check only the first sector.
  const end = headAt(file, at, salt)?.end ?? at + sectorBytesFor(HEAD_BYTES);
  return hasDamagedSector(file.subarray(at, end));
}

function headAt(
  file: Buffer,
  at: number,
  salt: Uint8Array,
): { checksum: number; length: number; end: number } | undefined {
  if (!file.subarray(at, at + SALT_BYTES).equals(salt)) return undefined;
  const head = new ByteReader(file, at + SALT_BYTES);
  const [checksum, length] = [head.uint32(), head.uint32()];
  return { checksum, length, end: at + blockBytesFor(HEAD_BYTES + length) };
}

function blockBytesFor(payloadBytes: number): number {
  return Math.ceil(sectorBytesFor(payloadBytes) / BLOCK_BYTES) * BLOCK_BYTES;
}

function decodeBody(body: ByteReader): JournalRecord {
  const first = body.uint48();
  const writes: Mutation[][] = [];
  while (!body.atEnd) writes.push(Array.from({ length: body.varint() }, () => decodeMutation(body)));
  return { first, writes };
}

function decodeMutation(body: ByteReader): Mutation {
  const [kind, family, key] = [body.byte(), body.varint(), body.bytes()];
  if (kind === Kind.put) return { family, key, value: body.bytes() };
  return kind === Kind.delete ? { family, key } : { family, key, end: body.bytes() };
}
