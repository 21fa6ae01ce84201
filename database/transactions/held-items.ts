/**
 * Strong reads that take transactions into account, either item by item (T14) or as a snapshot of several items (T15).
 * They take no locks and never wait for one.
 */
import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { type Partitions, followSplits, type PartitionRouter } from "../../replication/partitions.js";
import type { Clauses } from "../commands/clauses.js";
import { encodeReadRequest } from "../commands/read-request.js";
import type { FoundItem } from "../commands/read-result.js";
import { decodeSeenItems, type SeenItem } from "../commands/transaction-read.js";
import { tokenOfItemKey } from "../records/record-key.js";
import { sameAttempt, type Lock } from "../records/transaction-record.js";
import type { CallOptions, ParticipantClient } from "./participant-client.js";

/** A read of items in one partition. */
export interface ItemsRead {
  readonly keys: readonly Uint8Array[];
  readonly clauses: Clauses;
}

/**
 * The items, if a consistent snapshot was read. Otherwise `steady` shows which items stayed unlocked and unchanged.
 * Both are indexed by read, then by key.
 */
export type SnapshotResult =
  | { readonly items: readonly (readonly (FoundItem | undefined)[])[] }
  | { readonly steady: readonly (readonly boolean[])[] };

const ROUNDS_MAX = 20;
const TRANSACTION_ROUNDS_MAX = 4;

export class ItemReader {
  readonly #partitions: PartitionRouter;
  readonly #participants: ParticipantClient;

  constructor(partitions: PartitionRouter, participants: ParticipantClient) {
    this.#partitions = partitions;
    this.#participants = participants;
  }

  /**
   * Returns the current value of each item, even if it is locked. If the items do not all fit in one reply, returns
   * only the leading ones, but always at least one. If `showsItems` is false, only sizes are returned. Throws
   * CoveyError.
   */
  async read(
    partitions: Partitions,
    { keys, clauses }: ItemsRead,
    options: CallOptions,
    showsItems = true,
  ): Promise<(FoundItem | undefined)[]> {
    const partition = partitions.map.of(tokenOfItemKey(keys[0]!));
    const found = new Array<FoundItem | undefined>(keys.length);
    /** Positions still to be read, mapped to the lock seen in the previous round. */
    let left = new Map<number, Lock | undefined>(keys.map((_, i) => [i, undefined]));
    for (let round = 0; left.size > 0; round++) {
      if (round === ROUNDS_MAX)
        throw new CoveyError("ServiceUnavailable", "successive transactions keep an item locked");
      const positions = [...left.keys()].sort((a, b) => a - b);
      const seen = await this.#inspect(
        partitions,
        { clauses, keys: positions.map((i) => keys[i]!) },
        options,
        showsItems,
      );
      if (seen.length < positions.length) found.length = positions[seen.length]!;
      const next = new Map<number, Lock | undefined>();
      await Promise.all(
        seen.map(async ({ lock, item }, i) => {
          const position = positions[i]!;
          const again = lock && (await this.#resolveLock(partition, lock, left.get(position), options));
          if (again === undefined) found[position] = item;
          else next.set(position, again.lock);
        }),
      );
      left = next;
    }
    return found;
  }

  /**
   * Reads a consistent snapshot of the items. Each read must have exactly one key, and results are in the order of
   * `reads`. If the items' DynamoDB sizes add up to more than `sizeMax`, only the sizes are fetched. Throws CoveyError.
   */
  readSnapshot(reads: readonly ItemsRead[], sizeMax: number, options: CallOptions): Promise<SnapshotResult> {
    return followSplits(this.#partitions, (now) => this.#readSnapshot(now, reads, sizeMax, options));
  }

  async #readSnapshot(
    partitions: Partitions,
    reads: readonly ItemsRead[],
    sizeMax: number,
    options: CallOptions,
  ): Promise<SnapshotResult> {
    for (let round = 1; ; round++) {
      const first = await Promise.all(reads.map((read) => this.#inspect(partitions, read, options, false)));
      const fits = first.flat().reduce((sum, { item }) => sum + (item?.size ?? 0), 0) <= sizeMax;
      const second = await Promise.all(reads.map((read) => this.#inspect(partitions, read, options, fits)));
      const steady = first.map((items, i) => items.map((item, j) => isSame(item, second[i]![j]!)));
      if (steady.flat().every(Boolean))
        return { items: second.map((items) => items.map(({ item }) => item)) };
      if (round === TRANSACTION_ROUNDS_MAX) return { steady };
    }
  }

  async #inspect(
    partitions: Partitions,
    { keys, clauses }: ItemsRead,
    options: CallOptions,
    showsItems: boolean,
  ): Promise<readonly SeenItem[]> {
    const request = encodeReadRequest({ kind: "inspect", keys, clauses, showsItems });
    return decodeSeenItems(
      await partitions.read(partitions.map.of(tokenOfItemKey(keys[0]!)), request, {
        ...options,
        consistency: "strong",
      }),
    );
  }

  /**
   * Resolves a lock seen by a read. Returns `undefined` if the value read is valid; otherwise the item must be read
   * again.
   */
  async #resolveLock(
    partition: PartitionId,
    lock: Lock,
    before: Lock | undefined,
    options: CallOptions,
  ): Promise<{ readonly lock: Lock | undefined } | undefined> {
    // The value is valid if the same lock is still held. The decider had no commit between our two reads, so the
    // transaction had not committed when the first read ran.
    if (before !== undefined && before.index === lock.index && sameAttempt(before.attempt, lock.attempt))
      return undefined;
    const { token, attempt, decider } = lock;
    const record = await this.#participants.readRecord(decider, token, options);
    if (record === undefined || !sameAttempt(record.attempt, attempt)) return { lock };
    if (record.kind === "prepared") return undefined;
    await this.#participants.finishFromRecord(partition, { token, attempt }, record, options);
    return { lock: undefined };
  }
}

function isSame(a: SeenItem, b: SeenItem): boolean {
  return (
    a.lock === undefined &&
    b.lock === undefined &&
    a.version === b.version &&
    (a.item === undefined) === (b.item === undefined)
  );
}
