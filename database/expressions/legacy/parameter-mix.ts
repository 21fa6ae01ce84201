/** A request may use expressions or the legacy parameters they replaced, but not both. */
import { validationError } from "../../../core/errors.js";

/** Parameter names, in the order that DynamoDB lists them. */
export interface MixedParameters {
  readonly expressions: readonly string[];
  readonly legacy: readonly string[];
}

/** Throws ValidationException if the request has both expression and legacy parameters. */
export function refuseMixedParameters(
  input: Readonly<Record<string, unknown>>,
  parameters: MixedParameters,
): void {
  const isPresent = (name: string): boolean => input[name] !== undefined && input[name] !== null;
  const expressions = parameters.expressions.filter(isPresent);
  if (expressions.length === 0) return;
  // KeyConditions can be combined with any expression except KeyConditionExpression.
  const legacy = parameters.legacy.filter(
    (name) => isPresent(name) && (name !== "KeyConditions" || isPresent("KeyConditionExpression")),
  );
  if (legacy.length === 0) return;
  throw validationError(
    "Can not use both expression and non-expression parameters in the same request: " +
      `Non-expression parameters: {${legacy.join(", ")}} Expression parameters: {${expressions.join(", ")}}`,
  );
}
