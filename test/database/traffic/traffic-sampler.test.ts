import { describe, expect, it } from "vitest";
import { PartitionMap } from "../../../core/partition-map.js";
import { SeededRandom } from "../../../core/random.js";
import { TrafficSampler } from "../../../database/traffic/traffic-sampler.js";
import type { Partitions } from "../../../replication/partitions.js";
import { SEED } from "../../harness/mode.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

describe("the traffic sampler", () => {
  async function start() {
    const node = new SingleNode();
    await createTable(node, "chat", "id:S");
    const sampler = new TrafficSampler(
      { current: { map: PartitionMap.of(8) } as Partitions },
      node.clock,
      new SeededRandom(SEED),
    );
    let sent = 0;
    /** Sends `perSecond` reads. Every `period`th is for the hot key, and no other key repeats. */
    const run = (seconds: number, perSecond: number, period: number): void => {
      for (let i = 0; i < seconds * perSecond; i++) {
        const S = ++sent % period === 0 ? "hot" : `cold-${sent}`;
        sampler.countItem("reads", node.tables.usable("chat"), 0, { id: { S } });
        node.clock.nowMs += 1_000 / perSecond;
      }
    };
    return { sampler, run };
  }

  it.each([10, 1_000, 20_000])(
    "reports a key that gets 10% of %i requests a second as hot within 10 s, and drops it 10 s after it cools (H2)",
    async (perSecond) => {
      const { sampler, run } = await start();
      run(3, perSecond, Infinity);
      run(10, perSecond, 10);
      const { keys, tables } = sampler.report();
      expect(keys).toMatchObject([{ values: ["hot"], writes: 0 }]);
      expect(Math.abs(keys[0]!.reads / perSecond - 0.1)).toBeLessThan(0.05);
      expect(Math.abs(tables[0]!.reads / perSecond - 1)).toBeLessThan(0.2);
      run(10, perSecond, Infinity);
      expect(sampler.report().keys).toEqual([]);
      expect(sampler.accesses[0]).toBe(23 * perSecond);
    },
  );

  it("estimates a key's share of the traffic without bias when the key recurs at a fixed interval, every 16th request (H1)", async () => {
    const { sampler, run } = await start();
    run(10, 20_000, 16);
    expect(sampler.report().keys[0]!.reads / 20_000).toBeCloseTo(1 / 16, 1);
  });
});

describe("hot key statistics", () => {
  const Key = { id: { S: "a" }, n: { N: "1" } };
  const one = { TableName: "chat", Key };
  const put = { TableName: "chat", Item: Key };
  const query = (name: string) => ({
    TableName: "chat",
    KeyConditionExpression: `${name} = :v`,
    ExpressionAttributeValues: { ":v": { S: "a" } },
  });
  const select = { Statement: "SELECT * FROM chat WHERE id = 'a' AND n = 1" };
  const remove = { Statement: "DELETE FROM chat WHERE id = 'a' AND n = 1" };

  it.each<[string, object, "reads" | "writes", string?]>([
    ["GetItem", one, "reads"],
    ["PutItem", put, "writes"],
    ["UpdateItem", one, "writes"],
    ["DeleteItem", one, "writes"],
    ["Query", query("id"), "reads"],
    ["Query", { ...query("author"), IndexName: "by_author" }, "reads", "by_author"],
    ["BatchGetItem", { RequestItems: { chat: { Keys: [Key] } } }, "reads"],
    ["BatchWriteItem", { RequestItems: { chat: [{ PutRequest: { Item: Key } }] } }, "writes"],
    ["TransactGetItems", { TransactItems: [{ Get: one }] }, "reads"],
    ["TransactWriteItems", { TransactItems: [{ Put: put }] }, "writes"],
    ["ExecuteStatement", select, "reads"],
    ["ExecuteStatement", { Statement: "SELECT * FROM chat WHERE id = 'a'" }, "reads"],
    ["ExecuteStatement", remove, "writes"],
    ["BatchExecuteStatement", { Statements: [select] }, "reads"],
    ["BatchExecuteStatement", { Statements: [remove] }, "writes"],
    ["ExecuteTransaction", { TransactStatements: [select] }, "reads"],
    ["ExecuteTransaction", { TransactStatements: [remove] }, "writes"],
  ])(
    "count each request once for its partition key, as either a read or a write: %s %j",
    async (operation, input, access, index) => {
      const node = new SingleNode();
      await createTable(node, "chat", "id:S n:N", { globalIndexes: ["by_author author:S - ALL"] });
      // Later reads come from the row cache.
      for (let i = 0; i < 5; i++) await node.run(operation, input);
      const { inspector } = node.database;
      const { keys } = inspector.traffic.report();
      expect(keys).toMatchObject([{ reads: 0, writes: 0, [access]: 1 }]);
      expect(inspector.name(keys[0]!)).toMatchObject({ table: "chat", index, key: [{ value: { S: "a" } }] });
    },
  );

  it.each([
    ["Scan", { TableName: "chat" }],
    ["ExecuteStatement", { Statement: "SELECT * FROM chat" }],
  ])("count a full table scan as one access to each partition: %s", async (operation, input) => {
    const node = new SingleNode({ partitionCount: 4 });
    await createTable(node, "chat", "id:S");
    await node.run(operation, input);
    expect([...node.database.inspector.traffic.accesses]).toEqual([1, 1, 1, 1]);
  });
});
