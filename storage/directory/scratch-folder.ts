/**
 * Temporary files in the data directory, in which restores and exports sort changes. They contain items, so each file is
 * encrypted with its own key, which exists only in memory.
 */
import { mkdir, open, rm, statfs, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { Aead, NONCE_BYTES } from "../../core/crypto/aead.js";
import { kernelRandomBytes } from "../../core/crypto/kernel-random.js";
import { CoveyError } from "../../core/errors.js";

const LENGTH_BYTES = 4;
/** Temporary files leave this much of the disk to the store, or a twentieth of a small disk. */
const RESERVED_BYTES = 2 ** 30;
const BYTES_BETWEEN_SPACE_CHECKS = 16 * 2 ** 20;

interface File {
  read(): AsyncIterable<Uint8Array>;
  delete(): Promise<void>;
}

/** Implements the database's `Scratch`. Errors of the disk are ServiceUnavailable. */
export class ScratchFolder {
  readonly #path: string;
  readonly #emptied: Promise<void>;
  #fileCount = 0;

  /** Deletes what an earlier run has left, so the caller must hold the data directory's lock. */
  constructor(dataDirectory: string) {
    this.#path = join(dataDirectory, "scratch");
    this.#emptied = onDisk(rm(this.#path, { recursive: true, force: true }));
    this.#emptied.catch(() => {}); // Every write reports the error.
  }

  async write(blocks: AsyncIterable<Uint8Array>): Promise<File> {
    await this.#emptied;
    await onDisk(mkdir(this.#path, { recursive: true, mode: 0o700 }));
    const path = join(this.#path, String(this.#fileCount++));
    const aead = new Aead(kernelRandomBytes(32));
    const remove = (): Promise<void> => onDisk(rm(path, { force: true }));
    const handle = await onDisk(open(path, "w", 0o600));
    let size = 0;
    try {
      let checkAt = 0;
      for await (const block of blocks) {
        if (size >= checkAt) {
          await this.#checkSpace();
          checkAt = size + BYTES_BETWEEN_SPACE_CHECKS;
        }
        const sealed = aead.seal(block, labelOf(size), kernelRandomBytes(NONCE_BYTES), LENGTH_BYTES);
        sealed.writeUInt32BE(sealed.length - LENGTH_BYTES);
        await onDisk(handle.appendFile(sealed));
        size += sealed.length;
      }
    } catch (error) {
      await remove();
      throw error;
    } finally {
      await onDisk(handle.close());
    }
    return { read: () => readBlocks(path, size, aead), delete: remove };
  }

  async #checkSpace(): Promise<void> {
    const { bavail, blocks, bsize } = await onDisk(statfs(this.#path));
    if (bavail * bsize < Math.min(RESERVED_BYTES, (blocks * bsize) / 20))
      throw new CoveyError("ServiceUnavailable", `the disk has no room for temporary files in ${this.#path}`);
  }
}

async function* readBlocks(path: string, size: number, aead: Aead): AsyncGenerator<Uint8Array> {
  const handle = await onDisk(open(path, "r"));
  try {
    for (let offset = 0; offset < size;) {
      const length = (await readAt(handle, offset, LENGTH_BYTES)).readUInt32BE();
      const fits = offset + LENGTH_BYTES + length <= size;
      const block =
        fits && aead.open(await readAt(handle, offset + LENGTH_BYTES, length), labelOf(offset), 0);
      if (!block) throw new CoveyError("ServiceUnavailable", `the temporary file ${path} is damaged`);
      yield block;
      offset += LENGTH_BYTES + length;
    }
  } finally {
    await onDisk(handle.close());
  }
}

/** Bytes past the end of the file are zeros, which fail to decrypt. */
async function readAt(handle: FileHandle, offset: number, length: number): Promise<Buffer> {
  return (await onDisk(handle.read(Buffer.alloc(length), 0, length, offset))).buffer;
}

/** Binds a block to its place in the file. */
function labelOf(offset: number): Buffer {
  return Buffer.from(String(offset));
}

async function onDisk<T>(call: Promise<T>): Promise<T> {
  try {
    return await call;
  } catch (cause) {
    throw new CoveyError("ServiceUnavailable", `cannot use temporary files: ${(cause as Error).message}`, {
      cause,
    });
  }
}
