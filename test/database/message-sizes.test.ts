/**
 * Commands, results and log entries must fit in a peer message, even for the largest valid input. `SingleNode` throws
 * if one does not.
 */
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { ITEM_BYTES_MAX } from "../../core/items/item-size.js";
import { RecordKind } from "../../core/record-kind.js";
import { Backfill } from "../../database/jobs/indexes/backfill.js";
import { IndexCheck } from "../../database/jobs/indexes/index-check.js";
import { itemKey } from "../../database/records/record-key.js";
import { derivedDataOf, withDerivedData } from "../../database/tables/derived-data.js";
import { addressOfKey } from "../../database/tables/table-key.js";
import { SingleNode } from "../support/single-node.js";
import { createTable } from "../support/tables.js";
import { holdBeforeDecision } from "./operations/transactions/accounts.js";

const TableName = "Large";
const STREAM = { StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" } };
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const keyOf = (sk: number, pk = "p") => ({ pk: { S: pk }, sk: { N: `${sk}` } });
/** A string of control characters that takes 2.4 MB as JSON. */
const controls = (character = "\u0001") => ({ S: character.repeat(ITEM_BYTES_MAX - 100) });
/** Each number counts as 3 bytes in DynamoDB but takes 135 bytes of JSON. */
const numbers = (length: number) => ({ L: Array.from({ length }, () => ({ N: "1E125" })) });
const indexes = (count: number): string[] => range(count).map((i) => `index${i} pk:S sk:N ALL`);

async function start(
  options: ConstructorParameters<typeof SingleNode>[0] = {},
  table: Parameters<typeof createTable>[3] = {},
): Promise<SingleNode> {
  const node = new SingleNode({ partitionCount: 1, encryptAtRest: false, ...options });
  await createTable(node, TableName, "pk:S sk:N", table);
  return node;
}

async function putAll(node: SingleNode, count: number, value: object): Promise<void> {
  for (const sk of range(count)) await node.run("PutItem", { TableName, Item: { ...keyOf(sk), value } });
}

/** Runs the real feed until the global indexes have these row counts. */
async function expectIndexCounts(node: SingleNode, counts: readonly number[]): Promise<void> {
  node.feedRunner.start();
  onTestFinished(() => node.feedRunner.stop());
  const indexed = async (): Promise<number[]> => {
    node.clock.advance(10_000);
    const { Table } = await node.run("DescribeTable", { TableName });
    return Table.GlobalSecondaryIndexes.map(({ ItemCount }: { ItemCount: number }) => ItemCount);
  };
  await expect.poll(indexed, { timeout: 20_000 }).toEqual(counts);
}

/** Adds active indexes that project everything, and a stream, without a backfill. */
async function attach(node: SingleNode, indexCount: number): Promise<void> {
  await node.tables.change(TableName, ({ table }) => {
    const old = derivedDataOf(table);
    const globalIndexes = range(indexCount).map((i) => ({
      id: old.lastId + 1 + i,
      name: `index${i}`,
      partition: [table.key.partition],
      sort: [],
      projection: "ALL" as const,
      included: [],
      state: "active" as const,
      throughput: { readUnits: 0, writeUnits: 0 },
    }));
    const lastId = old.lastId + indexCount + 1;
    const streams = [{ id: lastId, view: "NEW_AND_OLD_IMAGES" as const, createdAtMs: 0 }];
    return withDerivedData(table, { ...old, lastId, globalIndexes, streams });
  });
  await node.adoptDerivedData(TableName);
}

describe("a write of one very large item", () => {
  it("reaches 20 global indexes that each have a copy of the item", async () => {
    const node = await start({}, { globalIndexes: indexes(20) });
    await putAll(node, 1, controls());
    await expectIndexCounts(node, Array(20).fill(1));
  });

  it("succeeds for a 400 KB list of empty strings, whose JSON is many times larger", async () => {
    const node = await start({ encryptAtRest: true });
    await putAll(node, 1, { L: Array(ITEM_BYTES_MAX - 100).fill({ S: "" }) });
  });

  it("is refused if long numbers make the item's JSON larger than 4 MB", async () => {
    const node = await start();
    const value = numbers(130_000);
    const update = { UpdateExpression: "SET v = :v", ExpressionAttributeValues: { ":v": value } };
    const refusal = { code: "ValidationException", message: expect.stringContaining("more than 4 MB") };
    expect(await node.error("PutItem", { TableName, Item: { ...keyOf(0), value } })).toMatchObject(refusal);
    expect(
      await node.error("UpdateItem", { TableName, Key: keyOf(0), ...update, ReturnValues: "ALL_NEW" }),
    ).toMatchObject(refusal);
  });

  it("succeeds with three index copies, a stream record and ALL_OLD, and can be read from the stream", async () => {
    const node = await start({ encryptAtRest: true }, { globalIndexes: indexes(3), request: STREAM });
    const Item = { ...keyOf(0), value: numbers(31_000) };
    await node.run("PutItem", { TableName, Item });
    await node.run("PutItem", { TableName, Item: { ...Item, more: { S: "" } }, ReturnValues: "ALL_OLD" });
    const StreamArn = (await node.run("DescribeTable", { TableName })).Table.LatestStreamArn;
    const { ShardId } = (await node.run("DescribeStream", { StreamArn })).StreamDescription.Shards[0];
    let { ShardIterator } = await node.run("GetShardIterator", {
      StreamArn,
      ShardId,
      ShardIteratorType: "TRIM_HORIZON",
    });
    for (const eventName of ["INSERT", "MODIFY"]) {
      const page = await node.run("GetRecords", { ShardIterator });
      expect(page.Records.map((record: { eventName: string }) => record.eventName)).toEqual([eventName]);
      ShardIterator = page.NextShardIterator;
    }
  });
});

describe("reading many large items", () => {
  const batch = (node: SingleNode, Keys: readonly object[]) =>
    node.run("BatchGetItem", { RequestItems: { [TableName]: { Keys, ConsistentRead: true } } });

  it("BatchGetItem returns 16 MB from one partition, and the remaining keys as unprocessed", async () => {
    const node = await start();
    await putAll(node, 100, { S: "x".repeat(390_000) });
    const { Responses, UnprocessedKeys } = await batch(
      node,
      range(100).map((sk) => keyOf(sk)),
    );
    expect(Responses[TableName]).toHaveLength(43);
    expect(UnprocessedKeys[TableName].Keys).toEqual(range(57).map((i) => keyOf(43 + i)));
  });

  it("BatchGetItem returns the keys beyond its size limit as unprocessed even if a transaction locks an item", async () => {
    const node = await start({ partitionCount: 8 });
    await putAll(node, 14, controls());
    const TransactItems = ["p", ..."abcdef"].map((pk) => ({ Delete: { TableName, Key: keyOf(1, pk) } }));
    const finish = await holdBeforeDecision({ node }, () =>
      node.run("TransactWriteItems", { TransactItems }),
    );
    const { Responses, UnprocessedKeys } = await batch(
      node,
      range(14).map((sk) => keyOf(sk)),
    );
    expect(Responses[TableName].map(({ sk }: { sk: { N: string } }) => Number(sk.N))).toEqual(range(7));
    expect(UnprocessedKeys[TableName].Keys).toEqual(range(7).map((i) => keyOf(7 + i)));
    await finish();
  });

  it("Scan ends a page early if the items' JSON is much larger than their DynamoDB size", async () => {
    const node = await start();
    await putAll(node, 9, numbers(30_000));
    const scan = { TableName, ConsistentRead: true };
    const first = await node.run("Scan", scan);
    const second = await node.run("Scan", {
      ...scan,
      Select: "COUNT",
      ExclusiveStartKey: first.LastEvaluatedKey,
    });
    expect([first.Count, second.Count]).toEqual([5, 4]);
  });

  it("TransactGetItems over 4 MB is refused without transferring the items", async () => {
    const node = await start();
    await putAll(node, 11, controls());
    const read = vi.spyOn(node.partitions, "read");
    const TransactItems = range(11).map((sk) => ({ Get: { TableName, Key: keyOf(sk) } }));
    expect((await node.error("TransactGetItems", { TransactItems })).message).toContain("ValidationError");
    for (const { value } of read.mock.settledResults) expect(value.length).toBeLessThan(100);
  });

  it("an index backfill and the index consistency check both complete with correct results", async () => {
    const node = await start();
    await putAll(node, 14, controls());
    await attach(node, 1);
    const table = node.tables.usable(TableName);
    const index = derivedDataOf(table).globalIndexes[0]!;
    const { partitions } = node;
    const keys = range(14).map((sk) => itemKey(addressOfKey(table, keyOf(sk))));
    const check = new IndexCheck(partitions, table, index);
    expect(await check.itemsWithWrongRow(keys)).toHaveLength(14);
    const pause = (): Promise<void> => Promise.resolve();
    await new Backfill({
      tableId: table.id,
      derivedId: index.id,
      isWanted: () => true,
      step: (work) => work(),
      pause,
    }).run(0, partitions);
    await expectIndexCounts(node, [14]);
    expect(await check.itemsWithWrongRow(keys)).toEqual([]);
  });
});

describe("a large transaction whose table gains 20 indexes and a stream between prepare and commit", () => {
  const small = [..."abcdef"].map((pk) => ({ Put: { TableName, Item: keyOf(0, pk) } }));
  const large = range(2).map((sk) => ({ Put: { TableName, Item: { ...keyOf(sk), value: controls() } } }));
  const rowCount = async (node: SingleNode, kind: number): Promise<number> => {
    const rows = await Promise.all(range(8).map((partition) => node.partitions.rows(partition)));
    return rows.flat().filter(({ key }) => key[0] === kind).length;
  };

  async function run(
    TransactItems: readonly object[],
  ): Promise<{ node: SingleNode; outcome: Promise<unknown> }> {
    const node = await start({ partitionCount: 8, encryptAtRest: true });
    const finish = await holdBeforeDecision({ node }, () =>
      node.run("TransactWriteItems", { TransactItems }),
    );
    await attach(node, 20);
    return { node, outcome: finish() };
  }

  it("is applied in several log entries if it no longer fits in one", async () => {
    const { node, outcome } = await run([...small, ...large]);
    await outcome;
    expect(await rowCount(node, RecordKind.lock)).toBe(0);
    // Each stream record is stored as two rows.
    expect(await rowCount(node, RecordKind.stream)).toBe(2 * 8);
    await expectIndexCounts(node, Array(20).fill(8));
  });

  it("is canceled if the log entry that commits it would be too large", async () => {
    const { node, outcome } = await run([...large, ...small]);
    await expect(outcome).rejects.toThrow("ValidationError");
    for (const kind of [RecordKind.lock, RecordKind.item, RecordKind.outbox, RecordKind.stream])
      expect(await rowCount(node, kind)).toBe(0);
  });
});

it("a transaction near the size limit still succeeds when backups also log its old and new items", async () => {
  const node = await start({ partitionCount: 1, encryptAtRest: true }, { globalIndexes: indexes(2) });
  const transact = (character: string) =>
    node.run("TransactWriteItems", {
      TransactItems: range(2).map((sk) => ({
        Put: { TableName, Item: { ...keyOf(sk), value: controls(character) } },
      })),
    });
  await transact("\u0001");
  await node.tables.change(TableName, ({ table }) =>
    withDerivedData(table, { ...derivedDataOf(table), archive: { id: "a", hasOldItems: true } }),
  );
  // The items and index rows take 14 MB, which is just within the limit. The change rows add 10 MB.
  await transact("\u0002");
  const rows = await node.partitions.rows(0);
  expect(rows.filter(({ key }) => key[0] === RecordKind.change)).toHaveLength(4);
});
