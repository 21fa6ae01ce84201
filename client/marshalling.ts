/**
 * Converts between plain JavaScript values and attribute values.
 *
 * A number is returned as a JavaScript number if that is lossless, otherwise as a bigint if it is an integer, and
 * otherwise as a `DecimalNumber`. A value that cannot be stored unchanged causes a TypeError that includes its path.
 */
import { asBuffer } from "../core/bytes.js";
import {
  setAttribute,
  type AttributeValue,
  type Item,
  type MutableItem,
} from "../core/items/attribute-value.js";
import { floatText } from "../core/items/float.js";
import { DecimalNumber } from "./decimal-number.js";

export type NativeNumber = number | bigint | DecimalNumber;

/** A `Float32Array` is stored as a list of numbers, and so it is returned as an array. */
export type NativeValue =
  | string
  | NativeNumber
  | boolean
  | null
  | Uint8Array
  | Float32Array
  | ReadonlySet<string>
  | ReadonlySet<NativeNumber>
  | ReadonlySet<Uint8Array>
  | readonly NativeValue[]
  | { readonly [name: string]: NativeValue };

/** Attributes by name. */
export type NativeItem = Readonly<Record<string, NativeValue>>;

/** Converts a plain object to an item. `path` locates the item in error messages. */
export function marshalItem(item: NativeItem, path: string): Item {
  const attributes: MutableItem = {};
  for (const name of Object.keys(item)) {
    setAttribute(attributes, name, marshalValue(item[name]!, `${path}.${name}`));
  }
  return attributes;
}

export function marshalValue(value: NativeValue, path: string): AttributeValue {
  switch (typeof value) {
    case "string":
      return { S: value };
    case "number":
    case "bigint":
      return { N: numberText(value, path) };
    case "boolean":
      return { BOOL: value };
    case "object":
      return marshalObject(value, path);
    default:
      throw new TypeError(`${path} is ${typeof value}, which cannot be stored`);
  }
}

function marshalObject(value: NativeValue & (object | null), path: string): AttributeValue {
  if (value === null) return { NULL: true };
  if (value instanceof Uint8Array) return { B: base64(value) };
  if (value instanceof Float32Array) return { L: marshalVector(value, path) };
  if (value instanceof DecimalNumber) return { N: value.text };
  if (Array.isArray(value)) {
    return { L: (value as NativeValue[]).map((element, i) => marshalValue(element, `${path}[${i}]`)) };
  }
  if (value instanceof Set) return marshalSet([...(value as ReadonlySet<unknown>)], path);
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) {
    throw new TypeError(`${path} is a ${value.constructor.name}, which cannot be stored`);
  }
  return { M: marshalItem(value as NativeItem, path) };
}

/** The elements of a `Float32Array` get only the digits that they need: 0.1, not 0.10000000149011612. */
export function marshalVector(vector: unknown, path: string): AttributeValue[] {
  if (!(vector instanceof Float32Array || Array.isArray(vector)))
    throw new TypeError(`${path} must be a Float32Array or an array of numbers`);
  const textOf = vector instanceof Float32Array ? floatText : String;
  return Array.from<unknown, AttributeValue>(vector, (element, i) => {
    if (typeof element === "number" && Number.isFinite(element)) return { N: textOf(element) };
    if (typeof element === "bigint" || element instanceof DecimalNumber) return { N: String(element) };
    const found = typeof element === "number" ? element : typeof element;
    throw new TypeError(`${path}[${i}] is ${found}, but a vector can hold only finite numbers`);
  });
}

function marshalSet(elements: readonly unknown[], path: string): AttributeValue {
  if (elements.length === 0) throw new TypeError(`${path} is an empty set, which cannot be stored`);
  if (elements.every((element) => typeof element === "string")) return { SS: elements };
  if (elements.every((element) => element instanceof Uint8Array)) return { BS: elements.map(base64) };
  if (elements.every(isNumber)) return { NS: elements.map((element) => numberText(element, path)) };
  throw new TypeError(
    `${path} is a set of mixed types; it must contain only strings, only numbers or only binary values`,
  );
}

function isNumber(value: unknown): value is NativeNumber {
  return typeof value === "number" || typeof value === "bigint" || value instanceof DecimalNumber;
}

function numberText(value: NativeNumber, path: string): string {
  if (typeof value === "number" && !Number.isFinite(value)) {
    throw new TypeError(`${path} is ${value}, which cannot be stored`);
  }
  return String(value);
}

export function unmarshalItem(item: Item): Record<string, NativeValue> {
  const native: Record<string, NativeValue> = {};
  for (const name of Object.keys(item)) {
    setAttribute(native, name, unmarshalValue(item[name]!));
  }
  return native;
}

export function unmarshalValue(value: AttributeValue): NativeValue {
  if (value.S !== undefined) return value.S;
  if (value.N !== undefined) return unmarshalNumber(value.N);
  if (value.B !== undefined) return bytes(value.B);
  if (value.BOOL !== undefined) return value.BOOL;
  if (value.M !== undefined) return unmarshalItem(value.M);
  if (value.L !== undefined) return value.L.map(unmarshalValue);
  if (value.SS !== undefined) return new Set(value.SS);
  if (value.NS !== undefined) return new Set(value.NS.map(unmarshalNumber));
  if (value.BS !== undefined) return new Set(value.BS.map(bytes));
  return null;
}

/** Captures the significant digits of a decimal, ignoring the sign, padding zeros and exponent. */
const DIGITS = /^-?0*(\d*)\.?(\d*?)0*(?:[eE].*)?$/;

function unmarshalNumber(text: string): NativeNumber {
  const number = Number(text);
  if (Number.isSafeInteger(number) && !text.includes(".")) return number;
  if (/^-?\d+$/.test(text)) return BigInt(text);
  // Both strings parse to the same double, so they represent the same number if their significant digits match.
  const isExact = significantDigits(String(number)) === significantDigits(text);
  return isExact ? number : new DecimalNumber(text);
}

function significantDigits(text: string): string {
  const [, integer = "", fraction = ""] = DIGITS.exec(text) ?? [];
  return (integer + fraction).replace(/^0+|0+$/g, "");
}

function base64(value: Uint8Array): string {
  return asBuffer(value).toString("base64");
}

function bytes(text: string): Uint8Array {
  return Uint8Array.from(Buffer.from(text, "base64"));
}
