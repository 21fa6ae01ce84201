/**
 * Checks whether the history of one register is linearizable, meaning that some order of its operations explains the
 * results and respects real time. An operation with an unknown outcome may take effect at any time after its call, or
 * never (I1, I4).
 *
 * The history is split into windows at points where no operation is in flight. Each window is searched separately,
 * starting from every possible end state of the previous window. If the search exceeds its limit, the verdict is
 * "undecided".
 *
 * Sources: Wing and Gong, "Testing and Verifying Concurrent Objects"; Lowe, "Testing for Linearizability" (memoizing
 * refuted configurations).
 */
import type { RegisterCommand, RegisterResult } from "../simulator/log/register-machine.js";

export type RegisterOperation =
  | {
      readonly kind: "write";
      readonly command: Exclude<RegisterCommand, { kind: "putAll" }> | { kind: "put"; value: number };
    }
  | { readonly kind: "read" };

export interface HistoryEntry {
  readonly operation: RegisterOperation;
  readonly calledMs: number;
  /** Infinity if the outcome is unknown. */
  readonly returnedMs: number;
  /** Undefined if there was no response, or if the response reveals nothing about the previous value. */
  readonly result: RegisterResult | { readonly value: number | null } | undefined;
  /** The operation's likely position in the order, if known. It guides the search but never affects correctness. */
  readonly position?: number | undefined;
}

export interface Verdict {
  readonly outcome: "linearizable" | "violated" | "undecided";
  /** The longest valid order found, as indexes into the history. Only used for diagnostics. */
  readonly longest: readonly number[];
}

/**
 * Maximum number of configurations to search per history. A configuration is a state plus the set of applied
 * operations.
 */
const CONFIGURATIONS_MAX = 100_000;

type State = number | null;

/** Applies one operation. Returns undefined if its recorded result contradicts the state. */
function step(state: State, { operation, result }: HistoryEntry): { readonly next: State } | undefined {
  if (operation.kind === "read") {
    return result === undefined || (result as { value: State }).value === state ? { next: state } : undefined;
  }
  const { command } = operation;
  const response = result as RegisterResult | undefined;
  if (command.kind === "compareAndSet") {
    const applies = state === command.expected;
    if (response !== undefined && (response.applied !== applies || response.before !== state))
      return undefined;
    return { next: applies ? command.value : state };
  }
  if (response !== undefined && response.before !== state) return undefined;
  switch (command.kind) {
    case "put":
      return { next: command.value };
    case "add":
      return { next: (state ?? 0) + command.value };
    case "delete":
      return { next: null };
  }
}

interface Indexed {
  readonly entry: HistoryEntry;
  readonly index: number;
}

/**
 * Checks the history of an initially empty register. The caller must leave out operations that definitely had no
 * effect.
 */
export function checkLinearizable(
  history: readonly HistoryEntry[],
  configurationsMax: number = CONFIGURATIONS_MAX,
): Verdict {
  let states: State[] = [null];
  let left = configurationsMax;
  const longest: number[] = [];
  for (const window of windowsOf(history)) {
    const search = new WindowSearch(window, left);
    for (const state of states) search.from(state);
    longest.push(...search.longest);
    if (search.exhausted) return { outcome: "undecided", longest };
    if (search.endStates.size === 0) return { outcome: "violated", longest };
    states = [...search.endStates];
    left = search.configurationsLeft;
  }
  return { outcome: "linearizable", longest };
}

/** Sorts the history by call time and splits it wherever all earlier operations have returned. */
function windowsOf(history: readonly HistoryEntry[]): Indexed[][] {
  const entries = history
    .map((entry, index) => ({ entry, index }))
    .sort((a, b) => a.entry.calledMs - b.entry.calledMs);
  const windows: Indexed[][] = [];
  let returnedMs = -Infinity;
  for (const indexed of entries) {
    if (indexed.entry.calledMs > returnedMs) windows.push([]);
    windows.at(-1)!.push(indexed);
    returnedMs = Math.max(returnedMs, indexed.entry.returnedMs);
  }
  return windows;
}

/** A depth-first search over the orders of one window's operations. */
class WindowSearch {
  readonly #entries: readonly Indexed[];
  /**
   * True if the window contains an operation with an unknown outcome. Such an operation never returns, so no window
   * follows this one and the search can stop at the first valid order.
   */
  readonly #isLast: boolean;
  readonly #done: Uint8Array;
  readonly #seen = new Set<string>();
  readonly #order: number[] = [];
  readonly endStates = new Set<State>();
  longest: number[] = [];
  configurationsLeft: number;

  constructor(entries: readonly Indexed[], configurationsMax: number) {
    this.#entries = entries;
    this.#isLast = entries.some(({ entry }) => entry.returnedMs === Infinity);
    this.#done = new Uint8Array(entries.length);
    this.configurationsLeft = configurationsMax;
  }

  get exhausted(): boolean {
    return this.configurationsLeft <= 0;
  }

  /** Adds to `endStates` every state that the window can end in when it starts in `state`. */
  from(state: State): void {
    this.#search(state, 0);
  }

  /**
   * Tries every valid order of the remaining operations, starting in `state`. Returns true if the whole search can
   * stop.
   */
  #search(state: State, from: number): boolean {
    const count = this.#entries.length;
    let first = from;
    while (first < count && this.#done[first] === 1) first++;
    const earliestReturnMs = this.#earliestReturnMs(first);
    // Every completed operation has been placed, so this is a valid end state. The remaining operations have unknown
    // outcomes and may never have happened.
    if (earliestReturnMs === Infinity) {
      this.endStates.add(state);
      return this.#isLast;
    }
    const key = `${first}:${state}:${doneSuffixKey(this.#done, first)}`;
    if (this.#seen.has(key)) return false;
    this.#seen.add(key);
    if (--this.configurationsLeft <= 0) return true;
    for (const i of this.#candidates(state, first, earliestReturnMs)) {
      const { entry, index } = this.#entries[i]!;
      this.#done[i] = 1;
      this.#order.push(index);
      if (this.#order.length > this.longest.length) this.longest = [...this.#order];
      const found = this.#search(step(state, entry)!.next, first);
      this.#order.pop();
      this.#done[i] = 0;
      if (found) return true;
    }
    return false;
  }

  /**
   * Returns the operations that can take effect next, most likely first. If a completed operation leaves the state
   * unchanged, it is the only candidate, because applying it now cannot invalidate any order of the rest.
   */
  #candidates(state: State, first: number, earliestReturnMs: number): number[] {
    const candidates: number[] = [];
    for (let i = first; i < this.#entries.length; i++) {
      const { entry } = this.#entries[i]!;
      if (entry.calledMs > earliestReturnMs) break;
      if (this.#done[i] === 1) continue;
      const result = step(state, entry);
      if (result === undefined) continue;
      if (result.next === state && entry.result !== undefined) return [i];
      candidates.push(i);
    }
    const positionOf = (i: number): number => this.#entries[i]!.entry.position ?? Number.MAX_SAFE_INTEGER;
    return candidates.sort((a, b) => positionOf(a) - positionOf(b));
  }

  #earliestReturnMs(first: number): number {
    let earliestMs = Infinity;
    for (let i = first; i < this.#entries.length; i++) {
      const { calledMs, returnedMs } = this.#entries[i]!.entry;
      if (calledMs > earliestMs) break;
      if (this.#done[i] === 0 && returnedMs < earliestMs) earliestMs = returnedMs;
    }
    return earliestMs;
  }
}

function doneSuffixKey(done: Uint8Array, first: number): string {
  let last = done.length;
  while (last > first && done[last - 1] === 0) last--;
  return Buffer.from(done.buffer, first, last - first).toString("latin1");
}
