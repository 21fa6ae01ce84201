/** Goal: a new kind of index cannot be forgotten in the two lists of record kinds that `records/` keeps below it. */
import { describe, expect, it } from "vitest";
import { compareBytes } from "../../../core/bytes.js";
import { RecordKind } from "../../../core/record-kind.js";
import { queueGuards, rangesOfTable } from "../../../database/records/derived-key.js";
import { SCAN_GUARDS } from "../../../database/records/scan-guards.js";
import { INDEX_KINDS } from "../../../database/replica/index-kinds.js";

describe.each(
  INDEX_KINDS.flatMap((kind) => kind.rangesOf(7, 16).map((range) => ({ ...range, prefix: range.gte[0]! }))),
)("the stored rows of each type of index (key prefix $prefix)", ({ gte, lt, prefix }) => {
  it("are deleted with their table", () => {
    const covering = rangesOfTable(7, true).filter(
      (all) => compareBytes(all.gte, gte) <= 0 && compareBytes(lt, all.lt) <= 0,
    );
    expect(covering).toHaveLength(1);
  });

  it("are followed by a sentinel row, unless they are only read by key", () => {
    const guarded = [...SCAN_GUARDS.map(({ key }) => key[0]), queueGuards(7, 16)[1][0]];
    expect([...guarded, RecordKind.version, RecordKind.meta]).toContain(prefix);
  });
});
