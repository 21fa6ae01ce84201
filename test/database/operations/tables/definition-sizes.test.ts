/** Limits on what clients can store in the system group (W13). */
import { expect, it } from "vitest";
import { encodeTable, TABLE_PREFIX } from "../../../../database/tables/table-record.js";
import { GROUP_BYTES_MAX, TENANT_BYTES_MAX } from "../../../../replication/system-group/system-group.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable, tableRequest } from "../../../support/tables.js";

const TableName = "Things";
const LONG_NAME = `a${"\udc00".repeat(100_000)}`;

it("the length limit on projected attribute names counts a lone surrogate or a surrogate pair as one character", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  const projecting = (name: string) =>
    tableRequest(TableName, "p:S", { globalIndexes: [`index g:S - ${name}`] });
  expect(await node.error("CreateTable", projecting(LONG_NAME.slice(0, 256)))).toMatchObject({
    code: "ValidationException",
    message: expect.stringContaining("less than or equal to 255"),
  });
  await node.run("CreateTable", projecting("😀".repeat(255)));
});

it("a table with an overlong projected attribute name, which release 0.1.0 allowed, can be described and deleted", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  await createTable(node, TableName, "p:S s:S", { localIndexes: ["index l:S x"] });
  const { table, version } = node.tables.described(TableName);
  const value = encodeTable({
    ...table,
    localIndexes: [{ ...table.localIndexes[0]!, included: [LONG_NAME] }],
  });
  await node.group.compareAndSet([{ key: TABLE_PREFIX + TableName, expectedVersion: version, value }]);
  expect(node.group.bytes).toBeGreaterThan(LONG_NAME.length);
  expect(JSON.stringify(await node.run("DescribeTable", { TableName })).length).toBeLessThan(5_000);
  await node.run("DeleteTable", { TableName });
  expect(node.group.bytes).toBeLessThan(5_000);
});

it("when the cluster's metadata store is full, new tables, backups and tags are refused, but DeleteTable works", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  await createTable(node, TableName, "p:S", { request: { DeletionProtectionEnabled: true } });
  const ResourceArn = (await node.run("DescribeTable", { TableName })).Table.TableArn;
  node.group.bytes += GROUP_BYTES_MAX;
  for (const [operation, request] of Object.entries({
    CreateTable: tableRequest("More", "p:S"),
    CreateBackup: { TableName, BackupName: "more" },
    TagResource: { ResourceArn, Tags: [{ Key: "a", Value: "b" }] },
    UpdateTable: { TableName, StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" } },
  }))
    expect((await node.error(operation, request)).code).toBe("LimitExceededException");
  await node.run("PutItem", { TableName, Item: { p: { S: "a" } } });
  await node.run("UpdateTable", { TableName, DeletionProtectionEnabled: false });
  await node.run("DeleteTable", { TableName });
});

it("when the cluster's metadata store is nearly full, only the administrator can still create a table", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  node.group.bytes += TENANT_BYTES_MAX;
  const request = tableRequest(TableName, "p:S");
  const tenant = "arn:aws:iam::000000000000:user/app";
  await expect(node.run("CreateTable", request, { tenant })).rejects.toMatchObject({
    code: "LimitExceededException",
  });
  await node.run("CreateTable", request);
});
