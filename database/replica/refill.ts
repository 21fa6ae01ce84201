/**
 * Gives a child that has started empty the rows that its parent still has (L22). They are copied as they are stored, while the
 * child is not cut over yet and so serves no client.
 */
import { firstDepthOf } from "../../core/partition-map.js";
import type { Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import {
  TOO_EARLY,
  type Effect,
  type PartitionView,
  type Row,
  type WriteCommand,
} from "../../replication/machine.js";
import type { RefillCommand, UnsweptRequest } from "../commands/split-commands.js";
import { itemKeyOfVersionKey, versionKey } from "../records/derived-key.js";
import { localIndexOfKey, tableIdOfItemKey } from "../records/record-key.js";
import { expandedLengthOf, sizeOfStored } from "../records/stored-item.js";
import { withRow } from "../records/table-statistics-record.js";
import { decodeVersionRow } from "../records/version-record.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { distinctKeys, Draft } from "./draft.js";
import { isForeign } from "./own-rows.js";
import { statisticsKeyOf } from "./split-write.js";
import { versionEffects } from "./versions.js";

const DONE = new Uint8Array(0);

/** Returns no rows once the sweep has begun, because items would then lack their index rows or versions, or these their items. */
export async function readUnswept({ keys }: UnsweptRequest, view: PartitionView): Promise<Row[]> {
  const values = await view.getMany(keys);
  if (view.range.sweep !== "due") return [];
  return keys.flatMap((key, i) => (values[i] === undefined ? [] : { key, value: values[i] }));
}

/** The rows must come in the order of their keys, so that an item is there before its version. */
export function refillWrite({ rows }: RefillCommand, tables: TableLookup): WriteCommand {
  const loaded = distinctKeys(
    rows.flatMap(({ key }) => [
      key,
      statisticsKeyOf(key) ?? (key[0] === RecordKind.version ? itemKeyOfVersionKey(key) : key),
    ]),
  );
  return {
    keys: loaded,
    evaluate: ({ values, range, position }) => {
      if (range.depth >= firstDepthOf(range.foundingCount, range.partition))
        return { kind: "result", result: DONE };
      const draft = new Draft(loaded, values);
      for (const row of rows) {
        const tableId = tableIdOfItemKey(row.key);
        if (!tables.hasIssued(tableId)) return TOO_EARLY;
        const table = tables.byId(tableId);
        const isLive = table !== undefined && table.deletedAtMs === undefined;
        if (isLive && !isForeign(row.key, range) && draft.get(row.key) === undefined)
          draft.add(effectsOf(row, table, draft, position));
      }
      const { effects } = draft;
      return effects.length === 0
        ? { kind: "result", result: DONE }
        : { kind: "write", effects, result: DONE };
    },
  };
}

function effectsOf(row: Row, table: TableDefinition, draft: Draft, position: Position): Effect[] {
  const { key, value } = row;
  // A queue is ordered by the positions of its own log, so each version gets a new queue row.
  if (key[0] === RecordKind.queue) return [];
  if (key[0] === RecordKind.version) {
    const [global, itemKey] = [table.derived?.global, itemKeyOfVersionKey(key)];
    if (global === undefined || Buffer.compare(key, versionKey(global.id, itemKey)) !== 0) return [];
    const [version, itemBytes] = [decodeVersionRow(value), expandedLengthOf(draft.get(itemKey))];
    return versionEffects(global, position, { itemKey, old: undefined, version, itemBytes });
  }
  const counted = statisticsKeyOf(key);
  if (counted === undefined) return [row];
  return [
    row,
    { key: counted, value: withRow(draft.get(counted), localIndexOfKey(key), sizeOfStored(value)) },
  ];
}
