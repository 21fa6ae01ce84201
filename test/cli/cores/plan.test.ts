import { describe, expect, it } from "vitest";
import { machineConfig, planCores } from "../../../cli/cores/plan.js";
import type { ConfigSources } from "../../../node/config/resolve.js";
import type { CoreDirectory } from "../../../storage/directory/core-directories.js";

const MIB = 2 ** 20;

function sources(flags: ConfigSources["flags"] = {}): ConfigSources {
  return { flags: { dataDirectory: "/data", name: "db", ...flags }, environment: {} };
}

function plan(cores: number, flags?: ConfigSources["flags"], found: readonly CoreDirectory[] = []) {
  return planCores(machineConfig(sources(flags), cores), found);
}

const member = (core: number): CoreDirectory => ({ core, path: `/data/core-${core}`, hasCluster: true });

describe("on a machine that runs one node per core, each node", () => {
  it("has its own name, directory and ports, but the machine's name and DynamoDB port", () => {
    const [first, , third] = plan(3, { expect: "3", seeds: "localhost:9000" }).map(({ config }) => config);
    const shared = { machine: "db", httpPort: 8000 };
    expect(first).toMatchObject({ ...shared, name: "db", dataDirectory: "/data/core-1", adminPort: 8080 });
    expect(first).toMatchObject({ expect: 3, seeds: ["localhost:9000"] });
    expect(third).toMatchObject({ ...shared, name: "db-core3", dataDirectory: "/data/core-3" });
    expect(third).toMatchObject({ gossipPort: 7948, grpcPort: 7002, adminPort: 8082, firstNodeName: "db" });
    expect(third).toMatchObject({ expect: 0, seeds: ["127.0.0.1:7946", "localhost:9000"] });
  });

  it("gets its share of the memory limits, whose defaults grow with the number of nodes", () => {
    const share = (...parameters: Parameters<typeof plan>): number[] => {
      const { memoryBytesMax, cacheBytes } = plan(...parameters)[0]!.config;
      return [memoryBytesMax / MIB, cacheBytes / MIB];
    };
    expect(share(4, { memoryBytesMax: "4GiB", cacheBytes: "1GiB" })).toEqual([1_024, 256]);
    expect([1, 2, 48].map((cores) => share(cores))).toEqual([
      [512, 128],
      [256, 64],
      [256, 64],
    ]);
  });

  it("gets its share of the disk space for changes that are not backed up yet", () => {
    expect(plan(4, { backupBacklogPercent: "10" })[0]!.config.backupBacklogPercent).toBe(2.5);
  });

  it("is still started after the cores setting is lowered, so that it can hand over its data", () => {
    const plans = plan(1, {}, [member(1), member(3)]);
    expect(plans.map(({ core, isSurplus }) => [core, isSurplus])).toEqual([
      [1, false],
      [3, true],
    ]);
  });
});

it("a machine's first node, after losing its data directory, joins the others instead of forming a new cluster", () => {
  expect(plan(2, {}, [member(2)])[0]!.config).toMatchObject({ expect: 0, seeds: ["127.0.0.1:7947"] });
});

it.each([
  [
    { memoryBytesMax: "512MiB" },
    "with cores = 4, each node's memorySizeMax = 128MiB must be at least 10 times",
  ],
  [
    { grpcPort: "7998" },
    "the grpcPort of db-core3 would be 8000, which is also the httpPort: change --grpc-port",
  ],
  [{ adminPort: "65534" }, "65536, which is above 65535"],
  [{ gossipPort: "0" }, "need a gossipPort other than 0"],
  [{ name: "n".repeat(60) }, "is too long"],
])(
  "running four nodes on one machine is refused if a node would get too little memory, an invalid port or too long a name: %j",
  (flags, message) => {
    expect(() => plan(4, flags)).toThrow(message);
  },
);

it.each([
  [16, 64, {}, 16],
  [2.5, 64, {}, 2],
  [0.1, 0.5, {}, 1],
  [2, 3.8, {}, 2],
  [16, 8, {}, 6],
  [16, 64, { memoryBytesMax: "512MiB" }, 3],
  [192, 768, {}, 48],
])(
  "cores = auto derives the number of nodes from the machine's cores and memory (%d cores, %d GiB, settings %j: %d nodes)",
  (cores, gib, flags, nodes) => {
    expect(machineConfig(sources(flags), "auto", { cores, memoryBytes: gib * 2 ** 30 }).cores).toBe(nodes);
  },
);
