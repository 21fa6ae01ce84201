import { batchesOf } from "../../../core/batches.js";
import type { BackupStore } from "../store/backup-store.js";
import {
  encodeLine,
  encodeReferences,
  OBJECT_BYTES,
  type ItemChange,
  type ObjectReference,
} from "./lines.js";
import { LIST_SUFFIX, partName, segmentName } from "./names.js";

/**
 * Writes the changes of one archive in one round. What does not fit in one object goes to parts with random names. The
 * segment itself is written last and lists them, so a segment that exists is complete.
 *
 * Call one method at a time, and discard the writer after an error.
 */
export class SegmentWriter {
  readonly #store: BackupStore;
  readonly #archiveId: string;
  readonly #from: number;
  readonly #newId: () => string;
  readonly #parts: ObjectReference[] = [];
  #lines: Buffer[] = [];
  #bufferedBytes = 0;
  #bytes = 0;

  /** `from` is the end of the archive's last segment (B14). */
  constructor(store: BackupStore, archiveId: string, from: number, newId: () => string) {
    this.#store = store;
    this.#archiveId = archiveId;
    this.#from = from;
    this.#newId = newId;
  }

  /** The memory that `spill` would free. */
  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  /** The changes of one item must be added in the order in which they happened. */
  add(change: ItemChange): void {
    const line = encodeLine(change);
    this.#lines.push(line);
    this.#bufferedBytes += line.length;
    this.#bytes += line.length;
  }

  /** Stores the buffered changes as parts. */
  async spill(signal: AbortSignal): Promise<void> {
    const batches = batchesOf(this.#lines, (line) => line.length, OBJECT_BYTES);
    this.#lines = [];
    this.#bufferedBytes = 0;
    for (const lines of batches) {
      const name = partName(this.#archiveId, this.#from, this.#newId());
      const { sha256 } = await this.#store.put(name, Buffer.concat(lines), signal);
      this.#parts.push({ name, sha256 });
    }
  }

  /**
   * Stores the segment, and returns its size before compression. Readers ignore changes that were added for the second
   * `to` or later.
   */
  async finish(to: number, signal: AbortSignal): Promise<{ bytes: number }> {
    if (this.#bufferedBytes > OBJECT_BYTES) await this.spill(signal);
    const content = Buffer.concat([encodeReferences(this.#parts), ...this.#lines]);
    const name = segmentName(this.#archiveId, this.#from, to) + (this.#parts.length > 0 ? LIST_SUFFIX : "");
    await this.#store.put(name, content, signal);
    return { bytes: this.#bytes };
  }
}
