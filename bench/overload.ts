/**
 * Measures how secured nodes treat a quiet tenant while a noisy one overloads them. The quiet tenant sends 60 small
 * requests a second. Each row runs the noisy tenant alone, and then both together, with all of the noisy tenant's connections
 * opening at that moment. `put` instead floods open connections, at two and four times the peak rate. With `--without-quiet`,
 * the quiet tenant sends requests only before and after these floods. `search` and `nearSearch` run only if they are named,
 * because older builds have no vector indexes. With `--nodes 1`, the node gets the first core and the clients the second
 * (Linux only).
 *
 * `node dist/bench/overload.js [scan] [search] [nearSearch] [batchGet] [batchWrite] [condition] [hotKey] [put] [--nodes 3]
 *   [--seconds 30] [--without-quiet] [--vectors 50000] [--with OTHER/dist] [--profile DIRECTORY]`
 */
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { CoveyClient } from "../client/index.js";
import { BenchCluster, FULL_SECURITY, OWN_BUILD } from "./cluster/bench-cluster.js";
import { withServers } from "./cluster/with-servers.js";
import { putOverHttp } from "./load/http-table.js";
import { median, quantile } from "./load/quantile.js";
import { nearItemRequests, setUpRequests, SMALL_ITEMS, TABLES, type LoadName } from "./overload/loads.js";
import { errorsOf, latencies, ms, servedPerSecond } from "./overload/samples.js";
import { tenantOf, type Run, type Tenant } from "./overload/tenant.js";
import { tableInput, vectorItem } from "./vectors/requests.js";

const CONNECTIONS = {
  scan: 32,
  search: 32,
  nearSearch: 250,
  batchGet: 16,
  batchWrite: 16,
  condition: 64,
  hotKey: 256,
  put: 256,
};
/** A flood has this many connections for each multiple of the peak rate. Slow responses still lower the rate that it sends. */
const FLOOD_CONNECTIONS = { 2: 2_400, 4: 7_200 };
const QUIET = { load: "quiet", connections: 60, rate: 60 } as const;
const WARM_UP_SECONDS = 15;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    nodes: { type: "string", default: "3" },
    seconds: { type: "string", default: "30" },
    "without-quiet": { type: "boolean", default: false },
    vectors: { type: "string", default: "50000" },
    with: { type: "string" },
    profile: { type: "string" },
  },
});
const [nodes, seconds] = [Number(values.nodes), Number(values.seconds)];
const rows = Object.entries(CONNECTIONS).filter(([name]) =>
  positionals.length === 0 ? !/search/i.test(name) : positionals.includes(name),
);

await measure("this build", OWN_BUILD);
if (values.with !== undefined) await measure("other build", pathToFileURL(`${resolve(values.with)}/`));

async function measure(title: string, build: URL): Promise<void> {
  const nodeFlags = values.profile === undefined ? [] : ["--cpu-prof", `--cpu-prof-dir=${values.profile}`];
  const starting = BenchCluster.start({ nodes, nodeFlags, build, security: FULL_SECURITY });
  await withServers([starting], async ([cluster]) => {
    if (nodes === 1) [cluster!.processIds[0]!, process.pid].forEach(pinToCore);
    await createTables(cluster!);
    const noisy = await tenantOf(cluster!, "noisy", [
      TABLES.small,
      TABLES.large,
      `${TABLES.vectors}/index/*`,
      `${TABLES.near}/index/*`,
    ]);
    const quiet = await tenantOf(cluster!, "quiet", [TABLES.quiet]);
    try {
      await Promise.all([
        noisy.run({ load: "put", connections: 64, seconds: WARM_UP_SECONDS }),
        quiet.run({ ...QUIET, seconds: WARM_UP_SECONDS }),
      ]);
      const alone = latencies(await quiet.run({ ...QUIET, seconds: seconds / 2 }));
      const aloneMs = quantile(alone, 0.99);
      console.log(`${title}\nquiet tenant alone: median ${ms(median(alone))}, p99 ${ms(aloneMs)}`);
      for (const [name, connections] of rows) {
        const run = { load: name as LoadName, connections, seconds };
        await measureRow(run, { cluster: cluster!, noisy, quiet, aloneMs });
      }
    } finally {
      noisy.stop();
      quiet.stop();
    }
  });
}

/** Child processes that start later inherit the core. */
function pinToCore(processId: number, core: number): void {
  execFileSync("taskset", ["--all-tasks", "--pid", "--cpu-list", String(core), String(processId)]);
}

async function measureRow(
  run: Run,
  parts: { cluster: BenchCluster; noisy: Tenant; quiet: Tenant; aloneMs: number },
): Promise<void> {
  const { cluster, noisy, quiet, aloneMs } = parts;
  await noisy.run({ ...run, seconds: 2 });
  let cpuUs = await cluster.cpuMicroseconds();
  const alone = await noisy.run({ ...run, seconds: run.seconds / 2 });
  const servedUs = ((await cluster.cpuMicroseconds()) - cpuUs) / alone.length;
  const peak = servedPerSecond(alone);
  console.log(
    `${run.load}, ${run.connections} connections alone: ${peak.toFixed(1)} a second${errorsOf(alone)}`,
  );
  const floods = Object.entries(FLOOD_CONNECTIONS).map(([times, connections]) => ({
    ...run,
    connections,
    rate: Number(times) * peak,
  }));
  // These teach the node to expect that the table's searches are cheap.
  if (run.load === "nearSearch") await noisy.run({ load: "cheapSearch", connections: 8, seconds: 3 });
  for (const together of run.load === "put" ? floods : [{ ...run, reconnects: true }]) {
    if (together.rate !== undefined) await noisy.run({ ...together, seconds: 0 });
    cpuUs = await cluster.cpuMicroseconds();
    const beside = values["without-quiet"] ? [] : quiet.run({ ...QUIET, seconds });
    const [ofNoisy, ofQuiet] = await Promise.all([noisy.run(together), beside]);
    cpuUs = (await cluster.cpuMicroseconds()) - cpuUs;
    const p99 = quantile(latencies(ofQuiet), 0.99);
    const slowest = (untilMs: number): string =>
      ms(Math.max(...latencies(ofQuiet.filter(({ dueMs }) => dueMs < untilMs))));
    const served = ofNoisy.filter((sample) => sample.served > 0);
    if (ofQuiet.length > 0)
      console.log(
        `  quiet: median ${ms(median(latencies(ofQuiet)))}, p99 ${ms(p99)}, ${(p99 / aloneMs).toFixed(0)} times alone, ` +
          `slowest ${slowest(Infinity)}, in the first second ${slowest(1_000)}${errorsOf(ofQuiet)}`,
      );
    console.log(
      `  noisy: ${percent(servedPerSecond(ofNoisy) / peak)} of alone, median ${ms(median(latencies(served)))}${errorsOf(ofNoisy)}`,
    );
    if (together.rate === undefined) continue;
    const inTime = served.filter(({ latencyMs }) => latencyMs <= 1_000).length / seconds;
    const refused = ofNoisy.length - served.length;
    // This is an upper bound, because a write costs more on thousands of connections than on a few.
    if (refused > served.length / 4)
      console.log(
        `  a write took ${servedUs.toFixed(0)} µs of the nodes' CPU at the peak, which leaves ${((cpuUs - served.length * servedUs) / refused).toFixed(0)} µs for each refusal`,
      );
    const after = (await quiet.run({ ...QUIET, seconds: 2 })).filter(({ dueMs }) => dueMs >= 1_000);
    console.log(
      `  sent ${(ofNoisy.length / seconds / peak).toFixed(1)} times the peak rate; ${percent(inTime / peak)} of it served within a second; ` +
        `1 to 2 s afterwards, the quiet tenant's median is ${ms(median(latencies(after)))}`,
    );
  }
}

async function createTables(cluster: BenchCluster): Promise<void> {
  await cluster.fill(SMALL_ITEMS);
  const { ca, credentials } = await cluster.access();
  const client = new CoveyClient({ endpoints: cluster.grpcAddresses, tls: { ca: ca! }, credentials });
  try {
    for (const [operation, input] of setUpRequests()) await client.raw(operation, input);
    if (positionals.includes("nearSearch"))
      for (const [operation, input] of nearItemRequests()) await client.raw(operation, input);
    if (!positionals.includes("search")) return;
    await client.raw("CreateTable", tableInput(TABLES.vectors, ["COSINE"]));
    const options = { table: TABLES.vectors, ca, credentials };
    await putOverHttp(cluster.httpAddresses, Number(values.vectors), vectorItem, options);
  } finally {
    client.close();
  }
}

function percent(part: number): string {
  return `${(part * 100).toFixed(0)}%`;
}
