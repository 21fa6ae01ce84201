/** Lets `npx vitest` run in a fresh clone, or after a change to a .proto file, without a build. */
import { join } from "node:path";
import { updateGenerated } from "../../proto/generate.js";

export default function setUp(): Promise<void> {
  return updateGenerated(join(import.meta.dirname, "..", ".."));
}
