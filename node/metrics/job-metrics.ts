/** Metrics of the background jobs. Their label is `name`, because Prometheus uses `job` for the scrape target. */
import type { Registry } from "prom-client";
import type { Jobs } from "../../database/jobs/jobs.js";
import type { JobStats } from "../../database/jobs/runner/task-runner.js";
import { metricsOf } from "./collectors.js";

export function registerJobMetrics(registry: Registry, jobs: Jobs): void {
  const counter = metricsOf(registry, "counter");
  const gauge = metricsOf(registry, "gauge");
  const byJob = (read: (stats: JobStats) => number) => () =>
    jobs.stats().map((stats) => ({ labels: { name: stats.name }, value: read(stats) }));
  counter(
    "covey_job_runs_total",
    "Tasks that a background job has run on this node, including retries, by job name.",
    byJob(({ runs }) => runs),
  );
  counter(
    "covey_job_failures_total",
    "Runs of a background job that failed, by job name.",
    byJob(({ failures }) => failures),
  );
  gauge(
    "covey_job_last_success_timestamp_seconds",
    "Unix time at which a background job last finished a task on this node, by job name; 0 if it has finished none.",
    byJob(({ lastSuccessMs }) => lastSuccessMs / 1_000),
  );
  gauge(
    "covey_job_failing_seconds",
    "Duration of the longest current failure streak among a background job's tasks, by job name.",
    byJob(({ failingMs }) => failingMs / 1_000),
  );
  counter(
    "covey_items_expired_total",
    "Items deleted by this node because the time in their time-to-live attribute had passed.",
    () => jobs.expirer.expiredItems,
  );
}
