import { describe, expect, test } from "vitest";
import { loadName, loadsOf, parseOptions, setupsOf, UsageError } from "../../bench/options.js";

describe("the options of the benchmark", () => {
  test("default to all operations over both protocols, on 1 and on 3 nodes", () => {
    expect(parseOptions([])).toMatchObject({
      nodes: [1, 3],
      protocols: ["http", "grpc"],
      operations: ["PutItem", "GetItemEventual", "GetItemStrong", "Query"],
      connections: [64],
      items: 50_000,
      keys: "zipfian",
      durability: "fsync",
      firstWarmUpMs: 20_000,
      warmUpMs: 5_000,
      measureMs: 15_000,
    });
  });

  test("choose what is measured, and where the results are written", () => {
    const args =
      "--quick --nodes 5 --protocols grpc --operations Query,PutItem --connections 8 --durability os";
    const options = parseOptions([...args.split(" "), "--json", "out.json", "--profile", "profiles"]);
    expect(options).toMatchObject({
      nodes: [5],
      protocols: ["grpc"],
      operations: ["Query", "PutItem"],
      connections: [8],
      durability: "os",
      jsonFile: "out.json",
      profileDirectory: "profiles",
    });
    expect(options.measureMs).toBeLessThan(parseOptions([]).measureMs);
  });

  test.each([
    ["--nodes", "1,0"],
    ["--nodes", "three"],
    ["--nodes", ""],
    ["--connections", "1001"],
    ["--protocols", "http,ftp"],
    ["--operations", "putitem"],
    ["--items", "75"],
    ["--keys", "hot"],
    ["--rates", "0"],
    ["--with", "dist"],
    ["--durability", "maybe"],
  ])("are refused with an error that names the flag if a value is invalid: %s %s", (flag, value) => {
    expect(() => parseOptions([flag, value])).toThrow(UsageError);
    expect(() => parseOptions([flag, value])).toThrow(flag);
  });

  test.each([
    ["--rates 500,1500", ["Mixed, 500/s", "Mixed, 1500/s"]],
    ["--rates 500 --operations Query", ["Query, 500/s"]],
    [
      "--rates 500 --operations Query --connections 1,3",
      ["Query, 1 connection", "Query, 3 connections", "Mixed, 500/s"],
    ],
  ])("yield one workload per listed request rate or connection count: %s", (args, names) => {
    expect(loadsOf(parseOptions(["--protocols", "http", ...args.split(" ")])).map(loadName)).toEqual(names);
  });

  test("give uncached reads a cluster of their own, with a small cache", () => {
    const options = parseOptions("--nodes 12 --protocols http --operations GetItemUncached,Query".split(" "));
    expect(setupsOf(options)).toMatchObject([
      { nodes: 12, flags: [], loads: [{ operation: "Query" }] },
      { nodes: 12, flags: ["--cache-size", "512KiB"], loads: [{ operation: "GetItemUncached" }] },
    ]);
  });

  test("are refused if they include an unknown flag", () => {
    expect(() => parseOptions(["--fast"])).toThrow(UsageError);
  });
});
