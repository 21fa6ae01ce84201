/**
 * Writes to six hot keys that one of three nodes leads, first with balancing paused and then with it running. Each node has a
 * CPU limit, so this needs root and the `cpu` controller of control groups. Exits with code 1 unless every node's CPU load comes
 * within 20% of the mean in a minute, and ends there.
 */
import { existsSync, mkdirSync, rmdirSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { AdminClient } from "../cli/admin/admin-client.js";
import { Connection } from "../cli/connection.js";
import { formatPercent } from "../cli/format.js";
import { CoveyClient } from "../client/index.js";
import { sum } from "../core/lists.js";
import { keysLedByOneNode } from "../test/support/hot-keys.js";
import { LocalNodes } from "../test/support/local-nodes.js";
import { tableRequest } from "../test/support/tables.js";
import { withCalls } from "./load/http-table.js";
import { cpuMicrosecondsOf } from "./profile/process-use.js";

const TableName = "hot";
const KEYS = 6;
const WRITERS = 48;
/** With a small limit, compiling the hot code takes long. So the limit is set only after this time. */
const WARM_UP_MS = 25_000;
const MEASURED_MS = 20_000;
const STEP_MS = 5_000;
const BALANCING_MS = 60_000;
const SPREAD_MAX = 0.2;
/** Short, so that a throttled node does not hold up the others for long. */
const PERIOD_US = 20_000;

const { values } = parseArgs({
  options: { cores: { type: "string", default: "0.3" }, client: { type: "string", default: "grpc" } },
});
const cores = Number(values.cores);
if (!(cores >= 0.05 && cores <= 1) || !["grpc", "http"].includes(values.client))
  throw new Error("usage: balance.js [--cores 0.05 to 1] [--client grpc|http]");

const isVersion1 = existsSync("/sys/fs/cgroup/cpu/cpu.cfs_quota_us");
const groups = [0, 1, 2].map(
  (i) => `/sys/fs/cgroup${isVersion1 ? "/cpu" : ""}/covey-balance-${process.pid}-${i}`,
);
const counts = { written: 0, failed: 0 };
const stop = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => stop.abort());

const nodes = await LocalNodes.start({ ignoresSignals: true });
const client = new CoveyClient(nodes.clientOptions());
try {
  const admin = new AdminClient(nodes.admin[0]!, Connection.of({ clusterSecretFile: nodes.secretFile }, {}));
  const addresses = nodes.http.map((url) => new URL(url).host);
  await admin.call("pauseBalancing", {});
  await withCalls(addresses, WRITERS, async (calls) => {
    await calls[0]!("CreateTable", tableRequest(TableName, "id:S"));
    const keys = keysLedByOneNode(await admin.call("topology"), KEYS);
    const writers = calls.map(async (call, i) => {
      // Over HTTP, each key's writers are spread over all nodes. The gRPC client finds the leader.
      const [id, text] = [keys[Math.floor((i * KEYS) / WRITERS)]!, "x".repeat(200)];
      const put = (): Promise<unknown> =>
        values.client === "grpc"
          ? client.putItem({ tableName: TableName, item: { id, text } })
          : call("PutItem", { TableName, Item: { id: { S: id }, text: { S: text } } });
      while (!stop.signal.aborted)
        await put().then(
          () => counts.written++,
          (error: unknown) => counts.failed++ > 0 || console.log(`the first failure: ${String(error)}`),
        );
    });
    try {
      await compare(admin);
    } finally {
      stop.abort();
      await Promise.all(writers);
    }
  });
} finally {
  client.close();
  await nodes.remove();
  for (const group of groups.filter((one) => existsSync(one))) rmdirSync(group);
}

async function compare(admin: AdminClient): Promise<void> {
  await sleep(WARM_UP_MS, undefined, stop);
  groups.forEach(limit);
  await sleep(STEP_MS, undefined, stop);
  const before = await measure("paused", MEASURED_MS);
  await admin.call("resumeBalancing", {});
  let evenMs: number | undefined;
  for (let ms = STEP_MS; ms <= BALANCING_MS; ms += STEP_MS)
    if ((await measure(`${ms / 1_000} s`, STEP_MS)).spread <= SPREAD_MAX) evenMs ??= ms;
  const after = await measure("balanced", MEASURED_MS);
  for (const { message } of (await admin.call("balancing")).moves) console.log(message);
  console.log(
    `within ${formatPercent(SPREAD_MAX)} of the mean: ${evenMs === undefined ? "never" : `after ${evenMs / 1_000} s`}; ` +
      `throughput: ${(after.perSecond / before.perSecond).toFixed(2)} times; failed writes: ${counts.failed}`,
  );
  if (evenMs === undefined || after.spread > SPREAD_MAX || counts.failed > 0) process.exitCode = 1;
}

function limit(group: string, node: number): void {
  const quotaUs = Math.round(cores * PERIOD_US);
  const settings = isVersion1
    ? { "cpu.cfs_period_us": PERIOD_US, "cpu.cfs_quota_us": quotaUs }
    : { "cpu.max": `${quotaUs} ${PERIOD_US}` };
  mkdirSync(group);
  for (const [name, value] of Object.entries({ ...settings, "cgroup.procs": nodes.pid(node) }))
    writeFileSync(`${group}/${name}`, String(value));
}

/** Prints and returns the next period's throughput, and how far the CPU load of any node is from the mean. */
async function measure(name: string, ms: number): Promise<{ perSecond: number; spread: number }> {
  const read = () => ({
    atMs: performance.now(),
    written: counts.written,
    cpuUs: groups.map((_, i) => cpuMicrosecondsOf([nodes.pid(i)])),
  });
  const before = read();
  await sleep(ms, undefined, stop);
  const after = read();
  const elapsedMs = after.atMs - before.atMs;
  const loads = after.cpuUs.map((us, i) => (us - before.cpuUs[i]!) / (1_000 * elapsedMs * cores));
  const spread = Math.max(...loads.map((load) => Math.abs((load * loads.length) / sum(loads) - 1)));
  const perSecond = (1_000 * (after.written - before.written)) / elapsedMs;
  console.log(
    `${name.padStart(8)}: ${perSecond.toFixed(0)} writes/s; CPU ${loads.map(formatPercent).join(" ")} of the limit, ` +
      `up to ${formatPercent(spread)} from the mean`,
  );
  return { perSecond, spread };
}
