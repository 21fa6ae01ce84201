/** Tests the derived data that writes produce: stream records, expiry rows and global index rows. */
import { beforeEach, describe, expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { decodeStreamRecordHead } from "../../../database/records/stream-record.js";
import { jsonOfRow } from "../../../database/sealing/sealed-item.js";
import { FIRST_DERIVED_ID, type DerivedData } from "../../../database/tables/derived-data.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const DERIVED: DerivedData = {
  revision: 2,
  lastId: FIRST_DERIVED_ID + 2,
  globalIndexes: [
    {
      id: FIRST_DERIVED_ID,
      name: "byColor",
      state: "active",
      partition: [
        { name: "color", type: "S" },
        { name: "size", type: "N" },
      ],
      sort: [{ name: "day", type: "S" }],
      projection: "KEYS_ONLY",
      included: [],
      throughput: { readUnits: 0, writeUnits: 0 },
    },
  ],
  streams: [{ id: FIRST_DERIVED_ID + 1, view: "NEW_AND_OLD_IMAGES", createdAtMs: 0 }],
  expiry: { id: FIRST_DERIVED_ID + 2, attribute: "ttl", state: "active" },
};

describe("the index rows and stream records derived from a write", () => {
  let node: SingleNode;
  const put = (Item: object) => node.run("PutItem", { TableName: "Things", Item });
  const rowsOf = async (kind: number) => {
    const all = await Promise.all(Array.from({ length: 8 }, (_, id) => node.partitions.rows(id)));
    return all.flat().filter(({ key }) => key[0] === kind);
  };
  const thing = (more: object) => ({ pk: { S: "a" }, ...more });

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, "Things", "pk:S");
    await node.tables.change("Things", ({ table }) => ({ ...table, derived: DERIVED }));
  });

  it("include a global index row only while the item has all of the index's key attributes", async () => {
    const keys = { color: { S: "red" }, size: { N: "1" }, day: { S: "monday" } };
    await put(thing({ ...keys, more: { S: "x" } }));
    await node.feed();
    const rows = await rowsOf(RecordKind.globalIndex);
    expect(
      rows.map(({ key, value }) => JSON.parse(Buffer.from(jsonOfRow(node.tables, key, value)).toString())),
    ).toEqual([thing(keys)]);
    await put(thing({ color: { S: "red" }, day: { S: "monday" } }));
    await node.feed();
    expect(await rowsOf(RecordKind.globalIndex)).toEqual([]);
    expect(await rowsOf(RecordKind.outbox)).toEqual([]);
  });

  it("include a stream record if the item changed, but not if its attributes were only reordered", async () => {
    await put(thing({ a: { N: "1" }, b: { N: "2" } }));
    await put(thing({ b: { N: "2" }, a: { N: "1" } }));
    await node.run("DeleteItem", { TableName: "Things", Key: thing({}) });
    const heads = (await rowsOf(RecordKind.stream))
      .filter(({ key }) => key.at(-1) === 0)
      .map(({ value }) => decodeStreamRecordHead(value));
    expect(heads.map(({ hadOld, hasNew }) => [hadOld, hasNew])).toEqual([
      [false, true],
      [true, false],
    ]);
  });

  it("include one TTL index row per item, which is removed when the TTL attribute stops being a number", async () => {
    await put(thing({ ttl: { N: "1800000000" } }));
    await put(thing({ ttl: { N: "1900000000" } }));
    expect(await rowsOf(RecordKind.expiry)).toHaveLength(1);
    await put(thing({ ttl: { S: "never" } }));
    expect(await rowsOf(RecordKind.expiry)).toEqual([]);
  });

  it("include no TTL index row until the partition has applied the table's new TTL setting", async () => {
    await createTable(node, "Others", "pk:S");
    const other = (more: object) => node.run("PutItem", { TableName: "Others", Item: thing(more) });
    await other({ ttl: { N: "1" } });
    await node.tables.change("Others", ({ table }) => ({ ...table, derived: DERIVED }));
    await other({ ttl: { N: "2" } });
    expect(await rowsOf(RecordKind.expiry)).toEqual([]);
  });
});
