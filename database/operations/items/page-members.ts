/** Request members, validation and response building shared by Query and Scan. */
import type { Item } from "../../../core/items/attribute-value.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import { canonicalAttributes, NO_TYPE, TWO_TYPES } from "../../../core/items/item-codec.js";
import {
  consumedCapacity,
  READ_UNITS_MIN,
  readUnits,
  type ConsumedCapacity,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import { jsonList, jsonText, splicedResponse } from "../../responses/json-bytes.js";
import type { Access } from "../../capacity/capacity.js";
import type { RequestContext } from "../../database.js";
import type { Page } from "../../commands/read-result.js";
import type { TableDefinition, TableIndex } from "../../tables/table-definition.js";
import { invalidStartKey, lastEvaluatedKey } from "../../tables/start-key.js";
import { SELECTS } from "../../validation/members.js";
import type { ExpressionMembers } from "../../validation/request-clauses.js";
import { withViolationPrefix } from "../../validation/violations.js";
import type { Services } from "../operation.js";

/** Page size limit, measured before filtering. The row that reaches the limit is the last one in the page. */
export const PAGE_BYTES_MAX = 1024 * 1024;

export interface PageMembers extends ExpressionMembers {
  readonly TableName: string;
  readonly IndexName?: string;
  readonly Select?: "SPECIFIC_ATTRIBUTES" | "COUNT" | "ALL_ATTRIBUTES" | "ALL_PROJECTED_ATTRIBUTES";
  readonly Limit?: number;
  readonly ExclusiveStartKey?: unknown;
  readonly ConsistentRead?: boolean;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

/** The table or index that a Query or Scan reads. */
export interface ReadSource {
  readonly table: TableDefinition;
  /** Undefined when reading the table itself. */
  readonly index: TableIndex | undefined;
}

/** Throws ValidationException if Select is invalid or conflicts with the projection. */
export function checkSelect(request: PageMembers): void {
  const projection =
    request.ProjectionExpression !== undefined
      ? "ProjectionExpression"
      : request.AttributesToGet !== undefined
        ? "AttributesToGet"
        : undefined;
  const { Select: select } = request;
  if (select === undefined) return;
  withViolationPrefix(() => {
    if (!SELECTS.includes(select)) {
      throw validationError(
        `Value '${select}' at 'select' failed to satisfy constraint: Member must satisfy enum value set: [${SELECTS.join(", ")}]`,
      );
    }
    if (select === "SPECIFIC_ATTRIBUTES") {
      if (projection !== undefined) return;
      throw validationError(
        "Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES",
      );
    }
    if (projection !== undefined) {
      const what = select === "COUNT" ? "only the Count" : select;
      throw validationError(`Cannot specify the ${projection} when choosing to get ${what}`);
    }
    if (select === "ALL_PROJECTED_ATTRIBUTES" && request.IndexName === undefined) {
      throw validationError("ALL_PROJECTED_ATTRIBUTES can be used only when Querying using an IndexName");
    }
  });
}

/**
 * Parses ExclusiveStartKey without checking it against the table. Throws ValidationException immediately if a value
 * does not have exactly one type. Errors in a number, set or name are deferred to the returned function, because
 * DynamoDB validates the expressions first.
 */
export function startKeyValues(request: PageMembers): () => Item | undefined {
  if (request.ExclusiveStartKey === undefined) return () => undefined;
  try {
    const key = canonicalAttributes(request.ExclusiveStartKey);
    return () => key;
  } catch (error) {
    if (!(error instanceof CoveyError) || error.code !== "ValidationException") throw error;
    if (error.message === NO_TYPE || error.message === TWO_TYPES) throw invalidStartKey(error.message);
    return () => {
      throw error;
    };
  }
}

export function pageAccess({ table, index }: ReadSource, partitionKeys?: Access["partitionKeys"]): Access {
  return { direction: "read", table, index, units: READ_UNITS_MIN, partitionKeys };
}

/** Reports to the node's admission what a page has read (S23). */
export function countPage({ work }: RequestContext, { bytes, fetchedBytes }: Page): void {
  if (work !== undefined) work.readBytes += bytes + fetchedBytes;
}

/** Charges an admitted page and builds its response. */
export function pageResponse(
  request: PageMembers,
  access: Access,
  page: Page,
  services: Services,
): Uint8Array {
  const capacity = chargePage(request, access, [page], services);
  const lastKey = page.lastKey && lastEvaluatedKey(access.table, access.index, page.lastKey);
  return splicedResponse([
    ["Items", request.Select === "COUNT" ? undefined : jsonList(page.items)],
    ["Count", String(page.count)],
    ["ScannedCount", String(page.scannedCount)],
    ["LastEvaluatedKey", jsonText(lastKey)],
    ["ConsumedCapacity", jsonText(capacity)],
  ]);
}

/**
 * Charges an admitted page that was assembled from several reads (`steps`), and returns its ConsumedCapacity member.
 * Each read is charged at least the minimum cost.
 */
export function chargePage(
  request: Pick<PageMembers, "ConsistentRead" | "ReturnConsumedCapacity">,
  access: Access,
  steps: readonly Page[],
  { capacity }: Services,
): ConsumedCapacity | undefined {
  const { table, index } = access;
  const strong = request.ConsistentRead === true;
  let evaluatedUnits = 0;
  let fetchedUnits = 0;
  for (const { bytes, fetchedBytes } of steps) {
    evaluatedUnits += readUnits(bytes, { strong, least: 1 });
    fetchedUnits += readUnits(fetchedBytes, { strong, least: 0 });
  }
  const consumption = {
    table,
    tableUnits: index === undefined ? evaluatedUnits : fetchedUnits,
    indexUnits: index && [{ indexId: index.id, units: evaluatedUnits }],
  };
  capacity.charge(access, consumption);
  return consumedCapacity(request.ReturnConsumedCapacity, consumption);
}
