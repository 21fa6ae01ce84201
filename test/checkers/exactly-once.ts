/** Checks that an operation takes effect only once, no matter how often it is sent (I5, R11). */
import type { LoggedOperation } from "./operations.js";
import { InvariantViolation } from "./violation.js";

export interface CounterTotal {
  readonly key: string;
  /** Number of acknowledged increments. */
  readonly acknowledged: number;
  /** Acknowledged increments plus increments with an unknown outcome. */
  readonly possible: number;
  readonly value: number;
}

/** A successful operation that was sent again with the same id. */
export interface Repetition {
  readonly operationId: string;
  readonly samePayload: boolean;
  readonly first: string;
  /** Response to the second request, or undefined if it was rejected because its payload differs. */
  readonly second: string | undefined;
}

export function checkLoggedOnce(logged: readonly LoggedOperation[]): void {
  const seen = new Map<string, LoggedOperation>();
  for (const operation of logged) {
    const before = seen.get(operation.operationId);
    if (before !== undefined) {
      throw new InvariantViolation(
        "I5",
        `${operation.operationId} is applied at ${before.index} and again at ${operation.index} of partition ${operation.partition}`,
      );
    }
    seen.set(operation.operationId, operation);
  }
}

export function checkCounters(counters: readonly CounterTotal[]): void {
  for (const { key, acknowledged, possible, value } of counters) {
    if (value < acknowledged || value > possible) {
      throw new InvariantViolation(
        "I5",
        `${key} is ${value}; ${acknowledged} increments were acknowledged and ${possible} possible`,
      );
    }
  }
}

export function checkRepetition({ operationId, samePayload, first, second }: Repetition): void {
  if (samePayload && first !== second) {
    throw new InvariantViolation("I5", `${operationId} returned ${first}, but ${second} when repeated`);
  }
  if (!samePayload && second !== undefined) {
    throw new InvariantViolation(
      "I5",
      `${operationId} was sent again with another payload and returned ${second}`,
    );
  }
}
