/**
 * Converts a client's item to its stored form. A single pass validates the item as DynamoDB does, normalises its
 * numbers and sets, and measures its size. The resulting canonical DynamoDB JSON is used unchanged on disk, between
 * nodes and in responses, with no need to parse it again.
 *
 * The codec takes ownership of the request's parsed JSON and modifies it in place. Nearly every item is already
 * canonical, so nothing is copied. The bytes come from one native `JSON.stringify` at the end, which benchmarked faster
 * than building them during the pass.
 */
import { asBuffer } from "../bytes.js";
import type { AttributeValue, Item } from "./attribute-value.js";
import {
  checkItemShape,
  checkValueShape,
  requireBinary,
  requireBoolean,
  requireList,
  requireMap,
  requireString,
  requireStructure,
} from "./attribute-shape.js";
import { base64Size } from "./base64.js";
import { sortSet } from "./canonical-set.js";
import { normalizeNumber, numberSize } from "./decimal.js";
import { CoveyError, validationError } from "../errors.js";
import { DOCUMENT_OVERHEAD, ELEMENT_OVERHEAD, utf8Size } from "./item-size.js";
import { NESTING_LEVELS_MAX, TOO_DEEP } from "./nesting.js";

export { checkItemShape } from "./attribute-shape.js";

export const ATTRIBUTE_NAME_BYTES_MAX = 65_535;
export const EMPTY_NAME = "Empty attribute name";
export const NAME_TOO_LARGE = `Attribute name is too large, must be less than ${ATTRIBUTE_NAME_BYTES_MAX + 1} bytes`;

const PREFIX = "One or more parameter values were invalid: ";
export const NO_TYPE =
  "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes";
export const TWO_TYPES =
  "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes";

export interface CanonicalItem {
  readonly item: Item;
  /** The canonical DynamoDB JSON, in UTF-8. */
  readonly json: Buffer;
  /** DynamoDB size of the names and values, in bytes. */
  readonly size: number;
}

/**
 * Validates, normalises, measures and encodes a client's item. `input` is parsed JSON, which may be modified and
 * becomes part of the result. Throws SerializationException for wrong JSON types and ValidationException for other
 * problems.
 */
export function canonicalItem(input: unknown): CanonicalItem {
  const size = normalizeItem(input);
  const item = input as Item;
  return { item, json: encodeItem(item), size };
}

/** Like `canonicalItem`, but returns only the attributes. Used for keys. */
export function canonicalAttributes(input: unknown): Item {
  normalizeItem(input);
  return input as Item;
}

/** Like `canonicalAttributes`, but for a single value in an expression, condition or update. */
export function canonicalValue(input: unknown): AttributeValue {
  try {
    normalizeValue(input, 1);
  } catch (error) {
    throw afterShapeCheck(error, () => checkValueShape(input));
  }
  return input as AttributeValue;
}

/** Encodes an item that is already canonical, such as the result of an update. */
export function encodeItem(item: Item): Buffer {
  return Buffer.from(JSON.stringify(item), "utf8");
}

/** Decodes a stored item. The bytes are trusted and not validated. */
export function decodeItem(json: Uint8Array): Item {
  return JSON.parse(asBuffer(json).toString("utf8")) as Item;
}

/**
 * Throws ValidationException if the item is nested too deeply, for example after an update that puts one document
 * inside another.
 */
export function checkNesting(item: Item): void {
  for (const name in item) checkValueNesting(item[name]!, 1);
}

function checkValueNesting(value: AttributeValue, level: number): void {
  if (level > NESTING_LEVELS_MAX) throw validationError(TOO_DEEP);
  if (value.M !== undefined) {
    for (const name in value.M) checkValueNesting(value.M[name]!, level + 1);
  } else if (value.L !== undefined) {
    for (const element of value.L) checkValueNesting(element, level + 1);
  }
}

function normalizeItem(input: unknown): number {
  try {
    return normalizeMap(requireMap(input), 1);
  } catch (error) {
    throw afterShapeCheck(error, () => checkItemShape(input));
  }
}

/**
 * Returns `error`, unless it is a validation error and the input also contains a wrong JSON type. In that case
 * `checkShape` throws a SerializationException, which takes precedence.
 */
function afterShapeCheck(error: unknown, checkShape: () => void): unknown {
  if (error instanceof CoveyError && error.code === "ValidationException") checkShape();
  return error;
}

/** This and the other `normalize` functions return the DynamoDB size of their input. */
function normalizeMap(map: Record<string, unknown>, level: number): number {
  let size = 0;
  for (const name in map) size += attributeNameSize(name) + normalizeValue(map[name], level);
  return size;
}

/** Returns the UTF-8 size of an attribute name. Throws ValidationException if the name is empty or too long. */
export function attributeNameSize(name: string): number {
  const size = utf8Size(name);
  if (size === 0) throw validationError(EMPTY_NAME);
  if (size > ATTRIBUTE_NAME_BYTES_MAX) throw validationError(NAME_TOO_LARGE);
  return size;
}

function normalizeValue(input: unknown, level: number): number {
  const structure = requireStructure(input);
  if (level > NESTING_LEVELS_MAX) throw validationError(TOO_DEEP);
  let types = 0;
  let size = 0;
  for (const type in structure) {
    const content = structure[type];
    const contentSize = content === null ? UNKNOWN : normalizeContent(structure, type, content, level);
    if (contentSize === UNKNOWN) {
      Reflect.deleteProperty(structure, type);
    } else {
      types++;
      size = contentSize;
    }
  }
  if (types !== 1) throw validationError(types === 0 ? NO_TYPE : TWO_TYPES);
  return size;
}

/** Returned instead of a size for an unknown type, which DynamoDB ignores. */
const UNKNOWN = -1;

function normalizeContent(
  structure: Record<string, unknown>,
  type: string,
  content: unknown,
  level: number,
): number {
  switch (type) {
    case "S":
      return utf8Size(requireString(content));
    case "N": {
      const number = normalizeNumber(requireString(content));
      if (number !== content) structure["N"] = number;
      return numberSize(number);
    }
    case "B":
      return base64Size(requireBinary(content));
    case "BOOL":
      structure["BOOL"] = requireBoolean(content);
      return 1;
    case "NULL":
      if (!requireBoolean(content)) {
        throw validationError(`${PREFIX}Null attribute value types must have the value of true`);
      }
      structure["NULL"] = true;
      return 1;
    case "M": {
      const map = requireMap(content);
      return DOCUMENT_OVERHEAD + ELEMENT_OVERHEAD * Object.keys(map).length + normalizeMap(map, level + 1);
    }
    case "L":
      return normalizeList(requireList(content), level + 1);
    case "SS":
      return normalizeStringSet(requireList(content));
    case "NS":
      return normalizeNumberSet(requireList(content));
    case "BS":
      return normalizeBinarySet(requireList(content));
    default:
      return UNKNOWN;
  }
}

function normalizeList(list: unknown[], level: number): number {
  let size = DOCUMENT_OVERHEAD + ELEMENT_OVERHEAD * list.length;
  for (const element of list) size += normalizeValue(element, level);
  return size;
}

function normalizeStringSet(set: unknown[]): number {
  if (set.length === 0) throw validationError(`${PREFIX}An string set  may not be empty`);
  let size = 0;
  for (const element of set) {
    if (element === null) {
      throw validationError(`${PREFIX}An string set may not have a null string as a member`);
    }
    size += utf8Size(requireString(element));
  }
  sortSet("SS", set as string[]);
  return size;
}

function normalizeNumberSet(set: unknown[]): number {
  if (set.length === 0) throw validationError(`${PREFIX}An number set  may not be empty`);
  let size = 0;
  for (let i = 0; i < set.length; i++) {
    const number = normalizeNumber(set[i] === null ? "" : requireString(set[i]));
    set[i] = number;
    size += numberSize(number);
  }
  sortSet("NS", set as string[]);
  return size;
}

function normalizeBinarySet(set: unknown[]): number {
  if (set.length === 0) throw validationError(`${PREFIX}Binary sets should not be empty`);
  let size = 0;
  for (const element of set) {
    if (element === null) throw validationError(`${PREFIX}Binary sets may not contain null values`);
    size += base64Size(requireBinary(element));
  }
  sortSet("BS", set as string[]);
  return size;
}
