/**
 * RocksDB properties that are summed over all column families. Reading them takes about 1 ms of CPU for 130 families.
 */
import type RocksDB from "rocksdb-native";

const PROPERTIES = {
  memtableBytes: "rocksdb.cur-size-all-mem-tables",
  tableFileBytes: "rocksdb.live-sst-files-size",
  /** Memory used by indexes and filters. */
  tableReaderBytes: "rocksdb.estimate-table-readers-mem",
  pendingCompactionBytes: "rocksdb.estimate-pending-compaction-bytes",
} as const;

/** Properties of the database as a whole. */
const DATABASE_PROPERTIES = {
  runningFlushes: "rocksdb.num-running-flushes",
  runningCompactions: "rocksdb.num-running-compactions",
  /** 1 while writes are blocked waiting for compactions. */
  isWriteStopped: "rocksdb.is-write-stopped",
  /** The rate that writes are throttled to, in bytes per second, or 0 if they are not throttled. */
  delayedWriteRate: "rocksdb.actual-delayed-write-rate",
} as const;

export type StoreStats = Readonly<Record<keyof typeof PROPERTIES | keyof typeof DATABASE_PROPERTIES, number>>;

export async function readStoreStats(
  db: RocksDB,
  families: readonly RocksDB.ColumnFamily[],
): Promise<StoreStats> {
  const ofFamilies = await Promise.all(
    families.map(async (columnFamily) => {
      const session = db.session({ columnFamily });
      try {
        return await read(session, PROPERTIES);
      } finally {
        await session.close();
      }
    }),
  );
  const sum = (name: keyof typeof PROPERTIES): number =>
    ofFamilies.reduce((total, stats) => total + stats[name], 0);
  return {
    ...(await read(db, DATABASE_PROPERTIES)),
    memtableBytes: sum("memtableBytes"),
    tableFileBytes: sum("tableFileBytes"),
    tableReaderBytes: sum("tableReaderBytes"),
    pendingCompactionBytes: sum("pendingCompactionBytes"),
  };
}

async function read<Name extends string>(
  db: RocksDB,
  properties: Readonly<Record<Name, string>>,
): Promise<Record<Name, number>> {
  const names = Object.keys(properties) as Name[];
  const values = await Promise.all(names.map((name) => db.getProperty(properties[name])));
  return Object.fromEntries(names.map((name, i) => [name, Number(values[i] ?? 0)])) as Record<Name, number>;
}
