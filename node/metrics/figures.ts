/** Metrics that are computed at scrape time and cost nothing in between. */
import type { Metric, Registry } from "prom-client";

export interface Sample {
  readonly metricName?: string;
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
}

type Figure = number | readonly Sample[];

/** Registers a metric with a single value, or one value per label set. */
export type AddFigure = (name: string, help: string, read: () => Figure | Promise<Figure>) => void;

/**
 * Returns a function that registers metrics of one type. The registry only needs to collect samples from a metric, but
 * its types accept only prom-client's own classes, hence the cast.
 */
export function figuresOf(registry: Registry, type: "gauge" | "counter" | "histogram"): AddFigure {
  return (name, help, read) => {
    const get = async (): Promise<object> => {
      const found = await read();
      const values = typeof found === "number" ? [{ labels: {}, value: found }] : found;
      return { name, help, type, values, aggregator: "sum" };
    };
    registry.registerMetric({ name, get } as unknown as Metric);
  };
}
