/**
 * Deletes the decisions, refusals and claims that no client may ask for any more (T10), in the partitions that this node
 * proposes for.
 */
import { batchesOf } from "../../core/batches.js";
import type { Clock } from "../../core/clock.js";
import { forEachBounded } from "../../core/for-each-bounded.js";
import type { PartitionId } from "../../core/ids.js";
import type { LocalPartition, LocalPartitions } from "../../replication/local-partitions.js";
import { BATCH_BYTES_MAX } from "../../replication/message-limits.js";
import type { TransactionRow } from "../commands/transaction-command.js";
import { keyAfter, type KeyRange } from "../records/record-key.js";
import {
  decodeDated,
  decodeRecord,
  FORGOTTEN_ROWS,
  tokenOfRecordKey,
} from "../records/transaction-record.js";
import { unlessRefused, type Participants } from "./participants.js";

const SWEEP_MS = 5 * 60_000;
/** Clients may use a token again for ten minutes, and a request may be under way for a while. */
const TOKEN_MS = 15 * 60_000;
/** A row may hold all new items of a transaction. */
const ROWS_PER_READ = 16;
/** Each entry is one round of the log, and the sweep must keep up with many clients. */
const ROWS_PER_ENTRY = 256;
/** Each asks up to 99 partitions. */
const DECISIONS_AT_ONCE = 64;

export interface TransactionSweeperOptions {
  readonly participants: Participants;
  readonly local: LocalPartitions;
  readonly clock: Clock;
}

export class TransactionSweeper {
  readonly #options: TransactionSweeperOptions;
  #cancelTimer: (() => void) | undefined;
  #sweeping: Promise<void> | undefined;
  #isStopped = false;

  constructor(options: TransactionSweeperOptions) {
    this.#options = options;
  }

  start(): void {
    this.#cancelTimer = this.#options.clock.after(SWEEP_MS, () => {
      this.#sweeping ??= this.#sweep().finally(() => (this.#sweeping = undefined));
      this.start();
    });
  }

  /** Resolves when no sweep is under way. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#cancelTimer?.();
    await this.#sweeping;
  }

  /** Deletes the decisions among these records, each after all its parts have finished (T10). Throws CoveyError. */
  async forgetDecisions(partition: PartitionId, rows: readonly TransactionRow[]): Promise<void> {
    const finished: TransactionRow[] = [];
    await forEachBounded(rows, DECISIONS_AT_ONCE, async (row) => {
      const record = decodeRecord(row.value);
      if (record.kind === "prepared" || this.#isStopped) return;
      const { attempt, places } = record;
      const token = tokenOfRecordKey(row.key);
      // One that cannot be finished now does not keep the others.
      await unlessRefused(async () => {
        if (attempt !== undefined)
          await this.#options.participants.finishAll(partition, { token, attempt }, places, {});
        finished.push(row);
      });
    });
    await this.#forget(partition, finished);
  }

  async #sweep(): Promise<void> {
    for (const replica of this.#options.local.localPartitions()) {
      const agreedMs = replica.agreedMs();
      if (!replica.isProposing || agreedMs === undefined) continue;
      const isOld = ({ timeMs }: { readonly timeMs: number }): boolean => timeMs < agreedMs - TOKEN_MS;
      const isOldDecision = (value: Uint8Array): boolean => {
        const record = decodeRecord(value);
        return record.kind === "committed" && isOld(record);
      };
      await unlessRefused(async () => {
        for await (const rows of this.#find(replica, FORGOTTEN_ROWS.record, isOldDecision))
          await this.forgetDecisions(replica.partition, rows);
        for (const range of [FORGOTTEN_ROWS.refusal, FORGOTTEN_ROWS.claim])
          for await (const rows of this.#find(replica, range, (value) => isOld(decodeDated(value))))
            await this.#forget(replica.partition, rows);
      });
    }
  }

  /** The wanted rows of a range, in batches for one entry each. */
  async *#find(
    replica: LocalPartition,
    { gte, lt }: KeyRange,
    isWanted: (value: Uint8Array) => boolean,
  ): AsyncGenerator<readonly TransactionRow[]> {
    const found: TransactionRow[] = [];
    for (let from = gte; !this.#isStopped;) {
      let rows: readonly TransactionRow[];
      try {
        rows = await replica.view.scan({ gte: from, lt, limit: ROWS_PER_READ });
      } catch (error) {
        return replica.readFailed(error);
      }
      found.push(...rows.filter(({ value }) => isWanted(value)));
      const isLast = rows.length < ROWS_PER_READ;
      if (isLast || found.length >= ROWS_PER_ENTRY) yield found.splice(0);
      if (isLast) return;
      from = keyAfter(rows.at(-1)!.key);
    }
  }

  async #forget(partition: PartitionId, all: readonly TransactionRow[]): Promise<void> {
    for (const rows of batchesOf(all, ({ key, value }) => key.length + value.length, BATCH_BYTES_MAX))
      await this.#options.participants.tell(
        partition,
        { kind: "transaction", step: "forget", token: "", rows },
        {},
      );
  }
}
