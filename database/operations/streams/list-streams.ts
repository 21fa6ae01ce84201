import { validationError } from "../../../core/errors.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { streamLabel } from "../../tables/table-description.js";
import { structure } from "../../validation/shape.js";
import { onAllTables } from "../permissions/table-permissions.js";
import type { Operation } from "../operation.js";
import { partsOfStreamArn } from "../resource-arn.js";
import { streamsOf } from "./stream-lookup.js";

interface ListStreamsRequest {
  readonly TableName?: string;
  readonly Limit?: number;
  readonly ExclusiveStartStreamArn?: string;
}

const LIMIT_MAX = 100;

/** Lists streams ordered by table name, and newest first within each table. */
export const listStreams: Operation<ListStreamsRequest> = {
  name: "ListStreams",
  describesCatalog: true,
  api: "DynamoDBStreams",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "ListStreamsInput",
    {
      TableName: { kind: "tableName" },
      Limit: { kind: "integer", javaType: "Integer", min: 1 },
      ExclusiveStartStreamArn: { kind: "string" },
    },
    { steps: "streams" },
  ),
  permissions: onAllTables("dynamodb:ListStreams"),

  async run(request, _context, services) {
    const { TableName: tableName, Limit: limit = LIMIT_MAX, ExclusiveStartStreamArn: startArn } = request;
    if (limit > LIMIT_MAX) {
      throw validationError(
        `One or more parameter values were invalid: Limit cannot be greater than the maximum allowed size: ${LIMIT_MAX}`,
      );
    }
    const start = startArn === undefined ? undefined : partsOfStreamArn(startArn);
    if (start !== undefined && tableName !== undefined && start.tableName !== tableName) {
      throw validationError(
        `One or more parameter values were invalid: ExclusiveStartStreamArn provided is invalid: ${startArn}`,
      );
    }
    const names = (await services.tables.names()).filter(
      (name) => tableName === undefined || name === tableName,
    );
    const page: object[] = [];
    let lastArn: string | undefined;
    for (const name of names) {
      if (start !== undefined && name < start.tableName) continue;
      for (const { stream, arn } of streamsOf(name, services)) {
        const label = streamLabel(stream);
        if (start !== undefined && name === start.tableName && label >= start.label) continue;
        if (page.length === limit) return jsonResponse({ Streams: page, LastEvaluatedStreamArn: lastArn });
        page.push({ StreamArn: arn, TableName: name, StreamLabel: label });
        lastArn = arn;
      }
    }
    return jsonResponse({ Streams: page });
  },
};
