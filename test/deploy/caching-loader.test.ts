import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { CachingLoader } from "../../deploy/package/caching-loader.js";

let folder: string;
let cache: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-loader-"));
  cache = join(folder, "cache");
  return () => rmSync(folder, { recursive: true });
});

/** Writes the program, and then loads it and saves the cache as a new process would. */
function run(source: string): unknown {
  writeFileSync(join(folder, "main.cjs"), source);
  const loader = new CachingLoader(cache);
  const exported = loader.load(join(folder, "main.cjs"));
  loader.save();
  return exported;
}

const cacheFile = (): string => join(cache, readdirSync(cache)[0]!);

it("the caching module loader runs each file once, even in a require cycle, and leaves built-ins to Node.js", () => {
  writeFileSync(join(folder, "other.cjs"), 'exports.main = require("./main.cjs");');
  const source =
    'exports.isSame = require("./other.cjs").main === exports; exports.join = require("path").join;';
  expect(run(source)).toEqual({ isSame: true, join });
});

it("the caching module loader can load a file that was missing on an earlier attempt", () => {
  const loader = new CachingLoader(cache);
  const file = join(folder, "late.cjs");
  expect(() => loader.load(file)).toThrow("ENOENT");
  writeFileSync(file, "module.exports = 1;");
  expect(loader.load(file)).toBe(1);
});

it("the caching module loader keeps the file name and line number in stack traces", () => {
  expect(run("\n\nmodule.exports = new Error().stack;")).toContain(`${join(folder, "main.cjs")}:3:`);
});

it("the caching module loader reuses its compiled code cache instead of writing it again", () => {
  run("module.exports = 1;");
  const { ino } = statSync(cacheFile());
  expect(run("module.exports = 1;")).toBe(1);
  expect(statSync(cacheFile()).ino).toBe(ino);
});

it("only the owner can write to the module loader's code cache, whatever the umask", () => {
  const umask = process.umask(0);
  try {
    run("module.exports = 1;");
  } finally {
    process.umask(umask);
  }
  expect([cache, cacheFile()].map((path) => statSync(path).mode & 0o022)).toEqual([0, 0]);
});

it("the caching module loader does not run stale cached code after an edit that keeps the file's length", () => {
  run("module.exports = 1;");
  expect(run("module.exports = 2;")).toBe(2);
});

it.each([
  ["altered", (saved: Buffer) => Buffer.from(saved.toString("latin1").replace("right", "wrong"), "latin1")],
  ["truncated", (saved: Buffer) => saved.subarray(0, 3)],
])("the caching module loader replaces a code cache file that is %s", (_how, damage) => {
  run('module.exports = "right";');
  const damaged = damage(readFileSync(cacheFile()));
  writeFileSync(cacheFile(), damaged);
  expect(run('module.exports = "right";')).toBe("right");
  expect(readFileSync(cacheFile())).not.toEqual(damaged);
});

it("the caching module loader works even if its cache directory cannot be created", () => {
  writeFileSync(cache, "a file, not a directory");
  expect(run("module.exports = 1;")).toBe(1);
});

it("the caching module loader leaves no temporary file if its cache file cannot be replaced", () => {
  run("module.exports = 1;");
  const file = cacheFile();
  rmSync(file);
  mkdirSync(file);
  expect(run("module.exports = 1;")).toBe(1);
  expect(readdirSync(cache)).toHaveLength(1);
});
