import { canonicalAttributes } from "../../../core/items/item-codec.js";
import {
  consumedCapacity,
  READ_UNITS_MIN,
  readUnits,
  type ConsumedCapacity,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import { emptyResponse, jsonText, splicedResponse } from "../../responses/json-bytes.js";
import type { RequestContext } from "../../database.js";
import { itemKey } from "../../records/record-key.js";
import { addressOfKey } from "../../tables/table-key.js";
import * as members from "../../validation/members.js";
import { refusePathsIntoKeys } from "../../validation/path-check.js";
import {
  bindRequestClauses,
  checkExpressionParameters,
  type ExpressionMembers,
} from "../../validation/request-clauses.js";
import { structure } from "../../validation/shape.js";
import { itemPermission, reading } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { countItems, PROJECTION_PARAMETERS, readItems, readOptions } from "./read-members.js";

interface GetItemRequest extends ExpressionMembers {
  readonly TableName: string;
  readonly Key: unknown;
  readonly ConsistentRead?: boolean;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

export const getItem: Operation<GetItemRequest> = {
  name: "GetItem",
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "GetItemInput",
    {
      ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
      AttributesToGet: members.ATTRIBUTES_TO_GET,
      TableName: members.TABLE_NAME,
      Key: members.REQUIRED_ATTRIBUTES,
      ConsistentRead: members.BOOLEAN,
      ProjectionExpression: members.TEXT,
      ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
    },
    { steps: "read" },
  ),

  permissions(request, services) {
    const target = targetOf(services, request.TableName);
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return [itemPermission("dynamodb:GetItem", target, reading(request, [request.Key]), envelope)];
  },

  run: (request, context, services) => runGetItem(request, context, services, responseOf),
};

/**
 * Reads the item and resolves to the result of `respond`, which gets the item's JSON, or undefined if the item does not
 * exist. Throws CoveyError.
 */
export async function runGetItem<T>(
  request: GetItemRequest,
  context: RequestContext,
  services: Services,
  respond: (json: Uint8Array | undefined, capacity: ConsumedCapacity | undefined) => T,
): Promise<T> {
  checkExpressionParameters(request, PROJECTION_PARAMETERS);
  const key = canonicalAttributes(request.Key);
  const { clauses, projection } = bindRequestClauses(request);

  const table = services.tables.usable(request.TableName);
  const address = addressOfKey(table, key);
  refusePathsIntoKeys(table, projection?.paths);

  services.traffic.countItem("reads", table, address.token, key);
  const access = services.capacity.admit(
    { direction: "read", table, units: READ_UNITS_MIN, item: key },
    context,
  );
  const read = { keys: [itemKey(address)], clauses };
  const items = await readItems(read, readOptions(request, context), services);
  countItems(context, items);
  const [found] = items;
  const tableUnits = readUnits(found?.size ?? 0, { strong: request.ConsistentRead === true, least: 1 });
  const consumption = { table, tableUnits };
  services.capacity.charge(access, consumption);
  return respond(found?.json, consumedCapacity(request.ReturnConsumedCapacity, consumption));
}

function responseOf(json: Uint8Array | undefined, capacity: ConsumedCapacity | undefined): Uint8Array {
  if (json === undefined && capacity === undefined) return emptyResponse();
  return splicedResponse([
    ["Item", json],
    ["ConsumedCapacity", jsonText(capacity)],
  ]);
}
