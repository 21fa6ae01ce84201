/** Tests how much memory a node that is not a cluster member can tie up on a member. */
import { connect, type ClientHttp2Stream } from "node:http2";
import { afterEach, expect, it } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { GrpcIntake } from "../../../node/grpc/grpc-intake.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";
import { FrameWriter } from "../../../node/peer/frame-writer.js";
import { signHello } from "../../../node/peer/hello.js";
import { PROTOCOL_VERSION } from "../../../node/peer/peer-limits.js";
import { CLUSTER, linked, numbered, PeerNode, until } from "../peer/peer-node.js";

const SHARE_BYTES = 1024 * 1024;

let memory: MemoryShare;
const cleanups: (() => unknown)[] = [];

afterEach(async () => {
  for (const end of cleanups.splice(0).reverse()) await end();
  expect(memory.bytes).toBe(0);
});

async function startNode(
  nodeId: string,
  members: ReadonlySet<string>,
  connectionsMax = 100,
): Promise<PeerNode> {
  memory = new MemoryShare("messages", SHARE_BYTES);
  const intake = (transport: PeerNode["transport"]): GrpcIntake =>
    new GrpcIntake({
      clock: new SystemClock(),
      memory,
      receiveTimeoutMs: 60_000,
      sendTimeoutMs: 60_000,
      connectionsMax,
      hasGate: false,
      isMember: (remote) => members.has(transport.peerFrom(remote) ?? ""),
    });
  const node = await PeerNode.start(nodeId, { intake });
  cleanups.push(() => node.stop());
  return node;
}

function framed(message: Buffer, lengthBytes = message.length): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(lengthBytes, 1);
  return Buffer.concat([prefix, message]);
}

function openExchange(node: PeerNode): ClientHttp2Stream {
  const session = connect(`http://${node.address}`);
  session.on("error", () => undefined);
  cleanups.push(() => session.destroy());
  const stream = session.request({
    ":method": "POST",
    ":path": "/covey.peer.v1.Peer/Exchange",
    "content-type": "application/grpc",
  });
  stream.on("error", () => undefined);
  stream.resume();
  return stream;
}

/** Opens an exchange stream to `node` and sends a hello as `nodeId`. */
function greet(node: PeerNode, nodeId: string): ClientHttp2Stream {
  const stream = openExchange(node);
  const frame = new FrameWriter();
  const hello = {
    protocolVersion: PROTOCOL_VERSION,
    clusterId: CLUSTER,
    nodeId,
    storeId: `store-of-${nodeId}`,
    bootCount: 1,
    attempt: 1,
    targetNodeId: node.nodeId,
    targetStoreId: "",
    clusterVersionMin: 2,
    clusterVersionMax: 2,
    certificate: new Uint8Array(0),
    startId: "s",
    startGeneration: 1,
  };
  frame.hello(signHello(hello, undefined));
  stream.write(framed(frame.take()));
  return stream;
}

it("partly received messages from a node outside the cluster are refused once they exceed the memory limit", async () => {
  const node = await startNode("b", new Set());
  node.transport.setPeers(new Map([["a", { address: "127.0.0.1:1" }]]));
  const stream = greet(node, "a");
  const closed = new Promise((resolve) => stream.once("close", resolve));
  await until(() => node.transport.isLinked("a"));
  stream.write(framed(Buffer.alloc(300_000), 4 * SHARE_BYTES));
  await until(() => memory.bytes === 300_005);
  stream.write(Buffer.alloc(SHARE_BYTES));
  await closed;
  expect(memory.refused).toBe(1);
});

it("messages from a cluster member are accepted even when the memory limit is reached", async () => {
  const node = await startNode("b", new Set(["a"]));
  const member = await PeerNode.start("a");
  cleanups.push(() => member.stop());
  node.setPeers([member]);
  member.setPeers([node]);
  await linked(member, node);
  memory.add(SHARE_BYTES);
  member.transport.send("b", numbered(1, new Uint8Array(2 * SHARE_BYTES)));
  await until(() => node.received.length === 1);
  expect(memory.refused).toBe(0);
  memory.release(SHARE_BYTES);
});

it("at the connection limit, a non-member's connection is closed, but a cluster member's never is", async () => {
  const node = await startNode("z", new Set(["a"]), 2);
  const member = await PeerNode.start("a");
  cleanups.push(() => member.stop());
  const peers = [member.nodeId, "c"].map((nodeId) => [nodeId, { address: "127.0.0.1:1" }] as const);
  node.transport.setPeers(new Map(peers));
  member.setPeers([node]);
  await until(() => member.isLinked(node));
  const newcomer = greet(node, "c");
  await until(() => node.transport.isLinked("c"));
  for (let i = 0; i < 3; i++) {
    const session = connect(`http://${node.address}`);
    session.on("error", () => undefined);
    cleanups.push(() => session.destroy());
    await new Promise((resolve) => session.once("remoteSettings", resolve));
  }
  await until(() => newcomer.closed);
  expect(member.linkChanges).toEqual([{ peer: "z", up: true }]);
});

it("a node-to-node stream that starts with a large message instead of a handshake is closed early", async () => {
  const node = await startNode("b", new Set());
  const stream = openExchange(node);
  const closed = new Promise((resolve) => stream.once("close", resolve));
  stream.write(framed(Buffer.alloc(100_000), SHARE_BYTES));
  await closed;
  expect(memory.refused).toBe(0);
});
