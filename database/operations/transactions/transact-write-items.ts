import { bytesToMapKey } from "../../../core/bytes.js";
import { validationError } from "../../../core/errors.js";
import { itemSize } from "../../../core/items/item-size.js";
import { groupBy } from "../../../core/lists.js";
import {
  consumedCapacity,
  mergeIndexUnits,
  withReadWriteUnits,
  type ConsumedCapacity,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import {
  itemCollectionMetrics,
  type ItemCollectionMetrics,
  type ReturnItemCollectionMetrics,
} from "../../responses/item-collection.js";
import { writtenUnits } from "../../responses/item-write.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import type { Access } from "../../capacity/capacity.js";
import { sharingBudget } from "../../commands/item-command.js";
import { decodeWriteResult, type WriteResult, type Written } from "../../commands/write-result.js";
import type { RequestContext } from "../../database.js";
import { openResult } from "../../sealing/sealed-result.js";
import * as members from "../../validation/members.js";
import { structure, type Shape } from "../../validation/shape.js";
import { checkedDelete, placeDelete } from "../items/delete-item.js";
import { checkedPut, placePut } from "../items/put-item.js";
import { checkedUpdate, placeUpdate } from "../items/update-item.js";
import { countWritten, writeAccess, type PlacedWrite, type WriteRequest } from "../items/write-members.js";
import { itemPermission, writing } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { itemsResultBytes, rawList, type RawInput } from "../traits.js";
import { capacityRefusal } from "./admission.js";
import { canceled, placeOrCancel, reasonOf } from "./cancellation.js";
import {
  ACTIONS_MAX,
  CLIENT_REQUEST_TOKEN,
  refuseRepeatedItems,
  requestOf,
  tablesOfActions,
  TRANSACTION_BYTES_MAX,
  UNITS_FACTOR,
} from "./transaction-members.js";

interface KeyedRequest extends WriteRequest {
  readonly Key: unknown;
}

interface TransactWriteItem {
  readonly ConditionCheck?: KeyedRequest;
  readonly Put?: WriteRequest & { readonly Item: unknown };
  readonly Delete?: KeyedRequest;
  readonly Update?: KeyedRequest;
}

interface TransactionMembers {
  readonly ClientRequestToken?: string;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
  readonly ReturnItemCollectionMetrics?: ReturnItemCollectionMetrics;
}

interface TransactWriteItemsRequest extends TransactionMembers {
  readonly TransactItems: readonly TransactWriteItem[];
}

interface TransactResponse {
  readonly ConsumedCapacity?: readonly ConsumedCapacity[];
  readonly ItemCollectionMetrics?: Readonly<Record<string, readonly ItemCollectionMetrics[]>>;
}

/** A validated transaction action. */
export interface TransactionWrite extends PlacedWrite {
  /** If true, the condition is evaluated but nothing is written. */
  readonly isCheck: boolean;
}

const REQUIRED_TEXT: Shape = { kind: "string", required: true };
const CONDITION = {
  TableName: members.TABLE_NAME,
  ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
  ExpressionAttributeValues: members.EXPRESSION_ATTRIBUTE_VALUES,
  ReturnValuesOnConditionCheckFailure: members.RETURN_VALUES_ON_FAILURE,
};
const KEYED = { ...CONDITION, Key: members.REQUIRED_ATTRIBUTES, ConditionExpression: members.TEXT };
const CHECK = structure("ConditionCheck", { ...KEYED, ConditionExpression: REQUIRED_TEXT });
const PUT = structure("Put", {
  ...CONDITION,
  Item: members.REQUIRED_ATTRIBUTES,
  ConditionExpression: members.TEXT,
});
const DELETE = structure("Delete", KEYED);
const UPDATE = structure("Update", { ...KEYED, UpdateExpression: REQUIRED_TEXT });
const KINDS = [
  ["ConditionCheck", CHECK, "dynamodb:ConditionCheckItem"],
  ["Put", PUT, "dynamodb:PutItem"],
  ["Delete", DELETE, "dynamodb:DeleteItem"],
  ["Update", UPDATE, "dynamodb:UpdateItem"],
] as const;

export const transactWriteItems: Operation<TransactWriteItemsRequest> = {
  name: "TransactWriteItems",
  api: "DynamoDB",
  effect: "write",
  resultBytesMax: ({ TransactItems: items }) => itemsResultBytes(returningCount(items)),
  itemCount: ({ TransactItems: items }) => rawList(items).length,
  hasResponseBody: true,
  actions: KINDS.map(([, , action]) => action),
  shape: structure("TransactWriteItemsInput", {
    ClientRequestToken: CLIENT_REQUEST_TOKEN,
    ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
    ReturnItemCollectionMetrics: members.RETURN_ITEM_COLLECTION_METRICS,
    TransactItems: {
      kind: "list",
      required: true,
      lengthMin: 1,
      lengthMax: ACTIONS_MAX,
      of: structure("TransactWriteItem", { ConditionCheck: CHECK, Put: PUT, Delete: DELETE, Update: UPDATE }),
    },
  }),

  tablesIn: ({ TransactItems: items }) => tablesOfActions(items),

  permissions(request, services) {
    const envelope = { capacity: request.ReturnConsumedCapacity, transaction: "TransactWriteItems" };
    return request.TransactItems.flatMap((item) =>
      KINDS.flatMap(([member, shape, action]) => {
        const given = item[member];
        if (given === undefined) return [];
        const write = requestOf(given, shape);
        const use = writing(write, ["Item" in write ? write.Item : write.Key]);
        return itemPermission(action, targetOf(services, write.TableName), use, envelope);
      }),
    );
  },

  async run(request, context, services) {
    const actions = request.TransactItems.map((item) => checkAction(item, context, services));
    const writes = placeOrCancel(actions, (place) => place());
    return jsonResponse(await runTransaction(request, writes, context, services));
  },
};

/** Applies all writes atomically, at most once per client token. Throws CoveyError. */
export async function runTransaction(
  request: TransactionMembers,
  writes: readonly TransactionWrite[],
  context: RequestContext,
  services: Services,
): Promise<TransactResponse> {
  const { transactions, synchronousIndexes, traffic, capacity } = services;
  refuseRepeatedItems(writes.map(({ command }) => command.key));
  refuseTooLarge(writes);
  for (const { table, address, item, isCheck } of writes)
    traffic.countItem(isCheck ? "reads" : "writes", table, address.token, item);
  const names = { clientToken: request.ClientRequestToken, request: writes.map(identityOf) };
  const actions = writes.map(({ table, isCheck, command }) => ({
    isCheck,
    write: sharingBudget(command, writes.length),
    lookup: table.keyring?.lookup,
  }));
  const accesses = writes.map(({ table, command, item }) => {
    const access = writeAccess(table, command, item);
    return { ...access, units: UNITS_FACTOR * access.units };
  });
  const refusal = capacityRefusal(accesses, context, services);
  // A repeat of a committed transaction succeeds, whatever the limits say (T11).
  if (refusal !== undefined && !(await transactions.hasCommitted(actions, names.clientToken, context)))
    throw refusal;
  for (const access of accesses) capacity.pay(access);
  const { isCommitted, results } = await transactions.write(actions, names, context);
  for (const [i, access] of accesses.entries()) {
    const result = charge(access, isCommitted, results?.[i], services);
    if (result !== undefined) countWritten(context, writes[i]!.command, result);
  }
  if (!isCommitted)
    throw services
      .sliceOf(context)
      .measure(() =>
        canceled(writes.map(({ table, command }, i) => reasonOf(openResult(table, command, results![i]!)))),
      );
  const written = results?.map(decodeWriteResult).filter((result) => result.kind === "written");
  const awaitedKeys = writes
    .filter(({ table, isCheck }, i) => !isCheck && synchronousIndexes.mustWait(table, written?.[i]))
    .map(({ command }) => command.key);
  // Every partition has applied its part by now (T7), so all index changes are in the outboxes.
  if (awaitedKeys.length > 0) await synchronousIndexes.wait(awaitedKeys, context);
  return buildResponse(request, writes, written);
}

/**
 * Charges one action. As in DynamoDB, a canceled transaction pays for its items too, and a replay, which has no `result`,
 * pays for reading them. Returns the decoded result, if there is one.
 */
function charge(
  access: Access,
  isCommitted: boolean,
  result: Uint8Array | undefined,
  { capacity }: Services,
): WriteResult | undefined {
  const { table } = access;
  if (result === undefined) {
    capacity.charge(access, { table, tableUnits: 0 });
    capacity.charge({ direction: "read", table, units: 0 }, { table, tableUnits: UNITS_FACTOR });
    return undefined;
  }
  // The result is empty if the transaction was canceled before this action's partition replied.
  const decoded = result.length === 0 ? undefined : decodeWriteResult(result);
  const tableUnits = decoded === undefined ? access.units : UNITS_FACTOR * writtenUnits(decoded);
  const indexUnits = isCommitted && decoded?.kind === "written" ? decoded.indexUnits : undefined;
  capacity.charge(access, { table, tableUnits, indexUnits });
  return decoded;
}

/** Checks an action's values and expressions, and returns a function that checks it against its table. Both throw CoveyError. */
export function checkAction(
  action: TransactWriteItem,
  context: RequestContext,
  services: Services,
): () => TransactionWrite {
  const { ConditionCheck: check, Put: put, Delete: deletion, Update: update } = action;
  const count = [check, put, deletion, update].filter((one) => one !== undefined).length;
  if (count === 0)
    throw validationError(
      "Invalid Request: TransactWriteRequest should contain Delete or Put or Update request",
    );
  if (count > 1) throw validationError("TransactItems can only contain one of Check, Put, Update or Delete");
  if (put !== undefined) {
    const request = requestOf(put, PUT);
    const checked = checkedPut(request);
    return () => ({ ...placePut(request, checked, context, services), isCheck: false });
  }
  if (update !== undefined) {
    const request = requestOf(update, UPDATE);
    const checked = checkedUpdate(request);
    return () => ({
      ...placeUpdate(request, checked, context, services, { inTransaction: true }),
      isCheck: false,
    });
  }
  const request = requestOf((check ?? deletion)!, DELETE);
  const checked = checkedDelete(request);
  return () => ({ ...placeDelete(request, checked, context, services), isCheck: check !== undefined });
}

/** Returns the parts of an action that must match when a client token is reused. */
function identityOf({ table, isCheck, item, command }: TransactionWrite): unknown {
  const identity = sortedByName([
    table.name,
    command.kind,
    isCheck,
    command.failsWithItem,
    item,
    command.clauses,
  ]);
  // For an encrypted table, use a keyed digest. The request hash is stored, and an unkeyed one would let an attacker
  // confirm a guess at the item's contents (E3).
  return table.keyring?.lookup.digest(JSON.stringify(identity)) ?? identity;
}

/** Copies JSON data with its keys sorted. Some SDKs, such as Go's, send map members in a different order each time. */
function sortedByName(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(sortedByName);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([name, member]) => [name, sortedByName(member)]));
}

/** Enforces the payload limit, which counts new items, keys and expression values. */
function refuseTooLarge(writes: readonly TransactionWrite[]): void {
  let bytes = 0;
  for (const { item, command } of writes)
    bytes +=
      (command.kind === "put" ? command.size : itemSize(item)) + itemSize(command.clauses.values ?? {});
  if (bytes > TRANSACTION_BYTES_MAX)
    throw validationError(`Transaction payload size cannot exceed 4MB. Payload Size: ${bytes}`);
}

/**
 * Builds the response. `written` is `undefined` if this is a replay of a transaction that already committed with the
 * same client token.
 */
function buildResponse(
  request: TransactionMembers,
  writes: readonly TransactionWrite[],
  written: readonly Written[] | undefined,
): TransactResponse {
  const byTable = groupBy(writes.keys(), (i) => writes[i]!.table);
  const capacities: ConsumedCapacity[] = [];
  const metrics = new Map<string, ItemCollectionMetrics[]>();
  for (const [table, positions] of byTable) {
    const done = written && positions.map((i) => written[i]!);
    const tableUnits =
      UNITS_FACTOR * (done?.reduce((sum, one) => sum + writtenUnits(one), 0) ?? positions.length);
    const indexUnits = mergeIndexUnits(done?.map((one) => one.indexUnits) ?? []);
    const capacity = consumedCapacity(request.ReturnConsumedCapacity, { table, tableUnits, indexUnits });
    if (capacity !== undefined)
      capacities.push(withReadWriteUnits(capacity, written === undefined ? "Read" : "Write"));
    // Report one size per item collection, taken from the last action on that collection.
    const collections = new Map<string, ItemCollectionMetrics>();
    for (const i of positions) {
      const { item: key, address } = writes[i]!;
      const collection = { key, schema: table.key, bytes: written?.[i]!.collectionBytes };
      const made = itemCollectionMetrics(request.ReturnItemCollectionMetrics, collection);
      if (made !== undefined) collections.set(bytesToMapKey(address.partitionKey), made);
    }
    if (collections.size > 0) metrics.set(table.name, [...collections.values()]);
  }
  return {
    ...(capacities.length > 0 && { ConsumedCapacity: capacities }),
    ...(metrics.size > 0 && { ItemCollectionMetrics: Object.fromEntries(metrics) }),
  };
}

/** Counts the actions that return their item if their condition fails. */
function returningCount(items: unknown): number {
  const isReturning = (action: unknown): boolean =>
    (action as RawInput | null | undefined)?.["ReturnValuesOnConditionCheckFailure"] === "ALL_OLD";
  return rawList(items)
    .slice(0, ACTIONS_MAX)
    .filter((item) => ["ConditionCheck", "Put", "Update", "Delete"].some((kind) => isReturning(item?.[kind])))
    .length;
}
