/** Smooths and plots values over time. */
const COLORS = ["#2f6fed", "#d9822b"];
const PANEL = { width: 380, height: 130, left: 50, top: 50 };

export type Point = readonly [atMs: number, value: number];

/** Cuts the points into `count` equal parts, and returns the middle time and the median value of each. */
export function medians(points: readonly Point[], count: number): Point[] {
  return Array.from({ length: count }, (_, i) => {
    const part = points.slice(
      Math.floor((i * points.length) / count),
      Math.ceil(((i + 1) * points.length) / count),
    );
    const middle = Math.floor(part.length / 2);
    return [part[middle]![0], part.map(([, value]) => value).sort((a, b) => a - b)[middle]!];
  });
}

/** Returns an SVG with one chart per panel, in two columns. `names` labels the lines in each chart. */
export function plot(
  panels: ReadonlyMap<string, readonly (readonly Point[])[]>,
  names: readonly string[],
): string {
  const times = [...panels.values()].flat(2).map(([atMs]) => atMs);
  const [fromMs, toMs] = [Math.min(...times), Math.max(...times)];
  const { width, height, left, top } = PANEL;
  const drawn = [...panels].map(([title, lines], i) => {
    const most = Math.max(...lines.flat().map(([, value]) => value));
    const place = ([atMs, value]: Point) =>
      `${(((atMs - fromMs) / (toMs - fromMs)) * width).toFixed()},${(height - (value / most) * height).toFixed()}`;
    return `<g transform="translate(${left + (i % 2) * (width + left)} ${top + Math.floor(i / 2) * (height + top)})">
<text y="-8" font-weight="bold">${title}</text><path d="M0 0V${height}H${width}" fill="none" stroke="#98a2b3"/>
<g text-anchor="end"><text x="-6" y="9">${most.toFixed()}</text><text x="-6" y="${height}">0</text>
<text x="${width}" y="${height + 15}">${((toMs - fromMs) / 60_000).toFixed()} min</text></g>
${lines.map((points, line) => `<polyline points="${points.map(place).join(" ")}" fill="none" stroke="${COLORS[line]}"/>`).join("\n")}</g>`;
  });
  const legend = names.map(
    (name, i) => `<text x="${left + 100 * i}" y="18" fill="${COLORS[i]}">${name}</text>`,
  );
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${2 * (width + left) + 20} ${Math.ceil(panels.size / 2) * (height + top) + 25}" font-family="sans-serif" font-size="12">
<rect width="100%" height="100%" fill="#fff"/>${legend.join("")}
${drawn.join("\n")}
</svg>
`;
}
