import { Registry } from "prom-client";
import { beforeEach, describe, expect, it } from "vitest";
import { TableMetrics } from "../../../node/metrics/table-metrics.js";
import { SingleNode } from "../../support/single-node.js";
import { tableRequest } from "../../support/tables.js";

const HOUR_MS = 3_600_000;

describe("metrics by table", () => {
  let nowMs = 0;
  let registry: Registry;
  let metrics: TableMetrics;

  beforeEach(() => {
    nowMs = 0;
    registry = new Registry();
    metrics = new TableMetrics(registry, () => nowMs);
  });

  /** Returns a metric's values, keyed by labels. */
  async function stats(name: string): Promise<Record<string, number>> {
    const lines = (await registry.metrics()).split("\n").filter((line) => line.startsWith(`${name}{`));
    return Object.fromEntries(
      lines.map((line) => [line.slice(name.length, line.lastIndexOf(" ")), Number(line.split(" ").at(-1))]),
    );
  }

  it("count requests, errors and consumed capacity units, but only for tables that exist", async () => {
    const node = new SingleNode({ meter: metrics });
    await node.run("CreateTable", tableRequest("chat", "id:S"));
    const large = "x".repeat(2_000);
    const put = (table: string, more: object = {}) =>
      node.run("PutItem", { TableName: table, Item: { id: { S: "a" }, text: { S: large } }, ...more });
    await put("chat");
    await put("arn:aws:dynamodb:us-east-1:000000000000:table/chat");
    await expect(put("chat", { ConditionExpression: "attribute_not_exists(id)" })).rejects.toThrow();
    await expect(put("missing")).rejects.toThrow();
    await node.run("GetItem", { TableName: "chat", Key: { id: { S: "a" } }, ConsistentRead: true });
    await node.run("BatchGetItem", { RequestItems: { chat: { Keys: [{ id: { S: "a" } }] } } });

    expect(await stats("covey_table_request_duration_seconds_count")).toEqual({
      '{table="chat",operation="CreateTable"}': 1,
      '{table="chat",operation="PutItem"}': 3,
      '{table="chat",operation="GetItem"}': 1,
      '{table="chat",operation="BatchGetItem"}': 1,
    });
    expect(await stats("covey_table_request_errors_total")).toEqual({
      '{table="chat",operation="PutItem",code="ConditionalCheckFailedException"}': 1,
    });
    // The put whose condition failed pays for the existing item.
    expect(await stats("covey_consumed_write_units_total")).toEqual({ '{table="chat"}': 6 });
    expect(await stats("covey_consumed_read_units_total")).toEqual({ '{table="chat"}': 1.5 });
  });

  it("combine tables beyond the first 100 into one series, until an hour of idleness frees a slot", async () => {
    for (let i = 0; i < 150; i++) metrics.consumed(`table-${i}`, "write", 1);
    const before = await stats("covey_consumed_write_units_total");
    expect(Object.keys(before)).toHaveLength(101);
    expect(before['{table="(other)"}']).toBe(50);

    nowMs = HOUR_MS + 1;
    metrics.consumed("table-0", "write", 1);
    await registry.metrics();
    metrics.consumed("table-149", "write", 1);
    const after = await stats("covey_consumed_write_units_total");
    expect(after['{table="table-0"}']).toBe(2);
    expect(after['{table="table-149"}']).toBe(1);
  });
});
