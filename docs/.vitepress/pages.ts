/**
 * Collects the site's pages: those of the sidebar, and whatever they link to in the repository. A linked source file or
 * folder becomes a page too, so that the site is complete by itself.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { REPOSITORY, sitePathOf, titleOf } from "./links.js";

const PICTURE = /\.(png|svg|jpg|gif|webp)$/;
/** Matches code, which stays as it is, a comment, or the target of a link or picture. */
const PART =
  /^ *(`{3,}).*\n[^]*?^ *\1$|`[^`\n]*`|(^ *<!--[^]*?-->\n?)|(\]\(|\b(?:src|srcset)=")([^)"#\s]+)/gm;
/** A link whose text is a file name, which means nothing on the site. */
const NAMED_BY_FILE = /\[[\w./-]+\.md\](?=\(([\w./-]+\.md)[#)])/g;
const LANGUAGES: Readonly<Record<string, string>> = {
  tf: "hcl",
  mjs: "js",
  service: "ini",
  cfg: "text",
  txt: "text",
};

/** Returns the contents of the site's files by their paths. Throws if a link leads to no file. */
export function collectPages(roots: readonly string[]): Map<string, string | Buffer> {
  const files = new Map<string, string | Buffer>();

  /** Returns the site's path for a path in the repository. */
  function add(path: string): string {
    const file = join(REPOSITORY, path);
    const isFolder = statSync(file).isDirectory();
    if (isFolder && existsSync(join(file, "README.md"))) return add(posix.join(path, "README.md"));
    const isSource = !isFolder && !path.endsWith(".md") && !PICTURE.test(path);
    const source = isFolder ? posix.join(path, "README.md") : isSource ? `${path}.md` : path;
    const sitePath = sitePathOf(source);
    if (files.has(sitePath)) return sitePath;
    files.set(sitePath, "");
    if (PICTURE.test(path)) files.set(sitePath, readFileSync(file));
    else if (isSource) files.set(sitePath, sourcePage(path));
    else files.set(sitePath, forSite(source, isFolder ? folderPage(path) : readFileSync(file, "utf8")));
    return sitePath;
  }

  function forSite(path: string, markdown: string): string {
    const resolve = (target: string): string => posix.join(posix.dirname(path), target);
    const titled = markdown.replace(NAMED_BY_FILE, (_, target: string) => `[${titleOf(resolve(target))}]`);
    return titled.replace(PART, (part, _fence, comment?: string, opening?: string, target?: string) => {
      if (comment !== undefined) return "";
      if (target === undefined || /^\w+:/.test(target)) return part;
      const linked = add(resolve(target));
      return `${opening!}./${posix.relative(posix.dirname(sitePathOf(path)), linked)}`;
    });
  }

  for (const root of roots) add(root);
  return files;
}

function sourcePage(path: string): string {
  const extension = posix.extname(path).slice(1);
  const fence = "`".repeat(6);
  const code = readFileSync(join(REPOSITORY, path), "utf8").trimEnd();
  return `---\nsearch: false\n---\n\n# ${path}\n\n${fence}${LANGUAGES[extension] ?? extension}\n${code}\n${fence}\n`;
}

function folderPage(path: string): string {
  const links = readdirSync(join(REPOSITORY, path)).map((name) => `- [${name}](${name})\n`);
  return `---\nsearch: false\n---\n\n# ${path}\n\n${links.join("")}`;
}
