import { describe, expect, it } from "vitest";
import { OnDemandLinks } from "../../../node/runtime/on-demand-links.js";
import type { PeerMessage } from "../../../replication/messages.js";
import { SimulatedClock, Skew } from "../../simulator/world/clock.js";
import { World } from "../../simulator/world/world.js";
import { numbered } from "../peer/peer-node.js";

/** Returns the links of a node whose only peer is "b". The test decides when the network's link opens. */
function start() {
  const world = new World(1);
  const skew = new Skew(world, { wallOffsetMs: 0, rate: 1 });
  const seen = { isOpen: false, dials: 0, failures: 0, sent: [] as PeerMessage[] };
  const setOpen = (isOpen: boolean): void => links.onLink("b", (seen.isOpen = isOpen));
  const send = (_: string, message: PeerMessage): void => void (seen.isOpen && seen.sent.push(message));
  const links = new OnDemandLinks({
    clock: new SimulatedClock(world, skew),
    network: {
      ...{ send, sendBulk: send, isLinked: () => seen.isOpen, waitingBytes: () => 0 },
      connect: () => seen.dials++,
      disconnect: () => seen.isOpen && setOpen(false),
    },
    onFailed: () => seen.failures++,
  });
  const setPeer = (peer = {}): void =>
    links.setPeers(new Map([["b", { isOnDemand: true, isLive: true, ...peer }]]));
  setPeer();
  return { links, seen, skew, setOpen, setPeer, pass: (ms: number) => world.within(ms + 1, world.sleep(ms)) };
}

describe("a link between two nodes that opens on demand (S19)", () => {
  it("opens for the first message, stays open while messages arrive, and closes after an idle minute", async () => {
    const { links, seen, setOpen, pass } = start();
    await pass(5_000);
    expect(seen.dials).toBe(0);
    for (const number of [1, 2]) links.send("b", numbered(number));
    setOpen(true);
    expect(seen.sent).toEqual([numbered(1), numbered(2)]);
    await pass(50_000);
    links.heard("b");
    await pass(50_000);
    expect(seen.isOpen).toBe(true);
    await pass(50_000);
    expect(seen).toMatchObject({ isOpen: false, dials: 1, failures: 0 });
    expect(links.isLinked("b")).toBe(true);
  });

  it("drops its messages if it does not open in time, and counts as broken until it opens", async () => {
    const { links, seen, setOpen, pass } = start();
    links.send("b", numbered(1));
    await pass(5_000);
    expect(links.isLinked("b")).toBe(false);
    expect(seen.dials).toBeGreaterThan(2);
    setOpen(true);
    expect(seen).toMatchObject({ failures: 1, sent: [] });
    expect(links.isLinked("b")).toBe(true);
  });

  it("counts as broken when it breaks in use, and is not dialed once gossip says that the peer is dead", async () => {
    const { links, seen, setOpen, setPeer, pass } = start();
    setOpen(true);
    setOpen(false);
    expect(links.isLinked("b")).toBe(false);
    setPeer({ isLive: false });
    await pass(5_000);
    links.send("b", numbered(1));
    expect([seen.dials, links.isLinked("b")]).toEqual([0, false]);
    setPeer();
    expect(links.isLinked("b")).toBe(true);
  });

  it("counts as broken at once if too many messages wait for it", () => {
    const { links, seen } = start();
    for (let i = 0; i < 2_000; i++) links.send("b", numbered(i));
    expect(seen.failures).toBe(1);
  });

  it("takes the time that a forwarded request has waited off its timeout (R11)", async () => {
    const { links, seen, setOpen, pass } = start();
    links.send("b", { kind: "forward", timeoutMs: 900, ageMs: 5 } as PeerMessage);
    await pass(600);
    setOpen(true);
    expect(seen.sent).toMatchObject([{ timeoutMs: 300, ageMs: 605 }]);
  });

  it("drops the waiting messages if the machine was suspended while it opened (R11)", () => {
    const { links, seen, skew, setOpen } = start();
    links.send("b", numbered(1));
    skew.errorMs = 3_600_000;
    setOpen(true);
    expect(seen).toMatchObject({ failures: 1, sent: [] });
  });
});
