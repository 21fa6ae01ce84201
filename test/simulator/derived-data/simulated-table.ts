/**
 * The table used by the simulation. It has few items, so that writes collide, and its index keys often change or are
 * missing.
 */
import type { AttributeValue, Item } from "../../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../../core/items/key-encoding.js";
import { partitionOfToken, tokenOf } from "../../../core/token.js";
import { nextInteger, type Random } from "../../../core/random.js";
import { FIRST_DERIVED_ID, type GlobalIndex } from "../../../database/tables/derived-data.js";
import type { TableProperties } from "../../../database/tables/table-definition.js";
import { EPOCH_MS } from "../world/clock.js";
import type { World } from "../world/world.js";

export const SIMULATED_TABLE = "Things";
const KEYS = 6;
/** Keys of items that are written once, at the start of the run. */
export const QUIET_KEYS: readonly string[] = Array.from({ length: 12 }, (_, i) => `quiet${i}`);
const COLORS = ["red", "green", "blue"] as const;
const NO_THROUGHPUT = { readUnits: 0, writeUnits: 0 };

export type IndexKind = Pick<GlobalIndex, "name" | "partition" | "sort" | "projection" | "included">;

export const INDEX_KINDS: readonly IndexKind[] = [
  { name: "byColor", partition: [{ name: "color", type: "S" }], sort: [], projection: "ALL", included: [] },
  {
    name: "bySize",
    partition: [{ name: "size", type: "N" }],
    sort: [{ name: "color", type: "S" }],
    projection: "KEYS_ONLY",
    included: [],
  },
  {
    name: "byBoth",
    partition: [
      { name: "color", type: "S" },
      { name: "size", type: "N" },
    ],
    sort: [],
    projection: "INCLUDE",
    included: ["v"],
  },
];

/** Returns a table that starts with two global indexes, a stream and a TTL attribute. */
export function newTable(): TableProperties {
  const id = FIRST_DERIVED_ID;
  return {
    name: SIMULATED_TABLE,
    uuid: "things",
    createdAtMs: 0,
    revision: 1,
    key: { partition: { name: "pk", type: "S" } },
    attributes: [{ name: "pk", type: "S" }],
    localIndexes: [],
    derived: {
      revision: 1,
      lastId: id + 3,
      globalIndexes: INDEX_KINDS.slice(0, 2).map((kind, i) => ({
        ...kind,
        id: id + i,
        state: "active",
        throughput: NO_THROUGHPUT,
      })),
      streams: [{ id: id + 2, view: "NEW_AND_OLD_IMAGES", createdAtMs: 0 }],
      expiry: { id: id + 3, attribute: "due", state: "active" },
    },
    billingMode: "PAY_PER_REQUEST",
    throughput: NO_THROUGHPUT,
    deletionProtection: false,
    tags: [],
  };
}

/** Returns the simulation's true time, in seconds since the Unix epoch. */
export function nowSecond(world: World): number {
  return Math.floor((EPOCH_MS + world.nowMs) / 1_000);
}

/** Returns a key that hashes to `partition`. */
export function keyIn(partition: number, partitionCount: number): string {
  for (let i = 0; ; i++)
    if (partitionOfToken(tokenOf(encodeKeyValue("S", `k${i}`)), partitionCount) === partition) return `k${i}`;
}

export function anyKey(random: Random): string {
  return `k${nextInteger(random, KEYS)}`;
}

/** Returns a random item. `version` makes its value unique. */
export function anyItem(random: Random, pk: string, version: number, second: number): Item {
  const dice = (probability: number): boolean => random.next() < probability;
  const color = COLORS[nextInteger(random, COLORS.length)]!;
  const size = String(nextInteger(random, 3));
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
