/** Runs examples/docs-search, which installs its packages from npm and downloads its model from Hugging Face. */
import { execFile } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { REPOSITORY } from "../support/repository.js";

it("the example finds the page about backups for a question that does not mention them", async () => {
  const question = "How do I get back data that I deleted by mistake?";
  const cwd = join(REPOSITORY, "examples/docs-search");
  const lockChangedMs = () => statSync(join(cwd, "package-lock.json")).ctimeMs;
  const before = lockChangedMs();
  const { stdout } = await promisify(execFile)("npm", ["start", "--", question], { cwd });
  const pages = stdout.match(/^docs\/\S+\.md(?=: )/gm);
  expect(pages).toHaveLength(3);
  expect(pages).toContain("docs/backup.md");
  // The lock file is an input of every task, and the runner stores no pass once an input has been written.
  expect(lockChangedMs()).toBe(before);
});
