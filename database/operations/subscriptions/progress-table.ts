/** Keeps the progress of each subscription in one item, which is replaced only if it has not changed since it was read. */
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { CoveyError, throttled } from "../../../core/errors.js";
import { reached } from "../../../core/reached.js";
import type { RequestContext } from "../../database.js";
import type { Progress } from "../../subscriptions/progress.js";
import { PROGRESS_TABLE } from "../../tables/subscriptions.js";
import type { Services } from "../operation.js";
import { createKeyTable, innerRequest, unlessMissing } from "./inner-requests.js";
import { allSubscriptions, type Found } from "./lookup.js";

const ATTEMPTS_MAX = 8;
/** Progress is stored before its subscription, so it is swept only if it is older than any request. */
const ORPHAN_MS = 3_600_000;

interface Item {
  readonly id: { readonly S: string };
  /** Random, so that a write which an unsafe recovery has lost never looks current. */
  readonly version: { readonly S: string };
  readonly progress: { readonly B: string };
  /** Unix time. Progress that was taken over from an earlier release begins long before it is stored. */
  readonly storedAtMs?: { readonly N: string };
}

/** Resolves to undefined if the subscription was restored, or its item was lost. */
export async function readProgress(
  found: Found,
  context: RequestContext,
  services: Services,
): Promise<Progress | undefined> {
  const item = await readItem(found, true, context, services);
  return item && progressOf(item);
}

/** Stores what `change` returns, unless that is the same progress. It may be called more than once. */
export async function updateProgress<Result extends { readonly progress: Progress }>(
  found: Found,
  change: (progress: Progress | undefined) => Promise<Result>,
  context: RequestContext,
  services: Services,
): Promise<Result> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    // The condition of the write shows whether this node's replica was current.
    const item = await readItem(found, attempt > 0, context, services);
    const before = item && progressOf(item);
    const result = await change(before);
    if (result.progress === before || (await replace(found, item, result.progress, context, services)))
      return result;
    reached("two workers change a subscription's progress at once");
  }
  throw throttled("changes to one subscription");
}

/** Deletes the progress of subscriptions that were deleted, or never created. */
export async function sweepProgress(services: Services): Promise<void> {
  let start: object | undefined;
  do {
    const page: { Items: Item[]; LastEvaluatedKey?: object } = await request(
      "Scan",
      { ExclusiveStartKey: start, Limit: 100 },
      {},
      services,
    );
    await services.tables.refresh();
    const live = new Set(allSubscriptions(services).map((found) => keyOf(found).id.S));
    for (const item of page.Items) {
      const ageMs = services.clock.wallMs() - Number(item.storedAtMs?.N ?? 0);
      if (live.has(item.id.S) || ageMs < ORPHAN_MS) continue;
      await request("DeleteItem", { Key: { id: item.id } }, {}, services);
    }
    start = page.LastEvaluatedKey;
  } while (start !== undefined);
}

async function readItem(
  found: Found,
  ConsistentRead: boolean,
  context: RequestContext,
  services: Services,
): Promise<Item | undefined> {
  const reading = request<{ Item?: Item }>(
    "GetItem",
    { Key: keyOf(found), ConsistentRead },
    context,
    services,
  );
  return (await unlessMissing(reading))?.Item;
}

/** Resolves to false if the item is not `old` any more. */
async function replace(
  found: Found,
  old: Item | undefined,
  progress: Progress,
  context: RequestContext,
  services: Services,
): Promise<boolean> {
  const B = deflateRawSync(JSON.stringify(progress), { level: 1 }).toString("base64");
  const storedAtMs = { N: `${services.clock.wallMs()}` };
  const input = {
    Item: { ...keyOf(found), version: { S: services.newUuid() }, progress: { B }, storedAtMs },
    ConditionExpression: old === undefined ? "attribute_not_exists(id)" : "version = :version",
    ExpressionAttributeValues: old && { ":version": old.version },
  };
  try {
    if (await unlessMissing(request("PutItem", input, context, services))) return true;
    await createKeyTable(
      PROGRESS_TABLE,
      "id",
      { deadlineMs: context.deadlineMs, isInternal: true },
      services,
    );
  } catch (error) {
    if (!(error instanceof CoveyError) || error.code !== "ConditionalCheckFailedException") throw error;
  }
  return false;
}

/** A restored trigger keeps its id, but its table is another. */
function keyOf({ table, subscription }: Found): Pick<Item, "id"> {
  return { id: { S: `${table.uuid}/${subscription.id}` } };
}

function progressOf({ progress }: Item): Progress {
  return JSON.parse(inflateRawSync(Buffer.from(progress.B, "base64")).toString()) as Progress;
}

function request<Output>(
  operation: string,
  input: object,
  context: RequestContext,
  services: Services,
): Promise<Output> {
  const inner = { TableName: PROGRESS_TABLE, ...input };
  return innerRequest(operation, inner, { ...context, isInternal: true }, services);
}
