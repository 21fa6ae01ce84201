/** `covey --help` is fast because it loads little. This checks what it loads, which does not depend on the machine. */
import { execFileSync } from "node:child_process";
import { readFileSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { MAIN } from "../../support/local-nodes.js";

/** Commander has 60 KB of this. */
const CODE_BYTES_MAX = 200_000;

it("covey --help loads no package but commander, and little of Covey's own code", () => {
  const script = `
    process.argv = ["node", "--help"];
    process.on("exit", () => console.log(JSON.stringify([Object.keys(require.cache), process.moduleLoadList])));
    require(${JSON.stringify(MAIN)});`;
  // With source maps, the chunks go through Node's own loader, which lists them.
  const report = execFileSync(process.execPath, ["--enable-source-maps", "-e", script], { encoding: "utf8" });
  expect(report).toContain("Usage: covey");
  const [files, builtins] = JSON.parse(report.trimEnd().split("\n").at(-1)!) as [string[], string[]];
  const chunks = files.filter((file) => file.includes("chunks") && !file.includes("rolldown-runtime"));
  const sources = chunks.flatMap(
    (chunk) => (JSON.parse(readFileSync(`${chunk}.map`, "utf8")) as { sources: string[] }).sources,
  );
  const packages = new Set(sources.flatMap((source) => /node_modules\/([^/]+)/.exec(source)?.[1] ?? []));
  expect([...packages]).toEqual(["commander"]);
  expect(chunks.reduce((bytes, chunk) => bytes + statSync(chunk).size, 0)).toBeLessThan(CODE_BYTES_MAX);
  expect(builtins.filter((name) => /^NativeModule (https?2?|tls|readline)$/.test(name))).toEqual([]);
});
