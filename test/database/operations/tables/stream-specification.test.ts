/** Tests stream settings in CreateTable, UpdateTable and DescribeTable. */
import { beforeEach, describe, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable, tableRequest } from "../../../support/tables.js";

const IMAGES = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };
const OFF = { StreamEnabled: false };
const ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/Things/stream/";

describe("StreamSpecification", () => {
  let node: SingleNode;
  const update = (StreamSpecification: object, TableName = "Things") =>
    node.run("UpdateTable", { TableName, StreamSpecification });
  const described = async () => (await node.run("DescribeTable", { TableName: "Things" })).Table;

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, "Things", "pk:S", { request: { StreamSpecification: IMAGES } });
    await createTable(node, "Plain", "pk:S");
  });

  it("creates a stream along with the table", async () => {
    const LatestStreamLabel = "2026-11-22T00:00:00.000";
    const stream = {
      StreamSpecification: IMAGES,
      LatestStreamLabel,
      LatestStreamArn: ARN + LatestStreamLabel,
    };
    expect(await described()).toMatchObject(stream);
    expect(node.tables.usable("Things").derived).toMatchObject({ revision: 1, lastId: 16 });
  });

  it("creates no stream for a new table if StreamEnabled is false", async () => {
    await createTable(node, "Off", "pk:S", { request: { StreamSpecification: OFF } });
    expect(node.tables.usable("Off").derived).toBeUndefined();
    const { Table } = await node.run("DescribeTable", { TableName: "Off" });
    expect(Object.keys(Table).filter((name) => name.includes("Stream"))).toEqual([]);
  });

  it("keeps a disabled stream as LatestStreamArn until a new stream is enabled", async () => {
    const before = await described();
    const { TableDescription: off } = await update(OFF);
    expect(off.StreamSpecification).toBeUndefined();
    expect(off.LatestStreamArn).toBe(before.LatestStreamArn);
    const { TableDescription: on } = await update({ StreamEnabled: true, StreamViewType: "KEYS_ONLY" });
    expect(on.StreamSpecification).toEqual({ StreamEnabled: true, StreamViewType: "KEYS_ONLY" });
    expect(on.LatestStreamLabel > before.LatestStreamLabel).toBe(true);
    const { derived, revision } = node.tables.usable("Things");
    expect(derived).toMatchObject({ revision, lastId: 17 });
    expect(derived!.streams.map(({ id }) => id)).toEqual([16, 17]);
  });

  it("can be changed together with the billing mode in one UpdateTable", async () => {
    await node.run("UpdateTable", {
      TableName: "Things",
      StreamSpecification: OFF,
      BillingMode: "PROVISIONED",
      ProvisionedThroughput: { ReadCapacityUnits: 3, WriteCapacityUnits: 3 },
    });
    const { derived, billingMode } = node.tables.usable("Things");
    expect(billingMode).toBe("PROVISIONED");
    expect(derived!.streams[0]!.disabledAtMs).toBeDefined();
  });

  it("is refused with LimitExceededException after a table's stream was enabled and disabled 50 times", async () => {
    await update(OFF);
    for (let i = 1; i < 50; i++) {
      await update(IMAGES);
      await update(OFF);
    }
    const error = await node.error("UpdateTable", { TableName: "Things", StreamSpecification: IMAGES });
    expect(error.code).toBe("LimitExceededException");
  });

  const INVALID = "One or more parameter values were invalid: ";
  const refused: [string, string, object, string][] = [
    [
      "enabling an enabled stream",
      "Things",
      IMAGES,
      "Table already has an enabled stream: TableName: Things",
    ],
    [
      "disabling a stream that does not exist",
      "Plain",
      OFF,
      "Table has no stream to disable: TableName: Plain",
    ],
    [
      "enabling a stream without a StreamViewType",
      "Plain",
      { StreamEnabled: true },
      `${INVALID}If stream is being enabled then UpdateViewType is required`,
    ],
    [
      "a StreamViewType when disabling a stream",
      "Things",
      { StreamEnabled: false, StreamViewType: "KEYS_ONLY" },
      `${INVALID}If stream is being disabled, then UpdateViewType must not be specified`,
    ],
  ];
  for (const [what, TableName, StreamSpecification, message] of refused) {
    it(`is refused by UpdateTable if invalid: ${what}`, async () => {
      const error = await node.error("UpdateTable", { TableName, StreamSpecification });
      expect(error).toMatchObject({ code: "ValidationException", message });
    });
  }

  const neverCreated: [string, object, string][] = [
    [
      "a stream but no StreamViewType",
      { StreamEnabled: true },
      `${INVALID}Table is being created with a stream enabled, UpdateViewType is required`,
    ],
    [
      "a StreamViewType but no enabled stream",
      { StreamEnabled: false, StreamViewType: "KEYS_ONLY" },
      `${INVALID}Table is being created with a stream disabled, UpdateViewType should not be specified`,
    ],
  ];
  for (const [what, StreamSpecification, message] of neverCreated) {
    it(`is refused by CreateTable if invalid: ${what}`, async () => {
      const request = tableRequest("Others", "pk:S", { request: { StreamSpecification } });
      expect(await node.error("CreateTable", request)).toMatchObject({
        code: "ValidationException",
        message,
      });
    });
  }
});
