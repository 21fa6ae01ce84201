/** Metrics that are computed at scrape time and cost nothing in between. */
import type { Metric, Registry } from "prom-client";

export interface Sample {
  readonly metricName?: string;
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
}

type MetricValue = number | readonly Sample[];

/** Registers a metric with a single value, or one value per label set. */
export type AddMetric = (name: string, help: string, read: () => MetricValue | Promise<MetricValue>) => void;

/**
 * Returns a function that registers metrics of one type. The cast is needed because the registry's types accept only
 * prom-client's own classes, although any object that can return samples works.
 */
export function metricsOf(registry: Registry, type: "gauge" | "counter" | "histogram"): AddMetric {
  return (name, help, read) => {
    const get = async (): Promise<object> => {
      const found = await read();
      const values = typeof found === "number" ? [{ labels: {}, value: found }] : found;
      return { name, help, type, values, aggregator: "sum" };
    };
    registry.registerMetric({ name, get } as unknown as Metric);
  };
}
