/**
 * The reads of a global table's queue. They share one form: code, table id, revision, region, after, bytes limit, and a flag.
 * A result is empty if the table is not at that revision, and its decoder then throws StaleRevisionError.
 */
import { ByteWriter, type ByteReader } from "../../core/byte-writer.js";
import { QUEUE_START, type Cursor } from "../records/version-record.js";
import { ReadCode } from "./codes.js";
import { readerUnlessStale, type AtRevision } from "./global-commands.js";

export interface QueueRequest extends AtRevision {
  /** The results are `QueuePage`, `QueueProgress` and `TombstonePage`. */
  readonly kind: "queuePage" | "queueProgress" | "tombstones";
  /** Whose cursor to use. */
  readonly region: number;
  /** A page starts after this key, or after the stored cursor if that is further. */
  readonly after?: Uint8Array;
  /** The limit for a `QueuePage`. */
  readonly bytesMax?: number;
  /** Whether a `QueuePage` includes its first row even if that exceeds the limit. */
  readonly takesLargeRow?: boolean;
}

interface Scanned {
  /** The last key that the page covers. */
  readonly last: Uint8Array;
  readonly isEnd: boolean;
}

/** The current state of the items that follow a cursor (G7). */
export interface QueuePage extends Scanned {
  /** Whether the stored cursor covers this page already. */
  readonly isLogged: boolean;
  /** The JSON of each row, as MergeItems takes it. */
  readonly rows: readonly Uint8Array[];
}

export interface QueueProgress extends Cursor {
  /** The last key of the queue, or empty. */
  readonly head: Uint8Array;
  /** Whether every item has a version (G14). */
  readonly isBackfilled: boolean;
  /** The log indexes of the oldest and the newest prepare that holds locks, or 0. They are read before `head`. */
  readonly oldestLock: number;
  readonly newestLock: number;
}

export interface TombstonePage extends Scanned {
  readonly tombstones: readonly { readonly key: Uint8Array; readonly timeMicros: number }[];
}

export function encodeQueueRequest({
  kind,
  tableId,
  revision,
  region,
  after = QUEUE_START,
  bytesMax = 0,
  takesLargeRow = false,
}: QueueRequest): Uint8Array {
  const writer = new ByteWriter(128).byte(ReadCode[kind]).uint32(tableId).varint(revision).uint48(region);
  return writer.bytes(after).varint(bytesMax).byte(Number(takesLargeRow)).finish();
}

/** Decodes the fields after the code. */
export function readQueueRequest(kind: QueueRequest["kind"], reader: ByteReader): QueueRequest {
  return {
    kind,
    tableId: reader.uint32(),
    revision: reader.varint(),
    region: reader.uint48(),
    after: reader.bytes(),
    bytesMax: reader.varint(),
    takesLargeRow: reader.byte() === 1,
  };
}

export function encodeQueuePage({ last, isEnd, isLogged, rows }: QueuePage): Uint8Array {
  return new ByteWriter(1024).bytes(last).byte(Number(isEnd)).byte(Number(isLogged)).bytesList(rows).finish();
}

export function decodeQueuePage(bytes: Uint8Array): QueuePage {
  const reader = readerUnlessStale(bytes);
  return {
    // Copy the key, because the sender keeps it long after the page.
    last: Uint8Array.from(reader.bytes()),
    isEnd: reader.byte() === 1,
    isLogged: reader.byte() === 1,
    rows: reader.bytesList(),
  };
}

export function encodeQueueProgress(progress: QueueProgress): Uint8Array {
  const writer = new ByteWriter(256).bytes(progress.sent).bytes(progress.complete).bytes(progress.head);
  return writer
    .byte(Number(progress.isBackfilled))
    .varint(progress.oldestLock)
    .varint(progress.newestLock)
    .finish();
}

export function decodeQueueProgress(bytes: Uint8Array): QueueProgress {
  const reader = readerUnlessStale(bytes);
  return {
    sent: reader.bytes(),
    complete: reader.bytes(),
    head: reader.bytes(),
    isBackfilled: reader.byte() === 1,
    oldestLock: reader.varint(),
    newestLock: reader.varint(),
  };
}

export function encodeTombstonePage({ last, isEnd, tombstones }: TombstonePage): Uint8Array {
  const writer = new ByteWriter(1024).bytes(last).byte(Number(isEnd)).varint(tombstones.length);
  for (const { key, timeMicros } of tombstones) writer.bytes(key).varint(timeMicros);
  return writer.finish();
}

export function decodeTombstonePage(bytes: Uint8Array): TombstonePage {
  const reader = readerUnlessStale(bytes);
  return {
    last: reader.bytes(),
    isEnd: reader.byte() === 1,
    tombstones: Array.from({ length: reader.count() }, () => ({
      key: reader.bytes(),
      timeMicros: reader.varint(),
    })),
  };
}
