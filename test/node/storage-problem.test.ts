import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { newId } from "../../core/system.js";
import { storageProblem } from "../../node/storage-problem.js";
import { DataDirectory } from "../../storage/directory/data-directory.js";
import { DATA_FORMAT } from "../../storage/directory/node-identity.js";

let path: string;

beforeEach(async () => {
  path = await mkdtemp(join(tmpdir(), "covey-identity-"));
});
afterEach(() => rm(path, { recursive: true }));

it.each([
  ["", "Unexpected end of JSON input"],
  ["null", "expected object"],
  ["{}", "format: "],
  [`{"format":${DATA_FORMAT},"nodeId":7}`, "nodeId: "],
])(
  "a corrupt node identity file containing %j gives a one-line error that says to keep the data directory",
  async (text, why) => {
    await writeFile(join(path, "covey.json"), text);
    const open = DataDirectory.open({ path, durability: "fsync", newId });
    const problem = storageProblem(await open.catch((error: unknown) => error));
    expect(problem?.problem).toBe("directory-unusable");
    expect(problem?.message).toContain(why);
    expect(problem?.message).toMatch(
      /^\S+covey\.json is corrupt: .+; keep this data directory and start .+ backup$/,
    );
  },
);
