import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { NodeKey } from "../../../core/node-key.js";
import { encodeClaim, encodeRecord, type Claim } from "../../../gossip/wire/claim.js";
import { gossipConfig, type GossipConfig } from "../../../gossip/swim/gossip-config.js";
import type { GossipEvent } from "../../../gossip/swim/gossip-event.js";
import type { MemberRecord } from "../../../gossip/wire/member.js";
import type { SwimEffect, Source } from "../../../gossip/swim/effects.js";
import {
  DATAGRAM_BYTES_MAX,
  decodePacket,
  encodeHeader,
  encodePacket,
  type Message,
  type Packet,
} from "../../../gossip/wire/packet.js";
import { Swim } from "../../../gossip/swim/swim.js";
import { SEAL_BYTES } from "../../../gossip/wire/keyring.js";
import { claimOf, recordOf } from "./local-member.js";

const SELF = recordOf(1);
const PEER = recordOf(2);

function swimOf(self: MemberRecord = SELF, config: Partial<GossipConfig> = {}): Swim {
  return new Swim(new SeededRandom(1), { config: gossipConfig(config), self, nowMs: 0 });
}

function packetFrom(sender: MemberRecord, message: Message, claims: readonly Claim[] = []): Uint8Array {
  const header = encodeHeader({ ...sender, clusterId: sender.status.clusterId });
  return encodePacket(header, message, claims.map(encodeClaim));
}

function source(of: MemberRecord, transport: Source["transport"] = "datagram"): Source {
  return { host: of.host, port: of.port, transport };
}

/**
 * Builds the `Source` for a reply to a request that this node sent to `of`, addressed either as a member or as a seed.
 */
function responseOf(of: MemberRecord, as: "member" | "seed" = "member"): Source {
  const { nodeId, host, port } = of;
  return { ...source(of, "stream"), asked: as === "seed" ? { host, port } : { nodeId, host, port } };
}

/** Delivers a message from `from` and returns the effects. */
function hear(
  swim: Swim,
  from: MemberRecord,
  message: Message,
  claims: readonly Claim[] = [],
  nowMs = 0,
): SwimEffect[] {
  return swim.receive(packetFrom(from, message, claims), source(from), nowMs);
}

function meet(swim: Swim, ...peers: MemberRecord[]): void {
  for (const peer of peers) hear(swim, peer, { kind: "gossip" }, [claimOf(peer)]);
}

function events(effects: readonly SwimEffect[]): GossipEvent[] {
  return effects.flatMap((effect) => (effect.kind === "event" ? [effect.event] : []));
}

function packets(effects: readonly SwimEffect[]): { to: number; packet: Packet }[] {
  return effects.flatMap((effect) => {
    if (effect.kind === "event") return [];
    const decoded = decodePacket(effect.bytes);
    if (decoded.kind !== "packet") throw new Error(decoded.reason);
    return [{ to: effect.kind === "reply" ? 0 : effect.to.port, packet: decoded.packet }];
  });
}

function sent<K extends Message["kind"]>(
  effects: readonly SwimEffect[],
  kind: K,
): { to: number; packet: Packet }[] {
  return packets(effects).filter(({ packet }) => packet.message.kind === kind);
}

/** Runs the state machine until `endMs` without any replies. */
function runUntil(swim: Swim, endMs: number): SwimEffect[] {
  const effects: SwimEffect[] = [];
  while (swim.wakeMs <= endMs) effects.push(...swim.tick(swim.wakeMs));
  return effects;
}

describe("a node whose data directory is banned from the cluster", () => {
  const fenced = new Set([PEER.storeId]);

  test("is removed from the members, and is told so", () => {
    const swim = swimOf();
    meet(swim, PEER);
    const effects = swim.setFencedStores(fenced, 0);
    expect(swim.get(PEER.nodeId)).toBeUndefined();
    expect(events(effects)).toMatchObject([
      { kind: "forgotten" },
      { kind: "storeFenced", refusedSelf: false, name: "node-2", storeId: PEER.storeId },
    ]);
    expect(sent(effects, "refusal")).toMatchObject([{ to: PEER.port }]);
  });

  test("is refused when it comes back, and gossip about it changes nothing", () => {
    const swim = swimOf();
    swim.setFencedStores(fenced, 0);
    const returned = recordOf(2, { incarnation: 99 });
    const bytes = packetFrom(returned, { kind: "syncRequest" }, [claimOf(returned)]);
    const effects = swim.receive(bytes, source(returned, "stream"), 0);
    const reply = packets(effects).find(({ to }) => to === 0);
    expect(reply?.packet.message).toMatchObject({ kind: "refusal", reason: "storeFenced" });
    expect(events(effects)).toMatchObject([{ kind: "storeFenced", refusedSelf: false, name: "node-2" }]);
    hear(swim, recordOf(3), { kind: "gossip" }, [claimOf(recordOf(3)), claimOf(returned, { state: "dead" })]);
    expect(swim.members().map(({ name }) => name)).toEqual(["node-1", "node-3"]);
  });

  test.each(["datagram", "stream"] as const)(
    "does not trust an unsolicited refusal (%s), but asks that member at its known address",
    (transport) => {
      const swim = swimOf();
      meet(swim, PEER);
      const refusal = packetFrom(PEER, { kind: "refusal", reason: "storeFenced", holder: PEER });
      const hinted = swim.receive(refusal, { ...source(PEER, transport), port: 9 }, 0);
      expect(events(hinted)).toEqual([]);
      expect(sent(hinted, "syncRequest")).toMatchObject([{ to: PEER.port }]);
      const told = swim.receive(refusal, responseOf(PEER), 0);
      expect(events(told)).toMatchObject([
        { kind: "storeFenced", refusedSelf: true, nodeId: PEER.nodeId, bySeed: false },
      ]);
    },
  );

  test("reports whether a seed refused it, and accepts a refusal only from the node that it asked", () => {
    const refusal = { kind: "refusal", reason: "storeFenced", holder: PEER } as const;
    const bySeed = swimOf().receive(packetFrom(PEER, refusal), responseOf(PEER, "seed"), 0);
    expect(events(bySeed)).toMatchObject([{ kind: "storeFenced", refusedSelf: true, bySeed: true }]);
    expect(events(swimOf().receive(packetFrom(recordOf(3), refusal), responseOf(PEER), 0))).toEqual([]);
  });

  test("knows that a seed refused it, even if it had asked that node as an ordinary member", () => {
    const refusal = { kind: "refusal", reason: "storeFenced", holder: PEER } as const;
    const effects = swimOf().receive(packetFrom(PEER, refusal), { ...responseOf(PEER), isSeed: true }, 0);
    expect(events(effects)).toMatchObject([{ kind: "storeFenced", refusedSelf: true, bySeed: true }]);
  });

  test("never removes itself from its own member list", () => {
    const swim = swimOf();
    swim.setFencedStores(new Set([SELF.storeId]), 0);
    expect(swim.members().map(({ name }) => name)).toEqual(["node-1"]);
  });
});

describe("a ping", () => {
  test("is acknowledged to the address that it came from", () => {
    const effects = hear(swimOf(), PEER, { kind: "ping", sequence: 7, target: SELF.nodeId });
    expect(sent(effects, "ack")).toMatchObject([{ to: PEER.port, packet: { message: { sequence: 7 } } }]);
  });

  test("for a node that previously had this address gets no reply", () => {
    expect(hear(swimOf(), PEER, { kind: "ping", sequence: 7, target: "someone-else" })).toEqual([]);
  });

  test("over TCP gets its reply over the same connection", () => {
    const bytes = packetFrom(PEER, { kind: "ping", sequence: 7, target: SELF.nodeId });
    expect(swimOf().receive(bytes, source(PEER, "stream"), 0)).toMatchObject([{ kind: "reply" }]);
  });

  test("that carries a suspicion of this node gets the refutation in its reply", () => {
    const swim = swimOf();
    const accusation = claimOf(SELF, { state: "suspect", accusers: [PEER.nodeId] });
    const ping = { kind: "ping", sequence: 7, target: SELF.nodeId } as const;
    const refuted = { state: "alive", record: { nodeId: SELF.nodeId, incarnation: SELF.incarnation + 1 } };
    const [first] = sent(hear(swim, PEER, ping, [accusation]), "ack");
    expect(first!.packet.claims[0]).toMatchObject(refuted);
    runUntil(swim, 5_000);
    const [again] = sent(hear(swim, PEER, ping, [accusation], 5_000), "ack");
    expect(again!.packet.claims[0]).toMatchObject(refuted);
  });
});

describe("a member that does not reply", () => {
  test("is pinged, then probed through relays and TCP, then suspected, then declared dead", () => {
    const swim = swimOf();
    meet(swim, PEER, recordOf(3), recordOf(4), recordOf(5));
    const effects = runUntil(swim, 2_500);
    const [ping] = sent(effects, "ping");
    const target = ping!.to;
    const requests = sent(effects, "pingRequest");
    expect(requests.length).toBeGreaterThanOrEqual(3);
    expect(requests.slice(0, 3).map(({ to }) => to)).not.toContain(target);
    expect(effects).toContainEqual(
      expect.objectContaining({ kind: "exchange", to: expect.objectContaining({ port: target }) }),
    );
    expect(events(effects)).toContainEqual(
      expect.objectContaining({ kind: "suspected", member: expect.objectContaining({ port: target }) }),
    );
    const later = events(runUntil(swim, 60_000));
    expect(later).toContainEqual(
      expect.objectContaining({ kind: "died", member: expect.objectContaining({ port: target }) }),
    );
  });

  test("stays alive when a relay reports its ack", () => {
    const swim = swimOf();
    meet(swim, PEER, recordOf(3));
    let effects: SwimEffect[] = [];
    while (sent(effects, "pingRequest").length === 0) effects = swim.tick(swim.wakeMs);
    const [request] = sent(effects, "pingRequest");
    const { sequence } = request!.packet.message as { sequence: number };
    const relay = [PEER, recordOf(3)].find(({ port }) => port === request!.to)!;
    hear(swim, relay, { kind: "ack", sequence }, [], 1_200);
    expect(swim.probeCounts.probeFailures).toBe(0);
    expect(swim.members().every(({ state }) => state === "alive")).toBe(true);
  });

  test("is not kept alive by an ack from a node that was not asked", () => {
    const swim = swimOf();
    meet(swim, PEER);
    const [ping] = sent(runUntil(swim, 1_000), "ping");
    const { sequence } = ping!.packet.message as { sequence: number };
    hear(swim, recordOf(9), { kind: "ack", sequence }, [], 1_000);
    runUntil(swim, 2_100);
    expect(swim.get(PEER.nodeId)?.state).toBe("suspect");
  });

  test("is told first, in the next ping, that it is suspected", () => {
    const swim = swimOf();
    meet(swim, PEER);
    runUntil(swim, 2_100);
    const [ping] = sent(runUntil(swim, 4_500), "ping");
    expect(ping!.packet.claims[0]).toMatchObject({ state: "suspect", record: { nodeId: PEER.nodeId } });
  });
});

describe("the grace period before a suspected node is declared dead", () => {
  test("is shorter if other nodes confirm the suspicion, and is canceled if the suspect refutes it", () => {
    const diesAtMs = (accusers: readonly string[]): number => {
      const swim = swimOf(SELF, { probeIntervalMs: 100_000, probeTimeoutMs: 50_000 });
      meet(swim, PEER, recordOf(3), recordOf(4), recordOf(5), recordOf(6));
      for (const accuser of accusers) {
        hear(swim, recordOf(3), { kind: "gossip" }, [
          claimOf(PEER, { state: "suspect", accusers: [accuser] }),
        ]);
      }
      while (swim.get(PEER.nodeId)?.state === "suspect") swim.tick(swim.wakeMs);
      return swim.get(PEER.nodeId)!.stateSinceMs;
    };
    expect(diesAtMs(["a", "b"])).toBeLessThan(diesAtMs(["a"]));
    expect(diesAtMs(["a", "a"])).toBe(diesAtMs(["a"]));

    const swim = swimOf();
    meet(swim, PEER);
    hear(swim, PEER, { kind: "gossip" }, [claimOf(PEER, { state: "suspect", accusers: ["a"] })]);
    const effects = hear(swim, PEER, { kind: "gossip" }, [claimOf({ ...PEER, incarnation: 2 })]);
    expect(events(effects)).toMatchObject([{ kind: "recovered" }]);
  });

  test("does not expire because this process was paused", () => {
    const swim = swimOf();
    meet(swim, PEER);
    runUntil(swim, 2_100);
    expect(swim.get(PEER.nodeId)?.state).toBe("suspect");
    swim.tick(60_000);
    expect(swim.get(PEER.nodeId)?.state).toBe("suspect");
    runUntil(swim, 90_000);
    expect(swim.get(PEER.nodeId)?.state).toBe("dead");
  });
});

describe("an indirect ping request", () => {
  test("is carried out, and the ack is relayed with the requester's sequence number", () => {
    const swim = swimOf();
    meet(swim, PEER, recordOf(3));
    const request = { kind: "pingRequest", sequence: 99, target: PEER.nodeId } as const;
    const [ping] = sent(hear(swim, recordOf(3), request), "ping");
    expect(ping!.to).toBe(PEER.port);
    const { sequence } = ping!.packet.message as { sequence: number };
    const [ack] = sent(hear(swim, PEER, { kind: "ack", sequence }), "ack");
    expect(ack).toMatchObject({ to: recordOf(3).port, packet: { message: { sequence: 99 } } });
  });

  test("is followed by a nack if the target does not reply", () => {
    const swim = swimOf();
    meet(swim, PEER, recordOf(3));
    hear(swim, recordOf(3), { kind: "pingRequest", sequence: 99, target: PEER.nodeId });
    expect(sent(runUntil(swim, 400), "nack")).toMatchObject([
      { to: recordOf(3).port, packet: { message: { sequence: 99 } } },
    ]);
  });

  test("cannot make this node ping a non-member", () => {
    const swim = swimOf();
    meet(swim, PEER);
    const effects = hear(swim, PEER, { kind: "pingRequest", sequence: 1, target: "outsider" });
    expect(packets(effects).map(({ packet }) => packet.message.kind)).toEqual(["nack"]);
  });
});

describe("gossip with conflicting cluster ids, node names or node ids", () => {
  const red = recordOf(1, { status: { clusterId: "red" } });
  const blue = recordOf(2, { status: { clusterId: "blue" } });

  test("a packet from another cluster is reported and refused, and its contents are ignored", () => {
    const swim = swimOf(red);
    const effects = hear(swim, blue, { kind: "gossip" }, [claimOf(recordOf(3))]);
    expect(events(effects)).toMatchObject([{ kind: "foreignCluster", clusterId: "blue", name: "node-2" }]);
    expect(sent(effects, "refusal")).toMatchObject([{ to: blue.port, packet: { claims: [] } }]);
    expect(swim.members()).toHaveLength(1);
    expect(hear(swim, blue, { kind: "gossip" })).toEqual([]);
  });

  test("a refusal from a foreign cluster is reported and gets no reply", () => {
    const refusal = { kind: "refusal", reason: "foreignCluster", holder: blue } as const;
    const effects = hear(swimOf(red), blue, refusal);
    expect(events(effects)).toMatchObject([{ kind: "foreignCluster", clusterId: "blue" }]);
    expect(packets(effects)).toEqual([]);
  });

  test("a node without a cluster cannot spread one cluster's members into another", () => {
    const swim = swimOf(red);
    const bridge = recordOf(3);
    const effects = hear(swim, bridge, { kind: "gossip" }, [claimOf(bridge), claimOf(blue)]);
    expect(events(effects).map(({ kind }) => kind)).toEqual(["joined", "foreignCluster"]);
    expect(swim.get(blue.nodeId)).toBeUndefined();
  });

  test("joining a cluster drops the members of other clusters", () => {
    const swim = swimOf();
    meet(swim, blue, recordOf(3, { status: { clusterId: "green" } }));
    const dropped = events(swim.setClusterId("green", 0));
    expect(dropped.map(({ kind }) => kind)).toEqual(["forgotten", "foreignCluster"]);
    expect(swim.members().map(({ name }) => name)).toEqual(["node-1", "node-3"]);
  });

  test("a second node with the same name is reported, notified and not admitted", () => {
    const swim = swimOf();
    const twin = recordOf(2, { name: SELF.name });
    const effects = hear(swim, PEER, { kind: "gossip" }, [claimOf(twin)]);
    expect(events(effects)).toMatchObject([
      { kind: "nameConflict", refusedSelf: false, nodeId: twin.nodeId },
    ]);
    expect(sent(effects, "refusal")).toMatchObject([{ to: twin.port }]);
    expect(swim.members()).toHaveLength(1);
  });

  test("a node of the cluster takes its name back from a node without a cluster, and keeps it", () => {
    const swim = swimOf(red);
    const member = recordOf(3, { status: { clusterId: "red" } });
    const empty = recordOf(4, { name: member.name });
    for (const record of [empty, member, empty]) hear(swim, record, { kind: "gossip" }, [claimOf(record)]);
    expect(swim.members().map(({ nodeId }) => nodeId)).toEqual([red.nodeId, member.nodeId]);
  });

  test("a member withdraws in favor of another process with the same node id only when that process replies", () => {
    const twin = recordOf(1, { incarnation: 50, port: 9 });
    const swim = swimOf();
    swim.receive(packetFrom(PEER, { kind: "syncReply" }, [claimOf(PEER)]), responseOf(PEER, "seed"), 0);
    const unasked = packetFrom(PEER, { kind: "gossip" }, [claimOf(twin)]);
    const heard = swim.receive(unasked, { ...source(PEER, "stream"), port: 9 }, 0);
    expect(events(heard)).toEqual([]);
    expect(sent(heard, "syncRequest")).toMatchObject([{ to: PEER.port }]);
    const reply = packetFrom(PEER, { kind: "syncReply" }, [claimOf(twin)]);
    const told = swim.receive(reply, responseOf(PEER), 0);
    expect(events(told)).toEqual([]);
    expect(sent(told, "syncRequest")).toMatchObject([{ to: 9 }]);
    const there = packetFrom(twin, { kind: "syncReply" }, [claimOf(twin)]);
    expect(events(swim.receive(there, responseOf(twin), 0))).toMatchObject([
      { kind: "identityConflict", refusedSelf: true, address: { port: 9 } },
    ]);
    expect(packets(swim.leave(0))).toEqual([]);
  });
});

describe("a node that signs its gossip records", () => {
  const key = NodeKey.create();
  const self = recordOf(1, { nodeId: key.nodeId });
  const keyedSwim = (): Swim =>
    new Swim(new SeededRandom(1), { config: gossipConfig(), self, key, nowMs: 0 });
  const signed = (record: MemberRecord, by: NodeKey): Claim => ({
    ...claimOf(record),
    recordBytes: encodeRecord(record, by),
  });

  test.each(["no key", "another key"])("ignores forged records of itself signed with %s", (how) => {
    const elsewhere = recordOf(1, { nodeId: key.nodeId, bootCount: 9, incarnation: 2 ** 40, port: 9 });
    const forged = how === "no key" ? claimOf(elsewhere) : signed(elsewhere, NodeKey.create());
    const swim = keyedSwim();
    const told = swim.receive(packetFrom(PEER, { kind: "syncReply" }, [forged]), responseOf(PEER, "seed"), 0);
    expect(events(told)).toMatchObject([{ kind: "packetRefused", reason: "forged" }]);
    expect(swim.self.incarnation).toBe(self.incarnation);
    const genuine = packetFrom(PEER, { kind: "syncReply" }, [signed(elsewhere, key)]);
    expect(events(keyedSwim().receive(genuine, responseOf(PEER, "seed"), 0))).toMatchObject([
      { kind: "identityConflict", refusedSelf: true, bootCount: 9 },
    ]);
  });

  test("cannot have its address changed in other nodes' member lists by a forged record", () => {
    const swim = swimOf(recordOf(4));
    hear(swim, self, { kind: "gossip" }, [signed(self, key)]);
    const moved = { ...self, incarnation: 99, port: 9 };
    for (const forged of [claimOf(moved), signed(moved, NodeKey.create())]) {
      hear(swim, recordOf(3), { kind: "gossip" }, [forged]);
      expect(swim.get(self.nodeId)?.port).toBe(self.port);
    }
    hear(swim, recordOf(3), { kind: "gossip" }, [signed(moved, key)]);
    expect(swim.get(self.nodeId)?.port).toBe(9);
  });
});

describe("a full sync of member lists between two nodes", () => {
  test("sends all members, including dead ones, and introduces the two nodes to each other", () => {
    const swim = swimOf();
    hear(swim, PEER, { kind: "gossip" }, [claimOf(PEER, { state: "dead" })]);
    const asker = recordOf(3);
    const bytes = packetFrom(asker, { kind: "syncRequest" }, [claimOf(asker)]);
    const [reply] = sent(swim.receive(bytes, source(asker, "stream"), 0), "syncReply");
    expect(reply!.packet.claims.map(({ record, state }) => [record.name, state])).toEqual([
      ["node-1", "alive"],
      ["node-2", "dead"],
      ["node-3", "alive"],
    ]);
    const newcomer = swimOf(asker);
    expect(newcomer.hasJoined).toBe(false);
    newcomer.receive(
      packetFrom(SELF, { kind: "syncReply" }, reply!.packet.claims),
      responseOf(SELF, "seed"),
      0,
    );
    expect(newcomer.hasJoined).toBe(true);
    expect(newcomer.members()).toHaveLength(3);
  });

  test("is ignored if it is requested over UDP, where the sender's address may be forged", () => {
    expect(hear(swimOf(), PEER, { kind: "syncRequest" })).toEqual([]);
  });
});

test("a leaving node announces it, keeps replying, and does not refute its own departure", () => {
  const swim = swimOf();
  meet(swim, PEER);
  const effects = swim.leave(0);
  expect(packets(effects)[0]!.packet.claims).toContainEqual(
    expect.objectContaining({ state: "left", record: expect.objectContaining({ nodeId: SELF.nodeId }) }),
  );
  hear(swim, PEER, { kind: "gossip" }, [claimOf(SELF, { state: "suspect" })]);
  expect(swim.self.state).toBe("left");
  expect(sent(runUntil(swim, 10_000), "ping")).toEqual([]);
  expect(sent(hear(swim, PEER, { kind: "ping", sequence: 1, target: SELF.nodeId }), "ack")).toHaveLength(1);
});

test("no datagram exceeds the packet size limit, however much there is to gossip", () => {
  const swim = swimOf();
  const many = Array.from({ length: 200 }, (_, i) => recordOf(i + 2, { name: `n${i}-${"x".repeat(50)}` }));
  meet(swim, ...many);
  const effects = runUntil(swim, 5_000);
  const sizes = effects.flatMap((effect) => (effect.kind === "datagram" ? [effect.bytes.length] : []));
  expect(sizes.length).toBeGreaterThan(10);
  expect(Math.max(...sizes)).toBeLessThanOrEqual(DATAGRAM_BYTES_MAX - SEAL_BYTES);
});

test("the SWIM core survives any mix of valid packets, damaged packets and clock ticks", () => {
  const good = [
    packetFrom(PEER, { kind: "gossip" }, [claimOf(PEER)]),
    packetFrom(PEER, { kind: "gossip" }, [
      claimOf(SELF, { state: "dead" }),
      claimOf(PEER, { state: "suspect" }),
    ]),
    packetFrom(PEER, { kind: "ping", sequence: 1, target: SELF.nodeId }, [claimOf(recordOf(3))]),
    packetFrom(PEER, { kind: "syncRequest" }, [claimOf(recordOf(4), { state: "left" })]),
    packetFrom(PEER, { kind: "refusal", reason: "nameConflict", holder: PEER }),
  ];
  const step = fc.record({
    packet: fc.nat(good.length - 1),
    damage: fc.array(fc.tuple(fc.nat(300), fc.nat(255)), { maxLength: 3 }),
    transport: fc.constantFrom("datagram" as const, "stream" as const),
    passMs: fc.nat(3_000),
  });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const swim = swimOf(SELF, { membersMax: 8 });
      let nowMs = 0;
      for (const { packet, damage, transport, passMs } of steps) {
        nowMs += passMs;
        runUntil(swim, nowMs);
        const bytes = Uint8Array.from(good[packet]!);
        for (const [place, value] of damage) bytes[place % bytes.length] = value;
        packets(swim.receive(bytes, source(PEER, transport), nowMs));
        expect(swim.self.state).toBe("alive");
        expect(swim.members().length).toBeLessThanOrEqual(8);
      }
    }),
    { numRuns: 150 },
  );
});

test("a flood of unreadable packets from many addresses causes only a limited number of warnings", () => {
  const swim = swimOf(recordOf(4));
  const reportsAt = (nowMs: number) =>
    Array.from({ length: 1_000 }, (_, i) => ({ host: `10.0.${i >> 8}.${i & 255}`, port: 1 }))
      .flatMap((from) => events(swim.refusePacket("plain", from, nowMs)))
      .filter(({ kind }) => kind === "packetRefused").length;
  expect([0, 9_999, 10_000].map(reportsAt)).toEqual([32, 0, 32]);
});
