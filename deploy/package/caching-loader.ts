/**
 * Loads the files of the bundle with V8's code cache, because compiling them takes a third of a node's start. Node.js
 * has such a cache only from version 22, and saves it only at a clean exit.
 */
import { accessSync, constants, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";

const HEAD = Buffer.from("(function (exports, require, module, __filename, __dirname) {");
const TAIL = Buffer.from("\n})");

/**
 * A cache file starts with a CRC-32 of the source and the compiled code. V8 itself checks only the source's length, and
 * would run damaged code. The checksum is padded, because V8 copies code that is not aligned.
 */
const CHECKSUM_BYTES = 8;

interface Unsaved {
  readonly path: string;
  readonly script: Script;
  readonly sourceChecksum: number;
}

export class CachingLoader {
  readonly #directory: string;
  readonly #modules = new Map<string, { exports: unknown }>();
  readonly #unsaved: Unsaved[] = [];

  /** `directory` holds the cache. Whoever can write to it can change the program, so it belongs beside the program. */
  constructor(directory: string) {
    this.#directory = directory;
  }

  /**
   * Runs a CommonJS file once and returns its exports. The file must be ASCII. The `.cjs` files that it requires by
   * relative paths are loaded in the same way.
   */
  load(file: string): unknown {
    const require = createRequire(file);
    // Node.js maps stack traces only for files that it has loaded itself.
    if (process.sourceMapsEnabled) return require(file);
    let module = this.#modules.get(file);
    if (module === undefined) {
      this.#modules.set(file, (module = { exports: {} }));
      const folder = dirname(file);
      const load = (id: string): unknown =>
        /^\..*\.cjs$/.test(id) ? this.load(join(folder, id)) : require(id);
      try {
        const run = this.#compile(file).runInThisContext() as (...parameters: unknown[]) => void;
        run.call(module.exports, module.exports, load, module, file, folder);
      } catch (error) {
        // The file may be missing only for now, as during an upgrade in place.
        this.#modules.delete(file);
        throw error;
      }
    }
    return module.exports;
  }

  /** Saves the code compiled so far for files that had no usable cache. Does nothing if the directory is not writable. */
  save(): void {
    for (const { path, script, sourceChecksum } of this.#unsaved.splice(0)) {
      ifPossible(() => {
        mkdirSync(this.#directory, { recursive: true, mode: 0o755 });
        accessSync(this.#directory, constants.W_OK);
        const code = script.createCachedData();
        const checksum = Buffer.alloc(CHECKSUM_BYTES);
        checksum.writeUInt32LE(crc32(code, sourceChecksum));
        const temporary = `${path}.${process.pid}`;
        try {
          writeFileSync(temporary, Buffer.concat([checksum, code]), { mode: 0o644 });
          renameSync(temporary, path);
        } finally {
          rmSync(temporary, { force: true });
        }
      });
    }
  }

  #compile(file: string): Script {
    const source = Buffer.concat([HEAD, readFileSync(file), TAIL]);
    const sourceChecksum = crc32(source);
    // V8 rejects code that was compiled by another version or with other flags, so each combination has its own file.
    const runtime = crc32([process.version, process.arch, ...process.execArgv].join(" ")).toString(16);
    const path = join(this.#directory, `${basename(file, ".cjs")}-${runtime}`);
    const cachedData = readCode(path, sourceChecksum);
    const script = new Script(source.toString("latin1"), { filename: file, cachedData });
    if (script.cachedDataRejected !== false) this.#unsaved.push({ path, script, sourceChecksum });
    return script;
  }
}

/** Returns undefined if the file is missing, damaged or made from another source. */
function readCode(path: string, sourceChecksum: number): Buffer | undefined {
  const saved = ifPossible(() => readFileSync(path));
  if (saved === undefined || saved.length <= CHECKSUM_BYTES) return undefined;
  const code = saved.subarray(CHECKSUM_BYTES);
  return saved.readUInt32LE() === crc32(code, sourceChecksum) ? code : undefined;
}

/** Returns undefined if a system call fails. The program works without its cache, as on a read-only disk. */
function ifPossible<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return undefined;
  }
}
