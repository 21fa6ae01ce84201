/** Tests the limits on a request's contents before it is authorized (W8). */
import { expect, it, onTestFinished } from "vitest";
import { batchGetItem } from "../../../database/operations/items/batch-get-item.js";
import { batchWriteItem } from "../../../database/operations/items/batch-write-item.js";
import { renderValue } from "../../../database/validation/render.js";
import { parseInput } from "../../../node/http/input.js";
import { databaseService } from "../../../proto/services.js";
import { Endpoint } from "../http/endpoint.js";

const MANY = 1_000_001;

it("refuses a JSON request with over a million values, not counting commas or braces inside strings", async () => {
  const endpoint = await new Endpoint({ limits: { requestBytesMax: 3 * MANY } }).start();
  onTestFinished(() => endpoint.stop());
  for (const value of [`[${"0,".repeat(MANY)}0]`, "[".repeat(MANY) + "]".repeat(MANY)])
    expect((await endpoint.call("PutItem", `{"\\\\":${value}}`)).text).toMatch(
      /ValidationException.*1000000 values/,
    );
  expect((await endpoint.call("PutItem", { a: `"${"{,".repeat(MANY)}` })).status).toBe(200);
});

it.each([0, 1, 2, 3])(
  "the scan that limits the number of values in a JSON request finds where strings end, even if %i backslashes precede a quote",
  (count) => {
    for (const length of [61, 62, 63, 64, 65, 200]) {
      const json = Buffer.from(`{"a":"${"x".repeat(length)}${"\\".repeat(count)}"${",0".repeat(MANY)}`);
      // After an odd number, the quote is escaped, and the string never ends.
      expect(() => parseInput(json)).toThrow(count % 2 === 0 ? /1000000 values/ : /not valid JSON/);
    }
  },
);

it("refuses a gRPC request with over a million fields, but accepts an equally large one with one field", () => {
  const { requestSerialize, requestDeserialize } = databaseService.PutItem;
  expect(() => requestDeserialize(Buffer.alloc(2 * MANY, "0a00", "hex"))).toThrow(/1000000 fields/);
  const tableName = "x".repeat(2 * MANY);
  expect(requestDeserialize(requestSerialize({ tableName })).tableName).toBe(tableName);
});

it.each([
  [100, batchGetItem],
  [25, batchWriteItem],
])("refuses a batch request that names over %i tables, before any other validation", (max, batch) => {
  const check = (length: number) => () => batch.checkFirst?.({ RequestItems: { ...Array.from({ length }) } });
  expect(check(max)).not.toThrow();
  expect(check(max + 1)).toThrow(`Too many items requested for the ${batch.name} call`);
});

it("a validation error quotes at most a thousand elements of the invalid value, even of nested lists", () => {
  const shown = renderValue(
    { kind: "list", of: { kind: "list", of: { kind: "string" } } },
    Array(100).fill(Array(99).fill("x")),
  );
  expect(shown.match(/x/g)).toHaveLength(990);
  expect(shown).toMatch(/x\], \.\.\.\]$/);
});

const { requestSerialize: encode, requestDeserialize: decode } = databaseService.PutItem;
type Names = Record<string, string>;

it.each([
  ["JSON", (names: Names) => parseInput(Buffer.from(JSON.stringify(names)))],
  ["gRPC", (names: Names) => decode(encode({ expressionAttributeNames: names }))],
])("refuses a %s request with over 128 map keys of 16 KB, but accepts one with 128", (_format, read) => {
  const long = Array.from({ length: 129 }, (_, i) => String(i).padEnd(16_384));
  expect(() => read(Object.fromEntries(long.map((name) => [name, ""])))).toThrow("128 very long names");
  expect(() => read(Object.fromEntries(long.slice(1).map((name) => [name, name])))).not.toThrow();
});
