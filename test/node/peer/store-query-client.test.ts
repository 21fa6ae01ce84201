/** Store queries, between two nodes and with grpc-js at either end, as in release 0.2.0. */
import { Server, ServerCredentials, status, type sendUnaryData } from "@grpc/grpc-js";
import { once } from "node:events";
import { connect, createServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import type { StoreReport } from "../../../cluster/peer-store-tracker.js";
import { SystemClock } from "../../../core/system.js";
import { withPrefix } from "../../../node/peer/call/grpc-messages.js";
import { StoreQueryClient } from "../../../node/peer/store-query-client.js";
import { storeQueryMethods } from "../../../node/peer/store-query-server.js";
import { storesService } from "../../../proto/peer-services.js";
import { startFixture, type Fixture } from "../grpc/grpc-fixture.js";
import { CutProxy } from "./cut-proxy.js";

const { path, requestSerialize, responseDeserialize } = storesService.Compare;
const own = { storeId: "store-b", generation: 1, bootCount: 1, startId: "", startGeneration: 0 };
const yours = { ...own, storeId: "store-a", generation: 7 };
const QUERY = withPrefix(requestSerialize({ storeId: "store-a", targetNodeId: "b" }));
const OVERSIZED = Buffer.from([0, 0, 1, 0, 0]);
const GARBLED = withPrefix(Buffer.from([10, 99]));

async function startNode(report = (): StoreReport | undefined => ({ own, yours })): Promise<Fixture> {
  const bareMethods = storeQueryMethods("b", report, new SystemClock());
  const node = await startFixture({ bareMethods, shutdownGraceMs: 50 });
  onTestFinished(() => node.stop());
  return node;
}

/** Returns a function that queries the node at `address`. Its time limit is `limit.ms`. */
function askerOf(address: string, limit = { ms: 60_000 }): (nodeId?: string) => Promise<unknown> {
  const clock = new SystemClock();
  vi.spyOn(clock, "after").mockImplementation((_ms, callback) => new SystemClock().after(limit.ms, callback));
  const queries = new StoreQueryClient("store-a", clock);
  onTestFinished(() => queries.close());
  return (nodeId = "b") => queries.ask({ nodeId, storeId: "store-b", address });
}

/** Starts a server that handles every call with `handle`, and resolves to its address. */
async function serveRaw(handle: (stream: ServerHttp2Stream) => void): Promise<string> {
  const server = createServer().on("stream", (stream) => handle(stream.on("error", () => undefined)));
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it("a query gets the report, unless the store is not open yet or the node is another one", async () => {
  const reports = [undefined, { own, yours }];
  const ask = askerOf((await startNode(() => reports.shift())).address);
  expect([await ask(), await ask(), await ask("c")]).toEqual(["later", { own, yours }, "unreachable"]);
});

it.each(["127.0.0.1:1", "host"])(
  "a node at %s is unreachable, each time that it is asked",
  async (address) => {
    const ask = askerOf(address);
    expect([await ask(), await ask()]).toEqual(["unreachable", "unreachable"]);
  },
);

it("the client that asks peers about their data directories reconnects when its connection hangs", async () => {
  const proxy = await CutProxy.start((await startNode()).address);
  onTestFinished(() => proxy.stop());
  const limit = { ms: 60_000 };
  const ask = askerOf(proxy.address, limit);
  expect(await ask()).toMatchObject({ own });

  proxy.hang();
  limit.ms = 20;
  for (let i = 0; i < 5; i++) expect(await ask()).toBe("later");
  limit.ms = 60_000;
  expect(await ask()).toMatchObject({ own });
});

it("the client reconnects after the peer has closed the connection", async () => {
  const sessions = new Set<unknown>();
  const address = await serveRaw((stream) => {
    sessions.add(stream.session);
    stream.session!.close();
    stream.resume().respond({ "grpc-status": status.FAILED_PRECONDITION }, { endStream: true });
  });
  const ask = askerOf(address);
  expect([await ask(), await ask(), sessions.size]).toEqual(["later", "later", 2]);
});

it.each([
  ["is too large", OVERSIZED, status.OK],
  ["is malformed", GARBLED, status.OK],
  ["is missing", Buffer.alloc(0), status.OK],
  ["has no status", withPrefix(Buffer.alloc(0)), undefined],
])("a peer whose reply %s is unreachable", async (_what, bytes, code) => {
  const address = await serveRaw((stream) => {
    stream.resume().respond({}, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": code })).end(bytes);
  });
  expect(await askerOf(address)()).toBe("unreachable");
});

it("a node can query a grpc-js server", async () => {
  const server = new Server();
  onTestFinished(() => server.forceShutdown());
  const errors = [{ code: status.FAILED_PRECONDITION }, { code: status.NOT_FOUND }];
  server.addService(storesService, {
    Compare: (_call: unknown, reply: sendUnaryData<unknown>) => reply(errors.shift() ?? null, { own, yours }),
  });
  const bind = promisify(server.bindAsync.bind(server));
  const ask = askerOf(`127.0.0.1:${await bind("127.0.0.1:0", ServerCredentials.createInsecure())}`);
  expect([await ask(), await ask(), await ask()]).toEqual(["later", "unreachable", { own, yours }]);
});

it("a grpc-js client can query a node", async () => {
  const reports = [undefined, { own, yours }];
  const { client } = await startNode(() => reports.shift());
  const ask = (): Promise<unknown> =>
    new Promise((resolve) =>
      client.makeUnaryRequest(
        path,
        requestSerialize,
        responseDeserialize,
        { targetNodeId: "b" },
        (error, reply) => resolve(error?.code ?? reply),
      ),
    );
  expect(await ask()).toBe(status.FAILED_PRECONDITION);
  expect(await ask()).toMatchObject({ own: { generation: 1 }, yours: { generation: 7 } });
});

it.each([
  ["is too large", OVERSIZED, status.INVALID_ARGUMENT, 0],
  ["is malformed", GARBLED, status.INVALID_ARGUMENT, 0],
  ["is cut short", QUERY.subarray(0, -1), status.INVALID_ARGUMENT, 0],
  ["is followed by more", Buffer.concat([QUERY, QUERY, OVERSIZED]), status.OK, 1],
])("a node ends a call whose query %s, and frees its memory", async (_what, bytes, code, reports) => {
  const report = vi.fn(() => ({ own, yours }));
  const node = await startNode(report);
  const session = connect(`http://${node.address}`);
  onTestFinished(() => session.destroy());
  const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
  const headers = {};
  for (const event of ["response", "trailers"]) stream.on(event, (more) => Object.assign(headers, more));
  await once(stream.resume().end(bytes), "close");
  expect(headers).toMatchObject({ "grpc-status": String(code) });
  expect(report).toHaveBeenCalledTimes(reports);
  await expect.poll(() => node.memory.messages.bytes).toBe(0);
});
