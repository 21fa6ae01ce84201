/**
 * Gives the target the source's global indexes. An item that is older than an index may have an attribute that does not fit
 * the index's key, and then has no row in it. No such item can be written while the index exists. So the target does
 * without that index until it has caught up, and then builds it, as the source once did.
 */
import type { Item, TableDescription } from "../../dynamodb/api.js";
import { removeIndexChange, untilActive } from "../../dynamodb/tables.js";
import { tableOf, waiting, type Run } from "./run.js";

/** The limit of a sort key. A longer value may not fit. */
const KEY_BYTES_MAX = 1_024;

export type Index = Pick<
  NonNullable<TableDescription["LocalSecondaryIndexes"]>[number],
  "IndexName" | "KeySchema" | "Projection"
>;

/** Returns the types of the attributes in these keys. A request must define exactly those that it uses. */
export function definitionsFor(
  { AttributeDefinitions = [] }: TableDescription,
  keyed: readonly Pick<Index, "KeySchema">[],
) {
  const names = keyed.flatMap(({ KeySchema = [] }) => KeySchema.map(({ AttributeName }) => AttributeName));
  return AttributeDefinitions.filter(({ AttributeName }) => names.includes(AttributeName));
}

/** Builds the global indexes that the target lacks, one after another. */
export async function addMissingIndexes(run: Run, source: TableDescription): Promise<void> {
  const { target, job } = run;
  for (const { IndexName, KeySchema, Projection, IndexStatus } of source.GlobalSecondaryIndexes ?? []) {
    if (IndexStatus === "DELETING" || (await indexesOf(run)).some((index) => index.IndexName === IndexName))
      continue;
    job.begin(`building the index ${IndexName} in the target`);
    const change = {
      AttributeDefinitions: definitionsFor(source, [{ KeySchema }]),
      GlobalSecondaryIndexUpdates: [{ Create: { IndexName, KeySchema, Projection } }],
    };
    await target.api.call("UpdateTable", { TableName: target.table, ...change }, job.signal);
    await untilActive(target.api, target.table, waiting(run));
  }
}

/** Deletes the target's global indexes whose keys the item may not fit. */
export async function removeIndexesFor(run: Run, source: TableDescription, item: Item): Promise<void> {
  const { target, job } = run;
  for (const index of await indexesOf(run)) {
    const misfit = definitionsFor(source, [index]).find(({ AttributeName, AttributeType }) => {
      if (!Object.hasOwn(item, AttributeName!)) return false;
      const value = item[AttributeName!]![AttributeType!];
      return value === undefined || value === "" || Buffer.byteLength(value) > KEY_BYTES_MAX;
    });
    if (misfit === undefined) continue;
    job.note(
      `an item's ${misfit.AttributeName} does not fit the index ${index.IndexName}, which will be built later`,
    );
    await target.api.call(
      "UpdateTable",
      { TableName: target.table, ...removeIndexChange(index.IndexName!) },
      job.signal,
    );
    await untilActive(target.api, target.table, waiting(run));
  }
}

/** Waits for changes that an interrupted run has begun. */
async function indexesOf(run: Run): Promise<readonly Index[]> {
  const { target, job } = run;
  await untilActive(target.api, target.table, waiting(run));
  return (await tableOf(target, job.signal))!.GlobalSecondaryIndexes ?? [];
}
