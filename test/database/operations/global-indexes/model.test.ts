/** Compares global indexes that have multi-attribute keys with a naive model. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";
import { condition, TableName } from "./things.js";

type Item = Record<string, { S?: string; N?: string }>;

/** In the model, an index is the sorted list of items that have all of its key attributes. */
const small = fc.record(
  {
    pk: fc.integer({ min: 0, max: 9 }).map((n) => ({ S: `p${n}` })),
    sk: fc.integer({ min: 0, max: 1 }).map((n) => ({ N: String(n) })),
    color: fc.constantFrom({ S: "red" }, { S: "r" }, { S: "r\u0000" }),
    gauge: fc.constantFrom({ N: "1" }, { N: "-2" }),
    weekday: fc.constantFrom({ S: "a" }, { S: "a\u0000" }, { S: "ab" }, { S: "b" }),
    clock: fc.integer({ min: -2, max: 12 }).map((n) => ({ N: String(n) })),
  },
  { requiredKeys: ["pk", "sk"] },
);

describe("global indexes with keys of several attributes", () => {
  it("return the same paginated Query and parallel Scan results as a simple in-memory model", async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.array(small, { maxLength: 40 }),
        fc.record({ limit: fc.integer({ min: 1, max: 7 }), segments: fc.integer({ min: 1, max: 5 }) }),
        fc.record({ forward: fc.boolean(), weekday: fc.constantFrom("a", "a\u0000", "ab", "b") }),
        fc.constantFrom(
          "",
          " AND weekday = :d",
          " AND weekday <= :d",
          " AND weekday > :d",
          " AND begins_with(weekday, :d)",
          " AND weekday = :d AND clock >= :h",
        ),
        async (items, { limit, segments }, { forward, weekday }, sort) => {
          const node = new SingleNode();
          await createTable(node, TableName, "pk:S sk:N", {
            globalIndexes: ["byColor color:S,gauge:N weekday:S,clock:N KEYS_ONLY"],
          });
          const model = new Map<string, Item>();
          for (const item of items) {
            await node.run("PutItem", { TableName, Item: item });
            model.set(`${item.pk.S}/${item.sk.N}`, item);
          }
          await node.feed();
          const indexed = [...model.values()]
            .filter((item) =>
              ["color", "gauge", "weekday", "clock"].every((name) => item[name] !== undefined),
            )
            .sort(byKeys);

          const expected = indexed.filter(
            ({ color, gauge, ...item }) =>
              color!.S === "red" &&
              gauge!.N === "1" &&
              fits(sort, item.weekday!.S!, Number(item.clock!.N), weekday),
          );
          if (!forward) expected.reverse();
          const values = { ":c": { S: "red" }, ":s": { N: "1" }, ":d": { S: weekday }, ":h": { N: "5" } };
          const text = `color = :c AND gauge = :s${sort}`;
          const used = Object.entries(values).filter(([name]) => text.includes(name));
          const found = await pages(node, "Query", {
            ...condition(text, Object.fromEntries(used)),
            ScanIndexForward: forward,
            Limit: limit,
          });
          expect(found).toEqual(expected);

          const scanned: Item[] = [];
          for (let Segment = 0; Segment < segments; Segment++) {
            scanned.push(...(await pages(node, "Scan", { Limit: limit, Segment, TotalSegments: segments })));
          }
          expect(scanned.sort(byKeys)).toEqual(indexed);
        },
      ),
      { numRuns: 60, interruptAfterTimeLimit: 15_000 },
    );
  });
});

async function pages(node: SingleNode, operation: string, input: object): Promise<Item[]> {
  const found: Item[] = [];
  let ExclusiveStartKey: object | undefined;
  do {
    const page = await node.run(operation, {
      TableName,
      IndexName: "byColor",
      ...input,
      ...(ExclusiveStartKey && { ExclusiveStartKey }),
    });
    found.push(...page.Items);
    ExclusiveStartKey = page.LastEvaluatedKey;
  } while (ExclusiveStartKey);
  return found;
}

function fits(condition: string, itemDay: string, clock: number, weekday: string): boolean {
  if (condition === "") return true;
  if (condition.includes("begins_with")) return itemDay.startsWith(weekday);
  if (condition.includes("<=")) return itemDay <= weekday;
  if (condition.includes("weekday >")) return itemDay > weekday;
  return itemDay === weekday && (!condition.includes("clock") || clock >= 5);
}

function byKeys(a: Item, b: Item): number {
  for (const name of ["color", "gauge", "weekday", "clock", "pk", "sk"]) {
    const [left, right] = [a[name]!, b[name]!];
    const order =
      left.N === undefined
        ? Number(left.S! > right.S!) - Number(left.S! < right.S!)
        : Number(left.N) - Number(right.N);
    if (order !== 0) return order;
  }
  return 0;
}
