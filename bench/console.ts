/**
 * Measures what an open console costs the node that serves it. Two secured clusters run side by side, and Chromium shows
 * each page that polls for one of them in turn. Exits with 1 if a page costs more than 2% of a core. Linux only.
 *
 *     node dist/bench/console.js [--seconds 30] [--nodes 3]
 */
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { chromium } from "playwright-core";
import { table } from "../cli/format.js";
import { CoveyClient } from "../client/index.js";
import { BenchCluster, FULL_SECURITY } from "./cluster/bench-cluster.js";
import { fillTable } from "./cluster/bench-table.js";
import { TABLE } from "./load/items.js";
import { cpuMicrosecondsOf } from "./profile/process-use.js";

const PERCENT_MAX = 2;
const PAGES = {
  Overview: "/",
  Ring: "/ring",
  "Hot spots": "/hot-spots",
  Stream: `/stream?table=${TABLE}`,
};

const { values } = parseArgs({
  options: { seconds: { type: "string", default: "30" }, nodes: { type: "string", default: "3" } },
});
const durationMs = Number(values.seconds) * 1_000;

const executablePath = execFileSync("which", ["chromium"], { encoding: "utf8" }).trim();
const browser = await chromium.launch({ executablePath, args: ["--disable-gpu"] });
const clusters: BenchCluster[] = [];
try {
  const [watched, unwatched] = [await startCluster(), await startCluster()];
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  const { accessKeyId, secretAccessKey } = (await watched.connection.settings()).credentials!;
  const origin = `https://${watched.adminAddresses[0]}`;
  await page.goto(`${origin}/#/sign-in?${new URLSearchParams({ accessKeyId, secretAccessKey }).toString()}`);
  const rows = [["page", "node with console, % of a core", "without", "difference", "requests/s"]];
  let responses = 0;
  page.on("response", (response) => void (responses += Number(response.ok())));
  for (const [name, path] of Object.entries(PAGES)) {
    await page.goto(`${origin}/#${path}`);
    // Let the page load, and the Stream page slow down.
    await sleep(durationMs);
    responses = 0;
    const [withConsole, without] = await Promise.all([cpuPercent(watched), cpuPercent(unwatched)]);
    if (responses === 0) throw new Error(`${name} got no response from the node`);
    const stats = [withConsole, without, withConsole - without, responses / (durationMs / 1_000)];
    rows.push([name, ...stats.map((stat) => stat.toFixed(2))]);
    if (withConsole - without > PERCENT_MAX) process.exitCode = 1;
  }
  console.log(table(rows));
} finally {
  await browser.close();
  for (const cluster of clusters) await cluster.stop();
}

async function startCluster(): Promise<BenchCluster> {
  const cluster = await BenchCluster.start({
    nodes: Number(values.nodes),
    nodeFlags: [],
    security: FULL_SECURITY,
  });
  clusters.push(cluster);
  const { ca, credentials } = await cluster.connection.settings();
  const access = { tls: { ca: ca! }, credentials };
  await fillTable(cluster.grpcAddresses, access);
  const client = new CoveyClient({ endpoints: cluster.grpcAddresses, ...access });
  const streamSpecification = { streamEnabled: true, streamViewType: "NEW_AND_OLD_IMAGES" } as const;
  await client.updateTable({ tableName: TABLE, streamSpecification }).finally(() => client.close());
  return cluster;
}

/** Of the first node, which is the one that serves the console. */
async function cpuPercent({ processIds }: BenchCluster): Promise<number> {
  const first = processIds.slice(0, 1);
  const before = cpuMicrosecondsOf(first);
  await sleep(durationMs);
  return (cpuMicrosecondsOf(first) - before) / (durationMs * 10);
}
