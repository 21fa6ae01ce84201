/**
 * Goal: real nodes, with TLS, keep only the links that S19 requires, and work over links that open on demand.
 * Method: 24 nodes with few partitions, so that most are not neighbors. Compare the counts that this prints with those of
 * `npm run test:long scale -- --nodes 24 --partitions 32`.
 */
import { setTimeout as delay } from "node:timers/promises";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { expect, it, onTestFinished } from "vitest";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { useNodes } from "../end-to-end/support/use-nodes.js";
import { until } from "../end-to-end/support/waiting.js";
import { tableRequest } from "../support/tables.js";

const COUNT = 24;
const IDLE_SECONDS = 30;
const nodes = useNodes({ count: COUNT, security: "full", environment: { COVEY_PARTITIONS: "32" } });

const page = async <T>(i: number, path: string) => (await (await nodes().adminPage(i, path)).json()) as T;

async function meanOf(metric: string, indexes: readonly number[]): Promise<number> {
  let sum = 0;
  for (const i of indexes)
    sum += Number(
      new RegExp(`^${metric} (.+)$`, "m").exec(await (await nodes().adminPage(i, "/metrics")).text())![1],
    );
  return sum / indexes.length;
}

it("24 nodes close the links that they do not need, and lose no write sent over reopened links when one is killed", async () => {
  const views = await Promise.all(
    [...Array(COUNT).keys()].map((i) => page<RouteOutput<"topology">>(i, "/topology")),
  );
  const { members, partitions } = views[0]!;
  const voters = members.filter(({ votes }) => votes).map(({ nodeId }) => nodeId);
  const ordinary = [...views.keys()].filter((i) => !voters.includes(views[i]!.nodeId));
  const neighborCounts = ordinary.map((i) => {
    const { nodeId } = views[i]!;
    const sharing = partitions.flatMap(({ replicas }) => (replicas.includes(nodeId) ? replicas : []));
    return new Set([nodeId, ...sharing, ...voters]).size - 1;
  });
  const links = neighborCounts.reduce((sum, count) => sum + count) / ordinary.length;
  await until("only neighbors are linked", () =>
    delay(10_000).then(async () => (await meanOf("covey_peers_linked", ordinary)) === links),
  );
  const before = await meanOf("covey_peers_sent_bytes_total", ordinary);
  await delay(IDLE_SECONDS * 1_000);
  const bytes = ((await meanOf("covey_peers_sent_bytes_total", ordinary)) - before) / IDLE_SECONDS;
  console.log(
    `an idle ordinary node has ${links.toFixed(1)} links, and sends ${bytes.toFixed()} bytes a second over them`,
  );

  const [victim, watcher] = ordinary as [number, number];
  const reachable = async () =>
    (await page<RouteOutput<"nodes">>(watcher, "/cluster/nodes")).nodes.filter((one) => one.reachable).length;
  await until("an ordinary node shows all nodes", async () => (await reachable()) === COUNT);
  expect(await meanOf("covey_peers_linked", ordinary)).toBe(links);

  const clients = ordinary.slice(1, 5).map((i) => new DynamoDB(nodes().sdkConfig(i)));
  onTestFinished(() => clients.forEach((client) => client.destroy()));
  const TableName = "items";
  await clients[0]!.createTable(tableRequest(TableName, "pk:S"));
  const add = { UpdateExpression: "ADD n :n", ExpressionAttributeValues: { ":n": { N: "1" } } };
  for (const [round, client] of clients.entries()) {
    if (round === 2) await nodes().kill(victim);
    for (let i = 0; i < 100; i++) await client.updateItem({ TableName, Key: { pk: { S: `k${i}` } }, ...add });
  }
  await until("the killed node is shown as unreachable", async () => (await reachable()) === COUNT - 1);
  await nodes().restart(victim);
  const returned = new DynamoDB(nodes().sdkConfig(victim));
  clients.push(returned);
  const { Items } = await returned.scan({ TableName, ConsistentRead: true });
  expect(Items!.map(({ n }) => n!.N)).toEqual(Array(100).fill("4"));
});
