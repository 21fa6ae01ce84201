/**
 * Goal: the features work together for a long time under faults, and nothing creeps.
 * Method: two secured, linked regions run the workload of test/chaos with a sink, and two global tables. Faults and an operator's
 * changes run at the same time. ../README.md lists the parameters and the limits.
 */
import { writeFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { CLIENT_HOST } from "../../chaos/cluster/cluster.js";
import { checkAtRest } from "../../chaos/final-checks.js";
import { Load } from "../../chaos/load/load.js";
import type { LoadReport } from "../../chaos/load/messages.js";
import { nemesisNamed } from "../../chaos/nemeses/all.js";
import { CHAOS_REQUIREMENTS, inject, type InjectedFault } from "../../chaos/run.js";
import { enableRecovery } from "../../end-to-end/backup/harness.js";
import { pairFlags } from "../../end-to-end/support/pair-flags.js";
import { Program } from "../../end-to-end/support/program.js";
import { eventually } from "../../end-to-end/support/waiting.js";
import { SEED } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { adminPage } from "../../support/admin-page.js";
import { MAIN } from "../../support/local-nodes.js";
import { Network } from "../../support/network/network.js";
import { addReplica, Documents, DOCUMENTS } from "../workloads/documents.js";
import { Ledger, LEDGER } from "../workloads/ledger.js";
import { say } from "../workloads/say.js";
import { injectFaults } from "./faults.js";
import { GAUGES } from "./gauges.js";
import { operate, PARTITIONS_MAX } from "./operator.js";
import { startRegion, type Region } from "./region.js";
import { medians, plot, type Point } from "./trends.js";

const MINUTES = Number(process.env["TEST_MINUTES"] ?? 90);
/** Pause between transactions. Each one adds 16 KB to the ledger's stream, which ends up at about 300 MB per node. */
const LEDGER_PAUSE_MS = 500;
const SAMPLE_MS = 10_000;
const P99 = "p99 of each second between faults, ms";
/** How much higher p99 may be in the last third of a run than in the middle one. */
const P99_GROWTH_MAX = 1.5;
/** In a shorter run, the middle third is still warming up. */
const TREND_MINUTES_MIN = 60;

it(
  "two regions lose no write and leak nothing under faults, splits, joins and restores",
  { ...needs(...CHAOS_REQUIREMENTS), timeout: (MINUTES + 60) * 60_000 },
  async () => {
    const regions = await startRegions();
    const [us, eu] = regions;
    const [ledger, documents] = [new Ledger(us.db, 2e6), new Documents()];
    await Promise.all([ledger.fill(), documents.create(us.db)]);
    await documents.addVectorIndex(us.db);
    await us.db.updateContributorInsights({ TableName: DOCUMENTS, ContributorInsightsAction: "ENABLE" });
    await Promise.all([LEDGER, DOCUMENTS].map((table) => addReplica(us.db, table, eu.name)));
    await Promise.all([enableRecovery(us.db, LEDGER), enableRecovery(eu.db, DOCUMENTS)]);
    const loads = await Promise.all(
      regions.map(({ cluster, members }) =>
        Load.start(cluster, members, {
          pauseFactor: 15,
          sinkFlags: ["--cluster-secret-file", cluster.nodes.secretFile],
        }),
      ),
    );
    const writers = [
      ledger.startTransactions(LEDGER_PAUSE_MS),
      ...regions.map(({ db }) => documents.startWriter(db)),
    ];
    await Promise.all(writers.map((writer) => writer.more(20)));

    const fromMs = Date.now();
    const faults: InjectedFault[] = [];
    const signal = AbortSignal.timeout(MINUTES * 60_000);
    const [panels] = await Promise.all([
      sample(regions, signal),
      injectFaults(regions, faults, signal),
      operate(regions, ledger, signal),
    ]);
    const toMs = Date.now();

    for (const { cluster, members } of regions)
      await inject(
        nemesisNamed("power cut everywhere"),
        { cluster, nodes: members, random: new SeededRandom(SEED) },
        0,
        say,
      );
    await Promise.all(writers.map((writer) => writer.stop()));
    const reports = await Promise.all(loads.map((load, i) => load.finish(regions[i]!.members)));
    panels.set(
      P99,
      reports.map((report) => medians(calmLatencies(report, faults, fromMs, toMs), MINUTES)),
    );
    writePlot(panels, regions);
    checkTrends(panels);

    for (const [i, { name, cluster, members, db, failures }] of regions.entries()) {
      const { seconds, reasons, verdict = [], violation } = reports[i]!;
      const succeeded = seconds.reduce((sum, { ok }) => sum + ok, 0);
      say(
        `${name}: ${succeeded} requests succeeded, and these did not: ${JSON.stringify(reasons)}\n${verdict.join("\n")}`,
      );
      say(`${name}: these attempts of the other clients failed: ${JSON.stringify(failures)}`);
      expect(violation).toBeUndefined();
      say(await eventually(() => ledger.check(db)));
      say((await checkAtRest(cluster, members, PARTITIONS_MAX)).join("\n"));
    }
    say(`${await documents.check()}, after ${faults.length} faults`);
  },
);

/** Starts and links two regions with different numbers of partitions. If the test fails, their logs go to soak.log. */
async function startRegions(): Promise<[Region, Region]> {
  const network = new Network([CLIENT_HOST]);
  onTestFinished(() => network.remove());
  const [us, eu] = await Promise.all([
    startRegion(network, "us-east-1", 4),
    startRegion(network, "eu-west-1", 8),
  ]);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail")
      writeFileSync("soak.log", [us, eu].map(({ cluster }) => cluster.nodes.logTails(Infinity)).join("\n"));
    for (const { db, cluster } of [us, eu]) {
      db.destroy();
      await cluster.remove();
    }
  });
  const urlsOf = ({ cluster, members }: Region) => cluster.endpoints(members).http.join();
  await Program.run(
    MAIN,
    `region link --tables * --url ${urlsOf(us)} --peer-url ${urlsOf(eu)} ${pairFlags(us.cluster.nodes, eu.cluster.nodes)}`.split(
      " ",
    ),
  );
  return [us, eu];
}

/** Reads the gauges of each region's first node and updates the plot, until `signal` aborts. Resolves to each gauge's points, by region. */
async function sample(regions: readonly Region[], signal: AbortSignal): Promise<Map<string, Point[][]>> {
  const panels = new Map(Object.keys(GAUGES).map((name) => [name, regions.map((): Point[] => [])]));
  for (; !signal.aborted; await delay(SAMPLE_MS)) {
    for (const [i, { cluster, members }] of regions.entries()) {
      // Retry, because a fault may have frozen the node.
      const metrics = await eventually(async () => {
        const page = await adminPage(`${cluster.nodes.admin[0]}/metrics`);
        expect(page.status).toBe(200);
        return await page.text();
      });
      for (const [name, { read }] of Object.entries(GAUGES))
        panels.get(name)![i]!.push([Date.now(), read(cluster.host(members[0]!), metrics)]);
    }
    writePlot(panels, regions);
  }
  return panels;
}

function writePlot(panels: ReadonlyMap<string, readonly Point[][]>, regions: readonly Region[]): void {
  const names = regions.map(({ name }) => name);
  writeFileSync("soak.svg", plot(panels, names));
}

function calmLatencies(
  { seconds }: LoadReport,
  faults: readonly InjectedFault[],
  fromMs: number,
  toMs: number,
): Point[] {
  return seconds
    .filter(
      ({ atMs }) =>
        fromMs <= atMs &&
        atMs <= toMs &&
        faults.every((fault) => atMs < fault.fromMs || fault.readyAtMs < atMs),
    )
    .map(({ atMs, p99Ms }) => [atMs, p99Ms]);
}

function checkTrends(panels: ReadonlyMap<string, readonly Point[][]>): void {
  for (const [name, lines] of panels)
    for (const points of lines) {
      const thirds = medians(points, 3).map(([, value]) => value);
      say(`${name}, in each third of the run: ${thirds.map(Math.round).join(", ")}`);
      const limit = name === P99 ? P99_GROWTH_MAX * thirds[1]! : GAUGES[name]!.limit(thirds[1]!);
      if (MINUTES >= TREND_MINUTES_MIN) expect.soft(thirds[2]!, name).toBeLessThan(limit);
    }
}
