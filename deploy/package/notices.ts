/** Collects the licenses of the code that the package contains but Covey's authors did not write. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

const PACKAGE_FOLDER = /^.*[/\\]node_modules[/\\](@[^/\\]+[/\\])?[^/\\]+/;
const LICENSE_FILE = /^(licen[cs]e|notice)/i;
const RULE = `\n\n${"-".repeat(80)}\n\n`;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

/** Software that an artifact contains. */
export interface Dependency {
  readonly name: string;
  /** Missing for a library inside an addon, which does not record it. */
  readonly version?: string;
  readonly license: string;
  /** The package URL, by which scanners look up vulnerabilities. */
  readonly purl?: string;
}

/** Old packages that name their license only in a file. */
const UNSTATED: Readonly<Record<string, string>> = { "simple-lru-cache@0.0.2": "MIT" };

/** The libraries inside the native addons. native-notices.txt has their notices. */
const NATIVE: readonly Dependency[] = [
  { name: "RocksDB", license: "Apache-2.0" },
  { name: "librocksdb", license: "Apache-2.0" },
  { name: "libjstl", license: "Apache-2.0" },
  { name: "LevelDB", license: "BSD-3-Clause" },
  { name: "xxHash", license: "BSD-2-Clause" },
  { name: "libsodium", license: "ISC" },
];

/**
 * Returns the list and the notices of the npm packages that `modules` (absolute paths) belong to, and of the libraries
 * inside the native addons. Rejects if a package states no license.
 */
export async function thirdParties(
  root: string,
  modules: readonly string[],
): Promise<{ dependencies: Dependency[]; notices: string }> {
  const folders = new Set(modules.flatMap((path) => PACKAGE_FOLDER.exec(path)?.[0] ?? []));
  const packages = await Promise.all([...folders].sort().map(describe));
  const native = await readFile(join(root, "deploy/package/native-notices.txt"), "utf8");
  const notices = packages.map(({ notice }) => notice);
  return {
    dependencies: [...packages.map(({ dependency }) => dependency), ...NATIVE],
    notices: ["This package contains the following software.", ...notices, native].join(RULE),
  };
}

async function describe(folder: string): Promise<{ dependency: Dependency; notice: string }> {
  const read = async (file: string): Promise<string> => (await readFile(join(folder, file), "utf8")).trim();
  const { name, version, license: stated, author } = JSON.parse(await read("package.json")) as Manifest;
  const files = (await readdir(folder)).filter((file) => LICENSE_FILE.test(file));
  const license = stated ?? UNSTATED[`${name}@${version}`];
  if (license === undefined) throw new Error(`cannot bundle ${name}: its package.json names no license`);
  const by = typeof author === "object" ? author.name : author;
  const heading = [`${name} ${version}`, `License: ${license}`, ...(by ? [`Author: ${by}`] : [])];
  return {
    dependency: { name, version, license, purl: `pkg:npm/${name.replace("@", "%40")}@${version}` },
    notice: [heading.join("\n"), ...(await Promise.all(files.map(read)))].join("\n\n"),
  };
}
