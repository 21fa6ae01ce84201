/** The file of the lines that an import did not write. It is created with the first such line. */
import { isUtf8 } from "node:buffer";
import {
  closeSync,
  fstatSync,
  fsyncSync,
  lstatSync,
  openSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import type { InputRecord } from "../../../core/record-splitter.js";
import { CommandError } from "../../command-context.js";
import { withFile } from "./job.js";

export class Rejects {
  readonly path: string;
  #bytes: number;
  #descriptor: number | undefined;

  /** Keeps the first `bytes` of the file. A resumed import rejects the lines after those again. Throws CommandError. */
  constructor(path: string, bytes: number) {
    this.path = path;
    this.#bytes = bytes;
    withFile(`write ${path}`, () => {
      const stats = statSync(path, { throwIfNoEntry: false });
      // It may be a device, such as /dev/null.
      if (stats !== undefined && !stats.isFile()) return;
      if ((stats?.size ?? 0) < bytes)
        throw new CommandError(
          `${path} has lost rejected lines of the earlier run; pass --restart to start over`,
        );
      if (stats === undefined) return;
      // A link stays. It may be /dev/stdout.
      if (bytes === 0 && lstatSync(path).isFile()) rmSync(path);
      else truncateSync(path, bytes);
    });
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** `file` is for an import of several files. Throws CommandError. */
  add({ line, lastLine, bytes }: InputRecord, reason: string, file: string | undefined): void {
    const original = bytes && Buffer.from(bytes);
    const content =
      original &&
      (isUtf8(original) ? { text: original.toString() } : { base64: original.toString("base64") });
    const entry = Buffer.from(
      `${JSON.stringify({ file, line, ...(lastLine > line && { lastLine }), reason, ...content })}\n`,
    );
    withFile(`write ${this.path}`, () =>
      writeFileSync((this.#descriptor ??= openSync(this.path, "a")), entry),
    );
    this.#bytes += entry.length;
  }

  /** Puts the lines so far on disk, and closes the file until the next one. */
  flush(): void {
    const descriptor = this.#descriptor;
    if (descriptor === undefined) return;
    this.#descriptor = undefined;
    withFile(`write ${this.path}`, () => {
      if (fstatSync(descriptor).isFile()) fsyncSync(descriptor);
      closeSync(descriptor);
    });
  }
}
