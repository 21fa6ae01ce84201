/**
 * Decompresses a Zstandard stream in bounded memory. Load this file lazily.
 *
 * fzstd decodes all that it is given at once, allocates any window that a frame asks for, and ignores checksums. So this
 * file reads the frames itself, and passes on one block at a time.
 *
 * Source: RFC 8878, section 3.1.
 */
import { Decompress } from "fzstd";
import xxhash from "xxhash-wasm";
import { joinBytes } from "../record-splitter.js";
import { InvalidInput, type Within } from "./invalid-input.js";

const FRAME_MAGIC = 0xfd2fb528;
/** Without its last four bits, which may have any value. */
const SKIPPABLE_MAGIC = 0x184d2a5;
/** Enough for the compression levels up to 20. */
const WINDOW_BYTES_MAX = 32 * 1024 * 1024;
const BLOCK_BYTES_MAX = 128 * 1024;
/** A valid block takes a few milliseconds. fzstd spends minutes on one whose matches add up to gigabytes. */
const BLOCK_MS_MAX = 500;
const CHECKSUM_FLAG = 0x04;
const REPEATED_BYTE_BLOCK = 1;
const NO_BYTES = new Uint8Array(0);

const hashing = xxhash();

/** Yields chunks of at most 128 KiB, some of them empty. Throws InvalidInput, or the error of `chunks` or `within`. */
export async function* unzstd(chunks: AsyncIterable<Uint8Array>, within: Within): AsyncGenerator<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]();
  const input = new Input(iterator);
  try {
    while (await input.has(1)) {
      const magic = await input.take(4);
      if (numberOf(magic) === FRAME_MAGIC) yield* readFrame(input, magic, within);
      else if (numberOf(magic) >>> 4 === SKIPPABLE_MAGIC) yield* skipFrame(input);
      else throw damaged();
    }
  } finally {
    await iterator.return?.();
  }
}

async function* skipFrame(input: Input): AsyncGenerator<Uint8Array> {
  let left = numberOf(await input.take(4));
  do {
    left -= (await input.take(Math.min(left, BLOCK_BYTES_MAX))).length;
    yield NO_BYTES;
  } while (left > 0);
}

async function* readFrame(input: Input, magic: Uint8Array, within: Within): AsyncGenerator<Uint8Array> {
  const header = await readHeader(input);
  const hash = header.hasChecksum ? (await hashing).create64() : undefined;
  const output: Uint8Array[] = [];
  const decoder = new Decompress((bytes) => output.push(bytes));
  let before = [magic, header.bytes];
  for (let isLast = false; !isLast; before = []) {
    const blockHeader = await input.take(3);
    const fields = numberOf(blockHeader);
    const size = fields >> 3;
    isLast = (fields & 1) === 1;
    if (size > BLOCK_BYTES_MAX) throw damaged();
    const content = await input.take(((fields >> 1) & 3) === REPEATED_BYTE_BLOCK ? 1 : size);
    const block = joinBytes([...before, blockHeader, content]);
    within(BLOCK_MS_MAX, () => {
      try {
        decoder.push(block, isLast);
      } catch {
        throw damaged();
      }
    });
    for (const bytes of output.splice(0)) {
      hash?.update(bytes);
      yield bytes;
    }
  }
  if (hash !== undefined && numberOf(await input.take(4)) !== Number(hash.digest() & 0xffffffffn))
    throw damaged();
}

/** Reads a frame's header, after the magic number. The returned bytes announce no checksum, since fzstd gets none. */
async function readHeader(
  input: Input,
): Promise<{ readonly bytes: Uint8Array; readonly hasChecksum: boolean }> {
  const flags = (await input.take(1))[0]!;
  const isSingleSegment = (flags & 0x20) !== 0;
  const window = await input.take(isSingleSegment ? 0 : 1);
  const dictionary = await input.take([0, 1, 2, 4][flags & 3]!);
  const contentSize = await input.take([isSingleSegment ? 1 : 0, 2, 4, 8][flags >> 6]!);
  if (dictionary.some((byte) => byte !== 0)) throw new InvalidInput("The file needs a ZSTD dictionary");
  const windowBytes = isSingleSegment
    ? numberOf(contentSize)
    : 2 ** (10 + (window[0]! >> 3)) * (1 + (window[0]! & 7) / 8);
  if (windowBytes > WINDOW_BYTES_MAX)
    throw new InvalidInput(
      `The file needs a ZSTD window of more than ${WINDOW_BYTES_MAX >> 20} MiB: compress it at a lower level`,
    );
  return {
    bytes: joinBytes([Uint8Array.of(flags & ~CHECKSUM_FLAG), window, dictionary, contentSize]),
    hasChecksum: (flags & CHECKSUM_FLAG) !== 0,
  };
}

class Input {
  readonly #chunks: AsyncIterator<Uint8Array>;
  #buffered: Uint8Array = NO_BYTES;

  constructor(chunks: AsyncIterator<Uint8Array>) {
    this.#chunks = chunks;
  }

  async has(length: number): Promise<boolean> {
    while (this.#buffered.length < length) {
      const next = await this.#chunks.next();
      if (next.done === true) return false;
      this.#buffered = joinBytes([this.#buffered, next.value]);
    }
    return true;
  }

  async take(length: number): Promise<Uint8Array> {
    if (!(await this.has(length))) throw damaged();
    const taken = this.#buffered.subarray(0, length);
    this.#buffered = this.#buffered.subarray(length);
    return taken;
  }
}

/** Reads a little-endian number. */
function numberOf(bytes: Uint8Array): number {
  return bytes.reduceRight((sum, byte) => sum * 256 + byte, 0);
}

function damaged(): InvalidInput {
  return new InvalidInput("The file is damaged, or not compressed with ZSTD");
}
