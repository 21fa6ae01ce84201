/** Returns the quantile at `share` (0 to 1), using linear interpolation. Returns NaN if there are no values. */
export function quantile(figures: readonly number[], share: number): number {
  const sorted = figures.toSorted((a, b) => a - b);
  const rank = (sorted.length - 1) * share;
  const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!];
  return below + (above - below) * (rank % 1);
}

export function median(figures: readonly number[]): number {
  return quantile(figures, 0.5);
}
