/**
 * The table used by the simulation. It has few items, so that writes collide, and its index keys often change or are
 * missing.
 */
import type { AttributeValue, Item } from "../../../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../../../core/items/key-encoding.js";
import { PartitionMap } from "../../../../core/partition-map.js";
import { tokenOf } from "../../../../core/token.js";
import { nextInteger, type Random } from "../../../../core/random.js";
import { tableRequest } from "../../../support/tables.js";
import type { ProcessGroup } from "../../process-group.js";
import { EPOCH_MS } from "../../world/clock.js";
import type { World } from "../../world/world.js";

export const SIMULATED_TABLE = "Things";
const KEYS = 6;
/** Keys of items that are written once, at the start of the run. */
export const QUIET_KEYS: readonly string[] = Array.from({ length: 12 }, (_, i) => `quiet${i}`);
const COLORS = ["red", "green", "blue"] as const;
/** The limit of an outbox for each target (X8), enough for a few dozen rows. */
export const OUTBOX_BYTES = 4_000;
/** In the notation of `tableRequest`. */
export const INDEXES = [
  "byColor color:S - ALL",
  "bySize size:N color:S KEYS_ONLY",
  "byBoth color:S,size:N - v",
];
export const IN_EVERY_INDEX: Item = { color: { S: "blue" }, size: { N: "1" } };

/** Returns the request for a table with a stream and the first `count` indexes. */
export function tableWithIndexes(name: string, count: number, request: object = {}): object {
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };
  return tableRequest(name, "pk:S", {
    globalIndexes: INDEXES.slice(0, count),
    request: { StreamSpecification, ...request },
  });
}

/** Returns the simulation's true time, in seconds since the Unix epoch. */
export function nowSecond(world: World): number {
  return Math.floor((EPOCH_MS + world.nowMs) / 1_000);
}

/** Returns a key that hashes to `partition`. */
export function keyIn(partition: number, cluster: Pick<ProcessGroup, "options" | "partitionCount">): string {
  const map = PartitionMap.of(cluster.options.partitionCount, cluster.partitionCount);
  for (let i = 0; ; i++) if (map.of(tokenOf(encodeKeyValue("S", `k${i}`))) === partition) return `k${i}`;
}

export function anyKey(random: Random): string {
  return `k${nextInteger(random, KEYS)}`;
}

/** Returns a random item. `version` makes its value unique. */
export function anyItem(random: Random, pk: string, version: number, second: number): Item {
  const dice = (probability: number): boolean => random.next() < probability;
  // Use some unique index keys, so that later writes cannot hide a stale index row by overwriting it.
  const unique = dice(0.4) ? String(version) : "";
  const color = COLORS[nextInteger(random, COLORS.length)]! + unique;
  const size = unique || String(nextInteger(random, 3));
  const attributes: [string, AttributeValue | undefined][] = [
    ["pk", { S: pk }],
    ["v", { N: String(version) }],
    ["color", dice(0.2) ? undefined : { S: color }],
    ["size", dice(0.2) ? undefined : { N: size }],
    ["due", dice(0.3) ? { N: String(second + nextInteger(random, 12) - 2) } : undefined],
  ];
  return Object.fromEntries(
    attributes.filter((one): one is [string, AttributeValue] => one[1] !== undefined),
  );
}
