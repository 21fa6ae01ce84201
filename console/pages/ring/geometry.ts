/** Shapes on the ring. A position is a share of a full turn, clockwise from the top. The center is at (0, 0). */

export function pointAt(turn: number, radius: number): { x: number; y: number } {
  const angle = turn * 2 * Math.PI;
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
}

export function turnAt(x: number, y: number): number {
  return (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1;
}

/** Returns the SVG path of a partition's part of the band between two radii, with a gap to its neighbors. */
export function cellPath(partition: number, partitions: number, inner: number, outer: number): string {
  const edge = (radius: number): [string, string] => {
    const gap = Math.min(1 / (2 * Math.PI * radius), 0.12 / partitions);
    const { x: x1, y: y1 } = pointAt(partition / partitions + gap, radius);
    const { x: x2, y: y2 } = pointAt((partition + 1) / partitions - gap, radius);
    return [`${x1.toFixed(2)} ${y1.toFixed(2)}`, `${x2.toFixed(2)} ${y2.toFixed(2)}`];
  };
  const [outerStart, outerEnd] = edge(outer);
  const [innerStart, innerEnd] = edge(inner);
  const isLarge = Number(partitions === 1);
  return `M${outerStart}A${outer} ${outer} 0 ${isLarge} 1 ${outerEnd}L${innerEnd}A${inner} ${inner} 0 ${isLarge} 0 ${innerStart}Z`;
}
