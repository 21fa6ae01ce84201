/**
 * One machine in the cluster under test, with its own disk, clock and node process. The disk and clock survive restarts of
 * the process.
 */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Child } from "../../../cli/local-cluster/child.js";
import type { LocalNodes } from "../../support/local-nodes.js";
import type { LoopDisk } from "../../support/loop-disk.js";

/** Returns the file from which libfaketime reads the clock offset of node `i`. */
export function clockFile(directory: string, i: number): string {
  return join(directory, `clock-${i}`);
}

export class Host {
  readonly name: string;
  readonly disk: LoopDisk;
  readonly dataDirectory: string;
  readonly #nodes: LocalNodes;
  readonly #index: number;
  #child: Child | undefined;

  constructor(name: string, disk: LoopDisk, nodes: LocalNodes, index: number) {
    this.name = name;
    this.disk = disk;
    this.dataDirectory = nodes.dataDirectory(index);
    this.#nodes = nodes;
    this.#index = index;
    this.setClockOffset(0);
  }

  /** Starts the node. Throws if it is already running. */
  launch(): void {
    this.#child = this.#nodes.launch(this.#index);
  }

  /** Rejects with the reason if the node exits, or is not ready after `waitMs`. */
  untilReady(waitMs?: number): Promise<void> {
    return this.#nodes.untilReady(this.#index, waitMs);
  }

  get isRunning(): boolean {
    return this.#nodes.isRunning(this.#index);
  }

  get pid(): number {
    return this.#nodes.pid(this.#index);
  }

  /** Resolves when the node exits, with a description such as "exit code 0" or "signal SIGKILL". */
  get ended(): Promise<string> {
    return this.#child!.ended;
  }

  /** Like `ended`, but rejects if the node is still running after `waitMs`. */
  async endedWithin(waitMs: number): Promise<string> {
    const how = await Promise.race([this.ended, delay(waitMs, undefined, { ref: false })]);
    if (how === undefined) throw new Error(`${this.name} still runs after ${waitMs} ms`);
    return how;
  }

  signal(signal: NodeJS.Signals): void {
    if (!this.isRunning) throw new Error(`${this.name} is not running`);
    process.kill(this.pid, signal);
  }

  /** The kernel's process state code, such as "S" (sleeping) or "T" (stopped). */
  get processState(): string {
    const stat = readFileSync(`/proc/${this.pid}/stat`, "utf8");
    return stat.slice(stat.lastIndexOf(")") + 2, stat.lastIndexOf(")") + 3);
  }

  /** Offsets the host's clock from true time. Takes effect within about a second. */
  setClockOffset(seconds: number): void {
    writeFileSync(clockFile(this.#nodes.directory, this.#index), `${seconds < 0 ? "" : "+"}${seconds}s\n`);
  }

  /** Deletes all of the node's data, as if its disk had been replaced. */
  wipe(): void {
    rmSync(this.dataDirectory, { recursive: true, force: true });
  }
}
