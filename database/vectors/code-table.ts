/**
 * The entries of one group: a hash table by row key, stored in pages that a search scans in order.
 *
 *     page    entries · free space · their codes, in reverse order
 *     entry   header · filter values · key
 *
 * Scans are memory-bound. Codes are stored separately, so that a filtered scan touches only those of matching entries.
 *
 * An entry is overwritten in place if its size stays the same, and otherwise appended. A page with too many removed entries is
 * emptied by appending the rest. So entries only move toward the end, and a scan that pauses between pages misses none (V4).
 */
import type { BestCandidates } from "./best-candidates.js";
import { KERNEL_STEP, PAGE_BYTES, type CodeMemory, type Page } from "./code-memory.js";
import type { Filter } from "./filter.js";
import type { Bounds, Quantizer } from "./quantizer.js";

// Byte offsets within an entry's header.
const SCALE = 0;
const NORM = 8;
/** The address of the next entry in the same bucket, or 0. */
const NEXT = 16;
const HASH = 20;
/** The stored size of the row, or 0 if the entry was removed. */
const ROW_BYTES = 24;
const KEY_BYTES = 28;
const SIZE = 30;
/** The offset of the code in the page. */
const CODE = 32;
const HEADER_BYTES = 34;

const DEAD_BYTES_MAX = PAGE_BYTES / 4;
const ENTRIES_PER_BUCKET_MAX = 2;

export interface Entry {
  readonly key: Uint8Array;
  readonly floats: Float32Array;
  readonly filterValues: Uint8Array;
  readonly rowBytes: number;
}

export interface CodeTableOptions {
  readonly memory: CodeMemory;
  readonly dimensions: number;
  readonly quantizer: Quantizer;
  /** Returns 32 bits. Clients choose the keys, so they must not be able to predict it. */
  readonly hashOf: (key: Uint8Array) => number;
}

export class CodeTable {
  /** In the order of their allocation. An iterator also visits pages that are added later. */
  readonly pages = new Set<Page>();
  count = 0;
  readonly #options: CodeTableOptions;
  readonly #memory: CodeMemory;
  readonly #codeBytes: number;
  #lastPage: Page | undefined;
  #buckets = new Uint32Array(16);

  constructor(options: CodeTableOptions) {
    this.#options = options;
    this.#memory = options.memory;
    this.#codeBytes = Math.ceil(options.dimensions / KERNEL_STEP) * KERNEL_STEP;
  }

  get bytes(): number {
    return this.pages.size * PAGE_BYTES + this.#buckets.byteLength;
  }

  /** The most that the next `set` or `delete` can allocate. */
  get growthBytesMax(): number {
    return PAGE_BYTES + (this.#isCrowded ? this.#buckets.byteLength : 0);
  }

  set({ key, floats, filterValues, rowBytes }: Entry): void {
    const hash = this.#options.hashOf(key);
    const size = HEADER_BYTES + filterValues.length + key.length;
    let address = this.#find(key, hash);
    if (address === 0 || this.#sizeOf(address) !== size) {
      if (address !== 0) this.#remove(address);
      if (this.#isCrowded) this.#doubleBuckets();
      address = this.#append(size);
      this.#write(address, HASH, hash);
      this.#link(address);
      this.count++;
    }
    const page = this.#memory.pageAt(address);
    const at = address - page.address;
    page.fields.setUint16(at + SIZE, size, true);
    page.fields.setUint16(at + KEY_BYTES, key.length, true);
    page.fields.setUint32(at + ROW_BYTES, rowBytes, true);
    page.bytes.set(filterValues, at + HEADER_BYTES);
    page.bytes.set(key, at + HEADER_BYTES + filterValues.length);
    const { scale, norm } = this.#options.quantizer.encode(floats, this.#codeOf(address));
    page.fields.setFloat64(at + SCALE, scale, true);
    page.fields.setFloat64(at + NORM, norm, true);
  }

  delete(key: Uint8Array): void {
    const address = this.#find(key, this.#options.hashOf(key));
    if (address !== 0) this.#remove(address);
  }

  /** Frees all pages. The table cannot be used afterwards. */
  free(): void {
    for (const page of this.pages) this.#memory.free(page);
    this.pages.clear();
  }

  /** Returns a function that adds the candidates of one page to `best`. */
  scanner(query: Float32Array, filter: Filter | undefined, best: BestCandidates): (page: Page) => void {
    const memory = this.#memory;
    let bounds: Bounds | undefined;
    return (page) => {
      if (bounds === undefined || memory.queryOwner !== bounds) {
        memory.queryOwner = bounds = this.#options.quantizer.prepare(query, memory.query);
        memory.query.fill(0, query.length, this.#codeBytes);
      }
      this.#scan(page, bounds, filter, best);
    };
  }

  /** Returns up to `count` random entries, with their centered vectors as reconstructed from the codes. */
  sample(count: number): Pick<Entry, "key" | "floats">[] {
    const addresses: number[] = [];
    for (let bucket = 0; bucket < this.#buckets.length && addresses.length < count; bucket++)
      for (let address = this.#buckets[bucket]!; address !== 0; address = this.#read(address, NEXT))
        addresses.push(address);
    return addresses.slice(0, count).map((address) => {
      const scale = this.#memory.pageAt(address).fields.getFloat64((address % PAGE_BYTES) + SCALE, true);
      return {
        key: this.#keyOf(address),
        floats: this.#options.quantizer.decode(this.#codeOf(address), scale),
      };
    });
  }

  #scan(
    { address, bytes, fields, end }: Page,
    bounds: Bounds,
    filter: Filter | undefined,
    best: BestCandidates,
  ): void {
    const { dot } = this.#memory;
    const codeBytes = this.#codeBytes;
    for (let at = 0, next = 0; at < end; at = next) {
      next = at + fields.getUint16(at + SIZE, true);
      const rowBytes = fields.getUint32(at + ROW_BYTES, true);
      if (rowBytes === 0 || filter?.(bytes, at + HEADER_BYTES) === false) continue;

      const sum = dot(address + fields.getUint16(at + CODE, true), codeBytes);
      const bound = bounds.of(sum, fields.getFloat64(at + SCALE, true), fields.getFloat64(at + NORM, true));
      if (bound < best.limit) {
        const key = bytes.toString("latin1", next - fields.getUint16(at + KEY_BYTES, true), next);
        best.add({ bound, rowBytes, key });
      }
    }
  }

  #find(key: Uint8Array, hash: number): number {
    let address = this.#buckets[hash % this.#buckets.length]!;
    while (address !== 0 && !(this.#read(address, HASH) === hash && this.#keyOf(address).equals(key)))
      address = this.#read(address, NEXT);
    return address;
  }

  #append(size: number): number {
    if (this.#lastPage === undefined || this.#lastPage.end + size + this.#codeBytes > this.#lastPage.codesAt)
      this.pages.add((this.#lastPage = this.#memory.allocate()));
    const page = this.#lastPage;
    page.codesAt -= this.#codeBytes;
    page.fields.setUint16(page.end + CODE, page.codesAt, true);
    page.end += size;
    return page.address + page.end - size;
  }

  #remove(address: number): void {
    const page = this.#memory.pageAt(address);
    this.#unlink(address);
    this.#write(address, ROW_BYTES, 0);
    this.count--;
    page.deadBytes += this.#sizeOf(address) + this.#codeBytes;
    if (page.deadBytes > DEAD_BYTES_MAX) this.#empty(page);
  }

  #empty(page: Page): void {
    if (page === this.#lastPage) this.#lastPage = undefined;
    for (const from of this.#entriesOf(page)) {
      const [at, size] = [from - page.address, this.#sizeOf(from)];
      const to = this.#append(size);
      this.#unlink(from);
      const target = this.#memory.pageAt(to);
      page.bytes.copy(target.bytes, to - target.address, at, at + size);
      target.fields.setUint16(to - target.address + CODE, target.codesAt, true);
      this.#codeOf(to).set(this.#codeOf(from));
      this.#link(to);
    }
    this.pages.delete(page);
    this.#memory.free(page);
  }

  get #isCrowded(): boolean {
    return this.count >= ENTRIES_PER_BUCKET_MAX * this.#buckets.length;
  }

  #doubleBuckets(): void {
    this.#buckets = new Uint32Array(2 * this.#buckets.length);
    for (const page of this.pages) for (const address of this.#entriesOf(page)) this.#link(address);
  }

  #link(address: number): void {
    const bucket = this.#read(address, HASH) % this.#buckets.length;
    this.#write(address, NEXT, this.#buckets[bucket]!);
    this.#buckets[bucket] = address;
  }

  #unlink(address: number): void {
    const bucket = this.#read(address, HASH) % this.#buckets.length;
    const next = this.#read(address, NEXT);
    let before = this.#buckets[bucket]!;
    if (before === address) this.#buckets[bucket] = next;
    else {
      while (this.#read(before, NEXT) !== address) before = this.#read(before, NEXT);
      this.#write(before, NEXT, next);
    }
  }

  /** Returns the addresses of the page's entries, without the removed ones. */
  #entriesOf(page: Page): number[] {
    const addresses: number[] = [];
    for (let address = page.address; address < page.address + page.end; address += this.#sizeOf(address))
      if (this.#read(address, ROW_BYTES) !== 0) addresses.push(address);
    return addresses;
  }

  #keyOf(address: number): Buffer {
    const { bytes, fields } = this.#memory.pageAt(address);
    const at = address % PAGE_BYTES;
    const end = at + this.#sizeOf(address);
    return bytes.subarray(end - fields.getUint16(at + KEY_BYTES, true), end);
  }

  #codeOf(address: number): Int8Array {
    const page = this.#memory.pageAt(address);
    const start = page.address + page.fields.getUint16(address - page.address + CODE, true);
    return new Int8Array(this.#memory.query.buffer, start, this.#options.dimensions);
  }

  #sizeOf(address: number): number {
    return this.#memory.pageAt(address).fields.getUint16((address % PAGE_BYTES) + SIZE, true);
  }

  #read(address: number, field: number): number {
    return this.#memory.pageAt(address).fields.getUint32((address % PAGE_BYTES) + field, true);
  }

  #write(address: number, field: number, value: number): void {
    this.#memory.pageAt(address).fields.setUint32((address % PAGE_BYTES) + field, value, true);
  }
}
