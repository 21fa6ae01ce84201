/** Packs the two npm packages and the Helm chart. */
import { cpSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseDocument } from "yaml";
import { outputOf } from "./programs.js";
import { artifactsOf, imageRepositoryOf, type Release } from "./release.js";

/** Writes the files that `npm pack` would, with a manifest that can be published. `work` is an empty folder. */
export function packServer(release: Release, work: string): void {
  const { files } = JSON.parse(readFileSync("package.json", "utf8")) as { files: string[] };
  // npm applies the exclusions when it packs the copy.
  for (const path of [
    ...files.filter((path) => !path.startsWith("!")),
    "package.json",
    "README.md",
    "LICENSE",
  ])
    cpSync(path, join(work, path), { recursive: true });
  packForRegistry(release, work);
}

export function packClient(release: Release, work: string): void {
  outputOf(["node", "dist/client/package/pack.js"]);
  cpSync("dist/covey-client", work, { recursive: true });
  packForRegistry(release, work);
}

/** Packs the chart with the published image as its default. */
export function packChart(release: Release, work: string): void {
  const chart = join(work, "covey");
  mkdirSync(chart);
  cpSync("deploy/chart", chart, { recursive: true, dereference: true });
  cpSync("LICENSE", join(chart, "LICENSE"));
  if (release.repository !== undefined) {
    setYaml(join(chart, "values.yaml"), ["image", "repository"], imageRepositoryOf(release));
    setYaml(join(chart, "Chart.yaml"), ["sources"], [`https://github.com/${release.repository}`]);
  }
  outputOf(["helm", "package", chart], { cwd: work });
  // Helm's name for the file is that of the server package. It reads a chart's name from its contents.
  renameSync(join(work, `covey-${release.version}.tgz`), artifactsOf(release).chart);
}

/**
 * The repository's package.json is private, so that nobody publishes an untested working copy. npm accepts provenance
 * only if `repository` names the repository whose workflow publishes the package.
 */
function packForRegistry({ folder, repository }: Release, contents: string): void {
  const file = join(contents, "package.json");
  const entries = Object.entries(JSON.parse(readFileSync(file, "utf8")) as object);
  const manifest = {
    ...Object.fromEntries(
      entries.filter(([key]) => !["private", "scripts", "devDependencies"].includes(key)),
    ),
    ...(repository && { repository: { type: "git", url: `git+https://github.com/${repository}.git` } }),
  };
  writeFileSync(file, `${JSON.stringify(manifest, undefined, 2)}\n`);
  outputOf(["npm", "pack", "--silent", "--pack-destination", folder], { cwd: contents });
}

/** Changes one value, and keeps the file's comments. */
function setYaml(file: string, path: readonly string[], value: unknown): void {
  const document = parseDocument(readFileSync(file, "utf8"));
  document.setIn(path, value);
  writeFileSync(file, document.toString({ lineWidth: 0 }));
}
