/** Table changes are complete when their responses come (F7). All times are virtual. */
import { beforeEach, describe, expect, it } from "vitest";
import { SYSTEM_PARTITION } from "../../../../core/ids.js";
import { globalIndex, tableRequest } from "../../../support/tables.js";
import { startCluster } from "../../cluster.js";
import type { Attempt, SimulatedNode } from "../../node.js";
import type { World } from "../../world/world.js";

const TableName = "Things";
/** Shorter than every timer and poll interval that a change could wait for. */
const QUICK_MS = 100;

let world: World;
let n1: SimulatedNode, n2: SimulatedNode, n3: SimulatedNode;
/** Duration of the last request. */
let tookMs: number;

/** Resolves to the response, or to the error's code. */
async function send(
  node: SimulatedNode,
  operation: string,
  input: object,
  attempt?: Attempt,
): Promise<unknown> {
  const beganMs = world.nowMs;
  const { response, error } = await world.within(
    20_000,
    node.send(operation, { TableName, ...input }, attempt),
  );
  tookMs = world.nowMs - beganMs;
  return response ?? error?.code;
}

/** Makes a change through n1, which must respond quickly and successfully. */
async function change(operation: string, input: object): Promise<unknown> {
  const response = await send(n1, operation, input);
  expect(response).toBeTypeOf("object");
  expect(tookMs, operation).toBeLessThan(QUICK_MS);
  return response;
}

const create = (name = TableName) => change("CreateTable", tableRequest(name, "pk:S"));
const described = () => send(n2, "DescribeTable", {});
const put = (name: string, id: string) =>
  send(n1, "PutItem", { TableName: name, Item: { pk: { S: id }, color: { S: "red" } } });
const ADD_INDEX = {
  AttributeDefinitions: [{ AttributeName: "color", AttributeType: "S" }],
  GlobalSecondaryIndexUpdates: [{ Create: globalIndex("byColor color:S - ALL").index }],
};

beforeEach(async () => {
  const cluster = await startCluster({ nodeCount: 3, partitionCount: 4 });
  ({ world } = cluster);
  [n1, n2, n3] = cluster.nodes as [SimulatedNode, SimulatedNode, SimulatedNode];
});

describe("right after a table change returns in a healthy cluster, a request through another node", () => {
  it("finds a new table ACTIVE, and a deleted one gone", async () => {
    expect(await create()).toMatchObject({ TableDescription: { TableStatus: "CREATING" } });
    for (const node of [n2, n3]) expect(node.tables.byName(TableName)).toBeDefined();
    expect(await described()).toMatchObject({ Table: { TableStatus: "ACTIVE" } });
    await put(TableName, "a");
    expect(await change("DeleteTable", {})).toMatchObject({ TableDescription: { TableStatus: "DELETING" } });
    expect(await described()).toBe("ResourceNotFoundException");
  });

  it("finds a new GSI ACTIVE and a deleted one gone, even while another table has pending GSI updates", async () => {
    await change("CreateTable", tableRequest("Busy", "pk:S", { globalIndexes: ["byColor color:S - ALL"] }));
    await create();
    await put("Busy", "a");
    expect(await change("UpdateTable", ADD_INDEX)).toMatchObject({
      TableDescription: { TableStatus: "UPDATING", GlobalSecondaryIndexes: [{ IndexStatus: "CREATING" }] },
    });
    expect(await described()).toMatchObject({
      Table: { TableStatus: "ACTIVE", GlobalSecondaryIndexes: [{ IndexStatus: "ACTIVE" }] },
    });
    await change("UpdateTable", { GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: "byColor" } }] });
    expect(await described()).not.toHaveProperty("Table.GlobalSecondaryIndexes");
  });

  it("finds a new GSI on a small table ACTIVE and fully backfilled", async () => {
    await create();
    for (let i = 0; i < 30; i++) await put(TableName, `${i}`);
    await change("UpdateTable", ADD_INDEX);
    expect(await described()).toMatchObject({
      Table: { GlobalSecondaryIndexes: [{ IndexStatus: "ACTIVE" }] },
    });
    expect(await send(n2, "Scan", { IndexName: "byColor" })).toMatchObject({ Count: 30 });
  });

  it("finds time to live already ENABLED or DISABLED, so that it can be switched again at once", async () => {
    await create();
    await put(TableName, "a");
    for (const Enabled of [true, false, true]) {
      await change("UpdateTimeToLive", { TimeToLiveSpecification: { Enabled, AttributeName: "ttl" } });
      expect(await send(n2, "DescribeTimeToLive", {})).toMatchObject({
        TimeToLiveDescription: { TimeToLiveStatus: Enabled ? "ENABLED" : "DISABLED" },
      });
    }
  });

  it("finds a stream that was just enabled ENABLED, and one that was just disabled DISABLED", async () => {
    await create();
    for (const [StreamSpecification, StreamStatus] of [
      [{ StreamEnabled: true, StreamViewType: "KEYS_ONLY" }, "ENABLED"],
      [{ StreamEnabled: false }, "DISABLED"],
    ] as const) {
      const response = await change("UpdateTable", { StreamSpecification });
      const { LatestStreamArn } = (response as { TableDescription: { LatestStreamArn: string } })
        .TableDescription;
      expect(await send(n2, "DescribeStream", { StreamArn: LatestStreamArn })).toMatchObject({
        StreamDescription: { StreamStatus },
      });
    }
  });
});

describe("CreateTable and DeleteTable with a node that does not respond", () => {
  it("wait for a frozen node on the first call only, until it has recovered and freezes again", async () => {
    await create("First");
    for (const name of ["Second", "Third"]) {
      n3.clock.pauseUntil(world.nowMs + 1_000);
      expect(await send(n1, "CreateTable", tableRequest(name, "pk:S"))).toBeTypeOf("object");
      expect(tookMs).toBeGreaterThan(QUICK_MS);
      await create(`${name}-again`);
      await world.run(world.nowMs + 2_000);
    }
  });

  it("do not wait for a node that is down", async () => {
    await create("First");
    n3.crash({ powerCut: false });
    await world.run(world.nowMs + 2_000);
    await create();
    await change("DeleteTable", {});
  });

  it("stop waiting for a frozen node in time to respond before the request's deadline", async () => {
    await create("First");
    // No change can be made in time if the frozen node leads the system group.
    const frozen = n3.driver.replicaOf(SYSTEM_PARTITION)!.consensus.isLeading ? n2 : n3;
    frozen.clock.pauseUntil(world.nowMs + 1_000);
    const context = { timeoutMs: 200 };
    expect(await send(n1, "CreateTable", tableRequest(TableName, "pk:S"), context)).toBeTypeOf("object");
    expect(tookMs).toBeLessThan(200);
  });
});
