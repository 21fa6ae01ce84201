/** Tests which indexes and streams a partition maintains after losing the end of its log. */
import { expect, it } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { statisticsKey } from "../../../database/records/record-key.js";
import { readAttachmentList } from "../../../database/records/table-statistics-record.js";
import { attachmentsOf, withAttachments, FIRST_ATTACHMENT } from "../../../database/tables/attachments.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Things";

it("feeds a stream again with the next write, although it has lost that it adopted it", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  const put = (value: string) =>
    node.run("PutItem", { TableName, Item: { pk: { S: "a" }, v: { S: value } } });
  const streamRows = async () =>
    (await node.partitions.rows(0)).filter(({ key }) => key[0] === RecordKind.stream).length;
  await createTable(node, TableName, "pk:S");
  await put("1");
  const { table } = await node.tables.change(TableName, ({ table: now }) =>
    withAttachments(now, {
      ...attachmentsOf(now),
      lastId: FIRST_ATTACHMENT,
      streams: [{ id: FIRST_ATTACHMENT, view: "KEYS_ONLY", createdAtMs: 0 }],
    }),
  );
  await put("2");
  // The partition has not adopted the stream yet.
  expect(await streamRows()).toBe(0);
  const { revision } = attachmentsOf(table);
  await node.tables.change(TableName, ({ table: now }) => ({
    ...now,
    attachments: { ...attachmentsOf(now), adopted: revision },
  }));
  await put("3");
  expect(await streamRows()).toBe(1);
  const key = Buffer.from(statisticsKey(table.id));
  const record = (await node.partitions.rows(0)).find((row) => key.equals(row.key))?.value;
  expect(readAttachmentList(record)).toEqual({
    revision,
    lastId: FIRST_ATTACHMENT,
    numbers: [FIRST_ATTACHMENT],
  });
});
