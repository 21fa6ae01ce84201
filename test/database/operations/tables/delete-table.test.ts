import { beforeEach, describe, expect, it } from "vitest";
import { throttled } from "../../../../core/errors.js";
import { encodeCommand } from "../../../../database/commands/write-command.js";
import { decodeWriteResult } from "../../../../database/commands/write-result.js";
import { NO_CLAUSES } from "../../../../database/commands/clauses.js";
import { RecordKind } from "../../../../core/record-kind.js";
import { itemKey, tableIdOfItemKey } from "../../../../database/records/record-key.js";
import { storedItem } from "../../../../database/records/stored-item.js";
import { addressOfKey } from "../../../../database/tables/table-key.js";
import { runFor } from "../../../support/run-clock.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

describe("DeleteTable", () => {
  let node: SingleNode;
  const TableName = "Things";

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, TableName, "pk:S sk:S", { localIndexes: ["by-name name:S ALL"] });
    await createTable(node, "Others", "pk:S sk:S");
    for (let i = 0; i < 50; i++) {
      const Item = { pk: { S: `id-${i}` }, sk: { S: "x" }, name: { S: "n" } };
      await node.run("PutItem", { TableName, Item });
      await node.run("PutItem", { TableName: "Others", Item });
    }
  });

  /** Counts the table's item and local index rows across all partitions. */
  async function rowsOf(tableId: number): Promise<number> {
    let count = 0;
    for (const p of node.partitions.map.all) {
      const rows = await node.partitions.rows(p);
      count += rows.filter(
        ({ key }) => key[0]! < 0x10 && Buffer.from(key).readUInt32BE(1) === tableId,
      ).length;
    }
    return count;
  }

  function refuseWrites(): void {
    node.partitions.intercept = (kind) => {
      if (kind === "write") throw throttled("everything");
    };
  }

  /** Lets another node take over the unfinished work. */
  async function takeOver(): Promise<void> {
    node.partitions.intercept = undefined;
    node.database.start();
    node.clock.advance(60_000);
    // A sweep yields to clients, and stopping ends it.
    await runFor(node.clock, 10_000);
    await node.database.stop();
  }

  const status = async () => (await node.run("DescribeTable", { TableName })).Table.TableStatus;
  const locks = () => node.partitions.localPartitions().flatMap((replica) => replica.view.locks());

  it("reports DELETING, then removes the table and all its rows, and leaves other tables' rows alone", async () => {
    const { id } = node.tables.usable(TableName);
    const other = node.tables.usable("Others").id;
    expect(await rowsOf(id)).toBe(150);
    const { TableDescription } = await node.run("DeleteTable", { TableName });
    expect(TableDescription).toMatchObject({ TableName, TableStatus: "DELETING" });
    expect(TableDescription).not.toHaveProperty("WarmThroughput");
    const put = { TableName, Item: { pk: { S: "late" }, sk: { S: "x" } } };
    expect((await node.error("PutItem", put)).code).toBe("ResourceNotFoundException");
    await node.database.stop();
    expect(await rowsOf(id)).toBe(0);
    expect(await rowsOf(other)).toBe(50);
    expect([locks(), node.tables.deleted()]).toEqual([[], []]);
    expect((await node.error("DescribeTable", { TableName })).code).toBe("ResourceNotFoundException");
    expect((await node.run("ListTables", {})).TableNames).toEqual(["Others"]);
  });

  it("leaves no old data in a new table of the same name", async () => {
    await node.run("DeleteTable", { TableName });
    await createTable(node, TableName, "pk:S sk:S");
    expect((await node.run("Scan", { TableName })).Count).toBe(0);
  });

  it("lets the table's name be reused before the old rows are deleted, and never serves those rows", async () => {
    const table = node.tables.usable(TableName);
    const record = node.group.get(`table/${TableName}`)!;
    // The sweep starts with a read, and closing a table needs none.
    node.partitions.intercept = (kind) => {
      if (kind === "read") throw throttled("everything");
    };
    await node.run("DeleteTable", { TableName });
    await node.database.stop();
    node.partitions.intercept = undefined;
    expect((await node.run("ListTables", {})).TableNames).toEqual(["Others"]);

    // Put the old definition back, as a node with a stale catalog has it.
    const version = await node.group.compareAndSet([{ ...record, expectedVersion: 0 }]);
    const Key = { pk: { S: "id-1" }, sk: { S: "x" } };
    for (const [operation, input] of [
      ["GetItem", { TableName, Key }],
      ["GetItem", { TableName, Key, ConsistentRead: true }],
      ["Scan", { TableName }],
      ["TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }],
    ] as const)
      expect((await node.error(operation, input)).code, operation).toBe("ResourceNotFoundException");
    await node.group.compareAndSet([{ key: record.key, expectedVersion: version! }]);

    await createTable(node, TableName, "pk:S sk:S");
    await node.run("PutItem", { TableName, Item: Key });
    expect(await rowsOf(table.id)).toBe(150 + locks().length);
    await takeOver();
    expect([await rowsOf(table.id), locks(), node.tables.deleted()]).toEqual([0, [], []]);
    expect((await node.run("Scan", { TableName })).Items).toEqual([Key]);
  });

  it("blocks reuse of the name while partitions are unavailable, as they might still accept the old table's writes", async () => {
    const { id } = node.tables.usable(TableName);
    refuseWrites();
    await node.run("DeleteTable", { TableName });
    await expect(createTable(node, TableName, "pk:S")).rejects.toMatchObject({
      code: "ResourceInUseException",
    });
    await node.database.stop();
    expect(await status()).toBe("DELETING");
    await takeOver();
    await createTable(node, TableName, "pk:S");
    expect([await status(), await rowsOf(id)]).toEqual(["ACTIVE", 0]);
    expect((await node.run("Scan", { TableName })).Count).toBe(0);
  });

  it("that was interrupted is completed by a later CreateTable for the same name", async () => {
    refuseWrites();
    await node.run("DeleteTable", { TableName });
    await node.database.stop();
    node.partitions.intercept = undefined;
    await createTable(node, TableName, "pk:S");
    expect(await status()).toBe("ACTIVE");
  });

  it("leaves an end marker after all item rows in storage, so that later scans stop there instead of stepping over tombstones", async () => {
    await node.run("DeleteTable", { TableName });
    await node.database.stop();
    const items = (await node.partitions.rows(0)).filter(({ key }) => key[0] === RecordKind.item);
    expect(tableIdOfItemKey(items.at(-1)!.key)).toBe(0xffff_ffff);
  });

  it("refuses a delayed write to the deleted table, even at a leader whose table catalog is stale", async () => {
    const table = node.tables.usable(TableName);
    const address = addressOfKey(table, { pk: { S: "late" }, sk: { S: "x" } });
    const json = Buffer.from(`{"pk":{"S":"late"},"sk":{"S":"x"}}`);
    const command = encodeCommand({
      kind: "put",
      key: itemKey(address),
      returns: "NONE",
      failsWithItem: false,
      clauses: NO_CLAUSES,
      size: storedItem(0, json).length,
      json,
    });
    const write = async () => {
      const partition = node.partitions.map.of(address.token);
      return decodeWriteResult(await node.partitions.write(partition, command, {}));
    };
    const record = node.group.get(`table/${TableName}`)!;
    await node.run("DeleteTable", { TableName });
    await node.database.stop();
    expect(await write()).toMatchObject({ kind: "refused", code: "ResourceNotFoundException" });
    await node.group.compareAndSet([{ key: `table/${TableName}`, expectedVersion: 0, value: record.value }]);
    expect(await write()).toMatchObject({ kind: "refused", code: "ResourceNotFoundException" });
    expect(await rowsOf(table.id)).toBe(0);
  });

  it("is finished by another node if its coordinator is lost", async () => {
    refuseWrites();
    await node.run("DeleteTable", { TableName });
    await node.database.stop();
    const { Table } = await node.run("DescribeTable", { TableName });
    expect(Table.TableStatus).toBe("DELETING");
    await takeOver();
    expect((await node.error("DescribeTable", { TableName })).code).toBe("ResourceNotFoundException");
  });

  it("refuses a table that has deletion protection or is already being deleted", async () => {
    await node.run("UpdateTable", { TableName, DeletionProtectionEnabled: true });
    expect(await node.error("DeleteTable", { TableName })).toMatchObject({
      code: "ValidationException",
      message: expect.stringContaining("protected against deletion"),
    });
    await node.run("UpdateTable", { TableName, DeletionProtectionEnabled: false });
    refuseWrites();
    await node.run("DeleteTable", { TableName });
    expect(await node.error("DeleteTable", { TableName })).toMatchObject({
      code: "ResourceInUseException",
      message: `Attempt to change a resource which is still in use: Table is being deleted: ${TableName}`,
    });
    await node.database.stop();
  });
});
