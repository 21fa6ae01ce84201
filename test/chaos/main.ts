/**
 * `npm run test:long chaos -- --minutes 10 --seed 7 [--nodes 5] [--only "node killed,power cut"] [--report chaos.html]`
 * injects faults into a cluster of real nodes under load, checks Covey's guarantees, and writes a report.
 *
 * `--mutant "strong reads ask nobody"` runs a mutant from `test/mutants`. If the run passes, it missed the bug.
 */
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { findMissing } from "../harness/requirements.js";
import { freshSeed } from "../simulator/seeds/seed-arguments.js";
import { buildMutant } from "./cluster/broken-build.js";
import { NEMESES, nemesisNamed } from "./nemeses/all.js";
import { kindsOf, recoveriesOf } from "./report/recovery.js";
import { report } from "./report/report.js";
import { CHAOS_REQUIREMENTS, run } from "./run.js";
import { planFaults } from "./schedule.js";

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "10" },
    seed: { type: "string", default: String(freshSeed()) },
    nodes: { type: "string", default: "5" },
    only: { type: "string" },
    "fixed-members": { type: "boolean", default: false },
    mutant: { type: "string" },
    report: { type: "string", default: "chaos.html" },
  },
});
const missing = findMissing(CHAOS_REQUIREMENTS);
if (missing !== undefined) {
  console.error(`The chaos test needs ${missing}. On Debian, .ci/install installs its programs.`);
  process.exit(2);
}
const seed = Number(values.seed);
const names = values.only?.split(",").map((name) => nemesisNamed(name.trim()).name);
const startMs = Date.now();
const broken = values.mutant === undefined ? undefined : await buildMutant(values.mutant);
const result = await run({
  seed,
  nodes: Number(values.nodes),
  faults: planFaults(seed, names ?? NEMESES.map(({ name }) => name)),
  durationMs: Number(values.minutes) * 60_000,
  changesTopology: !values["fixed-members"],
  build: broken && `${broken.path}/covey/covey.cjs`,
  say: (line) => console.log(`${((Date.now() - startMs) / 1_000).toFixed().padStart(5)} s  ${line}`),
});
await broken?.remove();
writeFileSync(values.report, report(result));
for (const { name, numbers, waitedMs, readyMs, changes } of kindsOf(recoveriesOf(result))) {
  const during = changes.length === 0 ? "" : `; during ${changes.join(", ")}`;
  console.log(
    `${numbers.length} × ${name.padEnd(22)} clients waited ${inSeconds(waitedMs)}, nodes ready after ${inSeconds(readyMs)}${during}`,
  );
}
const succeeded = result.load.seconds.reduce((sum, { ok }) => sum + ok, 0);
console.log(`${succeeded} operations succeeded, ${result.faults.length} faults, seed ${seed}`);
console.log(result.verdict.join("\n"));
if (result.violation !== undefined) {
  console.error(result.violation);
}
// Exit explicitly, because after a violation a topology change may still be waiting for nodes that are gone.
process.exit(result.violation === undefined ? 0 : 1);

function inSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`;
}
