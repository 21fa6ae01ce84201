/**
 * Checks whether a single order of transactions explains a history and respects real time. A single-item operation
 * counts as a transaction with one step.
 *
 * Items are either append-only lists, or registers that can be set and deleted. The final lists show which transactions
 * took effect and in which order they wrote each list. That leaves few possible orders, which a depth-first search
 * tries.
 *
 * Sources: Wing and Gong, "Testing and Verifying Concurrent Objects" (the search); Kingsbury and Alvaro, "Elle",
 * section 4.1 (recovering the history from lists).
 */
import { InvariantViolation } from "./violation.js";

export type Step =
  /** Appends the transaction's name. */
  | { readonly kind: "append"; readonly key: string }
  | { readonly kind: "readList"; readonly key: string; readonly names: readonly string[] }
  /** Sets or reads a register. An undefined value means that the register is deleted or absent. */
  | { readonly kind: "set" | "read"; readonly key: string; readonly value: string | undefined }
  /** A condition that observed whether a register exists. */
  | { readonly kind: "check"; readonly key: string; readonly exists: boolean };

export interface Transaction {
  /** Unique within the history. */
  readonly name: string;
  /**
   * Reads and checks see the state from before the transaction's own writes. A transaction that writes must either
   * append to at least one list or set exactly one register.
   */
  readonly steps: readonly Step[];
  readonly outcome: "ok" | "failed" | "unknown";
  /** All times come from the same clock. `returned` is meaningless if the outcome is unknown. */
  readonly called: number;
  readonly returned: number;
  /**
   * True for a strong Query, which must see all previously acknowledged writes but is not part of the serial order
   * (T7).
   */
  readonly isReadCommitted?: boolean;
}

export type Lists = ReadonlyMap<string, readonly string[]>;

/** The length of each list and the value of each register, by key. */
type State = Readonly<Record<string, number | string | undefined>>;

/**
 * The beginning of a candidate serial order. It consists of the history's transactions before index `next`, except
 * those in `open`, which have not been placed yet.
 */
interface Prefix {
  readonly state: State;
  readonly next: number;
  readonly open: readonly Transaction[];
}

const PREFIXES_MAX = 1_000_000;

/**
 * Checks a history in which all items start out absent. `lists` must be read when nothing is in flight. Throws
 * InvariantViolation, or Error if there are too many orders to try.
 */
export function checkStrictlySerializable(history: readonly Transaction[], lists: Lists): void {
  checkLists(history, lists);
  const resolved = history.map((transaction) => resolve(transaction, lists));
  for (const read of resolved) if (read.isReadCommitted === true) checkReadCommitted(read, resolved);
  const ordered = resolved.filter(({ outcome, isReadCommitted }) => outcome !== "failed" && !isReadCommitted);
  search(
    ordered.sort((a, b) => a.called - b.called),
    lists,
  );
}

function checkLists(history: readonly Transaction[], lists: Lists): void {
  for (const [key, names] of lists) {
    const unseen = new Set(history.filter((one) => listsOf(one).includes(key)).map(({ name }) => name));
    for (const name of names)
      if (!unseen.delete(name)) throw violation(`${name} is in ${key} more often than it was appended`);
  }
  for (const { name, steps } of history)
    for (const step of steps)
      if (step.kind === "readList" && step.names.some((one, i) => lists.get(step.key)?.[i] !== one))
        throw violation(`${name} saw something in ${step.key} that is not there at the end`);
}

/** Uses the final lists to resolve an unknown outcome. */
function resolve(transaction: Transaction, lists: Lists): Transaction {
  const { name, outcome } = transaction;
  const keys = listsOf(transaction);
  const found = keys.filter((key) => lists.get(key)?.includes(name));
  if (found.length > 0 && outcome === "failed") throw violation(`${name} failed, and is in ${found.join()}`);
  if (found.length < keys.length && (found.length > 0 || outcome === "ok"))
    throw violation(`${name} (${outcome}) is in [${found.join()}] of [${keys.join()}]`);
  if (outcome !== "unknown") return transaction;
  if (keys.length > 0)
    return { ...transaction, outcome: found.length > 0 ? "ok" : "failed", returned: Infinity };
  // Drop the write's condition. The search then only needs to try the write immediately before a transaction that
  // observes it.
  return { ...transaction, steps: transaction.steps.filter(isWrite), returned: Infinity };
}

function checkReadCommitted(read: Transaction, history: readonly Transaction[]): void {
  for (const step of read.steps) {
    if (step.kind !== "readList") continue;
    const seen = new Set(step.names);
    const missed = history.find(
      (one) =>
        one.outcome === "ok" &&
        one.returned < read.called &&
        !seen.has(one.name) &&
        listsOf(one).includes(step.key),
    );
    const early = history.find(({ name, called }) => seen.has(name) && called > read.returned);
    if (early) throw violation(`a Query of ${step.key} shows ${early.name} before it was sent`);
    if (missed) throw violation(`${missed.name} was acknowledged, and a Query of ${step.key} misses it`);
  }
}

/**
 * Searches for a valid serial order, and throws InvariantViolation if there is none. `history` must be sorted by call
 * time.
 */
function search(history: readonly Transaction[], lists: Lists): void {
  const keys = [...new Set(history.flatMap(({ steps }) => steps.map(({ key }) => key)))];
  const tried = new Set<string>();
  let longest: Prefix = { state: {}, next: 0, open: [] };
  for (const stack = [longest]; stack.length > 0;) {
    const prefix = withConcurrent(stack.pop()!, history);
    const { state, next, open } = prefix;
    if (open.every(({ outcome }) => outcome === "unknown")) return;
    const id = [next, ...keys.map((key) => state[key]), ...open.map(({ name }) => name)].join();
    if (tried.has(id)) continue;
    if (tried.add(id).size > PREFIXES_MAX) throw new Error("the history has too many orders to try");
    if (next - open.length >= longest.next - longest.open.length) longest = prefix;
    for (const one of candidates(prefix, lists).reverse())
      stack.push({ state: applied(state, one), next, open: open.filter((other) => other !== one) });
  }
  const stuck = longest.open.toSorted((a, b) => a.returned - b.returned).map(describe);
  throw violation(`no order explains ${stuck.join("\n  or ")}\n  after ${JSON.stringify(longest.state)}`);
}

/**
 * Adds to `open` every transaction that was called before the earliest return among the open transactions. Any of them
 * may come next in the order.
 */
function withConcurrent(prefix: Prefix, history: readonly Transaction[]): Prefix {
  const open = [...prefix.open];
  let firstReturn = Math.min(...open.map(({ returned }) => returned));
  let { next } = prefix;
  for (; next < history.length && history[next]!.called <= firstReturn; next++) {
    open.push(history[next]!);
    firstReturn = Math.min(firstReturn, history[next]!.returned);
  }
  return { state: prefix.state, next, open };
}

/** Returns the transactions that can come next, most likely first. */
function candidates({ state, open }: Prefix, lists: Lists): Transaction[] {
  const certain = open.filter(({ outcome }) => outcome === "ok").sort((a, b) => a.returned - b.returned);
  const possible = certain.filter(({ name, steps }) => steps.every((step) => fits(step, name, state, lists)));
  // Try only this read. If any valid order exists, then there is one in which the read comes next.
  const read = possible.find(({ steps }) => !steps.some(isWrite));
  if (read !== undefined) return [read];
  const needed = new Map<string, Transaction>();
  for (const write of open) {
    if (write.outcome !== "unknown") continue;
    const after = applied(state, write);
    const isNeeded = certain.some(({ name, steps }) =>
      steps.some((step) => !fits(step, name, state, lists) && fits(step, name, after, lists)),
    );
    // Deletions of the same register are interchangeable, so try only one.
    if (isNeeded) needed.set(JSON.stringify(write.steps), write);
  }
  return [...possible, ...needed.values()];
}

function fits(step: Step, name: string, state: State, lists: Lists): boolean {
  const value = state[step.key];
  switch (step.kind) {
    case "append":
      return lists.get(step.key)![Number(value ?? 0)] === name;
    case "readList":
      return step.names.length === (value ?? 0);
    case "read":
      return step.value === value;
    case "check":
      return step.exists === (value !== undefined);
    case "set":
      return true;
  }
}

function applied(state: State, { steps }: Transaction): State {
  const after = { ...state };
  for (const step of steps)
    if (step.kind === "append") after[step.key] = Number(state[step.key] ?? 0) + 1;
    else if (step.kind === "set") after[step.key] = step.value;
  return after;
}

function isWrite({ kind }: Step): boolean {
  return kind === "append" || kind === "set";
}

function listsOf({ steps }: Transaction): readonly string[] {
  return steps.filter(({ kind }) => kind === "append").map(({ key }) => key);
}

function describe({ name, steps, called, returned }: Transaction): string {
  const short = steps.map((step) =>
    step.kind === "readList" ? { ...step, names: step.names.length } : step,
  );
  return `${name} (${called} to ${returned}): ${short.map((step) => Object.values(step).join(" ")).join(", ")}`;
}

function violation(what: string): InvariantViolation {
  return new InvariantViolation("T", what);
}
