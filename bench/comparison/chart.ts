/** Renders results as SVG charts. Dimensions are in pixels. */
import { fellBehind, markOf, nodesOf, workloadName } from "./document.js";
import type { Run } from "./plan.js";
import { numberText } from "./summary.js";

const WIDTH = 820;
const TOP = 112;
const LEGEND = 200;
const BARS = { left: 330, width: 420, height: 18, gap: 8, ticksMax: 8 };
const PANEL = { left: 64, width: 320, step: 400, height: 240, ticks: 4 };
/** A colorblind-safe palette. The first color is Covey's. */
const COLORS = ["#56b4e9", "#e69f00", "#009e73", "#cc79a7", "#d55e00"];
const MIDDLE = 'text-anchor="middle"';
const END = 'text-anchor="end"';

/** Draws one group of bars per load, with one color for each other server whose CPU time is known. */
export function cpuChart(runs: readonly Run[]): string {
  const others = runs
    .flatMap(({ results }) => results.flatMap(({ servers }) => servers))
    .filter(({ ratios }) => ratios?.cpu);
  const names = [...new Set(others.map(({ name }) => name))];
  const end = Math.ceil(Math.max(...others.map(({ ratios }) => ratios!.cpu!.high)));
  const x = (ratio: number) => Math.round(BARS.left + (BARS.width * ratio) / end);
  const shapes: string[] = [];
  let y = TOP + BARS.gap;
  for (const run of runs) {
    for (const result of run.results) {
      shapes.push(text(BARS.left - 10, y + 13, `${nodesOf(run)}, ${workloadName(result)}`, END));
      for (const server of result.servers.filter((one) => others.includes(one))) {
        const { value, low, high } = server.ratios!.cpu!;
        const label = numberText(value, 2) + (markOf(server) || markOf(result.servers[0]!));
        shapes.push(
          bar(BARS.left, y, x(value) - BARS.left, 1 + names.indexOf(server.name)),
          line(`M${x(low)} ${y + 4}v8m0 -4H${x(high)}m0 -4v8`, "#222"),
          text(x(high) + 6, y + 13, label, 'stroke="#fff" stroke-width="4" paint-order="stroke"'),
        );
        y += BARS.height;
      }
      y += BARS.gap;
    }
  }
  shapes.unshift(line(`M${x(1)} ${TOP}V${y}`, "#555"), text(x(1), TOP - 6, "the same", MIDDLE));
  for (let tick = 0; tick <= end; tick += Math.ceil((2 * end) / BARS.ticksMax) / 2)
    shapes.unshift(line(`M${x(tick)} ${TOP}V${y}`), text(x(tick), y + 16, `${tick}×`, MIDDLE));
  const title = "Covey's CPU per operation, as a multiple of the other server's";
  const note =
    "Shorter is better. Median of the rounds; whiskers show their quartiles. A cost with † had not settled.";
  return svgOf([...headOf(title, note, names, 1), ...shapes], y + 30);
}

/** Draws the median and p99 side by side on one logarithmic scale, with a line for each server. */
export function latencyChart(run: Run): string {
  const title = "PutItem on three nodes: latency from when a request was due";
  const note =
    "Lower is better. Whiskers show the quartiles of the rounds. At a hollow point, the server or its client fell behind.";
  const names = run.results[0]!.servers.map(({ name }) => name);
  const panels = [...panelOf(run, "p50", PANEL.left), ...panelOf(run, "p99", PANEL.left + PANEL.step)];
  return svgOf([...headOf(title, note, names), ...panels], TOP + PANEL.height + 54);
}

function panelOf({ results }: Run, stat: "p50" | "p99", left: number): string[] {
  const spreads = results.flatMap(({ servers }) => servers.flatMap(({ p50, p99 }) => [p50, p99]));
  const powers = spreads.flatMap(({ value, low, high }) => [value, low, high]).map(Math.log10);
  const [first, last] = [Math.floor(Math.min(...powers)), Math.floor(Math.max(...powers)) + 1];
  const [bottom, middle, rateMax] = [TOP + PANEL.height, left + PANEL.width / 2, results.at(-1)!.rate!];
  const x = (rate: number) => Math.round(left + (PANEL.width * rate) / rateMax);
  const y = (ms: number) => Math.round(bottom - (PANEL.height * (Math.log10(ms) - first)) / (last - first));
  const shapes = [
    text(middle, TOP - 10, `${stat}, ms`, `${MIDDLE} font-weight="bold"`),
    text(middle, bottom + 40, "offered writes per second", MIDDLE),
  ];
  for (let power = first; power <= last; power++) {
    const [at, label] = [y(10 ** power), numberText(10 ** power, Math.max(0, -power))];
    shapes.push(line(`M${left} ${at}h${PANEL.width}`), text(left - 8, at + 4, label, END));
  }
  for (let rate = 0; rate <= rateMax; rate += rateMax / PANEL.ticks)
    shapes.push(line(`M${x(rate)} ${TOP}V${bottom}`), text(x(rate), bottom + 18, numberText(rate), MIDDLE));
  for (const i of results[0]!.servers.keys()) {
    const color = COLORS[i % COLORS.length]!;
    const points = results.map(({ rate, servers }) => `${x(rate!)} ${y(servers[i]![stat].value)}`);
    shapes.push(line(`M${points.join("L")}`, color, 2));
    for (const result of results) {
      const [at, server] = [x(result.rate!), result.servers[i]!];
      const { value, low, high } = server[stat];
      const fill = fellBehind(result, server) ? "#fff" : color;
      shapes.push(
        line(`M${at - 5} ${y(low)}h10m-5 0V${y(high)}m-5 0h10`, color),
        `<circle cx="${at}" cy="${y(value)}" r="3.5" fill="${fill}" stroke="${color}" stroke-width="2"/>`,
      );
    }
  }
  return shapes;
}

function headOf(title: string, note: string, names: readonly string[], firstColor = 0): string[] {
  return [
    text(16, 28, title, 'font-size="17" font-weight="bold"'),
    text(16, 48, note, 'fill="#555"'),
    ...names.flatMap((name, i) => [
      bar(16 + i * LEGEND, 60, 16, firstColor + i),
      text(38 + i * LEGEND, 73, name),
    ]),
  ];
}

function svgOf(shapes: readonly string[], height: number): string {
  const frame = `width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}"`;
  const content = ['<rect width="100%" height="100%" fill="#fff"/>', ...shapes].join("\n");
  return `<svg xmlns="http://www.w3.org/2000/svg" ${frame} font-family="sans-serif" font-size="13">\n${content}\n</svg>\n`;
}

function line(path: string, color = "#e4e4e4", width = 1): string {
  return `<path d="${path}" stroke="${color}" stroke-width="${width}" fill="none"/>`;
}

function bar(x: number, y: number, width: number, color: number): string {
  return `<rect x="${x}" y="${y}" width="${width}" height="${BARS.height - 2}" fill="${COLORS[color % COLORS.length]}"/>`;
}

function text(x: number, y: number, content: string, attributes = ""): string {
  return `<text x="${x}" y="${y}" ${attributes}>${content}</text>`;
}
