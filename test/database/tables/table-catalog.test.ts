import { setImmediate as turn } from "node:timers/promises";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { throttled } from "../../../core/errors.js";
import { addStream, derivedDataOf, withDerivedData } from "../../../database/tables/derived-data.js";
import { TableCatalog } from "../../../database/tables/table-catalog.js";
import { unclosedTable } from "../../../database/tables/table-definition.js";
import { TableCloser } from "../../../database/jobs/table-closer.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

describe("the table catalog", () => {
  const NAMES = Array.from({ length: 100 }, (_, i) => `table-${i}`);
  let node: SingleNode;

  beforeEach(() => {
    node = new SingleNode();
  });

  it("creates 100 tables concurrently and gives each a unique id", async () => {
    await Promise.all(NAMES.map((name) => createTable(node, name, "id:S")));
    const ids = NAMES.map((name) => node.tables.usable(name).id);
    expect(new Set(ids).size).toBe(100);
    expect(node.tables.hasIssued(Math.max(...ids))).toBe(true);
    expect(node.tables.hasIssued(Math.max(...ids) + 1)).toBe(false);
  });

  it("keeps a table's id when the table is updated, and does not reuse the id of a deleted table", async () => {
    await createTable(node, "abc", "id:S");
    const { id } = node.tables.usable("abc");
    await node.run("UpdateTable", { TableName: "abc", DeletionProtectionEnabled: true });
    expect(node.tables.usable("abc").id).toBe(id);
    await node.run("UpdateTable", { TableName: "abc", DeletionProtectionEnabled: false });
    await node.run("DeleteTable", { TableName: "abc" });
    await node.database.stop();
    await createTable(node, "abc", "id:S");
    expect(node.tables.usable("abc").id).toBe(id + 1);
  });

  it("reloads tables when a snapshot from a peer replaces them, even if their versions look unchanged (R40)", async () => {
    const other = new SingleNode();
    for (const name of ["abc", "def"]) await createTable(node, name, "id:S");
    for (const name of ["def", "abc"]) await createTable(other, name, "key:S");
    let copy = node.group;
    let notify: (keys: readonly string[]) => void = () => undefined;
    const group = Object.create(node.group) as typeof node.group;
    const tables = new TableCatalog(
      Object.defineProperties(group, {
        version: { value: 1 },
        list: { value: (prefix: string) => copy.list(prefix) },
        get: { value: (key: string) => ({ ...copy.get(key), version: 1 }) },
        onChange: { value: (listener: typeof notify) => (notify = listener) },
      }),
    );
    copy = other.group;
    notify(["table/abc", "table/def"]);
    for (const name of ["abc", "def"]) {
      const { id } = other.tables.usable(name);
      expect([tables.usable(name).id, tables.byId(id)?.name]).toEqual([id, name]);
    }
  });

  it("marks a table as needing no index repair after a disaster recovery only if all its indexes and streams are newer than the recovery", async () => {
    let recovery = 0;
    const tables = new TableCatalog(node.group, () => recovery);
    await Promise.all(["old", "plain"].map((name) => createTable(node, name, "id:S")));
    const attach = async (name: string) => {
      const { table } = await tables.change(name, ({ table: now }) =>
        withDerivedData(
          now,
          addStream(derivedDataOf(now), "KEYS_ONLY", { changedBy: now.revision + 1, nowMs: 1 }),
        ),
      );
      return derivedDataOf(table).repaired;
    };
    expect(await attach("old")).toBeUndefined();
    recovery = 7;
    expect(await attach("old")).toBeUndefined();
    expect(await attach("plain")).toBe(7);
    const indexed = tables.usable("plain");
    const derived = { ...derivedDataOf(indexed), repaired: 0 };
    await tables.create({ ...indexed, name: "new", derived });
    expect(derivedDataOf(tables.usable("new")).repaired).toBe(7);
  });

  it("adds only one table when several with the same name are created concurrently", async () => {
    const attempts = await Promise.allSettled([1, 2, 3].map(() => createTable(node, "abc", "id:S")));
    expect(attempts.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected", "rejected"]);
  });

  it("retries removing a deleted table's record if a concurrent change to that record gets in first", async () => {
    await createTable(node, "abc", "id:S");
    const { table } = await node.tables.change("abc", (old) => ({ ...old.table, deletedAtMs: 1 }));
    const { value, version } = node.group.get("table/abc")!;
    const compareAndSet = node.group.compareAndSet.bind(node.group);
    const writes = vi.spyOn(node.group, "compareAndSet").mockImplementationOnce(async (changes) => {
      await compareAndSet([{ key: "table/abc", expectedVersion: version, value }]);
      return await compareAndSet(changes);
    });
    await node.tables.release(unclosedTable(table)!, { hasRows: false });
    expect(writes).toHaveBeenCalledTimes(2);
    expect(node.tables.all()).toEqual([]);
  });

  it("does not treat a table as deleted if its id has been allocated but its record has not arrived yet", async () => {
    await createTable(node, "abc", "id:S");
    const { id } = node.tables.usable("abc");
    node.group.version = 0;
    expect(new TableCatalog(node.group).hasIssued(id)).toBe(false);
  });

  it("marks 100 concurrently deleted tables as deleted with a single write per partition", async () => {
    const closer = new TableCloser(node.partitions);
    let writes = 0;
    node.partitions.intercept = () => writes++;
    const found = await Promise.all(NAMES.map((_, i) => closer.close(i)));
    expect(found).toEqual(NAMES.map(() => []));
    expect(writes).toBe(node.partitions.map.all.length);
    // Closing the table again reports all partitions, because its rows may not have been deleted yet.
    expect(await closer.close(7)).toHaveLength(node.partitions.map.all.length);
  });

  it("retries within seconds if deleting the rows of a deleted table fails", async () => {
    await createTable(node, "abc", "id:S");
    node.database.start();
    let isRefusing = true;
    const refused = new Promise<void>((resolve) => {
      node.partitions.intercept = () => {
        if (!isRefusing) return;
        resolve();
        throw throttled("everything");
      };
    });
    await node.run("DeleteTable", { TableName: "abc" });
    await refused;
    isRefusing = false;
    // Give the retry up to 10 s. After 15 s, the periodic check for abandoned sweeps would delete the rows instead.
    for (let second = 0; second < 10 && node.tables.all().length > 0; second++) {
      await turn();
      node.clock.advance(1_000);
    }
    await node.database.stop();
    expect(node.tables.all()).toEqual([]);
  });
});
