/** Tests how a node handles a store that belongs to another node or has lost its journal. */
import { cp, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import pino from "pino";
import { newId } from "../../../core/system.js";
import { acceptLoss } from "../../../cli/accept-loss.js";
import { NodeStore } from "../../../node/runtime/node-store.js";
import { RocksFiles } from "../../../node/composition/rocks-files.js";
import { resolveConfig } from "../../../node/config/resolve.js";
import { DataDirectory } from "../../../storage/directory/data-directory.js";
import { makeDirectory, removeDirectory, stillClock } from "../../storage/rocks-directory.js";

const KEY = Buffer.from("kept");
let parent: string;

beforeEach(async () => (parent = await makeDirectory()));
afterEach(() => removeDirectory(parent));

it("a node that finds another node's database files moves them aside intact, and reports not ready", async () => {
  const theirs = await start("theirs", 4);
  await theirs.store.write([{ family: 0, key: KEY, value: KEY }], { sync: "always" });
  await theirs.stop();
  await (await start("mine", 4)).stop();
  await rename(join(parent, "mine", "store"), join(parent, "lost"));
  await rename(join(parent, "theirs", "store"), join(parent, "mine", "store"));

  const mine = await start("mine", 4);
  expect(mine.nodeStore.notReadyReason).toMatch(/the store belonged to another node/);
  expect(await mine.store.get(0, KEY)).toBeUndefined();
  await mine.stop();

  await rename(join(parent, "mine", "store", "foreign-2"), join(parent, "theirs", "store"));
  const again = await start("theirs", 4);
  expect(again.nodeStore.notReadyReason).toBe("");
  expect(await again.store.get(0, KEY)).toEqual(KEY);
  await again.stop();
});

it("database files with more partitions than the cluster has are refused and left unchanged", async () => {
  await (await start("theirs", 8)).stop();
  await (await start("mine", 4)).stop();
  await rename(join(parent, "mine", "store"), join(parent, "lost"));
  await rename(join(parent, "theirs", "store"), join(parent, "mine", "store"));
  await expect(start("mine", 4)).rejects.toMatchObject({ code: "StoreForeign" });
  await rename(join(parent, "mine", "store"), join(parent, "theirs", "store"));
  await (await start("theirs", 8)).stop();
});

it.each([false, true])(
  "a node that lost its write-ahead log marks its stored data as unreliable, unless an operator has accepted the loss (%s)",
  async (isAccepted) => {
    const running = await start("running", 4);
    await cp(join(parent, "running"), join(parent, "crashed"), { recursive: true });
    await running.stop();
    await rm(join(parent, "crashed", "store", "journal"));
    if (isAccepted) await acceptLoss(join(parent, "crashed"));
    for (let i = 0; i < 2; i++) {
      const { nodeStore, stop } = await start("crashed", 4);
      await stop();
      expect(nodeStore.distrusted).toBe(!isAccepted);
    }
  },
);

async function start(name: string, partitionCount: number) {
  const directory = await DataDirectory.open({ path: join(parent, name), durability: "fsync", newId });
  const { config } = resolveConfig({
    flags: { dataDirectory: "unused", ballastBytes: "0" },
    environment: {},
  });
  const context = { directory, config, clock: stillClock };
  const nodeStore = new NodeStore({
    ...context,
    platform: { storeFiles: new RocksFiles(context, 256), askStore: async () => "unreachable" },
    notifyPeer: () => undefined,
    logger: pino({ enabled: false }),
    onFailure: (cause) => {
      throw cause;
    },
  });
  try {
    if (directory.cluster === undefined)
      await directory.joinCluster({ clusterId: "c1", foundingCount: partitionCount, clusterVersion: 1 });
    const store = await nodeStore.open();
    const stop = async (): Promise<void> => {
      await store.close();
      await directory.close();
    };
    return { nodeStore, store, stop };
  } catch (error) {
    await directory.abandon();
    throw error;
  }
}
