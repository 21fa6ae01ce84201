import { expect, it } from "vitest";
import { advertisedHost } from "../../gossip/resolver.js";

/** Simulates a DNS server that still returns the address from before a restart. */
const resolve = (host: string) => Promise.resolve([host === "covey-0.covey" ? "10.0.0.1" : host]);

it("a node bound to one address advertises that address, whatever DNS says", async () => {
  expect(await advertisedHost(resolve, { bind: "10.0.0.2", advertise: "covey-0.covey" })).toBe("10.0.0.2");
});

it("a node bound to all addresses advertises the address that its name resolves to", async () => {
  expect(await advertisedHost(resolve, { bind: "0.0.0.0", advertise: "covey-0.covey" })).toBe("10.0.0.1");
});

it("a configured IP address is advertised unchanged", async () => {
  expect(await advertisedHost(resolve, { bind: "10.0.0.2", advertise: "192.0.2.1" })).toBe("192.0.2.1");
});
