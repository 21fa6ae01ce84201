/**
 * On random items and conditions, a SELECT must return the same items as a Scan with an equivalent filter. The Scan
 * reads every row, while the statement pages through only the keys that its condition selects. This tests the key
 * ranges and expression texts derived from conditions, as well as pagination.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { cacheBytesOf } from "../../support/cache-budgets.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const RUNS = 60;
const STATEMENTS = 20;
const COMPARATORS = ["=", "<>", "<", "<=", ">", ">="] as const;

type Value = { readonly S: string } | { readonly N: string };
type Condition =
  | { readonly kind: "compare"; readonly path: string; readonly comparator: string; readonly value: Value }
  | { readonly kind: "between"; readonly path: string; readonly low: Value; readonly high: Value }
  | { readonly kind: "in"; readonly path: string; readonly values: readonly Value[] }
  | { readonly kind: "call"; readonly name: string; readonly path: string; readonly value: Value }
  | { readonly kind: "missing"; readonly path: string; readonly negated: boolean }
  | { readonly kind: "and" | "or"; readonly left: Condition; readonly right: Condition }
  | { readonly kind: "not"; readonly condition: Condition };

const text = fc.constantFrom("p", "q", "r").map((S) => ({ S }));
const number = fc.integer({ min: -2, max: 5 }).map((n) => ({ N: String(n) }));
/** Attributes paired with values of their type, because SELECT rejects comparing a key with another type. */
const attribute = fc.constantFrom(
  { path: "pk", values: text },
  { path: "sk", values: number },
  { path: "weight", values: number },
  { path: "team", values: text },
  { path: "v", values: fc.oneof(text, number) },
  { path: "m.x", values: number },
);
const predicate: fc.Arbitrary<Condition> = attribute.chain(({ path, values }) =>
  fc.oneof(
    fc.record({
      kind: fc.constant("compare" as const),
      path: fc.constant(path),
      comparator: fc.constantFrom(...COMPARATORS),
      value: values,
    }),
    fc.record({
      kind: fc.constant("in" as const),
      path: fc.constant(path),
      values: fc.array(values, { minLength: 1, maxLength: 3 }),
    }),
    fc.record({ kind: fc.constant("missing" as const), path: fc.constant(path), negated: fc.boolean() }),
    fc.tuple(number, number).map(([a, b]): Condition => {
      const [low, high] = Number(a.N) <= Number(b.N) ? [a, b] : [b, a];
      return { kind: "between", path: path === "pk" || path === "team" ? "sk" : path, low, high };
    }),
    fc.record({
      kind: fc.constant("call" as const),
      name: fc.constantFrom("begins_with", "contains"),
      path: fc.constantFrom("pk", "team", "v"),
      value: text,
    }),
  ),
);
const condition: fc.Arbitrary<Condition> = fc.letrec<{ tree: Condition; inner: Condition }>((tie) => ({
  tree: fc.oneof({ maxDepth: 4, withCrossShrink: true }, predicate, tie("inner")),
  inner: fc.oneof(
    fc.record({
      kind: fc.constantFrom("and" as const, "or" as const),
      left: tie("tree"),
      right: tie("tree"),
    }),
    fc.record({ kind: fc.constant("not" as const), condition: tie("tree") }),
  ),
})).tree;
/** Most statements specify partition keys. The rest fall back to a full scan. */
const where = fc
  .tuple(fc.constantFrom("pk", "team", undefined), fc.array(text, { minLength: 1, maxLength: 2 }), condition)
  .map(([path, values, other]): Condition =>
    path === undefined ? other : { kind: "and", left: { kind: "in", path, values }, right: other },
  );

const item = fc.record(
  {
    pk: text,
    sk: number,
    v: fc.oneof(text, number),
    weight: number,
    team: text,
    m: fc.record({ M: fc.record({ x: number }) }),
  },
  { requiredKeys: ["pk", "sk"] },
);
const statement = fc.record({
  where,
  source: fc.constantFrom(undefined, "by-weight", "by-team"),
  limit: fc.option(fc.integer({ min: 1, max: 4 })),
});

function inPartiql(node: Condition): string {
  const literal = (value: Value): string => ("S" in value ? `'${value.S}'` : value.N);
  switch (node.kind) {
    case "compare":
      return `${node.path} ${node.comparator} ${literal(node.value)}`;
    case "between":
      return `${node.path} BETWEEN ${literal(node.low)} AND ${literal(node.high)}`;
    case "in":
      return `${node.path} IN [${node.values.map(literal).join(", ")}]`;
    case "call":
      return `${node.name}(${node.path}, ${literal(node.value)})`;
    case "missing":
      return `${node.path} IS ${node.negated ? "NOT " : ""}MISSING`;
    case "not":
      return `NOT (${inPartiql(node.condition)})`;
    default:
      return `((${inPartiql(node.left)}) ${node.kind} (${inPartiql(node.right)}))`;
  }
}

/** Parenthesizes only AND and OR, because expressions reject redundant parentheses. */
function asFilter(node: Condition, values: Record<string, Value>): string {
  const alias = (value: Value): string => {
    const name = `:v${Object.keys(values).length}`;
    values[name] = value;
    return name;
  };
  const inner = (one: Condition): string =>
    one.kind === "and" || one.kind === "or" ? `(${asFilter(one, values)})` : asFilter(one, values);
  switch (node.kind) {
    case "compare":
      return `${node.path} ${node.comparator} ${alias(node.value)}`;
    case "between":
      return `${node.path} BETWEEN ${alias(node.low)} AND ${alias(node.high)}`;
    case "in":
      return `${node.path} IN (${node.values.map(alias).join(", ")})`;
    case "call":
      return `${node.name}(${node.path}, ${alias(node.value)})`;
    case "missing":
      return `${node.negated ? "attribute_exists" : "attribute_not_exists"}(${node.path})`;
    case "not":
      return `NOT ${inner(node.condition)}`;
    default:
      return `${inner(node.left)} ${node.kind} ${inner(node.right)}`;
  }
}

describe("SELECT and Scan", () => {
  it("return the same items for equivalent random conditions", async () => {
    let run = 0;
    await fc.assert(
      fc.asyncProperty(
        fc.array(item, { maxLength: 20 }),
        fc.array(statement, { minLength: 5, maxLength: STATEMENTS }),
        async (items, statements) => {
          const node = new SingleNode({ cacheBytes: cacheBytesOf(run++) });
          await createTable(node, "Things", "pk:S sk:N", {
            localIndexes: ["by-weight weight:N ALL"],
            globalIndexes: ["by-team team:S weight:N ALL"],
          });
          for (const Item of items) await node.run("PutItem", { TableName: "Things", Item });
          await node.feed();
          for (const one of statements) {
            const expected = await scanned(node, one.where, one.source);
            const from = one.source === undefined ? "Things" : `Things."${one.source}"`;
            const Statement = `SELECT * FROM ${from} WHERE ${inPartiql(one.where)}`;
            const found = await selected(node, Statement, one.limit ?? undefined).catch((error: Error) => {
              if (!error.message.startsWith("Overlapping conditions")) throw error;
              // Overlapping branches are allowed if there is a `<>` on the sort key, so add one that is always true.
              const allowed = `${Statement} AND ${one.source === undefined ? "sk" : "weight"} <> 99`;
              return selected(node, allowed, one.limit ?? undefined);
            });
            expect({ Statement, found }).toEqual({ Statement, found: expected });
          }
        },
      ),
      { numRuns: RUNS, interruptAfterTimeLimit: 20_000 },
    );
  });
});

async function scanned(
  node: SingleNode,
  filter: Condition,
  IndexName: string | undefined,
): Promise<string[]> {
  const ExpressionAttributeValues: Record<string, Value> = {};
  const FilterExpression = asFilter(filter, ExpressionAttributeValues);
  const { Items } = await node.run("Scan", {
    TableName: "Things",
    FilterExpression,
    ...(IndexName !== undefined && { IndexName }),
    ...(Object.keys(ExpressionAttributeValues).length > 0 && { ExpressionAttributeValues }),
  });
  return inOneOrder(Items as unknown[]);
}

async function selected(node: SingleNode, Statement: string, Limit: number | undefined): Promise<string[]> {
  const items: unknown[] = [];
  let NextToken: string | undefined;
  do {
    const page = await node.run("ExecuteStatement", {
      Statement,
      ...(Limit && { Limit }),
      ...(NextToken && { NextToken }),
    });
    items.push(...(page.Items as unknown[]));
    NextToken = page.NextToken as string | undefined;
  } while (NextToken !== undefined);
  return inOneOrder(items);
}

function inOneOrder(items: readonly unknown[]): string[] {
  return items.map((one) => JSON.stringify(one)).sort();
}
