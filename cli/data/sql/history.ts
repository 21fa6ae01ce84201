/** The statements of earlier `covey sql` sessions. They may contain data, so only their owner can read the file. */
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";

export const HISTORY_LENGTH = 1_000;

export class History {
  /** Newest first. */
  readonly entries: string[] = [];
  #path: string | undefined;
  readonly #note;

  /** `note` is told once if the file cannot be used. The history then lasts only for this session. */
  constructor(isSaved: boolean, note: (line: string) => void) {
    this.#note = note;
    const folder = process.env["XDG_STATE_HOME"] || join(homedir(), ".local", "state");
    this.#path = isSaved ? join(folder, "covey", "sql-history") : undefined;
    this.#useFile((path) => {
      if (!existsSync(path)) return;
      const lines = readFileSync(path, "utf8").split("\n").filter(Boolean);
      const kept = lines.slice(-HISTORY_LENGTH);
      if (lines.length > 2 * HISTORY_LENGTH) writeFileSync(path, `${kept.join("\n")}\n`);
      this.entries.push(...kept.reverse());
    });
  }

  add(line: string): void {
    if (line === this.entries[0]) return;
    this.entries.unshift(line);
    this.entries.splice(HISTORY_LENGTH);
    this.#useFile((path) => {
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      appendFileSync(path, `${line}\n`, { mode: 0o600 });
    });
  }

  #useFile(use: (path: string) => void): void {
    try {
      if (this.#path) use(this.#path);
    } catch (error) {
      this.#note(`warning: the history is not saved: ${(error as Error).message}`);
      this.#path = undefined;
    }
  }
}
