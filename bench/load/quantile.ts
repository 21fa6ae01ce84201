/** Returns the quantile at `share` (0 to 1), using linear interpolation. Returns NaN if there are no values. */
export function quantile(stats: readonly number[], share: number): number {
  const sorted = stats.toSorted((a, b) => a - b);
  const rank = (sorted.length - 1) * share;
  const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!];
  return below + (above - below) * (rank % 1);
}

export function median(stats: readonly number[]): number {
  return quantile(stats, 0.5);
}
