/** A process that writes to the given data directory and reports every acknowledged write to its parent. */
import { SystemClock, newId } from "../../core/system.js";
import { DataDirectory } from "../../storage/directory/data-directory.js";
import { openRocksStore } from "../../storage/rocks/open-rocks-store.js";

const directory = await DataDirectory.open({ path: process.argv[2]!, durability: "fsync", newId });
const store = await openRocksStore({
  directory: directory.storePath,
  partitionCount: 4,
  clock: new SystemClock(),
  ballastBytes: 0,
  // Use a low limit, so that flushes and log rotations happen between writes.
  walBytesMax: 64 * 1024,
});

async function writeForEver(writer: number): Promise<never> {
  for (let i = 0; ; i++) {
    const key = Buffer.from(`${writer}/${i}`);
    const value = Buffer.alloc(1000, i);
    await store.write(
      [
        { family: writer % 4, key, value },
        { family: store.systemFamily, key, value },
      ],
      { sync: "group" },
    );
    process.send!({ writer, i });
  }
}

await Promise.all(Array.from({ length: 16 }, (_, writer) => writeForEver(writer)));
