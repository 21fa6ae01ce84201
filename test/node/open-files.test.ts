import { execSync } from "node:child_process";
import { expect, it } from "vitest";
import { openFilesLimit, shareOpenFiles } from "../../node/open-files.js";

const CONNECTIONS = { httpConnectionsMax: 10_000, grpcConnectionsMax: 4_000 };
const ADMIN_AND_GOSSIP = 100 + 96;
const WANTED = { ...CONNECTIONS, partitions: 128 };

it("connections get their configured number of file descriptors, and the storage engine gets the rest", () => {
  expect(shareOpenFiles(1_048_576, WANTED)).toEqual({
    ...CONNECTIONS,
    storeFilesMax: 1_048_576 - 256 - ADMIN_AND_GOSSIP - 14_000 - 2_000,
  });
  expect(shareOpenFiles(Infinity, WANTED)).toEqual({ ...CONNECTIONS, storeFilesMax: Infinity });
});

it("with a low file descriptor limit, connection limits shrink to leave a third for storage and outgoing connections", () => {
  const { httpConnectionsMax, grpcConnectionsMax, storeFilesMax } = shareOpenFiles(1_024, WANTED);
  expect([httpConnectionsMax, grpcConnectionsMax, storeFilesMax]).toEqual([272, 109, 128]);
});

it("the recommended file descriptor limit leaves room to connect to 500 other nodes while everything else is full", () => {
  const shares = Object.values(shareOpenFiles(16_384, { ...WANTED, partitions: 1_024 })) as number[];
  const used = shares.reduce((sum, files) => sum + files, 1_024 + ADMIN_AND_GOSSIP);
  expect(16_384 - used).toBeGreaterThan(2 * 500);
});

it("refuses to start with too few file descriptors, and says what to do", () => {
  expect(() => shareOpenFiles(256, WANTED)).toThrow(/can open 256 files but needs at least 708: raise/);
});

it("reads this process's limit on open files", () => {
  expect(openFilesLimit()).toBe(
    Number(execSync("ulimit -n", { encoding: "utf8" }).replace("unlimited", "Infinity")),
  );
});
