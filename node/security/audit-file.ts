/** Appends lines to `auditLogFile`. The file is opened for each write, so it can be rotated by renaming it. */
import { appendFile, open } from "node:fs/promises";
import { StartError } from "../../core/start-error.js";
import type { Logger } from "../logging.js";

const WAITING_LENGTH_MAX = 4 * 1024 * 1024;
const PRIVATE = { mode: 0o600 };

export class AuditFile {
  /** Number of lines that could not be written. Lines are dropped rather than making requests wait for the file. */
  linesLost = 0;
  readonly #path: string;
  readonly #logger: Logger;
  #waiting: string[] = [];
  #waitingLength = 0;
  #writing: Promise<void> | undefined;
  #isFailing = false;

  /** Creates the file if it does not exist. Rejects with StartError if it is not writable. */
  static async open(path: string, logger: Logger): Promise<AuditFile> {
    try {
      await appendFile(path, "", PRIVATE);
    } catch (cause) {
      throw new StartError("configuration", `cannot write auditLogFile: ${(cause as Error).message}`, {
        cause,
      });
    }
    return new AuditFile(path, logger);
  }

  private constructor(path: string, logger: Logger) {
    this.#path = path;
    this.#logger = logger;
  }

  write(line: string): void {
    if (this.#waitingLength > WAITING_LENGTH_MAX) return this.#lose(1, new Error("the disk is too slow"));
    this.#waiting.push(line);
    this.#waitingLength += line.length;
    this.#writing ??= this.#writeAll();
  }

  /** Resolves when no lines are pending. */
  async flush(): Promise<void> {
    await this.#writing;
  }

  async #writeAll(): Promise<void> {
    while (this.#waiting.length > 0) {
      const lines = this.#waiting;
      this.#waiting = [];
      this.#waitingLength = 0;
      try {
        await appendInOneWrite(this.#path, Buffer.from(lines.join("")));
        this.#isFailing = false;
      } catch (error) {
        this.#lose(lines.length, error);
      }
    }
    this.#writing = undefined;
  }

  #lose(lines: number, error: unknown): void {
    this.linesLost += lines;
    if (!this.#isFailing) this.#logger.error({ err: error, path: this.#path }, "audit log is losing lines");
    this.#isFailing = true;
  }
}

/** The nodes of a machine share the file. `appendFile` writes in pieces, so their lines could end up inside each other. */
async function appendInOneWrite(path: string, bytes: Buffer): Promise<void> {
  const file = await open(path, "a", PRIVATE.mode);
  try {
    const { bytesWritten } = await file.write(bytes);
    if (bytesWritten < bytes.length)
      throw new Error(`only ${bytesWritten} of ${bytes.length} bytes were written`);
  } finally {
    await file.close();
  }
}
