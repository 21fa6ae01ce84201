/** Shapes on the ring. A position is a share of a full turn, clockwise from the top. The center is at (0, 0). */
import type { TokenRange } from "../../../core/partition-map.js";
import { TOKEN_COUNT } from "../../../core/token.js";

export function pointAt(turn: number, radius: number): { x: number; y: number } {
  const angle = turn * 2 * Math.PI;
  return { x: radius * Math.sin(angle), y: -radius * Math.cos(angle) };
}

export function turnAt(x: number, y: number): number {
  return (Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1;
}

export function middleOf({ firstToken, lastToken }: TokenRange): number {
  return (firstToken + lastToken + 1) / 2 / TOKEN_COUNT;
}

/** Returns the index of the range that lies at a position. */
export function indexAt(ranges: readonly TokenRange[], turn: number): number {
  const token = Math.floor(turn * TOKEN_COUNT);
  return ranges.findIndex(({ firstToken, lastToken }) => firstToken <= token && token <= lastToken);
}

/** Returns the indexes of the ranges, clockwise from the top. */
export function clockwise(ranges: readonly TokenRange[]): number[] {
  return [...ranges.keys()].sort((a, b) => ranges[a]!.firstToken - ranges[b]!.firstToken);
}

/** Returns the SVG path of a partition's part of the band between two radii, with a gap to its neighbors. */
export function cellPath({ firstToken, lastToken }: TokenRange, inner: number, outer: number): string {
  const [start, end] = [firstToken / TOKEN_COUNT, (lastToken + 1) / TOKEN_COUNT];
  const edge = (radius: number): [string, string] => {
    const gap = Math.min(1 / (2 * Math.PI * radius), 0.12 * (end - start));
    const { x: x1, y: y1 } = pointAt(start + gap, radius);
    const { x: x2, y: y2 } = pointAt(end - gap, radius);
    return [`${x1.toFixed(2)} ${y1.toFixed(2)}`, `${x2.toFixed(2)} ${y2.toFixed(2)}`];
  };
  const [outerStart, outerEnd] = edge(outer);
  const [innerStart, innerEnd] = edge(inner);
  const isLarge = Number(end - start > 0.5);
  return `M${outerStart}A${outer} ${outer} 0 ${isLarge} 1 ${outerEnd}L${innerEnd}A${inner} ${inner} 0 ${isLarge} 0 ${innerStart}Z`;
}
