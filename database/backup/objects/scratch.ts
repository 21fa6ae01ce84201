/** Temporary files, for changes that do not fit in memory. A node encrypts them, and deletes any leftovers when it starts. */
export interface Scratch {
  /** Writes the blocks to a new file. If that fails, no file remains. Failures of the disk are CoveyErrors. */
  write(blocks: AsyncIterable<Uint8Array>): Promise<ScratchFile>;
}

export interface ScratchFile {
  /** Returns the blocks as they were written. */
  read(): AsyncIterable<Uint8Array>;
  delete(): Promise<void>;
}
