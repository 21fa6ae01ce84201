import { REPEATABLE, type PartitionRouter, forEachPartition } from "../../replication/partitions.js";
import { encodeCommand } from "../commands/write-command.js";
import { derivedDataOf } from "./derived-data.js";
import type { TableDefinition } from "./table-definition.js";

/**
 * Resolves once every partition has adopted the table's current indexes, streams and archive, or newer ones (X2). Safe to
 * repeat. Rejects if a write fails.
 */
export async function adoptEverywhere(partitions: PartitionRouter, table: TableDefinition): Promise<void> {
  const { revision } = derivedDataOf(table);
  const command = encodeCommand({ kind: "adopt", tableId: table.id, revision });
  // No concurrency limit is needed, because the entries are small and share disk syncs.
  await forEachPartition(partitions, Infinity, (partition, now) => now.write(partition, command, REPEATABLE));
}
