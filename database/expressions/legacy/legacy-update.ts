/**
 * Validates the legacy parameters `AttributeUpdates` and `AttributesToGet` in DynamoDB's order, and converts them to
 * bound updates and projections. They support only top-level attributes, not paths.
 */
import { typeOf, type AttributeType } from "../../../core/items/attribute-value.js";
import { validationError } from "../../../core/errors.js";
import { attributeNameSize, canonicalValue } from "../../../core/items/item-codec.js";
import { projectionOf, type BoundProjection } from "../projection.js";
import type { BoundUpdate, UpdateAction } from "../update.js";

interface AttributeUpdate {
  readonly Action?: string | null;
  readonly Value?: unknown;
}

const INVALID = "One or more parameter values were invalid: ";
const SETS: readonly AttributeType[] = ["SS", "NS", "BS"];
/** Value types that the legacy ADD action accepts. Unlike ADD in an expression, it can append to a list. */
const ADDABLE: readonly AttributeType[] = [...SETS, "N", "L"];
const MISMATCH = "Type mismatch for attribute to update";

/**
 * Converts `AttributeUpdates`, a map of updates keyed by attribute whose shape has already been checked. Throws
 * ValidationException.
 */
export function updateFromAttributeUpdates(attributeUpdates: unknown): BoundUpdate {
  const updates = Object.entries(attributeUpdates as Record<string, AttributeUpdate>);
  const actions = updates.map(([name, update]) => actionOf(name, update));
  return { actions, paths: actions.map((action) => action.path), mismatch: MISMATCH };
}

/**
 * Converts `AttributesToGet`, a list of attribute names whose shape has already been checked. Throws
 * ValidationException.
 */
export function projectionFromAttributesToGet(attributesToGet: unknown): BoundProjection {
  const names = attributesToGet as readonly string[];
  const seen = new Set<string>();
  for (const name of names) {
    if (seen.has(name)) throw validationError(`${INVALID}Duplicate value in attribute name: ${name}`);
    seen.add(name);
  }
  return projectionOf(names.map((name) => [name]));
}

function actionOf(name: string, update: AttributeUpdate): UpdateAction {
  attributeNameSize(name);
  const path = [name];
  const action = update.Action ?? "PUT";
  if (update.Value === undefined || update.Value === null) {
    if (action === "DELETE") return { kind: "remove", path };
    throw validationError(`${INVALID}Only DELETE action is allowed when no attribute value is specified`);
  }
  const value = canonicalValue(update.Value);
  const type = typeOf(value);
  switch (action) {
    case "DELETE":
      if (!SETS.includes(type)) {
        throw validationError(`${INVALID}DELETE action with value is not supported for the type ${type}`);
      }
      return { kind: "delete", path, value };
    case "ADD":
      if (!ADDABLE.includes(type)) {
        throw validationError(`${INVALID}ADD action is not supported for the type ${type}`);
      }
      return { kind: "add", path, value };
    default:
      return { kind: "set", path, value: { kind: "value", value } };
  }
}
