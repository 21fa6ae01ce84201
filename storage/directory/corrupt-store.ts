/**
 * Handles a corrupt database. It is never opened again, but is kept next to the new one until all its data has been
 * rebuilt from other nodes (R15, R16).
 *
 * Every compaction that reads a corrupt block fails again, so a restart would crash the same way. The failure is
 * therefore recorded in a marker file, which the next start checks before opening the database.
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

/**
 * Marks the database in `directory` as corrupt. This is synchronous because the process exits as soon as the failure is
 * reported.
 */
export function markCorrupt(directory: string, reason: string): void {
  writeFileSync(join(directory, MARK_NAME), `${reason}\n`);
}

/** Returns the reason that the database in `directory` was marked as corrupt, or undefined if it was not. */
export async function corruptionMark(directory: string): Promise<string | undefined> {
  return (await unlessMissing(readFile(join(directory, MARK_NAME), "utf8")))?.trim();
}

/**
 * Moves the database aside, so that the next open creates a new one. If an earlier one is still there, its rebuild has not
 * finished, so it is kept inside this one. Safe to repeat after a crash.
 */
export async function setAside(directory: string, sync: FileSync): Promise<void> {
  const aside = join(directory, ASIDE_NAME);
  const database = join(directory, DATABASE_NAME);
  await unlessMissing(rename(aside, join(database, ASIDE_NAME)));
  await unlessMissing(rename(database, aside));
  // Move the journal too. It holds the latest writes, and the new store would overwrite them.
  await unlessMissing(rename(join(directory, JOURNAL_NAME), join(aside, JOURNAL_NAME)));
  await syncDirectory(directory, sync);
  rmSync(join(directory, MARK_NAME), { force: true });
}

/**
 * Moves a store that belongs to another node into a subdirectory and returns the new path. That store may hold the only
 * copy of some data, so it is never deleted automatically. `number` becomes part of the subdirectory's name and must be
 * unique.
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

/** Deletes the database that was set aside. Call it once all its data has been rebuilt. */
export async function removeSetAside(directory: string): Promise<void> {
  await rm(join(directory, ASIDE_NAME), { recursive: true, force: true });
}
