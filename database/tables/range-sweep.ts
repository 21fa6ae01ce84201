/** Deletes the rows of a range that gets no new ones. */
import type { Partitions } from "../../replication/partitions.js";
import { encodeCommand } from "../commands/write-command.js";
import { expectWritten } from "../commands/write-result.js";
import type { KeyRange } from "../records/record-key.js";
import { readKeys } from "./read-keys.js";

/** Rows deleted by one log entry: large enough to be quick, small enough not to hold up other writes. */
const ROWS_PER_COMMAND = 500;

/** Rejects as reads and writes do. */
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
