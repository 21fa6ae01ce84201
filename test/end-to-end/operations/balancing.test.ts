/**
 * Goal: hot keys that one node leads get spread while clients keep writing, and an operator can see and pause that. Method:
 * three real nodes that sample their load often, and count as busy at any load, because the machine may be busy itself.
 */
import { expect, it, onTestFinished } from "vitest";
import { AdminClient } from "../../../cli/admin/admin-client.js";
import { Connection } from "../../../cli/connection.js";
import { CoveyClient } from "../../../client/index.js";
import { keysLedByOneNode } from "../../support/hot-keys.js";
import { MAIN } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { withCalls } from "../../../bench/load/http-table.js";
import { Program } from "../support/program.js";
import { useNodes } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";

const nodes = useNodes({
  environment: { COVEY_PARTITIONS: "32" },
  tuning: { balancing: { sampleMs: 400, busyCpu: 0 }, replication: { handOverAfterMs: 500 } },
});

it("spreads six hot keys of one leader, loses no write, and keeps an operator's plan good", async () => {
  const { admin: urls, secretFile, http } = nodes();
  const admin = new AdminClient(urls[1]!, Connection.of({ clusterSecretFile: secretFile }, {}));
  const covey = (command: string) =>
    Program.run(MAIN, ["balancing", command, "--admin", urls[2]!, "--cluster-secret-file", secretFile]);
  expect(await covey("pause")).toContain("Balancing is paused");
  expect(await covey("status")).toMatch(/^Balancing is paused.*\nNothing has moved/);
  await withCalls([new URL(http[0]!).host], 1, ([call]) => call!("CreateTable", tableRequest("hot", "id:S")));
  const { planId } = await admin.call("plan", { change: "rebalance" });

  const client = new CoveyClient(nodes().clientOptions());
  onTestFinished(() => client.close());
  const topology = await admin.call("topology");
  const keys = keysLedByOneNode(topology, 6);
  const added = new Map(keys.map((id) => [id, 0]));
  let isWriting = true;
  const writers = [...keys, ...keys, ...keys, ...keys].map(async (id) => {
    const add = { updateExpression: "ADD n :n", expressionAttributeValues: { ":n": 1 } };
    while (isWriting) {
      await client.updateItem({ tableName: "hot", key: { id }, ...add });
      added.set(id, added.get(id)! + 1);
    }
  });
  const spread = async () => {
    await covey("resume");
    await until("the keys have different leaders", async () => {
      const places = await Promise.all(keys.map((key) => admin.call("locate", { table: "hot", key })));
      const { moves } = await admin.call("balancing");
      return moves.some(({ partition, to }) =>
        places.some((one) => one.partition === partition && one.leader === to),
      );
    });
  };
  await Promise.all([spread().finally(() => (isWriting = false)), ...writers]);

  for (const [id, n] of added)
    expect((await client.getItem({ tableName: "hot", key: { id }, consistentRead: true })).item).toEqual({
      id,
      n,
    });
  const reason =
    /The leadership of partition \d+ moves from node-\d to node-\d, because their CPU loads are \d+% and \d+%/;
  expect(await covey("status")).toMatch(reason);
  const { events } = await admin.call("events", {});
  expect(events.find(({ kind }) => kind === "leaderMoved")?.message).toMatch(reason);
  expect(events.map(({ kind }) => kind)).toContain("balancingResumed");
  const after = await admin.call("topology");
  expect(after.partitions.map(({ replicas }) => replicas)).toEqual(
    topology.partitions.map(({ replicas }) => replicas),
  );
  expect(after.partitions.some(({ leader }) => leader !== undefined)).toBe(true);
  expect((await admin.call("commit", { change: "rebalance", planId })).epoch).toBeGreaterThan(after.epoch);
});
