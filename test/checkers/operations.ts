/** Inputs for the per-operation checkers: the outcomes that clients saw, and the operations in the agreed logs. */

export interface FinishedWrite {
  readonly operationId: string;
  readonly partition: number;
  /** `failed` means the client was told that the write had no effect and never will. */
  readonly end: "ok" | "failed" | "unknown";
  /** False if a condition failed, so nothing was logged. Only meaningful if `end` is `ok`. */
  readonly applied: boolean;
}

export interface LoggedOperation {
  readonly operationId: string;
  readonly partition: number;
  readonly index: number;
}
