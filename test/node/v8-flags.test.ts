import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { MALLOC_ENVIRONMENT } from "../../node/malloc-environment.js";
import { V8_FLAGS } from "../../node/v8-flags.js";

it("is what the program asks for itself, when its file is run as a command", () => {
  const [firstLine] = readFileSync(new URL("../../node/main.ts", import.meta.url), "utf8").split("\n", 1);
  const variables = Object.entries(MALLOC_ENVIRONMENT).map(([name, value]) => `${name}=${value}`);
  expect(firstLine).toBe(`#!/usr/bin/env -S ${variables.join(" ")} node ${V8_FLAGS.join(" ")}`);
  // Linux truncates longer shebang lines.
  expect(firstLine!.length).toBeLessThan(256);
});
