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

/** Returns the name of a node that holds the token's partition and has no room, if there is one. */
export type FullNodeOf = (token: number) => string | undefined;

export class DiskBound {
  readonly #fullNodeOf: FullNodeOf;

  constructor(fullNodeOf: FullNodeOf) {
    this.#fullNodeOf = fullNodeOf;
  }

  /** Call it for a write that neither deletes nor shrinks its item. Throws ThrottlingException. */
  check(table: TableDefinition, itemKey: Uint8Array, effects: readonly Effect[]): void {
    const node = this.#fullNode(itemKey, effects);
    // Triggers and sinks go on, or their records would expire unread.
    if (node === undefined || table.name === PROGRESS_TABLE) return;
    throw new CoveyError(
      "ThrottlingException",
      `The disk of node ${node} is almost full. Until it has room again, items can only be read, deleted or made smaller.`,
    );
  }

  isFull(itemKey: Uint8Array, effects: readonly Effect[]): boolean {
    return effects.length > 0 && this.#fullNode(itemKey, effects) !== undefined;
  }

  #fullNode(itemKey: Uint8Array, effects: readonly Effect[]): string | undefined {
    let node = this.#fullNodeOf(addressOfItemKey(itemKey).token);
    for (const { key } of effects)
      if (key[0] === RecordKind.outbox)
        node ??= this.#fullNodeOf(tokenOfGlobalIndexKey(rowKeyOfOutboxKey(key)));
    return node;
  }
}
