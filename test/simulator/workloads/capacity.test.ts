import { expect, test } from "vitest";
import { tableRequest } from "../../support/tables.js";
import { startCluster } from "../cluster.js";

test.each([1, 3])(
  "a table with 100 write capacity units admits 100 writes a second when they are sent through %i of 3 nodes",
  async (used) => {
    const cluster = await startCluster({ nodeCount: 3, partitionCount: 2 });
    const { world } = cluster;
    const request = { OnDemandThroughput: { MaxWriteRequestUnits: 100 } };
    await world.within(15_000, cluster.createTable(tableRequest("Limited", "pk:S", { request })));
    await world.run(world.nowMs + 500);

    const admitted = [0, 0, 0, 0, 0, 0];
    for (let i = 0; i < 250 * admitted.length; i++) {
      const input = { TableName: "Limited", Item: { pk: { S: `k${i}` } } };
      void cluster.nodes[i % used]!.execute("PutItem", input).then(({ end }) => {
        if (end === "ok") admitted[Math.floor(i / 250)]!++;
      });
      await world.run(world.nowMs + 4);
    }
    await world.run(world.nowMs + 500);
    // The first second includes the burst. The next makes up for what the nodes admitted before they shared their usage.
    expect(admitted[0]! + admitted[1]!).toBeGreaterThanOrEqual(280);
    for (const count of admitted.slice(2))
      expect(Math.abs(count - 100), admitted.join()).toBeLessThanOrEqual(10);
  },
);
