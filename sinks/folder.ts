import { open, rename } from "node:fs/promises";
import { dirname, join } from "node:path";
import { StartError } from "../core/start-error.js";
import type { ObjectStore } from "./json-lines.js";

/** Creates a directory and any missing parents. */
type MakeDirectories = (path: string) => Promise<unknown>;

/** Stores objects as files. Each is written under a temporary name and then renamed, so it appears atomically. */
export class Folder implements ObjectStore {
  readonly #path: string;
  readonly #makeDirectories: MakeDirectories;

  /** Creates the folder if needed. Rejects with StartError if that fails. */
  static async open(path: string, makeDirectories: MakeDirectories): Promise<Folder> {
    try {
      await makeDirectories(path);
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      throw new StartError("directory-unwritable", `cannot create the folder ${path} (${code})`, { cause });
    }
    return new Folder(path, makeDirectories);
  }

  private constructor(path: string, makeDirectories: MakeDirectories) {
    this.#path = path;
    this.#makeDirectories = makeDirectories;
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.#path, name);
    await this.#makeDirectories(dirname(path));
    const file = await open(`${path}.part`, "w", 0o600);
    try {
      await file.writeFile(bytes);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(`${path}.part`, path);
    const directory = await open(dirname(path), "r");
    try {
      await directory.sync();
    } finally {
      await directory.close();
    }
  }
}
