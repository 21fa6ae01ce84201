/** When tombstones go, and what keeps deleted items from coming back. */
import { expect, it, vi } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { decodeCommand, encodeCommand } from "../../../database/commands/write-command.js";
import { QUEUE_TOKEN_AT } from "../../../database/records/derived-key.js";
import { statusOf } from "../../../database/tables/table-definition.js";
import { Orders, ORDERS, TOMBSTONE_MS } from "./orders.js";

const COLLECTED_MS = 3 * TOMBSTONE_MS;

/** Resolves to regions that all have the item k. */
async function withItem(replicas: string): Promise<Orders> {
  const orders = await Orders.in(replicas);
  await orders.put("a", "k", "x");
  await orders.pass(2_000);
  return orders;
}

async function withGap(): Promise<Orders> {
  const orders = await withItem("ab");
  orders.regions.backlogBytesMax = 1;
  orders.cut(/./);
  await orders.delete("a", "k");
  await orders.pass(COLLECTED_MS);
  orders.cut();
  return orders;
}

it("refuses a late page and a late command for an item whose tombstone is gone (G9)", async () => {
  const orders = await Orders.in("ab");
  const { partitions } = orders.regions.node("b");
  const writes = vi.spyOn(partitions, "write");
  await orders.put("a", "k", "x");
  await orders.pass(2_000);
  const page = orders.regions.calls.findLast(({ operation }) => operation === "MergeItems")!;
  const command = writes.mock.calls.findLast(([, bytes]) => decodeCommand(bytes).kind === "merge")!;
  await orders.delete("a", "k");
  await orders.pass(COLLECTED_MS);
  expect(await orders.rows("b", RecordKind.version)).toEqual([]);
  await orders.run("b", "MergeItems", page.input);
  await partitions.write(...command);
  expect(await orders.values("ab", "k")).toBe("- -");
});

it("keeps a tombstone until every region has it, and one row for an item however often it changes (G11)", async () => {
  const orders = await withItem("ab");
  for (const pk of "0123") await orders.delete("a", pk);
  await orders.pass(2_000);
  orders.cut(/MergeItems/);
  for (const v of "123") await orders.put("a", "k", v);
  await orders.delete("a", "k");
  await orders.pass(COLLECTED_MS);
  expect(
    (await orders.rows("a", RecordKind.queue)).filter(({ key }) => key.length > QUEUE_TOKEN_AT),
  ).toHaveLength(1);
  orders.cut();
  await orders.pass();
  expect(await orders.values("ab", "k")).toBe("- -");
});

it("does not raise the horizon by one region's clock (G11)", async () => {
  const orders = await withItem("ab");
  await orders.delete("a", "k");
  orders.skew("a", 200_000);
  await orders.pass(COLLECTED_MS);
  expect(orders.table("b").derived.global.shared.horizonMicros).toBeLessThan(
    orders.regions.clock.nowMs * 1_000,
  );
});

it("lets a write from a slow clock win over a tombstone that only another region still has (G1)", async () => {
  const orders = await withItem("ab");
  Object.assign(orders.regions.node("b").database.regions.tuning, { tombstoneMs: 1e9 });
  await orders.delete("a", "k");
  await orders.pass(COLLECTED_MS);
  orders.skew("a", -200_000);
  await orders.put("a", "k", "again");
  await orders.pass();
  expect(await orders.values("ab", "k")).toBe("again again");
});

it("stops replicating after a gap and says so on both sides, until a resync (G12, G13)", async () => {
  const orders = await withGap();
  await orders.put("b", "unsent", "y");
  await orders.pass();
  expect(await orders.rows("a", RecordKind.version)).toEqual([]);
  for (const region of "ab") {
    const [replica] = (await orders.run(region, "DescribeTable")).Table.Replicas;
    expect(replica.ReplicaStatusDescription).toMatch(/^b was away .* in a,/);
    expect(await orders.waits(region)).toBe(false);
  }
  await orders.admin("a", (admin) => admin.resync(ORDERS));
  await orders.pass();
  expect([await orders.values("ab", "k"), await orders.values("ab", "unsent")]).toEqual(["x x", "y y"]);
});

it("lets no region join during a gap (G12, G14)", async () => {
  const orders = await withGap();
  const create = { ReplicaUpdates: [{ Create: { RegionName: "c" } }] };
  await expect(orders.run("a", "UpdateTable", create)).rejects.toThrow("covey global resync");
  await orders.run("b", "UpdateTable", create);
  await orders.pass(15_000);
  expect([statusOf(orders.table("c")), await orders.rows("c", RecordKind.item)]).toEqual(["CREATING", []]);
});

it("gets back from another region what an unsafe recovery has lost, and shows no watermark meanwhile (G8, G13)", async () => {
  const orders = await withItem("ab");
  const node = orders.regions.node("a");
  const watermark = () => orders.regions.admin("a").status()[0]!.replicas[0]!.receivedUntilMs;
  expect(watermark()).toBeDefined();
  for (const partition of node.partitions.map.all) {
    const keys = (await node.partitions.rows(partition)).map(({ key }) => key);
    await node.partitions.write(partition, encodeCommand({ kind: "sweep", keys }), {});
  }
  node.lastRecovery = 1;
  expect([await orders.values("ab", "k"), watermark()]).toEqual(["- x", undefined]);
  await orders.pass();
  expect([await orders.values("ab", "k"), await orders.waits("a")]).toEqual(["x x", true]);
});

it("notes no gap when old items expire during a short outage (G12)", async () => {
  const orders = await Orders.in("ab", { tombstoneMs: 60_000 });
  orders.regions.backlogBytesMax = 1;
  await orders.run("a", "UpdateTimeToLive", {
    TimeToLiveSpecification: { Enabled: true, AttributeName: "due" },
  });
  await orders.put("a", "k", "x", {
    due: { N: String(Math.round(orders.regions.clock.nowMs / 1_000) + 90) },
  });
  await orders.pass(85_000);
  orders.cut(/./);
  await orders.pass(50_000);
  expect(orders.table("a").derived.global).toMatchObject({ gaps: [], collected: { heldBytes: 0 } });
  expect(orders.table("a").derived.global.collected!.bytes).toBeGreaterThan(0);
});
