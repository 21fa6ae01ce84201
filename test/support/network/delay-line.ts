/**
 * Delays one host's packets by rerouting its link through a program that forwards them late. The kernel's `netem` could
 * do this, but many machines do not have it.
 */
import { execFileSync, spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { TemporaryDirectory } from "../guard.js";

const START_TIMEOUT_MS = 60_000;
const POLL_MS = 20;

/** The delay added in each direction. */
export interface Delay {
  readonly ms: number;
  /** Maximum random deviation from `ms`. Packets stay in order. */
  readonly jitterMs?: number;
}

export class DelayLine {
  readonly #namespace: string;
  readonly #number: number;
  readonly #directory = new TemporaryDirectory("covey-delay-");
  /**
   * The `vde_switch` and `wirefilter` processes. Both exit when their stdin closes, so they cannot outlive this
   * process.
   */
  readonly #programs: ChildProcessWithoutNullStreams[] = [];

  /** Inserts a delay line between the switch in `namespace` and the host at `port<number>`. */
  static async insert(namespace: string, number: number, delay: Delay): Promise<DelayLine> {
    const line = new DelayLine(namespace, number);
    try {
      await line.#start(delay);
      return line;
    } catch (error) {
      await line.remove();
      throw error;
    }
  }

  private constructor(namespace: string, number: number) {
    this.#namespace = namespace;
    this.#number = number;
  }

  set(delay: Delay): void {
    this.#programs[1]!.stdin.write(`delay ${formatDelay(delay)}\n`);
  }

  /** Removes the delay line and reconnects the host directly to the switch. */
  async remove(): Promise<void> {
    const number = this.#number;
    this.#ip("link", "set", `port${number}`, "master", "switch");
    const ended = this.#programs.map((program) => new Promise((resolve) => program.once("close", resolve)));
    for (const { stdin } of this.#programs.reverse()) stdin.end();
    await Promise.all(ended);
    for (const device of [`near${number}`, `far${number}`, `line${number}`])
      this.#ip("link", "delete", device);
    await this.#directory.remove();
  }

  /** Sets up the path host - line - near - vde_switch - wirefilter - far - switch. */
  async #start(delay: Delay): Promise<void> {
    const [near, far, line] = [`near${this.#number}`, `far${this.#number}`, `line${this.#number}`];
    this.#ip("link", "add", line, "type", "bridge");
    this.#ip("link", "set", line, "up");
    for (const [device, bridge] of [
      [near, line],
      [far, "switch"],
    ] as const) {
      this.#ip("tuntap", "add", "dev", device, "mode", "tap");
      this.#ip("link", "set", device, "master", bridge, "up");
    }
    const socket = join(this.#directory.path, "switch");
    this.#run("vde_switch", "--hub", "--tap", near, "--sock", socket);
    await until("vde_switch listens", () => existsSync(join(socket, "ctl")));
    const filter = this.#run("wirefilter", "-v", `${socket}:tap://${far}`, "-d", formatDelay(delay));
    let said = "";
    filter.stderr.on("data", (text: Buffer) => (said += text.toString()));
    await until("wirefilter starts", () => {
      if (filter.exitCode !== null) throw new Error(`wirefilter ended: ${said}`);
      return said.includes("starting");
    });
    this.#ip("link", "set", `port${this.#number}`, "master", line);
  }

  #run(program: string, ...args: string[]): ChildProcessWithoutNullStreams {
    const child = spawn("ip", ["netns", "exec", this.#namespace, program, ...args], { detached: true });
    child.stdin.on("error", () => undefined);
    child.stdout.resume();
    child.stderr.resume();
    this.#programs.push(child);
    return child;
  }

  #ip(...args: string[]): void {
    execFileSync("ip", ["-n", this.#namespace, ...args], { stdio: ["ignore", "ignore", "pipe"] });
  }
}

function formatDelay({ ms, jitterMs = 0 }: Delay): string {
  return `${ms}+${jitterMs}`;
}

async function until(what: string, isSo: () => boolean): Promise<void> {
  const deadlineMs = performance.now() + START_TIMEOUT_MS;
  while (!isSo()) {
    if (performance.now() > deadlineMs) throw new Error(`not so after ${START_TIMEOUT_MS} ms: ${what}`);
    await sleep(POLL_MS);
  }
}
