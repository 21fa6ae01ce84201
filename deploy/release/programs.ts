/** Runs the programs that a release needs. */
import { spawnSync } from "node:child_process";

/** A failure that the person who makes the release can fix. It is printed without a stack trace. */
export class ReleaseError extends Error {}

export interface RunOptions {
  readonly cwd?: string;
  /** Variables to add to the environment. */
  readonly env?: Readonly<Record<string, string>>;
}

/** Runs a command and shows its output. Throws a `ReleaseError` if it fails. */
export function run(command: readonly string[], options: RunOptions = {}): void {
  spawn(command, options, "inherit");
}

/** Like `run`, but returns the standard output, trimmed. */
export function outputOf(command: readonly string[], options: RunOptions = {}): string {
  return spawn(command, options, "pipe").stdout.trim();
}

/** Returns why a command fails, such as "helm is not installed", or undefined if it succeeds. */
export function problemWith([program, ...args]: readonly string[]): string | undefined {
  const { error, status, stderr } = spawnSync(program!, args, { encoding: "utf8" });
  if (error !== undefined) return `${program} is not installed`;
  return status === 0 ? undefined : `\`${program} ${args.join(" ")}\` fails: ${stderr.trim().split("\n")[0]}`;
}

function spawn(command: readonly string[], { cwd, env }: RunOptions, stdout: "inherit" | "pipe") {
  const result = spawnSync(command[0]!, command.slice(1), {
    cwd,
    env: { ...process.env, ...env },
    encoding: "utf8",
    stdio: ["ignore", stdout, "inherit"],
  });
  if (result.status === 0) return result;
  const reason = result.error?.message ?? result.signal ?? `exit code ${result.status}`;
  throw new ReleaseError(`\`${command.join(" ")}\` failed (${reason})`);
}
