/**
 * Validates and binds a request's expressions, or the equivalent legacy parameters, in DynamoDB's order. The result can
 * be checked against a table and sent to a replica.
 */
import { validationError } from "../../core/errors.js";
import type { ConditionKind } from "../../core/expressions/syntax.js";
import { attributeNameSize } from "../../core/items/item-codec.js";
import {
  bindConditionClause,
  bindProjectionClause,
  bindUpdateClause,
  NO_CLAUSES,
  type BoundClauses,
  type Clauses,
  type ConditionClause,
  type ProjectionClause,
  type UpdateClause,
} from "../commands/clauses.js";
import {
  bindCondition,
  parseKeyCondition,
  refuseMixedParameters,
  Substitutions,
  type BoundCondition,
} from "../expressions/expressions.js";

/** All members that can hold expressions. Each operation supports a subset. */
export interface ExpressionMembers {
  readonly ConditionExpression?: string;
  readonly Expected?: unknown;
  readonly ConditionalOperator?: string;
  readonly UpdateExpression?: string;
  readonly AttributeUpdates?: unknown;
  readonly KeyConditionExpression?: string;
  readonly KeyConditions?: unknown;
  readonly FilterExpression?: string;
  readonly SearchConditionExpression?: string;
  readonly QueryFilter?: unknown;
  readonly ScanFilter?: unknown;
  readonly ProjectionExpression?: string;
  readonly AttributesToGet?: readonly string[];
  readonly ExpressionAttributeNames?: unknown;
  readonly ExpressionAttributeValues?: unknown;
}

/** The members that an operation supports. `expressions` is in the order that DynamoDB's messages use. */
export interface ExpressionParameters {
  readonly expressions: readonly (keyof ExpressionMembers & string)[];
  readonly legacy: readonly (keyof ExpressionMembers & string)[];
}

export interface RequestClauses extends BoundClauses {
  /** The clauses in the form that is sent to the replica. */
  readonly clauses: Clauses;
  readonly keyCondition?: BoundCondition | undefined;
}

const NO_REQUEST_CLAUSES: RequestClauses = Object.freeze({ clauses: NO_CLAUSES });

/**
 * Rejects a request that mixes expressions with legacy parameters, or that has placeholders but no expression. This
 * check runs first.
 */
export function checkExpressionParameters(input: ExpressionMembers, parameters: ExpressionParameters): void {
  for (const name of input.AttributesToGet ?? []) attributeNameSize(name);
  const { expressions, legacy } = parameters;
  const hasExpression = expressions.some((name) => input[name] !== undefined);
  if (hasExpression && legacy.some((name) => input[name] !== undefined)) {
    refuseMixedParameters(input as Readonly<Record<string, unknown>>, parameters);
  }
  if (input.ConditionalOperator !== undefined) checkConditionalOperator(input.ConditionalOperator, input);
  if (
    input.ExpressionAttributeNames !== undefined &&
    expressions.every((name) => input[name] === undefined)
  ) {
    throw validationError("ExpressionAttributeNames can only be specified when using expressions");
  }
  const withValues = expressions.filter((name) => name !== "ProjectionExpression");
  if (
    input.ExpressionAttributeValues !== undefined &&
    withValues.every((name) => input[name] === undefined)
  ) {
    throw validationError("ExpressionAttributeValues can only be specified when using expressions");
  }
}

/** Parses, binds and validates every expression in the request, in DynamoDB's order. Throws ValidationException. */
export function bindRequestClauses(input: ExpressionMembers): RequestClauses {
  const condition = conditionClause(input);
  const update = updateClause(input);
  const projection = projectionClause(input);
  const { KeyConditionExpression: keyText } = input;
  if (!condition && !update && !projection && keyText === undefined) return NO_REQUEST_CLAUSES;
  const substitutions = new Substitutions(input.ExpressionAttributeNames, input.ExpressionAttributeValues);
  const kind = conditionKindOf(input);
  const bound = {
    clauses: { condition, update, projection, names: substitutions.names, values: substitutions.values },
    update: update && bindUpdateClause(update, substitutions),
    condition: condition && bindConditionClause(condition, kind, substitutions),
    keyCondition:
      keyText === undefined ? undefined : bindCondition(parseKeyCondition(keyText), substitutions),
    projection: projection && bindProjectionClause(projection, substitutions),
  };
  substitutions.assertAllUsed();
  return bound;
}

function checkConditionalOperator(operator: string, input: ExpressionMembers): void {
  const conditions = Object.keys((input.Expected ?? input.QueryFilter ?? input.ScanFilter ?? {}) as object);
  if (conditions.length === 0) {
    throw validationError("ConditionalOperator cannot be used without Filter or Expected");
  }
  if (conditions.length === 1) {
    throw validationError(
      "ConditionalOperator can only be used when Filter or Expected has two or more elements",
    );
  }
  if (operator === "AND" || operator === "OR") return;
  throw validationError(
    `Value '${operator}' at 'conditionalOperator' failed to satisfy constraint: Member must satisfy enum value set: [AND, OR]`,
  );
}

function conditionKindOf(input: ExpressionMembers): ConditionKind {
  if (input.ConditionExpression !== undefined) return "ConditionExpression";
  return input.SearchConditionExpression === undefined ? "FilterExpression" : "SearchConditionExpression";
}

function conditionClause(input: ExpressionMembers): ConditionClause | undefined {
  const text = input[conditionKindOf(input)];
  if (text !== undefined) return { kind: "expression", text };
  const operator = input.ConditionalOperator;
  if (input.Expected !== undefined) return { kind: "expected", expected: input.Expected, operator };
  const filter = input.QueryFilter ?? input.ScanFilter;
  return filter === undefined ? undefined : { kind: "filter", filter, operator };
}

function updateClause(input: ExpressionMembers): UpdateClause | undefined {
  if (input.UpdateExpression !== undefined) return { kind: "expression", text: input.UpdateExpression };
  return input.AttributeUpdates === undefined
    ? undefined
    : { kind: "attributeUpdates", updates: input.AttributeUpdates };
}

function projectionClause(input: ExpressionMembers): ProjectionClause | undefined {
  if (input.ProjectionExpression !== undefined)
    return { kind: "expression", text: input.ProjectionExpression };
  return input.AttributesToGet === undefined
    ? undefined
    : { kind: "attributesToGet", names: input.AttributesToGet };
}
