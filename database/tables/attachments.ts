/**
 * What follows the changes of a table: its global indexes, its streams, and its expiry index. Each is an attachment with a
 * number that is never given to another one of that table, since it is part of the keys of its rows.
 */
import { CoveyError } from "../../core/errors.js";
import type { Epoch } from "../../core/ids.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { OnDemandThroughput, ProjectionType, Throughput } from "./index-settings.js";

/** Local indexes have lower numbers, so that one number says which index is meant. */
export const FIRST_ATTACHMENT = 16;
const LAST_ATTACHMENT = 0xffff;
/** More than a table can have been given in what an unsafe recovery lost. */
const ATTACHMENTS_SKIPPED = 100;

/**
 * `filling`: partitions adopt it, then its rows are made from the items that are there. `closing`: partitions drop it, then
 * its rows are deleted. See jobs/indexes/schema-changer.ts.
 */
export type AttachmentState = "filling" | "active" | "closing";

export interface GlobalIndex {
  readonly id: number;
  readonly name: string;
  readonly state: AttachmentState;
  /** While it is `filling`: every partition has adopted it, and its rows are being made (X2). */
  readonly backfilling?: boolean;
  /** 1 to 4 attributes: a row is found only by all of them. */
  readonly partition: readonly KeyAttribute[];
  /** 0 to 4 attributes, the first of them the first to sort by. */
  readonly sort: readonly KeyAttribute[];
  readonly projection: ProjectionType;
  /** With INCLUDE. */
  readonly included: readonly string[];
  /** Zeros with PAY_PER_REQUEST. */
  readonly throughput: Throughput;
  /** What UpdateTable found, as in TableDefinition. */
  readonly replacedThroughput?: Throughput & { readonly atRevision: number };
  readonly onDemandThroughput?: OnDemandThroughput | undefined;
}

export type StreamView = "KEYS_ONLY" | "NEW_IMAGE" | "OLD_IMAGE" | "NEW_AND_OLD_IMAGES";

export interface TableStream {
  readonly id: number;
  readonly view: StreamView;
  readonly createdAtMs: number;
  /** It gets no more records, and those that it has stay readable for 24 hours. */
  readonly disabledAtMs?: number;
  /** The table's revision that enabled or disabled it; absent: that of the new table. */
  readonly changedBy?: number;
}

export interface Expiry {
  readonly id: number;
  readonly state: AttachmentState;
  /** The attribute that says when an item expires: a number of seconds since the epoch. */
  readonly attribute: string;
}

export interface Attachments {
  /** The table's revision that changed them last. */
  readonly revision: number;
  /** The greatest number given out. */
  readonly lastId: number;
  /** The revision that every partition has adopted; absent: that of the new table. */
  readonly adopted?: number;
  /** The topology's epoch at the last unsafe recovery after which they were repaired; absent: none. */
  readonly repaired?: Epoch;
  /** When they were last compared with the items; absent: never. */
  readonly repairedAtMs?: number;
  readonly globalIndexes: readonly GlobalIndex[];
  /** Oldest first; at most one is enabled, the last. */
  readonly streams: readonly TableStream[];
  readonly expiry?: Expiry;
}

/** Of a table. */
const FIRST_REVISION = 1;

/** The part of a table's definition that is looked at here. */
interface Attached {
  readonly revision: number;
  /** Absent: the table never had any. */
  readonly attachments?: Attachments;
}

const NO_ATTACHMENTS: Attachments = Object.freeze({
  revision: 0,
  lastId: FIRST_ATTACHMENT - 1,
  globalIndexes: [],
  streams: [],
});

export function attachmentsOf(table: Pick<Attached, "attachments">): Attachments {
  return table.attachments ?? NO_ATTACHMENTS;
}

/**
 * The table with changed attachments, for TableCatalog.change. Partitions adopt attachments by their revision, so this is how
 * every change of what they feed is made.
 */
export function withAttachments<T extends Attached>(table: T, attachments: Attachments): T {
  return { ...table, attachments: { ...attachments, revision: table.revision + 1 } };
}

/** Those of a new table; `undefined` when there are none. */
export function firstAttachments(indexes: readonly Omit<GlobalIndex, "id">[]): Attachments | undefined {
  if (indexes.length === 0) return undefined;
  return { ...indexes.reduce(addGlobalIndex, NO_ATTACHMENTS), revision: FIRST_REVISION };
}

/** Throws LimitExceededException when the table has had 65,520 attachments. */
export function addGlobalIndex(attachments: Attachments, index: Omit<GlobalIndex, "id">): Attachments {
  const id = nextAttachment(attachments);
  return { ...attachments, lastId: id, globalIndexes: [...attachments.globalIndexes, { ...index, id }] };
}

export function changeGlobalIndex(
  attachments: Attachments,
  id: number,
  change: Partial<Omit<GlobalIndex, "id">>,
): Attachments {
  const globalIndexes = attachments.globalIndexes.map((index) =>
    index.id === id ? { ...index, ...change } : index,
  );
  return { ...attachments, globalIndexes };
}

/** The number of the next attachment; it becomes `lastId`. */
function nextAttachment({ lastId }: Attachments): number {
  if (lastId < LAST_ATTACHMENT) return lastId + 1;
  throw new CoveyError(
    "LimitExceededException",
    "This table has reached its lifetime limit of indexes, streams and expiry attributes",
  );
}

/** Leaves out numbers that may have been given to attachments that nobody knows any more. */
export function skipAttachments(attachments: Attachments): Attachments {
  return { ...attachments, lastId: Math.min(attachments.lastId + ATTACHMENTS_SKIPPED, LAST_ATTACHMENT) };
}

/** What a write to an item of the table feeds. */
export interface FedAttachments {
  readonly globalIndexes: readonly GlobalIndex[];
  readonly stream: TableStream | undefined;
  readonly expiry: Expiry | undefined;
}

/** All that are neither closing nor disabled. */
export function openAttachments({ globalIndexes, streams, expiry }: Attachments): FedAttachments {
  return {
    globalIndexes: globalIndexes.filter(({ state }) => state !== "closing"),
    stream: streams.find(({ disabledAtMs }) => disabledAtMs === undefined),
    expiry: expiry?.state === "closing" ? undefined : expiry,
  };
}

export function numbersOf({ globalIndexes, stream, expiry }: FedAttachments): readonly number[] {
  return [...globalIndexes, ...(stream ? [stream] : []), ...(expiry ? [expiry] : [])].map(({ id }) => id);
}

/** The stream that was enabled last, whether or not it still is. */
export function latestStream(table: Pick<Attached, "attachments">): TableStream | undefined {
  return attachmentsOf(table).streams.at(-1);
}

interface StreamChange {
  /** The table's revision that makes the change. */
  readonly changedBy: number;
  readonly nowMs: number;
}

/** With a new stream; no other one is enabled. Throws LimitExceededException when the table has had 65,520 attachments. */
export function addStream(
  attachments: Attachments,
  view: StreamView,
  { changedBy, nowMs }: StreamChange,
): Attachments {
  const { streams } = attachments;
  // Its name is the time at which it was made.
  const createdAtMs = Math.max(nowMs, (streams.at(-1)?.createdAtMs ?? 0) + 1);
  const id = nextAttachment(attachments);
  return { ...attachments, lastId: id, streams: [...streams, { id, view, createdAtMs, changedBy }] };
}

export function disableStream(attachments: Attachments, { changedBy, nowMs }: StreamChange): Attachments {
  const streams = attachments.streams.map((stream) =>
    stream.disabledAtMs === undefined ? { ...stream, disabledAtMs: nowMs, changedBy } : stream,
  );
  return { ...attachments, streams };
}

/** Whether every partition has adopted the last change of the stream. */
export function isStreamSettled({ adopted = FIRST_REVISION }: Attachments, stream: TableStream): boolean {
  return (stream.changedBy ?? FIRST_REVISION) <= adopted;
}

/** Without a stream whose records are gone. */
export function removeStream(attachments: Attachments, id: number): Attachments {
  return { ...attachments, streams: attachments.streams.filter((stream) => stream.id !== id) };
}

/** Items expire by `attribute`, once the index of expiries has those that are there. */
export function addExpiry(attachments: Attachments, attribute: string): Attachments {
  const id = nextAttachment(attachments);
  return { ...attachments, lastId: id, expiry: { id, attribute, state: "filling" } };
}

/** Items do not expire any more. `SchemaChanger` forgets the index when its rows are gone. */
export function closeExpiry(attachments: Attachments, expiry: Expiry): Attachments {
  return { ...attachments, expiry: { ...expiry, state: "closing" } };
}

/** The global index of that name; it may be on its way in or out. */
export function globalIndexNamed(table: Attached, name: string): GlobalIndex | undefined {
  return attachmentsOf(table).globalIndexes.find((index) => index.name === name);
}
