/** Writes an archive from a history of changes, and computes by brute force what a reader must return. */
import { kernelRandomBytes } from "../../../core/crypto/kernel-random.js";
import { compareBytes } from "../../../core/bytes.js";
import { BaseWriter, type BaseWriterState } from "../../../database/backup/objects/base-writer.js";
import type { ItemChange } from "../../../database/backup/objects/lines.js";
import type { Base, Point } from "../../../database/backup/objects/point.js";
import type { ReadOptions } from "../../../database/backup/objects/read-point.js";
import { SegmentWriter } from "../../../database/backup/objects/segment-writer.js";
import { ArchiveKeys } from "../../../database/backup/store/archive-keys.js";
import { SealedFolder } from "../../../database/backup/store/sealed-folder.js";
import { INLINE_COMPRESSION, MemoryObjectStore } from "../../support/memory-objects.js";
import { MemoryScratch } from "../../support/memory-scratch.js";

export const { signal } = new AbortController();
const ARCHIVE_ID = "archive";

/** In the reader's order. Some share a token, and some keys are prefixes of others. */
export const KEYS = [0, 1, 0x0fffffff, 0x10000000, 0xffffffff]
  .flatMap((token) => [[], [0], [0, 255], [10], [171]].map((key) => ({ token, key: Uint8Array.from(key) })))
  .sort((a, b) => a.token - b.token || compareBytes(a.key, b.key));

/** A put, or a deletion if there is no value. `key` is an index into KEYS. */
export interface Write {
  readonly second: number;
  readonly key: number;
  readonly value: string | undefined;
}

export const textOf = (item: Uint8Array | undefined): string | undefined =>
  item && Buffer.from(item).toString();

export class TestArchive {
  readonly scratch = new MemoryScratch();
  readonly options: ReadOptions = { scratch: this.scratch, clock: { atTurnEnd: queueMicrotask }, signal };
  readonly bucket = new MemoryObjectStore();
  readonly store: SealedFolder;
  logEnd = 0;
  readonly #writes: readonly Write[];
  #idCount = 0;

  constructor(writes: readonly Write[]) {
    this.#writes = writes.toSorted((a, b) => a.second - b.second);
    const keys = ArchiveKeys.generate("cluster", kernelRandomBytes);
    this.store = new SealedFolder({
      bucket: this.bucket.bucket("backups"),
      clusterId: "cluster",
      compression: INLINE_COMPRESSION,
      isReadOnly: false,
      keys: () => keys,
      confirm: () => Promise.resolve(),
    });
  }

  /** Ids do not sort in the order of their creation. */
  readonly newId = (): string => String((++this.#idCount * 7919) % 10_007);

  names(): string[] {
    return [...this.bucket.objectsIn("backups").keys()].map((name) => name.slice("cluster/".length));
  }

  damage(name: string, how: "delete" | "flip" | "swap", choice = 0): void {
    const objects = this.bucket.objectsIn("backups");
    const path = `cluster/${name}`;
    const bytes = objects.get(path)!;
    const others = [...objects].filter(([other]) => other !== path);
    if (how === "flip") bytes[choice % bytes.length]! ^= 1 << (choice % 8);
    else if (how === "swap" && others.length > 0) objects.set(path, others[choice % others.length]![1]);
    else objects.delete(path);
  }

  /** Returns every key's item after all writes before `second`. */
  itemsAt(second: number): (string | undefined)[] {
    return KEYS.map((_, key) =>
      textOf(itemOf(this.#writes.findLast((one) => one.key === key && one.second < second))),
    );
  }

  /** Scans each key at the second that `secondOf` returns. A new writer takes over after every `itemsPerObject` items. */
  async writeBase(
    span: Pick<Base, "start" | "end" | "validFrom" | "logFrom">,
    secondOf: (key: number) => number = () => span.start,
    itemsPerObject = 1,
  ): Promise<Base> {
    const writerAt = (state?: BaseWriterState) =>
      new BaseWriter(this.store, ARCHIVE_ID, span.start, this.newId, state);
    let writer = writerAt();
    let count = 0;
    for (const [index, key] of KEYS.entries()) {
      const item = this.itemsAt(secondOf(index))[index];
      if (item === undefined) continue;
      writer.add({ ...key, item: Buffer.from(item) });
      if (++count % itemsPerObject === 0)
        writer = writerAt(JSON.parse(JSON.stringify(await writer.flush(signal))) as BaseWriterState);
    }
    return { ...span, ...(await writer.finish(signal)) };
  }

  /**
   * Runs a round, which writes a segment if there are changes since the last one. It also reads one second too many, as
   * a round does that lowers its end. A round that loses leaves its segment, but does not move the log's end.
   */
  async round(
    to: number,
    { loses = false, spillEvery = Infinity, oldItemsUntil = Infinity } = {},
  ): Promise<void> {
    const writes = this.#writes.filter(({ second }) => second >= this.logEnd && second <= to);
    if (!writes.some(({ second }) => second < to)) return;
    const writer = new SegmentWriter(this.store, ARCHIVE_ID, this.logEnd, this.newId);
    // Only the changes of one item arrive in order.
    for (const [i, write] of writes.toSorted((a, b) => b.key - a.key).entries()) {
      writer.add(this.#changeOf(write, write.second < oldItemsUntil));
      if ((i + 1) % spillEvery === 0) await writer.spill(signal);
    }
    await writer.finish(to, signal);
    if (!loses) this.logEnd = to;
  }

  pointAt(base: Base, second: number): Point {
    return { archiveId: ARCHIVE_ID, base, second, logEnd: this.logEnd };
  }

  #changeOf(write: Write, hasOld: boolean): ItemChange {
    const previous = this.#writes
      .slice(0, this.#writes.indexOf(write))
      .findLast(({ key }) => key === write.key);
    const old = hasOld ? { item: itemOf(previous) } : undefined;
    return { ...KEYS[write.key]!, second: write.second, item: itemOf(write), old };
  }
}

function itemOf(write: Write | undefined): Buffer | undefined {
  if (write?.value === undefined) return undefined;
  return Buffer.from(JSON.stringify({ id: { N: String(write.key) }, value: { S: write.value } }));
}

export async function collect<T>(source: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const element of source) all.push(element);
  return all;
}
