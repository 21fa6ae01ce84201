/** Sends the items of a restore or import to their partitions in `load` commands (B17). */
import { batchesOf } from "../../../core/batches.js";
import { bytesToMapKey } from "../../../core/bytes.js";
import { CoveyError, nodeStopping } from "../../../core/errors.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { PartitionId } from "../../../core/ids.js";
import type { CanonicalItem } from "../../../core/items/item-codec.js";
import { groupBy } from "../../../core/lists.js";
import type { Position } from "../../../core/position.js";
import {
  forEachPartition,
  REPEATABLE,
  type Partitions,
  MovedError,
  type PartitionRouter,
} from "../../../replication/partitions.js";
import { NO_CLAUSES } from "../../commands/clauses.js";
import type { PutCommand } from "../../commands/item-command.js";
import {
  decodeLoadResult,
  encodeLoad,
  FINAL_TERM,
  needsBackfill,
  type LoadCommand,
  type LoadResult,
} from "../../commands/load-command.js";
import { itemKey, tokenOfItemKey } from "../../records/record-key.js";
import { backfillItem } from "../../tables/backfill-item.js";
import { derivedDataOf } from "../../tables/derived-data.js";
import { indexCountOf, type TableDefinition } from "../../tables/table-definition.js";
import { addressOfItem } from "../../tables/table-key.js";
import { untilDelivered } from "../indexes/partition-steps.js";
import type { Attempt } from "../runner/job.js";

/** A larger item gets a command of its own. */
const COMMAND_BYTES_MAX = 256 * 1024;
/** The leader evaluates a command without a break, so this limits how long clients wait behind it. */
const COMMAND_ROWS_MAX = 256;
const BUFFER_BYTES_MAX = 4 * 1024 * 1024;
/** The memory that a buffered put takes besides its JSON. */
const PUT_OVERHEAD_BYTES = 256;
const LOAD_CONCURRENCY = 4;
const END_CONCURRENCY = 32;
const PAUSE_MS = 100;

type LoadedItem = Omit<CanonicalItem, "json"> & { readonly json: Uint8Array };

export class TableLoader {
  readonly #partitions: PartitionRouter;
  readonly #table: TableDefinition;
  readonly #attempt: Attempt & { readonly term: number };
  /** The puts that have not been sent, by item key. */
  #buffer = new Map<string, PutCommand>();
  #bufferedBytes = 0;
  #sequence = 0;

  /** `term` must be greater than that of every earlier loader of this table. */
  constructor(
    partitions: PartitionRouter,
    table: TableDefinition,
    attempt: Attempt & { readonly term: number },
  ) {
    this.#partitions = partitions;
    this.#table = table;
    this.#attempt = attempt;
  }

  /** If true, call `flush` before adding more. */
  get isFull(): boolean {
    return this.#bufferedBytes >= BUFFER_BYTES_MAX;
  }

  /** Buffers an item, which replaces any earlier one with its key. Throws ValidationException if the key is invalid. */
  add({ item, json, size }: LoadedItem): void {
    const key = itemKey(addressOfItem(this.#table, item));
    const put = { kind: "put", key, returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES } as const;
    this.#buffer.set(bytesToMapKey(key), { ...put, size, json });
    this.#bufferedBytes += json.length + PUT_OVERHEAD_BYTES;
  }

  /** Resolves once all buffered items are committed. After it has rejected, the loader must not be used again. */
  async flush(): Promise<void> {
    const buffered = [...this.#buffer.values()];
    this.#buffer = new Map();
    this.#bufferedBytes = 0;
    await sendByPartition(this.#partitions, buffered, (now, partition, puts) =>
      this.#send(now, partition, puts),
    );
  }

  /** Makes every partition refuse further loads, and waits until the global indexes have all rows. Safe to repeat. */
  end(): Promise<void> {
    return endLoad(this.#partitions, this.#table, this.#attempt.pause, async (partition, now) => {
      const result = await this.#load(now, partition, { term: FINAL_TERM, sequence: 0, puts: [] });
      if (result.kind !== "loaded") throw refusedBy(partition);
      return result.position;
    });
  }

  async #send(partitions: Partitions, partition: PartitionId, all: readonly PutCommand[]): Promise<void> {
    const { term, pause, step, signal } = this.#attempt;
    const indexCount = indexCountOf(this.#table);
    let countMax = Math.ceil(COMMAND_ROWS_MAX / (1 + indexCount));
    for (let sent = 0; sent < all.length;) {
      if (signal.aborted) throw nodeStopping();
      const puts = firstThatFit(all.slice(sent, sent + countMax));
      const result = await step(() =>
        this.#load(partitions, partition, { term, sequence: ++this.#sequence, puts }),
      );
      if (result.kind === "refused") throw refusedBy(partition);
      if (result.kind === "paused") {
        // One put is enough to find out whether the outbox has room again.
        countMax = 1;
        await pause(PAUSE_MS);
        continue;
      }
      for (const put of puts.slice(0, result.count))
        if (needsBackfill(put.json.length, indexCount))
          await backfillItem(partitions, partition, { table: this.#table, key: put.key }, () =>
            this.#attempt.pause(PAUSE_MS),
          );
      sent += result.count;
      countMax = Math.ceil(COMMAND_ROWS_MAX / (1 + indexCount));
    }
  }

  async #load(
    partitions: Partitions,
    partition: PartitionId,
    load: Omit<LoadCommand, "kind" | "tableId">,
  ): Promise<LoadResult> {
    const { id: tableId, keyring } = this.#table;
    const command = encodeLoad({ kind: "load", tableId, ...load }, keyring?.lookup);
    return decodeLoadResult(await partitions.write(partition, command, REPEATABLE));
  }
}

/** Calls `send` with each partition's puts, in their order. After a split, both halves get all of theirs again. */
export async function sendByPartition<Put extends { readonly key: Uint8Array }>(
  router: PartitionRouter,
  puts: readonly Put[],
  send: (partitions: Partitions, partition: PartitionId, puts: readonly Put[]) => Promise<void>,
  concurrency = LOAD_CONCURRENCY,
): Promise<void> {
  const now = router.current;
  const groups = groupBy(puts, ({ key }) => now.map.of(tokenOfItemKey(key)));
  await forEachBounded([...groups], concurrency, ([partition, group]) =>
    send(now, partition, group).catch((error: unknown) => {
      if (!(error instanceof MovedError)) throw error;
      return sendByPartition(router, group, send, 1);
    }),
  );
}

/** Calls `sendLast` for every partition, and waits until the global indexes have all rows up to the positions that it returns. */
export async function endLoad(
  router: PartitionRouter,
  table: TableDefinition,
  pause: Attempt["pause"],
  sendLast: (partition: PartitionId, partitions: Partitions) => Promise<Position>,
): Promise<void> {
  const positions = await forEachPartition(router, END_CONCURRENCY, sendLast);
  if (derivedDataOf(table).globalIndexes.length === 0) return;
  await forEachBounded([...positions], END_CONCURRENCY, ([partition, position]) =>
    untilDelivered(router.anyDepth, partition, position, pause),
  );
}

/** Returns as many of the first puts as fit in one command, and at least one. */
function firstThatFit(puts: readonly PutCommand[]): readonly PutCommand[] {
  return batchesOf(puts, ({ key, json }) => key.length + json.length, COMMAND_BYTES_MAX)[0]!;
}

export function refusedBy(partition: PartitionId): CoveyError {
  return new CoveyError(
    "ServiceUnavailable",
    `partition ${partition} refused to load items, because another node took the job over or the table was deleted`,
  );
}
