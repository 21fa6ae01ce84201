/** Metrics of backups. Most describe the whole cluster, so all nodes report the same value. */
import type { Registry } from "prom-client";
import { JOB_KINDS, type BackupStatus, type TableStatus } from "../../database/backup/backup-status.js";
import type { BacklogStats } from "../../database/jobs/archive/backlog-bound.js";
import { metricsOf, type Sample } from "./collectors.js";

export interface BackupMetricsParts {
  readonly status: BackupStatus;
  readonly backlog: Readonly<BacklogStats>;
  /** Resolves to the reason why this node cannot use the object store, or to "". Never rejects. */
  readonly storeProblem: () => Promise<string>;
}

export function registerBackupMetrics(
  registry: Registry,
  { status, backlog, storeProblem }: BackupMetricsParts,
): void {
  const gauge = metricsOf(registry, "gauge");
  const byTable = (read: (table: TableStatus) => number | undefined) => (): Sample[] =>
    status.tables().flatMap((table) => {
      const value = read(table);
      return value === undefined ? [] : { labels: { table: table.name }, value };
    });
  const byKind = (jobs: readonly { readonly kind: string }[]): Sample[] =>
    JOB_KINDS.map((kind) => ({ labels: { kind }, value: jobs.filter((job) => job.kind === kind).length }));

  let isStoreUnusable = false;
  gauge(
    "covey_backup_store_unusable",
    "1 if this node could not use the object store at the previous scrape, else 0; always 0 before the first backup.",
    () => {
      // A scrape must not wait for a store that hangs.
      void storeProblem().then((problem) => (isStoreUnusable = problem !== ""));
      return Number(isStoreUnusable);
    },
  );
  gauge(
    "covey_backup_lag_seconds",
    "Age of the latest restorable time, which is up to a minute in an idle cluster; 0 if no table is being archived.",
    () => status.lagSeconds ?? 0,
  );
  gauge(
    "covey_backup_backlog_bytes",
    "Changes on this node's disk that wait to be archived.",
    () => backlog.bytes,
  );
  gauge(
    "covey_backup_backlog_limit_bytes",
    "The backlog at which this node deletes changes that were not archived; 0 until a table is archived.",
    () => backlog.bytesMax,
  );
  metricsOf(registry, "counter")(
    "covey_backup_backlog_drops_total",
    "How often this node has deleted changes that were not archived.",
    () => backlog.drops,
  );
  gauge(
    "covey_backup_gap_end_timestamp_seconds",
    "Unix time at which the newest gap in a table's restorable window ended, or now while it lasts; only for tables with a gap.",
    byTable(({ gaps }) => (gaps.length === 0 ? undefined : (gaps.at(-1)!.to ?? status.nowSecond))),
  );
  gauge(
    "covey_backup_last_timestamp_seconds",
    "Unix time of a table's newest available backup; only for tables that have one.",
    byTable(({ lastBackupAtMs }) => lastBackupAtMs && lastBackupAtMs / 1_000),
  );
  gauge(
    "covey_backup_restore_test_timestamp_seconds",
    "Unix time at which a restore test last passed; 0 if none has.",
    () => (status.restoreTest()?.passedAtMs ?? 0) / 1_000,
  );
  gauge(
    "covey_backup_restore_test_late_seconds",
    "For how long a restore test has been due without passing; 0 if the tests are off or nothing is backed up.",
    () => status.restoreTest()?.lateSeconds ?? 0,
  );
  gauge(
    "covey_backup_jobs_running",
    "Backups, restores, imports, bulk loads, exports and verifications in progress, by kind.",
    () => byKind(status.running()),
  );
  gauge(
    "covey_backup_jobs_failed",
    "Backups, restores, imports, bulk loads, exports and verifications that failed in the last 24 hours, by kind.",
    () => byKind(status.failures()),
  );
  gauge(
    "covey_backup_damage_reports",
    "Jobs and checks that found a missing or damaged object in the last 24 hours.",
    () => status.failures().filter(({ isDamage }) => isDamage).length,
  );
}
