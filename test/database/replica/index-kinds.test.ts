/** Goal: a new kind of index cannot be forgotten in the two lists of record kinds that `records/` keeps below it. */
import { describe, expect, it } from "vitest";
import { rangesOfTable } from "../../../database/records/derived-key.js";
import { rangeOfKind } from "../../../database/records/record-key.js";
import { SCAN_GUARDS } from "../../../database/records/scan-guards.js";
import { INDEX_KINDS } from "../../../database/replica/index-kinds.js";

describe.each(INDEX_KINDS)(
  "the stored rows of each type of index (key prefix $recordKind)",
  ({ recordKind }) => {
    it("are deleted with their table", () => {
      expect(rangesOfTable(7, true)).toContainEqual(rangeOfKind(recordKind, 7));
    });

    it("are followed by a sentinel row, so that a storage scan stops at the end of their key range", () => {
      expect(SCAN_GUARDS.map(({ key }) => key[0])).toContain(recordKind);
    });
  },
);
