// Tests the client against addresses that stop responding without closing the connection, as happens when a pod is
// deleted.
import { promises as dns } from "node:dns";
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { CoveyClient } from "../../client/index.js";
import { nodeView, startFixture, type Fixture } from "../node/grpc/grpc-fixture.js";
import { CutProxy } from "../node/peer/cut-proxy.js";

let node: Fixture;
let seed: Fixture;
let client: CoveyClient;
let resolvedHost: string;

beforeEach(async () => {
  node = await startFixture({ shutdownGraceMs: 50 });
  seed = await startFixture({ shutdownGraceMs: 50 });
  for (const { database } of [node, seed]) database.respond = () => ({});
  const retryPolicy = { attemptsMax: 1_000, delayMsMin: 20, delayMsMax: 50 };
  client = new CoveyClient({ endpoints: [seed.address], attemptTimeoutMs: 300, retryPolicy });
  vi.spyOn(dns, "lookup").mockImplementation((() =>
    Promise.resolve([{ address: resolvedHost, family: 4 }])) as never);
});

afterEach(async () => {
  vi.restoreAllMocks();
  client.close();
  await Promise.all([node.stop(), seed.stop()]);
});

/** Publishes a topology with a single node at this address. */
function advertise(address: string): void {
  const partitions = [{ replicas: ["a"], leader: "a" }];
  for (const { cluster } of [node, seed])
    cluster.topologyView = { clusterId: "c1", epoch: 1, nodes: [nodeView("a", address)], partitions };
}

/** Advertises the node under a host name that resolves to an unresponsive address. */
async function advertiseStaleName(): Promise<void> {
  const port = Number(node.address.split(":")[1]);
  const sockets: Socket[] = [];
  const silent = createServer((socket) => sockets.push(socket.on("error", () => socket.destroy())));
  resolvedHost = "127.0.0.2";
  await once(silent.listen(port, resolvedHost), "listening");
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    silent.close();
  });
  advertise(`node.test:${port}`);
}

/** Sends requests until one reaches the node itself. All of them must succeed. */
async function untilNodeIsUsed(): Promise<void> {
  const before = node.database.executions.length;
  while (node.database.executions.length === before) await client.listTables();
}

it("the client falls back to a seed address while a node's DNS name is stale, and resolves the name again", async () => {
  await advertiseStaleName();
  await client.listTables();
  expect(seed.database.executions).toHaveLength(1);
  resolvedHost = "127.0.0.1";
  await untilNodeIsUsed();
});

it("the client sends no request to a seed address that now belongs to another cluster", async () => {
  await advertiseStaleName();
  await client.listTables();
  seed.cluster.topologyView = { ...seed.cluster.topologyView!, clusterId: "c2" };
  const outcome = () => client.listTables({}, { timeoutMs: 500 }).catch(() => "failed");
  await expect.poll(outcome, { timeout: 10_000 }).toBe("failed");
});

it("the client replaces an established connection that has gone silent", async () => {
  const proxy = await CutProxy.start(node.address);
  onTestFinished(() => proxy.stop());
  advertise(proxy.address);
  await untilNodeIsUsed();
  proxy.hang();
  await untilNodeIsUsed();
  expect(proxy.connections).toBeGreaterThan(1);
});

it("a request to a silent node that leaves the topology fails with that node's address", async () => {
  const proxy = await CutProxy.start(node.address);
  onTestFinished(() => proxy.stop());
  advertise(proxy.address);
  client.close();
  const retryPolicy = { attemptsMax: 1, delayMsMin: 1, delayMsMax: 1 };
  client = new CoveyClient({ endpoints: [seed.address], attemptTimeoutMs: 60_000, retryPolicy });
  await untilNodeIsUsed();
  proxy.hang();
  advertise(seed.address);
  let failure: unknown;
  client.listTables({}, { timeoutMs: 60_000 }).catch((error: unknown) => (failure = error));
  // A timeout makes the client suspect the node and refresh the topology.
  while (failure === undefined) await Promise.allSettled([client.listTables({}, { timeoutMs: 300 })]);
  expect(failure).toMatchObject({ message: `${proxy.address} has stopped responding` });
});
