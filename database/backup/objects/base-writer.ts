import { batchesOf } from "../../../core/batches.js";
import type { BackupStore } from "../store/backup-store.js";
import { encodeLine, encodeReferences, OBJECT_BYTES, type KeyedItem, type ObjectReference } from "./lines.js";
import { baseObjectName, LIST_SUFFIX, tokensIn, type Tokens } from "./names.js";
import type { Base } from "./point.js";

/** How many objects, or lists of the level below, one list names. */
const LIST_LENGTH = 8;

/** What a writer has stored so far, as JSON. It takes a few kilobytes for a terabyte. */
export interface BaseWriterState {
  /** What no list names yet: objects of items at index 0, lists of those at 1, and so on. Higher levels are older. */
  readonly levels: readonly (readonly ObjectReference[])[];
  readonly itemCount: number;
  readonly bytes: number;
}

/**
 * Writes a base as a tree. The leaves hold the items in order, and each list names its children with their SHA-256.
 *
 * Every object gets a random name, so any number of writers may continue from the same state. Whoever saves the next
 * state, together with the scan's cursor, decides which objects belong to the base. The rest are deleted with the base.
 *
 * Call one method at a time, and discard the writer after an error.
 */
export class BaseWriter {
  readonly #store: BackupStore;
  readonly #nameFor: (tokens: Tokens) => string;
  readonly #start: number;
  readonly #levels: ObjectReference[][];
  #itemCount: number;
  #bytes: number;
  #lines: { token: number; line: Buffer }[] = [];
  #bufferedBytes = 0;

  constructor(
    store: BackupStore,
    archiveId: string,
    start: number,
    newId: () => string,
    state?: BaseWriterState,
  ) {
    this.#store = store;
    this.#nameFor = (tokens) => baseObjectName(archiveId, start, tokens, newId());
    this.#start = start;
    this.#levels = state?.levels.map((level) => [...level]) ?? [];
    this.#itemCount = state?.itemCount ?? 0;
    this.#bytes = state?.bytes ?? 0;
  }

  /** Whether it is time to flush. There is still room for the rest of a page. */
  get isFull(): boolean {
    return this.#bufferedBytes >= OBJECT_BYTES / 2;
  }

  /** Items must be added in the order of their tokens, and then of their keys. */
  add({ token, key, item }: KeyedItem): void {
    const line = encodeLine({ second: this.#start, token, key, item });
    this.#lines.push({ token, line });
    this.#bufferedBytes += line.length;
  }

  /** Stores all items added so far, and returns the state from which another writer can continue. */
  async flush(signal: AbortSignal): Promise<BaseWriterState> {
    for (const lines of batchesOf(this.#lines, ({ line }) => line.length, OBJECT_BYTES)) {
      const name = this.#nameFor([lines[0]!.token, lines.at(-1)!.token]);
      let written = await this.#put(name, Buffer.concat(lines.map(({ line }) => line)), signal);
      for (let level = 0; (this.#levels[level] ??= []).push(written) === LIST_LENGTH; level++)
        written = await this.#putList(this.#levels[level]!.splice(0), signal);
    }
    this.#itemCount += this.#lines.length;
    this.#bytes += this.#bufferedBytes;
    this.#lines = [];
    this.#bufferedBytes = 0;
    return {
      levels: this.#levels.map((level) => [...level]),
      itemCount: this.#itemCount,
      bytes: this.#bytes,
    };
  }

  /** Stores the remaining items and the root of the tree. */
  async finish(signal: AbortSignal): Promise<Pick<Base, "list" | "itemCount" | "bytes">> {
    const { levels, itemCount, bytes } = await this.flush(signal);
    const { name } = await this.#putList(levels.toReversed().flat(), signal);
    return { list: name, itemCount, bytes };
  }

  #putList(objects: readonly ObjectReference[], signal: AbortSignal): Promise<ObjectReference> {
    const tokens = objects.flatMap(({ name }) => tokensIn(name));
    const name = this.#nameFor([tokens[0] ?? 0, tokens.at(-1) ?? 0]) + LIST_SUFFIX;
    return this.#put(name, encodeReferences(objects), signal);
  }

  async #put(name: string, content: Buffer, signal: AbortSignal): Promise<ObjectReference> {
    return { name, sha256: (await this.#store.put(name, content, signal)).sha256 };
  }
}
