/** The tasks of the first two tiers. `long-tests.ts` has the third. */
import type { TIER } from "./mode.js";
import { filesOf, type Project } from "./projects.js";
import type { Task } from "./runner/task.js";

/** Returns a task that runs test files in one process. */
export function tests(name: string, files: readonly string[], load: Task["load"], ...flags: string[]): Task {
  return { name, entries: files, command: (pending) => ["vitest", "run", ...flags, ...pending], load };
}

/** Returns a task for each test file. */
export function each(files: readonly string[], load: Task["load"], ...flags: string[]): Task[] {
  return files.map((file) => tests(file.replace(/^test\/|\.test\.ts$/g, ""), [file], load, ...flags));
}

/** Returns the task under a longer name, with these changes. */
export function variant(task: Task, suffix: string, changes: Partial<Task>): Task {
  return { ...task, ...changes, name: `${task.name} (${suffix})` };
}

function tool(name: string, command: string): Task {
  return { name, entries: ["."], command: () => command.split(" "), load: "cpu" };
}

function project(name: Project, load: Task["load"]): Task {
  return tests(name, filesOf(name), load);
}

/** `isFresh` turns off the tools' own caches. */
export function checkTasks(isFresh: boolean): Task[] {
  const cached = (flags: string): string => (isFresh ? "" : ` ${flags}`);
  const types = (name: string): string =>
    ` --noEmit --declaration false${cached(`--incremental --tsBuildInfoFile dist/cache/${name}.tsbuildinfo`)}`;
  return [
    tool("types", `tsc -p tsconfig.check.json${types("source")}`),
    tool("types of the console", `tsc -p console${types("console")}`),
    tool("oxlint", "oxlint"),
    tool("eslint", `eslint . --max-warnings 0${cached("--cache --cache-location dist/cache/eslint")}`),
    tool("oxfmt", "oxfmt --check"),
    tool("dependency-cruiser", "depcruise ."),
    tool("knip", "knip --production"),
    tool("knip of bench", "knip --production --config bench/knip.json"),
  ];
}

/** The tests of `npm test` that use real disks, sockets or processes. */
export function quickRealTasks(): Task[] {
  return [tests("integration", filesOf("integration", "mocking"), "cluster"), project("smoke", "cluster")];
}

export function quickTasks(isFresh: boolean): Task[] {
  return [...checkTasks(isFresh), project("unit", "cpu"), project("simulations", "cpu"), ...quickRealTasks()];
}

/** The tests of `npm run test:gate` that use real disks, sockets or processes. */
export function gateRealTasks(): Task[] {
  const slow = filesOf("slow");
  const folderOf = (file: string): string =>
    /^test\/(cli|client|database|node|simulator|storage)\//.exec(file)?.[1] ?? "the rest";
  const byFolder = [...new Set(slow.map(folderOf))].map((folder) =>
    tests(
      `slow tests of ${folder}`,
      slow.filter((file) => folderOf(file) === folder),
      "cluster",
    ),
  );
  const endToEnd = filesOf("end-to-end").flatMap((file) =>
    each([file], file.endsWith("/budgets.test.ts") ? "alone" : "cluster"),
  );
  return [...byFolder, ...endToEnd].map(inTier("gate"));
}

export function gateTasks(): Task[] {
  return [...each(filesOf("simulations", "searches"), "cpu").map(inTier("gate")), ...gateRealTasks()];
}

export function inTier(tier: typeof TIER): (task: Task) => Task {
  return (task) => ({ ...task, environment: { ...task.environment, TEST_TIER: tier } });
}
