/** What the host program provides to the commands, and how they fail. */
import type { Clock } from "../core/clock.js";
import { escapeControls } from "./format.js";

/** Writes a log line for a long-running command. */
export type Log = (what: object, message: string) => void;

export interface CommandContext {
  readonly clock: Clock;
  /** "host:port" of the admin port that a node started on this machine would use. */
  readonly adminAddress: string;
  /** "host:port" of the DynamoDB endpoint that a node started on this machine would use. */
  readonly httpAddress: string;
  /** Writes to standard output. */
  readonly print: (text: string) => void;
  /** Prompts the user. Throws CommandError if there is no terminal. */
  readonly confirm: (question: string) => Promise<boolean>;
}

/** Exit codes for a command that failed or timed out. */
export const EXIT_FAILED = 1;
export const EXIT_TIMEOUT = 2;

/** An expected command failure, printed as one line without a stack trace. */
export class CommandError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = EXIT_FAILED) {
    super(message);
    this.name = "CommandError";
    this.exitCode = exitCode;
  }
}

/**
 * Prints a one-line error and sets the exit code if the command fails. Unexpected errors are rethrown with their stack.
 */
export async function report(done: Promise<void>): Promise<void> {
  try {
    await done;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    process.stderr.write(`covey: ${escapeControls(error.message.replaceAll("\n", " "))}\n`);
    process.exitCode = error.exitCode;
  }
}
