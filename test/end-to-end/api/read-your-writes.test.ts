/**
 * Goal: an eventual read through a node sees every write that this node has acknowledged (R37). This holds for gets,
 * queries and scans, when idle, under load, and while another node is killed. Tables are usable as soon as they are
 * reported active. The test also prints the lag for reads through other nodes.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { createMessageTable, putByCovey } from "../support/message-table.js";
import { attempt, type RequestOutcome } from "../support/one-attempt.js";
import { useNodes } from "../support/use-nodes.js";
import { PATIENT_CLIENT } from "../support/waiting.js";
import { Writer } from "../support/writer.js";

const TABLE = "messages";
/** Load goes to a separate table, so that a single scan page holds all the items under test. */
const LOAD_TABLE = "load";
const READS = 100;
const KINDS = ["GetItem", "Query", "Scan"] as const;

describe("an eventually consistent read through the node that acknowledged the write", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });
  beforeAll(async () => {
    for (const table of [TABLE, LOAD_TABLE]) await createMessageTable(nodes().http[0]!, table);
  });

  it.each(KINDS)("shows the write when the cluster is idle: %s", async (kind) => {
    for (const node of [0, 1, 2]) expect(await missed(kind, node, node, READS)).toBe(0);
  });

  it("shows the write under load, and while another node is killed and comes back", async () => {
    const client = new CoveyClient({ endpoints: [nodes().grpc[1]!], ...PATIENT_CLIENT });
    const load = new Writer(Array.from({ length: 16 }, () => putByCovey(client, LOAD_TABLE)));
    await load.more(200);
    const reading = Promise.all(KINDS.map((kind) => missed(kind, 1, 1, READS)));
    await nodes().kill(0);
    await load.more(200);
    await nodes().restart(0);
    expect(await reading).toEqual([0, 0, 0]);
    await load.stop();
    client.close();
  });

  it("shows a CoveyClient all of its own writes, whichever nodes it talks to", async () => {
    const client = new CoveyClient({ endpoints: nodes().grpc });
    const misses = { getItem: 0, scan: 0 };
    for (let i = 1; i <= READS; i++) {
      const ids = [0, 1, 2].map((n) => `session ${(i + n) % 30}`);
      const requests = ids.map((id) => ({ putRequest: { item: { id, value: i } } }));
      await client.batchWriteItem({ requestItems: { [TABLE]: requests } });
      for (const id of ids) {
        const { item } = await client.getItem({ tableName: TABLE, key: { id } });
        if (item?.["value"] !== i) misses.getItem++;
      }
      const { items = [] } = await client.scan({ tableName: TABLE });
      if (items.filter(({ value }) => value === i).length < ids.length) misses.scan++;
    }
    client.close();
    expect(misses).toEqual({ getItem: 0, scan: 0 });
  });

  it("has a control case: the same read through a different node may miss the write, but does so less than 25% of the time", async () => {
    const misses = await missed("GetItem", 0, 2, READS);
    console.log(
      `${misses} of ${READS} eventual reads through another node missed the write just before them`,
    );
    expect(misses).toBeLessThan(READS / 4);
  });

  /** Returns how many of `count` reads at `reader` missed the write that `writer` had just acknowledged. */
  async function missed(
    kind: (typeof KINDS)[number],
    writer: number,
    reader: number,
    count: number,
  ): Promise<number> {
    let misses = 0;
    for (let i = 1; i <= count; i++) {
      const id = { S: `${kind} ${writer} ${i % 20}` };
      const item = { id, value: { N: String(i) } };
      const put = await attempt(nodes().http[writer]!, "PutItem", { TableName: TABLE, Item: item });
      if (put.kind !== "ok") continue;
      const found = await attempt(nodes().http[reader]!, kind, inputOf(kind, id));
      if (found.kind === "ok" && !shows(found, item.value.N)) misses++;
    }
    return misses;
  }
});

function inputOf(kind: (typeof KINDS)[number], id: { readonly S: string }): object {
  const values = { ExpressionAttributeValues: { ":id": id } };
  if (kind === "GetItem") return { TableName: TABLE, Key: { id } };
  if (kind === "Query") return { TableName: TABLE, KeyConditionExpression: "id = :id", ...values };
  return { TableName: TABLE, FilterExpression: "id = :id", ...values };
}

function shows({ response }: Extract<RequestOutcome, { kind: "ok" }>, value: string): boolean {
  const items = response.Items ?? (response.Item === undefined ? [] : [response.Item]);
  return items.some((item) => item.value?.N === value);
}
