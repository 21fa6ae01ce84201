/**
 * The partitions that take part in transactions, as whoever deals with one uses them: its coordinator, a reader that has met a lock,
 * or the job that recovers abandoned transactions.
 */
import type { LogIndex, PartitionId } from "../../core/ids.js";
import type { Partitions, WriteOptions } from "../../replication/partitions.js";
import { encodeReadRequest } from "../commands/read-request.js";
import { encodeTransaction, type TransactionCommand } from "../commands/transaction-command.js";
import { decodeTransactionResult, type TransactionResult } from "../commands/transaction-result.js";
import {
  decodeRecord,
  sameAttempt,
  type Attempt,
  type Place,
  type TransactionRecord,
} from "../records/transaction-record.js";

/** One attempt to carry a transaction out. */
export interface AttemptOfToken {
  readonly token: string;
  readonly attempt: Attempt;
}

export type CallOptions = Pick<WriteOptions, "deadlineMs" | "session" | "trace">;

/** What became of an attempt. */
export type Settled =
  | { readonly kind: "committed"; readonly places: readonly Place[]; readonly hash: Uint8Array }
  | { readonly kind: "canceled" };

/** All methods throw CoveyError when a partition does not reply in time; all may be repeated. */
export class Participants {
  readonly #partitions: Partitions;

  constructor(partitions: Partitions) {
    this.#partitions = partitions;
  }

  get partitionCount(): number {
    return this.#partitions.partitionCount;
  }

  async tell(
    partition: PartitionId,
    command: TransactionCommand,
    options: WriteOptions,
  ): Promise<TransactionResult> {
    return decodeTransactionResult(
      await this.#partitions.write(partition, encodeTransaction(command), options),
    );
  }

  /** What the partition knows of a transaction; of a prepared one, only the keys of its items. */
  async ask(
    partition: PartitionId,
    token: string,
    options: CallOptions,
  ): Promise<TransactionRecord | undefined> {
    const request = encodeReadRequest({ kind: "record", token });
    const record = await this.#partitions.read(partition, request, { ...options, consistency: "strong" });
    return record.length === 0 ? undefined : decodeRecord(record);
  }

  /** Finds out what became of an attempt, once and for all: one that was not decided never will be (T8). */
  async settle(
    decider: PartitionId,
    { token, attempt }: AttemptOfToken,
    options: CallOptions,
  ): Promise<Settled> {
    const result = await this.tell(decider, { kind: "transaction", step: "settle", token, attempt }, options);
    return result.kind === "committed" ? result : { kind: "canceled" };
  }

  /** Has a partition do its part of a decided transaction (T6). `keys` are those of the items that were prepared there. */
  async finish(
    { partition, index }: Place,
    { token, attempt }: AttemptOfToken,
    keys: readonly Uint8Array[],
    options: CallOptions,
  ): Promise<void> {
    const command = { kind: "transaction", step: "finish", token, attempt, index, keys } as const;
    // Without an operation id of the caller's: each repetition is a new command that applies more (T17).
    const { deadlineMs, session, trace } = options;
    let result: TransactionResult;
    do result = await this.tell(partition, command, { deadlineMs, session, trace });
    while (result.kind === "unfinished");
  }

  /** Lets a partition forget what it has prepared for an attempt that was canceled. */
  async drop(partition: PartitionId, attempt: AttemptOfToken, options: CallOptions): Promise<void> {
    await this.finish({ partition, index: 0 }, attempt, [], options);
  }

  /** The same for whoever has not made the request: the partition says which items there are, if it has not finished yet. */
  async finishFound(
    partition: PartitionId,
    attempt: AttemptOfToken,
    settled:
      { readonly kind: "canceled" } | { readonly kind: "committed"; readonly places: readonly Place[] },
    options: CallOptions,
  ): Promise<void> {
    const record = await this.ask(partition, attempt.token, options);
    if (record?.kind !== "prepared" || !sameAttempt(record.attempt, attempt.attempt)) return;
    const index = settled.kind === "committed" ? indexAt(partition, settled.places) : 0;
    const keys = record.items.map(({ key }) => key);
    await this.finish({ partition, index }, attempt, keys, options);
  }

  /** Resolves when every partition but the decider has done its part (T7). */
  async finishAll(
    decider: PartitionId,
    attempt: AttemptOfToken,
    places: readonly Place[],
    options: CallOptions,
  ): Promise<void> {
    const settled = { kind: "committed", places } as const;
    const others = places.filter(({ partition }) => partition !== decider);
    await Promise.all(others.map(({ partition }) => this.finishFound(partition, attempt, settled, options)));
  }
}

function indexAt(partition: PartitionId, places: readonly Place[]): LogIndex {
  return places.find((place) => place.partition === partition)?.index ?? 0;
}
