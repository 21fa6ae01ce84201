/** The bytes that an import reads: a file or standard input, unpacked if it is gzip. */
import { createReadStream, fstatSync, openSync, type Stats } from "node:fs";
import { addAbortSignal, pipeline, Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { CommandError } from "../../command-context.js";
import type { Session } from "../session.js";
import { withFile } from "./job.js";

const CHUNK_BYTES = 128 << 10;
const GZIP_MAGIC = 0x1f8b;

export class Source {
  /** Set for a regular file, which can be read again. */
  readonly stats: Stats | undefined;
  readonly #path: string | undefined;
  readonly #stream: Readable;
  #bytesRead = 0;

  /** Reads standard input if there is no `path`. Throws CommandError. */
  constructor(session: Session, path: string | undefined) {
    this.#path = path;
    if (path === undefined) {
      if (session.stdin().isTTY) throw new CommandError("name a file, or give the items on standard input");
      this.#stream = session.stdin();
      return;
    }
    const fd = withFile(`read ${path}`, () => openSync(path, "r"));
    const stats = fstatSync(fd);
    if (stats.isDirectory()) throw new CommandError(`${path} is a directory; import its files one by one`);
    this.stats = stats.isFile() ? stats : undefined;
    this.#stream = createReadStream(path, { fd, highWaterMark: CHUNK_BYTES });
  }

  /** How much of the file has been read, from 0 to 1. */
  get share(): number | undefined {
    return this.stats && this.#bytesRead / this.stats.size;
  }

  /**
   * Rejects with CommandError if gzip data is damaged or cut off. Damaged data can unpack to valid lines with wrong
   * values, and the checksum comes last. So a regular file is checked before its first chunk is yielded.
   */
  async *chunks(signal: AbortSignal): AsyncIterable<Uint8Array> {
    const raw = this.#raw(signal);
    let head = Buffer.alloc(0);
    for (let next; head.length < 2 && !(next = await raw.next()).done;)
      head = Buffer.concat([head, next.value]);
    const all = (async function* () {
      yield head;
      yield* raw;
    })();
    if (head.length < 2 || head.readUInt16BE() !== GZIP_MAGIC) return yield* all;
    if (this.stats) {
      const whole = createReadStream(this.#path!, { highWaterMark: CHUNK_BYTES, signal });
      await finished(Readable.from(unpack(whole, "")).resume());
    }
    yield* unpack(all, ", so the imported items may be wrong");
  }

  async *#raw(signal: AbortSignal): AsyncGenerator<Buffer, void> {
    for await (const chunk of addAbortSignal(signal, this.#stream) as AsyncIterable<Buffer>) {
      this.#bytesRead += chunk.length;
      yield chunk;
    }
  }
}

async function* unpack(gzip: AsyncIterable<Buffer>, consequence: string): AsyncIterable<Uint8Array> {
  const damage = (what: string): Error =>
    new CommandError(`the gzip data is damaged (${what})${consequence}`);
  const gunzip = createGunzip({ chunkSize: CHUNK_BYTES });
  let length = 0;
  async function* counted(): AsyncIterable<Buffer> {
    for await (const chunk of gzip) {
      length += chunk.length;
      yield chunk;
    }
  }
  try {
    // An error reaches this loop through the last stream.
    yield* pipeline(counted(), gunzip, () => undefined);
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code?.startsWith("Z_") ? damage((error as Error).message) : error;
  }
  // Gunzip stops without an error if a zero byte follows one of several joined files.
  if (gunzip.bytesWritten < length) throw damage("more follows its end");
}
