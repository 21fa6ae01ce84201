import { expect, it } from "vitest";
import { DURATION, formatQuantity, parseQuantity, SIZE } from "../../../node/config/quantities.js";

const MALFORMED = ["", " ", "-1", "1e3", "0x10", ".5", "1.", "1,000", "10x", "1constructor", "Infinity"];

it.each([
  ["0", 0],
  ["4096", 4_096],
  ["7B", 7],
  ["128MiB", 134_217_728],
  ["1.5GiB", 1_610_612_736],
  ["2MB", 2_000_000],
  ["9007199254740991", Number.MAX_SAFE_INTEGER],
])("a size setting written as %s is parsed as %i bytes", (text, bytes) =>
  expect(parseQuantity(SIZE, text)).toBe(bytes),
);

it.each([
  ["0", 0],
  ["0s", 0],
  ["500ms", 500],
  ["10s", 10_000],
  ["1.5m", 90_000],
  ["1.1h", 3_960_000],
  ["30d", 2_592_000_000],
])("a duration setting written as %s is parsed as %i ms", (text, ms) =>
  expect(parseQuantity(DURATION, text)).toBe(ms),
);

it("refuses text that is not a size", () => {
  const texts = [
    ...MALFORMED,
    "MiB",
    "1.5",
    "0.1KiB",
    "10s",
    "1M",
    "1mib",
    "1 MiB",
    "9007199254740992",
    "8388608GiB",
  ];
  expect(texts.filter((text) => parseQuantity(SIZE, text) !== undefined)).toEqual([]);
});

it("refuses text that is not a duration", () => {
  const texts = [
    ...MALFORMED,
    "s",
    "10",
    "-1s",
    "0.5ms",
    "1MiB",
    "1M",
    "1h30m",
    "1s\n",
    `${"9".repeat(400)}d`,
  ];
  expect(texts.filter((text) => parseQuantity(DURATION, text) !== undefined)).toEqual([]);
});

it("formats sizes and durations exactly, in the largest unit that fits", () => {
  const sizes = [0, 1_025, 4_096, 2 ** 27, 5e6].map((bytes) => formatQuantity(SIZE, bytes));
  expect(sizes).toEqual(["0", "1025B", "4KiB", "128MiB", "5MB"]);
  const durations = [1_500, 90_000, 60_000].map((ms) => formatQuantity(DURATION, ms));
  expect(durations).toEqual(["1500ms", "90s", "1m"]);
});
