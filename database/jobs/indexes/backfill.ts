/** Backfills a new index by asking each partition to build the index rows for its existing items (X9). */
import { ByteReader } from "../../../core/byte-writer.js";
import { CoveyError } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import { POSITION_NONE, type Position } from "../../../core/position.js";
import { RecordKind } from "../../../core/record-kind.js";
import { REPEATABLE, type Partitions } from "../../../replication/partitions.js";
import { decodeBackfillResult } from "../../commands/derived-commands.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { encodeCommand } from "../../commands/write-command.js";
import { decodeBackfillProgress } from "../../records/backfill-record.js";
import { rangeOfKind } from "../../records/record-key.js";
import { BackfillPace } from "./backfill-pace.js";
import { readKeys } from "../../tables/read-keys.js";

export interface BackfillOptions {
  readonly partitions: Partitions;
  readonly tableId: number;
  readonly derivedId: number;
  /** Whether the index still needs the backfill. */
  readonly isWanted: () => boolean;
  readonly pause: (delayMs: number) => Promise<void>;
}

export class Backfill {
  readonly #options: BackfillOptions;

  constructor(options: BackfillOptions) {
    this.#options = options;
  }

  /**
   * Resumes the partition's backfill. Resolves to the position of its last backfill entry, or to POSITION_NONE if the
   * partition has no items and so no rows to deliver.
   */
  async run(partition: PartitionId): Promise<Position> {
    const { partitions, tableId, derivedId, isWanted, pause } = this.#options;
    const state = encodeReadRequest({ kind: "derived", tableId, derivedId });
    const record = new ByteReader(await partitions.read(partition, state, { consistency: "strong" })).bytes();
    const progress = decodeBackfillProgress(record.length === 0 ? undefined : record);
    if (progress.completeAt !== undefined) return progress.completeAt;
    let after = progress.lastKey;
    const pace = new BackfillPace(pause);
    while (isWanted()) {
      const { size } = pace;
      const range = { ...rangeOfKind(RecordKind.item, tableId), after };
      const keys = await readKeys(partitions, partition, range, size);
      const isLast = keys.length < size;
      const command = encodeCommand({
        kind: "backfill",
        tableId,
        derivedId,
        purpose: isLast ? "lastPage" : "page",
        items: keys.map((key) => ({ key })),
      });
      const result = decodeBackfillResult(await partitions.write(partition, command, REPEATABLE));
      switch (result.kind) {
        case "backfilled":
          if (after === undefined && keys.length === 0) return POSITION_NONE;
          if (isLast && result.count === keys.length) return result.position;
          after = keys[result.count - 1];
          pace.accepted(result.count);
          break;
        case "paused":
          await pace.refused();
          break;
        case "notAdopted":
          throw new CoveyError("ServiceUnavailable", `partition ${partition} has not adopted the index`);
      }
    }
    return POSITION_NONE;
  }
}
