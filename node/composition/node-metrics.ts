/** Registers a node's metrics, some at startup and the rest once it belongs to a cluster. */
import type { Registry } from "prom-client";
import { sharedResult } from "../../core/async/single-flight.js";
import type { Clock } from "../../core/clock.js";
import { cpuShortageMs } from "../cpu-shortage.js";
import type { ClusterServices } from "../runtime/cluster-services.js";
import type { PeerTransport } from "../peer/peer-transport.js";
import { registerBackgroundMetrics } from "../metrics/background-metrics.js";
import { registerBackupMetrics } from "../metrics/backup-metrics.js";
import { registerFeedMetrics } from "../metrics/feed-metrics.js";
import { metricsOf } from "../metrics/collectors.js";
import { registerGlobalMetrics } from "../metrics/global-metrics.js";
import { registerJobMetrics } from "../metrics/job-metrics.js";
import { registerLeaderMetrics } from "../metrics/leader-metrics.js";
import { registerReplicationMetrics } from "../metrics/replication-metrics.js";
import { registerStorageMetrics, type StorageParts } from "../metrics/storage-metrics.js";
import { registerSubscriptionMetrics } from "../metrics/subscription-metrics.js";
import { registerLimitMetrics } from "../metrics/table-metrics.js";
import { registerTopologyMetrics } from "../metrics/topology-metrics.js";
import { STORE_CHECK_MS } from "../monitor/cluster-monitor.js";
import { registerVectorMetrics } from "../metrics/vector-metrics.js";

/** However often the metrics are read, they check the object store at most this often. */
const STORE_FRESH_MS = 5_000;

export interface NodeMetricsParts extends StorageParts {
  readonly version: string;
  readonly isInsecure: boolean;
  readonly isReady: () => boolean;
}

export function registerNodeMetrics(registry: Registry, parts: NodeMetricsParts): void {
  const { version, isReady } = parts;
  const gauge = metricsOf(registry, "gauge");
  gauge("covey_build_info", "Always 1; the label has the version.", () => [
    { labels: { version }, value: 1 },
  ]);
  gauge("covey_ready", "1 while the node is ready (see /readyz), else 0.", () => (isReady() ? 1 : 0));
  gauge("covey_insecure", "1 if the setting `insecure` is on, else 0.", () => (parts.isInsecure ? 1 : 0));
  metricsOf(registry, "counter")(
    "covey_cpu_shortage_seconds_total",
    "Time in which the node had work but no core: `waiting` for one, `throttled` by a CPU quota, or `stolen` by the hypervisor.",
    () => Object.entries(cpuShortageMs()).map(([cause, ms]) => ({ labels: { cause }, value: ms / 1_000 })),
  );
  registerStorageMetrics(registry, parts);
}

export function registerClusterMetrics(
  registry: Registry,
  services: ClusterServices,
  transport: PeerTransport,
  clock: Clock,
): void {
  const { replication, topology, database } = services;
  registerReplicationMetrics(registry, { replication, transport });
  registerLeaderMetrics(registry, { replication, transport });
  registerTopologyMetrics(registry, topology, () => services.unappliedSettings.length);
  registerJobMetrics(registry, database.jobs);
  registerBackgroundMetrics(registry, services.background);
  registerFeedMetrics(registry, database.jobs, database.indexWaits);
  registerVectorMetrics(registry, services.vectors);
  registerGlobalMetrics(registry, database.regions);
  registerSubscriptionMetrics(registry, () => database.jobs.subscriptionWatcher.watched());
  registerLimitMetrics(registry, () => {
    const { capacity, inspector } = database;
    return inspector
      .tables()
      .map((table) => [...capacity.limitsOf(table, "read"), ...capacity.limitsOf(table, "write")]);
  });
  metricsOf(registry, "gauge")(
    "covey_clock_step_seconds",
    "How far the cluster's clocks have jumped ahead, or for how long it was off, while expiry still ignores that; otherwise 0.",
    () => database.time.stepMs / 1_000,
  );
  const checkStore = () => database.backup.stores.problemWith(undefined, AbortSignal.timeout(STORE_CHECK_MS));
  registerBackupMetrics(registry, {
    status: database.backupStatus,
    backlog: database.jobs.backlog.stats,
    storeProblem: sharedResult(clock, checkStore, () => STORE_FRESH_MS),
  });
}
