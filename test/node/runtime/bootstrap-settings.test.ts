import { expect, it } from "vitest";
import { ignoredSettings, refoundingWarnings } from "../../../node/runtime/bootstrap-settings.js";
import { resolveConfig, type ConfigSources } from "../../../node/config/resolve.js";
import { topologyOf } from "../../ring/topologies.js";

const topology = topologyOf([..."abc"], { partitionCount: 16 });

function configOf(flags: ConfigSources["flags"]) {
  return resolveConfig({ flags: { dataDirectory: "data", name: "n", ...flags }, environment: {} }).config;
}

it("a node warns if its explicit partition count or replication factor differs from the cluster's", () => {
  expect(ignoredSettings(configOf({}), topology)).toEqual([]);
  expect(ignoredSettings(configOf({ partitions: "16", replicationFactor: "3" }), topology)).toEqual([]);
  expect(ignoredSettings(configOf({ partitions: "64", replicationFactor: "5" }), topology)).toEqual([
    expect.stringMatching(/^n runs with partitions = 64, but the cluster began with 16/),
    expect.stringMatching(/^n runs with replicationFactor = 5, .*"covey set-replication-factor 5"/),
  ]);
});

it("a node warns if its explicit region or account id differs from the cluster's", () => {
  const arnScope = { region: "eu-west-1", accountId: "123456789012" };
  const warningsOf = (flags: ConfigSources["flags"]) =>
    ignoredSettings(configOf(flags), { ...topology, arnScope });
  expect([warningsOf({}), warningsOf(arnScope)]).toEqual([[], []]);
  expect(warningsOf({ region: "us-east-1", accountId: "000000000000" })).toEqual([
    expect.stringMatching(/^n runs with region = us-east-1, but the cluster began with eu-west-1/),
    expect.stringMatching(/^n runs with accountId = 000000000000, but the cluster began with 123456789012/),
  ]);
});

it("warns if a node is configured to bootstrap alone although its cluster began with other nodes", () => {
  expect(refoundingWarnings(configOf({}), topologyOf(["a"]))).toEqual([]);
  expect(refoundingWarnings(configOf({ seeds: "b:7946" }), topology)).toEqual([]);
  expect(refoundingWarnings(configOf({}), topology)).toEqual([expect.stringContaining("expect = 1")]);
});
