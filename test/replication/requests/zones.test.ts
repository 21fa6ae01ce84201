// Counts the reads that one node forwards to other zones, in a simulated cluster of six whole nodes in three zones.
import { beforeEach, describe, expect, it } from "vitest";
import { throttled } from "../../../core/errors.js";
import type { AttemptResult } from "../../../replication/partition/request.js";
import { replyOf } from "../../../replication/requests/forwarding.js";
import { SimulatedCluster } from "../../simulator/cluster.js";
import type { SimulatedNode } from "../../simulator/node.js";
import { World } from "../../simulator/world/world.js";
import { tableRequest } from "../../support/tables.js";

const TableName = "Items";
const keyOf = (i: number) => ({ pk: { S: `key-${i}` } });

describe("eventual reads at a node without a replica", () => {
  let cluster: SimulatedCluster;
  let sender: SimulatedNode;
  /** The other node in the sender's zone. */
  let near: SimulatedNode;

  beforeEach(async () => {
    cluster = new SimulatedCluster(new World(1), { nodeCount: 6, partitionCount: 8 });
    cluster.nodes.forEach((node, i) => (node.zone = `zone-${i % 3}`));
    [sender, near] = [cluster.nodes[0]!, cluster.nodes[3]!];
    await cluster.start();
    await cluster.world.within(20_000, cluster.createTable(tableRequest(TableName, "pk:S")));
  });

  /** Starts a request every 10 ms for 2 seconds. */
  async function read(
    operation = "GetItem",
    inputOf = (i: number): object => ({ TableName, Key: keyOf(i) }),
  ) {
    const { world, network } = cluster;
    const counts = { inZone: 0, crossZone: 0, failed: 0 };
    network.tap = (from, to, message) => {
      if (from === sender.nodeId && message.kind === "forward" && message.consistency === "eventual")
        counts[to === near.nodeId ? "inZone" : "crossZone"]++;
    };
    const reads = Array.from({ length: 200 }, async (_, i) => {
      await world.sleep(10 * i);
      if ((await sender.send(operation, inputOf(i))).end !== "ok") counts.failed++;
    });
    await world.within(20_000, Promise.all(reads));
    return counts;
  }

  async function expectInZone(...request: Parameters<typeof read>): Promise<void> {
    const { inZone, ...others } = await read(...request);
    expect(others).toEqual({ crossZone: 0, failed: 0 });
    expect(inZone).toBeGreaterThan(50);
  }

  /** Delays the near node's replies to forwarded requests, and may replace them. */
  function disturb(delayMs: number, result?: AttemptResult): void {
    cluster.network.intercept = ({ from, to, message }) => {
      if (from !== near.nodeId || message.kind !== "forwardReply") return false;
      const reply = result === undefined ? message : replyOf(message, result);
      cluster.network.deliverLater({ from, to, message: reply }, delayMs);
      return true;
    };
  }

  it("stay in the zone", async () => {
    await expectInZone();
    await expectInZone("Scan", () => ({ TableName }));
    await expectInZone("BatchGetItem", (i) => ({
      RequestItems: { [TableName]: { Keys: [keyOf(i), keyOf(i + 1)] } },
    }));
    await expectInZone("Query", (i) => ({
      TableName,
      KeyConditionExpression: "pk = :pk",
      ExpressionAttributeValues: { ":pk": keyOf(i).pk },
    }));
  });

  it("go to other zones while the zone's replica is down", async () => {
    near.crash({ powerCut: false });
    const { crossZone, failed } = await read();
    expect(crossZone).toBeGreaterThan(50);
    expect(failed).toBe(0);
  });

  it.each<[string, number, AttemptResult?]>([
    ["slow", 400],
    ["silent", 3_000],
    ["behind", 1, { kind: "elsewhere", hint: undefined }],
    ["overloaded", 1, { kind: "refused", error: throttled("replies") }],
  ])("use all zones while the zone's replica is %s, and then return", async (...[, delayMs, result]) => {
    disturb(delayMs, result);
    const { inZone, crossZone, failed } = await read();
    expect(crossZone).toBeGreaterThan(inZone);
    expect(failed).toBe(result?.kind === "refused" ? inZone : 0);
    cluster.network.intercept = undefined;
    await cluster.world.run(cluster.world.nowMs + 2_500);
    await expectInZone();
  });
});
