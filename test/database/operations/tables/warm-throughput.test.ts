import { beforeEach, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { globalIndex, tableRequest } from "../../../support/tables.js";

const TableName = "Things";
const INDEX = "byColor color:S - ALL";
let node: SingleNode;

const warm = (ReadUnitsPerSecond?: number, WriteUnitsPerSecond?: number) => ({
  WarmThroughput: { ReadUnitsPerSecond, WriteUnitsPerSecond },
});
const provisioned = (ReadCapacityUnits: number, WriteCapacityUnits: number) => ({
  ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits },
});
const PROVISIONED = { BillingMode: "PROVISIONED", ...provisioned(5, 6) };
const onIndex = (change: object) => ({
  GlobalSecondaryIndexUpdates: [{ Update: { IndexName: "byColor", ...change } }],
});

function create(table: object, index: object) {
  return node.run("CreateTable", {
    ...tableRequest(TableName, "p:S", { globalIndexes: [INDEX], request: table }),
    GlobalSecondaryIndexes: [{ ...globalIndex(INDEX).index, ...index }],
  });
}

const update = (change: object) => node.run("UpdateTable", { TableName, ...change });

/** Returns "read/write" for the table and then for each global index. */
async function described(): Promise<string[]> {
  const { Table } = await node.run("DescribeTable", { TableName });
  return [Table, ...Table.GlobalSecondaryIndexes].map(
    ({ WarmThroughput: units }) => `${units.ReadUnitsPerSecond}/${units.WriteUnitsPerSecond}`,
  );
}

beforeEach(() => {
  node = new SingleNode();
});

it("DescribeTable returns the warm throughput that was requested, and defaults for values that were left out", async () => {
  await create(warm(13_000), warm(undefined, 5_000));
  expect(await described()).toEqual(["13000/4000", "12000/5000"]);
  await update(warm(13_000, 4_500));
  await update(onIndex(warm(20_000)));
  expect(await described()).toEqual(["13000/4500", "20000/5000"]);
});

it("UpdateTable stores the WarmThroughput setting of a global index that it adds", async () => {
  await create(warm(13_000), {});
  const add = (throughput: object) =>
    update({
      AttributeDefinitions: [{ AttributeName: "size", AttributeType: "N" }],
      GlobalSecondaryIndexUpdates: [
        { Create: { ...globalIndex("bySize size:N - ALL").index, ...throughput } },
      ],
    });
  await expect(add(warm(1))).rejects.toThrow("for index bySize is lower than initial throughput");
  await add(warm(12_500));
  expect(await described()).toEqual(["13000/4000", "12000/4000", "12500/4000"]);
});

it("warm throughput stays at the highest throughput that the table or index ever had", async () => {
  await create(PROVISIONED, provisioned(1, 2));
  await update({ ...provisioned(50, 1), ...onIndex(provisioned(10, 1)) });
  await update({ ...provisioned(1, 1), ...onIndex(provisioned(1, 1)) });
  expect(await described()).toEqual(["50/6", "10/2"]);
  await update({ BillingMode: "PAY_PER_REQUEST" });
  await update({ ...PROVISIONED, ...onIndex(provisioned(1, 1)) });
  expect(await described()).toEqual(["12000/4000", "12000/4000"]);
});

it("UpdateTable refuses to decrease warm throughput, and applies no part of the request", async () => {
  await create(warm(13_000), warm(14_000, 5_000));
  await expect(update(warm(12_999))).rejects.toThrow(
    "Requested ReadUnitsPerSecond for WarmThroughput for table is lower than current WarmThroughput, decreasing WarmThroughput is not supported",
  );
  await expect(update({ ...warm(15_000), ...onIndex(warm(14_000, 4_999)) })).rejects.toThrow(
    "Requested WriteUnitsPerSecond for WarmThroughput for index byColor is lower than current",
  );
  expect(await described()).toEqual(["13000/4000", "14000/5000"]);
});

it.each([
  [warm(11_999), {}, "ReadUnitsPerSecond for WarmThroughput for table is lower than initial throughput"],
  [{}, warm(12_000, -1), "WriteUnitsPerSecond for WarmThroughput for index byColor is lower than initial"],
  [
    { ...PROVISIONED, ...warm(5, 5) },
    provisioned(1, 1),
    "table is lower than WriteCapacityUnits of Provisioned",
  ],
  [PROVISIONED, { ...provisioned(3, 3), ...warm(2) }, "index byColor is lower than ReadCapacityUnits of"],
  [warm(2e12), {}, "for ReadUnitsPerSecond is out of bounds"],
])(
  "CreateTable refuses warm throughput that is out of range: table %j, index %j",
  async (table, index, message) => {
    await expect(create(table, index)).rejects.toThrow(message);
    expect((await node.run("ListTables", {})).TableNames).toEqual([]);
  },
);

it.each([
  [{}, {}, [undefined, undefined]],
  [warm(12_000, 4_000), {}, ["UPDATING", undefined]],
  [{}, warm(13_000), [undefined, "UPDATING"]],
])(
  "the response to CreateTable has only the warm throughput that was requested: table %j, index %j",
  async (table, index, expected) => {
    const { TableDescription: created } = await create(table, index);
    const statuses = (one: typeof created) =>
      [one, ...one.GlobalSecondaryIndexes].map(({ WarmThroughput }) => WarmThroughput?.Status);
    expect(statuses(created)).toEqual(expected);
    expect(created.BillingModeSummary).toEqual({ BillingMode: "PAY_PER_REQUEST" });
    expect(statuses((await update(onIndex(warm(20_000)))).TableDescription)).toEqual(["ACTIVE", "UPDATING"]);
    expect(statuses((await node.run("DescribeTable", { TableName })).Table)).toEqual(["ACTIVE", "ACTIVE"]);
  },
);
