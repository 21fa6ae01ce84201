/** The single table used by a run. It has a global index and a stream, so every write exercises both. */
import { setTimeout as delay } from "node:timers/promises";
import type { Item } from "../../../core/items/attribute-value.js";
import type { ProjectedIndex } from "../../checkers/index-projection.js";
import type { ApiResponse, Client } from "./clients.js";

export const TABLE = "chaos";
const INDEX = "byColor";
const COLORS = 16;
const WAIT_MS = 180_000;
const POLL_MS = 100;

export const PROJECTION: ProjectedIndex = {
  name: INDEX,
  tableKeys: ["id"],
  keys: [{ name: "color", type: "S" }],
  projects: "ALL",
};

const key = (AttributeName: string): object => ({ AttributeName, KeyType: "HASH" });

export async function createTable(client: Client): Promise<void> {
  await sendUntilOk(client, "CreateTable", {
    TableName: TABLE,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: ["id", "color"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    KeySchema: [key("id")],
    GlobalSecondaryIndexes: [
      { IndexName: INDEX, KeySchema: [key("color")], Projection: { ProjectionType: "ALL" } },
    ],
    StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" },
  });
  const isActive = async (): Promise<boolean> => {
    const response = (await sendUntilOk(client, "DescribeTable", { TableName: TABLE })) as {
      Table: { TableStatus: string };
    };
    return response.Table.TableStatus === "ACTIVE";
  };
  while (!(await isActive())) await delay(POLL_MS);
}

/** Builds an item whose index key is derived from `value`. The workload never writes the same value twice. */
export function itemOf(id: string, value: number): Item {
  return { id: { S: id }, value: { N: String(value) }, color: { S: colorOf(value) } };
}

export const colorOf = (value: number): string => `color-${value % COLORS}`;

export const valueOf = (item: Item | undefined): number | null =>
  item === undefined ? null : Number(item["value"]!.N);

/** Returns every item in the table, or every row in its index. */
export async function scan(
  client: Client,
  options: { readonly consistent?: boolean; readonly index?: boolean },
): Promise<Item[]> {
  const items: Item[] = [];
  const input = {
    TableName: TABLE,
    ConsistentRead: options.consistent === true,
    ...(options.index === true && { IndexName: INDEX }),
  };
  let from: Item | undefined;
  do {
    const start = from && { ExclusiveStartKey: from };
    const page: ApiResponse = await sendUntilOk(client, "Scan", { ...input, ...start });
    items.push(...page.Items!);
    from = page.LastEvaluatedKey;
  } while (from !== undefined);
  return items;
}

/** Retries a request until it succeeds or `WAIT_MS` has passed. The request must be read-only or idempotent. */
export async function sendUntilOk(client: Client, operation: string, input: object): Promise<ApiResponse> {
  const deadlineMs = performance.now() + WAIT_MS;
  for (;;) {
    const end = await client.send(operation, input);
    if (end.kind === "ok") return end.response;
    if (performance.now() > deadlineMs)
      throw new Error(`${operation} does not succeed: ${JSON.stringify(end)}`);
    await delay(POLL_MS);
  }
}
