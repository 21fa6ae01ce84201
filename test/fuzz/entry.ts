/** The module that Jazzer.js loads. main.ts names the target. */
import { accepts } from "./target.js";
import { TARGETS } from "./targets.js";

const target = TARGETS[process.env["FUZZ_TARGET"]!]!;

export async function fuzz(bytes: Buffer): Promise<void> {
  await accepts(target, bytes);
}
