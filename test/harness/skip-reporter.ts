/** At the end of a vitest run, lists the tests that `needs` skipped, why they were skipped and how to run them. */
import { writeFileSync } from "node:fs";
import type { Reporter, TestModule } from "vitest/node";

const ADVICE = `To run them, install the missing programs. On Debian or Ubuntu: sudo env "PATH=$PATH" .ci/install
To include those that need root, use a separate clone, because root will own its files: sudo env "PATH=$PATH" .ci/run`;

export class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const summary = summarize(modules);
    // Write to a file if run.ts asks for one. It prints the file after the output of its other tasks.
    const file = process.env["TEST_SKIP_SUMMARY_FILE"];
    if (file === undefined) process.stdout.write(summary);
    else writeFileSync(file, summary);
  }
}

/** Returns the summary text, which is empty if no test was skipped for a missing requirement. */
function summarize(modules: readonly TestModule[]): string {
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
