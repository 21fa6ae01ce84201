import { beforeEach, describe, expect, it } from "vitest";
import { throttled } from "../../../../core/errors.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

/** Long enough for cached table stats to expire. */
const LATER_MS = 10_000;

describe("DescribeTable", () => {
  let node: SingleNode;

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, "Things", "pk:S sk:N", { localIndexes: ["by-name name:S KEYS_ONLY"] });
  });

  const stats = async () => {
    node.clock.advance(LATER_MS);
    const { Table } = await node.run("DescribeTable", { TableName: "Things" });
    const [index] = Table.LocalSecondaryIndexes;
    return [Table.ItemCount, Table.TableSizeBytes, index.ItemCount, index.IndexSizeBytes];
  };
  const put = (id: string, more: object) =>
    node.run("PutItem", { TableName: "Things", Item: { pk: { S: id }, sk: { N: "1" }, ...more } });

  it("counts items and bytes of the table and its indexes exactly", async () => {
    expect(await stats()).toEqual([0, 0, 0, 0]);
    await put("a", { name: { S: "abc" }, v: { S: "x".repeat(10) } });
    // Bytes of name + value per attribute: pk 2 + 1, sk 2 + 2, name 4 + 3, v 1 + 10.
    expect(await stats()).toEqual([1, 25, 1, 14]);
    await put("b", {});
    expect(await stats()).toEqual([2, 32, 1, 14]);
    await put("a", { v: { S: "y" } });
    expect(await stats()).toEqual([2, 16, 0, 0]);
    await node.run("DeleteItem", { TableName: "Things", Key: { pk: { S: "a" }, sk: { N: "1" } } });
    await node.run("DeleteItem", { TableName: "Things", Key: { pk: { S: "a" }, sk: { N: "1" } } });
    expect(await stats()).toEqual([1, 7, 0, 0]);
  });

  it("includes a write in ItemCount immediately if this node has a replica of every partition", async () => {
    await stats();
    await put("a", {});
    expect((await node.run("DescribeTable", { TableName: "Things" })).Table.ItemCount).toBe(1);
  });

  it("fetches item counts from partitions on other nodes at most every few seconds", async () => {
    node.partitions.localPartition = () => undefined;
    await stats();
    await put("a", {});
    let reads = 0;
    node.partitions.intercept = (kind) => {
      if (kind === "read") reads++;
    };
    const describe = async () => (await node.run("DescribeTable", { TableName: "Things" })).Table.ItemCount;
    expect(await describe()).toBe(0);
    expect(reads).toBe(0);
    node.clock.advance(LATER_MS);
    expect(await Promise.all([describe(), describe()])).toEqual([1, 1]);
    expect(reads).toBe(node.partitions.map.all.length);
  });

  it("succeeds even if one of the table's partitions is unavailable", async () => {
    node.partitions.intercept = (_kind, partition) => {
      if (partition === 1) throw throttled("partition 1");
    };
    expect((await stats())[0]).toBe(0);
  });

  it("refuses a table that does not exist, and names it in the error", async () => {
    expect(await node.error("DescribeTable", { TableName: "Missing" })).toMatchObject({
      code: "ResourceNotFoundException",
      message: "Requested resource not found: Table: Missing not found",
    });
  });
});
