/** Generates random request bodies, each with its operation name. */
import fc from "fast-check";
import { VALID } from "./fuzz-samples.js";

const extreme = fc.constantFrom<unknown>(
  ...[
    null,
    true,
    false,
    0,
    -1,
    0.5,
    1.5,
    1e300,
    -1e300,
    2 ** 31,
    2 ** 53,
    "",
    "a",
    "constructor",
    "__proto__",
  ],
  ...[
    [],
    {},
    [null],
    [[]],
    { S: "x" },
    { N: "1" },
    { N: "9e999" },
    { B: "AA==" },
    { L: [] },
    { M: {} },
    { S: null },
  ],
  ...[
    "\u0000",
    "\ud800",
    "é😀".repeat(50),
    "x".repeat(2049),
    { NS: ["1", "1.0"] },
    { BS: ["AA=="] },
    { N: 1 },
  ],
  ...[
    "ALL_NEW",
    "pk",
    "arn:aws:dynamodb:us-east-1:000000000000:table/Fuzzed",
    "arn:",
    "size(v) > :n",
    "SET v = v",
  ],
  deep(40),
  deep(400),
);
const name = fc.oneof(
  fc.constantFrom("__proto__", "constructor", "TableName", "Key", "Item", "pk", "S", "N", ":n", "#s", ""),
  fc.string({ unit: "binary", maxLength: 5 }),
);
const mutation = fc.oneof(
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant("number" as const),
      at: fc.nat(),
      by: fc.constantFrom(-1, -0.5, 0, 0.5, 1.5, 1e6, 2 ** 31 - 1, 2 ** 31, 2 ** 53, 1e300),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant("replace" as const),
      at: fc.nat(),
      by: fc.oneof(
        extreme,
        fc.json().map((text) => JSON.parse(text) as unknown),
      ),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("drop" as const), at: fc.nat() }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant("rename" as const), at: fc.nat(), to: name }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant("repeat" as const),
      at: fc.nat(),
      times: fc.integer({ min: 2, max: 120 }),
    }),
  },
);
type Mutation = typeof mutation extends fc.Arbitrary<infer T> ? T : never;

/** A valid request after up to four mutations. */
export const body = fc
  .tuple(fc.constantFrom(...VALID), fc.array(mutation, { maxLength: 4 }))
  .map(([[operation, input], mutations]) => {
    const request = { input: structuredClone(input) as unknown };
    for (const one of mutations) mutate(request, one);
    return { operation, text: JSON.stringify(request.input) ?? "" };
  });
/** Like `body`, with one character replaced, so it may be invalid JSON. */
export const broken = fc
  .tuple(body, fc.nat(), fc.string({ unit: "binary", maxLength: 3 }))
  .map(([one, at, text]) => ({
    ...one,
    text:
      one.text.slice(0, at % (one.text.length + 1)) + text + one.text.slice((at % (one.text.length + 1)) + 1),
  }));

/** Applies one mutation to a request. `at` indexes into all of its members and array elements. */
function mutate(request: { input: unknown }, change: Mutation): void {
  const places: [holder: Record<string, unknown>, name: string][] = [];
  const visit = (holder: object, depth: number): void => {
    for (const [key, value] of Object.entries(holder)) {
      places.push([holder as Record<string, unknown>, key]);
      if (typeof value === "object" && value !== null && depth < 12) visit(value, depth + 1);
    }
  };
  visit(request, 0);
  // Numbers often control counts and sizes, so mutate them more often than other members.
  const chosen =
    change.kind === "number" ? places.filter(([holder, key]) => typeof holder[key] === "number") : places;
  const place = chosen[change.at % chosen.length];
  if (place === undefined) return;
  const [holder, key] = place;
  const value = holder[key];
  const set = (name: string, to: unknown): void =>
    void Object.defineProperty(holder, name, {
      value: to,
      writable: true,
      enumerable: true,
      configurable: true,
    });
  switch (change.kind) {
    case "number":
    case "replace":
      set(key, structuredClone(change.by));
      return;
    case "drop":
      Reflect.deleteProperty(holder, key);
      return;
    case "rename":
      if (Array.isArray(holder)) return;
      Reflect.deleteProperty(holder, key);
      set(change.to, value);
      return;
    case "repeat":
      if (typeof value === "string") set(key, value.repeat(change.times));
      else if (Array.isArray(value)) set(key, Array.from({ length: change.times }, () => value).flat());
  }
}

function deep(levels: number): unknown {
  let value: unknown = { S: "x" };
  for (let i = 0; i < levels; i++) value = i % 2 === 0 ? { L: [value] } : { M: { a: value } };
  return value;
}
