import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DamagedObjectError } from "../../../core/object-store.js";
import { BaseWriter } from "../../../database/backup/objects/base-writer.js";
import { Inspection } from "../../../database/backup/objects/inspection.js";
import { parseName, segmentName } from "../../../database/backup/objects/names.js";
import type { Point } from "../../../database/backup/objects/point.js";
import { readPoint, readVersions, type ReadOptions } from "../../../database/backup/objects/read-point.js";
import { SegmentWriter } from "../../../database/backup/objects/segment-writer.js";
import { IS_LONG } from "../../harness/mode.js";
import { collect, KEYS, signal, TestArchive, textOf, type Write } from "./test-archive.js";

const RUNS = { numRuns: IS_LONG ? 5_000 : 120 };
const LAST_SECOND = 30;
const MEBIBYTE = 2 ** 20;

const writes = fc.array(
  fc.record({
    second: fc.nat(LAST_SECOND - 1),
    key: fc.nat(KEYS.length - 1),
    value: fc.option(fc.oneof(fc.string({ unit: "binary" }), fc.constant('\t\n,"old":null}')), {
      nil: undefined,
      freq: 4,
    }),
  }),
  { maxLength: 120, size: "max" },
);

const scenarios = fc.record({
  writes,
  start: fc.nat(10),
  scanSeconds: fc.nat(8),
  isFirstBase: fc.boolean(),
  scanDelays: fc.array(fc.nat(), { minLength: KEYS.length, maxLength: KEYS.length }),
  itemsPerObject: fc.integer({ min: 1, max: 6 }),
  rounds: fc.array(
    fc.record({ to: fc.nat(LAST_SECOND), loses: fc.boolean(), spillEvery: fc.integer({ min: 1, max: 30 }) }),
  ),
  seconds: fc.tuple(fc.nat(), fc.nat()),
  limits: fc.record({
    memoryBytes: fc.constantFrom(1, 2_000, MEBIBYTE),
    blockBytes: fc.constantFrom(1, 500, MEBIBYTE),
    mergeWidth: fc.integer({ min: 2, max: 4 }),
  }),
  choice: fc.nat(),
});
type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never;

async function build(scenario: Scenario) {
  const { start, scanSeconds, isFirstBase, scanDelays, itemsPerObject, rounds, limits } = scenario;
  const archive = new TestArchive(scenario.writes.map((write): Write => ({ ...write })));
  const end = start + scanSeconds;
  let logFrom = 0;
  for (const round of [...rounds, { to: LAST_SECOND }]) {
    await archive.round(round.to, { ...round, oldItemsUntil: isFirstBase ? end : 0 });
    if (archive.logEnd <= start) logFrom = archive.logEnd;
  }
  const validFrom = isFirstBase ? start : end;
  const secondOf = (key: number): number => start + (scanDelays[key]! % (scanSeconds + 1));
  const base = await archive.writeBase({ start, end, validFrom, logFrom }, secondOf, itemsPerObject);
  const [from, to] = scenario.seconds
    .map((n) => validFrom + (n % (LAST_SECOND + 5 - validFrom)))
    .sort((a, b) => a - b);
  const expected = archive.itemsAt(to!).filter((item) => item !== undefined);
  return {
    archive,
    from: from!,
    point: archive.pointAt(base, to!),
    expected,
    options: { ...archive.options, limits },
  };
}

async function read(archive: TestArchive, point: Point, options: ReadOptions = archive.options) {
  return (await collect(readPoint(archive.store, point, options))).flatMap(({ items }) => items.map(textOf));
}

async function problemsOf(
  archive: TestArchive,
  point: Point,
  how: "open" | "find",
): Promise<readonly string[]> {
  const inspection = new Inspection(archive.store, archive.options);
  if (how === "open")
    for (const step of [inspection.openBase(point), inspection.openLog(point)]) await collect(step);
  else await Promise.all([inspection.findBase(point), inspection.findLog(point)]);
  return inspection.findings.problems;
}

describe("reading the continuous backup of a random history of writes", () => {
  it("returns the items as of a given second, and can resume after any page", async () => {
    const property = fc.asyncProperty(scenarios, async (scenario) => {
      const { archive, point, expected, options } = await build(scenario);
      const pages = await collect(readPoint(archive.store, point, options));
      expect(pages.flatMap(({ items }) => items.map(textOf))).toEqual(expected);
      const fractions = pages.map(({ fraction }) => fraction);
      expect(fractions).toEqual([...fractions.slice(0, -1).sort((a, b) => a - b), 1]);

      const done = pages.slice(0, 1 + (scenario.choice % pages.length));
      const rest = await read(archive, point, { ...options, after: done.at(-1)!.cursor });
      expect([...done.flatMap(({ items }) => items.map(textOf)), ...rest]).toEqual(expected);
      expect(archive.scratch.files.size).toBe(0);
      expect([
        ...(await problemsOf(archive, point, "open")),
        ...(await problemsOf(archive, point, "find")),
      ]).toEqual([]);
    });
    await fc.assert(property, RUNS);
  });

  it("returns each item as of the start and the end of a period, with the time of its last change", async () => {
    const property = fc.asyncProperty(scenarios, async (scenario) => {
      const { archive, from, point, options } = await build(scenario);
      const [before, after] = [archive.itemsAt(from), archive.itemsAt(point.second)];
      const expected = KEYS.map((_, key) => {
        const seconds = scenario.writes.filter((one) => one.key === key).map(({ second }) => second);
        const changedIn = seconds
          .sort((a, b) => a - b)
          .findLast((second) => second >= from && second < point.second);
        return [before[key], after[key], changedIn];
      });
      const pages = await collect(readVersions(archive.store, point, from, options));
      const actual = pages.flatMap(({ items }) =>
        items.map((one) => [textOf(one.before), textOf(one.after), one.changedIn]),
      );
      const isKnown = (row: readonly unknown[]): boolean => row.some((value) => value !== undefined);
      expect(actual.filter(isKnown)).toEqual(expected.filter(isKnown));
    });
    await fc.assert(property, RUNS);
  });

  it("gives the right items or fails if an object is damaged, and verification reports the same damage", async () => {
    let failures = 0;
    const damages = fc.constantFrom("delete", "flip", "swap");
    const property = fc.asyncProperty(scenarios, damages, fc.nat(), async (scenario, how, choice) => {
      const { archive, point, expected, options } = await build(scenario);
      const names = archive.names();
      const name = names[scenario.choice % names.length]!;
      archive.damage(name, how, choice);
      const result = await read(archive, point, options).catch((error: unknown) => error);
      expect(archive.scratch.files.size).toBe(0);
      if (!(result instanceof DamagedObjectError)) {
        expect(result).toEqual(expected);
        expect(await problemsOf(archive, point, "open")).toEqual([]);
        return;
      }
      failures++;
      // The name of a missing segment can only be derived from its neighbors.
      if (how !== "delete" || parseName(name)?.kind !== "segment") expect(result.objectName).toBe(name);
      expect(await problemsOf(archive, point, "open")).toEqual([result.message]);
      if (how === "delete") expect(await problemsOf(archive, point, "find")).toEqual([result.message]);
    });
    await fc.assert(property, RUNS);
    expect(failures).toBeGreaterThan(RUNS.numRuns / 4);
  });
});

describe("reading a continuous backup (a snapshot plus a change log)", () => {
  const span = { start: 2, end: 2, validFrom: 2, logFrom: 0 };

  async function archiveOf(options = {}) {
    const archive = new TestArchive(KEYS.map((_, key) => ({ second: key, key, value: "x" })));
    for (const to of [5, 10, 15, 20, 25]) await archive.round(to, options);
    return { archive, point: archive.pointAt(await archive.writeBase(span), 25) };
  }

  it.each([0, 10, 20])(
    "fails and names the file if the log segment starting at second %i is missing (B14)",
    async (from) => {
      const { archive, point } = await archiveOf();
      const name = segmentName("archive", from, from + 5);
      archive.damage(name, "delete");
      await expect(read(archive, point)).rejects.toThrow(`the backup object ${name} is missing`);
    },
  );

  it("reports every missing log segment when verifying, not only the first", async () => {
    const { archive, point } = await archiveOf();
    const names = [segmentName("archive", 5, 10), segmentName("archive", 15, 20)];
    for (const name of names) archive.damage(name, "delete");
    expect(await problemsOf(archive, point, "find")).toEqual(
      names.map((name) => `the backup object ${name} is missing`),
    );
  });

  it("fails if a snapshot file was replaced by a validly encrypted file with other content", async () => {
    const { archive, point } = await archiveOf();
    const name = archive.names().find((one) => one.includes("/base/") && !one.endsWith(".list"))!;
    await archive.store.put(name, new Uint8Array(), signal);
    await expect(read(archive, point)).rejects.toMatchObject({ objectName: name });
  });

  it("fails if the snapshot is newer than the requested time, and the log lacks the old item needed to roll a write back (B10)", async () => {
    const { archive, point } = await archiveOf({ oldItemsUntil: 0 });
    const early = { ...point, base: { ...point.base, end: 9 }, second: 3 };
    await expect(read(archive, early)).rejects.toThrow(/has a change without its old item/);
  });

  it("detects, when verifying, a snapshot that differs from the previous snapshot plus the log", async () => {
    const { archive, point } = await archiveOf();
    const problemsAfterScanAt = async (second: number) => {
      const base = await archive.writeBase({ start: 20, end: 20, validFrom: 20, logFrom: 20 }, () => second);
      const inspection = new Inspection(archive.store, archive.options);
      await collect(inspection.compare({ ...point, second: 20 }, archive.pointAt(base, 20)));
      return inspection.findings.problems;
    };
    expect(await problemsAfterScanAt(20)).toEqual([]);
    expect(await problemsAfterScanAt(19)).toEqual([expect.stringContaining(point.base.list)]);
  });

  it("uses temporary files only when short of memory, and deletes them if the caller stops early", async () => {
    const { archive, point } = await archiveOf();
    await read(archive, point);
    expect(archive.scratch.writeCount).toBe(0);
    const limits = { memoryBytes: 1, blockBytes: 1, mergeWidth: 3 };
    for await (const { items } of readPoint(archive.store, point, { ...archive.options, limits }))
      if (items.length > 0) {
        // 23 runs, merged in threes: 2 · 9 + 1 · 3 + 2.
        expect(archive.scratch.files.size).toBe(5);
        break;
      }
    expect(archive.scratch.files.size).toBe(0);
  });

  it("stops with ServiceUnavailable when the caller aborts it", async () => {
    const { archive, point } = await archiveOf();
    const stop = new AbortController();
    const pages = readPoint(archive.store, point, { ...archive.options, signal: stop.signal });
    await pages.next();
    stop.abort();
    await expect(collect(pages)).rejects.toMatchObject({ code: "ServiceUnavailable" });
  });
});

it("backup snapshots and change logs split large data into JSON Lines files of at most 16 MiB", async () => {
  const archive = new TestArchive([]);
  const item = Buffer.from(JSON.stringify({ text: { S: "x".repeat(2 * MEBIBYTE) } }));
  const segment = new SegmentWriter(archive.store, "archive", 0, archive.newId);
  const base = new BaseWriter(archive.store, "archive", 0, archive.newId);
  for (const key of KEYS.slice(0, 9)) base.add({ ...key, item });
  for (const key of KEYS.slice(0, 5)) segment.add({ ...key, second: 0, item, old: { item } });
  await Promise.all([segment.finish(1, signal), base.finish(signal)]);
  let items = 0;
  for (const name of archive.names()) {
    const content = await archive.store.get(name, signal);
    expect(content.length).toBeLessThanOrEqual(16 * MEBIBYTE);
    items += textOf(content)!
      .trimEnd()
      .split("\n")
      .filter((line) => "new" in JSON.parse(line)).length;
  }
  expect(items).toBe(14);
});

it("a backup snapshot of 600 files keeps its checkpoint small, and a resumed read skips the files already read", async () => {
  const archive = new TestArchive([]);
  const writer = new BaseWriter(archive.store, "archive", 0, archive.newId);
  for (let token = 0; token < 600; token++) {
    writer.add({ token, key: Uint8Array.of(1), item: Buffer.from(`{"id":{"N":"${token}"}}`) });
    expect(JSON.stringify(await writer.flush(signal)).length).toBeLessThan(4_000);
  }
  const point = archive.pointAt(
    { start: 0, end: 0, validFrom: 0, logFrom: 0, ...(await writer.finish(signal)) },
    0,
  );
  const all = (await collect(readVersions(archive.store, point, 0, archive.options))).flatMap(
    ({ items }) => items,
  );
  expect(all).toHaveLength(600);
  let gets = 0;
  archive.bucket.before = () => void gets++;
  expect(await read(archive, point, { ...archive.options, after: all[597]!.cursor })).toHaveLength(2);
  expect(gets).toBeLessThan(10);
});
