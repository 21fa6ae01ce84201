/** The benchmarked operations and the request sequence that each one generates. */
import { SeededRandom } from "../../core/random.js";
import { ITEM_COUNT, ITEMS_PER_KEY } from "./items.js";
import { keyChooser, type Distribution } from "./keys.js";

/**
 * With `Counter`, all clients increment one item. `Mixed` is half GetItemEventual and half UpdateItem. `GetItemUncached` is
 * GetItemEventual with uniform keys, for nodes with a small cache.
 */
export const OPERATIONS = [
  "PutItem",
  "GetItemEventual",
  "GetItemStrong",
  "GetItemUncached",
  "Query",
  "QueryStrong",
  "UpdateItem",
  "Counter",
  "Mixed",
] as const;
export type OperationName = (typeof OPERATIONS)[number];
export type RequestKind = Exclude<OperationName, "Mixed" | "GetItemUncached">;

export const PROTOCOLS = ["http", "grpc"] as const;
export type Protocol = (typeof PROTOCOLS)[number];

/**
 * One in this many responses is fully verified. Query pages are verified less often, because a page costs 50 times as
 * much to verify as an item.
 */
const CHECK_INTERVAL = 64;
const PAGE_CHECK_INTERVAL = 512;

export interface Workload<Name = OperationName> {
  readonly operation: Name;
  /** Number of items in the table. Must be a multiple of `ITEMS_PER_KEY`. Defaults to `ITEM_COUNT`. */
  readonly items?: number;
  /** Defaults to `zipfian`. */
  readonly keys?: Distribution;
  /** Loads with the same seed send the same requests. */
  readonly seed?: number;
}

export interface Step {
  readonly kind: RequestKind;
  /** The item number. A Query uses the first item of its page. */
  readonly item: number;
  readonly isChecked: boolean;
}

export function stepsOf({ operation, items = ITEM_COUNT, keys = "zipfian", seed = 1 }: Workload): () => Step {
  const random = new SeededRandom(seed);
  const [stride, interval] =
    operation === "Query" || operation === "QueryStrong"
      ? [ITEMS_PER_KEY, PAGE_CHECK_INTERVAL]
      : [1, CHECK_INTERVAL];
  const isUncached = operation === "GetItemUncached";
  const choose = keyChooser(isUncached ? "uniform" : keys, items / stride, random);
  const kind = isUncached ? "GetItemEventual" : operation;
  const eitherKind = () => (random.next() < 0.5 ? "GetItemEventual" : "UpdateItem");
  let count = 0;
  return () => ({
    kind: kind === "Mixed" ? eitherKind() : kind,
    item: choose() * stride,
    isChecked: count++ % interval === 0,
  });
}
