/** CSV that leaves Covey runs nothing in a spreadsheet, and an import gives its items back. test/long has a real spreadsheet. */
import { Writable } from "node:stream";
import fc from "fast-check";
import { expect, it } from "vitest";
import type { DataContext } from "../../cli/data/context.js";
import { printRows } from "../../cli/data/output.js";
import type { Item } from "../../toolkit/api.js";
import { parseColumnTypes } from "../../toolkit/import/csv.js";
import { rowOf } from "../../toolkit/values.js";
import { formatHeader, formatItems } from "../../toolkit/write-items.js";
import type { CsvFormat } from "../../toolkit/write-csv.js";
import { read } from "./import-input.js";
import { tableWithKey } from "./stand-in.js";

const table = tableWithKey("p", "S");

function exported(items: Item[], columns: string[], format: CsvFormat = "csv"): string {
  return formatHeader({ format, columns }) + formatItems(items, { format, columns });
}

/** What `covey scan` prints, or `covey sql` for several statements. */
async function printed(results: Item[][], columns: string[], output: CsvFormat = "csv", isTTY = false) {
  let text = "";
  const stream = new Writable({ write: (chunk, _encoding, done) => done(void (text += chunk)) });
  const context = { stdout: () => Object.assign(stream, { isTTY }) } as unknown as DataContext;
  for (const items of results)
    await printRows(context, [items.map((item) => rowOf(item, false))], { output, columns });
  return text;
}

const itemsIn = async (file: string, options = {}) =>
  (await read(file, { table, ...options })).map(([, item]) => item);

it.each([
  ["=cmd()", "'=cmd()"],
  ["+1", "'+1"],
  ["-5", "'-5"],
  ["@a", "'@a"],
  ["＝1", "'＝1"],
  [" =1", "' =1"],
  ["\0=1", "'\0=1"],
  ["\ta", `"'\ta"`],
  ["'=1", "''=1"],
  ["x;=2+2", `"x;'=2+2"`],
  ['x;"=2+2"', `"x;'""=2+2"""`],
  ["x\n=2+2", `"x\n'=2+2"`],
  ["'tis a-b=c", "'tis a-b=c"],
  ["Köln", "Köln"],
  ["7", '"7"'],
  ["true", '"true"'],
])("the text %j is written as %j", async (S, cell) => {
  const items = [{ p: { S: "a" }, v: { S } }];
  const file = `\ufeff"p","v"\na,${cell}\n`;
  expect([exported(items, ["p", "v"]), await printed([items], ["p", "v"])]).toEqual([file, file]);
  expect(await itemsIn(file)).toEqual(items);
});

it("numbers are not escaped, and a row that starts with a minus sign has all its text in quotes", () => {
  expect(exported([{ n: { N: "-5" }, p: { S: "1+cmd" }, m: { N: "-0.5" } }], ["n", "p", "m"])).toBe(
    '\ufeff"n","p","m"\n-5,"1+cmd",-0.5\n',
  );
});

it("raw CSV has the values as they are, and a terminal gets no byte order mark", async () => {
  const items = [{ p: { S: "=1" }, "@n": { N: "-1" }, e: { S: "" }, l: { L: [{ S: "a" }] } }];
  const [columns, file] = [["p", "@n", "e", "l"], 'p,@n,e,l\n=1,-1,"","[""a""]"\n'];
  expect([exported(items, columns, "raw-csv"), await printed([items], columns, "raw-csv")]).toEqual([
    file,
    file,
  ]);
  expect(await printed([[{ p: { S: "=1" } }]], ["p"], "csv", true)).toBe(`"p"\n'=1\n`);
});

it("several results in one output have one byte order mark, and can be imported", async () => {
  const items = [{ p: { S: "=1" } }, { p: { S: "p" } }];
  const file = await printed([items, items], ["p"]);
  expect(file.lastIndexOf("\ufeff")).toBe(0);
  expect(await itemsIn(file)).toEqual([...items, ...items]);
});

it("lists, maps, sets and binary values come back if their types are given", async () => {
  const items = [
    {
      ...{ p: { S: "a" }, l: { L: [{ S: ";=1" }, { N: "-1" }] }, b: { B: "+w==" } },
      ...{ ss: { SS: ["a;-", "b"] }, ns: { NS: ["-1", "2"] }, bs: { BS: ["+w==", "AA=="] } },
    },
  ];
  const types = parseColumnTypes("l:JSON,b:B,ss:SS,ns:NS,bs:BS");
  expect(await itemsIn(exported(items, Object.keys(items[0]!)), { types })).toEqual(items);
});

it("no cell starts a formula however the file is split, and an import gives the same items", async () => {
  const unit = fc.constantFrom(...`=+-@'", ;\t\r\n\0\ufeffp1é`.split(""), "true", "null");
  const text = fc.string({ unit, maxLength: 6 });
  const name = text.filter((one) => one !== "" && one !== "p");
  const value = fc.oneof(
    { weight: 4, arbitrary: text.map((S) => ({ S })) },
    { weight: 1, arbitrary: fc.constantFrom({ N: "-1.5" }, { N: "0" }, { BOOL: false }, { NULL: true }) },
  );
  const rows = fc.array(fc.tuple(text.filter(Boolean), value));
  const check = fc.asyncProperty(name, rows, async (column, all) => {
    const items = all.map(([S, one]): Item => ({ p: { S }, [column]: one }));
    const file = exported(items, ["p", column]);
    expect(await printed([items], ["p", column])).toBe(file);
    expect(await itemsIn(file)).toEqual(items);
    const fields = Array.from(file.slice(1).matchAll(/"(?:[^"]|"")*"|[^,\n]+/g), ([field]) => field);
    for (const cell of [...fields, ...file.slice(1).split(/[;\t\r\n]/)])
      if (cell !== "-1.5") expect(cell).not.toMatch(/^["\s\0]*[=+\-@]/);
  });
  await fc.assert(check, { numRuns: 500 });
});
