/** Identifier types shared by all folders. They are plain values, so they are cheap to send and compare. */

/**
 * Identifies a Covey process and its data directory. Generated once, when the directory is formatted. It has 16
 * characters: the fingerprint of the directory's key (`core/node-key.ts`), or lower-case hex digits if there is no key.
 */
export type NodeId = string;

/** Identifies one formatted data directory (R16). A node that loses its disk comes back with a new store id. */
export type StoreId = string;

/** Identifies a cluster. Agreed once, at bootstrap (R34). Every component rejects the id of another cluster. */
export type ClusterId = string;

/** Identifies a range of tokens. Ids run from 0 without gaps, and a split adds the next one (L13). */
export type PartitionId = number;

/** Stands for the system group wherever a partition is named. No partition has this id. */
export const SYSTEM_PARTITION: PartitionId = 16_384;

/** The version of the topology document, or of one partition's configuration in it. Starts at 1. */
export type Epoch = number;

/**
 * A client-chosen id that stays the same across retries of a write (R11). Ids are stored with the log, so their length
 * in characters is limited.
 */
export type OperationId = string;
export const OPERATION_ID_LENGTH_MAX = 64;

/** The position of an entry in a partition's log. The first entry has index 1; 0 means "none". */
export type LogIndex = number;

/**
 * Identifies one run of a node (R38). The id is random, because a counter on disk would repeat if a disk snapshot is
 * restored. A later run may therefore have a lower id. It fits in 31 bits, so V8 can store it without allocating.
 */
export type BootId = number;

/**
 * Gap between the initial counter values of consecutive boot ids, which spreads them over half of the safe integer
 * range. A single run may issue more ids than this.
 */
const BOOT_SPACING = 2 ** 21;

/**
 * Derives the boot id from the random id that a node generates at startup. Throws a RangeError unless `startId` begins
 * with eight hex digits.
 */
export function bootIdOf(startId: string): BootId {
  return Buffer.from(startId, "hex").readUInt32BE() & 0x7fffffff;
}

/**
 * Returns the initial value for this run's id counters. Each run starts at a different value, so that a late reply
 * meant for another run matches no request. The value is below 2^52.
 */
export function firstIdOf(boot: BootId): number {
  return boot * BOOT_SPACING;
}

/**
 * Whether `id` is `latest` or was issued shortly before it by the same counter. Ids from other boots are far above or
 * below.
 */
export function isRecentId(id: number, latest: number): boolean {
  return id <= latest && latest - id < BOOT_SPACING / 2;
}

/** The region and account in all ARNs of a cluster. They are chosen when it is created, and never change. */
export interface ArnScope {
  readonly region: string;
  readonly accountId: string;
}

export const DEFAULT_ARN_SCOPE: ArnScope = { region: "us-east-1", accountId: "000000000000" };
export const REGION_PATTERN = /^[a-z][a-z0-9-]{0,31}$/;
/** The region of the identities in `covey dev`, whose policies may name tables in any region. */
export const ANY_REGION = "*";
export const ACCOUNT_ID_PATTERN = /^\d{12}$/;
