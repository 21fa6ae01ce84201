/** What the servers need to know about an operation without running it. Every operation declares all of it. */

/**
 * - `read` changes nothing, so it can still be refused after it has run.
 * - `write` changes items. Its operation id makes a retry safe (R11).
 * - `definition` changes a table or its settings. It is audited (W4), and retries are not deduplicated.
 */
export type Effect = "read" | "write" | "definition";

/** A request as parsed JSON, before validation: any member may be missing or have any type. */
export type RawInput = Readonly<Record<string, unknown>>;

export interface OperationTraits {
  /** The operation's DynamoDB name. */
  readonly name: string;
  /** The AWS API that has the operation. */
  readonly api: "DynamoDB" | "DynamoDBStreams";
  /** A function if it depends on the request. It may return `read` only if the request cannot change anything. */
  readonly effect: Effect | ((input: RawInput) => "read" | "write");
  /** Bytes of memory to reserve for the result while the request runs. 0 if it holds one item at most. */
  readonly resultBytesMax: (input: RawInput) => number;
  /** False if a successful HTTP response is empty. */
  readonly hasResponseBody: boolean;
}

const MEBIBYTE = 1024 * 1024;
const ITEM_BYTES = 400 * 1024;

/** A page holds up to 1 MiB of items, and as much again while its response is built. */
export const PAGE_RESULT_BYTES = 2 * MEBIBYTE;

/** Bytes to reserve for `count` items, up to the size of the largest batch response. */
export function itemsResultBytes(count: number): number {
  return Math.min(count * ITEM_BYTES, 16 * MEBIBYTE);
}

/** The elements of a member that should be a list of objects. Empty if it is no list. */
export function rawList(member: unknown): readonly (RawInput | null)[] {
  return Array.isArray(member) ? (member as (RawInput | null)[]) : [];
}
