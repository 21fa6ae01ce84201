import type { Item } from "../../../core/items/attribute-value.js";
import { canonicalAttributes } from "../../../core/items/item-codec.js";
import type { RequestContext } from "../../database.js";
import { itemKey } from "../../records/record-key.js";
import { checkedTable } from "../../tables/index-keys.js";
import { addressOfKey } from "../../tables/table-key.js";
import * as members from "../../validation/members.js";
import { checkGivenIndexKeys, refuseKeyUpdates, refusePathsIntoKeys } from "../../validation/path-check.js";
import type { ExpressionParameters } from "../../validation/request-clauses.js";
import { structure } from "../../validation/shape.js";
import { checkStatementSize } from "../../validation/statement-size.js";
import { itemPermission, writing } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import {
  checkedWrite,
  writeOperation,
  type CheckedWrite,
  type PlacedWrite,
  type WriteRequest,
} from "./write-members.js";

export interface UpdateItemRequest extends WriteRequest {
  readonly Key: unknown;
}

const PARAMETERS: ExpressionParameters = {
  expressions: ["UpdateExpression", "ConditionExpression"],
  legacy: ["AttributeUpdates", "Expected", "ConditionalOperator"],
};

export const updateItem: Operation<UpdateItemRequest> = {
  name: "UpdateItem",
  api: "DynamoDB",
  effect: "write",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "UpdateItemInput",
    {
      ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
      TableName: members.TABLE_NAME,
      ReturnItemCollectionMetrics: members.RETURN_ITEM_COLLECTION_METRICS,
      ReturnValues: members.RETURN_VALUES,
      ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
      Key: members.REQUIRED_ATTRIBUTES,
      ConditionalOperator: members.CONDITIONAL_OPERATOR,
      Expected: members.EXPECTED,
      AttributeUpdates: members.ATTRIBUTE_UPDATES,
      ConditionExpression: members.TEXT,
      UpdateExpression: members.TEXT,
      ExpressionAttributeValues: members.EXPRESSION_ATTRIBUTE_VALUES,
      ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
    },
    { steps: "update" },
  ),

  permissions(request, services) {
    const target = targetOf(services, request.TableName);
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return [itemPermission("dynamodb:UpdateItem", target, writing(request, [request.Key]), envelope)];
  },

  run: writeOperation(checkedUpdate, placeUpdate),
};

/** Runs the checks that do not depend on the table. Throws CoveyError. */
export function checkedUpdate(request: UpdateItemRequest): CheckedWrite<Item> {
  return checkedWrite(request, PARAMETERS, () => canonicalAttributes(request.Key));
}

/** Checks the request against the table, in DynamoDB's order, and builds the command. Throws CoveyError. */
export function placeUpdate(
  request: UpdateItemRequest,
  { subject: key, bound }: CheckedWrite<Item>,
  context: RequestContext,
  services: Services,
  { inTransaction = false } = {},
): PlacedWrite {
  const { clauses, condition, update } = bound;

  const table = services.tables.usable(request.TableName);
  const address = addressOfKey(table, key);
  refuseKeyUpdates(table, update?.paths);
  const checked = checkedTable(table, context);
  checkGivenIndexKeys(checked, update);
  refusePathsIntoKeys(checked, update?.paths);
  refusePathsIntoKeys(checked, condition?.paths);
  if (request.UpdateExpression !== undefined && update !== undefined)
    checkStatementSize(update, !inTransaction);

  const command = {
    kind: "update",
    key: itemKey(address),
    returns: request.ReturnValues ?? "NONE",
    failsWithItem: request.ReturnValuesOnConditionCheckFailure === "ALL_OLD",
    clauses,
  } as const;
  return { table, address, item: key, command };
}
