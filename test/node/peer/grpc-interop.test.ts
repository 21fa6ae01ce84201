/** Peer streams must be valid gRPC, even though they do not use a gRPC library (docs/adr/0012). */
import {
  Client,
  credentials,
  Server,
  ServerCredentials,
  status,
  type ServerDuplexStream,
} from "@grpc/grpc-js";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:http2";
import { promisify } from "node:util";
import { afterEach, expect, it, onTestFinished } from "vitest";
import type { ControlMessage } from "../../../replication/messages.js";
import { PEER_SERVICE } from "./grpc-peer-service.js";
import { PeerGroup } from "./peer-group.js";
import { linked, numbered, until } from "./peer-node.js";

const { path, requestSerialize, responseDeserialize } = PEER_SERVICE.exchange;

const peers = new PeerGroup();
afterEach(() => peers.stop());

/** Starts a grpc-js server and resolves to its address. */
async function serve(exchange: (call: ServerDuplexStream<Buffer, Buffer>) => void): Promise<string> {
  const server = new Server();
  onTestFinished(() => server.forceShutdown());
  server.addService(PEER_SERVICE, { exchange });
  const port = await promisify(server.bindAsync.bind(server))(
    "127.0.0.1:0",
    ServerCredentials.createInsecure(),
  );
  return `127.0.0.1:${port}`;
}

it("two nodes can talk through a standard grpc-js proxy, and the call ends with status OK", async () => {
  const [a, b] = [await peers.node("a"), await peers.node("b")];
  const client = new Client(b.address, credentials.createInsecure());
  onTestFinished(() => client.close());
  const codes: status[] = [];
  const relay = await serve((fromA) => {
    const toB = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
    toB.on("status", ({ code }) => codes.push(code));
    fromA.on("data", (frame: Buffer) => toB.write(frame)).on("end", () => toB.end());
    toB.on("data", (frame: Buffer) => fromA.write(frame)).on("end", () => fromA.end());
  });
  b.setPeers([a]);
  a.setPeers([b], new Map([[b, relay]]));
  await linked(a, b);

  const payloads = [0, 400, 3_000_000, 1, 3_000_000].map((length) => randomBytes(length));
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    payloads.forEach((bytes, i) => from.transport.send(to.nodeId, numbered(i, bytes)));
    await until(() => to.received.length === payloads.length);
    for (const [i, { message }] of to.received.entries())
      expect(payloads[i]!.equals((message as ControlMessage).bytes)).toBe(true);
  }

  await a.transport.stop();
  await until(() => codes.length > 0);
  expect(codes).toEqual([status.OK]);
  expect(b.linkTo(a).exchange.lastGoodbye).toBe("stopping");
});

/** Returns the log entry in which a node reports why its stream to `address` closed. */
async function failureAt(address: string): Promise<string> {
  const a = await peers.node("a");
  a.transport.setPeers(new Map([["b", { address }]]));
  await until(() => a.logged.length > 0);
  return JSON.stringify(a.logged[0]);
}

it("a node logs the gRPC status with which a peer refuses its call", async () => {
  const address = await serve((call) => call.emit("error", { code: status.UNAVAILABLE, details: "not now" }));
  expect(await failureAt(address)).toContain("gRPC status 14: not now");
});

it("a node logs why it cannot connect to a peer", async () => {
  expect(await failureAt("127.0.0.1:1")).toContain("ECONNREFUSED");
});

it.each(["", "host", "host:70000", "a\n\0b:1"])(
  "a node logs an error instead of crashing when a peer has the malformed address %j",
  async (address) => {
    expect(await failureAt(address)).toContain("is not host:port");
  },
);

it.each([
  ["application/grpc", 200],
  ["text/plain", 415],
])(
  "a node closes an incoming peer call that declares an oversized message, without waiting for it (content type %s)",
  async (type, code) => {
    const session = connect(`http://${(await peers.node("b")).address}`);
    const stream = session.request({ ":method": "POST", ":path": path, "content-type": type });
    stream.resume().write(Buffer.from([0, 127, 0, 0, 0]));
    const [[headers]] = await Promise.all([once(stream, "response"), once(stream, "close")]);
    session.destroy();
    expect(headers[":status"]).toBe(code);
  },
);
