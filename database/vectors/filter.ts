/**
 * Applies a search's condition to the entries of a code table (V5). An entry has its filter values in the encoding of keys, whose
 * bytes sort like the values, so the result is exact. Each value has a two-byte prefix with its length, or with `MISSING`.
 */
import { ByteWriter } from "../../core/byte-writer.js";
import { compareBytes } from "../../core/bytes.js";
import type { Comparator } from "../../core/expressions/tokens.js";
import { attributeOf, type Item } from "../../core/items/attribute-value.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import type { Condition, KeyAttribute } from "../expressions/expressions.js";
import { operandsOf } from "../validation/search-condition.js";

/** Whether the entry whose filter values begin at `at` passes. */
export type Filter = (bytes: Uint8Array, at: number) => boolean;

const LENGTH_BYTES = 2;
const MISSING = 0xffff;
/** The order is NaN if the value is missing. As in other conditions, only `<>` holds then. */
const HOLDS: Readonly<Record<Comparator, (order: number) => boolean>> = {
  "=": (order) => order === 0,
  "<>": (order) => order !== 0,
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  ">": (order) => order > 0,
  ">=": (order) => order >= 0,
};

export function encodeFilterValues(attributes: readonly KeyAttribute[], item: Item): Uint8Array {
  const writer = new ByteWriter(64);
  for (const { name, type } of attributes) {
    const content = attributeOf(item, name)?.[type];
    if (content === undefined) writer.uint16(MISSING);
    else {
      const value = encodeKeyValue(type, content);
      writer.uint16(value.length).raw(value);
    }
  }
  return writer.finish();
}

/** `condition` must have passed `checkSearchCondition`. Returns undefined if all entries of the group pass. */
export function compileFilter(attributes: readonly KeyAttribute[], condition: Condition): Filter | undefined {
  switch (condition.kind) {
    case "and":
    case "or": {
      const left = compileFilter(attributes, condition.left);
      const right = compileFilter(attributes, condition.right);
      if (left === undefined || right === undefined) return left ?? right;
      return condition.kind === "and"
        ? (bytes, at) => left(bytes, at) && right(bytes, at)
        : (bytes, at) => left(bytes, at) || right(bytes, at);
    }
    case "not": {
      const inner = compileFilter(attributes, condition.condition)!;
      return (bytes, at) => !inner(bytes, at);
    }
    default: {
      const { name, values } = operandsOf(condition);
      const position = attributes.findIndex((attribute) => attribute.name === name);
      // The `HASH` attribute is the same for the whole group.
      if (position < 0) return undefined;
      const { type } = attributes[position]!;
      const test = testOf(
        condition,
        values.map((value) => encodeKeyValue(type, value[type]!)),
      );
      return (bytes, at) => {
        for (let i = 0; i < position; i++) at += LENGTH_BYTES + (lengthAt(bytes, at) ?? 0);
        return test(bytes, at);
      };
    }
  }
}

/** Compiles one predicate. The result tests the single encoded value at the given offset. */
function testOf(predicate: Condition, values: Uint8Array[]): Filter {
  const [first, second] = values;
  if (predicate.kind === "comparison") {
    const holds = HOLDS[predicate.comparator];
    const sign = predicate.left.kind === "path" ? 1 : -1;
    return (bytes, at) => holds(sign * compareAt(bytes, at, first!));
  }
  if (predicate.kind === "between")
    return (bytes, at) => compareAt(bytes, at, first!) >= 0 && compareAt(bytes, at, second!) <= 0;
  if (predicate.kind === "exists") return (bytes, at) => lengthAt(bytes, at) !== undefined;
  values.sort(compareBytes);
  return (bytes, at) => isAmong(bytes, at, values);
}

function isAmong(bytes: Uint8Array, at: number, sorted: readonly Uint8Array[]): boolean {
  for (let low = 0, high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    const order = compareAt(bytes, at, sorted[middle]!);
    if (order === 0) return true;
    if (order > 0) low = middle + 1;
    else high = middle;
  }
  return false;
}

function compareAt(bytes: Uint8Array, at: number, value: Uint8Array): number {
  const length = lengthAt(bytes, at);
  if (length === undefined) return NaN;
  for (let i = 0; i < length && i < value.length; i++) {
    const order = bytes[at + LENGTH_BYTES + i]! - value[i]!;
    if (order !== 0) return order;
  }
  return length - value.length;
}

/** Returns undefined if the value is missing. */
function lengthAt(bytes: Uint8Array, at: number): number | undefined {
  const length = (bytes[at]! << 8) | bytes[at + 1]!;
  return length === MISSING ? undefined : length;
}
