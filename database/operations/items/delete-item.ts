import type { Item } from "../../../core/items/attribute-value.js";
import { canonicalAttributes } from "../../../core/items/item-codec.js";
import type { RequestContext } from "../../database.js";
import { itemKey } from "../../records/record-key.js";
import { checkedTable } from "../../tables/index-keys.js";
import { addressOfKey } from "../../tables/table-key.js";
import * as members from "../../validation/members.js";
import { refusePathsIntoKeys } from "../../validation/path-check.js";
import { structure } from "../../validation/shape.js";
import { itemPermission, writing } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import {
  checkedWrite,
  CONDITION_PARAMETERS,
  writeOperation,
  type CheckedWrite,
  type PlacedWrite,
  type WriteRequest,
} from "./write-members.js";

export interface DeleteItemRequest extends WriteRequest {
  readonly Key: unknown;
}

export const deleteItem: Operation<DeleteItemRequest> = {
  name: "DeleteItem",
  api: "DynamoDB",
  effect: "write",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "DeleteItemInput",
    {
      ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
      TableName: members.TABLE_NAME,
      ReturnValues: members.RETURN_VALUES,
      ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
      ReturnItemCollectionMetrics: members.RETURN_ITEM_COLLECTION_METRICS,
      Key: members.REQUIRED_ATTRIBUTES,
      ConditionalOperator: members.CONDITIONAL_OPERATOR,
      Expected: members.EXPECTED,
      ConditionExpression: members.TEXT,
      ExpressionAttributeValues: members.EXPRESSION_ATTRIBUTE_VALUES,
      ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
    },
    { steps: "write" },
  ),

  permissions(request, services) {
    const target = targetOf(services, request.TableName);
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return [itemPermission("dynamodb:DeleteItem", target, writing(request, [request.Key]), envelope)];
  },

  run: writeOperation(checkedDelete, placeDelete),
};

/** Runs the checks that do not depend on the table. Throws CoveyError. */
export function checkedDelete(request: DeleteItemRequest): CheckedWrite<Item> {
  return checkedWrite(request, CONDITION_PARAMETERS, () => canonicalAttributes(request.Key));
}

/** Checks the request against the table, in DynamoDB's order, and builds the command. Throws CoveyError. */
export function placeDelete(
  request: DeleteItemRequest,
  { subject: key, bound }: CheckedWrite<Item>,
  context: RequestContext,
  services: Services,
): PlacedWrite {
  const { clauses, condition } = bound;

  const table = services.tables.usable(request.TableName);
  const address = addressOfKey(table, key);
  refusePathsIntoKeys(checkedTable(table, context), condition?.paths);

  const command = {
    kind: "delete",
    key: itemKey(address),
    returns: request.ReturnValues ?? "NONE",
    failsWithItem: request.ReturnValuesOnConditionCheckFailure === "ALL_OLD",
    clauses,
  } as const;
  return { table, address, item: key, command };
}
