import { expect, it } from "vitest";
import { PeerLinks } from "../../../node/runtime/peer-links.js";
import { SystemClock } from "../../../core/system.js";
import type { Member } from "../../../gossip/wire/member.js";

it("a node connects to a peer at the IP address known from gossip, not at its DNS name", () => {
  const addresses: string[] = [];
  const node = { storeId: "s", grpcAddress: "covey-1.covey:7000", state: "alive", status: { clusterId: "" } };
  const members = [
    { ...node, nodeId: "a", host: "10.0.0.1" },
    { ...node, nodeId: "b", host: "fd00::1" },
  ] as Member[];
  new PeerLinks({
    clock: new SystemClock(),
    transport: {
      isLinked: () => false,
      links: () => [],
      setFencedStores: () => undefined,
      setPeers: (peers) => addresses.push(...[...peers.values()].map(({ address }) => address)),
    },
    self: "c",
    onDemand: { setPeers: () => undefined },
    neighbors: () => undefined,
    members: () => members,
    topology: () => undefined,
    fence: () => undefined,
  }).refresh();
  expect(addresses).toEqual(["10.0.0.1:7000", "[fd00::1]:7000"]);
});
