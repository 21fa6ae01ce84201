/**
 * Operations of features that Covey lacks, including version 2017.11.29 of global tables. They respond as DynamoDB does if
 * the feature is not in use, so that tools which read every setting of a table keep working.
 */
import { CoveyError, validationError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { NAME_PATTERN, TABLE_NAME, TEXT } from "../../validation/members.js";
import { structure, type Shape } from "../../validation/shape.js";
import type { Operation, Services } from "../operation.js";
import { onAllTables, onTable } from "../permissions/table-permissions.js";

interface TableRequest {
  readonly TableName: string;
}

const GLOBAL_TABLE_NAME: Shape = { kind: "string", pattern: NAME_PATTERN, lengthMin: 3, lengthMax: 255 };

export const ABSENT_FEATURE_OPERATIONS: readonly Operation[] = [
  describing<TableRequest>(
    "DescribeKinesisStreamingDestination",
    { TableName: TABLE_NAME },
    onTable,
    ({ TableName }, { tables }) => {
      tables.described(TableName);
      return { TableName, KinesisDataStreamDestinations: [] };
    },
  ),
  describing<TableRequest>(
    "DescribeTableReplicaAutoScaling",
    { TableName: TABLE_NAME },
    onTable,
    ({ TableName }) => {
      throw new CoveyError("ResourceNotFoundException", noGlobalTable(TableName));
    },
  ),
  onLegacyGlobalTable("CreateGlobalTable", (name) =>
    validationError(
      `Version 2017.11.29 of global tables is not available; use UpdateTable with ReplicaUpdates to add replicas to ${name}`,
    ),
  ),
  onLegacyGlobalTable("DescribeGlobalTable", notFound("Global table not found: ")),
  onLegacyGlobalTable("DescribeGlobalTableSettings", notFound("")),
  onLegacyGlobalTable("UpdateGlobalTable", notFound("Global table not found: ")),
  onLegacyGlobalTable("UpdateGlobalTableSettings", notFound("")),
  describing(
    "ListGlobalTables",
    {
      ExclusiveStartGlobalTableName: GLOBAL_TABLE_NAME,
      Limit: { kind: "integer", javaType: "Integer", min: 1 },
      RegionName: TEXT,
    },
    onAllTables,
    () => ({ GlobalTables: [] }),
  ),
];

/** Builds an operation that needs the permission of its own name. `respond` may throw CoveyError. */
function describing<Request>(
  name: string,
  members: Readonly<Record<string, Shape>>,
  permissionsFor: (action: `dynamodb:${string}`) => Operation<Request>["permissions"],
  respond: (request: Request, services: Services) => object,
): Operation<Request> {
  return {
    name,
    describesCatalog: true,
    api: "DynamoDB",
    effect: "read",
    resultBytesMax: () => 0,
    hasResponseBody: true,
    shape: structure(`${name}Input`, members),
    permissions: permissionsFor(`dynamodb:${name}`),
    run: async (request, _context, services) => jsonResponse(respond(request, services)),
  };
}

/** Builds an operation that always fails. */
function onLegacyGlobalTable(name: string, errorFor: (tableName: string) => CoveyError): Operation {
  const operation = describing<{ readonly GlobalTableName: string }>(
    name,
    { GlobalTableName: { ...GLOBAL_TABLE_NAME, required: true } },
    (action) => (request, services) => onTable(action)({ TableName: request.GlobalTableName }, services),
    ({ GlobalTableName }) => {
      throw errorFor(GlobalTableName);
    },
  );
  if (name.startsWith("Describe")) return operation;
  return { ...operation, effect: "definition", audit: { request: { tableName: "GlobalTableName" } } };
}

function notFound(prefix: string): (tableName: string) => CoveyError {
  return (tableName) => new CoveyError("GlobalTableNotFoundException", prefix + noGlobalTable(tableName));
}

function noGlobalTable(name: string): string {
  return `Global table with name: '${name}' does not exist.`;
}
