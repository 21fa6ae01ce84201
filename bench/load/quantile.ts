/** Medians and percentiles of measured figures. */

/** The figure that `share` (0 to 1) of the figures lie below, interpolated between neighbours. NaN when there are none. */
export function quantile(figures: readonly number[], share: number): number {
  const sorted = figures.toSorted((a, b) => a - b);
  const rank = (sorted.length - 1) * share;
  const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!];
  return below + (above - below) * (rank % 1);
}

export function median(figures: readonly number[]): number {
  return quantile(figures, 0.5);
}
