/** The operations that are measured, and the sequence of requests that each stands for. */
import { SeededRandom } from "../../core/random.js";
import { ITEM_COUNT, ITEMS_PER_KEY } from "./items.js";
import { keyChooser, type Distribution } from "./keys.js";

/** `Counter`: all clients add to one item. `Mixed`: half GetItemEventual, half UpdateItem. */
export const OPERATIONS = [
  "PutItem",
  "GetItemEventual",
  "GetItemStrong",
  "Query",
  "UpdateItem",
  "Counter",
  "Mixed",
] as const;
export type OperationName = (typeof OPERATIONS)[number];
export type RequestKind = Exclude<OperationName, "Mixed">;

export const PROTOCOLS = ["http", "grpc"] as const;
export type Protocol = (typeof PROTOCOLS)[number];

/** One response in so many is compared in full. A page takes 50 times as long to compare as an item. */
const CHECK_INTERVAL = 64;
const PAGE_CHECK_INTERVAL = 512;

export interface Workload {
  readonly operation: OperationName;
  /** In the table; a multiple of ITEMS_PER_KEY. Default: ITEM_COUNT. */
  readonly items?: number;
  /** Default: zipfian. */
  readonly keys?: Distribution;
  /** Loads with the same seed send the same requests. */
  readonly seed?: number;
}

export interface Step {
  readonly kind: RequestKind;
  /** For Query, the first item of the page. */
  readonly item: number;
  readonly isChecked: boolean;
}

export function stepsOf({ operation, items = ITEM_COUNT, keys = "zipfian", seed = 1 }: Workload): () => Step {
  const random = new SeededRandom(seed);
  const [stride, interval] =
    operation === "Query" ? [ITEMS_PER_KEY, PAGE_CHECK_INTERVAL] : [1, CHECK_INTERVAL];
  const choose = keyChooser(keys, items / stride, random);
  const eitherKind = () => (random.next() < 0.5 ? "GetItemEventual" : "UpdateItem");
  let count = 0;
  return () => ({
    kind: operation === "Mixed" ? eitherKind() : operation,
    item: choose() * stride,
    isChecked: count++ % interval === 0,
  });
}
