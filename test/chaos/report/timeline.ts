/** Draws a run's faults, topology changes, throughput and latency on a shared time axis. */
import type { SecondStats } from "../load/messages.js";
import type { RunResult } from "../run.js";

const WIDTH = 1200;
const LEFT = 52;
const RIGHT = 8;
const LANES = { faults: 16, topology: 40, height: 18 };
const THROUGHPUT = { top: 84, height: 108 };
const LATENCY = { top: 220, height: 108 };
const HEIGHT = 350;
/** Range of the logarithmic latency axis. */
const LATENCY_MS = { least: 1, most: 10_000 };

export function timeline(result: RunResult): string {
  const { fromMs, toMs, faults, topologySteps, load } = result;
  const x = (atMs: number): number =>
    round(
      LEFT + ((Math.min(toMs, Math.max(fromMs, atMs)) - fromMs) / (toMs - fromMs)) * (WIDTH - LEFT - RIGHT),
    );
  const seconds = everySecond(load.seconds, fromMs, toMs);
  const bands = faults.map(
    ({ fromMs: from, heldUntilMs }) =>
      `<rect class="band" x="${x(from)}" y="${THROUGHPUT.top}" width="${x(heldUntilMs) - x(from)}" height="${LATENCY.top + LATENCY.height - THROUGHPUT.top}"/>`,
  );
  const strikes = faults.map(({ nemesis, proof, fromMs: from, heldUntilMs, readyAtMs }, i) => {
    const recovering = bar("recovering", x(heldUntilMs), x(readyAtMs), LANES.faults);
    return `<g><title>${text(`${nemesis}: ${proof}`)}</title>${bar("fault", x(from), x(heldUntilMs), LANES.faults)}${recovering}
<text class="number" x="${(x(from) + x(heldUntilMs)) / 2}" y="${LANES.faults + 13}">${i + 1}</text></g>`;
  });
  const steps = topologySteps.map(({ name, what, fromMs: from, toMs: to }) => {
    const label = x(to) - x(from) > name.length * 6.5 ? name : "";
    return `<g><title>${text(`${name}: ${what}`)}</title>${bar("topology", x(from), x(to), LANES.topology)}
<text class="number" x="${(x(from) + x(to)) / 2}" y="${LANES.topology + 13}">${label}</text></g>`;
  });
  return `<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label="Faults, throughput and latency over time">
${bands.join("")}
${label(LANES.faults + 13, "faults")}${topologySteps.length > 0 ? label(LANES.topology + 13, "nodes") : ""}
${strikes.join("")}${steps.join("")}
${throughput(seconds, x)}
${latency(seconds, x)}
${minutes(fromMs, toMs, x)}
</svg>`;
}

/** Returns stats for every complete second of the run, with zeros for seconds in which no operation finished. */
function everySecond(seconds: readonly SecondStats[], fromMs: number, toMs: number): SecondStats[] {
  const known = new Map(seconds.map((second) => [second.atMs, second]));
  const all: SecondStats[] = [];
  for (let atMs = Math.ceil(fromMs / 1_000) * 1_000; atMs + 1_000 <= toMs; atMs += 1_000)
    all.push(known.get(atMs) ?? { atMs, ok: 0, failed: 0, unknown: 0, medianMs: 0, p99Ms: 0 });
  return all;
}

function throughput(seconds: readonly SecondStats[], x: (atMs: number) => number): string {
  const { top, height } = THROUGHPUT;
  const most = Math.max(1, ...seconds.map(({ ok }) => ok));
  const y = (count: number): number => round(top + height - (count / most) * height);
  const points = seconds.map(({ atMs, ok }) => `${x(atMs + 500)},${y(ok)}`);
  const [first, last] = [seconds[0], seconds.at(-1)];
  const area =
    first && last
      ? `<polygon class="area" points="${x(first.atMs + 500)},${top + height} ${points.join(" ")} ${x(last.atMs + 500)},${top + height}"/>`
      : "";
  const errors = seconds
    .filter(({ failed, unknown }) => failed + unknown > 0)
    .map(({ atMs }) => `<rect class="error" x="${x(atMs)}" y="${top + height + 2}" width="2" height="5"/>`);
  return `${title(top, "operations per second; ticks below: some failed or have an unknown outcome")}
${grid(y(0), "0")}${grid(y(most), String(most))}${area}<polyline class="line" points="${points.join(" ")}"/>${errors.join("")}`;
}

function latency(seconds: readonly SecondStats[], x: (atMs: number) => number): string {
  const { top, height } = LATENCY;
  const { least, most } = LATENCY_MS;
  const y = (ms: number): number => {
    const share = Math.log(Math.min(most, Math.max(least, ms)) / least) / Math.log(most / least);
    return round(top + height - share * height);
  };
  const line = (name: string, of: (second: SecondStats) => number): string => {
    // Break the line wherever no operation succeeded.
    const runs: string[][] = [[]];
    for (const second of seconds) {
      if (second.ok > 0) runs.at(-1)!.push(`${x(second.atMs + 500)},${y(of(second))}`);
      else if (runs.at(-1)!.length > 0) runs.push([]);
    }
    return runs.map((points) => `<polyline class="${name}" points="${points.join(" ")}"/>`).join("");
  };
  const lines = [1, 10, 100, 1_000, 10_000].map((ms) =>
    grid(y(ms), ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`),
  );
  return `${title(top, "latency of each second: median, and 99th percentile (thin)")}${lines.join("")}
${line("p99", ({ p99Ms }) => p99Ms)}${line("line", ({ medianMs }) => medianMs)}`;
}

function minutes(fromMs: number, toMs: number, x: (atMs: number) => number): string {
  const stepMs = toMs - fromMs > 180_000 ? 60_000 : 15_000;
  const marks: string[] = [];
  for (let ms = 0; fromMs + ms < toMs; ms += stepMs) {
    const name = stepMs === 60_000 ? `${ms / 60_000} min` : `${ms / 1_000} s`;
    marks.push(`<text class="axis" x="${x(fromMs + ms)}" y="${HEIGHT - 4}">${name}</text>`);
  }
  return marks.join("");
}

const bar = (name: string, from: number, to: number, top: number): string =>
  `<rect class="${name}" x="${from}" y="${top}" width="${Math.max(1, round(to - from))}" height="${LANES.height}"/>`;

const grid = (y: number, name: string): string =>
  `<line class="grid" x1="${LEFT}" x2="${WIDTH - RIGHT}" y1="${y}" y2="${y}"/><text class="scale" x="${LEFT - 6}" y="${y + 4}">${name}</text>`;

const title = (top: number, name: string): string =>
  `<text class="title" x="${LEFT}" y="${top - 6}">${name}</text>`;

const label = (y: number, name: string): string =>
  `<text class="scale" x="${LEFT - 6}" y="${y}">${name}</text>`;

const round = (value: number): number => Math.round(value * 10) / 10;

/** Escapes text for HTML. */
export function text(value: string): string {
  return value.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
