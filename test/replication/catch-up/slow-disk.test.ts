/** Log entries must not pile up in memory when the disk is slower than the network (R20). */
import { expect, test } from "vitest";
import { DEFAULT_REPLICA_SETTINGS } from "../../../replication/consensus/replica-settings.js";
import { Scene } from "./scene.js";

const ENTRY_BYTES = 10_000;
const WINDOW_ENTRIES = 10;
const STALL_MS = 20_000;

test.each([
  { entries: "that it missed while it was down", wasDown: true },
  { entries: "that clients keep writing", wasDown: false },
])("a replica with a stalled disk stops fetching the entries $entries", async ({ wasDown }) => {
  const windowBytesMax = WINDOW_ENTRIES * ENTRY_BYTES;
  const consensus = { ...DEFAULT_REPLICA_SETTINGS, windowBytesMax, acceptBytesMax: ENTRY_BYTES };
  const scene = await new Scene({ chunkBytesMax: ENTRY_BYTES, consensus }).start();
  const { away, cluster } = scene;
  await scene.put(1);
  await scene.pass(1_000);
  if (wasDown) away.crash({ powerCut: false });
  else away.disk.writeMs = STALL_MS;
  const key = "k".repeat(ENTRY_BYTES);
  for (let value = 1; value <= 20 * WINDOW_ENTRIES; value++) await scene.write({ kind: "put", key, value });
  if (wasDown) await cluster.startNode(away);
  away.disk.writeMs = STALL_MS;

  await scene.pass(STALL_MS / 2);
  const { bytes } = away.driver.replicaOf(0)!.consensus.tail;
  expect(bytes).toBeGreaterThan(windowBytesMax);
  expect(bytes).toBeLessThan(2 * windowBytesMax);

  away.disk.writeMs = 0;
  await scene.pass(STALL_MS);
  expect(await scene.read(key)).toEqual([20 * WINDOW_ENTRIES]);
});

test("a leader throttles writes when its followers commit them faster than its own disk can", async () => {
  const scene = await new Scene({ queueBytesMax: WINDOW_ENTRIES * ENTRY_BYTES }).start();
  await scene.put(1);
  scene.leader.disk.writeMs = STALL_MS;
  const key = "k".repeat(ENTRY_BYTES);
  for (let value = 1; value <= WINDOW_ENTRIES; value++) await scene.write({ kind: "put", key, value });
  await expect(scene.write({ kind: "put", key, value: 0 })).rejects.toThrow("writes to partition 0");

  scene.leader.disk.writeMs = 0;
  await scene.pass(2 * STALL_MS);
  expect(await scene.read(key)).toEqual([WINDOW_ENTRIES]);
  await scene.write({ kind: "put", key, value: 0 });
});
