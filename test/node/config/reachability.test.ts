import { isIP } from "node:net";
import { describe, expect, it } from "vitest";
import { checkReachable } from "../../../node/config/reachability.js";
import { resolveConfig, type ConfigSources } from "../../../node/config/resolve.js";
import { blocksOf } from "../../support/code-blocks.js";

type Flags = ConfigSources["flags"];

/** The names as Debian resolves them on the machine db1. */
const HOSTS: Readonly<Record<string, string>> = {
  localhost: "127.0.0.1",
  db1: "127.0.1.1",
  db2: "192.0.2.2",
};

function resolve(host: string): Promise<string[]> {
  const address = isIP(host) === 0 ? HOSTS[host] : host;
  return address === undefined ? Promise.reject(new Error("ENOTFOUND")) : Promise.resolve([address]);
}

/** Resolves with the warnings. */
async function check(flags: Flags): Promise<unknown[]> {
  const { config } = resolveConfig({
    flags: { dataDirectory: "data", clusterSecretFile: "secret", ...flags },
    environment: {},
  });
  const warnings: unknown[] = [];
  await checkReachable(config, { warn: (...line: unknown[]) => void warnings.push(line[1]) }, resolve);
  return warnings;
}

describe("a node configured with an address that peers cannot reach", () => {
  it("refuses to start, and names the setting to change", async () => {
    await expect(check({ seeds: "127.0.0.1:7947,192.0.2.2:7946" })).rejects.toMatchObject({
      problem: "configuration",
      message:
        "host = \"127.0.0.1\" is a loopback address, which the seed 192.0.2.2:7946 cannot reach: set --host or COVEY_HOST to this machine's IP address on the cluster's network",
    });
  });

  it.each<[Flags, RegExp]>([
    [{ seeds: "[2001:db8::2]:7946" }, /^host = .* the seed \[2001:db8::2\]:7946/],
    [{ seeds: "not-yet-in-dns:7946" }, /^host = .* the seed not-yet-in-dns:7946/],
    [{ seeds: "db2:7946", host: "db1" }, /^host = "db1" resolves to 127.0.1.1 on this machine/],
    [{ seeds: "db1:7946", host: "db1" }, /^host = "db1" resolves to 127.0.1.1 .* other machines/],
    [{ expect: "3", advertiseHost: "192.0.2.1" }, /^host = "127.0.0.1" .* other machines/],
    [{ seeds: "db2:7946", gossipHost: "192.0.2.1" }, /^host = "127.0.0.1"/],
    [{ seeds: "db2:7946", host: "192.0.2.1", grpcHost: "::1" }, /^grpcHost = "::1" .* --grpc-host/],
    [{ seeds: "db2:7946", host: "0.0.0.0", advertiseHost: "db1" }, /^advertiseHost = "db1" resolves to 127/],
    [{ seeds: "db2:7946", host: "192.0.2.1", advertiseHost: "localhost" }, /^advertiseHost = "localhost"/],
    [{ host: "0.0.0.0", advertiseHost: "typo" }, /^advertiseHost = "typo" cannot be resolved/],
  ])(
    "refuses to start, with an error that explains the address problem (settings: %j)",
    async (flags, message) => {
      await expect(check(flags)).rejects.toThrow(message);
    },
  );

  it("only logs a warning if the address that it advertises is not one of this machine's", async () => {
    const flags = { seeds: "db2:7946", host: "0.0.0.0", advertiseHost: "192.0.2.1" };
    expect(await check(flags)).toEqual([expect.stringContaining("not an address of this machine")]);
  });
});

it.each<[string, Flags]>([
  ["a cluster on loopback", { seeds: "localhost:7947,[::1]:7948,db1:7949" }],
  ["a single node that exposes only some ports", { host: "192.0.2.1", grpcHost: "127.0.0.1" }],
  ["a local admin port", { seeds: "db2:7946", host: "192.0.2.1", adminHost: "127.0.0.1" }],
  ["a name that only peers resolve", { seeds: "db2:7946", host: "192.0.2.1", advertiseHost: "db1" }],
])(
  "the startup check that peers can reach the node gives no warning for a valid setup (%s)",
  async (_, flags) => {
    expect(await check(flags)).toEqual([]);
  },
);

it("the startup check that peers can reach the node accepts the example in docs/configuration.md", async () => {
  const example = JSON.parse(blocksOf("docs/configuration.md")[0]!.text) as object;
  const flags = Object.fromEntries(Object.entries(example).map(([name, value]) => [name, String(value)]));
  expect(flags).toHaveProperty("clusterSecretFile");
  expect(await check(flags)).toEqual([]);
});
