import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { REPEATABLE, type Partitions } from "../../replication/partitions.js";
import { decodeBackfillResult } from "../commands/derived-commands.js";
import { encodeCommand } from "../commands/write-command.js";
import { derivedDataOf } from "./derived-data.js";
import type { TableDefinition } from "./table-definition.js";

/**
 * Builds one item's global index rows, each in an entry of its own; see `needsBackfill`. Awaits `pause` while the outbox is
 * half full. Rejects with CoveyError.
 */
export async function backfillItem(
  partitions: Partitions,
  partition: PartitionId,
  {
    table,
    key,
    deadlineMs,
  }: { readonly table: TableDefinition; readonly key: Uint8Array; readonly deadlineMs?: number | undefined },
  pause: () => Promise<void>,
): Promise<void> {
  for (const { id: derivedId } of derivedDataOf(table).globalIndexes.filter(
    ({ state }) => state !== "closing",
  )) {
    const command = encodeCommand({
      kind: "backfill",
      purpose: "repair",
      tableId: table.id,
      derivedId,
      items: [{ key }],
    });
    for (; ; await pause()) {
      const { kind } = decodeBackfillResult(
        await partitions.write(partition, command, { ...REPEATABLE, deadlineMs }),
      );
      if (kind === "backfilled") break;
      if (kind === "notAdopted")
        throw new CoveyError("ServiceUnavailable", `partition ${partition} does not feed the index`);
    }
  }
}
