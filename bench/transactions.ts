/**
 * Benchmarks transactions on a three-node cluster: latency, conflict rate, and how long a dead coordinator's items stay
 * locked. The arguments select the parts to run. By default, all of them run.
 */
import { BenchCluster } from "./cluster/bench-cluster.js";
import { fillTable } from "./cluster/bench-table.js";
import { measureConflicts } from "./transactions/conflicts.js";
import { measureLatency } from "./transactions/latency.js";
import { measureLocks } from "./transactions/locks.js";

const PARTS = new Map([
  ["conflicts", measureConflicts],
  ["latency", measureLatency],
  ["locks", measureLocks],
]);

const names = process.argv.length > 2 ? process.argv.slice(2) : [...PARTS.keys()];
if (!names.every((name) => PARTS.has(name))) {
  console.error(`usage: transactions.js [${[...PARTS.keys()].join("] [")}]`);
  process.exit(2);
}

const cluster = await BenchCluster.start({ nodes: 3, nodeFlags: [] });
try {
  await fillTable(cluster.grpcAddresses);
  for (const name of names) await PARTS.get(name)!(cluster);
} finally {
  await cluster.stop();
}
