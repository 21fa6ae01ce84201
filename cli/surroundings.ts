/** What the commands get from the program that runs them. */
import type { Clock } from "../core/clock.js";

/** Writes a line to the log of a command that keeps running. */
export type Log = (what: object, message: string) => void;

export interface Surroundings {
  readonly clock: Clock;
  /** "host:port" of the admin port that a node started here would have. */
  readonly adminAddress: string;
  /** The same of its DynamoDB endpoint. */
  readonly httpAddress: string;
  /** Writes to standard output. */
  readonly print: (text: string) => void;
  readonly createLog: (name: string) => Log;
  /** Asks the person at the terminal. Throws CommandError when there is none. */
  readonly confirm: (question: string) => Promise<boolean>;
}

/** Exit codes besides 0: the command failed, or was not done in the time given. */
export const EXIT_FAILED = 1;
export const EXIT_TIMEOUT = 2;

/** What a command could not do: printed as one line, without a stack. */
export class CommandError extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = EXIT_FAILED) {
    super(message);
    this.name = "CommandError";
    this.exitCode = exitCode;
  }
}
