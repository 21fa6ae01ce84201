/** What the two batch operations have in common. */
import { createHash } from "node:crypto";
import { CoveyError, isPassing, validationError } from "../../../core/errors.js";
import { OPERATION_ID_LENGTH_MAX, type OperationId } from "../../../core/ids.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { TABLE_NAMES } from "../../validation/constraint-check.js";
import type { MapShape, Shape } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import type { Tables } from "../operation.js";

/** Partitions that one batch has requests at, at the same time. */
export const PARTITIONS_AT_ONCE = 16;

/** `RequestItems`, by table. */
export function requestItems(of: Shape, javaType: string, more: Partial<MapShape>): Shape {
  return {
    kind: "map",
    required: true,
    of,
    javaType,
    lengthMin: 1,
    keys: TABLE_NAMES,
    ...more,
  };
}

export function tooManyItems(operation: string): CoveyError {
  return validationError(`Too many items requested for the ${operation} call`);
}

/** Each table has an item. Refusing early spares the validation and authorization of each. `input` is not validated yet. */
export function refuseTooManyTables(operation: string, input: unknown, itemsMax: number): void {
  const { RequestItems: tables } = (input ?? {}) as { readonly RequestItems?: unknown };
  if (typeof tables !== "object" || tables === null || Array.isArray(tables)) return;
  if (Object.keys(tables).length > itemsMax) throw tooManyItems(operation);
}

/** The tables of a batch, by the names that the request gives them. Throws ResourceNotFoundException. */
export function tablesOf(tables: Tables, items: object): ReadonlyMap<string, TableDefinition> {
  return new Map(Object.keys(items).map((name) => [name, tables.usable(tableNameOf(name))]));
}

/** Whether a part of a batch may be handed back as unprocessed: it certainly had no effect, and may be repeated. */
export function isUnprocessed(error: unknown): error is CoveyError {
  return (
    error instanceof CoveyError &&
    error.outcome === "none" &&
    (isPassing(error) || error.code === "TransactionConflictException")
  );
}

/** Each write has an id of its own, the same one whenever the batch is repeated, and none that is too long. */
export function partOfOperation(batch: OperationId, i: number): OperationId {
  const id = `${batch}.${i}`;
  if (id.length <= OPERATION_ID_LENGTH_MAX) return id;
  return `${createHash("sha256").update(batch).digest("base64url")}.${i}`;
}
