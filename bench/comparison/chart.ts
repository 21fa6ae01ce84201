/** Renders throughput ratios as an SVG bar chart. Dimensions are in pixels. */
import { loadName } from "../options.js";
import type { Result } from "./contest.js";

const WIDTH = 820;
const LEFT = 250;
const RIGHT = WIDTH - 60;
const TOP = 96;
const BAR = 18;
const GAP = 14;
const TICKS_MAX = 10;
/** A colorblind-safe palette. */
const COLORS = ["#56b4e9", "#e69f00", "#009e73", "#cc79a7"];

/**
 * Draws one group of bars per load, with one color per cluster size. Fixed-rate loads are skipped because their
 * throughput is not comparable.
 */
export function chartOf(all: readonly Result[]): string {
  const results = all.filter(({ rate }) => rate === undefined);
  const loads = [...new Set(results.map(loadName))];
  const sizes = [...new Set(results.map(({ nodes }) => nodes))];
  const end = Math.ceil(Math.max(1, ...results.map(({ ratios }) => ratios.throughput.high)));
  const x = (ratio: number) => Math.round(LEFT + ((RIGHT - LEFT) * ratio) / end);
  const groupTop = (group: number) => TOP + GAP / 2 + group * (sizes.length * BAR + GAP);
  const bottom = groupTop(loads.length);
  const shapes = [
    `<rect width="100%" height="100%" fill="#fff"/>`,
    text(
      16,
      28,
      "Covey's throughput as a multiple of dynalite's in memory",
      'font-size="17" font-weight="bold"',
    ),
    text(
      16,
      48,
      "Median of alternating windows; whiskers show the quartiles. Longer is better.",
      'fill="#555"',
    ),
  ];
  for (const [i, nodes] of sizes.entries())
    shapes.push(
      bar(16 + i * 90, 64, BAR - 2, i),
      text(38 + i * 90, 77, nodes === 1 ? "1 node" : `${nodes} nodes`),
    );
  for (let tick = 0; tick <= end; tick += Math.ceil(end / TICKS_MAX)) {
    shapes.push(
      `<path d="M${x(tick)} ${TOP}V${bottom}" stroke="#e4e4e4"/>`,
      text(x(tick), bottom + 16, `${tick}×`, 'text-anchor="middle"'),
    );
  }
  shapes.push(
    `<path d="M${x(1)} ${TOP}V${bottom}" stroke="#555" stroke-dasharray="4 3"/>`,
    text(x(1), TOP - 6, "dynalite", 'text-anchor="middle"'),
  );
  for (const [i, name] of loads.entries())
    shapes.push(text(LEFT - 10, groupTop(i) + (sizes.length * BAR) / 2 + 3, name, 'text-anchor="end"'));
  for (const result of results) {
    const { median, low, high } = result.ratios.throughput;
    const size = sizes.indexOf(result.nodes);
    const y = groupTop(loads.indexOf(loadName(result))) + size * BAR;
    shapes.push(
      bar(LEFT, y, x(median) - LEFT, size),
      `<path d="M${x(low)} ${y + 4}v8m0 -4H${x(high)}m0 -4v8" stroke="#222" fill="none"/>`,
      text(x(high) + 6, y + 13, median.toFixed(2), 'stroke="#fff" stroke-width="4" paint-order="stroke"'),
    );
  }
  const height = bottom + 30;
  const frame = `width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}"`;
  return `<svg xmlns="http://www.w3.org/2000/svg" ${frame} font-family="sans-serif" font-size="13">\n${shapes.join("\n")}\n</svg>\n`;
}

function bar(x: number, y: number, width: number, color: number): string {
  return `<rect x="${x}" y="${y}" width="${width}" height="${BAR - 2}" fill="${COLORS[color % COLORS.length]}"/>`;
}

function text(x: number, y: number, content: string, attributes = ""): string {
  return `<text x="${x}" y="${y}" ${attributes}>${content}</text>`;
}
