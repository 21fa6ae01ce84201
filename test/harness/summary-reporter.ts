/**
 * At the end of a vitest run, lists the tests that `needs` skipped. The run of a whole tier also lists its slowest files,
 * and repeats its failures in short, because CI systems often keep only the end of the output.
 */
import type { Reporter, SerializedError, TestModule } from "vitest/node";

const ADVICE = `To run them, install the missing programs. On Debian or Ubuntu: sudo env "PATH=$PATH" .ci/install
To include those that need root, use a separate clone, because root will own its files: sudo env "PATH=$PATH" .ci/run`;

const SLOWEST_COUNT = 10;
const FAILURES_MAX = 10;
const MESSAGE_LENGTH_MAX = 600;

export class SummaryReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    process.stdout.write(summarizeSkips(modules));
    if (process.env["TEST_TIER"] !== undefined)
      process.stdout.write(summarizeSlowest(modules) + summarizeFailures(modules, unhandled));
  }
}

function summarizeSlowest(modules: readonly TestModule[]): string {
  const lines = modules
    .map((module) => ({ file: module.relativeModuleId, seconds: module.diagnostic().duration / 1_000 }))
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_COUNT)
    .map(({ file, seconds }) => `${seconds.toFixed().padStart(6)} s  ${file}`);
  return ["The slowest files:", ...lines, ""].join("\n");
}

/** Returns the summary text, which is empty if no test was skipped for a missing requirement. */
function summarizeSkips(modules: readonly TestModule[]): string {
  const counts = new Map<string, number>();
  for (const module of modules) {
    for (const test of module.children.allTests("skipped")) {
      const { missing } = test.meta();
      if (missing === undefined) continue;
      const line = `${module.relativeModuleId} needs ${missing}`;
      counts.set(line, (counts.get(line) ?? 0) + 1);
    }
  }
  if (counts.size === 0) return "";
  const lines = [...counts.keys()].sort().map((line) => `  ${line} (${counts.get(line)} skipped)`);
  return ["Some tests were skipped on this machine:", ...lines, ADVICE, ""].join("\n");
}

/** Returns each failure with the start of its message and its location, or an empty string if nothing failed. */
function summarizeFailures(modules: readonly TestModule[], unhandled: readonly SerializedError[]): string {
  const failures = unhandled.map((error) => describe("outside any test", error));
  for (const module of modules) {
    const file = module.relativeModuleId;
    failures.push(...module.errors().map((error) => describe(file, error)));
    for (const suite of module.children.allSuites())
      failures.push(...suite.errors().map((error) => describe(`${file} > ${suite.fullName}`, error)));
    for (const test of module.children.allTests("failed"))
      failures.push(describe(`${file} > ${test.fullName}`, test.result().errors![0]!));
  }
  if (failures.length === 0) return "";
  return [`Failures (${failures.length}):`, ...failures.slice(0, FAILURES_MAX), ""].join("\n");
}

function describe(where: string, { message, stacks = [] }: SerializedError): string {
  const frames = stacks.slice(0, 3).map(({ file, line }) => `at ${file}:${line}`);
  const lines = [...message.slice(0, MESSAGE_LENGTH_MAX).split("\n"), ...frames];
  return [`  ${where}`, ...lines.map((line) => `    ${line}`)].join("\n");
}
