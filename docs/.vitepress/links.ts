/** Documents link to each other as files of the repository, which works on GitHub. This maps those paths to the site's. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export const REPOSITORY = join(import.meta.dirname, "../..");

/** Returns the site's file for a document or picture. Files from outside docs/ go into a folder of their own. */
export function sitePathOf(path: string): string {
  return (path.startsWith("docs/") ? path.slice("docs/".length) : `repository/${path}`).replace(
    /(^|\/)README\.md$/,
    "$1index.md",
  );
}

/** Returns the anchor that GitHub gives a heading. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");
}

/** Returns the first heading of a document. */
export function titleOf(path: string): string {
  return /^# (.+)/m.exec(readFileSync(join(REPOSITORY, path), "utf8"))![1]!.replaceAll("`", "");
}
