/**
 * Refuses writes that would add data to a node whose disk is almost full (S31). The rows of a global index go to other
 * partitions, which must accept them (X8), so their disks count here too.
 */
import { CoveyError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import { rowKeyOfOutboxKey, tokenOfGlobalIndexKey } from "../records/derived-key.js";
import { addressOfItemKey } from "../records/record-key.js";
import { PROGRESS_TABLE } from "../tables/subscriptions.js";
import type { TableDefinition } from "../tables/table-definition.js";

/** A disk is full once it is in its reserve, and critical once most of that is gone. */
export type DiskLevel = "diskFull" | "diskCritical";

/** Returns the name of a node that holds the token's partition and has reached this level, if there is one. */
export type FullNodeOf = (token: number, level: DiskLevel) => string | undefined;

export class DiskBound {
  readonly #fullNodeOf: FullNodeOf;

  constructor(fullNodeOf: FullNodeOf) {
    this.#fullNodeOf = fullNodeOf;
  }

  /** Call it for every write but a delete. Even one that shrinks its item writes all of it again. Throws ThrottlingException. */
  check(table: TableDefinition, itemKey: Uint8Array, effects: readonly Effect[]): void {
    const node = this.#fullNode(itemKey, effects);
    // Triggers and sinks go on, or their records would expire unread.
    if (node === undefined || table.name === PROGRESS_TABLE) return;
    throw new CoveyError(
      "ThrottlingException",
      `The disk of node ${node} is almost full. Until it has room again, items can only be read or deleted.`,
    );
  }

  /** Call it for a delete that leaves a record in a stream or for backups, which may hold the item. Throws ThrottlingException. */
  checkRecordedDelete(itemKey: Uint8Array): void {
    const node = this.#fullNodeOf(addressOfItemKey(itemKey).token, "diskCritical");
    if (node === undefined) return;
    throw new CoveyError(
      "ThrottlingException",
      `The disk of node ${node} is almost full, and has no room for the record of this delete in the table's stream or backups. Enlarge the disk, or delete a table.`,
    );
  }

  isFull(itemKey: Uint8Array, effects: readonly Effect[]): boolean {
    return effects.length > 0 && this.#fullNode(itemKey, effects) !== undefined;
  }

  #fullNode(itemKey: Uint8Array, effects: readonly Effect[]): string | undefined {
    let node = this.#fullNodeOf(addressOfItemKey(itemKey).token, "diskFull");
    for (const { key } of effects)
      if (key[0] === RecordKind.outbox)
        node ??= this.#fullNodeOf(tokenOfGlobalIndexKey(rowKeyOfOutboxKey(key)), "diskFull");
    return node;
  }
}
