import { expect, it } from "vitest";
import { CLOCK_KEY } from "../../../database/records/change-record.js";
import { versionKey } from "../../../database/records/derived-key.js";
import { collectionKey, itemKey, statisticsKey } from "../../../database/records/record-key.js";
import { keysOfItemWrite, rowsOfItemWrite } from "../../../database/replica/item-rows.js";
import type { TableDefinition } from "../../../database/tables/table-definition.js";

const ADDRESS = { tableId: 7, token: 1, partitionKey: Uint8Array.of(2), sortKey: Uint8Array.of(3) };
const KEY = itemKey(ADDRESS);
const GLOBAL = { id: 4 };
const FEATURES = [false, true].flatMap((local) =>
  [false, true].flatMap((archive) => [false, true].map((global) => ({ local, archive, global }))),
);

it.each(FEATURES)(
  "a write finds each row under its name with local indexes $local, an archive $archive and versions $global",
  ({ local, archive, global }) => {
    const table = {
      id: ADDRESS.tableId,
      localIndexes: local ? [{}] : [],
      derived: { archive: archive ? {} : undefined, global: global ? GLOBAL : undefined },
    } as unknown as TableDefinition;
    // Each row's value is its own key.
    expect(rowsOfItemWrite(keysOfItemWrite(KEY, table), table)).toEqual({
      item: KEY,
      statistics: statisticsKey(ADDRESS.tableId),
      collection: local ? collectionKey(ADDRESS) : undefined,
      clock: archive ? CLOCK_KEY : undefined,
      version: global ? versionKey(GLOBAL.id, KEY) : undefined,
    });
  },
);
