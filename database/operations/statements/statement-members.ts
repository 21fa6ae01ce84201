/** Helpers shared by the PartiQL operations. */
import type { AttributeValue } from "../../../core/items/attribute-value.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import { NumberRangeError } from "../../../core/items/decimal.js";
import { canonicalValue } from "../../../core/items/item-codec.js";
import { cachedStatement } from "../../partiql/statement-cache.js";
import type { Statement } from "../../../core/partiql/statement.js";
import { parameterRangeError } from "../../validation/older-messages.js";
import type { Shape } from "../../validation/shape.js";
import { itemsResultBytes, type RawInput } from "../traits.js";
import { ACTIONS_MAX } from "../transactions/transaction-members.js";

const STATEMENT_LENGTH_MAX = 8192;

export const STATEMENT: Shape = {
  kind: "string",
  required: true,
  lengthMin: 1,
  lengthMax: STATEMENT_LENGTH_MAX,
};
export const PARAMETERS: Shape = { kind: "list", of: { kind: "value" }, lengthMin: 1 };

/** Returns the parameters in canonical form. Throws ValidationException. */
export function canonicalParameters(parameters: readonly unknown[] = []): readonly AttributeValue[] {
  try {
    return parameters.map(canonicalValue);
  } catch (error) {
    throw error instanceof NumberRangeError ? parameterRangeError(error) : error;
  }
}

/** Parses `text`, or returns undefined if it is not a valid statement. */
function validStatement(text: unknown): Statement | undefined {
  if (typeof text !== "string" || text.length > STATEMENT_LENGTH_MAX) return undefined;
  try {
    return cachedStatement(text).statement;
  } catch (error) {
    if (error instanceof CoveyError) return undefined;
    throw error;
  }
}

/**
 * Parses `texts` and returns the valid statements. Parses at most `ACTIONS_MAX` of them, because this also runs on
 * requests that fail validation.
 */
export function validStatements(texts: readonly unknown[]): readonly Statement[] {
  return texts.slice(0, ACTIONS_MAX).flatMap((text) => validStatement(text) ?? []);
}

export function tablesOfStatements(texts: readonly unknown[]): readonly string[] {
  return [...new Set(validStatements(texts).map(({ table }) => table))];
}

/**
 * Classifies a request as a read if it contains any SELECT, and as a write otherwise. This is safe because a request
 * that mixes reads and writes is rejected entirely.
 */
export function effectOfStatements(requests: readonly (RawInput | null)[]): "read" | "write" {
  const isSelect = (request: RawInput | null): boolean =>
    validStatement(request?.["Statement"])?.kind === "select";
  return requests.slice(0, ACTIONS_MAX).some(isSelect) ? "read" : "write";
}

/** Returns the maximum result size of a batch or transaction, where each statement returns at most one item. */
export function resultBytesOfStatements(requests: readonly (RawInput | null)[]): number {
  const returning = requests.slice(0, ACTIONS_MAX).filter((request) => {
    const statement = validStatement(request?.["Statement"]);
    if (statement === undefined) return false;
    if (statement.kind === "select" || request?.["ReturnValuesOnConditionCheckFailure"] === "ALL_OLD")
      return true;
    return "returns" in statement && statement.returns !== "NONE";
  });
  return itemsResultBytes(returning.length);
}

export function existsOutsideTransaction(): CoveyError {
  return validationError("EXISTS can only be used in ExecuteTransaction write requests.");
}
