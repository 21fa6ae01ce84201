/** The operations that clients observed in one run, which are the input to the checkers. */
import { checkCounters } from "../checkers/exactly-once.js";
import { checkLinearizable, type HistoryEntry } from "../checkers/linearizability.js";
import type { FinishedWrite } from "../checkers/operations.js";
import { InvariantViolation } from "../checkers/violation.js";

export interface Recorded extends HistoryEntry {
  readonly key: string;
  readonly node: string;
  /** Set only for writes. */
  readonly operationId?: string;
}

interface Increments {
  acknowledged: number;
  possible: number;
}

export class History {
  readonly #byKey = new Map<string, Recorded[]>();
  readonly writes: FinishedWrite[] = [];
  readonly counters = new Map<string, Increments>();
  readonly counts = { ok: 0, failed: 0, unknown: 0, repeated: 0 };

  record(entry: Recorded): void {
    const entries = this.#byKey.get(entry.key);
    if (entries === undefined) this.#byKey.set(entry.key, [entry]);
    else entries.push(entry);
  }

  get keys(): IterableIterator<string> {
    return this.#byKey.keys();
  }

  of(key: string): readonly Recorded[] {
    return this.#byKey.get(key) ?? [];
  }

  finished(write: FinishedWrite): void {
    this.writes.push(write);
    this.counts[write.end]++;
  }

  /** Records the outcome of a counter increment. */
  incremented(key: string, end: FinishedWrite["end"]): void {
    let counter = this.counters.get(key);
    if (counter === undefined) this.counters.set(key, (counter = { acknowledged: 0, possible: 0 }));
    if (end !== "failed") counter.possible++;
    if (end === "ok") counter.acknowledged++;
  }

  /**
   * Checks the counters (I5), and that every key is linearizable (I1). Each key must end with a read. `positions` has the log
   * indexes of operation ids, which only guide the search. Returns the number of keys for which the search gave up.
   */
  check(positions?: ReadonlyMap<string, number>): number {
    const lastValueOf = (key: string): number => {
      const last = this.of(key).findLast(({ operation }) => operation.kind === "read");
      return (last?.result as { value: number | null } | undefined)?.value ?? 0;
    };
    checkCounters([...this.counters].map(([key, counts]) => ({ key, ...counts, value: lastValueOf(key) })));
    let undecided = 0;
    for (const [key, recorded] of this.#byKey) {
      const entries = recorded.map((entry) => ({
        ...entry,
        position: positions?.get(entry.operationId ?? ""),
      }));
      const { outcome, longest } = checkLinearizable(entries);
      if (outcome === "violated")
        throw new InvariantViolation("I1", `${key} is not linearizable\n${printHistory(entries, longest)}`);
      if (outcome === "undecided") undecided++;
    }
    return undecided;
  }
}

/** Formats one line per entry, sorted by call time. Entries that are not in `explained` are marked with `!`. */
export function printHistory(entries: readonly Recorded[], explained: readonly number[]): string {
  const known = new Set(explained);
  return [...entries.entries()]
    .sort(([, a], [, b]) => a.calledMs - b.calledMs)
    .map(([index, { operation, calledMs, returnedMs, node, result }]) => {
      const command = operation.kind === "read" ? "read" : JSON.stringify(operation.command);
      const returned = returnedMs === Infinity ? "?" : returnedMs.toFixed(1);
      const mark = known.has(index) ? " " : "!";
      return `${mark} ${calledMs.toFixed(1)}-${returned} ${node} ${command} -> ${JSON.stringify(result)}`;
    })
    .join("\n");
}
