/** Maps profiled functions to their TypeScript source positions, using the source maps next to the built files. */
import { existsSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, relative, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { CallFrame } from "./cpu-profile.js";

export class SourcePositions {
  /** Source paths are reported relative to this directory. */
  readonly #root: string;
  readonly #maps = new Map<string, SourceMap | undefined>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Returns the frame with its position in the source file, or unchanged if there is no source map. */
  inSource(frame: CallFrame): CallFrame {
    if (!frame.url.startsWith("file:")) return frame;
    const path = fileURLToPath(frame.url);
    const entry = this.#mapOf(path)?.findEntry(frame.lineNumber, frame.columnNumber);
    if (!entry || !("originalSource" in entry)) return frame;
    const url = pathToFileURL(resolve(dirname(path), entry.originalSource)).href;
    return { ...frame, url, lineNumber: entry.originalLine, columnNumber: entry.originalColumn };
  }

  /** Returns "file:line" in the source with a one-based line, or "" for a frame with no file. */
  of(frame: CallFrame): string {
    const { url, lineNumber } = this.inSource(frame);
    if (url === "") return "";
    return `${url.startsWith("file:") ? relative(this.#root, fileURLToPath(url)) : url}:${lineNumber + 1}`;
  }

  #mapOf(path: string): SourceMap | undefined {
    if (!this.#maps.has(path)) {
      const file = `${path}.map`;
      const map = existsSync(file) ? new SourceMap(JSON.parse(readFileSync(file, "utf8"))) : undefined;
      this.#maps.set(path, map);
    }
    return this.#maps.get(path);
  }
}
