import { describe, expect, it } from "vitest";
import { checkStrictlySerializable, type Step, type Transaction } from "./strict-serializability.js";

const append = (key: string): Step => ({ kind: "append", key });
const list = (key: string, ...names: string[]): Step => ({ kind: "readList", key, names });
const set = (key: string, value?: string): Step => ({ kind: "set", key, value });
const read = (key: string, value?: string): Step => ({ kind: "read", key, value });
const absent = (key: string): Step => ({ kind: "check", key, exists: false });

function ok(name: string, called: number, returned: number, ...steps: Step[]): Transaction {
  return { name, called, returned, steps, outcome: "ok" };
}

function unknown(name: string, called: number, ...steps: Step[]): Transaction {
  return { name, called, returned: called, steps, outcome: "unknown" };
}

type Case = [name: string, history: Transaction[], lists: Record<string, string[]>];

const BOTH = ok("a", 1, 9, append("x"), append("y"));
const IN_BOTH = { x: ["a"], y: ["a"] };

describe("the checker of strict serializability", () => {
  it.each<Case>([
    [
      "old, then new, during a write",
      [BOTH, ok("r", 2, 3, list("x")), ok("s", 4, 5, list("y", "a"))],
      IN_BOTH,
    ],
    [
      "an unknown write that happens late",
      [unknown("a", 1, append("x")), ok("r", 2, 3, list("x"))],
      { x: ["a"] },
    ],
    [
      "an unknown write that never happens",
      [unknown("a", 1, append("x"), set("p", "a")), ok("r", 2, 3, read("p"))],
      {},
    ],
    [
      "two unknown writes that one read sees",
      [
        unknown("a", 1, set("p", "a")),
        unknown("b", 2, set("q", "b")),
        ok("r", 3, 4, read("p", "a"), read("q", "b")),
      ],
      {},
    ],
    [
      "concurrent writes in the less likely order",
      [ok("a", 1, 3, set("p", "a")), ok("b", 2, 4, set("p", "b")), ok("r", 5, 6, read("p", "a"))],
      {},
    ],
    [
      "a Query that lags behind a write under way",
      [BOTH, ok("r", 2, 3, list("x", "a")), { ...ok("s", 4, 5, list("y")), isReadCommitted: true }],
      IN_BOTH,
    ],
  ])("accepts %s", (_, history, lists) => {
    expect(() => checkStrictlySerializable(history, new Map(Object.entries(lists)))).not.toThrow();
  });

  it.each<Case>([
    ["a lost write", [BOTH], {}],
    ["half of an unknown write", [{ ...BOTH, outcome: "unknown" }], { x: ["a"] }],
    ["a failed write that happened", [{ ...BOTH, outcome: "failed" }], IN_BOTH],
    ["a write that happened twice", [BOTH], { x: ["a", "a"], y: ["a"] }],
    ["a read of something that never happened", [BOTH, ok("r", 2, 3, list("x", "b"))], IN_BOTH],
    ["a read of half a write", [BOTH, ok("r", 2, 3, list("x", "a"), list("y"))], IN_BOTH],
    ["new, then old", [BOTH, ok("r", 2, 3, list("x", "a")), ok("s", 4, 5, list("y"))], IN_BOTH],
    ["a stale read", [BOTH, ok("r", 10, 11, list("x"))], IN_BOTH],
    ["a stale Query", [BOTH, { ...ok("r", 10, 11, list("x")), isReadCommitted: true }], IN_BOTH],
    ["writes in two orders", [BOTH, { ...BOTH, name: "b" }], { x: ["a", "b"], y: ["b", "a"] }],
    [
      "write skew",
      [ok("a", 1, 4, absent("p"), set("q", "a")), ok("b", 2, 3, absent("q"), set("p", "b"))],
      {},
    ],
    [
      "an unknown write that happened twice",
      [
        unknown("a", 1, set("p", "a")),
        ok("b", 2, 3, read("p", "a"), set("p")),
        ok("r", 4, 5, read("p", "a")),
      ],
      {},
    ],
  ])("refuses %s", (_, history, lists) => {
    expect(() => checkStrictlySerializable(history, new Map(Object.entries(lists)))).toThrow(/^T: /);
  });
});
