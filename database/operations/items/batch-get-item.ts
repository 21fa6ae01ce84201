import type { Item } from "../../../core/items/attribute-value.js";
import { concatInSlices } from "../../../core/byte-slices.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import { canonicalAttributes } from "../../../core/items/item-codec.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import {
  consumedCapacity,
  READ_UNITS_MIN,
  readUnits,
  type ReturnConsumedCapacity,
} from "../../responses/capacity.js";
import { jsonList, jsonObject, jsonText, type SplicedMember } from "../../responses/json-bytes.js";
import type { Access } from "../../capacity/capacity.js";
import type { Clauses } from "../../commands/clauses.js";
import type { FoundItem } from "../../commands/read-result.js";
import type { RequestContext } from "../../database.js";
import type { BoundProjection } from "../../expressions/expressions.js";
import { itemKey } from "../../records/record-key.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { addressOfKey } from "../../tables/table-key.js";
import * as members from "../../validation/members.js";
import { refusePathsIntoKeys } from "../../validation/path-check.js";
import {
  bindRequestClauses,
  checkExpressionParameters,
  type ExpressionMembers,
} from "../../validation/request-clauses.js";
import { structure } from "../../validation/shape.js";
import {
  isUnprocessed,
  PARTITION_CONCURRENCY,
  refuseIfStopped,
  refuseTooManyTables,
  requestItems,
  tablesOf,
  tooManyItems,
} from "./batch-members.js";
import { itemPermission, reading } from "../permissions/item-permissions.js";
import { targetOf } from "../permissions/table-permissions.js";
import type { Operation, Services } from "../operation.js";
import { itemsResultBytes, rawList, rawValues } from "../traits.js";
import { countItems, PROJECTION_PARAMETERS, readItems, readOptions } from "./read-members.js";

interface KeysAndAttributes extends ExpressionMembers {
  readonly Keys: readonly unknown[];
  readonly ConsistentRead?: boolean;
}

interface BatchGetItemRequest {
  readonly RequestItems: Readonly<Record<string, KeysAndAttributes>>;
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
}

const KEYS_MAX = 100;
const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;

/** The validated part of the batch for one table. */
interface TableKeys {
  readonly tableName: string;
  readonly request: KeysAndAttributes;
  readonly keys: readonly Item[];
  readonly clauses: Clauses;
  readonly projection: BoundProjection | undefined;
}

/** A single read, covering one table's keys in one partition. */
interface PartitionRead {
  readonly asked: TableKeys;
  readonly table: TableDefinition;
  /** Positions in `asked.keys`, and their storage keys. */
  readonly positions: number[];
  readonly storageKeys: Uint8Array[];
}

type Outcome = { readonly found: readonly (FoundItem | undefined)[] } | { readonly unprocessed: CoveyError };

export const batchGetItem: Operation<BatchGetItemRequest> = {
  name: "BatchGetItem",
  api: "DynamoDB",
  effect: "read",
  resultBytesMax: ({ RequestItems: tables }) => itemsResultBytes(keyCount(tables)),
  itemCount: ({ RequestItems: tables }) => keyCount(tables),
  hasResponseBody: true,
  shape: structure("BatchGetItemInput", {
    RequestItems: requestItems(
      structure("KeysAndAttributes", {
        Keys: {
          kind: "list",
          required: true,
          lengthMin: 1,
          lengthMax: KEYS_MAX,
          terse: true,
          of: { kind: "attributes" },
        },
        AttributesToGet: members.ATTRIBUTES_TO_GET,
        ConsistentRead: members.BOOLEAN,
        ProjectionExpression: members.TEXT,
        ExpressionAttributeNames: members.EXPRESSION_ATTRIBUTE_NAMES,
      }),
      "com.amazonaws.dynamodb.v20120810.KeysAndAttributes",
      { shownAsJson: true },
    ),
    ReturnConsumedCapacity: members.RETURN_CONSUMED_CAPACITY,
  }),

  checkFirst: (input) => refuseTooManyTables("BatchGetItem", input, KEYS_MAX),

  permissions(request, services) {
    const envelope = { capacity: request.ReturnConsumedCapacity };
    return Object.entries(request.RequestItems).map(([table, one]) =>
      itemPermission("dynamodb:BatchGetItem", targetOf(services, table), reading(one, one.Keys), envelope),
    );
  },

  async run(request, context, services) {
    const asked = validatedKeys(request);
    const tables = tablesOf(services.tables, request.RequestItems);
    const wanted = asked.flatMap((one) => placed(one, tables.get(one.tableName)!, services));
    const reads = admitted(wanted, context, services);
    const outcomes = await forEachBounded(reads, PARTITION_CONCURRENCY, (read) =>
      run(read, context, services),
    );
    const failures = outcomes.filter((outcome) => "unprocessed" in outcome);
    if (failures.length === outcomes.length) throw failures[0]!.unprocessed;
    return concatInSlices(buildResponse(request, asked, tables, reads, outcomes), services.sliceOf(context));
  },
};

function keyCount(requestItems: unknown): number {
  return rawValues(requestItems).reduce((count, table) => count + rawList(table?.["Keys"]).length, 0);
}

function validatedKeys(request: BatchGetItemRequest): readonly TableKeys[] {
  refuseMixedTables(Object.values(request.RequestItems));
  let count = 0;
  return Object.entries(request.RequestItems).map(([tableName, one]) => {
    checkExpressionParameters(one, PROJECTION_PARAMETERS);
    const { clauses, projection } = bindRequestClauses(one);
    const keys = one.Keys.map((key) => canonicalAttributes(key));
    refuseDuplicates(keys);
    count += keys.length;
    if (count > KEYS_MAX) {
      throw tooManyItems("BatchGetItem");
    }
    return { tableName, request: one, keys, clauses, projection };
  });
}

/** Rejects a batch that uses an expression for one table and the legacy parameter for another. */
function refuseMixedTables(requests: readonly KeysAndAttributes[]): void {
  const expression = requests.find((one) => one.ProjectionExpression !== undefined);
  const legacy = requests.find((one) => one.AttributesToGet !== undefined);
  if (expression === undefined || legacy === undefined) return;
  checkExpressionParameters(
    { ProjectionExpression: expression.ProjectionExpression!, AttributesToGet: legacy.AttributesToGet! },
    PROJECTION_PARAMETERS,
  );
}

function refuseDuplicates(keys: readonly Item[]): void {
  const texts = new Set(
    keys.map((key) => JSON.stringify(Object.entries(key).sort(([a], [b]) => (a < b ? -1 : 1)))),
  );
  if (texts.size < keys.length) {
    throw validationError("Provided list of item keys contains duplicates");
  }
}

function placed(
  asked: TableKeys,
  table: TableDefinition,
  { partitions, traffic }: Services,
): readonly PartitionRead[] {
  refusePathsIntoKeys(table, asked.projection?.paths);
  const reads = new Map<number, PartitionRead>();
  asked.keys.forEach((key, position) => {
    const address = addressOfKey(table, key);
    traffic.countItem("reads", table, address.token, key);
    const partition = partitions.current.map.of(address.token);
    let read = reads.get(partition);
    if (read === undefined) {
      read = { asked, table, positions: [], storageKeys: [] };
      reads.set(partition, read);
    }
    read.positions.push(position);
    read.storageKeys.push(itemKey(address));
  });
  return [...reads.values()];
}

/** Returns the reads without the keys that a table's capacity refuses. Throws CoveyError if it refuses all. */
function admitted(
  reads: readonly PartitionRead[],
  context: RequestContext,
  { capacity }: Services,
): readonly PartitionRead[] {
  const accesses = reads.flatMap(({ asked, table, positions }) =>
    positions.map((i) => accessOf(table, 1, asked.keys[i])),
  );
  const isAdmitted = capacity.admitSome(accesses, context);
  if (!isAdmitted.includes(false)) return reads;
  let next = 0;
  return reads.flatMap((read) => {
    const isKept = isAdmitted.slice(next, (next += read.positions.length));
    const kept = <T>(list: T[]): T[] => list.filter((_, i) => isKept[i]);
    if (!isKept.includes(true)) return [];
    return { ...read, positions: kept(read.positions), storageKeys: kept(read.storageKeys) };
  });
}

function accessOf(table: TableDefinition, keyCount: number, item?: Item): Access {
  return { direction: "read", table, units: keyCount * READ_UNITS_MIN, item };
}

function unitsOf({ request }: TableKeys, items: Iterable<FoundItem | undefined>): number {
  const strong = request.ConsistentRead === true;
  let units = 0;
  for (const item of items) units += readUnits(item?.size ?? 0, { strong, least: 1 });
  return units;
}

async function run(read: PartitionRead, context: RequestContext, services: Services): Promise<Outcome> {
  const { clauses, request } = read.asked;
  const { table, storageKeys: keys } = read;
  try {
    refuseIfStopped({ shouldStop: context.shouldStop });
    const found = await readItems({ keys, clauses }, readOptions(request, context), services);
    services.capacity.charge(accessOf(table, keys.length), { table, tableUnits: unitsOf(read.asked, found) });
    countItems(context, found);
    return { found };
  } catch (error) {
    if (isUnprocessed(error)) return { unprocessed: error };
    throw error;
  }
}

/** One table's results, keyed by the position of the key. Unprocessed keys have no entry. */
type Found = ReadonlyMap<number, FoundItem | undefined>;

function buildResponse(
  request: BatchGetItemRequest,
  asked: readonly TableKeys[],
  tables: ReadonlyMap<string, TableDefinition>,
  reads: readonly PartitionRead[],
  outcomes: readonly Outcome[],
): readonly Uint8Array[] {
  const found = new Map<TableKeys, Map<number, FoundItem | undefined>>(asked.map((one) => [one, new Map()]));
  reads.forEach((read, i) => {
    const outcome = outcomes[i]!;
    if ("unprocessed" in outcome) return;
    // A partition may return only as many items as fit in one result. The remaining keys are reported as unprocessed.
    outcome.found.forEach((item, j) => found.get(read.asked)!.set(read.positions[j]!, item));
  });
  dropBeyondLimit(found);

  const unprocessed = new Map<string, KeysAndAttributes>();
  const responses: SplicedMember[] = [];
  const capacities: unknown[] = [];
  for (const one of asked) {
    const table = tables.get(one.tableName)!;
    const results = found.get(one)!;
    responses.push([JSON.stringify(one.tableName).slice(1, -1), itemList(one, results)]);
    const left = one.keys.filter((_, position) => !results.has(position));
    if (left.length > 0) unprocessed.set(one.tableName, { ...one.request, Keys: left });
    const tableUnits = unitsOf(one, results.values());
    capacities.push(consumedCapacity(request.ReturnConsumedCapacity, { table, tableUnits }));
  }
  return jsonObject([
    ["Responses", jsonObject(responses)],
    ["UnprocessedKeys", JSON.stringify(Object.fromEntries(unprocessed))],
    ["ConsumedCapacity", capacities[0] === undefined ? undefined : jsonText(capacities)],
  ]);
}

/** Like DynamoDB, leaves keys unprocessed if their items would make the response too large. */
function dropBeyondLimit(found: ReadonlyMap<TableKeys, Map<number, FoundItem | undefined>>): void {
  let bytes = 0;
  for (const results of found.values()) {
    for (const [position, item] of [...results].sort(([a], [b]) => a - b)) {
      bytes += item?.size ?? 0;
      if (bytes > RESPONSE_BYTES_MAX) results.delete(position);
    }
  }
}

function itemList(asked: TableKeys, results: Found): readonly Uint8Array[] {
  return jsonList(asked.keys.flatMap((_, position) => results.get(position)?.json ?? []));
}
