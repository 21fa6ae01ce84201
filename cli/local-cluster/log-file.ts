/** The log file of one node. The process writes to it directly, so a suspended or dead launcher never blocks a node. */
import { closeSync, fstatSync, mkdirSync, openSync, readSync } from "node:fs";
import { dirname } from "node:path";
import { StartError } from "../../core/start-error.js";

/** How much of the end of the log is searched for the cause of a failure. */
const TAIL_BYTES = 64 * 1024;
const CHUNK_BYTES = 64 * 1024;

/** Matches the line that Node.js prints for an uncaught or fatal error. */
const UNCAUGHT = /^(\w*Error\b|FATAL ERROR)/;

export class LogFile {
  readonly path: string;
  /** File descriptor for the process's output. */
  readonly descriptor: number;
  /** Offset at which this run's output starts. */
  readonly #startBytes: number;
  #readBytes: number;
  #partial = "";

  /** Opens for appending. Throws StartError. */
  constructor(path: string) {
    this.path = path;
    try {
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      this.descriptor = openSync(path, "a+", 0o600);
    } catch (cause) {
      throw new StartError("directory-unwritable", `${path} cannot be written: ${(cause as Error).message}`, {
        cause,
      });
    }
    this.#startBytes = fstatSync(this.descriptor).size;
    this.#readBytes = this.#startBytes;
  }

  /** Returns the complete lines written since the last call. */
  newLines(): string[] {
    const lines: string[] = [];
    for (;;) {
      const text = this.#read(this.#readBytes, CHUNK_BYTES);
      if (text.length === 0) return lines;
      this.#readBytes += text.length;
      const parts = (this.#partial + text.toString()).split("\n");
      this.#partial = parts.pop()!;
      lines.push(...parts);
    }
  }

  /** Returns the line from this run that best explains why the process exited, or "" if there is none. */
  reason(): string {
    const size = fstatSync(this.descriptor).size;
    const from = Math.max(this.#startBytes, size - TAIL_BYTES);
    const lines = this.#read(from, TAIL_BYTES)
      .toString()
      .split("\n")
      .map((line) => line.trim())
      .filter((line) => line !== "");
    const startError = lines.findLast((line) => line.startsWith("covey: "));
    if (startError !== undefined) return startError.slice("covey: ".length);
    const logged = lines.map(errorOf).findLast((error) => error !== undefined);
    const printed = lines.filter((line) => !line.startsWith("{"));
    return logged ?? printed.findLast((line) => UNCAUGHT.test(line)) ?? printed.at(-1) ?? "";
  }

  close(): void {
    closeSync(this.descriptor);
  }

  #read(position: number, bytes: number): Buffer {
    const buffer = Buffer.alloc(bytes);
    return buffer.subarray(0, readSync(this.descriptor, buffer, 0, bytes, position));
  }
}

/** Returns the message of a JSON log line if it reports an error. */
function errorOf(line: string): string | undefined {
  if (!line.startsWith("{")) return undefined;
  try {
    const { level, msg, err } = JSON.parse(line) as {
      level?: string;
      msg?: string;
      err?: { message?: string };
    };
    if (level !== "error" && level !== "fatal") return undefined;
    return err?.message === undefined ? msg : `${msg}: ${err.message}`;
  } catch {
    return undefined; // Ignore a line that was truncated when the process exited.
  }
}
