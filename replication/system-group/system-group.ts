/**
 * The small replicated map that holds the topology and the table catalog: one more log, run by the same code as the
 * partitions (R29). Every node follows it and keeps a whole copy in memory.
 */
import type { z } from "zod";
import { FormatError, parseDocument } from "../../core/json-document.js";

export interface SystemRecord {
  readonly key: string;
  readonly value: Uint8Array;
  /** The log index of the write that put it: compare it to detect a change. */
  readonly version: number;
}

export interface SystemChange {
  readonly key: string;
  /** The version the caller saw; 0 when it saw none. A different one refuses the whole change. */
  readonly expectedVersion: number;
  /** Absent: delete the record. */
  readonly value?: Uint8Array | undefined;
  /**
   * The key of a counter, a record of its own. The group raises it by one and puts the new number in front of `value`.
   * Changes that use one counter do not refuse each other: no caller says which number it expects.
   */
  readonly numberedBy?: string | undefined;
}

/** A number in front of a value is an unsigned integer of this length, the highest byte first. */
export const NUMBER_BYTES = 6;

/** The greatest number that a counter has given out; 0 without a record. */
export function countOf(value: Uint8Array | undefined): number {
  return value === undefined ? 0 : Number(Buffer.from(value).toString("latin1"));
}

export function encodeCount(count: number): Uint8Array {
  return Buffer.from(String(count), "latin1");
}

/** The JSON of a record. Throws FormatError, which names the record. The size of a log entry bounds its length. */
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

export interface SystemGroup {
  /** The log index up to which this node's copy goes. */
  readonly version: number;
  get(key: string): SystemRecord | undefined;
  /** Records whose keys begin with `prefix`, in key order. */
  list(prefix: string): SystemRecord[];
  /**
   * Applies all `changes` or none. Resolves to the new version once committed and visible in this node's copy, or
   * to `undefined` when a record had another version than expected: read again and decide again.
   */
  compareAndSet(changes: readonly SystemChange[]): Promise<number | undefined>;
  /** Resolves when this node's copy reflects everything committed before the call. */
  refresh(): Promise<void>;
  /** The lowest version that every reachable member is known to have. */
  versionEverywhere(): number;
  /** Calls back after each change of this node's copy; the returned function ends it. */
  onChange(listener: (keys: readonly string[]) => void): () => void;
}
