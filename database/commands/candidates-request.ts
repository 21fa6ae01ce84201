/**
 * Wire format for fetching search candidates from one partition (V6).
 *
 *     request  code, group, query as floats, count, timeout, 1 if it may be redirected, 1 if exact, clauses
 *     result   1 if complete, work, then for each candidate: bound as a double, row bytes, key
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { bytesOfFloats, floatsOfBytes } from "../records/vector-value.js";
import { readClauses, writeClauses, type Clauses } from "./clauses.js";
import { ReadCode } from "./codes.js";

export interface CandidatesRequest {
  readonly kind: "candidates";
  /** The key prefix of the group's rows. */
  readonly group: Uint8Array;
  readonly query: Float32Array;
  /** The most candidates to return. With 0, the replica only checks that the index exists. */
  readonly count: number;
  /** How long the replica may work, in whole milliseconds. */
  readonly timeoutMs: number;
  /** Whether a replica that is still loading should leave the read to another (V11). */
  readonly mayRedirect: boolean;
  /** Whether the replica must read the rows that codes cannot rule out, so that each bound is the exact distance (V7). */
  readonly isExact: boolean;
  /** Only the condition is used. */
  readonly clauses: Clauses;
}

export interface Candidate {
  /** A lower bound of the row's distance. */
  readonly bound: number;
  /** The stored size of the row, so that the coordinator can limit what it reads. */
  readonly rowBytes: number;
  /** The row's key without the group's prefix, with one character per byte. */
  readonly key: string;
}

export interface Candidates {
  /** False if the time ran out. */
  readonly isComplete: boolean;
  /** The admission cost of the scan, in bytes read (V13). */
  readonly workBytes: number;
  /** The lowest bound comes first. */
  readonly candidates: readonly Candidate[];
}

const double = Buffer.alloc(8);

/** Returns the whole key of a candidate's row. */
export function rowKeyOf(group: Uint8Array, key: Candidate["key"]): Uint8Array {
  return Buffer.concat([group, Buffer.from(key, "latin1")]);
}

export function encodeCandidatesRequest(request: CandidatesRequest): Uint8Array {
  const writer = new ByteWriter(256 + request.query.byteLength)
    .byte(ReadCode.candidates)
    .bytes(request.group)
    .bytes(bytesOfFloats(request.query))
    .varint(request.count)
    .varint(request.timeoutMs)
    .byte(Number(request.mayRedirect))
    .byte(Number(request.isExact));
  writeClauses(writer, request.clauses);
  return writer.finish();
}

export function readCandidatesRequest(reader: ByteReader): CandidatesRequest {
  return {
    kind: "candidates",
    group: reader.bytes(),
    query: floatsOfBytes(reader.bytes()),
    count: reader.varint(),
    timeoutMs: reader.varint(),
    mayRedirect: reader.byte() === 1,
    isExact: reader.byte() === 1,
    clauses: readClauses(reader),
  };
}

export function encodeCandidates({ isComplete, workBytes, candidates }: Candidates): Uint8Array {
  const writer = new ByteWriter(16 + 64 * candidates.length).byte(Number(isComplete)).varint(workBytes);
  for (const { bound, rowBytes, key } of candidates) {
    double.writeDoubleLE(bound);
    writer.raw(double).varint(rowBytes).bytes(Buffer.from(key, "latin1"));
  }
  return writer.finish();
}

export function decodeCandidates(bytes: Uint8Array): Candidates {
  const reader = new ByteReader(bytes);
  const [isComplete, workBytes] = [reader.byte() === 1, reader.varint()];
  const candidates: Candidate[] = [];
  while (!reader.atEnd)
    candidates.push({
      bound: reader.raw(double.length).readDoubleLE(),
      rowBytes: reader.varint(),
      key: reader.bytes().toString("latin1"),
    });
  return { isComplete, workBytes, candidates };
}
