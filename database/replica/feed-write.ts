/**
 * Applies global index changes sent by another partition (X5). A single log entry writes the rows and records how far
 * the source's changes have been applied. Changes at or below that position are skipped, so a late duplicate cannot
 * restore an old row. The result is the new position, up to which the source can delete its outbox rows (X6).
 */
import { compareBytes } from "../../core/bytes.js";
import { comparePositions, decodePosition, encodePosition, POSITION_NONE } from "../../core/position.js";
import type { Evaluation, WriteCommand } from "../../replication/machine.js";
import { derivedListOf } from "./derived-list.js";
import { distinctKeys, Draft } from "./draft.js";
import type { FeedCommand, FedChange, FenceCommand } from "../commands/feed-command.js";
import { fedKey, indexStatisticsKey, indexOfGlobalIndexKey } from "../records/derived-key.js";
import { statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { sizeOfStored } from "../records/stored-item.js";
import {
  changedTableRecord,
  isClosedTable,
  readDerivedList,
  withDerivedList,
} from "../records/table-statistics-record.js";
import type { TableLookup } from "../tables/table-catalog.js";

/** The changes that a feed command makes to one index, oldest first. */
interface IndexChanges {
  readonly tableId: number;
  readonly indexId: number;
  readonly changes: FedChange[];
}

export function feedWrite(command: FeedCommand, tables: TableLookup): WriteCommand {
  const indexes = byIndex(command.changes);
  const keys = distinctKeys([
    fedKey(command.source),
    ...indexes.flatMap(({ tableId, indexId, changes }) => [
      statisticsKey(tableId),
      indexStatisticsKey(tableId, indexId),
      ...changes.map(({ key }) => key),
    ]),
  ]);
  return {
    keys,
    evaluate: ({ values }) => new FeedWrite(command, tables, new Draft(keys, values)).evaluate(indexes),
  };
}

/**
 * Groups changes by index, so that table and index records are read and written once per run rather than once per row.
 */
function byIndex(changes: readonly FedChange[]): readonly IndexChanges[] {
  const indexes: IndexChanges[] = [];
  for (const change of changes) {
    const tableId = tableIdOfItemKey(change.key);
    const indexId = indexOfGlobalIndexKey(change.key);
    const index = indexes.find((one) => one.tableId === tableId && one.indexId === indexId);
    if (index === undefined) indexes.push({ tableId, indexId, changes: [change] });
    else index.changes.push(change);
  }
  return indexes;
}

/** Advances the applied position of each source, so that earlier changes are ignored. */
export function fenceWrite({ positions }: FenceCommand): WriteCommand {
  const keys = positions.map(({ source }) => fedKey(source));
  return {
    keys,
    evaluate: ({ values }) => {
      const isPast = ({ position }: FenceCommand["positions"][number], i: number): boolean =>
        values[i] === undefined || comparePositions(position, decodePosition(values[i])) > 0;
      const effects = positions
        .map(({ position }, i) => ({ key: keys[i]!, value: encodePosition(position) }))
        .filter((_, i) => isPast(positions[i]!, i));
      return { kind: "write", effects, result: new Uint8Array(0) };
    },
  };
}

class FeedWrite {
  readonly #command: FeedCommand;
  readonly #tables: TableLookup;
  readonly #draft: Draft;

  constructor(command: FeedCommand, tables: TableLookup, draft: Draft) {
    this.#command = command;
    this.#tables = tables;
    this.#draft = draft;
  }

  evaluate(indexes: readonly IndexChanges[]): Evaluation {
    const { source, upTo, changes } = this.#command;
    const record = this.#draft.get(fedKey(source));
    const fed = record === undefined ? POSITION_NONE : decodePosition(record);
    // Check the changes as well as `upTo`, because a command that ends partway through a log entry has changes after
    // `upTo`.
    const isOld =
      comparePositions(upTo, fed) <= 0 &&
      !changes.some(({ position }) => comparePositions(position, fed) > 0);
    if (isOld) return { kind: "result", result: encodePosition(fed) };
    for (const index of indexes) {
      const newer = index.changes.filter(({ position }) => comparePositions(position, fed) > 0);
      if (newer.length === 0) continue;
      const isAdopted = this.#isAdopted(index);
      if (isAdopted === "tooEarly") return { kind: "tooEarly" };
      if (isAdopted) this.#apply({ ...index, changes: newer });
    }
    const result = encodePosition(upTo);
    this.#draft.add([{ key: fedKey(source), value: result }]);
    return { kind: "write", effects: this.#draft.effects, result };
  }

  /**
   * Whether to apply the changes to this index. Returns false if the table is deleted, or if this partition has not
   * adopted the index or has dropped it (X2). Returns "tooEarly" if this node does not know the table yet.
   */
  #isAdopted({ tableId, indexId }: IndexChanges): boolean | "tooEarly" {
    const record = this.#draft.get(statisticsKey(tableId));
    if (isClosedTable(record)) return false;
    let list = readDerivedList(record);
    if (record === undefined) {
      const table = this.#tables.byId(tableId);
      if (table === undefined) return this.#tables.hasIssued(tableId) ? false : "tooEarly";
      list = derivedListOf(table);
      this.#draft.add([{ key: statisticsKey(tableId), value: withDerivedList(undefined, list) }]);
    }
    return list?.numbers.includes(indexId) === true;
  }

  #apply({ tableId, indexId, changes }: IndexChanges): void {
    let count = 0;
    let bytes = 0;
    for (const { key, value } of changes) {
      const old = this.#draft.get(key);
      if (value === undefined ? old === undefined : old !== undefined && compareBytes(old, value) === 0)
        continue;
      this.#draft.add([{ key, value }]);
      count += (value ? 1 : 0) - (old ? 1 : 0);
      bytes += (value ? sizeOfStored(value) : 0) - (old ? sizeOfStored(old) : 0);
    }
    const statistics = indexStatisticsKey(tableId, indexId);
    const record = changedTableRecord(this.#draft.get(statistics), 0, [{ indexId: 0, count, bytes }]);
    if (record !== undefined) this.#draft.add([{ key: statistics, value: record }]);
  }
}
