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

/**
 * Returns the notices for the npm packages that `modules` (absolute paths) belong to, and for the libraries inside the
 * native addons. Rejects if a package states no license.
 */
export async function thirdPartyNotices(root: string, modules: readonly string[]): Promise<string> {
  const folders = new Set(modules.flatMap((path) => PACKAGE_FOLDER.exec(path)?.[0] ?? []));
  const packages = await Promise.all([...folders].sort().map(noticeOf));
  const native = await readFile(join(root, "deploy/package/native-notices.txt"), "utf8");
  return ["This package contains the following software.", ...packages, native].join(RULE);
}

async function noticeOf(folder: string): Promise<string> {
  const read = async (file: string): Promise<string> => (await readFile(join(folder, file), "utf8")).trim();
  const { name, version, license, author } = JSON.parse(await read("package.json")) as Manifest;
  const files = (await readdir(folder)).filter((file) => LICENSE_FILE.test(file));
  if (files.length === 0 && license === undefined)
    throw new Error(`cannot bundle ${name}: it has no license`);
  const by = typeof author === "object" ? author.name : author;
  const heading = [
    `${name} ${version}`,
    ...(license ? [`License: ${license}`] : []),
    ...(by ? [`Author: ${by}`] : []),
  ];
  return [heading.join("\n"), ...(await Promise.all(files.map(read)))].join("\n\n");
}
