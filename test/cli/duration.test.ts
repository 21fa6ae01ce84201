import { expect, it } from "vitest";
import { durationOption } from "../../cli/duration.js";
import { formatDuration } from "../../cli/format.js";

const parseDuration = (text: string) => durationOption("--wait", "").parseArg!(text, undefined);

it.each([
  ["500ms", 500],
  ["60s", 60_000],
  ["1.5m", 90_000],
  ["2h", 7_200_000],
])("the CLI parses the duration %s", (text, ms) => expect(parseDuration(text)).toBe(ms));

it.each(["", "60", "s", "-5s", "5 s", "25d", "1e3s"])(
  "the CLI refuses a duration that is malformed or out of range: %j",
  (text) => {
    expect(() => parseDuration(text)).toThrow("It must be a duration");
  },
);

it.each([
  [0, "0 ms"],
  [90_000, "90 s"],
  [600_000, "10 min"],
  [36_000_000, "10 h"],
])("the CLI prints milliseconds as a readable duration (%i ms as %s)", (ms, text) =>
  expect(formatDuration(ms)).toBe(text),
);
