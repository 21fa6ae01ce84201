import { beforeEach, expect, it } from "vitest";
import { TableCatalog } from "../../../database/tables/table-catalog.js";
import { decodeTable } from "../../../database/tables/table-record.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const key = "table/abc";
let node: SingleNode;

beforeEach(async () => {
  node = new SingleNode();
  await createTable(node, "abc", "id:S");
});

/** Rewrites the record, as another release or a bug might. */
function rewrite(members: object): Promise<unknown> {
  const record = node.group.get(key)!;
  const value = Buffer.from(JSON.stringify({ ...decodeTable(record), ...members }));
  return node.group.compareAndSet([{ key, expectedVersion: record.version, value }]);
}

it("a malformed table record in the catalog causes an error that names the record and the invalid field", async () => {
  const problem = /record table\/abc is malformed: key\.partition\.type: /;
  await expect(rewrite({ key: { partition: { name: "id", type: "BOOL" } } })).rejects.toThrow(problem);
  expect(() => new TableCatalog(node.group)).toThrow(problem);
});

it("a table definition that would fail to decode is never committed to the catalog", async () => {
  const { version } = node.group;
  const change = node.tables.change("abc", ({ table }) => ({ ...table, deletedAtMs: NaN }));
  await expect(change).rejects.toThrow(/deletedAtMs/);
  expect(node.group.version).toBe(version);
});

it("changing a table record keeps the fields that a newer release has added", async () => {
  const added = { replicas: ["eu"], throughput: { readUnits: 0, writeUnits: 0, burst: 5 } };
  await rewrite(added);
  await node.run("UpdateTable", { TableName: "abc", DeletionProtectionEnabled: true });
  expect(decodeTable(node.group.get(key)!)).toMatchObject({ ...added, deletionProtection: true });
});
