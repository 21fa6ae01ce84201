/** Measures what items and writes cost in bytes, and what data larger than the cache costs in CPU. See README.md. */
import { randomInt } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { orUsage } from "../test/simulator/seeds/usage.js";
import { BenchCluster, OWN_BUILD } from "./cluster/bench-cluster.js";
import { alternatingWindows } from "./cluster/side-by-side.js";
import { countTraffic } from "./cluster/traffic.js";
import { withServers } from "./cluster/with-servers.js";
import { spreadText, summarize } from "./comparison/summary.js";
import { DOCUMENTS } from "./load/documents.js";
import { fillOverHttp, withCalls, type Call } from "./load/http-table.js";
import {
  FIRST_REVISION,
  ITEM_COUNT,
  ITEM_COUNT_MAX,
  itemOf,
  keyOf,
  TABLE,
  toWireItem,
} from "./load/items.js";
import { LoadProcess } from "./load/load-process.js";
import type { OperationName } from "./load/operations.js";
import { CONNECTIONS, UsageError, wholeNumber } from "./options.js";

/** Long enough for a node to trim its logs and to checkpoint. */
const SETTLE_MS = 3_000;
const WINDOW_MS = 700;

const PARTS: Partial<Record<string, (build: URL, items?: number) => Promise<void>>> = {
  space,
  writes,
  large,
};
const USAGE = "node dist/bench/bytes.js space|writes|large [--with OTHER/dist] [--items N]";
const { part, count, other } = orUsage(USAGE, () => {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { with: { type: "string" }, items: { type: "string" } },
  });
  const part = PARTS[positionals.join()];
  if (part === undefined) throw new UsageError(`name one of the parts ${Object.keys(PARTS).join(", ")}`);
  const count = values.items === undefined ? undefined : wholeNumber("--items", values.items, ITEM_COUNT_MAX);
  return { part, count, other: values.with };
});
for (const build of [OWN_BUILD, ...(other === undefined ? [] : [pathToFileURL(`${resolve(other)}/`)])]) {
  console.log(build === OWN_BUILD ? "this build" : other);
  await part(build, count);
}

async function space(build: URL, items = 40_000): Promise<void> {
  for (const [name, documentOf] of Object.entries(DOCUMENTS))
    await withServers([start(build, 1)], async ([node]) => {
      await fillOverHttp(node!.httpAddresses, items, documentOf);
      await sleep(SETTLE_MS);
      process.kill(node!.processIds[0]!);
      await node!.restart(0);
      let jsonBytes = 0;
      for (let i = 0; i < items; i++) jsonBytes += JSON.stringify(documentOf(i)).length;
      const bytes = storedBytesOf(node!);
      console.log(
        `  ${name}: ${(bytes / items).toFixed()} bytes on disk each, ${(bytes / jsonBytes).toFixed(2)} times their JSON`,
      );
    });
}

/** Replaces items with uniform keys. Every build gets the same writes, because flushes and compactions depend on their number. */
async function writes(build: URL, count = 200_000): Promise<void> {
  const benchItem = (number: number) => toWireItem(itemOf(number % ITEM_COUNT, FIRST_REVISION + number));
  for (const [name, documentOf] of Object.entries({
    "400-byte items": benchItem,
    orders: DOCUMENTS["orders"]!,
  }))
    await withServers([start(build, 3)], async ([cluster]) => {
      await fillOverHttp(cluster!.httpAddresses, ITEM_COUNT, documentOf);
      await sleep(SETTLE_MS);
      const trafficPer = await countTraffic(cluster!);
      let done = 0;
      const put = async (call: Call): Promise<void> => {
        while (done++ < count) {
          const Item = { ...documentOf(ITEM_COUNT + done), ...toWireItem(keyOf(randomInt(ITEM_COUNT))) };
          await call("PutItem", { TableName: TABLE, Item });
        }
      };
      await withCalls(cluster!.httpAddresses, CONNECTIONS, (calls) => Promise.all(calls.map(put)));
      await sleep(SETTLE_MS);
      console.log(`  ${name}, per PutItem: ${JSON.stringify(await trafficPer(count))}`);
    });
}

async function large(build: URL, items = 2_000_000): Promise<void> {
  const sizes = [items, ITEM_COUNT];
  await withServers(
    sizes.map(() => start(build, 1)),
    async (nodes) => {
      await Promise.all(nodes.map((node, i) => node.fill(sizes[i]!)));
      console.log(`  ${(storedBytesOf(nodes[0]!) / items).toFixed()} bytes on disk for each item`);
      for (const operation of ["GetItemEventual", "PutItem"] as const)
        await withServers(
          nodes.map((node, i) => startLoad(node, operation, sizes[i]!)),
          async (loads) => {
            const sides = loads.map((load, i) => ({ cluster: nodes[i]!, load }));
            await alternatingWindows(sides, 12, WINDOW_MS);
            const [many, few] = summarize(await alternatingWindows(sides, 12, WINDOW_MS));
            await Promise.all(loads.map((load) => load.verify()));
            console.log(
              `  ${operation}, CPU µs: ${spreadText(many!.cpu)} against ${spreadText(few!.cpu)}, a ratio of ${spreadText(few!.ratios!.cpu, 2)}`,
            );
          },
        );
    },
  );
}

function start(build: URL, nodes: number): Promise<BenchCluster> {
  return BenchCluster.start({ nodes, nodeFlags: [], build });
}

function startLoad(
  { httpAddresses: addresses }: BenchCluster,
  operation: OperationName,
  items: number,
): Promise<LoadProcess> {
  const seed = randomInt(2 ** 31);
  return LoadProcess.start("http", {
    operation,
    items,
    keys: "uniform",
    workers: CONNECTIONS,
    seed,
    addresses,
  });
}

/** Counts RocksDB's tables and logs. The journal and the ballast have a fixed size. */
function storedBytesOf(node: BenchCluster): number {
  const folder = join(node.dataDirectory(0), "store", "rocksdb");
  return readdirSync(folder)
    .filter((name) => /\.(sst|log)$/.test(name))
    .reduce((sum, name) => sum + (statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0), 0);
}
