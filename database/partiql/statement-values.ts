/** Builds a statement's values by substituting its parameters. */
import {
  setAttribute,
  type AttributeValue,
  type Item,
  type MutableItem,
} from "../../core/items/attribute-value.js";
import { validationError } from "../../core/errors.js";
import { normalizeNumber, NumberRangeError } from "../../core/items/decimal.js";
import { Substitutions } from "../expressions/expressions.js";
import type { ParsedStatement, ValueTemplate } from "../../core/partiql/statement.js";

/**
 * Values keyed by their aliases in the syntax tree (`:0`, `:1`, …). They are validated and canonical, except for an
 * INSERT's item.
 */
export type StatementValues = Readonly<Record<string, AttributeValue>>;

/**
 * Builds the statement's values from `parameters`, which must be canonical. Throws ValidationException if the number of
 * parameters does not match the question marks, or if a value is invalid.
 */
export function valuesOf(
  { statement, values, parameterCount }: ParsedStatement,
  parameters: readonly AttributeValue[],
): StatementValues {
  if (parameters.length !== parameterCount) {
    throw validationError("Number of parameters in request and statement don't match.");
  }
  if (values.length === 0) return {};
  for (const template of values) {
    const attributes =
      statement.kind === "insert" && template.kind === "map"
        ? template.entries.map(([, value]) => value)
        : [template];
    for (const attribute of attributes) checkNumbers(attribute, "root");
  }
  const made = Object.fromEntries(values.map((template, i) => [`:${i}`, valueOf(template, parameters)]));
  // Skip validation for INSERT. Its item is validated later as a whole, because an item may nest one level deeper than
  // an attribute value.
  return statement.kind === "insert" ? made : new Substitutions(undefined, made).values!;
}

/**
 * Throws ValidationException if a number literal is out of range. The message includes its path within the attribute.
 */
function checkNumbers(template: ValueTemplate, path: string): void {
  if (template.kind === "list")
    template.elements.forEach((element, i) => checkNumbers(element, `${path}[${i}]`));
  if (template.kind === "map")
    for (const [name, value] of template.entries) checkNumbers(value, `${path}.${name}`);
  if (template.kind !== "scalar" || template.value.N === undefined) return;
  try {
    normalizeNumber(template.value.N);
  } catch (error) {
    if (error instanceof NumberRangeError) throw validationError(`${error.message} under ${path}`);
    throw error;
  }
}

function valueOf(template: ValueTemplate, parameters: readonly AttributeValue[]): AttributeValue {
  switch (template.kind) {
    case "scalar":
      // Copy the value, because it is canonicalized in place and the parsed statement is shared.
      return { ...template.value };
    case "parameter":
      return parameters[template.index]!;
    case "list":
      return { L: template.elements.map((element) => valueOf(element, parameters)) };
    case "map":
      return { M: mapOf(template.entries, parameters) };
    case "set":
      return setOf(template.members.map((member) => valueOf(member, parameters)));
  }
}

function mapOf(
  entries: Extract<ValueTemplate, { kind: "map" }>["entries"],
  parameters: readonly AttributeValue[],
): Item {
  const map: MutableItem = {};
  for (const [name, template] of entries) {
    if (Object.hasOwn(map, name)) throw validationError(`Duplicate keys in tuple. Key: ${name}`);
    setAttribute(map, name, valueOf(template, parameters));
  }
  return map;
}

function setOf(members: readonly AttributeValue[]): AttributeValue {
  const [S, N, B] = (["S", "N", "B"] as const).map((type) =>
    members.flatMap((member) => (member[type] === undefined ? [] : [member[type]])),
  );
  if (S!.length === members.length) return { SS: S! };
  if (N!.length === members.length) return { NS: N! };
  if (B!.length === members.length) return { BS: B! };
  throw validationError(
    "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags",
  );
}
