/**
 * What a partition replies to the commands about transactions.
 *
 *     evaluated   1, whether all actions may happen, index of the entry, results of the actions
 *     committed   2, hash, attempt if there was one, places
 *     inProgress  3, attempt
 *     refused     4, reasons
 *     fenced      6, fence
 *     and one byte for what needs no more words
 */
import { ByteReader, ByteWriter, MalformedRecordError } from "../../core/byte-writer.js";
import type { LogIndex } from "../../core/ids.js";
import {
  decodeFence,
  encodeFence,
  HASH_BYTES,
  readAttempt,
  readPlaces,
  writeAttempt,
  writePlaces,
  type Attempt,
  type CommittedRecord,
  type Fence,
} from "../records/transaction-record.js";
import { decodeWriteResult, encodeWriteResult } from "./write-result.js";

export type TransactionResult =
  /** Of `transact` and `prepare`. What each action did or will do, or why it may not: see write-result.ts. */
  | {
      readonly kind: "evaluated";
      readonly isGranted: boolean;
      /** Of the entry; 0 when nothing was logged. */
      readonly index: LogIndex;
      readonly results: readonly Uint8Array[];
    }
  /** This transaction was committed. */
  | ({ readonly kind: "committed" } & Pick<CommittedRecord, "hash" | "attempt" | "places">)
  /** Another attempt with the same token is under way. */
  | { readonly kind: "inProgress"; readonly attempt: Attempt }
  /** The operation was refused before, for these reasons (T12). */
  | { readonly kind: "refused"; readonly reasons: Uint8Array }
  /** The attempt will never be committed. */
  | { readonly kind: "canceled" }
  /** The attempt may not be prepared any more (T9). */
  | { readonly kind: "fenced"; readonly fence: Fence }
  /** The token belongs to another request (T13). */
  | { readonly kind: "mismatch" }
  /** A part of the transaction was applied; the same command applies the next part (T17). */
  | { readonly kind: "unfinished" }
  /** There is nothing left to do. */
  | { readonly kind: "finished" };

const KINDS = [
  "evaluated",
  "committed",
  "inProgress",
  "refused",
  "canceled",
  "fenced",
  "mismatch",
  "finished",
  "unfinished",
] as const;

export function encodeTransactionResult(result: TransactionResult): Uint8Array {
  const writer = new ByteWriter(64).byte(KINDS.indexOf(result.kind));
  switch (result.kind) {
    case "evaluated":
      writer.byte(result.isGranted ? 1 : 0).varint(result.index);
      return writeList(writer, result.results).finish();
    case "committed":
      writer.raw(result.hash).byte(result.attempt === undefined ? 0 : 1);
      if (result.attempt !== undefined) writeAttempt(writer, result.attempt);
      return writePlaces(writer, result.places).finish();
    case "inProgress":
      return writeAttempt(writer, result.attempt).finish();
    case "refused":
      return writer.raw(result.reasons).finish();
    case "fenced":
      writer.raw(encodeFence(result.fence));
      return writer.finish();
    default:
      return writer.finish();
  }
}

/** Byte arrays alias `bytes`. */
export function decodeTransactionResult(bytes: Uint8Array): TransactionResult {
  const reader = new ByteReader(bytes);
  const kind = KINDS[reader.byte()];
  switch (kind) {
    case "evaluated":
      return { kind, isGranted: reader.byte() === 1, index: reader.varint(), results: readList(reader) };
    case "committed":
      return {
        kind,
        hash: reader.raw(HASH_BYTES),
        attempt: reader.byte() === 0 ? undefined : readAttempt(reader),
        places: readPlaces(reader),
      };
    case "inProgress":
      return { kind, attempt: readAttempt(reader) };
    case "refused":
      return { kind, reasons: bytes.subarray(reader.position) };
    case "fenced":
      return { kind, fence: decodeFence(bytes.subarray(1)) };
    case undefined:
      throw new MalformedRecordError(`unknown transaction result code ${bytes[0]}`);
    default:
      return { kind };
  }
}

/** The results of a request's actions, in its order, as one byte string. */
export function encodeReasons(results: readonly Uint8Array[]): Uint8Array {
  return writeList(new ByteWriter(256), results).finish();
}

/** The same reasons without the items that they may show. */
export function withoutItems(results: readonly Uint8Array[]): readonly Uint8Array[] {
  return results.map((result) => {
    if (result.length === 0 || decodeWriteResult(result).kind !== "conditionFailed") return result;
    return encodeWriteResult({ kind: "conditionFailed", item: undefined });
  });
}

export function decodeReasons(reasons: Uint8Array): readonly Uint8Array[] {
  return readList(new ByteReader(reasons));
}

function writeList(writer: ByteWriter, elements: readonly Uint8Array[]): ByteWriter {
  writer.varint(elements.length);
  for (const element of elements) writer.bytes(element);
  return writer;
}

function readList(reader: ByteReader): readonly Uint8Array[] {
  return Array.from({ length: reader.varint() }, () => reader.bytes());
}
