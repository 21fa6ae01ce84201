/** Evaluates the steps of a split on a partition's leader; see L1 to L22 in docs/protocol.md. */
import type { Clock } from "../../core/clock.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import { reached } from "../../core/reached.js";
import { RecordKind } from "../../core/record-kind.js";
import type { LocalPartition } from "../../replication/local-partitions.js";
import { encodeRange, RANGE_KEY, type RangeRecord } from "../../replication/log/range-record.js";
import {
  TOO_EARLY,
  type Effect,
  type Evaluation,
  type WriteCommand,
  type WriteContext,
} from "../../replication/machine.js";
import { encodeCutoverTime, type SplitCommand, type SweepHalfCommand } from "../commands/split-commands.js";
import { indexOfGlobalIndexKey, indexStatisticsKey } from "../records/derived-key.js";
import { isCollectionKey, localIndexOfKey, statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { sizeOfStored } from "../records/stored-item.js";
import { isTableLock } from "../records/table-lock.js";
import { withoutRow } from "../records/table-statistics-record.js";
import { distinctKeys, Draft } from "./draft.js";
import { isForeign } from "./own-rows.js";

/** A cutover holds back prepares and index updates for this long at most, and then lets them go on for so long (L8). */
const HOLD_MS = 500;
const REST_MS = 10_000;
/** The kinds of row that statistics count. */
const COUNTED_KINDS: readonly number[] = [RecordKind.item, RecordKind.localIndex, RecordKind.globalIndex];

const NOT_CUT_OVER = encodeCutoverTime(undefined);
const UNCHANGED: Evaluation = { kind: "result", result: NOT_CUT_OVER };

export interface SplitWritesOptions {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly replicaOf: (partition: PartitionId) => LocalPartition | undefined;
  /** Hurries the partition's feed, and returns whether all its visible outbox rows have been delivered. */
  readonly drain: (partition: PartitionId) => boolean;
}

interface Hold {
  readonly untilMs: number;
  /** No later entry takes a lock or adds to the outbox. */
  busyTo: LogIndex;
}

export class SplitWrites {
  readonly #options: SplitWritesOptions;
  /** The latest hold of each partition that is not cut over yet. */
  readonly #holds = new Map<PartitionId, Hold>();

  constructor(options: SplitWritesOptions) {
    this.#options = options;
  }

  step(command: SplitCommand): WriteCommand {
    return { keys: [], evaluate: (context) => this.#evaluate(command, context) };
  }

  /**
   * Checks what any other command would write. Returns `tooEarly` if a cutover must come first; `mayWait` is false for the steps
   * that release locks (L8). Throws if the command changes a row of another partition (L15).
   */
  check(evaluation: Evaluation, { range, position }: WriteContext, mayWait: boolean): Evaluation {
    if (evaluation.kind !== "write") return evaluation;
    if (range.depth > 0 && evaluation.effects.some(({ key }) => isForeign(key, range)))
      throw new Error(`a command would change a row outside of partition ${range.partition}`);
    const hold = this.#holds.size === 0 ? undefined : this.#holds.get(range.partition);
    if (hold === undefined || hold.untilMs <= this.#options.clock.monotonicMs()) return evaluation;
    if (!evaluation.effects.some(delaysCutover)) return evaluation;
    reached("a cutover holds a write back", mayWait);
    if (mayWait) return TOO_EARLY;
    hold.busyTo = position.index;
    return evaluation;
  }

  #evaluate(command: SplitCommand, context: WriteContext): Evaluation {
    const { step, id, depth } = command;
    const { range } = context;
    if (range.depth > depth) {
      const nowMs = context.agreedMs();
      return nowMs === undefined ? TOO_EARLY : { kind: "result", result: encodeCutoverTime(nowMs) };
    }
    switch (step) {
      case "begin": {
        const mayBegin =
          range.depth === depth && range.sweep === "done" && id > Math.max(range.begin, range.canceled);
        return mayBegin ? changing({ ...range, begin: id }) : UNCHANGED;
      }
      case "cancel":
        // This is logged even without a begin, which may still be on its way (L17).
        if (id <= range.canceled) return UNCHANGED;
        return changing({ ...range, begin: range.begin > id ? range.begin : 0, canceled: id });
      case "cutover": {
        const hasTwin = this.#options.replicaOf(range.partition)?.twin.isReadyFor(id) === true;
        return range.begin === id && range.depth === depth && hasTwin
          ? this.#cutOver(command, context)
          : UNCHANGED;
      }
      case "repeatCutover":
        return this.#cutOver(command, context);
    }
  }

  #cutOver({ step, depth }: SplitCommand, context: WriteContext): Evaluation {
    const { clock, replicaOf, drain } = this.#options;
    const { range, position } = context;
    const nowMs = clock.monotonicMs();
    const isForced = step === "repeatCutover";
    let hold = this.#holds.get(range.partition);
    if (hold === undefined || nowMs >= hold.untilMs + (isForced ? 0 : REST_MS))
      this.#holds.set(range.partition, (hold = { untilMs: nowMs + HOLD_MS, busyTo: position.index - 1 }));
    reached("a cutover gives up", nowMs >= hold.untilMs);
    if (nowMs >= hold.untilMs) return UNCHANGED;
    const replica = replicaOf(range.partition);
    // After a loss, the receivers may be waiting for this very cutover. The repair of the indexes makes up for it (X12).
    const isDelivered = isForced || drain(range.partition);
    const isUnlocked = replica?.view.locks().every(isTableLock) === true;
    const cutoverAtMs = context.agreedMs();
    if (!isDelivered || !isUnlocked || replica.position.index < hold.busyTo || cutoverAtMs === undefined)
      return TOO_EARLY;
    this.#holds.delete(range.partition);
    reached("a lost cutover is repeated", isForced);
    const cutovers = Array.from({ length: depth + 1 }, (_, i) => range.cutovers[i] ?? position);
    return changing({ ...range, cutovers, isForced, sweep: "due", begin: 0 }, encodeCutoverTime(cutoverAtMs));
  }
}

/** Evaluates a step of the sweep (L16). The command must name the partition's depth. */
export function sweepHalfWrite({ keys, isLast }: SweepHalfCommand): WriteCommand {
  const loaded = distinctKeys([...keys, ...keys.flatMap((key) => statisticsKeyOf(key) ?? [])]);
  return {
    keys: loaded,
    evaluate: ({ values, range }) => {
      if (range.sweep === "done") return UNCHANGED;
      const draft = new Draft(loaded, values);
      for (const key of keys) {
        const stored = draft.get(key);
        if (stored === undefined || !isForeign(key, range)) continue;
        const counted = statisticsKeyOf(key);
        const value = counted && withoutRow(draft.get(counted), localIndexOfKey(key), sizeOfStored(stored));
        draft.add(value === undefined ? [{ key }] : [{ key }, { key: counted!, value }]);
      }
      const sweep = isLast ? "done" : "begun";
      if (sweep !== range.sweep) draft.add([{ key: RANGE_KEY, value: encodeRange({ ...range, sweep }) }]);
      return { kind: "write", effects: draft.effects, result: NOT_CUT_OVER };
    },
  };
}

/** Returns the key of the record that counts the row, if one does. */
export function statisticsKeyOf(key: Uint8Array): Uint8Array | undefined {
  if (!COUNTED_KINDS.includes(key[0]!) || isCollectionKey(key)) return undefined;
  const tableId = tableIdOfItemKey(key);
  return key[0] === RecordKind.globalIndex
    ? indexStatisticsKey(tableId, indexOfGlobalIndexKey(key))
    : statisticsKey(tableId);
}

function delaysCutover({ key, value }: Effect): boolean {
  return (
    value !== undefined &&
    (key[0] === RecordKind.outbox || (key[0] === RecordKind.lock && !isTableLock(value)))
  );
}

function changing(record: RangeRecord, result = NOT_CUT_OVER): Evaluation {
  return { kind: "write", effects: [{ key: RANGE_KEY, value: encodeRange(record) }], result };
}
