import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";

/**
 * Makes a directory and its parents, for their owner only.
 * Returns the topmost directory that was missing; undefined when all were there. `mkdir`
 * with `recursive` never returns where a file system refuses a directory with ENOENT although its parent exists, as /proc
 * does (Node 20).
 */
export async function makeDirectories(path: string): Promise<string | undefined> {
  // Looked up first: another node may make the parent right after `mkdir` has missed it.
  const hasParent = existsSync(dirname(path));
  try {
    await mkdir(path, { mode: 0o700 });
    return path;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") return undefined;
    if (code !== "ENOENT" || hasParent) throw error;
  }
  const topmost = await makeDirectories(dirname(path));
  const made = await makeDirectories(path);
  return topmost ?? made;
}
