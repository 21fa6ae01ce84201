/**
 * Checks that every replica ends up with exactly the state that the agreed log produces (I6), and in particular with no
 * deleted keys (I8). Replaying the whole log is slow, but obviously correct.
 */
import { InvariantViolation } from "./violation.js";

/** Keys and values as text. */
export type State = ReadonlyMap<string, string>;

export interface Replayed {
  readonly state: State;
  /** Keys whose last change was a deletion. */
  readonly deleted: ReadonlySet<string>;
}

export interface ReplicaState {
  readonly nodeId: string;
  readonly state: State;
}

export function checkReplicaStates(
  partition: number,
  replayed: Replayed,
  replicas: readonly ReplicaState[],
): void {
  for (const { nodeId, state } of replicas) {
    for (const [key, value] of state) {
      const expected = replayed.state.get(key);
      if (expected === value) continue;
      const what = `${nodeId} holds ${key} = ${value} in partition ${partition}`;
      if (expected === undefined && replayed.deleted.has(key))
        throw new InvariantViolation("I8", `${what}, which was deleted`);
      throw new InvariantViolation("I6", `${what}, and the log leaves ${expected}`);
    }
    for (const [key, value] of replayed.state) {
      if (!state.has(key))
        throw new InvariantViolation("I6", `${nodeId} lacks ${key} = ${value} in partition ${partition}`);
    }
  }
}
