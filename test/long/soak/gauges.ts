/** What the soak test measures on a node, and how much each value may grow. */
import { readdirSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";
import { residentMebibytesOf } from "../../../bench/profile/process-use.js";
import type { Host } from "../../chaos/cluster/host.js";
import { sumOf } from "../../end-to-end/support/metrics.js";

const MEBIBYTE = 1024 * 1024;
const BACKLOGS = ["log", "outbox", "backup_backlog", "stand_in_hints"];

interface Gauge {
  /** `metrics` is the response body from the node's /metrics endpoint. */
  readonly read: (host: Host, metrics: string) => number;
  /** Returns the limit for the last third of a run, given the value in the middle third. */
  readonly limit: (middle: number) => number;
}

export const GAUGES: Readonly<Record<string, Gauge>> = {
  "resident memory, MiB": {
    read: ({ pid }) => residentMebibytesOf(pid),
    limit: (middle) => 1.15 * middle,
  },
  // The next two gauges help explain resident memory. They drop at each garbage collection or flush, so their limits
  // are loose. In the plot, a leak shows as a minimum that keeps rising.
  "JavaScript heap in use, MiB": {
    read: (_, metrics) => sumOf(metrics, "nodejs_heap_size_used_bytes") / MEBIBYTE,
    limit: (middle) => 1.5 * middle,
  },
  "memtables and buffers, MiB": {
    read: (_, metrics) =>
      (sumOf(metrics, "covey_store_memtable_bytes") + sumOf(metrics, "nodejs_external_memory_bytes")) /
      MEBIBYTE,
    limit: (middle) => 1.5 * middle,
  },
  "open files": {
    read: ({ pid }) => readdirSync(`/proc/${pid}/fd`).length,
    limit: (middle) => 1.15 * middle,
  },
  // Streams keep every change for a day, so total disk use may grow linearly. The next two gauges must stay flat.
  "disk space, MiB": { read: (host) => usedBytes(host) / MEBIBYTE, limit: (middle) => (5 / 3) * middle },
  "disk space outside RocksDB's live files, MiB": {
    read: (host, metrics) =>
      (usedBytes(host) - sumOf(metrics, "covey_store_table_file_bytes") - rocksLogBytes(host)) / MEBIBYTE,
    limit: (middle) => middle + 8,
  },
  "replicated logs, hints and backlogs, MiB": {
    read: (_, metrics) =>
      BACKLOGS.reduce((sum, name) => sum + sumOf(metrics, `covey_${name}_bytes`), 0) / MEBIBYTE,
    limit: (middle) => middle + 4,
  },
};

function usedBytes({ disk }: Host): number {
  const { blocks, bfree, bsize } = statfsSync(disk.path);
  return (blocks - bfree) * bsize;
}

/** Returns the size of RocksDB's write-ahead log and info log. Both grow up to a limit and then start over. */
function rocksLogBytes({ dataDirectory }: Host): number {
  const folder = join(dataDirectory, "store/rocksdb");
  return readdirSync(folder)
    .filter((name) => name.endsWith(".log") || name === "LOG")
    .reduce(
      (sum, name) => sum + 512 * (statSync(join(folder, name), { throwIfNoEntry: false })?.blocks ?? 0),
      0,
    );
}
