/** Creates the nodes' disks before a file's tests, and removes them after the nodes. */
import { afterAll, beforeAll } from "vitest";
import { LoopDisk, type FileSystem } from "../../support/loop-disk.js";

const MEBIBYTE = 1024 * 1024;

/** Call this before `useNodes`, so that the nodes are removed before their disks. */
export function useLoopDisks(
  options: { readonly mebibytes?: number; readonly fileSystem?: FileSystem } = {},
): () => readonly LoopDisk[] {
  const { mebibytes = 400, fileSystem = "ext4" } = options;
  const disks: LoopDisk[] = [];
  beforeAll(() => {
    for (let i = 0; i < 3; i++) disks.push(new LoopDisk({ bytes: mebibytes * MEBIBYTE, fileSystem }));
  });
  afterAll(async () => {
    await Promise.all(disks.map((disk) => disk.remove()));
  });
  return () => disks;
}
