/** Metrics for the disk, the row cache and RocksDB. */
import { statfs } from "node:fs/promises";
import type { Registry } from "prom-client";
import { singleFlight } from "../../core/async/single-flight.js";
import type { CacheStats } from "../../storage/cache/row-cache.js";
import type { StoreStats } from "../../storage/rocks/store-stats.js";
import { metricsOf } from "./collectors.js";
import type { LatencyHistogram } from "./latency-histogram.js";

/**
 * Disk metrics are skipped once the disk has been unresponsive for this long. Otherwise the scrape would block too, and
 * could not report the stall.
 */
const SILENT_MS = 2_000;
const SYNC = "covey_disk_sync_duration_seconds";

export interface StorageParts {
  readonly dataDirectory: string;
  readonly store: {
    readonly syncs: LatencyHistogram;
    readonly cacheStats: CacheStats | undefined;
    mutationCount(): number;
    /** Resolves to undefined while no store is open. */
    stats(): Promise<StoreStats | undefined>;
  };
  /** Returns how long the disk has been unresponsive. */
  readonly silentMs: () => number;
  readonly isDiskFull: () => boolean;
}

export function registerStorageMetrics(registry: Registry, parts: StorageParts): void {
  const { dataDirectory, store, silentMs, isDiskFull } = parts;
  const gauge = metricsOf(registry, "gauge");
  const isSilent = (): boolean => silentMs() > SILENT_MS;
  metricsOf(registry, "histogram")(SYNC, "Duration of journal writes and RocksDB log syncs.", () =>
    store.syncs.samples(SYNC, {}),
  );
  gauge(
    "covey_disk_silent_seconds",
    "How long the disk has been unresponsive; normally near 0.",
    () => silentMs() / 1_000,
  );
  gauge("covey_disk_size_bytes", "Size of the file system that holds the data directory.", async () => {
    if (isSilent()) return [];
    const { blocks, bsize } = await statfs(dataDirectory);
    return [{ labels: {}, value: blocks * bsize }];
  });
  gauge("covey_disk_available_bytes", "Free space for the node on that file system.", async () => {
    if (isSilent()) return [];
    const { bavail, bsize } = await statfs(dataDirectory);
    return [{ labels: {}, value: bavail * bsize }];
  });
  gauge(
    "covey_disk_refusing_writes",
    "1 while the free space is below the reserve, so that writes are refused.",
    () => Number(isDiskFull()),
  );

  const counter = metricsOf(registry, "counter");
  counter("covey_store_mutations_total", "Rows written or deleted, including those of the logs.", () =>
    store.mutationCount(),
  );
  const ofCache = (stat: keyof CacheStats) => (): number => store.cacheStats?.[stat] ?? 0;
  counter("covey_cache_hits_total", "Reads of a row or a range served from the row cache.", ofCache("hits"));
  counter(
    "covey_cache_misses_total",
    "Reads of a cacheable row or range that went to the store.",
    ofCache("misses"),
  );
  counter(
    "covey_cache_evictions_total",
    "Entries removed from the row cache to make room.",
    ofCache("evictions"),
  );
  gauge("covey_cache_bytes", "Memory used by entries in the row cache.", ofCache("bytes"));

  // A scrape reads all gauges concurrently, so they share one read of the store's stats.
  const readStats = singleFlight(() => store.stats());
  const ofStore = (name: string, help: string, read: (stats: StoreStats) => number): void =>
    gauge(name, help, async () => {
      if (isSilent()) return [];
      const stats = await readStats();
      return stats === undefined ? [] : [{ labels: {}, value: read(stats) }];
    });
  ofStore(
    "covey_store_memtable_bytes",
    "Memory that holds writes not yet in table files.",
    (stats) => stats.memtableBytes,
  );
  ofStore(
    "covey_store_table_reader_bytes",
    "Memory that holds indexes and filters of table files.",
    (stats) => stats.tableReaderBytes,
  );
  ofStore("covey_store_table_file_bytes", "Size of the table files in use.", (stats) => stats.tableFileBytes);
  ofStore(
    "covey_store_compaction_pending_bytes",
    "Estimated bytes that compactions must rewrite to catch up.",
    (stats) => stats.pendingCompactionBytes,
  );
  ofStore("covey_store_compactions_running", "Compactions in progress.", (stats) => stats.runningCompactions);
  ofStore(
    "covey_store_flushes_running",
    "Flushes from memory to table files in progress.",
    (stats) => stats.runningFlushes,
  );
  ofStore(
    "covey_store_writes_slowed",
    "1 while RocksDB slows down or stops writes until compactions have caught up, else 0.",
    ({ isWriteStopped, delayedWriteRate }) => (isWriteStopped > 0 || delayedWriteRate > 0 ? 1 : 0),
  );
}
