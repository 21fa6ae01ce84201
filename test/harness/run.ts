/**
 * Implements `npm test`, after the build. Real-time tests mostly wait but are sensitive to CPU contention, so the
 * CPU-bound checks run alongside them at low priority. The tests that wait most have a process of their own, so that they
 * keep no worker from the others. The output of these two is printed last.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Guard, TemporaryDirectory } from "../support/guard.js";

/**
 * Gives the background checks about a tenth of the normal CPU share. With much less, vitest can time out while starting
 * its workers.
 */
const NICENESS = 10;

/**
 * The script that runs the background checks. It gets its own session and lowers that session's priority, because Linux
 * may divide CPU time between sessions first (autogroups), and each node runs in its own session.
 */
const BACKGROUND = `
exec 2>&1
if [ -w /proc/self/autogroup ]; then echo ${NICENESS} > /proc/self/autogroup; fi
npm run --silent check
checked=$?
TEST_BUILT=1 vitest run --project simulations && exit $checked`;

const background = spawn("nice", ["-n", `${NICENESS}`, "sh", "-c", BACKGROUND], {
  detached: true,
  stdio: ["ignore", "pipe", "inherit"],
});
// Kill the background session on exit, because Ctrl-C does not reach other sessions.
const guard = new Guard('kill -TERM "-$1" 2> /dev/null', `${background.pid}`);
const directory = new TemporaryDirectory("covey-test-");
const foreground = startVitest(["unit", "integration", "end-to-end"], "inherit");
const waiting = startVitest(["waiting"], "pipe");

const [[foregroundCode], [waitingCode], [backgroundCode], ...outputs] = await Promise.all([
  once(foreground, "exit"),
  once(waiting, "exit"),
  once(background, "exit").finally(() => guard.run()),
  text(waiting.stdout!),
  text(background.stdout),
]);
for (const output of outputs) console.log(output);
// A summary is missing if its vitest crashed.
for (const name of readdirSync(directory.path)) console.log(readFileSync(join(directory.path, name), "utf8"));
await directory.remove();
const passed = foregroundCode === 0 && waitingCode === 0;
console.log(`unit, integration and end-to-end: ${passed ? "passed" : "FAILED"}`);
console.log(`types, lint and simulations: ${backgroundCode === 0 ? "passed" : "FAILED"}`);
if (!passed || backgroundCode !== 0) process.exitCode = 1;

function startVitest(projects: readonly string[], stdout: "inherit" | "pipe"): ChildProcess {
  return spawn("vitest", ["run", ...projects.flatMap((name) => ["--project", name])], {
    stdio: ["inherit", stdout, "inherit"],
    env: { ...process.env, TEST_SUMMARY_FILE: join(directory.path, projects.join("-")) },
  });
}
