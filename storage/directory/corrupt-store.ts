/**
 * What becomes of a database that contradicts itself: it is never opened again, and kept beside the new one until
 * everything in it was rebuilt from other nodes (R15, R16).
 *
 * A corrupt block is found anew by every compaction that reads it, so the next start would end like this one: the failure
 * is remembered in a file, which the next start finds before it opens the database.
 */
import { rmSync, writeFileSync } from "node:fs";
import { mkdir, readdir, readFile, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { syncDirectory, type FileSync } from "./file-sync.js";
import { unlessMissing } from "./missing-file.js";

const MARK_NAME = "corrupt";
const DATABASE_NAME = "rocksdb";
export const JOURNAL_NAME = "journal";
const ASIDE_NAME = "rocksdb.corrupt";
const FOREIGN_NAME = "foreign";

/** Remembers that the database in `directory` is corrupt. At once: whoever hears of the failure ends the process. */
export function markCorrupt(directory: string, reason: string): void {
  writeFileSync(join(directory, MARK_NAME), `${reason}\n`);
}

/** Why the database in `directory` must not be opened; undefined when it may. */
export async function corruptionMark(directory: string): Promise<string | undefined> {
  return (await unlessMissing(readFile(join(directory, MARK_NAME), "utf8")))?.trim();
}

/** Moves the database out of the way, in the place of one that was moved before, so that the next open makes a new one. */
export async function setAside(directory: string, sync: FileSync): Promise<void> {
  const aside = join(directory, ASIDE_NAME);
  await rm(aside, { recursive: true, force: true });
  await rename(join(directory, DATABASE_NAME), aside);
  // It has the newest writes, and the new store would overwrite them.
  await unlessMissing(rename(join(directory, JOURNAL_NAME), join(aside, JOURNAL_NAME)));
  await syncDirectory(directory, sync);
  rmSync(join(directory, MARK_NAME), { force: true });
}

/**
 * Moves another node's store, all of it, into a directory below. It may be the only copy of something, so nothing here
 * ever removes it. `number` was not used before. Resolves to where the store is now.
 */
export async function setForeignAside(directory: string, number: number, sync: FileSync): Promise<string> {
  const aside = join(directory, `${FOREIGN_NAME}-${number}`);
  const names = (await readdir(directory)).filter((name) => !name.startsWith(FOREIGN_NAME));
  await mkdir(aside, { mode: 0o700 });
  for (const name of names) await rename(join(directory, name), join(aside, name));
  await syncDirectory(aside, sync);
  await syncDirectory(directory, sync);
  return aside;
}

/** Removes what was set aside: everything in it was rebuilt. */
export async function removeSetAside(directory: string): Promise<void> {
  await rm(join(directory, ASIDE_NAME), { recursive: true, force: true });
}
