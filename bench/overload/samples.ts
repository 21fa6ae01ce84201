/** Sums up the outcomes of a tenant's requests. */
import type { Sample } from "./tenant.js";

/** Counts up to the last response, so that a backlog at the end lowers the rate. */
export function servedPerSecond(samples: readonly Sample[]): number {
  const endMs = samples.reduce((max, { dueMs, latencyMs }) => Math.max(max, dueMs + latencyMs), 0);
  return (samples.reduce((sum, { served }) => sum + served, 0) * 1_000) / endMs;
}

export function latencies(samples: readonly Sample[]): number[] {
  return samples.map(({ latencyMs }) => latencyMs);
}

export function errorsOf(samples: readonly Sample[]): string {
  const counts = new Map<string, number>();
  for (const { error } of samples) if (error !== undefined) counts.set(error, (counts.get(error) ?? 0) + 1);
  return [...counts].map(([error, count]) => `, ${count} ${error}`).join("") || ", no errors";
}

export function ms(value: number): string {
  return `${value.toFixed(value < 100 ? 1 : 0)} ms`;
}
