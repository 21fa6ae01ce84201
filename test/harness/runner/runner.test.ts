/** Runs shell commands as tasks. Each run has a new runner, which knows only what the earlier ones stored. */
import { appendFileSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Inputs } from "./inputs.js";
import { stateOf, summarize } from "./output.js";
import { report } from "./report.js";
import { Results } from "./results.js";
import { Runner } from "./runner.js";
import { scratchRepository } from "./scratch-repository.js";
import type { Task } from "./task.js";

/** Each run of the task notes its name, seed and entries, and then runs the script. */
function task(name: string, script = "true", entries = ["test/a.test.ts"]): Task {
  const command = (pending: readonly string[], seed: number) => [
    ...["sh", "-c", `echo ${name} ${seed} ${pending.join(" ")} >> dist/runs; ${script}`],
  ];
  return { name, entries, command, load: "alone" };
}

function repository() {
  const { root, write } = scratchRepository({
    "test/a.test.ts": "",
    "test/b.test.ts": 'read("page.md");',
    "page.md": "good",
  });
  const file = join(root, "dist/results.jsonl");
  let seed = 0;
  const other = join(root, "dist/other.jsonl");
  async function run(
    tasks: readonly Task[],
    { isFresh = false, startsMax = Infinity, storesIn = file, alsoReuses = [] as string[] } = {},
  ) {
    write({ "dist/runs": "" });
    const builtAtMs = statSync(join(root, "dist/runs")).ctimeMs;
    const results = new Results(storesIn);
    const reused = isFresh ? [] : [results, ...alsoReuses.map((one) => new Results(one))];
    const runner = new Runner({
      ...{ root, inputs: new Inputs(root), builtAtMs, results, reused },
      ...{ durations: { long: { seconds: 900, cpuSeconds: 900 } }, newSeed: () => ++seed, isVerbose: false },
    });
    const jobs = runner.plan(tasks);
    runner.keepReused(jobs);
    await runner.run(
      jobs,
      () => undefined,
      () => startsMax-- > 0,
    );
    return {
      runs: readFileSync(join(root, "dist/runs"), "utf8").split("\n").slice(0, -1),
      states: jobs.map(stateOf),
      summary: summarize(jobs, 0),
      report: report(jobs, results, "1.0.0"),
    };
  }
  return { write, file, other, run };
}

it("a task that has passed is not repeated or reported as a new pass, unless the run is fresh", async () => {
  const { run } = repository();
  expect((await run([task("one")])).summary).toMatch("Tasks: 1 passed.");
  const second = await run([task("one")]);
  expect(second.runs).toEqual([]);
  expect(second.summary).toMatch("Tasks: 1 passed earlier and did not run again");
  expect(second.report).toMatch("| one | passed earlier |");
  expect((await run([task("one")], { isFresh: true })).states).toEqual(["passed"]);
  expect((await run([task("one", "true; true")])).states).toEqual(["passed"]);
  expect((await run([{ ...task("one"), environment: { A: "1" } }])).states).toEqual(["passed"]);
});

it("breaking a file that a test reads without importing it runs that test again, and no other", async () => {
  const { run, write } = repository();
  const tasks = [task("both", "grep good page.md", ["test/a.test.ts", "test/b.test.ts"])];
  expect((await run(tasks)).runs).toEqual(["both 1 test/a.test.ts test/b.test.ts"]);
  write({ "page.md": "bad" });
  expect(await run(tasks)).toMatchObject({ runs: ["both 2 test/b.test.ts"], states: ["failed"] });
});

it("an interrupted run goes on where it was, even if its last result was cut off", async () => {
  const { run, file } = repository();
  const tasks = [task("one"), task("two"), task("long")];
  const first = await run(tasks, { startsMax: 1 });
  expect(first.runs).toEqual(["long 1 test/a.test.ts"]);
  expect(first.report).toMatch("Tasks: 2 not run yet, 1 passed.");
  appendFileSync(file, '{"name":"one","ke');
  expect((await run(tasks, { startsMax: 1 })).states).toEqual(["stored", "passed", "waiting"]);
  expect((await run(tasks)).states).toEqual(["stored", "stored", "passed"]);
});

it("the report shows how a task last ended if it has not run again, and does not call an old pass current", async () => {
  const { run, write } = repository();
  const summary = JSON.stringify({ skips: ["test/a.test.ts needs root (1 skipped)"] });
  const tasks = [task("good"), task("bad", "false"), task("part", `echo '${summary}' > "$TEST_SUMMARY"`)];
  await run(tasks);
  write({ "test/a.test.ts": "changed();" });
  const { report: text } = await run([...tasks, task("new")], { startsMax: 0 });
  expect(text).toMatch("1 FAILED, 1 not run yet, 1 skipped in part or in whole, 1 passed before a change.");
  expect(text).toMatch(/\| good \| passed before a change \| \d+ s \|/);
  expect(text).toMatch("could not run\n\n- test/a.test.ts needs root");
});

it("a task that failed runs first and with the same seed, so that a new seed cannot hide the failure", async () => {
  const { run, write } = repository();
  const tasks = [
    task("long"),
    { ...task("seeds", "grep fixed test/a.test.ts"), amount: ["seeds", 50] as const },
  ];
  const first = await run(tasks);
  expect(first.summary).toMatch("FAILED:\n  seeds, seed 2: it ended with exit code 1");
  expect(first.report).toMatch("- seeds, with seed 2 on");
  write({ "test/a.test.ts": "fixed();" });
  const second = await run(tasks);
  expect(second.runs).toEqual(["seeds 2 test/a.test.ts", "long 3 test/a.test.ts"]);
  expect(second.summary + second.report).not.toMatch(/FAILED|FLAKY|Failures/);
  expect((await run(tasks, { isFresh: true })).report).toMatch("| seeds | 100 |");
});

it("a failure voids an earlier pass, and a pass after it with the same inputs is reported as flaky", async () => {
  const { run, write } = repository();
  const tasks = [task("one", "! grep bad dist/luck")];
  await run(tasks);
  write({ "dist/luck": "bad" });
  expect((await run(tasks, { isFresh: true })).states).toEqual(["failed"]);
  write({ "dist/luck": "good" });
  expect((await run(tasks)).summary).toMatch(/^FLAKY: .*\n {2}one$/m);
});

it("a file with skipped tests is listed and runs again", async () => {
  const { run } = repository();
  const summary = JSON.stringify({ skips: ["test/b.test.ts needs root (1 skipped)"] });
  const tasks = [task("both", `echo '${summary}' > "$TEST_SUMMARY"`, ["test/a.test.ts", "test/b.test.ts"])];
  expect((await run(tasks)).report).toMatch("could not run\n\n- test/b.test.ts needs root");
  const second = await run(tasks);
  expect(second.runs).toEqual(["both 2 test/b.test.ts"]);
  expect(second.states).toEqual(["skipped"]);
});

it("a pass is not stored if an input was edited during the run, even if the edit was undone", async () => {
  const { run } = repository();
  // File times move in steps of a few milliseconds.
  const edit = "sleep 0.05; printf other > page.md; printf good > page.md";
  const tasks = [task("both", edit, ["test/a.test.ts", "test/b.test.ts"])];
  await run(tasks);
  expect((await run(tasks)).runs).toEqual(["both 2 test/b.test.ts"]);
});

it("a failure stays in the report if the task is then skipped", async () => {
  const { run } = repository();
  await run([task("one", "false")]);
  const summary = JSON.stringify({ skips: ["test/a.test.ts needs root (1 skipped)"] });
  const { report } = await run([task("one", `echo '${summary}' > "$TEST_SUMMARY"`)]);
  expect(report).toMatch("- one, with seed 1 on");
});

it("a pass from the machine's cache is recorded once, and counts on a machine without that cache", async () => {
  const { run, file, other } = repository();
  await run([task("one")], { storesIn: other });
  await run([task("one")], { alsoReuses: [other] });
  await run([task("one")], { alsoReuses: [other] });
  expect(new Results(file).all).toHaveLength(1);
  expect(await run([task("one")])).toMatchObject({ runs: [], states: ["stored"] });
});

it("a pass from the machine's cache does not hide a recorded failure", async () => {
  const { run, write, other } = repository();
  const tasks = [task("both", "grep good page.md", ["test/a.test.ts", "test/b.test.ts"])];
  await run(tasks, { storesIn: other });
  write({ "page.md": "bad" });
  await run(tasks);
  write({ "page.md": "good" });
  const { report } = await run(tasks, { alsoReuses: [other], startsMax: 0 });
  expect(report).toMatch("- both, with seed 2 on");
});

it("the cache keeps only its newest results", async () => {
  const { run, file } = repository();
  await run([task("one"), task("two"), task("three")]);
  expect(new Results(file, 2).all.map(({ name }) => name)).toEqual(["two", "three"]);
  expect(new Results(file).all).toHaveLength(2);
});
