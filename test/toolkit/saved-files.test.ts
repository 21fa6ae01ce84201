/** A file as people save it gives the items of a clean one, and every line of a damaged one is accounted for. */
import fc from "fast-check";
import { describe, expect, it, vi } from "vitest";
import { ApiError, type Item } from "../../toolkit/api.js";
import { parseColumnTypes, ttlLookup } from "../../toolkit/import/csv.js";
import { skipSummary } from "../../toolkit/import/line-counts.js";
import type { Line } from "../../toolkit/import/read-items.js";
import { positionAfter } from "../../core/record-splitter.js";
import { readLines } from "./import-input.js";
import { apiOf, tableWithKey } from "./stand-in.js";

const table = tableWithKey("p", "S");
const strings = (row: Record<string, string>): Item =>
  Object.fromEntries(Object.entries(row).map(([name, S]) => [name, { S }]));
const [ANA, BEN] = [strings({ p: "a", name: "Ana" }), strings({ p: "b", name: "Ben" })];

/** The item, or the lines and why they have none. */
function outcomeOf({ record: { line, lastLine }, write, problem, skip }: Line): Item | string {
  if (write && "PutRequest" in write) return write.PutRequest.Item;
  return `${line}${lastLine > line ? `-${lastLine}` : ""}: ${problem ?? skip}`;
}

async function outcomes(input: string | Buffer, options: Parameters<typeof readLines>[1] = {}) {
  return (await readLines(input, { table, ...options })).map(outcomeOf);
}

const unclosed = (line: number): string => `${line}: the quote that opens field 2 is never closed`;
const badJson = (line: number): unknown => expect.stringMatching(`^${line}: the item is not valid JSON`);

it.each<[string, string, unknown[]]>([
  ["spaces after commas", "p, name, city\na, Ana, Lisbon\n", [{ ...ANA, city: { S: "Lisbon" } }]],
  ["aligned columns", 'name , p\n"Ana" , a\nBen  ,\t"b"\n', [ANA, BEN]],
  ["spaces between quoted names", '"p", "name"\na, Ana\n', [ANA]],
  ["the key in capitals", "P,name\na,Ana\np,name\nb,Ben", [ANA, "3: repeated header", BEN]],
  ["spaces in quotes", 'p, name\na, " A, na "\n', [strings({ p: "a", name: " A, na " })]],
  ["carriage returns", "p,name\ra,Ana\rb,Ben", [ANA, BEN]],
  ["mixed line ends", "p,name\r\na,Ana\rb,Ben\n", [ANA, BEN]],
  ["empty columns", "\ufeffp,name,,\r\na,Ana,,\r\nb,Ben\r\n", [ANA, BEN]],
  ["semicolons", "\ufeffp;name;price\r\na;Ana;1,50\r\n", [{ ...ANA, price: { S: "1,50" } }]],
  ["empty rows", 'p,name\n \n,\n"",""\na,Ana\n', ["2: empty line", "3: empty line", "4: empty line", ANA]],
  ["titles", "People,\n,\n# 2024\np,name\na,Ana\n", ["1: title line", "2: title line", "3: title line", ANA]],
  ["a second header", "p,name\na,Ana\np,name\nb,Ben\n", [ANA, "3: repeated header", BEN]],
  [
    "a second header in another order",
    'p,name\na,Ana\n\ufeff"name","p"\nBen,b',
    [ANA, "3: repeated header", BEN],
  ],
  [
    "a second header with more columns",
    "p\na\np,name\nb,Ben",
    [strings({ p: "a" }), "3: repeated header", BEN],
  ],
  ["a second header with spaces", "name,p\nAna,a\nname, p\nBen, b", [ANA, "3: repeated header", BEN]],
  ["a second header with a capital key", "p,name\na,Ana\nP,name\nb,Ben", [ANA, "3: repeated header", BEN]],
  [
    "a second header with types",
    'p,name\na,Ana\n"p (S)","name (S)"\nb,Ben',
    [ANA, "3: repeated header", BEN],
  ],
  [
    "a second line that tells Excel the delimiter",
    "sep=,\np,name\na,Ana\nsep=,\np,name\nb,Ben",
    ["1: title line", ANA, "4: title line", "5: repeated header", BEN],
  ],
  ["one column, and its name in capitals as a key", "p\nP\n", [strings({ p: "P" })]],
  ["a key that is the name of its column", "p,name\np,Pia\n", [strings({ p: "p", name: "Pia" })]],
  [
    "a row with another delimiter",
    "p,name\nb;Ben\n",
    ["2: the fields are separated by semicolons, not by commas"],
  ],
  ["an unclosed quote", 'p,name\nx,"Best offer\na,Ana\nb,Ben\n', [unclosed(2), ANA, BEN]],
  ["an unclosed quote before a quoted field", 'p,name\rx,"Best\ra,Ana\rb,"Ben"\r', [unclosed(2), ANA, BEN]],
  ["two unclosed quotes", 'p,name\nx,"1\na,Ana\ny,"2\nb,Ben', [unclosed(2), ANA, unclosed(4), BEN]],
  [
    "a bad record whose text looks like rows",
    'p,name\nx,"Dear\nb,Ben\nbye"!\na,Ana\n',
    ["2-4: field 2 goes on after its closing quote", ANA],
  ],
  ["a unit that looks like a type", "p,volume (L)\na,2\n", [strings({ p: "a", "volume (L)": "2" })]],
  ["an apostrophe, but no byte order mark", "p,name\na,'=1\n", [strings({ p: "a", name: "'=1" })]],
  [
    "an export that Excel has saved again",
    "\ufeffp,tel,n\r\na,'+49,7\r\n",
    [strings({ p: "a", tel: "+49", n: "7" })],
  ],
  [
    "the header of AWS's older console",
    '"p (S)","n (N)","tags (SS)","ns (NS)","ok (BOOL)","m (M)","l (L)","n (S)"\n' +
      '"a","1","{ ""x"", ""y"" } ","{ 1, 2.5 } ","true","{ ""k"" : { ""N"" : ""7"" } }","[ { ""S"" : ""z"" } ]",\n' +
      '"b",,,,,,,"one"\n"c",,,,,"{ ""k"" : 7 }",,\n',
    [
      {
        ...{ p: { S: "a" }, n: { N: "1" }, tags: { SS: ["x", "y"] }, ns: { NS: ["1", "2.5"] } },
        ...{ ok: { BOOL: true }, m: { M: { k: { N: "7" } } }, l: { L: [{ S: "z" }] } },
      },
      strings({ p: "b", n: "one" }),
      expect.stringMatching(/^4: "m.k" is not DynamoDB JSON/),
    ],
  ],
  [
    "a first line of JSON that is cut in a list",
    '{"p":"x","tags":["a",\n{"p":"y"}\n{"p":"z"}\n',
    [badJson(1), strings({ p: "y" }), strings({ p: "z" })],
  ],
  ["one line of JSON after a cut one", '{"p":"x","m":\n{"p":"y"}', [badJson(1), strings({ p: "y" })]],
  [
    "an object that is not indented",
    '{"p":"x","l":[\n{"p":"y"}\n]}\n',
    [{ p: { S: "x" }, l: { L: [{ M: strings({ p: "y" }) }] } }],
  ],
])("an import reads a file with %s, and can resume after each line", async (_what, input, expected) => {
  for (const chunkBytes of [1, 5, 65_536]) expect(await outcomes(input, { chunkBytes })).toEqual(expected);
  for (const [i, { record }] of (await readLines(input, { table })).entries())
    expect(await outcomes(input, { after: positionAfter(record) })).toEqual(expected.slice(i + 1));
});

it("an unclosed quote costs one line, also if more than the longest record follows it", async () => {
  const rows = `a,${"x".repeat(100_000)}\n`.repeat(50);
  const lines = await readLines(`p,name\nx,"Best offer\n${rows}`, { table });
  expect(lines.map(({ problem }) => problem)).toEqual([
    expect.stringContaining("never closed"),
    ...Array(50),
  ]);
});

it.each([
  ["P,P\na,b\n", 'there is no column "p" in exactly this letter case'],
  ["name,kind\nx,p\n", 'there is no column "p"'],
  ["p,name, name\n", 'two columns have the same name, "name"'],
  ['```json\n[\n{"p": "a"},\n{"p": "b"},\n]\n```', "a code fence"],
  ['// Today\n[\n  {\n    "p": "a"\n  }\n]', "JSON with a comment"],
])("an import refuses %j, and names the cause", async (input, cause) => {
  await expect(outcomes(input)).rejects.toThrow(cause);
});

it("an import keeps spaces that the header does not have, and says so", async () => {
  const onNote = vi.fn<(text: string) => void>();
  expect(await outcomes("p,name,n\na, Ana, 7\n", { onNote, types: parseColumnTypes("n:N") })).toEqual([
    { p: { S: "a" }, name: { S: " Ana" }, n: { N: "7" } },
  ]);
  expect(onNote.mock.calls).toEqual([[expect.stringContaining("kept the spaces")]]);
});

it("an import notes rows that two stray quotes have made one valid item", async () => {
  const onNote = vi.fn<(text: string) => void>();
  expect(await outcomes('p,name\nx,"Best\na,Ana\nb,5"\nc,"two\nlines"\n', { onNote })).toHaveLength(2);
  expect(onNote.mock.calls).toEqual([
    ["file: lines 2 to 4 are one item, but look like rows; check their quotes"],
  ]);
});

it.each([
  ["values that name columns", "p,name,city", "x,p,name"],
  ["a column's name twice", "p,name,city", "p,name,name"],
  ["only the key's name", "p,name,city", "p,age,town"],
  ["the names without quotes, in an export", '\ufeff"p","name","city"', "p,name,city"],
])("an import takes a line with %s for a row, and names it", async (_what, header, row) => {
  const onNote = vi.fn<(text: string) => void>();
  const [p, name, city] = row.split(",") as [string, string, string];
  expect(await outcomes(`${header}\n${row}\na,Ana,\n`, { onNote })).toEqual([
    strings({ p, name, city }),
    ANA,
  ]);
  expect(onNote.mock.calls).toEqual([
    [expect.stringContaining("line 2 is taken for an item, but looks like")],
  ]);
});

it("an import says that a second header has changed the columns", async () => {
  const onNote = vi.fn<(text: string) => void>();
  const input = "p,name\na,Ana\np,name\na,Ana\nname,p\nBen,b\n";
  expect(await outcomes(input, { onNote })).toEqual([
    ANA,
    "3: repeated header",
    ANA,
    "5: repeated header",
    BEN,
  ]);
  expect(onNote.mock.calls).toEqual([
    ["file: the rows below line 5 are read by its columns, which differ from those above"],
  ]);
});

it("an import of raw CSV takes every field as it is", async () => {
  expect(await outcomes("\ufeffp, v\np, v\n'=a,1\n", { format: "raw-csv" })).toEqual([
    strings({ p: "p", " v": " v" }),
    strings({ p: "'=a", " v": "1" }),
  ]);
});

it("an import says how many lines it skipped, and why", () => {
  expect(skipSummary({})).toBeUndefined();
  expect(skipSummary({ "empty line": 1_200, "repeated header": 1, "value of another list": 2 })).toBe(
    "skipped 1,200 empty lines, 1 repeated header, 2 values of another list",
  );
});

describe("the CSV column of the TTL attribute", () => {
  const input = "p,expires\na,1700000000\nb,\nc,tomorrow\n";
  const lookup = (DescribeTimeToLive: () => Promise<object>, onNote = (_text: string) => {}) =>
    ttlLookup(apiOf({ DescribeTimeToLive }), "things", onNote, new AbortController().signal);
  const ttl = (TimeToLiveStatus: string) =>
    vi.fn(async () => ({ TimeToLiveDescription: { TimeToLiveStatus, AttributeName: "expires" } }));

  it("is a number, unless the user gives it another type or TTL is off", async () => {
    const call = ttl("ENABLED");
    const ttlAttribute = lookup(call);
    await outcomes('{"p": "a"}', { ttlAttribute });
    expect(call).not.toHaveBeenCalled();
    expect(await outcomes(input, { ttlAttribute })).toEqual([
      { p: { S: "a" }, expires: { N: "1700000000" } },
      strings({ p: "b" }),
      '4: expires must be a number, not "tomorrow"',
    ]);
    for (const options of [
      { ttlAttribute, types: parseColumnTypes("expires:S") },
      { ttlAttribute: lookup(ttl("DISABLING")) },
    ])
      expect((await outcomes(input, options))[2]).toEqual(strings({ p: "c", expires: "tomorrow" }));
    expect(call).toHaveBeenCalledOnce();
  });

  it("gets a note if the user may not ask for it, and no other failure is ignored", async () => {
    const onNote = vi.fn<(text: string) => void>();
    const failing = (code: string) => lookup(() => Promise.reject(new ApiError(code, code)), onNote);
    expect(await outcomes(input, { ttlAttribute: failing("AccessDeniedException") })).toHaveLength(3);
    expect(onNote.mock.calls).toEqual([[expect.stringContaining("DescribeTimeToLive")]]);
    await expect(outcomes(input, { ttlAttribute: failing("ECONNRESET") })).rejects.toThrow("ECONNRESET");
  });
});

describe("every line of a damaged file is imported, skipped for a reason, or rejected by its number", () => {
  const text = fc.string({ unit: fc.constantFrom(...'ab é,;"{[\\\n'.split("")), maxLength: 6 });
  /** Changes the text of a row at some place. */
  const damage = fc.record({
    at: fc.nat(),
    cuts: fc.boolean(),
    inserted: fc.constantFrom("", '"', ',"', ",", "\n", "\n\n", "\r", "[", "{", "\0", "\ufffd"),
  });
  const rows = fc.array(fc.record({ name: text, damage: fc.option(damage, { freq: 2 }) }), { maxLength: 8 });
  const chunkBytes = fc.integer({ min: 1, max: 50 });
  const quoted = (value: string): string =>
    /[",\n]|^$/.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
  const FORMATS = {
    csv: {
      start: ["p,name"],
      lineEnds: /\r\n?|\n/,
      row: (p: string, name: string) => `${p},${quoted(name)}`,
    },
    jsonl: {
      start: [],
      lineEnds: /\n/,
      row: (p: string, name: string) => JSON.stringify({ p, name, list: [{ p: "inner" }] }),
    },
  };

  it.each(["csv", "jsonl"] as const)("in %s", async (format) => {
    const { start, lineEnds, row } = FORMATS[format];
    const check = fc.asyncProperty(
      rows,
      fc.constantFrom("\n", "\r\n"),
      chunkBytes,
      async (all, end, chunkBytes) => {
        const texts = all.map(({ name, damage }, i) => {
          const clean = row(`r${i}`, name);
          if (damage === null) return clean;
          const at = damage.at % clean.length;
          return clean.slice(0, at) + damage.inserted + (damage.cuts ? "" : clean.slice(at));
        });
        const before = (i: number): string =>
          [...start, ...texts.slice(0, i)].map((one) => one + end).join("");
        // The last row is whole, so that the file has an item.
        const file = before(all.length) + row("last", "");
        const bytes = Buffer.from(
          Buffer.from(file).toString("latin1").replaceAll("\xef\xbf\xbd", "\xff"),
          "latin1",
        );
        let lines: Line[];
        try {
          lines = await readLines(bytes, { table, format, chunkBytes });
        } catch (error) {
          expect((error as Error).message).toMatch(/nothing was imported$/);
          return;
        }

        const linesAt = (number: number): Line[] =>
          lines.filter(({ record }) => record.line <= number && number <= record.lastLine);
        for (const [i, content] of file.split(lineEnds).entries()) {
          if (i < start.length || (format === "jsonl" && content.trim() === "")) continue;
          expect(linesAt(i + 1).length, `line ${i + 1}`).toBeGreaterThan(0);
          if (format === "csv") expect(linesAt(i + 1)).toHaveLength(1);
          for (const { skip } of linesAt(i + 1)) if (skip) expect(content).toMatch(/^[\s,"]*$/);
        }
        // A whole row gives its item, unless a damaged one before it has it in its own lines.
        for (const [i, { name, damage }] of all.entries()) {
          const number = before(i).split(lineEnds).length;
          const [line] = linesAt(number);
          if (damage === null && line!.record.line === number)
            expect(outcomeOf(line!)).toMatchObject(strings({ p: `r${i}`, name }));
        }
      },
    );
    await fc.assert(check, { numRuns: 500 });
  });

  it("and a line that is cut off takes no other with it", async () => {
    const cuts = fc.array(fc.option(fc.nat(), { freq: 2 }), { maxLength: 6 });
    const check = fc.asyncProperty(
      fc.constantFrom("csv", "jsonl"),
      cuts,
      chunkBytes,
      async (format, all, chunkBytes) => {
        const { start, row } = FORMATS[format];
        // Two cut lines in a row can be the start of one object.
        const isCut = (i: number): boolean => all[i] !== null && i % 2 === 0;
        const texts = all.map((at, i) => {
          const clean = row(`r${i}`, "a, b");
          return isCut(i) ? clean.slice(0, clean.length - 1 - (at! % (clean.length - 7))) : clean;
        });
        const found = await outcomes([...start, ...texts, row("last", "z")].join("\n"), {
          format,
          chunkBytes,
        });
        expect(found.map((one) => (typeof one === "string" ? parseInt(one) : one["p"]!.S))).toEqual([
          ...all.map((_, i) => (isCut(i) ? i + 1 + start.length : `r${i}`)),
          "last",
        ]);
      },
    );
    await fc.assert(check, { numRuns: 300 });
  });
});
