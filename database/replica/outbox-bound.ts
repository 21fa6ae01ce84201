/**
 * A partition takes no write that would add to an outbox that is full (X8), so that what waits for global indexes cannot grow
 * without limit. What other partitions feed it, it always takes: full ones would wait for each other for ever.
 */
import { CoveyError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import type { DatabaseConfig } from "../database-config.js";
import {
  indexOfGlobalIndexKey,
  rowKeyOfOutboxKey,
  tokenOfGlobalIndexKey,
} from "../records/attachment-key.js";
import { addressOfItemKey } from "../records/record-key.js";
import { attachmentsOf } from "../tables/attachments.js";
import { tableArn } from "../tables/table-description.js";
import type { TableDefinition } from "../tables/table-definition.js";

/** What is in no hurry, such as filling an index, waits from here on. */
const HALF_FULL = 0.5;

export interface OutboxPressure {
  /**
   * How full the outbox of an item's partition is: the more of what waits in all and what waits for the partition of an
   * index row. 1 is full.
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
   * Throws ThrottlingException when `effects`, which follow from a write to an item, add to a full outbox. Expiries
   * (`byService`) are refused when it is half full.
   */
  check(table: TableDefinition, itemKey: Uint8Array, effects: readonly Effect[], byService: boolean): void {
    const rowKey = this.#fullAt(byService ? HALF_FULL : 1, itemKey, effects);
    if (rowKey === undefined) return;
    const indexId = indexOfGlobalIndexKey(rowKey);
    const { name } = attachmentsOf(table).globalIndexes.find(({ id }) => id === indexId)!;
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

  /** The key of an index row that would wait in an outbox that is so full. */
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
