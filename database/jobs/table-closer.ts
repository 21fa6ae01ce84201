/**
 * Closes deleted tables in every partition, which makes the partitions reject further requests for them. All partitions
 * are contacted concurrently, since the log entries are small and share disk syncs. While a partition's entry is in
 * flight, further tables are batched into the next one, so deleting a hundred tables together costs little more than
 * deleting one.
 */
import { ByteReader } from "../../core/byte-writer.js";
import type { Partitions } from "../../replication/partitions.js";
import { readTableIds } from "../commands/table-ids.js";
import { encodeCommand } from "../commands/write-command.js";

interface Closing {
  readonly tableIds: number[];
  /** Resolves to the tables that may have rows in the partition. */
  readonly withRows: Promise<readonly number[]>;
}

export class TableCloser {
  readonly #partitions: Partitions;
  /** The batch that is still accepting tables, keyed by partition. */
  readonly #open = new Map<number, Closing>();
  /** Promise of the most recent batch, keyed by partition. */
  readonly #last = new Map<number, Promise<unknown>>();

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /**
   * Closes a table in every partition, then resolves to the partitions that may still have its rows. Rejects if a write
   * fails.
   */
  async close(tableId: number): Promise<number[]> {
    const partitions = this.#partitions.map.all;
    const mayHaveRows = await Promise.all(
      partitions.map(async (partition) => {
        const closing = this.#open.get(partition) ?? this.#begin(partition);
        closing.tableIds.push(tableId);
        return (await closing.withRows).includes(tableId);
      }),
    );
    return partitions.filter((_, i) => mayHaveRows[i]);
  }

  #begin(partition: number): Closing {
    const tableIds: number[] = [];
    const write = async (): Promise<readonly number[]> => {
      this.#open.delete(partition);
      const command = encodeCommand({ kind: "close", tableIds });
      return readTableIds(new ByteReader(await this.#partitions.write(partition, command, {})));
    };
    const withRows = (this.#last.get(partition) ?? Promise.resolve()).then(write, write);
    const closing = { tableIds, withRows };
    this.#open.set(partition, closing);
    this.#last.set(partition, withRows);
    return closing;
  }
}
