/** Renders a run as a self-contained web page. */
import type { RunResult } from "../run.js";
import { kindsOf, recoveriesOf, type Kind } from "./recovery.js";
import { text, timeline } from "./timeline.js";

const STYLE = `
:root { color-scheme: light dark; --ink: #1d2433; --soft: #667085; --paper: #fff; --line: #e4e7ec;
  --blue: #2f6fed; --red: #d9463b; --amber: #e8a33d; --teal: #2a9d8f; --band: #f3f4f7; }
@media (prefers-color-scheme: dark) { :root { --ink: #e7eaf0; --soft: #98a2b3; --paper: #14181f; --line: #2b323d;
  --band: #1c222c; } }
body { font: 13px/1.45 system-ui, sans-serif; color: var(--ink); background: var(--paper); margin: 18px auto;
  max-width: 1360px; padding: 0 20px; }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 6px 28px; margin-bottom: 6px; }
h1 { font-size: 20px; margin: 0; } h2 { font-size: 13px; margin: 10px 0 4px; }
.good { color: var(--teal); } .bad { color: var(--red); } .soft, th { color: var(--soft); font-weight: normal; }
header b { font-size: 16px; } svg { width: 100%; display: block; }
main { display: grid; grid-template-columns: repeat(auto-fit, minmax(400px, 1fr)); gap: 8px 36px; margin-top: 10px; }
table { border-collapse: collapse; width: 100%; } th { text-align: left; }
td, th { padding: 1.5px 0; border-bottom: 1px solid var(--line); } td + td, th + th { text-align: right; }
ul { margin: 0; padding-left: 16px; } pre { white-space: pre-wrap; font-size: 11px; max-height: 340px; overflow: auto; }
.band { fill: var(--band); } .fault { fill: var(--red); } .recovering { fill: var(--amber); }
.topology { fill: var(--blue); } .area { fill: var(--blue); opacity: .13; } .error { fill: var(--red); }
.line, .p99 { fill: none; stroke: var(--blue); stroke-width: 1.6; stroke-linejoin: round; }
.p99 { stroke: var(--soft); stroke-width: .8; } .grid { stroke: var(--line); stroke-width: .7; }
svg text { font-size: 11px; fill: var(--soft); } .number { text-anchor: middle; fill: #fff !important; }
.scale { text-anchor: end; } .axis { text-anchor: middle; }`;

export function report(result: RunResult): string {
  const { seed, nodes, fromMs, toMs, faults, load, verdict, violation } = result;
  const recoveries = recoveriesOf(result);
  const seconds = (toMs - fromMs) / 1_000;
  const succeeded = load.seconds.reduce((sum, { ok }) => sum + ok, 0);
  const worstMs = Math.max(0, ...recoveries.map(({ waitedMs }) => waitedMs));
  const isGood = violation === undefined;
  const stats = [
    [succeeded.toLocaleString("en"), "operations succeeded"],
    [(succeeded / seconds).toFixed(), "per second"],
    [String(faults.length), "faults"],
    [`${inSeconds(worstMs)} s`, "was the longest wait of a client"],
  ].map(([stat, name]) => `<span><b>${stat}</b> <span class="soft">${name}</span></span>`);
  const half = Math.ceil(kindsOf(recoveries).length / 2);
  const rows = kindsOf(recoveries);
  return `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>Covey under chaos, seed ${seed}</title><style>${STYLE}</style>
<header><h1>Covey under chaos</h1>
<b class="${isGood ? "good" : "bad"}">${isGood ? "All guarantees held" : "A guarantee was broken"}</b>
${stats.join("\n")}
<span class="soft">${nodes} nodes, ${(seconds / 60).toFixed(1)} minutes, seed ${seed}</span></header>
${timeline(result)}
${isGood ? "" : `<h2 class="bad">What went wrong</h2><pre>${text(violation)}</pre>`}
<main>
<section>${table(rows.slice(0, half))}</section>
<section>${table(rows.slice(half))}</section>
<section><h2>What was checked</h2><ul>${verdict.map((line) => `<li>${text(line)}</li>`).join("")}</ul>
<p class="soft">Red: a fault. Amber: its nodes are not ready yet. “Clients waited”: the longest that a write was repeated until
it succeeded; where a majority was missing, from the moment of healing.</p></section>
</main></html>
`;
}

function table(kinds: readonly Kind[]): string {
  const rows = kinds.map(
    ({ name, numbers, waitedMs, readyMs }) =>
      `<tr><td>${text(name)} <span class="soft">${numbers.join(", ")}</span></td><td>${inSeconds(waitedMs)} s</td><td>${inSeconds(readyMs)} s</td></tr>`,
  );
  return `<table><tr><th>fault</th><th>clients waited</th><th>nodes ready after</th></tr>${rows.join("")}</table>`;
}

const inSeconds = (ms: number): string => (ms / 1_000).toFixed(1);
