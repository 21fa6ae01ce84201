/** Copies the rows of a child that has started empty from its parent, before the child is cut over again (L22). */
import type { Step } from "../../core/background.js";
import { batchesOf } from "../../core/batches.js";
import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { parentOf } from "../../core/partition-map.js";
import { reached } from "../../core/reached.js";
import { RecordKind } from "../../core/record-kind.js";
import { CLUSTER_VERSION_4 } from "../../core/version.js";
import { BATCH_BYTES_MAX } from "../../replication/message-limits.js";
import { REPEATABLE } from "../../replication/partitions.js";
import { decodeClockState } from "../commands/change-commands.js";
import { encodeReadRequest, type ReadRequest } from "../commands/read-request.js";
import { decodeKeys } from "../commands/read-result.js";
import { decodeRows } from "../commands/split-commands.js";
import { encodeCommand } from "../commands/write-command.js";
import { SWEPT_ROWS } from "../replica/own-rows.js";
import type { JobContext } from "./runner/job.js";

export interface RefillOptions extends Pick<JobContext, "partitions" | "logger"> {
  readonly clusterVersion: () => number;
}

/** Safe to repeat. Throws CoveyError. */
export async function refillChild(child: PartitionId, options: RefillOptions, step: Step): Promise<void> {
  const { current: partitions, anyDepth } = options.partitions;
  const { map } = partitions;
  const parent = parentOf(map.foundingCount, child);
  // A parent that has split again has deleted the rows before.
  if (map.depthOf(parent) !== map.depthOf(child)) return;
  const read = (request: ReadRequest): Promise<Uint8Array> =>
    partitions.read(parent, encodeReadRequest(request), { consistency: "strong" });
  // No later write to one of the items may get an earlier second than its last (B1).
  const { clock } = decodeClockState(await read({ kind: "clock" }));
  await anyDepth.write(child, encodeCommand({ kind: "mark", second: clock, trimBelow: 0 }), REPEATABLE);
  let items = 0;
  for (let gte: Uint8Array = SWEPT_ROWS[0].gte; gte.length > 0;)
    gte = await step(async () => {
      const found = decodeKeys(await read({ kind: "otherHalf", gte }));
      const [keys, next] = [found.slice(0, -1), found.at(-1)!];
      if (keys.length === 0) return next;
      if (options.clusterVersion() < CLUSTER_VERSION_4)
        throw new CoveyError(
          "ServiceUnavailable",
          `partition ${child} can take its items back from partition ${parent} only after "covey upgrade finish"`,
        );
      const all = decodeRows(await read({ kind: "unswept", keys }));
      for (const rows of batchesOf(all, ({ key, value }) => key.length + value.length, BATCH_BYTES_MAX))
        await anyDepth.write(child, encodeCommand({ kind: "refill", rows }), REPEATABLE);
      items += all.filter(({ key }) => key[0] === RecordKind.item).length;
      return next;
    });
  reached("a lost child gets items from its parent", items > 0);
  options.logger.warn({ partition: child, parent, items }, "lost partition refilled from its parent");
}
