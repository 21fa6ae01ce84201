/** The metrics of admission. They name no principal or table, because clients could send any number of names. */
import type { Registry } from "prom-client";
import { metricsOf } from "../metrics/collectors.js";
import type { Admission } from "./admission.js";

export function registerAdmissionMetrics(registry: Registry, admission: Admission): void {
  const { stats } = admission;
  const gauge = metricsOf(registry, "gauge");
  const counter = metricsOf(registry, "counter");
  gauge("covey_admission_waiting", "Requests that are waiting to start.", () => stats.waiting);
  counter("covey_admission_waited_total", "Requests that started after a wait.", () => stats.waited);
  counter(
    "covey_admission_waited_seconds_total",
    "Time that requests waited before they started.",
    () => stats.waitedMs / 1_000,
  );
  counter(
    "covey_admission_throttled_total",
    "Requests throttled because they waited, or would have waited, too long.",
    () => stats.throttled,
  );
  counter(
    "covey_admission_abandoned_total",
    "Waiting requests dropped because their client had disconnected.",
    () => stats.abandoned,
  );
}
