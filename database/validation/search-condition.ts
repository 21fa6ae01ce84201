/** Checks a SearchConditionExpression against the schema of its vector index. */
import { validationError } from "../../core/errors.js";
import { typeOf, type AttributeValue } from "../../core/items/attribute-value.js";
import type { BoundOperand, Condition, Predicate } from "../expressions/expressions.js";
import type { VectorIndex } from "../tables/derived-data.js";

const CONDITIONS_MAX = 50;
/** Limits the text of the values, counting each use, because every partition receives and encodes them. */
const VALUES_LENGTH_MAX = 64 * 1024;

/** Returns the value of the `HASH` attribute, if the index has one. Throws ValidationException. */
export function checkSearchCondition(
  index: VectorIndex,
  root: Condition | undefined,
): AttributeValue | undefined {
  const hashName = index.partition[0]?.name;
  if (root === undefined) {
    if (hashName === undefined) return undefined;
    throw validationError("SearchConditionExpression must be provided when SearchSchema has a HASH key");
  }
  const predicates = predicatesOf(root, true);
  if (predicates.length > CONDITIONS_MAX) throw problem(`It can have at most ${CONDITIONS_MAX} conditions`);
  const misusedHash = (): Error =>
    problem(`The HASH attribute ${hashName} needs exactly one condition, with = and outside of OR and NOT`);
  let hash: AttributeValue | undefined;
  let length = 0;
  for (const { predicate, isRequired } of predicates) {
    const { name, values } = operandsOf(predicate);
    length += checkedLength(index, name, values);
    if (name !== hashName) continue;
    const isEquality = predicate.kind === "comparison" && predicate.comparator === "=";
    if (!isEquality || !isRequired || hash !== undefined) throw misusedHash();
    hash = values[0];
  }
  if (hashName !== undefined && hash === undefined) throw misusedHash();
  if (length > VALUES_LENGTH_MAX)
    throw problem(`Its values can have at most ${VALUES_LENGTH_MAX} characters in all`);
  return hash;
}

/** Returns the attribute that a predicate tests, and the values that it compares it with. Throws ValidationException. */
export function operandsOf(predicate: Predicate): { name: string; values: AttributeValue[] } {
  const [subject, ...others] = listOperands(predicate);
  const values = others.flatMap((operand) => (operand.kind === "value" ? [operand.value] : []));
  if (subject?.kind !== "path" || subject.path.length > 1 || values.length < others.length)
    throw problem("Each condition must compare one top-level attribute with values");
  return { name: subject.path[0] as string, values };
}

function listOperands(predicate: Predicate): readonly BoundOperand[] {
  switch (predicate.kind) {
    case "comparison": {
      const { left, right } = predicate;
      return left.kind === "path" ? [left, right] : [right, left];
    }
    case "between":
      return [predicate.operand, predicate.low, predicate.high];
    case "in":
      return [predicate.operand, ...predicate.candidates];
    case "exists":
      return [predicate.operand];
    default:
      throw problem("The only functions that it can use are attribute_exists and attribute_not_exists");
  }
}

/** Checks the types of the values, and returns their total length. */
function checkedLength(index: VectorIndex, name: string, values: readonly AttributeValue[]): number {
  const type = index.vector.schema.find((attribute) => attribute.name === name)?.type;
  if (type === undefined) throw problem(`The attribute ${name} is not in the SearchSchema of ${index.name}`);
  const other = values.find((value) => value[type] === undefined);
  if (other !== undefined)
    throw problem(`Type mismatch for ${name} Expected: ${type} Actual: ${typeOf(other)}`);
  return values.reduce((sum, value) => sum + value[type]!.length, 0);
}

/** A predicate is required if there is no OR or NOT above it. */
function predicatesOf(node: Condition, isRequired: boolean): { predicate: Predicate; isRequired: boolean }[] {
  switch (node.kind) {
    case "and":
    case "or":
      return [node.left, node.right].flatMap((side) => predicatesOf(side, isRequired && node.kind === "and"));
    case "not":
      return predicatesOf(node.condition, false);
    default:
      return [{ predicate: node, isRequired }];
  }
}

function problem(text: string): Error {
  return validationError(`Invalid SearchConditionExpression: ${text}`);
}
