/** Backfills a new index by asking each partition to build the index rows for its existing items (X9). */
import type { Step } from "../../../core/background.js";
import { ByteReader } from "../../../core/byte-writer.js";
import { CoveyError } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import { POSITION_NONE, type Position } from "../../../core/position.js";
import { RecordKind } from "../../../core/record-kind.js";
import { REPEATABLE, type Partitions, type PartitionRequests } from "../../../replication/partitions.js";
import { decodeBackfillResult } from "../../commands/derived-commands.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeIsDelivered } from "../../commands/read-result.js";
import { encodeCommand } from "../../commands/write-command.js";
import { decodeBackfillProgress } from "../../records/backfill-record.js";
import { rangeOfKind } from "../../records/record-key.js";
import { BackfillPace } from "./backfill-pace.js";
import { untilDelivered } from "./partition-steps.js";
import { readKeys } from "../../tables/read-keys.js";

/** A backfill of up to this many items per partition keeps their keys, so that it can wait for just their index rows. */
const ITEM_KEYS_MAX = 200;
/** The first pages are tiny and do not yield to clients, so that the index of a small table is active at once (F7). */
const EAGER_PAGES = 3;

export interface Backfilled {
  /** The position of the partition's last backfill entry. */
  readonly position: Position;
  /** The keys of all backfilled items. Undefined if there are many, or if an earlier attempt backfilled some. */
  readonly itemKeys: readonly Uint8Array[] | undefined;
}

export interface BackfillOptions {
  readonly tableId: number;
  readonly derivedId: number;
  /** Whether the index still needs the backfill. */
  readonly isWanted: () => boolean;
  readonly pause: (delayMs: number) => Promise<void>;
  readonly step: Step;
}

export class Backfill {
  readonly #options: BackfillOptions;

  constructor(options: BackfillOptions) {
    this.#options = options;
  }

  /** Resumes the partition's backfill. */
  async run(partition: PartitionId, partitions: Partitions): Promise<Backfilled> {
    const { tableId, derivedId, isWanted, pause, step } = this.#options;
    const state = encodeReadRequest({ kind: "derived", tableId, derivedId });
    const record = new ByteReader(await partitions.read(partition, state, { consistency: "strong" })).bytes();
    const progress = decodeBackfillProgress(record.length === 0 ? undefined : record);
    if (progress.completeAt !== undefined) return { position: progress.completeAt, itemKeys: undefined };
    let after = progress.lastKey;
    let itemKeys: Uint8Array[] | undefined = after === undefined ? [] : undefined;
    const pace = new BackfillPace(pause);
    for (let pages = 0; isWanted(); pages++) {
      const page = () => this.#page(partitions, partition, after, pace.size);
      const { keys, isLast, result } = await (pages < EAGER_PAGES ? page() : step(page));
      switch (result.kind) {
        case "backfilled":
          itemKeys?.push(...keys.slice(0, result.count));
          if (itemKeys !== undefined && itemKeys.length > ITEM_KEYS_MAX) itemKeys = undefined;
          if (isLast && result.count === keys.length) return { position: result.position, itemKeys };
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
    return { position: POSITION_NONE, itemKeys: undefined };
  }

  /** Asks the partition to backfill up to `size` items after the key `after`. */
  async #page(partitions: Partitions, partition: PartitionId, after: Uint8Array | undefined, size: number) {
    const { tableId, derivedId } = this.#options;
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
    return { keys, isLast, result };
  }

  /**
   * Resolves once a partition's backfilled rows have reached the global index (X10). For a few items, the leader says
   * so at once (X17). Otherwise we wait for the outbox to drain, which takes at least a second.
   */
  async untilDelivered(
    partitions: PartitionRequests,
    partition: PartitionId,
    { position, itemKeys }: Backfilled,
  ): Promise<void> {
    const { pause } = this.#options;
    if (itemKeys !== undefined) {
      if (itemKeys.length === 0) return;
      const request = encodeReadRequest({ kind: "delivery", keys: itemKeys });
      if (decodeIsDelivered(await partitions.read(partition, request, { consistency: "strong" }))) return;
    }
    await untilDelivered(partitions, partition, position, pause);
  }
}
