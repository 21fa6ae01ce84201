/** Creates and populates the benchmark table. */
import { setTimeout as sleep } from "node:timers/promises";
import { CoveyClient, CoveyError, type CoveyClientOptions } from "../../client/index.js";
import { createTableInput, FIRST_REVISION, ITEM_COUNT, itemOf, TABLE } from "../load/items.js";

const BATCH_ITEMS = 25;
const BATCHES_IN_FLIGHT = 8;
const POLL_MS = 50;

/** Creates the table and resolves when every item is stored. `addresses` are gRPC endpoints. */
export async function fillTable(
  addresses: readonly string[],
  access: Pick<CoveyClientOptions, "tls" | "credentials"> = {},
  items = ITEM_COUNT,
): Promise<void> {
  const client = new CoveyClient({ endpoints: addresses, ...access });
  try {
    await client.raw("CreateTable", createTableInput);
    while (!(await isActive(client))) await sleep(POLL_MS);
    let next = 0;
    const worker = async () => {
      while (next < items) {
        const first = next;
        next += BATCH_ITEMS;
        await writeBatch(client, first, Math.min(BATCH_ITEMS, items - first));
      }
    };
    await Promise.all(Array.from({ length: BATCHES_IN_FLIGHT }, worker));
  } finally {
    client.close();
  }
}

async function isActive(client: CoveyClient): Promise<boolean> {
  try {
    return (await client.describeTable({ tableName: TABLE })).table.tableStatus === "ACTIVE";
  } catch (error) {
    // As in DynamoDB, a node may briefly not know about a new table.
    if (error instanceof CoveyError && error.code === "ResourceNotFoundException") return false;
    throw error;
  }
}

async function writeBatch(client: CoveyClient, first: number, length: number): Promise<void> {
  let requests = Array.from({ length }, (_, i) => ({
    putRequest: { item: itemOf(first + i, FIRST_REVISION) },
  })) as Parameters<CoveyClient["batchWriteItem"]>[0]["requestItems"][string];
  while (requests.length > 0) {
    const response = await client.batchWriteItem({ requestItems: { [TABLE]: requests } });
    requests = response.unprocessedItems[TABLE] ?? [];
  }
}
