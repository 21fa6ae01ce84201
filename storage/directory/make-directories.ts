import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";

/**
 * Creates a directory and any missing parents with owner-only permissions. Returns the topmost directory created, or
 * undefined if all existed.
 *
 * We avoid `mkdir` with `recursive` because, in Node 20, it hangs if the file system returns ENOENT even though the
 * parent exists, as /proc does.
 */
export async function makeDirectories(path: string): Promise<string | undefined> {
  // Check for the parent before calling `mkdir`, because another node could create it between a failed `mkdir` and a
  // later check.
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
