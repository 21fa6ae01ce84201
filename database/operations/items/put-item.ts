import { validationError } from "../../../core/errors.js";
import { canonicalItem, type CanonicalItem } from "../../../core/items/item-codec.js";
import { ITEM_BYTES_MAX } from "../../../core/items/item-size.js";
import type { RequestContext } from "../../database.js";
import { itemKey } from "../../records/record-key.js";
import { checkedTable, checkIndexKeys } from "../../tables/index-keys.js";
import { addressOfItem } from "../../tables/table-key.js";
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

export interface PutItemRequest extends WriteRequest {
  readonly Item: unknown;
}

export const putItem: Operation<PutItemRequest> = {
  name: "PutItem",
  api: "DynamoDB",
  effect: "write",
  resultBytesMax: () => 0,
  hasResponseBody: true,
  shape: structure(
    "PutItemInput",
    {
      ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
      TableName: members.TABLE_NAME,
      Item: members.REQUIRED_ATTRIBUTES,
      ConditionalOperator: members.CONDITIONAL_OPERATOR,
      Expected: members.EXPECTED,
      ReturnValues: members.RETURN_VALUES,
      ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
      ReturnItemCollectionMetrics: members.RETURN_ITEM_COLLECTION_METRICS,
      ConditionExpression: members.TEXT,
      ExpressionAttributeValues: members.EXPRESSION_ATTRIBUTE_VALUES,
      ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
    },
    { steps: "write" },
  ),

  permissions(request, services) {
    const target = targetOf(services, request.TableName);
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return [itemPermission("dynamodb:PutItem", target, writing(request, [request.Item]), envelope)];
  },

  run: writeOperation(checkedPut, placePut),
};

/** Runs the checks that do not depend on the table. Throws CoveyError. */
export function checkedPut(request: PutItemRequest): CheckedWrite<CanonicalItem> {
  return checkedWrite(request, CONDITION_PARAMETERS, () => canonicalItem(request.Item));
}

/** Checks the request against the table, in DynamoDB's order, and builds the command. Throws CoveyError. */
export function placePut(
  request: PutItemRequest,
  { subject, bound }: CheckedWrite<CanonicalItem>,
  context: RequestContext,
  services: Services,
): PlacedWrite {
  const { item, json, size } = subject;
  const { clauses, condition } = bound;

  const table = services.tables.usable(request.TableName);
  if (size > ITEM_BYTES_MAX) {
    throw validationError("Item size has exceeded the maximum allowed size");
  }
  const address = addressOfItem(table, item);
  const checked = checkedTable(table, context);
  checkIndexKeys(checked, item);
  refusePathsIntoKeys(checked, condition?.paths);

  const command = {
    kind: "put",
    key: itemKey(address),
    returns: request.ReturnValues ?? "NONE",
    failsWithItem: request.ReturnValuesOnConditionCheckFailure === "ALL_OLD",
    clauses,
    size,
    json,
  } as const;
  return { table, address, item, command };
}
