/** Maps profiled functions to their TypeScript source positions, using the source maps next to the built files. */
import { existsSync, readFileSync } from "node:fs";
import { SourceMap } from "node:module";
import { dirname, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { CallFrame } from "./cpu-profile.js";

export class SourcePositions {
  /** Source paths are reported relative to this directory. */
  readonly #root: string;
  readonly #maps = new Map<string, SourceMap | undefined>();

  constructor(root: string) {
    this.#root = root;
  }

  /**
   * Returns "file:line" with a one-based line. Falls back to the built file if there is no source map, and returns ""
   * for a frame with no file.
   */
  of({ url, lineNumber, columnNumber }: CallFrame): string {
    if (!url.startsWith("file:")) return url === "" ? "" : `${url}:${lineNumber + 1}`;
    const path = fileURLToPath(url);
    const entry = this.#mapOf(path)?.findEntry(lineNumber, columnNumber);
    if (entry && "originalSource" in entry) {
      const source = resolve(dirname(path), entry.originalSource);
      return `${relative(this.#root, source)}:${entry.originalLine + 1}`;
    }
    return `${relative(this.#root, path)}:${lineNumber + 1}`;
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
