/** Tests the overhead of encryption at rest. */
import { expect, it, vi } from "vitest";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Things";
const Key = { pk: { S: "a" } };

it("a write is refused if its encrypted index rows would not fit in one message between nodes", async () => {
  const put = async (encryptAtRest: boolean, character: string) => {
    const node = new SingleNode({ partitionCount: 1, encryptAtRest });
    const globalIndexes = Array.from({ length: 14 }, (_, i) => `index${i} color:S - ALL`);
    await createTable(node, TableName, "pk:S", { globalIndexes });
    const Item = { ...Key, color: { S: "red" }, text: { S: character.repeat(400_000) } };
    return await node.run("PutItem", { TableName, Item });
  };
  // Each character takes six bytes of JSON. The rows total 36 MB, unless they can share the item's bytes, as
  // unencrypted rows do.
  await expect(put(true, "\u0001")).rejects.toThrow("more than 24 MB");
  expect([await put(false, "\u0001"), await put(true, "x")]).toEqual([{}, {}]);
});

it("a Scan with Select = COUNT decrypts no item, and UpdateItem does not decrypt the partition key", async () => {
  const node = new SingleNode({ partitionCount: 1, cacheBytes: 0 });
  await createTable(node, TableName, "pk:S");
  await node.run("PutItem", { TableName, Item: Key });
  const keyring = node.tables.usable(TableName).keyring!;
  const [open, openLookup] = [vi.spyOn(keyring, "open"), vi.spyOn(keyring, "openLookup")];
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 1 });
  await node.run("UpdateItem", { TableName, Key, UpdateExpression: "SET twin = pk" });
  expect([open.mock.calls.length, openLookup.mock.calls.length]).toEqual([1, 0]);
});
