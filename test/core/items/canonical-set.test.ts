/** The expected orders and messages were recorded from DynamoDB in mid-2026. */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { sortSet, unionSets, type SetType } from "../../../core/items/canonical-set.js";

const tiny = `0.${"0".repeat(129)}1`;

describe("sortSet", () => {
  it.each<[SetType, string[]]>([
    ["SS", ["", " ", "0", "10", "9", "A", "Z", "_", "a", "aa", "b", "~", "é", "ｚ", "😀"]],
    ["NS", ["-10", "-1", "-0.5", `-${tiny}`, "0", tiny, "0.5", "2.5", "9", "10", "100", "9".repeat(38)]],
    ["BS", ["", "AA==", "AQ==", "AQA=", "AQAA", "Ag==", "fw==", "gA==", "/w=="]],
  ])("sorts %s, whatever the input order", (type, sorted) => {
    fc.assert(
      fc.property(fc.shuffledSubarray(sorted, { minLength: sorted.length }), (members) => {
        sortSet(type, members);
        expect(members).toEqual(sorted);
      }),
    );
  });

  const invalid = "One or more parameter values were invalid: Input collection";
  it.each<[SetType, string[], string]>([
    ["SS", ["b", "a", "b"], `${invalid} ["a", "b", "b"] contains duplicates.`],
    ["SS", ["c", "a", "c", "b"], `${invalid} ["a", "c", "c", "b"] contains duplicates.`],
    ["BS", ["/w==", "AA==", "AA=="], `${invalid} ["AA==","/w==","AA=="]of type BS contains duplicates.`],
    ["NS", ["2", "1", "2"], `${invalid} contains duplicates.`],
  ])("refuses a duplicate member of %s in %j", (type, members, message) => {
    expect(() => {
      sortSet(type, members);
    }).toThrow(message);
  });
});

it("unionSets returns the sorted union of two sets", () => {
  expect(unionSets("NS", ["1", "10"], ["9", "1", "-3"])).toEqual(["-3", "1", "9", "10"]);
});
