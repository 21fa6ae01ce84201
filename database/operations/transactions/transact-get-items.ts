import type { Item } from "../../../core/items/attribute-value.js";
import { canonicalAttributes } from "../../../core/items/item-codec.js";
import {
  consumedCapacity,
  readUnits,
  withReadWriteUnits,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import { jsonList, jsonText, splicedResponse } from "../../responses/json-bytes.js";
import type { Access } from "../../capacity/capacity.js";
import type { FoundItem } from "../../commands/read-result.js";
import { itemKey } from "../../records/record-key.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { addressOfKey } from "../../tables/table-key.js";
import type { ItemsRead } from "../../transactions/held-items.js";
import * as members from "../../validation/members.js";
import { refusePathsIntoKeys } from "../../validation/path-check.js";
import {
  bindRequestClauses,
  checkExpressionParameters,
  type ExpressionMembers,
} from "../../validation/request-clauses.js";
import { structure } from "../../validation/shape.js";
import { countItems, PROJECTION_PARAMETERS } from "../items/read-members.js";
import { itemPermission, reading } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { itemsResultBytes, rawList } from "../traits.js";
import { capacityRefusal } from "./admission.js";
import { canceled, CONFLICT, NO_REASON, placeOrCancel } from "./cancellation.js";
import {
  ACTIONS_MAX,
  refuseRepeatedItems,
  requestOf,
  tablesOfActions,
  TRANSACTION_BYTES_MAX,
  UNITS_FACTOR,
} from "./transaction-members.js";

interface Get extends ExpressionMembers {
  readonly TableName: string;
  readonly Key: unknown;
}

interface TransactGetItemsRequest {
  readonly TransactItems: readonly { readonly Get: Get }[];
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

/** A validated read of one item. */
export interface TransactionGet extends ItemsRead {
  readonly table: TableDefinition;
  readonly key: Item;
}

const GET = structure("Get", {
  TableName: members.TABLE_NAME,
  Key: members.REQUIRED_ATTRIBUTES,
  ProjectionExpression: members.TEXT,
  ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
});

export const transactGetItems: Operation<TransactGetItemsRequest> = {
  name: "TransactGetItems",
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: ({ TransactItems: items }) => itemsResultBytes(rawList(items).length),
  itemCount: ({ TransactItems: items }) => rawList(items).length,
  hasResponseBody: true,
  actions: ["dynamodb:GetItem"],
  shape: structure("TransactGetItemsInput", {
    ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
    TransactItems: {
      kind: "list",
      required: true,
      lengthMin: 1,
      lengthMax: ACTIONS_MAX,
      of: structure("TransactGetItem", {
        Get: { ...GET, required: true },
      }),
    },
  }),

  tablesIn: ({ TransactItems: items }) => tablesOfActions(items),

  permissions(request, services) {
    const envelope = { capacity: request.ReturnConsumedCapacity, transaction: "TransactGetItems" };
    return request.TransactItems.map((item) => {
      const get = requestOf(item.Get, GET);
      return itemPermission(
        "dynamodb:GetItem",
        targetOf(services, get.TableName),
        reading(get, [get.Key]),
        envelope,
      );
    });
  },

  async run(request, context, services) {
    const checked = request.TransactItems.map(({ Get: get }) => checkGet(requestOf(get, GET), services));
    const gets = placeOrCancel(checked, (place) => place());
    refuseRepeatedItems(gets.flatMap(({ keys }) => keys));
    const accesses = gets.map(({ table, key }): Access => ({
      direction: "read",
      table,
      units: UNITS_FACTOR,
      item: key,
    }));
    const refusal = capacityRefusal(accesses, context, services);
    if (refusal !== undefined) throw refusal;
    for (const access of accesses) services.capacity.pay(access);
    const { deadlineMs, session, trace, slice } = context;
    const options = { deadlineMs, session, trace, slice };
    const read = await services.transactions.items.readSnapshot(gets, TRANSACTION_BYTES_MAX, options);
    if ("steady" in read) throw canceled(read.steady.map(([isSteady]) => (isSteady ? NO_REASON : CONFLICT)));
    const items = read.items.map(([item]) => item);
    countItems(context, items);
    refuseTooLarge(items);
    return buildResponse(request.ReturnConsumedCapacity, accesses, items, services);
  },
};

/** Checks the key and the expression, and returns a function that checks them against the table. */
function checkGet(get: Get, { tables, traffic }: Services): () => TransactionGet {
  checkExpressionParameters(get, PROJECTION_PARAMETERS);
  const key = canonicalAttributes(get.Key);
  const { clauses, projection } = bindRequestClauses(get);
  return () => {
    const table = tables.usable(get.TableName);
    const address = addressOfKey(table, key);
    refusePathsIntoKeys(table, projection?.paths);
    traffic.countItem("reads", table, address.token, key);
    return { table, key, keys: [itemKey(address)], clauses };
  };
}

function refuseTooLarge(items: readonly (FoundItem | undefined)[]): void {
  let bytes = 0;
  const reasons = items.map((item) => {
    bytes += item?.size ?? 0;
    if (bytes <= TRANSACTION_BYTES_MAX) return NO_REASON;
    return { Code: "ValidationError", Message: "The items of the transaction exceed 4 MB" };
  });
  if (bytes > TRANSACTION_BYTES_MAX) throw canceled(reasons);
}

/** Charges the reads and builds the response. */
function buildResponse(
  asked: ReturnConsumedCapacity,
  accesses: readonly Access[],
  items: readonly (FoundItem | undefined)[],
  services: Services,
): Uint8Array {
  const units = new Map<TableDefinition, number>();
  for (const [i, access] of accesses.entries()) {
    const { table } = access;
    const cost = UNITS_FACTOR * readUnits(items[i]?.size ?? 0, { strong: true, least: 1 });
    services.capacity.charge(access, { table, tableUnits: cost });
    units.set(table, (units.get(table) ?? 0) + cost);
  }
  const capacities = [...units]
    .flatMap(([table, tableUnits]) => consumedCapacity(asked, { table, tableUnits }) ?? [])
    .map((capacity) => withReadWriteUnits(capacity, "Read"));
  // Unlike GetItem, a transaction leaves out an item of which the projection selects nothing.
  const responses = items.map((item) =>
    splicedResponse([["Item", item?.json.length === "{}".length ? undefined : item?.json]]),
  );
  return splicedResponse([
    ["Responses", jsonList(responses)],
    ["ConsumedCapacity", capacities.length === 0 ? undefined : jsonText(capacities)],
  ]);
}
