import type { Clock } from "../../core/clock.js";
import type { TableLookup } from "../../database/tables/table-catalog.js";
import { VectorCache } from "../../database/vectors/vector-cache.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";

/** Returns a cache that follows `store`, whose families must have the numbers of their partitions. */
export function vectorCacheOf(
  store: CachedStore,
  tables: TableLookup,
  clock: Clock,
  budgetBytes = 16 * 2 ** 20,
): VectorCache {
  const vectors = new VectorCache({
    budgetBytes,
    tables,
    clock,
    randomBytes: (length) => Buffer.alloc(length),
    familyOf: (partition) => partition,
    onUnusable: (error) => {
      throw error;
    },
  });
  store.onWritten = (mutations) => vectors.written(mutations);
  return vectors;
}
