/** Sends the commands and reads of a global table to one partition. */
import type { Step } from "../../core/background.js";
import { compareBytes, earlierKey } from "../../core/bytes.js";
import type { PartitionId } from "../../core/ids.js";
import { REPEATABLE, type Partitions } from "../../replication/partitions.js";
import {
  decodeGlobalResult,
  encodeGlobalCommand,
  STALE_REVISION,
  type AtRevision,
  type GlobalCommand,
  type GlobalResult,
} from "../commands/global-commands.js";
import {
  decodeQueuePage,
  decodeQueueProgress,
  decodeTombstonePage,
  encodeQueueRequest,
  type QueuePage,
  type QueueProgress,
  type QueueRequest,
  type TombstonePage,
} from "../commands/queue-request.js";
import { encodeCommand } from "../commands/write-command.js";
import { COLLECTOR, QUEUE_START } from "../records/version-record.js";
import type { GlobalTable } from "./global-table.js";

type Fields<Message> = Message extends AtRevision ? Omit<Message, keyof AtRevision> : never;

/**
 * Every request names the revision of `table`. It rejects with StaleRevisionError if the partition is past that (G9), with
 * MovedError if the partition has split (G16), or with another CoveyError.
 */
export class PartitionQueue {
  readonly #partitions: Partitions;
  readonly #partition: PartitionId;
  readonly #table: GlobalTable;
  readonly #at: AtRevision;

  constructor(partitions: Partitions, partition: PartitionId, table: GlobalTable) {
    this.#partitions = partitions;
    this.#partition = partition;
    this.#table = table;
    this.#at = { tableId: table.id, revision: table.derived.revision };
  }

  async page(request: Omit<Fields<QueueRequest>, "kind">): Promise<QueuePage> {
    return decodeQueuePage(await this.#read({ kind: "queuePage", ...request }));
  }

  async progress(region: number): Promise<QueueProgress> {
    return decodeQueueProgress(await this.#read({ kind: "queueProgress", region }));
  }

  /** Yields the tombstones up to the key `upTo`, page by page. */
  async *tombstones(upTo: Uint8Array, step: Step): AsyncGenerator<Omit<TombstonePage, "isEnd">> {
    for (let after = QUEUE_START; compareBytes(after, upTo) < 0;) {
      const page = decodeTombstonePage(
        await step(() => this.#read({ kind: "tombstones", region: COLLECTOR, after })),
      );
      after = page.isEnd ? upTo : earlierKey(page.last, upTo);
      yield { tombstones: page.tombstones.filter(({ key }) => compareBytes(key, upTo) <= 0), last: after };
    }
  }

  async write(fields: Fields<GlobalCommand>, deadlineMs?: number): Promise<GlobalResult> {
    const command = encodeGlobalCommand({ ...fields, ...this.#at }, this.#table.keyring?.lookup);
    return decodeGlobalResult(
      await this.#adopting(() =>
        this.#partitions.write(this.#partition, command, { ...REPEATABLE, deadlineMs }),
      ),
    );
  }

  /** Makes the partition adopt the revision (X1). As with any write, it elects a leader if it has none. */
  async adopt(): Promise<void> {
    await this.#partitions.write(this.#partition, encodeCommand({ kind: "adopt", ...this.#at }), REPEATABLE);
  }

  /** Reads are strong. A replica that is behind would show a deleted item to a later ticket, or claim the end of the queue too early. */
  #read(fields: Fields<QueueRequest>): Promise<Uint8Array> {
    const request = encodeQueueRequest({ ...fields, ...this.#at });
    return this.#adopting(() => this.#partitions.read(this.#partition, request, { consistency: "strong" }));
  }

  /** Does not wait for `SchemaChanger` to bring the revision, because that job may be busy with a backfill for hours. */
  async #adopting(send: () => Promise<Uint8Array>): Promise<Uint8Array> {
    const result = await send();
    if (result.length > STALE_REVISION.length) return result;
    await this.adopt();
    return await send();
  }
}
