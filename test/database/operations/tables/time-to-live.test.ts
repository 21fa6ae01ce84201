/** Tests UpdateTimeToLive and DescribeTimeToLive in each state of a table's TTL index. */
import { beforeEach, describe, expect, it } from "vitest";
import { derivedDataOf, withDerivedData, type IndexState } from "../../../../database/tables/derived-data.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const TableName = "Things";

describe("a table's TTL setting", () => {
  let node: SingleNode;
  const specified = (Enabled: boolean, AttributeName = "ttl") => ({
    TableName,
    TimeToLiveSpecification: { Enabled, AttributeName },
  });
  const update = (Enabled: boolean, AttributeName?: string) =>
    node.run("UpdateTimeToLive", specified(Enabled, AttributeName));
  const refusal = async (Enabled: boolean, AttributeName?: string) => {
    const { code, message } = await node.error("UpdateTimeToLive", specified(Enabled, AttributeName));
    expect(code).toBe("ValidationException");
    return message;
  };
  const description = async () => (await node.run("DescribeTimeToLive", { TableName })).TimeToLiveDescription;
  /** Simulates the background task that advances the state once all partitions have caught up. */
  const reach = (state: IndexState | "gone") =>
    node.tables.change(TableName, ({ table }) => {
      const { expiry, ...others } = derivedDataOf(table);
      const left = state === "gone" ? {} : { expiry: { ...expiry!, state } };
      return { ...table, derived: { ...others, revision: table.revision + 1, ...left } };
    });

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, TableName, "pk:S");
  });

  it("becomes ENABLED immediately, and returns to DISABLED through DISABLING", async () => {
    expect(await description()).toEqual({ TimeToLiveStatus: "DISABLED" });
    expect(await update(true)).toEqual({ TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" } });
    expect(await description()).toEqual({ TimeToLiveStatus: "ENABLED", AttributeName: "ttl" });
    await reach("active");
    expect(await description()).toEqual({ TimeToLiveStatus: "ENABLED", AttributeName: "ttl" });
    expect(await update(false)).toEqual({
      TimeToLiveSpecification: { Enabled: false, AttributeName: "ttl" },
    });
    expect(await description()).toEqual({ TimeToLiveStatus: "DISABLING", AttributeName: "ttl" });
    await reach("gone");
    expect(await description()).toEqual({ TimeToLiveStatus: "DISABLED" });
  });

  it("gets a new internal index id each time it is enabled, so that partitions cannot confuse it with the old one", async () => {
    await update(true);
    const first = derivedDataOf(node.tables.usable(TableName));
    await reach("active");
    await update(false);
    await reach("gone");
    await update(true, "until");
    const table = node.tables.usable(TableName);
    const second = derivedDataOf(table);
    expect(second.expiry).toEqual({ id: first.expiry!.id + 1, attribute: "until", state: "building" });
    expect(second.lastId).toBe(second.expiry!.id);
    expect(second.revision).toBe(table.revision);
  });

  it("cannot be enabled when it is already enabled, or disabled when it is already disabled", async () => {
    expect(await refusal(false)).toBe("TimeToLive is already disabled");
    await update(true);
    await reach("active");
    expect(await refusal(true)).toBe("TimeToLive is already enabled");
  });

  it("cannot switch to another attribute while it is enabled", async () => {
    await update(true);
    await reach("active");
    const message = "TimeToLive is active on a different AttributeName: current AttributeName is ttl";
    expect(await refusal(true, "other")).toBe(message);
    expect(await refusal(false, "other")).toBe(message);
    expect(await description()).toEqual({ TimeToLiveStatus: "ENABLED", AttributeName: "ttl" });
  });

  it("can be disabled while existing items are still being indexed, but not enabled while it is being disabled", async () => {
    const message = "Time to live has been modified multiple times within a fixed interval";
    await update(true);
    expect(await refusal(true)).toBe("TimeToLive is already enabled");
    await update(false);
    expect(await refusal(true)).toBe(message);
  });

  it("cannot be enabled once the table has used up its 65,520 internal ids for indexes, streams and TTL", async () => {
    await node.tables.change(TableName, ({ table }) =>
      withDerivedData(table, { ...derivedDataOf(table), lastId: 0xffff }),
    );
    expect((await node.error("UpdateTimeToLive", specified(true))).code).toBe("LimitExceededException");
  });

  it("cannot be updated if the table does not exist or is being deleted", async () => {
    const missing = { ...specified(true), TableName: "Missing" };
    expect(await node.error("UpdateTimeToLive", missing)).toMatchObject({
      code: "ResourceNotFoundException",
      message: "Requested resource not found: Table: Missing not found",
    });
    await node.tables.change(TableName, ({ table }) => ({ ...table, deletedAtMs: 1 }));
    expect((await node.error("UpdateTimeToLive", specified(true))).code).toBe("ResourceInUseException");
  });

  it.each([
    [{}, "The parameter 'TableName' is required but was not present in the request"],
    [
      { TableName },
      "Value null at 'timeToLiveSpecification' failed to satisfy constraint: Member must not be null",
    ],
    [
      { TableName, TimeToLiveSpecification: {} },
      "2 validation errors detected: Value null at 'timeToLiveSpecification.enabled' failed to satisfy constraint: " +
        "Member must not be null; Value null at 'timeToLiveSpecification.attributeName' failed to satisfy " +
        "constraint: Member must not be null",
    ],
    [specified(true, ""), "Member must have length greater than or equal to 1"],
    [specified(true, "a".repeat(256)), "Member must have length less than or equal to 255"],
  ])(
    "is not updated by an invalid request, and the error says what is wrong (case %#)",
    async (input, message) => {
      const error = await node.error("UpdateTimeToLive", input);
      expect(error.code).toBe("ValidationException");
      expect(error.message).toContain(message);
    },
  );

  it.each([
    { TableName: 1 },
    { TableName, TimeToLiveSpecification: "on" },
    { TableName, TimeToLiveSpecification: { Enabled: "yes", AttributeName: "ttl" } },
    { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: 5 } },
  ])("is not updated by a request with parameters of the wrong JSON type: %j", async (input) => {
    expect((await node.error("UpdateTimeToLive", input)).code).toBe("SerializationException");
  });
});
