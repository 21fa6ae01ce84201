/** Tests which peers get a link, and that other clusters, wrong stores and unknown callers are rejected. */
import { Client, credentials } from "@grpc/grpc-js";
import { afterEach, describe, expect, it } from "vitest";
import { readFrame } from "../../../node/peer/frame-reader.js";
import { FrameWriter } from "../../../node/peer/frame-writer.js";
import { PROTOCOL_VERSION } from "../../../node/peer/peer-limits.js";
import type { Goodbye } from "../../../node/peer/hello.js";
import { PEER_SERVICE } from "./grpc-peer-service.js";
import { StringCache } from "../../../node/peer/string-cache.js";
import type { PeerMessage } from "../../../replication/messages.js";
import { PeerGroup } from "./peer-group.js";
import { CLUSTER, linked, until, type PeerNode } from "./peer-node.js";

const CATCH_UP: PeerMessage = { kind: "catchUp", partition: 1, epoch: 1, fromIndex: 1 };

const peers = new PeerGroup();
afterEach(() => peers.stop());

describe("peers", () => {
  /** Waits for `a` to receive a goodbye message from `b`, and returns the reason given. */
  async function refusal(a: PeerNode, b: PeerNode): Promise<string> {
    a.setPeers([b]);
    b.setPeers([a]);
    await until(() => a.linkTo(b).exchange.lastGoodbye !== undefined);
    expect(a.isLinked(b)).toBe(false);
    expect(a.linkChanges).toEqual([]);
    expect(b.linkChanges).toEqual([]);
    return a.linkTo(b).exchange.lastGoodbye!;
  }

  it("from another cluster are refused", async () => {
    expect(await refusal(await peers.node("a"), await peers.node("b", { clusterId: "c2" }))).toBe(
      "foreignCluster",
    );
  });

  it("with an unexpected data directory id are refused by the dialing node", async () => {
    const [a, b] = [await peers.node("a"), await peers.node("b")];
    a.transport.setPeers(new Map([["b", { storeId: "another", address: b.address }]]));
    b.setPeers([a]);
    await until(() => a.linkTo(b).exchange.lastGoodbye === "wrongStore");
    expect(b.linkChanges).toEqual([]);
  });

  it("with an unexpected data directory id are refused by the accepting node", async () => {
    const [a, b] = [await peers.node("a"), await peers.node("b")];
    a.setPeers([b]);
    b.transport.setPeers(new Map([["a", { storeId: "another", address: a.address }]]));
    await until(() => a.linkTo(b).exchange.lastGoodbye === "wrongStore");
    expect(a.linkChanges).toEqual([]);
    expect(b.linkChanges).toEqual([]);
  });

  it("whose data directory id is not known yet are accepted, and dropped if it turns out to be wrong", async () => {
    const [a, b] = [await peers.node("a"), await peers.node("b")];
    a.transport.setPeers(new Map([["b", { address: b.address }]]));
    b.transport.setPeers(new Map([["a", { address: a.address }]]));
    await linked(a, b);
    // Learning the correct store id keeps the link. Learning a different one closes it.
    a.setPeers([b]);
    expect(a.isLinked(b)).toBe(true);
    a.transport.setPeers(new Map([["b", { storeId: "another", address: b.address }]]));
    expect(a.isLinked(b)).toBe(false);
  });

  it("whose data directory has been banned from the cluster are disconnected and cannot reconnect", async () => {
    const [a, b] = await peers.pair();
    b.transport.setFencedStores(new Set([a.storeId]));
    expect(b.isLinked(a)).toBe(false);
    b.setPeers([a]);
    await until(() => a.linkTo(b).exchange.lastGoodbye === "fencedStore");
    expect(a.isLinked(b)).toBe(false);
  });

  it("that turn out to be another node at the same address are refused", async () => {
    const [a, b] = [await peers.node("a"), await peers.node("b")];
    const c = await peers.node("c");
    a.setPeers([c], new Map([[c, b.address]]));
    b.setPeers([a]);
    await until(() => a.linkTo(c).exchange.lastGoodbye === "wrongNode");
  });

  it("that are removed from the peer list lose their link", async () => {
    const [a, b] = await peers.pair();
    b.setPeers([]);
    expect(b.linkChanges.at(-1)).toEqual({ peer: "a", up: false });
    await until(() => a.linkTo(b).exchange.lastGoodbye === "unknownNode");
    b.setPeers([a]);
    await linked(a, b);
  });
});

describe("nodes that have not joined a cluster yet", () => {
  it("exchange control messages but no replication traffic until both are in the same cluster", async () => {
    const [a, b] = [await peers.node("a", { clusterId: "" }), await peers.node("b")];
    a.setPeers([b]);
    b.setPeers([a]);
    await until(() => a.linkTo(b).exchange.open && b.linkTo(a).exchange.open);
    b.transport.send("a", CATCH_UP);
    a.sendNumber(b, 1);
    b.sendNumber(a, 2);
    await until(() => a.received.length === 1 && b.received.length === 1);
    expect(b.linkTo(a).exchange.dropped).toBe(1);
    expect(a.isLinked(b) || b.isLinked(a)).toBe(false);
    expect([...a.linkChanges, ...b.linkChanges]).toEqual([]);

    a.transport.setClusterId(CLUSTER);
    await linked(a, b);
    b.transport.send("a", CATCH_UP);
    await until(() => a.received.length === 2);
    expect(a.received[1]!.message).toEqual(CATCH_UP);
    expect(a.linkTo(b).exchange.reconnects).toBe(0);
  });

  it("disconnect when they join different clusters", async () => {
    const [a, b] = [await peers.node("a", { clusterId: "" }), await peers.node("b", { clusterId: "" })];
    a.setPeers([b]);
    b.setPeers([a]);
    await until(() => a.linkTo(b).exchange.open && b.linkTo(a).exchange.open);
    a.transport.setClusterId("c1");
    b.transport.setClusterId("c2");
    await until(() => a.linkTo(b).exchange.lastGoodbye === "foreignCluster");
    expect([...a.linkChanges, ...b.linkChanges]).toEqual([]);
    expect(() => a.transport.setClusterId("c3")).toThrow();
  });
});

describe("an unknown peer", () => {
  /** Opens a raw stream, sends `frames`, and returns the goodbye message that the node replies with. */
  async function goodbyeTo(target: PeerNode, frames: readonly Buffer[]): Promise<Goodbye | undefined> {
    const client = new Client(target.address, credentials.createInsecure());
    const { path, requestSerialize, responseDeserialize } = PEER_SERVICE.exchange;
    const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
    const replies: Buffer[] = [];
    call.on("data", (bytes: Buffer) => replies.push(bytes));
    call.on("error", () => undefined);
    const ended = new Promise((resolve) => call.on("status", resolve));
    for (const frame of frames) call.write(frame);
    await ended;
    client.close();
    const frame = readFrame(replies.at(-1)!, new StringCache());
    return frame.kind === "frame" ? frame.goodbye : undefined;
  }

  it("that sends garbage is refused", async () => {
    const b = await peers.node("b");
    expect(await goodbyeTo(b, [Buffer.from("GET / HTTP/1.1")])).toMatchObject({ reason: "protocolError" });
  });

  it("that sends messages before the handshake is refused", async () => {
    const b = await peers.node("b");
    const frame = new FrameWriter();
    frame.message(CATCH_UP);
    expect(await goodbyeTo(b, [frame.take()])).toMatchObject({ reason: "protocolError" });
    expect(b.received).toEqual([]);
  });

  function hello(protocolVersion: number): Buffer {
    const frame = new FrameWriter();
    frame.hello({
      protocolVersion,
      clusterId: CLUSTER,
      nodeId: "a",
      storeId: "s",
      bootCount: 1,
      attempt: 1,
      targetNodeId: "b",
      targetStoreId: "",
      proof: new Uint8Array(0),
      clusterVersionMin: 2,
      clusterVersionMax: 2,
      certificate: new Uint8Array(0),
      startId: "s",
      startGeneration: 1,
    });
    return frame.take();
  }

  it("of another protocol version is refused", async () => {
    const b = await peers.node("b");
    expect(await goodbyeTo(b, [hello(1)])).toMatchObject({ reason: "protocolVersion" });
  });

  it("that runs a newer version is accepted, and its messages of unknown kinds are counted and reported once", async () => {
    const b = await peers.node("b");
    b.transport.setPeers(new Map([["a", { address: "127.0.0.1:1" }]]));
    const frame = new FrameWriter();
    frame.message(CATCH_UP);
    const known = frame.take();
    frame.goodbye({ reason: "stopping", detail: "" });
    // A Record containing only field 77, an empty message.
    const unknown = Buffer.from([(6 << 3) | 2, 3, 0xea, 0x04, 0]);
    await goodbyeTo(b, [
      hello(PROTOCOL_VERSION),
      Buffer.concat([unknown, known, unknown]),
      Buffer.concat([unknown, known]),
      frame.take(),
    ]);
    expect(b.received).toEqual([
      { from: "a", message: CATCH_UP },
      { from: "a", message: CATCH_UP },
    ]);
    expect(b.transport.links()[0]!.exchange.messagesUnknown).toBe(3);
    expect(b.logged.filter(({ msg }) => msg.includes("unknown kind"))).toMatchObject([
      { peer: "a", stream: "exchange", kind: 77 },
    ]);
  });

  it("that sends nothing is disconnected after a few heartbeats", async () => {
    const b = await peers.node("b");
    const silent = goodbyeTo(b, []);
    const reply = await Promise.race([silent, beatUntil(b, silent)]);
    expect(reply).toMatchObject({ reason: "silent" });
  });

  async function beatUntil(
    target: PeerNode,
    done: Promise<Goodbye | undefined>,
  ): Promise<Goodbye | undefined> {
    let over = false;
    void done.then(() => (over = true));
    await until(() => {
      target.clock.beat();
      return over;
    });
    return done;
  }
});
