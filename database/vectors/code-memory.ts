/** The WebAssembly memory that holds a node's codes, cut into pages, and the kernel that reads them (V9). */
import { KERNEL } from "./kernel.js";

/** A page has room for the largest entry: 4,096 dimensions, the longest key and 18 filter values of 1 KiB. */
export const PAGE_BYTES = 32 * 1024;
const WASM_PAGE_BYTES = 64 * 1024;
/** The kernel reads codes in steps of this many bytes. */
export const KERNEL_STEP = 16;

type Kernel = (codeAddress: number, length: number) => number;

/** TypeScript declares WebAssembly only for browsers. */
declare const WebAssembly: {
  Memory: new (pages: { initial: number }) => { buffer: ArrayBuffer };
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { exports: { dot: Kernel } };
};

export class Page {
  readonly address: number;
  readonly bytes: Buffer;
  readonly fields: DataView;
  /** The end of the last entry. */
  end = 0;
  /** The start of the last code. */
  codesAt = PAGE_BYTES;
  /** The bytes of removed entries and their codes. */
  deadBytes = 0;

  constructor(memory: ArrayBuffer, address: number) {
    this.address = address;
    this.bytes = Buffer.from(memory, address, PAGE_BYTES);
    this.fields = new DataView(memory, address, PAGE_BYTES);
  }
}

export class CodeMemory {
  /** Multiplies a code with `query`. */
  readonly dot: Kernel;
  /** The rounded query. It occupies the first page, so no entry has the address 0. */
  readonly query: Int16Array;
  /** The scan that last wrote `query`. Scans take turns, so each must check this before it goes on. */
  queryOwner: object | undefined;
  readonly #memory: ArrayBuffer;
  readonly #pages: Page[];
  readonly #free: Page[] = [];

  /**
   * Reserves address space for `bytes`, at most 4 GiB. The operating system provides a page when it is first written. Throws if
   * it refuses the reservation, or if the processor lacks SIMD instructions.
   */
  constructor(bytes: number) {
    const memory = new WebAssembly.Memory({ initial: Math.ceil(bytes / WASM_PAGE_BYTES) });
    const module = new WebAssembly.Module(Buffer.from(KERNEL, "base64"));
    this.dot = new WebAssembly.Instance(module, { covey: { memory } }).exports.dot;
    this.#memory = memory.buffer;
    this.query = new Int16Array(this.#memory, 0, PAGE_BYTES / 2);
    this.#pages = [new Page(this.#memory, 0)];
  }

  /** Returns an empty page. The caller must enforce the memory limit. */
  allocate(): Page {
    if (this.#free.length > 0) return this.#free.pop()!;
    const page = new Page(this.#memory, this.#pages.length * PAGE_BYTES);
    this.#pages.push(page);
    return page;
  }

  free(page: Page): void {
    page.end = page.deadBytes = 0;
    page.codesAt = PAGE_BYTES;
    this.#free.push(page);
  }

  pageAt(address: number): Page {
    return this.#pages[Math.floor(address / PAGE_BYTES)]!;
  }
}
