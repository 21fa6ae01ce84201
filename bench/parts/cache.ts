/**
 * Benchmarks the row cache in isolation. Measures the CPU time of hits and writes, then memory use and pauses while 5
 * GB of rows pass through it.
 *
 *     node dist/bench/parts/cache.js
 */
import { CACHED_KEYS } from "../../database/records/cached-keys.js";
import { collectionPrefix, itemKey, rangeOfPrefix } from "../../database/records/record-key.js";
import { RowCache } from "../../storage/cache/row-cache.js";

const MEBIBYTE = 1024 * 1024;
const COLLECTIONS = 1_000;
const BATCH = 100;
const ROWS = 50;
const value = new Uint8Array(550);
const cache = new RowCache(1, { budgetBytes: 128 * MEBIBYTE, layout: CACHED_KEYS });

const collections = Array.from({ length: COLLECTIONS }, (_, token) => {
  const address = { tableId: 1, token, partitionKey: Buffer.from(`partition-${token}`) };
  const range = { ...rangeOfPrefix(collectionPrefix(address)), limit: ROWS };
  const rows = Array.from({ length: ROWS }, (_, i) => ({
    key: itemKey({ ...address, sortKey: Uint8Array.of(1, i) }),
    value,
  }));
  cache.keepRange(0, range, rows, 0);
  return { range, rows };
});

const pick = <T>(choices: readonly T[]): T => choices[Math.floor(Math.random() * choices.length)]!;
const hotKey = (): Uint8Array => pick(pick(collections).rows).key;
const write = (key: Uint8Array): void => cache.written(cache.writing([{ family: 0, key, value }]));

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/**
 * Runs `step` `count` times and prints the cost per step, the slowest batch and resident memory. All times are CPU
 * time, so that other processes cannot inflate them.
 */
function measure(name: string, count: number, step: (i: number) => unknown): void {
  const startMs = cpuMs();
  let longestMs = 0;
  for (let i = 0; i < count;) {
    const beforeMs = cpuMs();
    for (const end = i + BATCH; i < end; i++) step(i);
    longestMs = Math.max(longestMs, cpuMs() - beforeMs);
  }
  const each = ((1_000 * (cpuMs() - startMs)) / count).toFixed(2);
  const resident = Math.round(process.memoryUsage.rss() / MEBIBYTE);
  console.log(`${name}: ${each} µs, slowest ${BATCH} ${longestMs.toFixed(1)} ms, ${resident} MiB resident`);
}

measure("read a row", 500_000, () => cache.get(0, hotKey()));
measure(`read ${ROWS} rows`, 50_000, () => cache.lend(() => void cache.scan(0, pick(collections).range)));
measure("overwrite a row of a cached range", 500_000, () => write(hotKey()));
const newKey = Buffer.from(hotKey());
for (let gigabytes = 1; gigabytes <= 5; gigabytes++) {
  measure(`write new rows, up to ${gigabytes} GB`, 1e9 / value.length, (i) => {
    newKey.writeUInt32BE(gigabytes * 1e7 + i, 5);
    write(newKey);
  });
}
const { hits } = cache.stats;
for (const { range } of collections) cache.scan(0, range);
console.log(`ranges still cached: ${cache.stats.hits - hits} of ${COLLECTIONS}`);
