/**
 * Closes deleted tables in every partition, which makes the partitions reject further requests for them. All partitions
 * are contacted concurrently, since the log entries are small and share disk syncs. While a partition's entry is in
 * flight, further tables are batched into the next one, so deleting a hundred tables together costs little more than
 * deleting one.
 */
import { ByteReader } from "../../core/byte-writer.js";
import type { TokenRange } from "../../core/partition-map.js";
import { type PartitionRouter, forEachPartition, type Partitions } from "../../replication/partitions.js";
import { readTableIds } from "../commands/table-ids.js";
import { encodeCommand } from "../commands/write-command.js";

interface Closing {
  readonly tableIds: number[];
  /** Resolves to the tables that may have rows in the partition. */
  readonly withRows: Promise<readonly number[]>;
}

export class TableCloser {
  readonly #partitions: PartitionRouter;
  /** The batch that is still accepting tables, keyed by partition and depth. */
  readonly #open = new Map<string, Closing>();
  /** Promise of the most recent batch, keyed by partition. */
  readonly #last = new Map<number, Promise<unknown>>();

  constructor(partitions: PartitionRouter) {
    this.#partitions = partitions;
  }

  /**
   * Closes a table in every partition, then resolves to the tokens of the partitions that may still have its rows.
   * Rejects if a write fails.
   */
  async close(tableId: number): Promise<TokenRange[]> {
    const ranges = await forEachPartition(this.#partitions, Infinity, async (partition, now) => {
      const name = `${partition} ${now.map.depthOf(partition)}`;
      const closing = this.#open.get(name) ?? this.#begin(now, partition, name);
      closing.tableIds.push(tableId);
      return (await closing.withRows).includes(tableId) ? [now.map.rangeOf(partition)] : [];
    });
    return [...ranges.values()].flat();
  }

  #begin(partitions: Partitions, partition: number, name: string): Closing {
    const tableIds: number[] = [];
    const write = async (): Promise<readonly number[]> => {
      this.#open.delete(name);
      const command = encodeCommand({ kind: "close", tableIds });
      return readTableIds(new ByteReader(await partitions.write(partition, command, {})));
    };
    const withRows = (this.#last.get(partition) ?? Promise.resolve()).then(write, write);
    const closing = { tableIds, withRows };
    this.#open.set(name, closing);
    this.#last.set(partition, withRows);
    return closing;
  }
}
