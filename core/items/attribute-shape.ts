/**
 * Checks the JSON types of attribute values. DynamoDB unmarshals the whole request before validating it, and responds
 * to a wrong JSON type with a SerializationException. The messages here match those of its unmarshaller.
 */
import { base64Problem } from "./base64.js";
import { serializationError, type CoveyError } from "../errors.js";

/**
 * Shape checking stops at this depth to avoid a stack overflow. Deeper values are rejected by the nesting limit anyway.
 */
const DEPTH_MAX = 64;

const STRUCTURE = "Start of structure or map found where not expected";
const ATTRIBUTE_VALUE = "com.amazonaws.dynamodb.v20120810.AttributeValue";
const TRUE_WORDS = new Set(["TRUE", "1", "YES"]);
const FALSE_WORDS = new Set(["FALSE", "0", "NO"]);

type JsonObject = Record<string, unknown>;

/**
 * Returns `value` as a JSON map, or throws SerializationException. Used for items, keys, `M` values, and request
 * parameters whose values have type `javaType`.
 */
export function requireMap(value: unknown, javaType = ATTRIBUTE_VALUE): JsonObject {
  if (typeof value !== "object") throw serializationError("Unexpected field type");
  if (Array.isArray(value)) {
    throw serializationError(`Unrecognized collection type java.util.Map<java.lang.String, ${javaType}>`);
  }
  return (value ?? {}) as JsonObject;
}

/** Requires a JSON list. The caller checks the elements. */
export function requireList(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  throw serializationError(typeof value === "object" ? STRUCTURE : "Unexpected field type");
}

/**
 * Requires the JSON object that wraps one typed value in a map or list. `null` is treated as an object with no type.
 */
export function requireStructure(value: unknown): JsonObject {
  if (typeof value !== "object") throw serializationError("Unexpected value type in payload");
  if (Array.isArray(value)) throw serializationError(`Unrecognized collection type class ${ATTRIBUTE_VALUE}`);
  return (value ?? {}) as JsonObject;
}

export function requireString(value: unknown): string {
  if (typeof value === "string") return value;
  throw notConvertible(value, "String");
}

/** Requires a boolean. Also accepts strings such as "true", "yes" and "0". */
export function requireBoolean(value: unknown): boolean {
  if (typeof value === "boolean") return value;
  if (typeof value !== "string") throw notConvertible(value, "Boolean");
  const word = value.toUpperCase();
  if (TRUE_WORDS.has(word)) return true;
  if (FALSE_WORDS.has(word)) return false;
  throw serializationError("Unexpected token received from parser");
}

/** Requires valid base64 text. */
export function requireBinary(value: unknown): string {
  if (typeof value === "string") {
    const problem = base64Problem(value);
    if (problem !== undefined) throw serializationError(problem);
    return value;
  }
  if (Array.isArray(value))
    throw serializationError("Unrecognized collection type class java.nio.ByteBuffer");
  if (typeof value === "object") throw serializationError(STRUCTURE);
  throw serializationError("only base-64-encoded strings are convertible to bytes");
}

/** Checks all JSON types in an item, without validating the values. */
export function checkItemShape(input: unknown, depth = 1): void {
  const map = requireMap(input);
  for (const name in map) checkValueShape(map[name], depth);
}

/** Checks all JSON types in an attribute value, without validating the contents. */
export function checkValueShape(input: unknown, depth = 1): void {
  if (depth > DEPTH_MAX) return;
  const structure = requireStructure(input);
  for (const type in structure) {
    const content = structure[type];
    if (content !== null) checkContentShape(type, content, depth);
  }
}

function checkContentShape(type: string, content: unknown, depth: number): void {
  switch (type) {
    case "S":
    case "N":
      requireString(content);
      return;
    case "B":
      requireBinary(content);
      return;
    case "BOOL":
    case "NULL":
      requireBoolean(content);
      return;
    case "SS":
    case "NS":
      for (const element of requireList(content)) requireElement(element, requireString);
      return;
    case "BS":
      for (const element of requireList(content)) requireElement(element, requireBinary);
      return;
    case "L":
      for (const element of requireList(content)) checkValueShape(element, depth + 1);
      return;
    case "M":
      checkItemShape(content, depth + 1);
  }
}

/**
 * Checks the JSON type of a set member. `null` passes, because DynamoDB reports a null member as a validation error
 * rather than a serialization error.
 */
function requireElement(element: unknown, require: (element: unknown) => unknown): void {
  if (element !== null) require(element);
}

/**
 * Creates DynamoDB's error for a value that is not the expected string, boolean or number. `type` is DynamoDB's name
 * for the expected type.
 */
export function notConvertible(value: unknown, type: string): CoveyError {
  if (Array.isArray(value)) return serializationError(`Unrecognized collection type class java.lang.${type}`);
  switch (typeof value) {
    case "boolean":
      return serializationError(`${value ? "TRUE" : "FALSE"}_VALUE cannot be converted to ${type}`);
    case "number":
      return serializationError(
        `${Number.isInteger(value) ? "NUMBER" : "DECIMAL"}_VALUE cannot be converted to ${type}`,
      );
    default:
      return serializationError(STRUCTURE);
  }
}
