/** Cleans up after this process, no matter how it exits. A detached shell waits for the exit and then runs a script. */
import { spawn, type ChildProcess } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export class Guard {
  readonly #process: ChildProcess;
  readonly #ended: Promise<void>;

  /** `args` are available to the script as $1, $2 and so on. */
  constructor(script: string, ...args: readonly string[]) {
    this.#process = spawn("sh", ["-c", `cat > /dev/null\n${script}`, "guard", ...args], {
      detached: true,
      stdio: ["pipe", "ignore", "inherit"],
    });
    this.#process.stdin!.on("error", () => undefined);
    // The guard must not keep this process alive.
    this.#process.unref();
    this.#ended = new Promise((resolve) => this.#process.once("exit", () => resolve()));
  }

  /** Runs the script now and resolves when it finishes. */
  async run(): Promise<void> {
    this.#process.ref();
    this.#process.stdin!.end();
    await this.#ended;
  }
}

/** Shell script that deletes a directory. It retries, because a process that is still exiting may create more files. */
const REMOVE = `for try in 1 2 3 4 5; do rm -rf "$1" && break; sleep 1; done`;

/** A temporary directory that is deleted by `remove` or when this process exits. */
export class TemporaryDirectory {
  readonly path: string;
  readonly #guard: Guard;

  constructor(prefix: string, parent = tmpdir()) {
    this.path = mkdtempSync(join(parent, prefix));
    this.#guard = new Guard(REMOVE, this.path);
  }

  remove(): Promise<void> {
    return this.#guard.run();
  }
}
