/** Helpers shared by the operations that read items. */
import { type ReadOptions, followSplits, type Partitions } from "../../../replication/partitions.js";
import type { FoundItem } from "../../commands/read-result.js";
import type { RequestContext } from "../../database.js";
import { tokenOfItemKey } from "../../records/record-key.js";
import type { ItemsRead } from "../../transactions/held-items.js";
import type { ExpressionParameters } from "../../validation/request-clauses.js";
import type { Services } from "../operation.js";

/** The expression parameters of GetItem and BatchGetItem. */
export const PROJECTION_PARAMETERS: ExpressionParameters = {
  expressions: ["ProjectionExpression"],
  legacy: ["AttributesToGet"],
};

export function readOptions(
  { ConsistentRead: isStrong }: { readonly ConsistentRead?: boolean },
  { deadlineMs, session, trace, slice }: RequestContext,
): ReadOptions {
  return { consistency: isStrong === true ? "strong" : "eventual", deadlineMs, session, trace, slice };
}

/** Reports to the node's admission how large the items were before any projection (S23). */
export function countItems({ work }: RequestContext, items: readonly (FoundItem | undefined)[]): void {
  if (work !== undefined) for (const item of items) work.readBytes += item?.size ?? 0;
}

/**
 * Reads items by key from one partition. Returns as many items as fit in one result, but always at least one. Strongly
 * consistent reads respect transaction locks on the items (T14).
 */
export function readItems(
  read: ItemsRead,
  options: ReadOptions,
  services: Services,
): readonly (FoundItem | undefined)[] | Promise<readonly (FoundItem | undefined)[]> {
  const { partition, keys } = leadingKeys(services.partitions.current, read.keys);
  const otherwise = () => readAnywhere(read, options, services);
  return services.localReads.itemsHere(partition, { keys, clauses: read.clauses }, options, otherwise);
}

function readAnywhere(
  read: ItemsRead,
  options: ReadOptions,
  { partitions, localReads, transactions }: Services,
): Promise<readonly (FoundItem | undefined)[]> {
  return followSplits(partitions, async (now) => {
    const { partition, keys } = leadingKeys(now, read.keys);
    const { clauses } = read;
    const request = { kind: "get", keys, clauses, asksForLocks: options.consistency === "strong" } as const;
    const found = await localReads.items(now, partition, request, options);
    return found.length > 0 ? found : await transactions.items.read(now, { keys, clauses }, options);
  });
}

/** Returns the first key's partition, and the keys up to the first one that a split has taken elsewhere. */
function leadingKeys({ map }: Partitions, keys: readonly Uint8Array[]) {
  const partition = map.of(tokenOfItemKey(keys[0]!));
  const end = keys.length === 1 ? -1 : keys.findIndex((key) => map.of(tokenOfItemKey(key)) !== partition);
  return { partition, keys: end < 0 ? keys : keys.slice(0, end) };
}
