/**
 * Tests writes that are retried after an index was created between the attempts. Only the partition knows whether the
 * first attempt took effect (R11).
 */
import { beforeEach, describe, expect, it } from "vitest";
import { addGlobalIndex, derivedDataOf, withDerivedData } from "../../../../database/tables/derived-data.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const TableName = "Things";
const Key = { pk: { S: "a" } };
/** Each of these writes violates the index's key schema. */
const WRITES: readonly (readonly [string, object])[] = [
  ["PutItem", { TableName, Item: { ...Key, color: { N: "1" } } }],
  [
    "BatchWriteItem",
    { RequestItems: { [TableName]: [{ PutRequest: { Item: { ...Key, color: { N: "1" } } } }] } },
  ],
  [
    "UpdateItem",
    { TableName, Key, UpdateExpression: "SET color = :c", ExpressionAttributeValues: { ":c": { N: "1" } } },
  ],
];

describe.each(WRITES)(
  "a write (%s) of an item that is invalid for a newly added global index",
  (operation, input) => {
    let node: SingleNode;
    const addIndex = () =>
      node.tables.change(TableName, ({ table }) =>
        withDerivedData(
          table,
          addGlobalIndex(derivedDataOf(table), {
            name: "byColor",
            state: "active",
            partition: [{ name: "color", type: "S" }],
            sort: [],
            projection: "ALL",
            included: [],
            throughput: { readUnits: 0, writeUnits: 0 },
          }),
        ),
      );

    beforeEach(async () => {
      node = new SingleNode();
      await createTable(node, TableName, "pk:S");
    });

    it("succeeds on retry if its first attempt succeeded before the index was created", async () => {
      const first = await node.run(operation, input, { operationId: "op" });
      await addIndex();
      expect(await node.run(operation, input, { operationId: "op", retry: true })).toEqual(first);
    });

    it.each([{}, { operationId: "op" }, { operationId: "op", retry: true }])(
      "is refused if it was not applied before the index was created (retry options: %o)",
      async (attempt) => {
        await addIndex();
        await expect(node.run(operation, input, attempt)).rejects.toMatchObject({
          code: "ValidationException",
        });
        expect(await node.run("GetItem", { TableName, Key })).toEqual({});
      },
    );
  },
);

it("a retried batch write that is refused after a partial write reports its outcome as unknown", async () => {
  const node = new SingleNode();
  await createTable(node, TableName, "pk:S", { globalIndexes: ["byColor color:S - ALL"] });
  const put = (id: string, color: object) => ({ PutRequest: { Item: { pk: { S: id }, color } } });
  const run = (...writes: object[]) =>
    node.run("BatchWriteItem", { RequestItems: { [TableName]: writes } }, { operationId: "op", retry: true });
  const misfit = put("misfit", { N: "1" });
  await expect(run(misfit)).rejects.toMatchObject({ code: "ValidationException", outcome: "none" });
  await expect(run(put("fits", { S: "red" }), misfit)).rejects.toMatchObject({
    code: "ValidationException",
    outcome: "unknown",
  });
  expect(await node.run("Scan", { TableName })).toMatchObject({ Count: 1 });
});
