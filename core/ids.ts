/**
 * The names that every folder shares. All are plain values, so that they travel and compare cheaply.
 */

/**
 * A Covey process and its data directory; made once, when the directory is formatted. 16 characters: the fingerprint of the
 * directory's key (core/node-key.ts) or, without one, lower-case hex digits.
 */
export type NodeId = string;

/** The identity of one formatted data directory (R16). A node that lost its disk comes back with another one. */
export type StoreId = string;

/** The identity of a cluster, agreed once at bootstrap (R34). Everything refuses a foreign one. */
export type ClusterId = string;

/** A fixed range of tokens, numbered from 0 to Q - 1. `Q` itself numbers the system group. */
export type PartitionId = number;

/** The version of the topology document, or of one partition's configuration in it. Starts at 1. */
export type Epoch = number;

/**
 * What a client calls one write over its retries (R11). Ids are kept with the log, so their length is bounded, in
 * characters.
 */
export type OperationId = string;
export const OPERATION_ID_LENGTH_MAX = 64;

/** The position of an entry in a partition's log. The first entry has index 1; 0 means "none". */
export type LogIndex = number;

/**
 * Tells one start of a node from its other starts (R38). It is random, so a later start may have a lower one: anything
 * counted on disk repeats when a backup is restored. 31 bits, which V8 stores without allocating.
 */
export type BootId = number;

/** Spreads the boot ids over half of the safe integers. A start may use more ids than this. */
const BOOT_SPACING = 2 ** 21;

/** `startId` is the random id of a start. Throws a RangeError unless it begins with eight hex digits. */
export function bootIdOf(startId: string): BootId {
  return Buffer.from(startId, "hex").readUInt32BE() & 0x7fffffff;
}

/** Where a start's counters begin, so that a late reply to another start matches none of its requests. Below 2^52. */
export function firstIdOf(boot: BootId): number {
  return boot * BOOT_SPACING;
}

/** Whether a counter gave out `id` as, or shortly before, `latest`. The ids of other starts are far away, on either side. */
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
export const ACCOUNT_ID_PATTERN = /^\d{12}$/;
