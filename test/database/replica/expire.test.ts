/** Tests the command that deletes an expired item, including when the item changed after the command was sent. */
import { beforeEach, describe, expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { encodeCommand } from "../../../database/commands/write-command.js";
import { decodeWriteResult } from "../../../database/commands/write-result.js";
import { itemKey } from "../../../database/records/record-key.js";
import { decodeStreamRecordHead } from "../../../database/records/stream-record.js";
import {
  derivedDataOf,
  withDerivedData,
  FIRST_DERIVED_ID,
  type IndexState,
} from "../../../database/tables/derived-data.js";
import { addressOfItem } from "../../../database/tables/table-key.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Things";
const Key = { pk: { S: "a" } };
const EXPIRY = FIRST_DERIVED_ID;

describe("an item that TTL is about to delete", () => {
  let node: SingleNode;
  let nowSecond: number;
  const put = (second: string) => node.run("PutItem", { TableName, Item: { ...Key, ttl: { N: second } } });
  const isThere = async () => (await node.run("GetItem", { TableName, Key })).Item !== undefined;
  const attach = (state: IndexState) =>
    node.tables.change(TableName, ({ table }) =>
      withDerivedData(table, {
        ...derivedDataOf(table),
        lastId: EXPIRY + 1,
        expiry: { id: EXPIRY, attribute: "ttl", state },
        streams: [{ id: EXPIRY + 1, view: "KEYS_ONLY", createdAtMs: 0 }],
      }),
    );
  const expire = async (second: number, derivedId = EXPIRY) => {
    const address = addressOfItem(node.tables.usable(TableName), Key);
    const command = encodeCommand({ kind: "expire", key: itemKey(address), derivedId, second });
    const partition = node.partitions.map.of(address.token);
    return decodeWriteResult(await node.partitions.write(partition, command, {})).kind;
  };

  beforeEach(async () => {
    node = new SingleNode();
    nowSecond = node.clock.nowMs / 1_000;
    await createTable(node, TableName, "pk:S");
    await attach("active");
  });

  it("has its deletion recorded in the backup change log if the table has continuous backups", async () => {
    await put(`${nowSecond}`);
    await node.tables.change(TableName, ({ table }) =>
      withDerivedData(table, { ...derivedDataOf(table), archive: { id: "a", hasOldItems: false } }),
    );
    await expire(nowSecond);
    const { token } = addressOfItem(node.tables.usable(TableName), Key);
    const partition = node.partitions.map.of(token);
    const { changes } = await node.database.backup.changes.readChanges(partition, {
      from: 0,
      to: nowSecond + 1,
    });
    expect(changes).toMatchObject([{ token, second: nowSecond, item: undefined }]);
  });

  it("is deleted with its TTL index row, and the stream attributes the deletion to the service", async () => {
    await put(String(nowSecond - 1));
    expect(await expire(nowSecond - 1)).toBe("written");
    expect(await isThere()).toBe(false);
    const rows = (await Promise.all(Array.from({ length: 8 }, (_, id) => node.partitions.rows(id)))).flat();
    expect(rows.filter(({ key }) => key[0] === RecordKind.expiry)).toEqual([]);
    const heads = rows
      .filter(({ key }) => key[0] === RecordKind.stream)
      .map(({ value }) => decodeStreamRecordHead(value));
    expect(heads.map(({ byService }) => byService)).toEqual([false, true]);
  });

  it("is deleted even if its expiry time has a fraction of a second", async () => {
    await put(`${nowSecond - 1}.75`);
    expect(await expire(nowSecond - 1)).toBe("written");
  });

  it("is kept if a write has extended its expiry time in the meantime (X15)", async () => {
    await put(String(nowSecond + 60));
    expect(await expire(nowSecond - 1)).toBe("conditionFailed");
    expect(await isThere()).toBe(true);
  });

  it("is kept until the cluster's clock reaches its expiry time (X16)", async () => {
    await put(String(nowSecond + 1));
    expect(await expire(nowSecond + 1)).toBe("refused");
    node.clock.nowMs += 1_000;
    expect(await expire(nowSecond + 1)).toBe("written");
  });

  it("is kept if the table's TTL was disabled or reconfigured in the meantime", async () => {
    await put(String(nowSecond - 1));
    expect(await expire(nowSecond - 1, EXPIRY + 2)).toBe("conditionFailed");
    await attach("closing");
    expect(await expire(nowSecond - 1)).toBe("conditionFailed");
    expect(await isThere()).toBe(true);
  });

  it("is deleted only once if the delete command is sent twice", async () => {
    await put(String(nowSecond - 1));
    await expire(nowSecond - 1);
    expect(await expire(nowSecond - 1)).toBe("conditionFailed");
  });
});
