/**
 * Tests links between nodes: ordering, failures, the bulk stream and shutdown. See peer-identities.test.ts for
 * admission.
 */
import { afterEach, describe, expect, it } from "vitest";
import { bulkLimits, DEFAULT_PEER_LIMITS } from "../../../node/peer/peer-limits.js";
import type { ControlMessage, PeerMessage } from "../../../replication/messages.js";
import { PeerGroup } from "./peer-group.js";
import { linked, numbered, until, type PeerNode } from "./peer-node.js";

const CATCH_UP: PeerMessage = { kind: "catchUp", partition: 1, epoch: 1, fromIndex: 1 };

const peers = new PeerGroup();
afterEach(() => peers.stop());

function beat(...nodes: PeerNode[]): void {
  for (const one of nodes) one.clock.beat();
}

/** Triggers a heartbeat on both nodes and waits until each has received the other's. */
async function beatAndHear(a: PeerNode, b: PeerNode): Promise<void> {
  const seen = b.linkTo(a).exchange.framesReceived;
  const heard = a.linkTo(b).exchange.framesReceived;
  beat(a, b);
  await until(
    () => b.linkTo(a).exchange.framesReceived > seen && a.linkTo(b).exchange.framesReceived > heard,
  );
}

describe("a connection between two nodes", () => {
  it("comes up at both ends and keeps the order of messages both ways", async () => {
    const [a, b] = await peers.pair();
    const numbers = Array.from({ length: 500 }, (_, i) => i);
    for (const number of numbers) {
      a.sendNumber(b, number);
      b.sendNumber(a, number);
      if (number % 50 === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    await until(() => a.received.length === 500 && b.received.length === 500);
    expect(a.numbers).toEqual(numbers);
    expect(b.numbers).toEqual(numbers);
    expect(a.received[0]!.from).toBe("b");
    expect(a.linkChanges).toEqual([{ peer: "b", up: true }]);
    expect(b.linkChanges).toEqual([{ peer: "a", up: true }]);
  });

  it("shortens the ballots of both ends, unless they are from an earlier start", async () => {
    const [a, b] = await peers.pair({ startId: "12345678" });
    const bytesOf = async (nodeId: string, boot: number): Promise<number> => {
      const message: PeerMessage = {
        kind: "takeOver",
        partition: 1,
        epoch: 1,
        ballot: { round: 1, nodeId, boot },
      };
      const before = a.linkTo(b).exchange.bytesSent;
      a.transport.send("b", message);
      await until(() => b.received.length === 1);
      expect(b.received.pop()!.message).toEqual(message);
      return a.linkTo(b).exchange.bytesSent - before;
    };
    const long = await bytesOf("a", 0x12345677);
    for (const nodeId of ["a", "b"]) expect(await bytesOf(nodeId, 0x12345678)).toBeLessThan(long);
  });

  it("batches all messages sent in one event loop turn into one frame", async () => {
    const [a, b] = await peers.pair();
    const before = a.linkTo(b).exchange;
    for (let i = 0; i < 100; i++) a.sendNumber(b, i);
    await until(() => b.received.length === 100);
    const after = a.linkTo(b).exchange;
    expect(after.framesSent - before.framesSent).toBe(1);
    expect(after.messagesSent - before.messagesSent).toBe(100);
    expect(after.bytesSent).toBeGreaterThan(before.bytesSent);
    expect(b.linkTo(a).exchange.messagesReceived).toBe(100);
  });

  it("splits a large batch of messages into frames of bounded size", async () => {
    const [a, b] = await peers.pair({ limits: { frameBytes: 10_000 } });
    const before = a.linkTo(b).exchange.framesSent;
    for (let i = 0; i < 40; i++) a.transport.send("b", numbered(i, new Uint8Array(1_000)));
    await until(() => b.received.length === 40);
    expect(b.numbers).toEqual(Array.from({ length: 40 }, (_, i) => i));
    expect(a.linkTo(b).exchange.framesSent - before).toBe(4);
  });

  it("carries messages larger than a frame or a flow control window, and drops those above the hard limit", async () => {
    const [a, b] = await peers.pair({ limits: { messageBytesMax: 9_000_000 } });
    a.transport.send("b", numbered(0, new Uint8Array(9_000_001)));
    a.transport.send("b", numbered(1, new Uint8Array(8_000_000).fill(7)));
    a.transport.send("b", numbered(2));
    await until(() => b.received.length === 2);
    expect(b.numbers).toEqual([1, 2]);
    const { bytes } = b.received[0]!.message as ControlMessage;
    expect(Buffer.compare(bytes, new Uint8Array(8_000_000).fill(7))).toBe(0);
    expect(a.linkTo(b).exchange).toMatchObject({ dropped: 1, open: true });
    expect(a.transport.oversizedMessages).toBe(1);
  });

  it("drops and counts what is sent while it is down", async () => {
    const a = await peers.node("a");
    const b = await peers.node("b");
    b.setPeers([a]);
    b.sendNumber(a, 1);
    b.transport.sendBulk("a", numbered(2));
    expect(b.isLinked(a)).toBe(false);
    expect(b.linkTo(a)).toMatchObject({ up: false, exchange: { dropped: 1 }, bulk: { dropped: 1 } });
    b.transport.send("nobody", CATCH_UP);
  });

  it("is not duplicated when both ends start, restart and dial simultaneously", async () => {
    const nodes = await Promise.all(["d", "b", "a", "c"].map((name) => peers.node(name)));
    for (const one of nodes) one.setPeers(nodes);
    for (const one of nodes)
      for (const other of nodes) if (one !== other) one.transport.peerAlive(other.nodeId);
    for (const one of nodes) for (const other of nodes) if (one !== other) await linked(one, other);
    for (const one of nodes) {
      for (const other of nodes) if (one !== other) one.sendNumber(other, 1);
    }
    await until(() => nodes.every((one) => one.received.length === 3));
    for (const one of nodes) {
      expect(one.transport.links()).toHaveLength(3);
      expect(one.linkChanges).toHaveLength(3);
      for (const link of one.transport.links())
        expect(link).toMatchObject({ up: true, exchange: { reconnects: 0 } });
    }
  });

  it("measures its round trip by heartbeats", async () => {
    const [a, b] = await peers.pair();
    beat(a, b);
    await until(() => a.linkTo(b).exchange.roundTripMs !== undefined);
    await until(() => b.linkTo(a).exchange.roundTripMs !== undefined);
    expect(a.linkTo(b).exchange.roundTripMs).toBeGreaterThanOrEqual(0);
  });

  it("is never opened from a node to itself, and sending to oneself throws", async () => {
    const a = await peers.node("a");
    a.setPeers([a]);
    expect(a.transport.links()).toEqual([]);
    expect(() => a.transport.send("a", CATCH_UP)).toThrow();
    expect(() => a.transport.sendBulk("a", CATCH_UP)).toThrow();
  });
});

describe("failure handling on a connection between two nodes", () => {
  it("both ends notice a closed socket, and reconnect", async () => {
    const [a, b, proxy] = await peers.pairThroughProxy();
    proxy.drop();
    await until(() => a.linkChanges.length >= 2 && b.linkChanges.length >= 2);
    await linked(a, b);
    expect(a.linkChanges.map(({ up }) => up)).toEqual([true, false, true]);
    expect(b.linkChanges.map(({ up }) => up)).toEqual([true, false, true]);
  });

  it("the connection goes down with the peer's server, and comes back at the peer's new address", async () => {
    const [a, b] = await peers.pair();
    b.breakServer();
    await until(() => !a.isLinked(b) && !b.isLinked(a));
    await b.listen();
    a.setPeers([b]);
    await linked(a, b);
    a.sendNumber(b, 1);
    await until(() => b.received.length === 1);
    expect(a.linkChanges.map(({ up }) => up)).toEqual([true, false, true]);
    expect(a.linkTo(b).exchange.reconnects).toBe(1);
  });

  it("both ends detect a hung socket by missed heartbeats, and reconnect", async () => {
    const [a, b, proxy] = await peers.pairThroughProxy();
    proxy.hang();
    for (let i = 0; i <= DEFAULT_PEER_LIMITS.silentHeartbeatsMax; i++) beat(a, b);
    expect(a.isLinked(b)).toBe(false);
    expect(b.isLinked(a)).toBe(false);
    expect(a.linkTo(b).exchange.lastGoodbye).toBe("silent");
    expect(b.linkTo(a).exchange.lastGoodbye).toBe("silent");
    await linked(a, b);
    expect(proxy.connections).toBe(2);
    a.sendNumber(b, 1);
    b.sendNumber(a, 2);
    await until(() => a.received.length === 1 && b.received.length === 1);
  });

  it("an idle connection stays up as long as heartbeats arrive", async () => {
    const [a, b] = await peers.pair();
    for (let i = 1; i <= 3 * DEFAULT_PEER_LIMITS.silentHeartbeatsMax; i++) await beatAndHear(a, b);
    expect(a.linkChanges).toHaveLength(1);
  });

  it("a new connection replaces the old one even if the accepting node has not noticed that it broke", async () => {
    const [a, b, proxy] = await peers.pairThroughProxy();
    proxy.dropClients();
    await until(() => b.linkTo(a).exchange.reconnects === 1 && a.linkTo(b).exchange.reconnects === 1);
    await linked(a, b);
    expect(b.linkChanges.map(({ up }) => up)).toEqual([true, false, true]);
    b.sendNumber(a, 1);
    await until(() => a.received.length === 1);
  });

  it("a node reconnects as soon as gossip reports the peer alive, however long the backoff", async () => {
    const [a, b] = [
      await peers.node("a", { limits: { backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 } }),
      await peers.node("b"),
    ];
    a.setPeers([b]);
    await until(() => a.linkTo(b).exchange.lastGoodbye === "unknownNode");
    b.setPeers([a]);
    a.transport.peerAlive("b");
    await linked(a, b);
  });

  it("the connection is reset when its send queue is full, and the lost messages are counted", async () => {
    const limits = { queueBytesMax: 300_000, inFlightBytesMax: 100_000, frameBytes: 50_000 };
    const [a, b, proxy] = await peers.pairThroughProxy({ limits });
    proxy.hang();
    let sent = 0;
    while (a.linkTo(b).exchange.dropped === 0) {
      for (let i = 0; i < 20; i++) a.transport.send("b", numbered(sent++, new Uint8Array(10_000)));
      expect(a.linkTo(b).exchange.queuedBytes).toBeLessThan(600_000);
      await new Promise((resolve) => setImmediate(resolve));
    }
    expect(a.linkChanges.map(({ up }) => up)).toEqual([true, false]);
    expect(a.linkTo(b).exchange.lastGoodbye).toBe("overflow");
    expect(a.linkTo(b).exchange.dropped).toBeGreaterThan(20);
    await until(() => a.isLinked(b));
    a.sendNumber(b, sent);
    await until(() => b.numbers.at(-1) === sent);
    // Apart from the message sent after the reset, the received messages must be a prefix of those sent.
    const numbers = b.numbers.slice(0, -1);
    expect(numbers).toEqual(numbers.map((_, i) => i));
  });
});

describe("the stream for bulk data between two nodes", () => {
  it("is opened on its own connection when the dialing node first sends bulk data", async () => {
    const [a, b, proxy] = await peers.pairThroughProxy();
    expect(proxy.connections).toBe(1);
    expect(a.linkTo(b).bulk.open).toBe(false);
    a.transport.sendBulk("b", CATCH_UP);
    a.transport.sendBulk("b", { ...CATCH_UP, fromIndex: 2 });
    await until(() => b.received.length === 2);
    expect(b.received.map(({ message }) => message)).toEqual([CATCH_UP, { ...CATCH_UP, fromIndex: 2 }]);
    expect(proxy.connections).toBe(2);
  });

  it("has a longer timeout than the main stream, and its failure leaves the main stream up", async () => {
    const [a, b, proxy] = await peers.pairThroughProxy();
    a.transport.sendBulk("b", CATCH_UP);
    await until(() => b.received.length === 1);
    proxy.hang(1);
    for (let i = 0; i <= DEFAULT_PEER_LIMITS.silentHeartbeatsMax; i++) await beatAndHear(a, b);
    expect(a.linkTo(b).bulk.open && b.linkTo(a).bulk.open).toBe(true);
    const { silentHeartbeatsMax } = bulkLimits(DEFAULT_PEER_LIMITS);
    for (let i = 0; i <= silentHeartbeatsMax; i++) await beatAndHear(a, b);
    expect(a.linkTo(b).bulk).toMatchObject({ open: false, lastGoodbye: "silent" });
    expect(b.linkTo(a).bulk).toMatchObject({ open: false, lastGoodbye: "silent" });
    expect([...a.linkChanges, ...b.linkChanges]).toHaveLength(2);
  });

  it("is also opened when the node that accepted the connection is the first to send bulk data", async () => {
    const [a, b] = await peers.pair();
    b.transport.sendBulk("a", CATCH_UP);
    b.transport.sendBulk("a", { ...CATCH_UP, fromIndex: 2 });
    await until(() => a.received.length === 2);
    expect(a.received.map(({ message }) => message)).toEqual([CATCH_UP, { ...CATCH_UP, fromIndex: 2 }]);
    expect(b.linkTo(a).bulk).toMatchObject({ open: true, dropped: 0 });
  });

  it("closes with the main stream, and reopens when it is needed again", async () => {
    const [a, b] = await peers.pair();
    a.transport.sendBulk("b", CATCH_UP);
    await until(() => b.received.length === 1);
    b.breakServer();
    await until(() => !a.linkTo(b).bulk.open && !b.linkTo(a).bulk.open);
    await b.listen();
    a.setPeers([b]);
    await linked(a, b);
    a.transport.peerAlive("b");
    a.transport.sendBulk("b", CATCH_UP);
    await until(() => b.received.length === 2);
  });
});

describe("stopping the peer transport", () => {
  it("notifies the peers and leaves no socket or timer open", async () => {
    const handles = () =>
      process
        .getActiveResourcesInfo()
        .filter((name) => /TCP|Timeout/.test(name))
        .sort();
    const before = handles();
    const [a, b] = await peers.pair();
    a.transport.sendBulk("b", CATCH_UP);
    await until(() => b.received.length === 1);
    await a.stop();
    await until(() => b.linkTo(a).exchange.lastGoodbye === "stopping");
    expect(a.linkChanges.at(-1)).toEqual({ peer: "b", up: false });
    await b.stop();
    await until(() => handles().length <= before.length);
  });

  it("waits for a hung peer no longer than the stop timeout", async () => {
    const [a, , proxy] = await peers.pairThroughProxy({ limits: { stopTimeoutMs: 10 } });
    proxy.hang();
    await a.transport.stop();
    expect(a.transport.links()).toEqual([]);
  });
});

it.each([
  ["smaller", "a", "b"],
  ["greater", "b", "a"],
])("the node with the %s id can open a link on demand, close it and open it again", async (_, own, other) => {
  const [caller, callee] = [await peers.node(own), await peers.node(other)];
  const onDemand = ({ nodeId, storeId, address }: PeerNode) =>
    new Map([[nodeId, { storeId, address, isOnDemand: true }]]);
  caller.transport.setPeers(onDemand(callee));
  callee.transport.setPeers(onDemand(caller));
  for (const round of [1, 2]) {
    // Connect an unrelated pair first. If the caller dialed on its own, it would be connected by then.
    await peers.pair();
    expect(caller.isLinked(callee)).toBe(false);
    caller.transport.connect(other);
    await linked(caller, callee);
    caller.transport.sendBulk(other, numbered(round));
    await until(() => callee.received.length === round);
    caller.transport.disconnect(other);
    await until(() => !callee.isLinked(caller));
  }
  expect(callee.linkChanges.map(({ up }) => up)).toEqual([true, false, true, false]);
  expect([...caller.logged, ...callee.logged]).toEqual([]);
});
