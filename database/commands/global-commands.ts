/**
 * The write commands of global tables. Each starts with its code, a table id and a revision.
 *
 *     merge    source, row count, (item key, version, stored item or empty) …, keyed hash as in item-command.ts
 *     advance  region, sent, complete
 *     collect  key count, queue keys
 *
 * The result is empty if the table is not at that revision. Otherwise:
 *
 *     conflict count, count of skipped rows, their indexes
 */
import type { LookupKey } from "../../access/sealing/lookup-key.js";
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { CoveyError } from "../../core/errors.js";
import { readVersion, writeVersion, type Cursor, type Version } from "../records/version-record.js";
import { WriteCode } from "./codes.js";
import { finishMasked } from "./item-command.js";

/** Names one revision of a table's derived data. The partition must be at exactly that one (G9, G11). */
export interface AtRevision {
  readonly tableId: number;
  readonly revision: number;
}

export interface MergedRow {
  readonly key: Uint8Array;
  readonly version: Version;
  /** Unencrypted. Undefined for a tombstone. */
  readonly stored: Uint8Array | undefined;
}

/** Stores the rows whose versions are greater than those in the partition (G4). */
export interface MergeCommand extends AtRevision {
  readonly kind: "merge";
  /** The id of the region that sent the rows. */
  readonly source: number;
  /** At most 1,000, because a sequence number has three digits for the records of one entry. */
  readonly rows: readonly MergedRow[];
}

/** Raises a region's cursor (G7). */
export interface AdvanceCommand extends AtRevision, Cursor {
  readonly kind: "advance";
  readonly region: number;
}

/** Deletes the tombstones that are still at these queue keys (G11). */
export interface CollectCommand extends AtRevision {
  readonly kind: "collect";
  readonly keys: readonly Uint8Array[];
}

/** All of them are safe to repeat. */
export type GlobalCommand = MergeCommand | AdvanceCommand | CollectCommand;

export interface GlobalResult {
  readonly conflicts: number;
  /** The indexes of the rows that a merge must repeat: they are locked (G5), or did not fit in the entry or the outbox. */
  readonly skipped: readonly number[];
}

/** The table has changed since the caller looked at it, and the request had no effect. */
export class StaleRevisionError extends CoveyError {
  constructor() {
    super("ServiceUnavailable", "the global table has changed meanwhile");
  }
}

/** Resolves to undefined instead of rejecting with StaleRevisionError, for work that is repeated anyway. */
export function unlessStale<T>(work: Promise<T>): Promise<T | undefined> {
  return work.catch((error: unknown) => {
    if (!(error instanceof StaleRevisionError)) throw error;
    return undefined;
  });
}

/** The result of a command or a read for another revision. */
export const STALE_REVISION: Uint8Array = new Uint8Array(0);

export function encodeGlobalCommand(command: GlobalCommand, lookup?: LookupKey): Uint8Array {
  const writer = new ByteWriter(1024)
    .byte(WriteCode[command.kind])
    .uint32(command.tableId)
    .varint(command.revision);
  switch (command.kind) {
    case "merge":
      writer.uint48(command.source).varint(command.rows.length);
      for (const { key, version, stored = new Uint8Array(0) } of command.rows)
        writeVersion(writer.bytes(key), version).bytes(stored);
      return finishMasked(writer, lookup);
    case "advance":
      return writer.uint48(command.region).bytes(command.sent).bytes(command.complete).finish();
    case "collect":
      return writer.bytesList(command.keys).finish();
  }
}

/** Decodes the fields after the command code. */
export function readGlobalCommand(
  code: (typeof WriteCode)[GlobalCommand["kind"]],
  reader: ByteReader,
): GlobalCommand {
  const at = { tableId: reader.uint32(), revision: reader.varint() };
  switch (code) {
    case WriteCode.merge:
      return {
        kind: "merge",
        ...at,
        source: reader.uint48(),
        rows: Array.from({ length: reader.count() }, () => readRow(reader)),
      };
    case WriteCode.advance:
      return {
        kind: "advance",
        ...at,
        region: reader.uint48(),
        sent: reader.bytes(),
        complete: reader.bytes(),
      };
    case WriteCode.collect:
      return { kind: "collect", ...at, keys: reader.bytesList() };
  }
}

export function encodeGlobalResult({ conflicts, skipped }: GlobalResult): Uint8Array {
  const writer = new ByteWriter(16).varint(conflicts).varint(skipped.length);
  for (const index of skipped) writer.varint(index);
  return writer.finish();
}

/** Throws StaleRevisionError. */
export function decodeGlobalResult(bytes: Uint8Array): GlobalResult {
  const reader = readerUnlessStale(bytes);
  return {
    conflicts: reader.varint(),
    skipped: Array.from({ length: reader.count() }, () => reader.varint()),
  };
}

/** Throws StaleRevisionError for STALE_REVISION. */
export function readerUnlessStale(result: Uint8Array): ByteReader {
  if (result.length === 0) throw new StaleRevisionError();
  return new ByteReader(result);
}

function readRow(reader: ByteReader): MergedRow {
  const [key, version, stored] = [reader.bytes(), readVersion(reader), reader.bytes()];
  return { key, version, stored: stored.length === 0 ? undefined : stored };
}
