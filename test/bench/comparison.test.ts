import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { runWindow, type Window } from "../../bench/cluster/window.js";
import { stagesOf, type Run } from "../../bench/comparison/plan.js";
import { publish } from "../../bench/comparison/publish.js";
import { summarize } from "../../bench/comparison/summary.js";
import { warmUp } from "../../bench/comparison/warm-up.js";
import { latencyOf } from "../../bench/load/load.js";
import { describeMachine } from "../../bench/machine.js";
import { parseOptions, PARTS, type Part } from "../../bench/options.js";
import { TemporaryDirectory } from "../support/guard.js";

function windowOf(operations: number, latencyMs = 1): Window {
  const latenciesMs = new Array<number>(operations).fill(latencyMs);
  return {
    operations,
    latenciesMs,
    latencyMs: latencyOf(latenciesMs),
    elapsedMs: 1_000,
    chargedMs: 1_000,
    cpuMicroseconds: 0,
    serverCpuMicroseconds: 500_000,
    errors: 0,
    otherCores: 0,
    stolenCores: 0,
  };
}

test("comparing two benchmarked systems takes their ratio in each round, so one outlier round does not skew the result", () => {
  const ratios = summarize([
    [100, 20, 150, 40, 900].map((count) => windowOf(count)),
    [100, 10, 50, 10, 10].map((count) => windowOf(count)),
  ])[1]!.ratios!;
  expect(ratios.throughput).toEqual({
    low: expect.closeTo(2),
    value: expect.closeTo(3),
    high: expect.closeTo(4),
  });
  expect(ratios.cpu!.value).toBeCloseTo(1 / 3);
});

test("benchmark latency percentiles and CPU cost cover all operations, including those of a slow measurement period", () => {
  const windows = [windowOf(145, 2), windowOf(10, 100), windowOf(145, 2)];
  expect(summarize([windows])[0]).toMatchObject({
    throughput: { value: 100, low: 77.5, high: 145 },
    cpu: { value: 5_000 },
    p50: { value: 2 },
    p99: { value: 100 },
  });
});

test("the benchmark keeps counting a server's CPU time after its last response, until the server is idle", async () => {
  const readings = [0, 100_000, 150_000, 200_000, 250_000, 250_100, 999_999];
  const cluster = { cpuMicroseconds: () => Promise.resolve(readings.shift()!) };
  const window = await runWindow({ cluster, load: { run: () => Promise.resolve(windowOf(1)) } }, 1_000);
  expect(window.serverCpuMicroseconds).toBe(250_100);
  expect(window.chargedMs).toBeGreaterThan(window.elapsedMs);
});

test("the benchmark warms each server until its cost has settled, and gives up on one whose cost keeps falling", async () => {
  const sideOf = (costs: number[]) => {
    let cpu = 0;
    const run = () => {
      cpu += costs.shift()!;
      return Promise.resolve(windowOf(1));
    };
    return { cluster: { cpuMicroseconds: () => Promise.resolve(cpu) }, load: { run } };
  };
  const sides = [
    [900, 500, 490],
    [900, 800, 700, 600],
    [0, 0],
  ].map(sideOf);
  expect(await warmUp(sides, { windowMs: 1_000, span: 1, roundsMax: 4 })).toEqual([
    { seconds: 3, isSettled: true },
    { seconds: 4, isSettled: false },
    { seconds: 2, isSettled: true },
  ]);
});

describe("the documents that the benchmark writes", () => {
  const REPOSITORY = new URL("../../", import.meta.url);
  const PAGES = ["README.md", "bench/README.md", "docs/sizing.md"];
  const read = (root: URL, file: string) => readFileSync(new URL(file, root), "utf8");

  function copyOfDocuments(): URL {
    const directory = new TemporaryDirectory("covey-documents-");
    onTestFinished(() => directory.remove());
    const root = pathToFileURL(`${directory.path}/`);
    for (const file of [...PAGES, "docs/performance.json"])
      cpSync(new URL(file, REPOSITORY), new URL(file, root));
    return root;
  }

  /** Covey takes `cpu` per operation, and a rival that never settled takes 500 µs. An endpoint's CPU time is unknown. */
  function runOf(part: Part, cpu: number, diskBytes = 10_000): Run {
    const options = parseOptions("--protocols http --operations A,E --rates 100,200".split(" "));
    const windows = [cpu, 500, 0].map((each) => [{ ...windowOf(100), serverCpuMicroseconds: each * 100 }]);
    const servers = summarize(windows).map((summary, i) => ({
      ...summary,
      name: ["Covey", "rival", "endpoint"][i]!,
      warmUp: { seconds: 10, isSettled: i !== 1 },
      traffic: {
        entries: 1,
        messages: 6,
        frames: 1,
        peerBytes: 1_000,
        syncs: 0.5,
        mutations: 8,
        heapBytes: NaN,
        diskBytes,
      },
    }));
    const { loads } = stagesOf({ ...options, parts: [part] })[0]!;
    const results = loads.map((load) => ({ ...load, rounds: 1, servers }));
    return { ...options, part, machine: describeMachine(), results };
  }

  test("are what docs/performance.json gives; if not, run bench:ycsb with --from docs/performance.json --docs", async () => {
    const root = copyOfDocuments();
    await publish([], root);
    for (const file of [...PAGES, ...readdirSync(new URL("docs", root)).map((name) => `docs/${name}`)])
      expect(read(root, file), file).toBe(read(REPOSITORY, file));
  });

  test("get new results for the parts that ran, and keep the other parts and the text around them", async () => {
    const root = copyOfDocuments();
    await publish(
      PARTS.map((part) => runOf(part, 600)),
      root,
    );
    await publish([runOf("put", 400)], root);
    expect(read(root, "README.md")).toContain(
      "| PutItem of 400 bytes | 3 nodes / rival | 400 / 500 † | 0.80 (",
    );
    const page = read(root, "bench/README.md");
    expect(page).toMatch(/^# bench.*bytes \| Covey \| 400 .*updates \| Covey \| 600 .*## Prices/s);
    expect(page).not.toContain("bytes | Covey | 600");
  });

  test("say what is unknown, what had not settled, and who fell behind", async () => {
    const root = copyOfDocuments();
    await publish(
      PARTS.map((part) => runOf(part, 600, NaN)),
      root,
    );
    const page = read(root, "bench/README.md");
    expect(page).toContain("| endpoint | unknown | unknown |");
    expect(page).toContain("had not settled");
    expect(page.match(/\d+\/s(?=.*fell behind)/g)).toEqual(["200/s"]);
    expect(read(root, "docs/sizing.md")).toContain("writes an unknown number of bytes");
    for (const file of [...PAGES, "docs/performance.svg", "docs/latency.svg"])
      expect(read(root, file), file).not.toMatch(/NaN|undefined|Infinity/);
  });

  test("derive cores, disks and money from the measured costs", async () => {
    const root = copyOfDocuments();
    await publish([runOf("sizing", 270)], root);
    const page = read(root, "docs/sizing.md");
    expect(page).toContain("(writes per second × 0.0011 + reads per second × 0.0011) / 0.6");
    expect(page).toContain("340 nodes take about 190,000 writes");
    expect(page).toContain("about 170 MB per second, with about 4,400 syncs");
    expect(page).toContain("| 100,000 | 12 with 16 cores | 6,050 | 336 | 5,260 | **11,600** |");
    expect(page).toContain("| 231 with 16 cores, in 11 clusters |");
  });

  test("must have their markers", async () => {
    const root = copyOfDocuments();
    writeFileSync(new URL("README.md", root), "");
    await expect(publish([runOf("put", 400)], root)).rejects.toThrow("no markers");
  });
});
