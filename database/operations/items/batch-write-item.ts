import { CoveyError, validationError } from "../../../core/errors.js";
import type { Item } from "../../../core/items/attribute-value.js";
import { SLICE_BYTES } from "../../../core/byte-slices.js";
import { bytesToMapKey } from "../../../core/bytes.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { canonicalAttributes, canonicalItem } from "../../../core/items/item-codec.js";
import { ITEM_BYTES_MAX } from "../../../core/items/item-size.js";
import type { TimeSlice } from "../../../core/scheduler.js";
import { refuseIfFrozen } from "../../replica/versions.js";
import { consumedCapacity, mergeIndexUnits, type ReturnConsumedCapacity } from "../../responses/capacity.js";
import {
  itemCollectionMetrics,
  type ItemCollectionMetrics,
  type ReturnItemCollectionMetrics,
} from "../../responses/item-collection.js";
import { writtenUnits } from "../../responses/item-write.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { isRetriedWrite } from "../../capacity/capacity.js";
import { NO_CLAUSES } from "../../commands/clauses.js";
import type { ItemWriteCommand } from "../../commands/item-command.js";
import type { Written } from "../../commands/write-result.js";
import type { RequestContext } from "../../database.js";
import { itemKey, type ItemAddress } from "../../records/record-key.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { checkedTable, checkIndexKeys } from "../../tables/index-keys.js";
import { addressOfItem, addressOfKey } from "../../tables/table-key.js";
import * as members from "../../validation/members.js";
import { withOlderMessages } from "../../validation/older-messages.js";
import { structure } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";
import {
  isUnprocessed,
  batchPartId,
  PARTITION_CONCURRENCY,
  refuseIfStopped,
  refuseTooManyTables,
  requestItems,
  tablesOf,
  tooManyItems,
} from "./batch-members.js";
import { itemPermission, writing } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { wasCatalogStale } from "../stale-catalog.js";
import { rawList, rawValues } from "../traits.js";
import { writeAccess, writeItem } from "./write-members.js";

interface WriteRequest {
  readonly PutRequest?: { readonly Item: unknown };
  readonly DeleteRequest?: { readonly Key: unknown };
}

interface BatchWriteItemRequest {
  readonly RequestItems: Readonly<Record<string, readonly WriteRequest[]>>;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
  readonly ReturnItemCollectionMetrics?: ReturnItemCollectionMetrics;
}

const WRITES_MAX = 25;

/** One write of a batch, validated. */
interface BatchWrite {
  readonly tableName: string;
  /** The original request, for UnprocessedItems. */
  readonly request: WriteRequest;
  /** The new item for a put, or the key for a delete. */
  readonly item: Item;
  readonly put: { readonly json: Uint8Array; readonly size: number } | undefined;
}

interface PlacedWrite extends BatchWrite {
  readonly table: TableDefinition;
  readonly address: ItemAddress;
  readonly command: ItemWriteCommand;
}

type Outcome =
  | { readonly table: TableDefinition; readonly written: Written }
  | { readonly unprocessed: CoveyError | undefined };

/** The outcome of a write that its table's capacity refused, while others of the batch were admitted. */
const THROTTLED: Outcome = { unprocessed: undefined };

export const batchWriteItem: Operation<BatchWriteItemRequest> = {
  name: "BatchWriteItem",
  api: "DynamoDB",
  effect: "write",
  resultBytesMax: () => 0,
  itemCount: ({ RequestItems: tables }) =>
    rawValues(tables).reduce((sum, writes) => sum + rawList(writes).length, 0),
  hasResponseBody: true,
  shape: structure(
    "BatchWriteItemInput",
    {
      ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
      ReturnItemCollectionMetrics: members.RETURN_ITEM_COLLECTION_METRICS,
      RequestItems: requestItems(
        {
          kind: "list",
          nested: true,
          of: structure("WriteRequest", {
            PutRequest: structure("PutRequest", { Item: members.REQUIRED_ATTRIBUTES }),
            DeleteRequest: structure("DeleteRequest", { Key: members.REQUIRED_ATTRIBUTES }),
          }),
        },
        "java.util.List<com.amazonaws.dynamodb.v20120810.WriteRequest>",
        { values: { lengthMin: 1, lengthMax: WRITES_MAX } },
      ),
    },
    { steps: "batchWrite" },
  ),

  checkFirst: (input) => refuseTooManyTables("BatchWriteItem", input, WRITES_MAX),

  permissions(request, services) {
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return Object.entries(request.RequestItems).map(([table, writes]) => {
      const items = writes.map((write) => write.PutRequest?.Item ?? write.DeleteRequest?.Key);
      return itemPermission(
        "dynamodb:BatchWriteItem",
        targetOf(services, table),
        writing({}, items),
        envelope,
      );
    });
  },

  async run(request, context, services) {
    const writes = await validatedWrites(request, services.sliceOf(context));
    const { generation } = services.tables;
    const tables = tablesOf(services.tables, request.RequestItems);
    const placed = writes.map((write) => place(write, tables.get(write.tableName)!, context));
    refuseDuplicates(placed);
    // Reject the whole batch if a table is frozen. Skip this for retries, because the first attempt may have succeeded.
    if (context.retry !== true) tables.forEach(refuseIfFrozen);
    for (const { table, address, item } of placed)
      services.traffic.countItem("writes", table, address.token, item);
    const accesses = placed.map(({ table, command, item }) => writeAccess(table, command, item));
    const isAdmitted = services.capacity.admitSome(accesses, context);

    const awaitedKeys: Uint8Array[] = [];
    const outcomes = await forEachBounded(placed, concurrencyOf(placed), async (write, i) =>
      isAdmitted[i] === true
        ? await run({ write, i, size: placed.length, generation, awaitedKeys }, context, services)
        : THROTTLED,
    );
    if (awaitedKeys.length > 0) await services.synchronousIndexes.wait(awaitedKeys, context);
    const failures = outcomes.filter((outcome) => "unprocessed" in outcome);
    if (failures.length === outcomes.length) throw failures.find((one) => one !== THROTTLED)!.unprocessed!;
    return buildResponse(request, placed, outcomes);
  },
};

/** Large items are validated in several turns of the event loop. */
async function validatedWrites(request: BatchWriteItemRequest, slice: TimeSlice): Promise<BatchWrite[]> {
  const writes: BatchWrite[] = [];
  for (const [tableName, requests] of Object.entries(request.RequestItems)) {
    for (const writeRequest of requests) {
      while (slice.isUsedUp) await slice.nextTurn();
      writes.push(slice.measure(() => withOlderMessages(() => validated(tableName, writeRequest))));
      if (writes.length > WRITES_MAX) {
        throw tooManyItems("BatchWriteItem");
      }
    }
  }
  return writes;
}

/** Keeps about one slice of bytes in flight, because other writes wait behind them in peer links and on disk (S23). */
function concurrencyOf(writes: readonly BatchWrite[]): number {
  const bytes = writes.reduce((sum, { put }) => sum + (put?.json.length ?? 0), 0);
  return Math.min(PARTITION_CONCURRENCY, Math.ceil((SLICE_BYTES * writes.length) / bytes));
}

function validated(tableName: string, request: WriteRequest): BatchWrite {
  const { PutRequest: put, DeleteRequest: deletion } = request;
  if ((put === undefined) === (deletion === undefined)) {
    throw validationError(
      "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
    );
  }
  if (put === undefined) {
    return { tableName, request, item: canonicalAttributes(deletion!.Key), put: undefined };
  }
  const { item, json, size } = canonicalItem(put.Item);
  if (size > ITEM_BYTES_MAX) {
    throw validationError("Item size has exceeded the maximum allowed size");
  }
  return { tableName, request, item, put: { json, size } };
}

function place(write: BatchWrite, table: TableDefinition, context: RequestContext): PlacedWrite {
  const address =
    write.put === undefined
      ? addressOfKey(table, write.item)
      : addressOfItem(table, write.item, { inBatch: true });
  if (write.put !== undefined) checkIndexKeys(checkedTable(table, context), write.item);
  const common = {
    key: itemKey(address),
    returns: "NONE",
    failsWithItem: false,
    clauses: NO_CLAUSES,
  } as const;
  const command: ItemWriteCommand =
    write.put === undefined ? { kind: "delete", ...common } : { kind: "put", ...common, ...write.put };
  return { ...write, table, address, command };
}

function refuseDuplicates(writes: readonly PlacedWrite[]): void {
  const keys = new Set(writes.map((write) => bytesToMapKey(write.command.key)));
  if (keys.size < writes.length) {
    throw validationError("Provided list of item keys contains duplicates");
  }
}

interface BatchPart {
  readonly write: PlacedWrite;
  /** The write's position in a batch of `size` writes. */
  readonly i: number;
  readonly size: number;
  /** The catalog generation that the write was checked against. */
  readonly generation: number;
  /** See `RequestContext`. */
  readonly awaitedKeys: Uint8Array[];
}

async function run(
  { write, i, size, generation, awaitedKeys }: BatchPart,
  context: RequestContext,
  services: Services,
): Promise<Outcome> {
  const { tables } = services;
  const operationId = context.operationId && batchPartId(context.operationId, i);
  const part = { ...context, operationId, awaitedKeys };
  try {
    refuseIfStopped({ shouldStop: context.shouldStop, retry: isRetriedWrite("write", context) });
    return await send(write, part, services).catch(async (error: unknown) => {
      // If the catalog was stale, retry just this write. The whole batch cannot be rerun, because its other writes may
      // already have taken effect (F3).
      if (!(await wasCatalogStale(error, part, tables, generation))) throw error;
      return await send(place(write, tables.usable(tableNameOf(write.tableName)), context), part, services);
    });
  } catch (error) {
    if (isUnprocessed(error)) return { unprocessed: error };
    throw error instanceof CoveyError ? errorOfBatch(error, size) : error;
  }
}

async function send(write: PlacedWrite, context: RequestContext, services: Services): Promise<Outcome> {
  const { table, address, command } = write;
  const access = writeAccess(table, command);
  return { table, written: await writeItem(command, { access, address }, context, services) };
}

/**
 * Converts one write's permanent failure to the batch's error. The outcome is unknown if other writes may have taken
 * effect.
 */
function errorOfBatch(error: CoveyError, size: number): CoveyError {
  if (size === 1) return error;
  const { code, message, details } = error;
  return new CoveyError(code, message, { outcome: "unknown", cause: error, ...(details && { details }) });
}

function buildResponse(
  request: BatchWriteItemRequest,
  writes: readonly PlacedWrite[],
  outcomes: readonly Outcome[],
): Uint8Array {
  const unprocessed = new Map<string, WriteRequest[]>();
  const done = new Map<TableDefinition, Written[]>();
  const metrics = new Map<string, ItemCollectionMetrics[]>();
  writes.forEach((write, i) => {
    const outcome = outcomes[i]!;
    if ("unprocessed" in outcome) {
      append(unprocessed, write.tableName, write.request);
      return;
    }
    const { written, table } = outcome;
    append(done, table, written);
    const collection = { key: write.item, schema: table.key, bytes: written.collectionBytes };
    const made = itemCollectionMetrics(request.ReturnItemCollectionMetrics, collection);
    if (made !== undefined) append(metrics, write.table.name, made);
  });
  return jsonResponse({
    UnprocessedItems: Object.fromEntries(unprocessed),
    ...(metrics.size > 0 && { ItemCollectionMetrics: Object.fromEntries(metrics) }),
    ...consumed(request.ReturnConsumedCapacity, done),
  });
}

function append<K, V>(lists: Map<K, V[]>, key: K, element: V): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [element]);
  else list.push(element);
}

function consumed(
  asked: ReturnConsumedCapacity,
  done: ReadonlyMap<TableDefinition, readonly Written[]>,
): object {
  const capacities = [...done].map(([table, written]) => {
    const tableUnits = written.reduce((sum, one) => sum + writtenUnits(one), 0);
    const indexUnits = mergeIndexUnits(written.map((one) => one.indexUnits));
    return consumedCapacity(asked, { table, tableUnits, indexUnits });
  });
  return capacities.every((capacity) => capacity === undefined) ? {} : { ConsumedCapacity: capacities };
}
