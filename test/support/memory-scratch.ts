import type { Scratch, ScratchFile } from "../../database/backup/objects/scratch.js";

/** Temporary files in memory, for unit tests and the simulator. */
export class MemoryScratch implements Scratch {
  /** The files that have not been deleted. */
  readonly files = new Set<Uint8Array[]>();
  writeCount = 0;

  async write(source: AsyncIterable<Uint8Array>): Promise<ScratchFile> {
    const blocks: Uint8Array[] = [];
    for await (const block of source) blocks.push(block);
    this.files.add(blocks);
    this.writeCount++;
    return {
      async *read() {
        yield* blocks;
      },
      delete: async () => void this.files.delete(blocks),
    };
  }
}
