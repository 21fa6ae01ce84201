/**
 * The data directory of a machine that runs several nodes (S16). Each node has its own data directory in it, `core-1`,
 * `core-2` and so on. If a single node already uses the directory itself, it stays there as the first node, so that no
 * data has to move.
 */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { DirectoryNotWritableError, ForeignDirectoryError, MisplacedDirectoryError } from "../errors.js";
import { CORE_NAME, empty, FILE_NAME, NOT_FOREIGN, readIdentity } from "./data-directory.js";
import { DirectoryLock } from "./directory-lock.js";
import { unlessMissing } from "./missing-file.js";

export interface CoreDirectory {
  /** Starts at 1. */
  readonly core: number;
  readonly path: string;
  /** Whether the node belongs to a cluster, as far as its directory knows. */
  readonly hasCluster: boolean;
}

export function newCoreDirectory(root: string, core: number): CoreDirectory {
  return { core, path: join(root, `core-${core}`), hasCluster: false };
}

/** Returns the nodes' directories that exist, in order, and changes nothing. Throws StorageError. */
export async function findCoreDirectories(root: string): Promise<CoreDirectory[]> {
  const entries = await unlessMissing(readdir(root)).then(
    (found) => found ?? [],
    (cause: unknown) => {
      throw new DirectoryNotWritableError(root, cause);
    },
  );
  const found = entries
    .filter((entry) => CORE_NAME.test(entry))
    .map((entry) => newCoreDirectory(root, Number(CORE_NAME.exec(entry)![1])))
    .sort((a, b) => a.core - b.core);
  if (entries.includes(FILE_NAME)) {
    if (found[0]?.core === 1) throw new ForeignDirectoryError(root, "core-1");
    found.unshift({ core: 1, path: root, hasCluster: false });
  } else {
    const foreign = entries.find((entry) => !NOT_FOREIGN.has(entry) && !CORE_NAME.test(entry));
    if (foreign !== undefined) throw new ForeignDirectoryError(root, foreign);
  }
  const members: { path: string; nodeId: string; clusterId: string }[] = [];
  for (const { path } of found) {
    const identity = await readIdentity(path);
    if (identity?.cluster === undefined || identity.retired === true) continue;
    const {
      nodeId,
      cluster: { clusterId },
    } = identity;
    for (const other of members) {
      // The shared port would give some clients one cluster's data, and some the other's.
      if (other.clusterId !== clusterId)
        throw new MisplacedDirectoryError(path, `belongs to a different cluster than ${other.path}`);
      if (other.nodeId === nodeId)
        throw new MisplacedDirectoryError(path, `belongs to the same node as ${other.path}`);
    }
    members.push({ path, nodeId, clusterId });
  }
  return found.map((directory) => ({
    ...directory,
    hasCluster: members.some(({ path }) => path === directory.path),
  }));
}

/**
 * Deletes a stopped node's directory, but only if the node has recorded there that it handed over all its data. Resolves
 * to whether it did. Throws StorageError.
 */
export async function removeIfRetired(path: string): Promise<boolean> {
  const isRetired = async (): Promise<boolean> => (await readIdentity(path))?.retired === true;
  if (!(await isRetired())) return false;
  const lock = await DirectoryLock.acquire(path);
  try {
    if (!(await isRetired())) return false;
    // The identity goes last, so that a crash leaves a directory that is still known to be retired.
    await empty(path);
  } finally {
    await lock.release();
  }
  await rm(path, { recursive: true }).catch((cause: NodeJS.ErrnoException) => {
    // A mount point cannot be deleted. It stays behind without the data.
    if (cause.code !== "EBUSY") throw new DirectoryNotWritableError(path, cause);
  });
  return true;
}
