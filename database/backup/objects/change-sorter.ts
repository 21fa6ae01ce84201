/**
 * An external merge sort of changes by token and key. The changes of one item keep their order. Memory does not depend
 * on how many changes there are, or on how they are spread over the tokens.
 */
import { asBuffer } from "../../../core/bytes.js";
import { CoveyError } from "../../../core/errors.js";
import { linesOf, type Line } from "./lines.js";
import type { Scratch, ScratchFile } from "./scratch.js";

export interface SortLimits {
  /** Changes stay in memory up to this size. */
  readonly memoryBytes: number;
  /** Files are written and read in blocks of about this size. */
  readonly blockBytes: number;
  /** This many files of similar size are merged into one. */
  readonly mergeWidth: number;
}

const LIMITS: SortLimits = { memoryBytes: 16 * 1024 * 1024, blockBytes: 128 * 1024, mergeWidth: 16 };
/** The memory that a line takes besides its bytes. */
const LINE_OVERHEAD_BYTES = 300;

/** Lines in order, in batches that are not empty. */
export type SortedLines = AsyncIterable<readonly Line[]> | Iterable<readonly Line[]>;

const byPosition = (a: Line, b: Line): number =>
  a.position < b.position ? -1 : a.position > b.position ? 1 : 0;

export class ChangeSorter {
  readonly #scratch: Scratch;
  readonly #signal: AbortSignal;
  readonly #limits: SortLimits;
  /** Sorted files, oldest first. `level` counts how often their lines have been merged. */
  readonly #files: { file: ScratchFile; level: number }[] = [];
  #lines: Line[] = [];
  #bytes = 0;

  constructor(scratch: Scratch, signal: AbortSignal, limits = LIMITS) {
    this.#scratch = scratch;
    this.#signal = signal;
    this.#limits = limits;
  }

  async add(lines: readonly Line[]): Promise<void> {
    // Copy the lines, because a single one would keep its whole object in memory.
    for (const line of linesOf(Buffer.concat(lines.map(({ bytes }) => bytes)))) {
      this.#lines.push(line);
      this.#bytes += line.bytes.length + LINE_OVERHEAD_BYTES;
      if (this.#bytes >= this.#limits.memoryBytes) await this.#spill();
    }
  }

  /** Returns all changes, oldest source first. Pass them to `mergeLines`. */
  sources(): SortedLines[] {
    return [...this.#files.map(({ file }) => linesIn(file)), this.#sortedInMemory()];
  }

  /** Deletes the files. */
  async close(): Promise<void> {
    await Promise.all(this.#files.splice(0).map(({ file }) => file.delete()));
  }

  #sortedInMemory(): SortedLines {
    return this.#lines.length === 0 ? [] : [this.#lines.sort(byPosition)];
  }

  async #spill(): Promise<void> {
    const { mergeWidth } = this.#limits;
    this.#files.push({ file: await this.#write([this.#sortedInMemory()]), level: 0 });
    this.#lines = [];
    this.#bytes = 0;
    for (let level = 0; this.#files.at(-mergeWidth)?.level === level; level++) {
      const file = await this.#write(this.#files.slice(-mergeWidth).map(({ file }) => linesIn(file)));
      const merged = this.#files.splice(-mergeWidth, mergeWidth, { file, level: level + 1 });
      await Promise.all(merged.map(({ file }) => file.delete()));
    }
  }

  #write(sources: readonly SortedLines[]): Promise<ScratchFile> {
    return this.#scratch.write(this.#blocks(sources));
  }

  async *#blocks(sources: readonly SortedLines[]): AsyncGenerator<Buffer> {
    for await (const lines of mergeLines(sources, this.#limits.blockBytes)) {
      throwIfStopped(this.#signal);
      yield Buffer.concat(lines.map(({ bytes }) => bytes));
    }
  }
}

export function throwIfStopped(signal: AbortSignal): void {
  if (signal.aborted) throw new CoveyError("ServiceUnavailable", "reading the backup was stopped");
}

async function* linesIn(file: ScratchFile): AsyncGenerator<Line[]> {
  for await (const block of file.read()) yield linesOf(asBuffer(block));
}

/** Merges sorted sources into batches of about `batchBytes`. At equal positions, the earlier source comes first. */
export async function* mergeLines(
  sources: readonly SortedLines[],
  batchBytes: number,
): AsyncGenerator<Line[]> {
  const all = sources.map((source) => ({
    batches: Symbol.asyncIterator in source ? source[Symbol.asyncIterator]() : source[Symbol.iterator](),
    lines: [] as readonly Line[],
    at: 0,
  }));
  const refill = async (source: (typeof all)[number]): Promise<boolean> => {
    const next = await source.batches.next();
    source.lines = next.done === true ? [] : next.value;
    source.at = 0;
    return next.done !== true;
  };
  try {
    const open: typeof all = [];
    for (const source of all) if (await refill(source)) open.push(source);
    let batch: Line[] = [];
    let bytes = 0;
    while (open.length > 0) {
      let first = open[0]!;
      for (const other of open)
        if (other.lines[other.at]!.position < first.lines[first.at]!.position) first = other;
      const line = first.lines[first.at++]!;
      batch.push(line);
      bytes += line.bytes.length;
      if (bytes >= batchBytes) {
        yield batch;
        batch = [];
        bytes = 0;
      }
      if (first.at === first.lines.length && !(await refill(first))) open.splice(open.indexOf(first), 1);
    }
    if (batch.length > 0) yield batch;
  } finally {
    for (const { batches } of all) await batches.return?.();
  }
}
