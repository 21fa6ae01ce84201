/**
 * Checks the JSON types of a request, using DynamoDB's SerializationException messages. Null members are treated as
 * absent and set to undefined, so later code does not need to handle null. Unknown members are deleted: DynamoDB ignores
 * them, and code that operations share would otherwise use or store them without validation or authorization.
 */
import { serializationError } from "../../core/errors.js";
import {
  checkItemShape,
  checkValueShape,
  notConvertible,
  requireList,
  requireMap,
  requireString,
} from "../../core/items/attribute-shape.js";
import type { IntegerShape, ListShape, MapShape, Shape, StructureShape } from "./shape.js";

const INTEGER_MAX = 2 ** 31 - 1;

/**
 * Where a value appears. DynamoDB words type errors differently for structure members than for list or map elements.
 */
type Place = "member" | "element";

/** Checks all types except attribute values, which are checked during parsing or by `checkAttributeTypes`. */
export function checkTypes(shape: StructureShape, input: unknown): Record<string, unknown> {
  checkStructure(shape, input, "element", false);
  return input as Record<string, unknown>;
}

/**
 * Checks all types, including attribute values. Called when a request is rejected, because DynamoDB reports type errors
 * before any others.
 */
export function checkAttributeTypes(shape: StructureShape, input: unknown): void {
  checkStructure(shape, input, "element", true);
}

function check(shape: Shape, value: unknown, place: Place, deep: boolean): void {
  switch (shape.kind) {
    case "string":
    case "tableName":
      requireString(value);
      return;
    case "integer":
      throw new Error("an integer must be a member of a structure");
    case "timestamp":
      if (typeof value === "string") throw serializationError("STRING_VALUE cannot be converted to Date");
      if (typeof value !== "number") throw notConvertible(value, "Date");
      // JSON.parse turns 1e999 into Infinity, which no record could store.
      if (!Number.isFinite(value * 1_000)) throw serializationError("The number is too large for a Date");
      return;
    case "boolean":
      if (typeof value === "string") throw serializationError("Unexpected token received from parser");
      if (typeof value !== "boolean") throw notConvertible(value, "Boolean");
      return;
    case "list":
      checkList(shape, value, deep);
      return;
    case "map":
      checkMap(shape, value, deep);
      return;
    case "structure":
      checkStructure(shape, value, place, deep);
      return;
    case "attributes":
      if (deep) checkItemShape(value);
      return;
    case "unsupported":
      return;
    case "value":
      if (deep) checkValueShape(value);
  }
}

function checkStructure(shape: StructureShape, value: unknown, place: Place, deep: boolean): void {
  if (typeof value !== "object" || value === null) {
    throw serializationError(
      place === "member" ? "Unexpected field type" : "Unexpected value type in payload",
    );
  }
  if (Array.isArray(value)) {
    throw serializationError(
      `Unrecognized collection type class com.amazonaws.dynamodb.v20120810.${shape.javaType}`,
    );
  }
  const members = value as Record<string, unknown>;
  let checked = 0;
  for (const [name, member] of shape.members) {
    const found = members[name];
    if (found === undefined) continue;
    checked++;
    if (found === null) members[name] = undefined;
    else if (member.kind === "integer") members[name] = integer(member, found);
    else check(member, found, "member", deep);
  }
  const names = Object.keys(members);
  if (names.length === checked) return;
  const known = new Set(shape.members.map(([name]) => name));
  for (const name of names) if (!known.has(name)) Reflect.deleteProperty(members, name);
}

function checkList(shape: ListShape, value: unknown, deep: boolean): void {
  if (shape.nested === true && typeof value !== "object") {
    throw serializationError(
      "class sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl cannot be cast to class " +
        "java.lang.Class (sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl and java.lang.Class are in " +
        "module java.base of loader 'bootstrap')",
    );
  }
  for (const element of requireList(value)) {
    if (element !== null) check(shape.of, element, "element", deep);
  }
}

function checkMap(shape: MapShape, value: unknown, deep: boolean): void {
  for (const element of Object.values(requireMap(value, shape.javaType))) {
    if (element !== null) check(shape.of, element, "element", deep);
  }
}

/**
 * Converts a number as DynamoDB does: truncates the fraction, and clamps an Integer to 32 bits. A Long that JavaScript
 * cannot hold exactly is rejected.
 */
function integer(shape: IntegerShape, value: unknown): number {
  if (typeof value === "number") {
    const whole = Math.trunc(value);
    if (shape.javaType === "Integer") return Math.max(-INTEGER_MAX - 1, Math.min(whole, INTEGER_MAX));
    if (Number.isSafeInteger(whole)) return whole;
  }
  if (typeof value === "string")
    throw serializationError(`STRING_VALUE cannot be converted to ${shape.javaType}`);
  throw notConvertible(value, shape.javaType);
}
