/** `npm run release` builds the artifacts of a release and tests them. It publishes nothing. See README.md. */
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { Command, Option } from "commander";
import { writeDependencies } from "./dependencies.js";
import { BUILDERS, buildImage, type Builder, type ImageOptions } from "./image.js";
import { packChart, packClient, packServer } from "./packages.js";
import { outputOf, problemWith, ReleaseError, run } from "./programs.js";
import type { Release } from "./release.js";
import { releaseNotes, versionProblems } from "./versions.js";

// npm runs scripts in the root of the repository.
const FOLDER = "dist/release";
const WORK = "dist/release-work";

/** These tests use the artifacts when TEST_RELEASE describes a release (test/support/release.ts). */
const SMOKE_TESTS = ["long/package", "end-to-end/api/client-package", "long/chart-package", "long/image"];

interface Options extends Partial<ImageOptions> {
  readonly tag?: string;
  readonly repository?: string;
}

const read = (path: string): string => readFileSync(path, "utf8");

const command = new Command("npm run release --")
  .description(`Builds and tests both npm packages, the Helm chart and the image, in ${FOLDER}.`)
  .addOption(
    new Option("--builder <program>", "builds the image (default: the first that works)").choices(BUILDERS),
  )
  .option("--build-image <name>", "replaces the Dockerfile's image of Node.js")
  .option("--base-image <name>", "replaces the Dockerfile's image of Debian")
  .option("--repository <owner/name>", "the repository on GitHub, whose address goes into the artifacts")
  .option(
    "--tag <tag>",
    "also checks what publishing needs: this tag, a dated changelog, no uncommitted change",
  );

try {
  release(command.parse().opts<Options>());
} catch (error) {
  if (!(error instanceof ReleaseError)) throw error;
  console.error(`\nThe release failed: ${error.message}`);
  process.exitCode = 1;
}

function release(options: Options): void {
  const builder = check(options);
  const { version } = JSON.parse(read("package.json")) as { version: string };
  const { repository } = options;
  const release: Release = { version, folder: resolve(FOLDER), repository };
  for (const folder of [FOLDER, WORK]) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
  }
  step("build", () => run(["npm", "run", "--silent", "build"]));
  step("server package", (work) => packServer(release, work));
  step("client package", (work) => packClient(release, work));
  step("chart", (work) => packChart(release, work));
  step(`image, with ${builder}`, (work) => buildImage(release, work, { ...options, builder }));
  step("dependencies", () => writeDependencies(release, builder));
  step("smoke tests", () => {
    const files = SMOKE_TESTS.map((name) => `test/${name}.test.ts`);
    const env = { TEST_RELEASE: JSON.stringify({ ...release, builder }), TEST_SKIPS: "fail" };
    run(["vitest", "run", "--reporter", "verbose", ...files], { env });
  });
  rmSync(WORK, { recursive: true });
  const filesUrl = repository && `https://github.com/${repository}/blob/v${version}`;
  writeFileSync(join(FOLDER, "RELEASE-NOTES.md"), releaseNotes(read("CHANGELOG.md"), filesUrl));
  // This comes last, so a folder with checksums has passed its tests.
  writeChecksums();
  console.log(`\nCovey ${version} passed its smoke tests. ${FOLDER} has:`);
  for (const name of readdirSync(FOLDER).sort()) {
    const kilobytes = Math.ceil(statSync(join(FOLDER, name)).size / 1000).toLocaleString("en");
    console.log(`${kilobytes.padStart(9)} kB  ${name}`);
  }
}

/** Returns the builder to use. Throws with everything that would make the release fail later. */
function check({ builder: chosen, tag, repository }: Options): Builder {
  const problems = versionProblems(read, tag);
  const probes = [
    ["git", "rev-parse", "HEAD"],
    ["tar", "--version"],
    ["helm", "version"],
  ];
  problems.push(...probes.flatMap((probe) => problemWith(probe) ?? []));
  // A Docker client may be installed without an engine, so ask each builder for more than its version.
  const failures: string[] = [];
  const builder = (chosen ? [chosen] : BUILDERS).find((name) => {
    const problem = problemWith([name, "images", "--quiet"]);
    if (problem !== undefined) failures.push(problem);
    return problem === undefined;
  });
  if (builder === undefined) problems.push(["nothing can build the image:", ...failures].join("\n    "));
  if (builder === "buildah" && process.getuid?.() !== 0)
    problems.push("Buildah needs root to test the image; use Docker or Podman instead");
  if (repository !== undefined && !/^[\w.-]+\/[\w.-]+$/.test(repository))
    problems.push(`--repository must be "owner/name", not "${repository}"`);
  if (tag !== undefined && problems.length === 0 && outputOf(["git", "status", "--porcelain"]) !== "")
    problems.push("there are uncommitted changes");
  if (problems.length > 0) throw new ReleaseError(["nothing was built.", ...problems].join("\n  - "));
  return builder!;
}

/** Runs one step, and gives it an empty folder. */
function step(name: string, action: (work: string) => void): void {
  console.log(`\n== ${name}`);
  const startMs = performance.now();
  action(mkdtempSync(resolve(WORK, "step-")));
  console.log(`done in ${((performance.now() - startMs) / 1000).toFixed(0)} s`);
}

/** Writes the format that `sha256sum --check` reads. */
function writeChecksums(): void {
  const lines = readdirSync(FOLDER)
    .sort()
    .map(
      (name) =>
        `${createHash("sha256")
          .update(readFileSync(join(FOLDER, name)))
          .digest("hex")}  ${name}\n`,
    );
  writeFileSync(join(FOLDER, "SHA256SUMS"), lines.join(""));
}
