/**
 * Gives writes their seconds, and adds the change rows of tables that have an archive (B1).
 *
 * Whether a table has one is taken from the leader's catalog. That is safe, because a write waits while the catalog is
 * older than the revision that the partition has adopted (X1), and an archive starts only after every partition has
 * adopted it (B9).
 */
import type { Position } from "../../core/position.js";
import type { Effect, WriteCommand, WriteContext } from "../../replication/machine.js";
import { encodeMarkResult, type MarkCommand } from "../commands/change-commands.js";
import {
  changeKey,
  CLOCK_KEY,
  decodeClock,
  raiseClock,
  rangeOfChanges,
  type PartitionClock,
} from "../records/change-record.js";
import type { TableArchive } from "../tables/derived-data.js";

const NO_BYTES = new Uint8Array(0);

/** A write that has been evaluated, with what its change rows need. */
interface Stamped {
  readonly archive: TableArchive;
  readonly clock: PartitionClock;
  readonly second: number;
  readonly position: Position;
  /** Index of the item among the items that the log entry changes. */
  readonly number: number;
  /** The item's row before the write. */
  readonly oldRow: Uint8Array | undefined;
}

/** One per node. The state machine writes with it, and `PartitionChanges` reads from it. */
export class ChangeRows {
  /** Returns cluster time (B4) in Unix milliseconds, or undefined until this node knows enough clocks. */
  readonly clusterMs: () => number | undefined;
  #latestSecond = 0;

  constructor(clusterMs: () => number | undefined) {
    this.clusterMs = clusterMs;
  }

  /** The latest second of a change that this node has evaluated as a leader, or 0. */
  get latestSecond(): number {
    return this.#latestSecond;
  }

  /**
   * Returns the second for a write (B1), or undefined if the write must wait. The partition's own agreed time stands in
   * for cluster time on a node that has never heard from most of the system group, so that its writes do not depend on it.
   */
  secondOf({ clock }: PartitionClock, context: Pick<WriteContext, "agreedMs">): number | undefined {
    const nowMs = this.clusterMs() ?? context.agreedMs();
    return nowMs === undefined ? undefined : Math.max(clock, Math.floor(nowMs / 1_000));
  }

  /**
   * Returns an item write's effects with its change rows and the raised clock. The first effect must be the item. The
   * change row shares that value, so the log entry of a single write holds it once.
   */
  addTo(effects: readonly Effect[], { archive, clock, second, position, number, oldRow }: Stamped): Effect[] {
    const all = [...effects, ...raiseClock(clock, { clock: second, changesEnd: second + 1 })];
    this.#latestSecond = Math.max(this.#latestSecond, second);
    // A late finish can belong to a second whose backlog was dropped. Nothing would read or delete its rows.
    if (second < clock.trimmed) return all;
    const { key: itemKey, value } = effects[0]!;
    const address = { second, position, number, itemKey };
    all.push({ key: changeKey(address, 0), value: value ?? NO_BYTES });
    if (archive.hasOldItems) all.push({ key: changeKey(address, 1), value: oldRow ?? NO_BYTES });
    return all;
  }
}

/** Returns the command that raises the clock (B5) and deletes change rows (B7). It is safe to repeat. */
export function markWrite({ second, trimBelow }: MarkCommand): WriteCommand {
  return {
    keys: [CLOCK_KEY],
    evaluate: ({ values: [clock], position }) => {
      const result = encodeMarkResult(position.recoveryEpoch);
      const now = decodeClock(clock);
      const effects = raiseClock(now, { clock: Math.max(second, trimBelow), trimmed: trimBelow });
      if (effects.length === 0) return { kind: "result", result };
      // Range deletions slow down the store's reads until it compacts, so they never overlap and are never empty.
      const end = Math.min(trimBelow, now.changesEnd);
      const { gte, lt } = rangeOfChanges(now.trimmed, end);
      if (now.trimmed < end) effects.push({ key: gte, end: lt });
      return { kind: "write", effects, result };
    },
  };
}
