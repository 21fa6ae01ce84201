/**
 * Tests what happens when the system group loses its newest log entries after partitions have already adopted the
 * changes in them.
 */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { jsonOfRow } from "../../../database/sealing/sealed-item.js";
import { derivedDataOf } from "../../../database/tables/derived-data.js";
import { skipLostNumbers } from "../../../database/tables/lost-numbers.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const PARTITIONS = 4;
const TABLE_KEY = "table/Things";

describe("after the table catalog was rolled back, losing recent changes such as a new index", () => {
  let node: SingleNode;
  let time: ReturnType<typeof setInterval>;
  const put = (id: number) =>
    node.run("PutItem", {
      TableName: "Things",
      Item: { pk: { S: `id${id}` }, color: { S: `color${id}` }, size: { S: `size${id}` } },
    });
  const createIndex = (attribute: string) =>
    node.run("UpdateTable", {
      TableName: "Things",
      AttributeDefinitions: [
        { AttributeName: "pk", AttributeType: "S" },
        { AttributeName: attribute, AttributeType: "S" },
      ],
      GlobalSecondaryIndexUpdates: [
        {
          Create: {
            IndexName: `by-${attribute}`,
            KeySchema: [{ AttributeName: attribute, KeyType: "HASH" }],
            Projection: { ProjectionType: "KEYS_ONLY" },
          },
        },
      ],
    });
  const table = () => node.tables.usable("Things");
  const untilActive = () =>
    expect.poll(() => derivedDataOf(table()).globalIndexes.map(({ state }) => state)).toEqual(["active"]);

  beforeEach(async () => {
    node = new SingleNode({ partitionCount: PARTITIONS });
    await createTable(node, "Things", "pk:S");
    node.database.start();
    time = setInterval(() => node.clock.advance(100), 1);
    for (let i = 0; i < 10; i++) await put(i);
    const { value } = node.group.get(TABLE_KEY)!;
    await createIndex("color");
    await untilActive();
    await node.group.compareAndSet([
      { key: TABLE_KEY, expectedVersion: node.group.get(TABLE_KEY)!.version, value },
    ]);
    await node.group.compareAndSet(skipLostNumbers(node.group));
  });
  afterEach(async () => {
    await node.database.stop();
    clearInterval(time);
  });

  it("the table accepts writes again, and its partitions switch to the catalog's current definition", async () => {
    await put(11);
    await expect.poll(() => derivedDataOf(table()).adopted).toBe(derivedDataOf(table()).revision);
  });

  it("another new index is backfilled without any rows of the lost index", async () => {
    await createIndex("size");
    await untilActive();
    const { id } = derivedDataOf(table()).globalIndexes[0]!;
    const all = await Promise.all(
      Array.from({ length: PARTITIONS }, (_, partition) => node.partitions.rows(partition)),
    );
    const rows = all.flat().filter(({ key }) => key[0] === RecordKind.globalIndex && key[6] === id);
    expect(rows).toHaveLength(10);
    for (const { key, value } of rows)
      expect(Buffer.from(jsonOfRow(node.tables, key, value)).toString()).toContain("size");
  });

  it("a new table does not reuse an id that may have been assigned before the rollback", async () => {
    const lost = table().id + 1;
    await createTable(node, "Others", "pk:S");
    expect(node.tables.usable("Others").id).toBeGreaterThan(lost);
  });
});
