/**
 * Implements `npm test`, after the build. Real-time tests mostly wait but are sensitive to CPU contention, so the
 * CPU-bound checks run alongside them at low priority. The checks' output is printed last.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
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
vitest run --project simulations && exit $checked`;

const background = spawn("nice", ["-n", `${NICENESS}`, "sh", "-c", BACKGROUND], {
  detached: true,
  stdio: ["ignore", "pipe", "inherit"],
});
// Kill the background session on exit, because Ctrl-C does not reach other sessions.
const guard = new Guard('kill -TERM "-$1" 2> /dev/null', `${background.pid}`);
const directory = new TemporaryDirectory("covey-test-");
const summaryFile = join(directory.path, "summary");
const foreground = spawn("vitest", ["run", "--project", "!simulations"], {
  stdio: "inherit",
  env: { ...process.env, TEST_SUMMARY_FILE: summaryFile },
});

const [[foregroundCode], [backgroundCode], output] = await Promise.all([
  once(foreground, "exit"),
  once(background, "exit").finally(() => guard.run()),
  text(background.stdout),
]);
console.log(output);
// The file is missing if vitest crashed.
if (existsSync(summaryFile)) console.log(readFileSync(summaryFile, "utf8"));
await directory.remove();
console.log(`unit, integration and end-to-end: ${foregroundCode === 0 ? "passed" : "FAILED"}`);
console.log(`types, lint and simulations: ${backgroundCode === 0 ? "passed" : "FAILED"}`);
if (foregroundCode !== 0 || backgroundCode !== 0) process.exitCode = 1;
