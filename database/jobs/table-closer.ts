/**
 * Closes every partition for deleted tables. All partitions are asked at once, since their log entries are small and share
 * syncs of the disk. One entry closes a partition for many tables: while it is under way, the tables that come wait for the
 * next one together, so a hundred tables deleted at once cost little more than one.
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
  /** By partition, the closing that still takes tables in. */
  readonly #open = new Map<number, Closing>();
  /** By partition, the end of the newest closing. */
  readonly #last = new Map<number, Promise<unknown>>();

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  /**
   * Resolves, once every partition refuses writes to the table, to the partitions that may have rows of it. Rejects as
   * a write does.
   */
  async close(tableId: number): Promise<number[]> {
    const partitions = Array.from({ length: this.#partitions.partitionCount }, (_, partition) => partition);
    const mayHaveRows = await Promise.all(
      partitions.map(async (partition) => {
        const closing = this.#open.get(partition) ?? this.#begin(partition);
        closing.tableIds.push(tableId);
        return (await closing.withRows).includes(tableId);
      }),
    );
    return partitions.filter((partition) => mayHaveRows[partition]);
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
