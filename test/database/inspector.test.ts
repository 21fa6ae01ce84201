import { expect, it } from "vitest";
import { SingleNode } from "../support/single-node.js";
import { createTable } from "../support/tables.js";

it("the table sizes shown to operators match those of DescribeTable, including indexes", async () => {
  const node = new SingleNode();
  await createTable(node, "empty", "id:S");
  await createTable(node, "chat", "id:S n:N", {
    globalIndexes: ["by_author author:S - ALL"],
    localIndexes: ["local author:S ALL"],
  });
  for (let i = 0; i < 20; i++)
    await node.run("PutItem", {
      TableName: "chat",
      Item: { id: { S: `${i}` }, n: { N: "1" }, author: { S: "ada" } },
    });
  await node.feed();
  const { Table } = await node.run("DescribeTable", { TableName: "chat" });
  const indexes: number[] = [...Table.GlobalSecondaryIndexes, ...Table.LocalSecondaryIndexes].map(
    (one) => one.IndexSizeBytes,
  );
  expect(indexes).not.toContain(0);
  expect([...(await node.database.inspector.sizes()).values()]).toEqual([
    { count: 0, bytes: 0 },
    { count: 20, bytes: Table.TableSizeBytes + indexes[0] + indexes[1] },
  ]);
});

it.each([
  ["N", "07.50", { N: "7.5" }, "seven"],
  ["B", "AAE=", { B: "AAE=" }, "not base64!"],
  ["S", "7", { S: "7" }, ""],
])(
  "the admin lookup of a key's partition returns the partition that GetItem actually reads (key type %s)",
  async (type, text, value, wrong) => {
    const node = new SingleNode({ partitionCount: 64 });
    await createTable(node, "things", `id:${type}`);
    const { inspector } = node.database;
    await node.run("GetItem", { TableName: "things", Key: { id: value } });
    const partition = inspector.traffic.accesses.indexOf(1);
    expect(inspector.locate("things", text)).toMatchObject({ key: { name: "id", value }, partition });
    expect(inspector.locate("things", value)).toEqual(inspector.locate("things", text));
    expect(() => inspector.locate("things", wrong)).toThrow(`the partition key of things is id, which is`);
  },
);
