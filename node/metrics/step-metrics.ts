/** Metrics of the time in the scheduler's steps. They name no principal, because `/metrics` needs no signature. */
import type { Registry } from "prom-client";
import type { Scheduler } from "../../core/scheduler.js";
import { STEP_KINDS } from "../../core/step-times.js";
import { metricsOf } from "./collectors.js";

interface Busiest {
  readonly replicas: readonly { partition: number; isLeader: boolean; stepShare: number }[];
  readonly principals: readonly { stepShare: number }[];
}

export function registerStepMetrics(registry: Registry, scheduler: Scheduler, busiest: () => Busiest): void {
  const gauge = metricsOf(registry, "gauge");
  metricsOf(registry, "counter")(
    "covey_step_seconds_total",
    "Time in measured steps, by kind: request, job or handshakes. It is a part of the node's CPU time, without sockets, replication and storage.",
    () => STEP_KINDS.map((kind) => ({ labels: { kind }, value: scheduler.times[kind].totalMs / 1_000 })),
  );
  gauge(
    "covey_step_partition_ratio",
    "Share of the last 2 to 10 seconds that steps took, for each of this node's 8 busiest replicas; `leader` is true or false.",
    () =>
      busiest().replicas.map(({ partition, isLeader, stepShare }) => ({
        labels: { partition, leader: String(isLeader) },
        value: stepShare,
      })),
  );
  gauge(
    "covey_step_principal_ratio",
    "The same for this node's 8 busiest principals, by `rank` from 1. `covey top` has their names.",
    () => busiest().principals.map(({ stepShare }, i) => ({ labels: { rank: i + 1 }, value: stepShare })),
  );
}
