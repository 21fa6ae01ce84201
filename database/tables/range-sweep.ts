/** Deletes all rows in a key range that no longer receives writes. */
import type { Partitions } from "../../replication/partitions.js";
import { encodeCommand } from "../commands/write-command.js";
import { expectWritten } from "../commands/write-result.js";
import type { KeyRange } from "../records/record-key.js";
import { readKeys } from "./read-keys.js";

/** Rows deleted per log entry. Large enough to be fast, but small enough not to delay other writes. */
const ROWS_PER_COMMAND = 500;

/** Deletes the range in batches. Rejects if a read or write fails. */
export async function sweepRange(partitions: Partitions, partition: number, range: KeyRange): Promise<void> {
  let after: Uint8Array | undefined;
  for (;;) {
    const keys = await readKeys(partitions, partition, { ...range, after }, ROWS_PER_COMMAND);
    if (keys.length === 0) return;
    expectWritten(await partitions.write(partition, encodeCommand({ kind: "sweep", keys }), {}));
    if (keys.length < ROWS_PER_COMMAND) return;
    after = keys.at(-1);
  }
}
