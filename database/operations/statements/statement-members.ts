/** What the operations that run PartiQL have in common. */
import type { AttributeValue } from "../../../core/items/attribute-value.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import { canonicalValue } from "../../../core/items/item-codec.js";
import { parseStatement } from "../../partiql/parser.js";
import type { Shape } from "../../validation/shape.js";
import { ACTIONS_MAX } from "../transactions/transaction-members.js";

const STATEMENT_LENGTH_MAX = 8192;

export const STATEMENT: Shape = {
  kind: "string",
  required: true,
  lengthMin: 1,
  lengthMax: STATEMENT_LENGTH_MAX,
};
export const PARAMETERS: Shape = { kind: "list", of: { kind: "value" }, lengthMin: 1 };

/** Throws ValidationException. */
export function canonicalParameters(parameters: readonly unknown[] = []): readonly AttributeValue[] {
  return parameters.map(canonicalValue);
}

/** The tables of statements, as far as they are valid. Also for refused requests, so it parses no more than a request may have. */
export function tablesOfStatements(texts: readonly unknown[]): readonly string[] {
  const tables = texts.slice(0, ACTIONS_MAX).flatMap((text) => {
    if (typeof text !== "string" || text.length > STATEMENT_LENGTH_MAX) return [];
    try {
      return [parseStatement(text).statement.table];
    } catch (error) {
      if (error instanceof CoveyError) return [];
      throw error;
    }
  });
  return [...new Set(tables)];
}

export function existsOutsideTransaction(): CoveyError {
  return validationError("EXISTS can only be used in ExecuteTransaction write requests.");
}
