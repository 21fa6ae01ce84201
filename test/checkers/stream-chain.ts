/**
 * Checks that a stream contains each change to an item exactly once, in order, and nothing else (I10). Each record's
 * old image must equal the previous record's new image, and the last new image must equal the current item. The stream
 * must include both images, and clients must never write the same value twice.
 */
import { InvariantViolation } from "./violation.js";

export interface SeenRecord {
  readonly sequenceNumber: string;
  /** The item's key, as text. */
  readonly key: string;
  /** Images as text (see `item-text.ts`). Undefined if the item did not exist before or after the change. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** A write of a unique value. */
export interface WrittenValue {
  readonly key: string;
  readonly value: string;
  readonly end: "ok" | "failed" | "unknown";
}

/**
 * Length of the sequence number prefix that holds the recovery epoch. Records are not chained across an unsafe
 * recovery.
 */
const RECOVERY_EPOCH_DIGITS = 11;

interface Shard {
  /** Number of records seen before the last unsafe recovery. These records may have been lost. */
  recoveredAt: number;
  /** True after an unsafe recovery, even if no record was seen before it. */
  hasLoss: boolean;
  /** Sorted by sequence number, which is also the order in which they were first seen. */
  readonly records: SeenRecord[];
  readonly bySequenceNumber: Map<string, SeenRecord>;
  /** The keys of the records that the survivor had in place of lost ones. Those records are not checked. */
  readonly divergedKeys: Set<string>;
}

export class StreamChain {
  readonly #shards = new Map<string, Shard>();

  /** Number of distinct records seen. */
  get count(): number {
    return [...this.#shards.values()].reduce((sum, { records }) => sum + records.length, 0);
  }

  /**
   * Records a page that a reader received, and checks it for gaps. The page must include every known record between
   * `after` (exclusive) and the page's last record, or through the end of the shard if `isWhole` is set. Throws
   * InvariantViolation.
   */
  read(
    shardId: string,
    page: {
      readonly after: string | undefined;
      readonly records: readonly SeenRecord[];
      readonly isWhole?: boolean;
    },
  ): void {
    const shard = this.#shardOf(shardId);
    let last = page.after ?? "";
    for (const record of page.records) {
      const { sequenceNumber } = record;
      if (sequenceNumber <= last) throw violation(shardId, `shows ${sequenceNumber} after ${last}`);
      this.#see(shardId, shard, record);
      last = sequenceNumber;
    }
    const shown = new Set(page.records.map(({ sequenceNumber }) => sequenceNumber));
    const end = page.isWhole === true ? undefined : last;
    const from = Math.max(shard.recoveredAt, firstAfter(shard.records, page.after ?? ""));
    for (const { sequenceNumber } of shard.records.slice(from)) {
      if (end !== undefined && sequenceNumber > end) break;
      if (!shown.has(sequenceNumber))
        throw violation(
          shardId,
          `does not show ${sequenceNumber} any more after ${page.after ?? "its beginning"}`,
        );
    }
  }

  /** Marks a shard as having permanently lost the end of its log, so records seen so far may be gone. */
  recovered(shardId: string): void {
    const shard = this.#shardOf(shardId);
    shard.recoveredAt = shard.records.length;
    shard.hasLoss = true;
  }

  /**
   * Runs the final check. Call it after writes have stopped and all records have been read. `items` maps each key to
   * the item's text. Throws InvariantViolation.
   */
  check(end: {
    readonly items: ReadonlyMap<string, string>;
    readonly writes: readonly WrittenValue[];
  }): void {
    const images = new Map<string, Set<string>>();
    const isRecovered = new Set([...this.#shards.values()].flatMap(({ divergedKeys }) => [...divergedKeys]));
    const latest = new Map<string, SeenRecord>();
    const last = new Map<string, string | undefined>();
    // Parents sort before their children, which continue their items' chains (L12).
    for (const shardId of [...this.#shards.keys()].sort()) {
      const { hasLoss, records } = this.#shards.get(shardId)!;
      const own = new Set<string>();
      for (const record of records) {
        // An unsafe recovery may have lost the end of a parent, but not what the child began with.
        if (own.has(record.key) || !isRecovered.has(record.key))
          checkLink(shardId, latest.get(record.key), record);
        own.add(record.key);
        latest.set(record.key, record);
        last.set(record.key, record.after);
        if (hasLoss) isRecovered.add(record.key);
        if (record.after === undefined) continue;
        const seen = images.get(record.key);
        if (seen === undefined) images.set(record.key, new Set([record.after]));
        else seen.add(record.after);
      }
    }
    for (const key of new Set([...last.keys(), ...end.items.keys()])) {
      const item = end.items.get(key);
      if (last.get(key) !== item && !isRecovered.has(key))
        throw new InvariantViolation(
          "I10",
          `the last image of ${key} is ${last.get(key)}, and the item ${item}`,
        );
    }
    for (const { key, value, end: outcome } of end.writes) {
      const isShown = images.get(key)?.has(value) === true;
      if (outcome === "ok" && !isShown && !isRecovered.has(key))
        throw new InvariantViolation("I10", `no record shows ${value}, which was written`);
      if (outcome === "failed" && isShown && !isRecovered.has(key))
        throw new InvariantViolation("I10", `a record shows ${value}, and its write failed`);
    }
  }

  #see(shardId: string, shard: Shard, record: SeenRecord): void {
    const { sequenceNumber } = record;
    const known = shard.bySequenceNumber.get(sequenceNumber);
    if (known !== undefined && textOf(known) === textOf(record)) return;
    // The survivor of an unsafe recovery may have entries that it never committed, in the places of lost ones (R33).
    const lost = shard.records[shard.recoveredAt - 1]?.sequenceNumber ?? "";
    const isOfLostEpoch = recoveryEpochOf(sequenceNumber) === recoveryEpochOf(lost);
    if (isOfLostEpoch && (sequenceNumber <= lost || shard.divergedKeys.size > 0))
      return void shard.divergedKeys.add(record.key);
    if (known !== undefined)
      throw violation(
        shardId,
        `shows ${sequenceNumber} as ${textOf(record)}, and before as ${textOf(known)}`,
      );
    const newest = shard.records.at(-1)?.sequenceNumber;
    if (newest !== undefined && newest > sequenceNumber)
      throw violation(shardId, `shows ${sequenceNumber} for the first time, and has shown ${newest} before`);
    shard.records.push(record);
    shard.bySequenceNumber.set(sequenceNumber, record);
  }

  #shardOf(shardId: string): Shard {
    let shard = this.#shards.get(shardId);
    if (shard === undefined)
      this.#shards.set(
        shardId,
        (shard = {
          recoveredAt: 0,
          hasLoss: false,
          records: [],
          bySequenceNumber: new Map(),
          divergedKeys: new Set(),
        }),
      );
    return shard;
  }
}

function checkLink(shardId: string, previous: SeenRecord | undefined, record: SeenRecord): void {
  const { sequenceNumber, key, before, after } = record;
  if (before === after) throw violation(shardId, `shows ${sequenceNumber}, which changes nothing in ${key}`);
  if (previous !== undefined && previous.sequenceNumber >= sequenceNumber)
    throw violation(shardId, `shows ${sequenceNumber} for ${key}, after ${previous.sequenceNumber}`);
  const isOtherRecoveryEpoch =
    recoveryEpochOf(previous?.sequenceNumber ?? "") !== recoveryEpochOf(sequenceNumber);
  if (previous === undefined ? before === undefined : before === previous.after || isOtherRecoveryEpoch)
    return;
  const expected = previous === undefined ? "no item" : `${previous.after} of ${previous.sequenceNumber}`;
  throw violation(shardId, `shows ${sequenceNumber} with the old image ${before} after ${expected}`);
}

const recoveryEpochOf = (sequenceNumber: string): string => sequenceNumber.slice(0, RECOVERY_EPOCH_DIGITS);

const textOf = ({ key, before, after }: SeenRecord): string => `${key}: ${before} -> ${after}`;

function violation(shardId: string, what: string): InvariantViolation {
  return new InvariantViolation("I10", `${shardId} ${what}`);
}

/** Returns the index of the first record with a greater sequence number. */
function firstAfter(records: readonly SeenRecord[], sequenceNumber: string): number {
  let low = 0;
  let high = records.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (records[middle]!.sequenceNumber > sequenceNumber) high = middle;
    else low = middle + 1;
  }
  return low;
}
