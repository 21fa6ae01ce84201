import { beforeEach, describe, expect, test } from "vitest";
import { StreamChain, type SeenRecord } from "./stream-chain.js";

const number = (index: number, recoveryEpoch = 0): string =>
  `1${String(recoveryEpoch).padStart(10, "0")}${String(index).padStart(15, "0")}000`;
const record = (index: number, before?: string, after?: string, recoveryEpoch = 0): SeenRecord => ({
  sequenceNumber: number(index, recoveryEpoch),
  key: "k",
  before,
  after,
});
const [first, second, third] = [record(1, undefined, "a"), record(2, "a", "b"), record(5, "b")];
const NOTHING = { items: new Map<string, string>(), writes: [] };

describe("the stream checker (I10)", () => {
  let chain: StreamChain;
  const read = (after: number | undefined, ...records: SeenRecord[]): void =>
    chain.read("s", { after: after === undefined ? undefined : number(after), records });

  beforeEach(() => {
    chain = new StreamChain();
  });

  test("accepts rereading from any position, and counts each change once", () => {
    read(undefined, first);
    read(1, second, third);
    read(undefined, first, second);
    chain.read("s", { after: number(5), records: [], isWhole: true });
    chain.check({ ...NOTHING, writes: [{ key: "k", value: "b", end: "ok" }] });
    expect(chain.count).toBe(3);
  });

  test("requires records to be in order", () => {
    expect(() => read(undefined, second, first)).toThrow(/^I10: s shows .* after/);
    expect(() => read(1, first)).toThrow(/^I10: s shows/);
  });

  test("rejects a record that first appears after later ones were seen", () => {
    read(undefined, first, third);
    expect(() => read(1, second)).toThrow(/for the first time/);
  });

  test("rejects a record that disappears or changes its images", () => {
    read(undefined, first, second);
    expect(() => read(undefined, second)).toThrow(/does not show .* any more/);
    expect(() => chain.read("s", { after: number(1), records: [], isWhole: true })).toThrow(/any more/);
    expect(() => read(undefined, record(1, undefined, "x"))).toThrow(/and before as/);
  });

  test.each([
    ["a change is missing", [first, third]],
    ["a change appears twice", [first, second, record(3, "a", "b")]],
    ["nothing has changed", [first, record(2, "a", "a")]],
    ["the item was there before", [second]],
  ])("reports an item's stream records as inconsistent when %s", (_, records) => {
    read(undefined, ...records);
    expect(() => chain.check(NOTHING)).toThrow(/^I10: s shows/);
  });

  test("requires the last image to match the item, with every successful write and no failed one", () => {
    read(undefined, first, second);
    const items = new Map([["k", "b"]]);
    chain.check({ items, writes: [{ key: "k", value: "lost", end: "unknown" }] });
    expect(() => chain.check(NOTHING)).toThrow(/the last image of k is b/);
    expect(() => chain.check({ items: new Map([...items, ["other", "x"]]), writes: [] })).toThrow(/of other/);
    expect(() => chain.check({ items, writes: [{ key: "k", value: "c", end: "ok" }] })).toThrow(
      /was written/,
    );
    expect(() => chain.check({ items, writes: [{ key: "k", value: "a", end: "failed" }] })).toThrow(/failed/);
  });

  test("allows an unsafe recovery to lose the last records, but not to reuse a sequence number", () => {
    read(undefined, first, second);
    chain.recovered("s");
    read(undefined, first, record(2, "a", "c", 7));
    chain.check({ items: new Map([["k", "c"]]), writes: [{ key: "k", value: "b", end: "ok" }] });
    expect(() => read(1, record(2, "a", "d", 7))).toThrow(/and before as/);
  });

  test("allows the surviving replica's entries to replace lost ones after a recovery", () => {
    read(undefined, first, second);
    expect(() => read(1, record(2, "a", "c"))).toThrow(/and before as/);
    chain.recovered("s");
    read(undefined, first, record(2, "a", "c"));
    chain.check({ items: new Map([["k", "c"]]), writes: [{ key: "k", value: "b", end: "ok" }] });
  });
});
