/**
 * Operator-fixable problems that prevent a node from starting or force it to stop. The process prints the message on
 * one line, without a stack trace, and exits with a non-zero code. Any other startup failure is a bug and is reported
 * with its stack trace.
 */
export type StartProblem =
  | "configuration"
  | "open-files"
  | "port-taken"
  | "address-unusable"
  | "directory-unwritable"
  | "directory-foreign"
  | "directory-locked"
  | "directory-unusable"
  | "directory-copied"
  | "cluster-foreign"
  | "secret-foreign"
  | "store-fenced"
  | "removed"
  | "node-ended";

/** A removed node logs this before it exits. `npm start` looks for it to tell a removal from a crash. */
export const REMOVED_FROM_CLUSTER = "was removed from cluster";

export class StartError extends Error {
  readonly problem: StartProblem;

  /** `message` is one line that describes the problem and names the setting to change, if there is one. */
  constructor(problem: StartProblem, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = "StartError";
    this.problem = problem;
  }
}
