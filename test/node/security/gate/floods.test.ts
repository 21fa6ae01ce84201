/**
 * On every port, unauthenticated connections are evicted first (W5, W6), and cannot trigger a lot of work by sending a
 * few bytes (W7).
 */
import { once } from "node:events";
import { connect as connectHttp2, type ClientHttp2Session } from "node:http2";
import { connect, type Socket } from "node:net";
import { connect as connectTls, type ConnectionOptions } from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { ClusterSecret } from "../../../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../../../access/secret/cluster-secrets.js";
import { Sockets } from "../../../../gossip/sockets.js";
import { createMetrics } from "../../../../node/metrics/metrics.js";
import { sharedScrape } from "../../../../node/metrics/shared-scrape.js";
import { clusterService } from "../../../../proto/services.js";
import { startFixture } from "../../grpc/grpc-fixture.js";
import { Endpoint, signedRequest } from "../../http/endpoint.js";
import { RawClient, rawRequest } from "../../http/raw-client.js";
import { certificatesOf, tlsOf } from "../../tls/fixture.js";
import { adminRequest, startAdmin } from "./admin-port.js";
import { TestGate } from "./test-gate.js";

const host = "127.0.0.1";
const world = new TestGate();
const secrets = new ClusterSecrets([new ClusterSecret()]);
const tls = tlsOf(secrets);
const LONG_WAIT = { timeout: 10_000 };

/** Connects, using TLS if `options` is given. */
async function open(port: number, options?: ConnectionOptions): Promise<Socket> {
  const socket: Socket = options
    ? connectTls({ host, port, rejectUnauthorized: false, ...options })
    : connect(port, host);
  onTestFinished(() => void socket.destroy());
  await once(socket, options ? "secureConnect" : "connect");
  return socket.on("error", () => socket.destroy());
}

/** Sends a request and resolves to the HTTP status, or to "closed" if the connection closes first. */
function ask(socket: Socket, request: string | Buffer): Promise<string> {
  return new Promise((resolve) => {
    if (socket.destroyed) resolve("closed");
    socket.once("data", (bytes) => resolve(bytes.toString().slice(9, 12)));
    socket.once("close", () => resolve("closed")).write(request);
  });
}

function getItem(bodyBytes = 2, credentials = world.alice): Buffer {
  const body = "{}".padEnd(bodyBytes);
  const headers = { host: "a", "x-amz-target": signedRequest("GetItem")["x-amz-target"]! };
  return rawRequest(body, world.sign({ method: "POST", path: "/", headers, body }, { credentials }));
}

async function startEndpoint(options: ConstructorParameters<typeof Endpoint>[0]): Promise<Endpoint> {
  const endpoint = await new Endpoint({
    authentication: "verify",
    gate: world.gate,
    tls,
    ...options,
  }).start();
  onTestFinished(() => endpoint.stop());
  return endpoint;
}

it("in a connection flood, the admin port answers health checks and keeps authorized connections open", async () => {
  const port = await startAdmin(world);
  const [operator, nobody] = [await open(port), await open(port)];
  const status = adminRequest(world, "GET /status");
  expect(await ask(operator, status)).toBe("200");
  expect(await ask(nobody, adminRequest(world, "GET /status", world.user("nobody", "s3:*")))).toBe("403");
  for (let i = 0; i < 110; i++)
    expect(await ask(await open(port), "GET /livez HTTP/1.1\r\nHost: a\r\n\r\n")).toBe("200");
  expect([await ask(operator, status), await ask(nobody, status)]).toEqual(["200", "closed"]);
});

it("the DynamoDB endpoint serves existing and new clients while it rejects unauthenticated connections", async () => {
  const { port } = await startEndpoint({ limits: { httpConnectionsMax: 4 } });
  const client = await open(port, {});
  expect(await ask(client, getItem())).toBe("200");
  const forged = getItem(2, { ...world.alice, secretAccessKey: "guess" });
  for (let i = 0; i < 8; i++) expect(await ask(await open(port, {}), forged)).toBe("400");
  for (const each of [await open(port, {}), client]) expect(await ask(each, getItem())).toBe("200");
});

it("one principal cannot hold all connections", async () => {
  const { port } = await startEndpoint({ tls: undefined, limits: { httpConnectionsMax: 8 } });
  const client = await open(port);
  await ask(client, getItem());
  for (let i = 0; i < 12; i++) await ask(await open(port), getItem(2, world.user("hog", "s3:*")));
  for (const each of [await open(port), client]) expect(await ask(each, getItem())).toBe("200");
});

it.each([30_000, 100_000])(
  "stalled uploads of %i bytes on new connections cannot use up the memory that other clients need",
  async (bytes) => {
    const limits = { requestBytesMax: bytes, httpReceiveTimeoutMs: 60_000 };
    const { port, memory } = await startEndpoint({ memoryBytesMax: 4 * 6 * bytes, limits });
    const client = await open(port, {});
    const request = getItem(bytes);
    await ask(client, request);
    client.write(request.subarray(0, -1));
    for (let i = 0; i < 8; i++) (await open(port, {})).write(request.subarray(0, -1));
    await expect.poll(() => memory.requests.bytes, LONG_WAIT).toBe(4 * (bytes - 1));
    expect(await ask(await open(port, {}), request)).toBe("200");
    expect(await ask(client, " ")).toBe("200");
  },
);

it("a body sent in one-byte chunks is buffered compactly, and too many such chunks close the connection", async () => {
  const { port, database } = await startEndpoint({ authentication: "any", gate: undefined });
  const input = { numbers: Array.from({ length: 1_000 }, (_, i) => i) };
  const head = rawRequest("").toString().replace("content-length: 0", "transfer-encoding: chunked");
  const chunks = JSON.stringify(input).replace(/./g, "1\r\n$&\r\n");
  const concat = vi.spyOn(Buffer, "concat");
  onTestFinished(() => concat.mockRestore());
  await ask(await open(port, {}), `${head}${chunks}0\r\n\r\n`);
  expect(database.calls).toMatchObject([{ input }]);
  expect(Math.max(...concat.mock.calls.map(([pieces]) => pieces.length))).toBeLessThan(500);
  expect(await ask(await open(port, {}), `${head}${chunks.repeat(3)}0\r\n\r\n`)).toBe("closed");
});

it("a flood of resumed TLS sessions evicts unauthenticated gRPC connections, not clients or peer nodes", async () => {
  const fixture = await startFixture({
    gate: world,
    tls,
    intake: { connectionsMax: 6 },
    shutdownGraceMs: 10,
  });
  onTestFinished(() => fixture.stop());
  let ticket: Buffer | undefined;
  const session = async (options: ConnectionOptions = {}): Promise<ClientHttp2Session> => {
    const opened = connectHttp2(`https://${fixture.address}`, { rejectUnauthorized: false, ...options });
    opened.socket.on("session", (latest: Buffer) => (ticket = latest));
    onTestFinished(() => opened.destroy());
    await once(opened, "remoteSettings");
    return opened.on("error", () => opened.destroy());
  };
  const node = await session(certificatesOf("a", secrets).current.pem);
  const client = await session();
  const { path } = clusterService.GetStatus;
  const headers = world.sign(
    { method: "POST", path, headers: { host: fixture.address } },
    { service: "covey-grpc" },
  );
  const call = client.request({
    ...headers,
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
  });
  expect((await once(call.end(Buffer.alloc(5)).resume(), "trailers"))[0]["grpc-status"]).toBe("0");
  const first = await session();
  for (let i = 0; i < 10; i++) await session({ session: ticket });
  await expect.poll(() => first.destroyed, LONG_WAIT).toBe(true);
  expect([node.destroyed, client.destroyed]).toEqual([false, false]);
});

it("the gossip port keeps serving requests despite many idle connections and an attempt to send to the invalid UDP port 0", async () => {
  const handlers = { datagram: () => undefined, request: (bytes: Uint8Array) => bytes };
  const sockets = new Sockets(world.clock, { bind: { host, port: 0 }, handlers, requestTimeoutMs: 60_000 });
  const port = await sockets.start();
  onTestFinished(() => sockets.stop());
  sockets.send({ host, port: 0 }, Buffer.from("hi"));
  for (let i = 0; i < 70; i++) await open(port);
  expect(await sockets.exchange({ host, port }, Buffer.from("hi"), 60_000)).toEqual(Buffer.from("hi"));
});

it.each(["", "Expect: nothing\r\n"])(
  "the DynamoDB and admin ports close a connection that pipelines too many requests (extra header: %j)",
  async (header) => {
    const warn = vi.spyOn(process, "emitWarning");
    onTestFinished(() => warn.mockRestore());
    for (const port of [await startAdmin(world), (await startEndpoint({ tls: undefined })).port]) {
      const client = await RawClient.connect(port);
      const request = `GET /livez HTTP/1.1\r\nHost: a\r\n${header}\r\n`;
      for (const total of [32, 64]) {
        client.write(request.repeat(32));
        await expect.poll(() => client.unread().match(/HTTP\/1/g)?.length, LONG_WAIT).toBe(total);
      }
      client.write(request.repeat(100));
      await client.closed;
      expect(client.unread().match(/HTTP\/1/g)!.length).toBeLessThan(100);
    }
    expect(warn).not.toHaveBeenCalled();
  },
);

it("simultaneous /metrics requests share one computed response, and recomputing it is rate-limited", async () => {
  const own = new TestGate();
  const metrics = createMetrics({ processMetrics: false });
  let renderings = 0;
  metrics.registry.metrics = async () => {
    own.clock.nowMs += 10;
    return String(++renderings);
  };
  const client = await RawClient.connect(
    await startAdmin(own, { metrics: sharedScrape(metrics.registry, own.clock) }),
  );
  const request = "GET /metrics HTTP/1.1\r\nHost: a\r\n\r\n";
  client.write(request.repeat(10));
  for (let i = 0; i < 10; i++) expect((await client.respond()).text).toBe("1");
  const after = vi.spyOn(own.clock, "after");
  client.write(request);
  expect((await client.respond()).text).toBe("2");
  expect(after).toHaveBeenCalledWith(40, expect.any(Function));
});

it("the gossip port keeps answering when many senders leave their connections open after a packet", async () => {
  const handlers = { datagram: () => undefined, request: (bytes: Uint8Array) => bytes };
  const sockets = new Sockets(world.clock, { bind: { host, port: 0 }, handlers, requestTimeoutMs: 60_000 });
  const port = await sockets.start();
  onTestFinished(() => sockets.stop());
  for (let i = 0; i < 70; i++) {
    const socket = Object.assign(await open(port), { allowHalfOpen: true });
    expect(await ask(socket, "\0\0\0\x01x")).not.toBe("closed");
  }
});
