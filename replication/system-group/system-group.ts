/**
 * A small replicated map that holds the topology and the table catalog. It has its own log, run by the same code as the
 * partitions (R29). Every node follows it and keeps a full copy in memory.
 */
import type { z } from "zod";
import { CoveyError } from "../../core/errors.js";
import { FormatError, parseDocument } from "../../core/json-document.js";
import type { WriteOptions } from "../partitions.js";

export interface SystemRecord {
  readonly key: string;
  readonly value: Uint8Array;
  /** The log index of the record's last write. Compare versions to detect a change. */
  readonly version: number;
}

export interface SystemChange {
  readonly key: string;
  /**
   * The version that the caller read, or 0 if the record did not exist. A mismatch rejects all changes in the request.
   */
  readonly expectedVersion: number;
  /** If absent, the record is deleted. */
  readonly value?: Uint8Array | undefined;
  /**
   * The key of a counter record. The group increments the counter and prefixes `value` with the new number. Changes
   * that share a counter do not conflict, because the counter's version is not checked.
   */
  readonly numberedBy?: string | undefined;
}

/** Length of the counter prefix on a value, which is a big-endian unsigned integer. */
export const NUMBER_BYTES = 6;

/** Returns the last number that a counter has issued, or 0 if it has no record. */
export function countOf(value: Uint8Array | undefined): number {
  return value === undefined ? 0 : Number(Buffer.from(value).toString("latin1"));
}

export function encodeCount(count: number): Uint8Array {
  return Buffer.from(String(count), "latin1");
}

/**
 * Parses and validates a record's JSON. There is no length limit beyond that of a log entry. Throws a FormatError that
 * names the record.
 */
export function parseRecord<T>(schema: z.ZodType<T>, { key, value }: Pick<SystemRecord, "key" | "value">): T {
  try {
    return parseDocument(schema, value, Infinity);
  } catch (cause) {
    throw new FormatError(
      "",
      `the system group's record ${key} is malformed: ${(cause as FormatError).message}`,
    );
  }
}

/** Every node keeps all records in memory, some of them twice. */
export const GROUP_BYTES_MAX = 128 * 1024 * 1024;
/** A lower limit for users and roles, which leaves the administrator room for backups and restores. */
export const TENANT_BYTES_MAX = 112 * 1024 * 1024;

/** Throws LimitExceededException if clients may add nothing more to the group (W13). Covey's own changes always may. */
export function requireRoom({ bytes }: Pick<SystemGroup, "bytes">, isTenant: boolean): void {
  const bytesMax = isTenant ? TENANT_BYTES_MAX : GROUP_BYTES_MAX;
  if (bytes < bytesMax) return;
  throw new CoveyError(
    "LimitExceededException",
    `Subscriber limit exceeded: There is a limit of ${bytesMax} bytes for the definitions of all tables, backups and identities`,
  );
}

export interface SystemGroup {
  /** The size of all values in this node's copy. */
  readonly bytes: number;
  /** The last log index that this node's copy reflects. It reflects no later change. */
  readonly version: number;
  get(key: string): SystemRecord | undefined;
  /** Returns the records whose keys start with `prefix`, in key order. */
  list(prefix: string): SystemRecord[];
  /**
   * Applies `changes` atomically. Resolves to the new version once they are committed and visible in this node's copy.
   * Resolves to undefined on a version mismatch, in which case the caller should reread and retry. An operation id in
   * `options` works as it does for a partition (R11).
   */
  compareAndSet(changes: readonly SystemChange[], options?: WriteOptions): Promise<number | undefined>;
  /** Resolves when this node's copy reflects everything committed before the call. */
  refresh(): Promise<void>;
  /**
   * Resolves when every reachable member has applied the version that this node's copy has now. A member that takes
   * more than half a second is skipped, also by later calls, until it has caught up. Never rejects.
   */
  untilEverywhere(): Promise<void>;
  /** Calls `listener` after each change to this node's copy. Returns a function that unsubscribes it. */
  onChange(listener: (keys: readonly string[]) => void): () => void;
}
