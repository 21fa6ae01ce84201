/** Goal: a user can install the client package, and the examples in its README type-check and run. */
import { execFile } from "node:child_process";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { artifactsOf } from "../../../deploy/release/release.js";
import { blocksOf } from "../../support/code-blocks.js";
import { REPOSITORY } from "../../support/repository.js";
import { RELEASE } from "../../support/release.js";
import { useNodes } from "../support/use-nodes.js";

const MODULES = join(REPOSITORY, "node_modules");
const COMPILER = [
  join(MODULES, "typescript", "bin", "tsc"),
  ...["--strict", "--skipLibCheck", "false", "--target", "es2023", "--module", "nodenext"],
  ...["--lib", "es2023", "--types", "node", "--typeRoots", join(MODULES, "@types")],
];

describe("the package covey-client, installed in an empty folder", () => {
  const nodes = useNodes({ count: 1 });
  let folder: string;

  const run = async (program: string, ...args: string[]): Promise<string> =>
    (await promisify(execFile)(program, args, { cwd: folder })).stdout;

  async function pack(): Promise<string> {
    // `npm run client:pack` would first rebuild files that other tests are running from.
    const script = `cd "${REPOSITORY}" && node dist/client/package/pack.js "${join(folder, "packed")}"`;
    const name = await run("npm", "exec", "--prefix", REPOSITORY, "--call", script);
    return join(folder, "packed", name.trim());
  }

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "covey-client-"));
    const tarball = RELEASE ? artifactsOf(RELEASE).client : await pack();
    await writeFile(join(folder, "package.json"), '{ "type": "module" }');
    const options = ["--prefer-offline", "--no-audit", "--no-fund"];
    await run("npm", "install", ...options, tarball);
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  it("depends only on gRPC and protobuf", async () => {
    // `npm ls` fails if a dependency is missing, and lists extraneous packages at the top level.
    const installed = JSON.parse(await run("npm", "ls", "--all", "--json"));
    expect(Object.keys(installed.dependencies)).toEqual(["covey-client"]);
    expect(Object.keys(installed.dependencies["covey-client"].dependencies)).toEqual([
      "@grpc/grpc-js",
      "protobufjs",
    ]);
  });

  it("does not contain the protobuf definitions of the internal node-to-node protocol", async () => {
    const installed = join(folder, "node_modules", "covey-client");
    const files = (await readdir(installed, { recursive: true })).filter((name) => /\.(js|ts)$/.test(name));
    expect(files).toContain(join("proto", "generated", "covey.js"));
    for (const name of files)
      expect((await readFile(join(installed, name), "utf8")).includes("peer.v1"), name).toBe(false);
  });

  it("runs the examples of its README, one after the other", async () => {
    const examples = blocksOf("client/package/README.md").filter(({ language }) => language === "ts");
    const names: string[] = [];
    for (const { text } of examples) {
      const name = `example-${names.length}`;
      await writeFile(join(folder, `${name}.ts`), text.replace("127.0.0.1:7000", nodes().grpc[0]!));
      names.push(name);
    }
    await run(process.execPath, ...COMPILER, ...names.map((name) => `${name}.ts`));
    const printed: string[] = [];
    for (const name of names) printed.push(await run(process.execPath, `${name}.js`));
    expect(printed).toEqual([
      "The beans are up\n1\nthis message exists\n",
      "INSERT The beans are up\n",
      "1 ConditionalCheckFailed The beans are up\n1 Already?\n",
      "A parcel has come\nundefined\n",
      "200\nRecipe 200\n202\n7 Recipe 7\n777 undefined\n",
    ]);
  });
});
