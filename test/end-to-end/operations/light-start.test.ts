/** `covey dev` starts fast because it does little. This checks what it does, which does not depend on the machine. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { MAIN } from "../../support/local-nodes.js";

interface Report {
  readonly files: readonly string[];
  /** The chunks whose exports V8 keeps in a hash table (`deploy/package/bundle.ts`). */
  readonly slowFiles: readonly string[];
  readonly calls: readonly string[];
  readonly bufferBytes: number;
}

it("covey dev gets ready without heavy packages, slow calls, slow exports or large buffers", () => {
  const script = `
    process.argv = ["node", "dev", "--memory", "--port", "0"];
    const calls = [];
    const watch = (owner, name) => {
      const original = owner[name];
      Object.defineProperty(owner, name, { get: () => (calls.push(name), original) });
    };
    for (const name of ["Collator", "DateTimeFormat", "NumberFormat"]) watch(Intl, name);
    if (process.platform === "linux") watch(process.report, "getReport");
    const write = process.stdout.write.bind(process.stdout);
    process.stdout.write = (text) => {
      if (!text.includes("covey ready")) return true;
      const files = Object.keys(require.cache).filter((file) => file.includes("chunks"));
      const slowFiles = files.filter((file) => !%HasFastProperties(require(file)));
      const report = JSON.stringify({ files, slowFiles, calls, bufferBytes: process.memoryUsage().arrayBuffers });
      process.on("exit", () => write(report));
      process.kill(process.pid);
    };
    require(${JSON.stringify(MAIN)});`;
  // With source maps, the chunks go through Node's own loader, which lists them.
  const flags = ["--enable-source-maps", "--allow-natives-syntax"];
  const output = execFileSync(process.execPath, [...flags, "-e", script], { timeout: 60_000 });
  // On a busy machine, the log's warnings about long turns come first.
  const report = String(output).split("\n").at(-1)!;
  const { files, slowFiles, calls, bufferBytes } = JSON.parse(report) as Report;
  const sources = files
    .filter((file) => !file.includes("rolldown-runtime"))
    .flatMap((chunk) => (JSON.parse(readFileSync(`${chunk}.map`, "utf8")) as { sources: string[] }).sources);
  expect(sources).toContainEqual(expect.stringContaining("node/covey-node.ts"));
  const heavy = /node_modules\/(@aws-sdk|@smithy|@platformatic|ion-js|fzstd|xxhash-wasm|yaml)\//;
  expect(sources.filter((source) => heavy.test(source))).toEqual([]);
  expect(slowFiles).toEqual([]);
  expect(calls).toEqual([]);
  // V8 starts a full collection at this size.
  expect(bufferBytes).toBeLessThan(64 * 2 ** 20);
});
