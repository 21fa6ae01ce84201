/** The metrics of vector search. */
import type { Registry } from "prom-client";
import type { VectorCache } from "../../database/vectors/vector-cache.js";
import { metricsOf } from "./collectors.js";

export function registerVectorMetrics(registry: Registry, vectors: VectorCache): void {
  const { counters } = vectors;
  const gauge = metricsOf(registry, "gauge");
  const counter = metricsOf(registry, "counter");
  gauge("covey_vector_memory_bytes", "The part of `vectorMemory` that is in use.", () => vectors.usedBytes);
  gauge(
    "covey_vector_groups_loading",
    "Groups of vectors that are being loaded into memory. A group is one partition of an index, or one `HASH` value.",
    () => [...vectors.due].filter(({ isLoading }) => isLoading).length,
  );
  counter("covey_vector_loads_total", "Loads of a group of vectors that have begun.", () => counters.loads);
  counter(
    "covey_vector_row_scans_total",
    "Times that a search read all rows of a group, because the group did not fit in `vectorMemory`.",
    () => counters.rowScans,
  );
  counter(
    "covey_vector_searches_exact_total",
    "Searches that were slow because they had to read over 2,048 rows or 32 MiB of almost equally near vectors.",
    () => counters.exactSearches,
  );
}
