/**
 * One machine in the cluster under test, with its own network address, disk, clock and node process. The disk and clock
 * survive restarts of the process.
 */
import { spawn, type ChildProcess } from "node:child_process";
import { closeSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { MALLOC_ENVIRONMENT } from "../../../node/malloc-environment.js";
import { V8_FLAGS } from "../../../node/v8-flags.js";
import { MAIN } from "../../support/local-nodes.js";
import { LoopDisk } from "../../support/loop-disk.js";
import type { Network } from "../../support/network/network.js";

/** The disk image is sparse, so only written data takes up space. */
const DISK_BYTES = 2048 * 1024 * 1024;
/** Maximum delay before a clock jump takes effect. libfaketime caches the clock file for this long. */
const CLOCK_CACHE_SECONDS = 1;

export interface HostOptions {
  readonly name: string;
  readonly network: Network;
  /** Directory for logs and fault control files. */
  readonly directory: string;
  /** The bundled program to run. Defaults to this repository's. */
  readonly build?: string;
  /** Environment variables for the node, in addition to those for its disk and clock. */
  readonly environment: Readonly<Record<string, string>>;
}

export class Host {
  readonly name: string;
  readonly disk = new LoopDisk({ bytes: DISK_BYTES });
  readonly logFile: string;
  readonly #options: HostOptions;
  readonly #clockFile: string;
  #process: ChildProcess | undefined;
  #ended: Promise<string> = Promise.resolve("never started");

  constructor(options: HostOptions) {
    this.#options = options;
    this.name = options.name;
    this.logFile = join(options.directory, `${this.name}.log`);
    this.#clockFile = join(options.directory, `${this.name}.clock`);
    this.setClockOffset(0);
    writeFileSync(this.logFile, "");
  }

  /** Starts the node. Throws if it is already running. */
  launch(): void {
    if (this.isRunning) throw new Error(`${this.name} is running`);
    const { network, environment, build } = this.#options;
    const variables = {
      ...MALLOC_ENVIRONMENT,
      ...environment,
      FAKETIME_TIMESTAMP_FILE: this.#clockFile,
      FAKETIME_CACHE_DURATION: String(CLOCK_CACHE_SECONDS),
      FAKETIME_DONT_FAKE_MONOTONIC: "1",
      COVEY_DATA: this.#dataDirectory,
    };
    const [program, ...args] = [
      ...[...network.command(this.name), "env"],
      ...Object.entries(variables).map(([name, value]) => `${name}=${value}`),
      ...[process.execPath, ...V8_FLAGS, build ?? MAIN, "start", "--stop-with-parent"],
    ];
    const log = openSync(this.logFile, "a");
    const child = spawn(program!, args, { detached: true, stdio: ["pipe", log, log] });
    closeSync(log);
    child.stdin!.on("error", () => undefined);
    this.#process = child;
    this.#ended = new Promise((resolve) => {
      child.once("exit", (code, signal) => {
        this.#process = undefined;
        resolve(signal === null ? `exit code ${code}` : `signal ${signal}`);
      });
    });
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  get pid(): number {
    return this.#process!.pid!;
  }

  /** Resolves when the node exits, with a description such as "exit code 0" or "signal SIGKILL". */
  get ended(): Promise<string> {
    return this.#ended;
  }

  /** Like `ended`, but rejects if the node is still running after `waitMs`. */
  async endedWithin(waitMs: number): Promise<string> {
    const how = await Promise.race([this.#ended, delay(waitMs, undefined, { ref: false })]);
    if (how === undefined) throw new Error(`${this.name} still runs after ${waitMs} ms`);
    return how;
  }

  signal(signal: NodeJS.Signals): void {
    if (this.#process === undefined) throw new Error(`${this.name} is not running`);
    this.#process.kill(signal);
  }

  /** The kernel's process state code, such as "S" (sleeping) or "T" (stopped). */
  get processState(): string {
    const stat = readFileSync(`/proc/${this.pid}/stat`, "utf8");
    return stat.slice(stat.lastIndexOf(")") + 2, stat.lastIndexOf(")") + 3);
  }

  /** Offsets the host's clock from true time. Takes effect within about a second. */
  setClockOffset(seconds: number): void {
    writeFileSync(this.#clockFile, `${seconds < 0 ? "" : "+"}${seconds}s\n`);
  }

  /** Deletes all of the node's data, as if its disk had been replaced. */
  wipe(): void {
    rmSync(this.#dataDirectory, { recursive: true, force: true });
  }

  get log(): string {
    return readFileSync(this.logFile, "utf8");
  }

  async remove(): Promise<void> {
    if (this.isRunning) {
      this.signal("SIGKILL");
      await this.#ended;
    }
    await this.disk.remove();
  }

  get #dataDirectory(): string {
    return join(this.disk.path, "data");
  }
}
