/**
 * Refuses writes that would add to a full outbox (X8), so that the global index backlog is bounded. Changes fed by
 * other partitions are always accepted, because full partitions would otherwise deadlock.
 */
import { CoveyError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import type { DatabaseConfig } from "../database-config.js";
import { indexOfGlobalIndexKey, rowKeyOfOutboxKey, tokenOfGlobalIndexKey } from "../records/derived-key.js";
import { addressOfItemKey } from "../records/record-key.js";
import { derivedDataOf } from "../tables/derived-data.js";
import { tableArn } from "../tables/table-description.js";
import type { TableDefinition } from "../tables/table-definition.js";

/** Low-priority work, such as a backfill, pauses once the outbox is this full. */
const HALF_FULL = 0.5;

export interface OutboxPressure {
  /**
   * Returns how full the outbox of the item's partition is, where 1 means full. Uses whichever is closer to its limit:
   * the total backlog, or the backlog for the index row's partition.
   */
  fullness(itemToken: number, rowToken: number): number;
}

export class OutboxBound {
  readonly #pressure: OutboxPressure;
  readonly #config: DatabaseConfig;

  constructor(pressure: OutboxPressure, config: DatabaseConfig) {
    this.#pressure = pressure;
    this.#config = config;
  }

  /**
   * Throws ThrottlingException if an item write's `effects` would add to a full outbox. TTL deletions (`byService`) are
   * refused once it is half full.
   */
  check(table: TableDefinition, itemKey: Uint8Array, effects: readonly Effect[], byService: boolean): void {
    const rowKey = this.#fullAt(byService ? HALF_FULL : 1, itemKey, effects);
    if (rowKey === undefined) return;
    const indexId = indexOfGlobalIndexKey(rowKey);
    const { name } = derivedDataOf(table).globalIndexes.find(({ id }) => id === indexId)!;
    const resource = `${tableArn(this.#config, table.name)}/index/${name}`;
    throw new CoveyError(
      "ThrottlingException",
      "Throughput exceeds the current capacity for one or more global secondary indexes. Please try again shortly.",
      { details: { throttlingReasons: [{ reason: "IndexWriteKeyRangeThroughputExceeded", resource }] } },
    );
  }

  isHalfFull(itemKey: Uint8Array, effects: readonly Effect[]): boolean {
    return this.#fullAt(HALF_FULL, itemKey, effects) !== undefined;
  }

  /**
   * Returns the key of the first index row in `effects` for which the outbox is at least `bound` full, or undefined if
   * there is none.
   */
  #fullAt(bound: number, itemKey: Uint8Array, effects: readonly Effect[]): Uint8Array | undefined {
    const { token } = addressOfItemKey(itemKey);
    for (const { key } of effects) {
      if (key[0] !== RecordKind.outbox) continue;
      const rowKey = rowKeyOfOutboxKey(key);
      if (this.#pressure.fullness(token, tokenOfGlobalIndexKey(rowKey)) >= bound) return rowKey;
    }
    return undefined;
  }
}
