/**
 * Tests backfills over large items. A partition loads every item listed in a backfill command, and client writes have
 * to wait until it is done.
 */
import { beforeEach, describe, expect, it } from "vitest";
import { Backfill } from "../../../../database/jobs/indexes/backfill.js";
import { decodeCommand } from "../../../../database/commands/write-command.js";
import { derivedDataOf } from "../../../../database/tables/derived-data.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const ITEMS = 30;
const ATTRIBUTES = [
  { AttributeName: "pk", AttributeType: "S" },
  { AttributeName: "color", AttributeType: "S" },
];

describe("backfilling an index from large items", () => {
  let node: SingleNode;
  let isFull = false;
  /** Number of items in each backfill command. */
  let named: number[];
  const pauses: number[] = [];

  /** Backfills the table's only partition, giving up at the tenth pause. */
  async function fill(projection: string): Promise<void> {
    await node.run("UpdateTable", {
      TableName: "Things",
      AttributeDefinitions: ATTRIBUTES,
      GlobalSecondaryIndexUpdates: [
        {
          Create: {
            IndexName: "byColor",
            KeySchema: [{ AttributeName: "color", KeyType: "HASH" }],
            Projection: { ProjectionType: projection },
          },
        },
      ],
    });
    await node.adoptDerivedData("Things");
    const table = node.tables.usable("Things");
    const { partitions } = node;
    const write = partitions.write.bind(partitions);
    partitions.write = async (partition, bytes, options) => {
      const command = decodeCommand(bytes);
      if (command.kind === "backfill") named.push(command.items.length);
      return await write(partition, bytes, options);
    };
    await new Backfill({
      tableId: table.id,
      derivedId: derivedDataOf(table).globalIndexes[0]!.id,
      isWanted: () => pauses.length < 10,
      step: (work) => work(),
      pause: (delayMs) => {
        pauses.push(delayMs);
        return Promise.resolve();
      },
    }).run(0, partitions);
  }

  beforeEach(async () => {
    named = [];
    pauses.length = 0;
    isFull = false;
    node = new SingleNode({ partitionCount: 1 });
    node.feeding.fullness = () => (isFull ? 1 : 0);
    await createTable(node, "Things", "pk:S");
    const text = { S: "x".repeat(300_000) };
    for (let i = 0; i < ITEMS; i++)
      await node.run("PutItem", {
        TableName: "Things",
        Item: { pk: { S: `id${i}` }, color: { S: "red" }, text },
      });
  });

  it.each(["ALL", "KEYS_ONLY"])(
    "works in small batches, so that each item is read about twice at most (projection %s)",
    async (projection) => {
      await fill(projection);
      expect(named.reduce((sum, count) => sum + count)).toBeLessThanOrEqual(2 * ITEMS + 4);
      expect(Math.max(...named)).toBeLessThanOrEqual(4);
    },
  );

  it("waits while a disk is almost full (S31)", async () => {
    node.fullNodeOf = () => "b";
    await fill("ALL");
    expect(pauses).toHaveLength(10);
  });

  it("retries with one item at a time, and backs off, while the queue of index updates is full", async () => {
    isFull = true;
    await fill("ALL");
    expect(named.slice(1)).toEqual(Array(9).fill(1));
    expect(pauses.at(-1)).toBe(5_000);
  });
});
