import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { sessions } from "../../../examples/sessions.js";
import { QUICK_JOBS, useNodes } from "../support/use-nodes.js";

const ITEMS = 200;

describe("TTL expiry", () => {
  const nodes = useNodes({ tuning: QUICK_JOBS, environment: { COVEY_PARTITIONS: "8" } });

  it("works in the example session store, which uses the AWS SDK", async () => {
    await sessions(nodes().http[1]!);
  });

  it("deletes items that were written before it was enabled, although a node is lost", async () => {
    await using client = new CoveyClient({ endpoints: nodes().grpc });
    const tableName = "expired";
    await client.createTable({
      tableName,
      attributeDefinitions: [{ attributeName: "id", attributeType: "N" }],
      keySchema: [{ attributeName: "id", keyType: "HASH" }],
    });
    const nowSecond = Math.floor(Date.now() / 1_000);
    // Only items with an even id are due to expire.
    await Promise.all(
      Array.from({ length: ITEMS }, (_, id) =>
        client.putItem({ tableName, item: { id, until: nowSecond + (id % 2) * 3_600 } }),
      ),
    );
    const timeToLiveSpecification = { enabled: true, attributeName: "until" };
    expect(await client.updateTimeToLive({ tableName, timeToLiveSpecification })).toEqual({
      timeToLiveSpecification,
    });
    await nodes().kill(2);
    const status = async () =>
      (await client.describeTimeToLive({ tableName })).timeToLiveDescription.timeToLiveStatus;
    while ((await status()) !== "ENABLED") await sleep(100);
    const ids = async () => {
      const found: number[] = [];
      for await (const { items } of client.paginateScan({ tableName, consistentRead: true }))
        found.push(...items!.map(({ id }) => id as number));
      return found.sort((a, b) => a - b);
    };
    while ((await ids()).length > ITEMS / 2) await sleep(500);
    expect(await ids()).toEqual(Array.from({ length: ITEMS / 2 }, (_, i) => 2 * i + 1));
  });
});
