/** Runs command lines with the bundled `covey` in a shell, in a temporary directory. */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { MAIN } from "../../support/local-nodes.js";
import type { Gate } from "./gate.js";

/** Samples the memory, because on Linux the kernel's peak includes that of the parent process. */
const RECORD_PEAK = `
  let peak = 0;
  const sample = () => (peak = Math.max(peak, process.memoryUsage.rss()));
  setInterval(sample, 20).unref();
  process.on("exit", () => require("node:fs").writeFileSync("bin/peak", String(sample())));`;

export interface Run {
  readonly stdout: string;
  readonly stderr: string;
  /** Null if a signal has killed it. */
  readonly status: number | null;
}

export interface Running {
  readonly ended: Promise<Run>;
  readonly stdout: () => string;
  readonly stderr: () => string;
  readonly kill: (signal: NodeJS.Signals) => Promise<Run>;
}

export class Shell {
  readonly #directory = mkdtempSync(join(tmpdir(), "covey-shell-"));
  readonly #endpoint: string;

  constructor(endpoint: string) {
    this.#endpoint = endpoint;
    mkdirSync(this.path("bin"));
    writeFileSync(this.path("bin/peak.cjs"), RECORD_PEAK);
    const script = `#!/bin/sh\nexec "${process.execPath}" --require ./bin/peak.cjs "${MAIN}" "$@"\n`;
    writeFileSync(this.path("bin/covey"), script, { mode: 0o755 });
  }

  path(file: string): string {
    return join(this.#directory, file);
  }

  read(file: string): string {
    return readFileSync(this.path(file), "utf8");
  }

  has(file: string): boolean {
    return existsSync(this.path(file));
  }

  /** The most memory that the latest `covey` to exit has used, in megabytes. */
  get peakMegabytes(): number {
    return Math.round(Number(this.read("bin/peak")) / 1e6);
  }

  run(line: string): Promise<Run> {
    return this.#spawn(line).ended;
  }

  /** Resolves to the standard output. Rejects if the command fails. */
  async ok(line: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(line);
    if (status !== 0) throw new Error(`${line} ended with ${status}: ${stderr}`);
    return stdout;
  }

  /** Starts a single command, which is killed when the test ends. */
  start(line: string): Running {
    const running = this.#spawn(`exec ${line}`);
    onTestFinished(async () => void (await running.kill("SIGKILL")));
    return running;
  }

  /**
   * Starts an import or export whose endpoint is `gate`, and resolves when the gate holds it, after `bytes` and with
   * some progress in its checkpoint.
   */
  async startAndHold(line: string, gate: Gate, bytes: number, checkpoint: string): Promise<Running> {
    const held = gate.pass(bytes);
    const running = this.start(line);
    await whileRunning(running, held);
    // A checkpoint is saved with the first response that arrives a second after the previous one.
    while (!/"(line|items)":[1-9]/.test(this.read(checkpoint))) {
      await sleep(200);
      await whileRunning(running, gate.pass(bytes / 8));
    }
    return running;
  }

  remove(): void {
    rmSync(this.#directory, { recursive: true });
  }

  #spawn(line: string): Running {
    const PATH = `${this.path("bin")}:${process.env["PATH"]}`;
    const env = { PATH, HOME: this.#directory, AWS_ENDPOINT_URL: this.#endpoint };
    const child = spawn("sh", ["-c", line], { cwd: this.#directory, env, stdio: ["ignore", "pipe", "pipe"] });
    let [stdout, stderr] = ["", ""];
    child.stdout.setEncoding("utf8").on("data", (text: string) => (stdout += text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (stderr += text));
    const ended = new Promise<Run>((resolve) =>
      child.on("close", (status) => resolve({ status, stdout, stderr })),
    );
    const kill = (signal: NodeJS.Signals): Promise<Run> => {
      child.kill(signal);
      return ended;
    };
    return { ended, kill, stdout: () => stdout, stderr: () => stderr };
  }
}

/** Waits for `event`. Rejects if the command ends first. */
export async function whileRunning({ ended }: Running, event: Promise<void>): Promise<void> {
  const early = await Promise.race([event, ended]);
  if (early) throw new Error(`the command ended too early, with ${early.status}: ${early.stderr}`);
}
