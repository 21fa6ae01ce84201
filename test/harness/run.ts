/**
 * Implements `npm test` and `npm run test:gate`, after the build. The first argument is the tier, and vitest gets the
 * others. The tests have a temporary folder of their own, and the run fails if they leave anything in it.
 */
import { spawnSync } from "node:child_process";
import { chmodSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { TemporaryDirectory } from "../support/guard.js";

const PROJECTS = {
  quick: ["unit", "integration", "simulations", "smoke"],
  gate: ["simulations", "searches", "end-to-end"],
};
/** The path of a Unix socket has at most 103 bytes on some systems, and Chromium puts one 80 bytes below this folder. */
const PARENT_LENGTH_MAX = 20;
/** Node.js 22 and newer keep this for npm and other tools, on purpose. */
const COMPILE_CACHE = "node-compile-cache";
/** A guard deletes its folder only after the process that it guards has exited. */
const CLEAN_UP_MS_MAX = 30_000;

const [tier, ...vitestArguments] = process.argv.slice(2) as [keyof typeof PROJECTS, ...string[]];
const temporary = new TemporaryDirectory("covey-", tmpdir().length <= PARENT_LENGTH_MAX ? tmpdir() : "/tmp");
// Some tests run programs as another user.
chmodSync(temporary.path, 0o1777);
const env = { ...process.env, TMPDIR: temporary.path, TEST_TIER: tier, TEST_BUILT: "1" };
const results: string[] = [];

if (tier === "quick") run("types and lint", "npm", "run", "--silent", "check");
const projects = PROJECTS[tier];
run(projects.join(", "), "vitest", "run", ...projects.map((name) => `--project=${name}`), ...vitestArguments);
const left = await leftovers();
if (left.length > 0) report(`the tests left ${left.join(", ")} in the temporary folder`, false);
await temporary.remove();
console.log(results.join("\n"));

function run(name: string, program: string, ...args: string[]): void {
  const startedMs = performance.now();
  const { status, error } = spawnSync(program, args, { env, stdio: "inherit" });
  if (error !== undefined) throw error;
  report(`${name} (${((performance.now() - startedMs) / 1_000).toFixed()} s)`, status === 0);
}

function report(what: string, hasPassed: boolean): void {
  results.push(`${hasPassed ? "passed" : "FAILED"}: ${what}`);
  if (!hasPassed) process.exitCode = 1;
}

async function leftovers(): Promise<string[]> {
  for (const deadlineMs = performance.now() + CLEAN_UP_MS_MAX; ; await delay(100)) {
    const names = readdirSync(temporary.path).filter((name) => name !== COMPILE_CACHE);
    if (names.length === 0 || performance.now() > deadlineMs) return names;
  }
}
