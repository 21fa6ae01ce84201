/** Waits until another region has every write that this one has acknowledged (G10, G15, G16). */
import { pause } from "../../core/async/pause.js";
import { compareBytes, earlierKey } from "../../core/bytes.js";
import type { PartitionId } from "../../core/ids.js";
import { forEachPartition, type Partitions } from "../../replication/partitions.js";
import { unlessStale } from "../commands/global-commands.js";
import { adoptEverywhere } from "../tables/adopt-everywhere.js";
import { isFrozen } from "../tables/derived-data.js";
import type { Region } from "../tables/shared-record.js";
import { replicatesWith, type GlobalTable } from "./global-table.js";
import { PartitionQueue } from "./partition-queue.js";
import type { Regions } from "./regions.js";
import { sync } from "./sync.js";

const PARTITION_CONCURRENCY = 32;
const POLL_MS = 600;

/** What is known about one partition at one depth. */
interface Goal {
  /** Transactions with a prepare up to this index may have been acknowledged, although they are not applied yet. */
  readonly newestLock: number;
  /** The key that the cursor must reach. It is read once those transactions have ended. */
  head?: Uint8Array;
  /** The cursor at the last poll, and the monotonic time at which it last moved. */
  cursor?: { readonly sent: Uint8Array; readonly sinceMs: number };
  isReached?: boolean;
}

export class Wait {
  /** The definition when the wait began. */
  readonly table: GlobalTable;
  /** The cluster time when the wait began. If the wait succeeds, this is the watermark. */
  readonly startMs: number;
  polls = 0;
  readonly #regions: Regions;
  readonly #peer: Region;
  readonly #goals = new Map<string, Goal>();

  constructor(regions: Regions, table: GlobalTable, peer: Region) {
    this.#regions = regions;
    this.table = table;
    this.#peer = peer;
    this.startMs = regions.nowMs();
  }

  /** Returns the latest definition, or undefined if this wait can no longer succeed. */
  current(): GlobalTable | undefined {
    const table = this.#regions.current(this.table);
    if (table === undefined || !replicatesWith(table, this.#peer.id) || this.#regions.isRecovering(table))
      return undefined;
    const { pass, gaps } = table.derived.global;
    return pass === this.table.derived.global.pass && !gaps.includes(this.#peer.id) ? table : undefined;
  }

  /**
   * Polls for about `durationMs`, and resolves to whether the wait has succeeded and the peer has been told. Another call
   * continues it, also after a rejection with CoveyError.
   */
  async continue(durationMs: number, signal?: AbortSignal): Promise<boolean> {
    const { clock, partitions } = this.#regions.options;
    const endMs = clock.monotonicMs() + durationMs;
    // Until a partition has adopted the freeze, a leader with an old catalog can still accept writes.
    if (this.polls === 0 && isFrozen(this.table)) await adoptEverywhere(partitions, this.table);
    for (; this.current() !== undefined && signal?.aborted !== true; await pause(clock, POLL_MS, signal)) {
      this.polls++;
      const done = await forEachPartition(partitions, PARTITION_CONCURRENCY, (partition, now) =>
        unlessStale(this.#poll(partition, now)),
      );
      if ([...done.values()].every(Boolean)) return await this.#confirm(signal);
      if (clock.monotonicMs() >= endMs) break;
    }
    return false;
  }

  /** Returns a message if a partition's cursor has not moved for a minute. */
  problem(): string | undefined {
    const {
      options: { clock, partitions },
      tuning,
    } = this.#regions;
    const stalled = partitions.current.map.all.filter((partition) => {
      const { isReached, cursor } = this.#goals.get(goalName(partition, partitions.current)) ?? {};
      return isReached === false && clock.monotonicMs() - cursor!.sinceMs > tuning.idleSyncMs;
    });
    if (stalled.length === 0) return undefined;
    return `${stalled.length} of the partitions cannot send to ${this.#peer.name}: look for the job global-send in the nodes' logs`;
  }

  /** The cursors say only what the peer once had. It may have lost that since, in an unsafe recovery. */
  async #confirm(signal: AbortSignal | undefined): Promise<boolean> {
    const table = this.current();
    const synced = table && (await sync(this.#regions, table, this.#peer, signal, this.startMs));
    return synced?.ticket !== undefined && this.current() !== undefined;
  }

  async #poll(partition: PartitionId, partitions: Partitions): Promise<boolean> {
    const name = goalName(partition, partitions);
    if (this.#goals.get(name)?.isReached === true) return true;
    const table = this.current();
    if (table === undefined) return false;
    const queue = new PartitionQueue(partitions, partition, table);
    const { isBackfilled, oldestLock, newestLock, head, sent, complete } = await queue.progress(
      this.#peer.id,
    );
    if (!isBackfilled) return false;
    const goal = this.#goals.get(name) ?? { newestLock };
    this.#goals.set(name, goal);
    if (goal.head === undefined && oldestLock > 0 && oldestLock <= goal.newestLock) return false;

    // The head goes back if a sweep deletes its row, and the cursor would then never reach it.
    goal.head = earlierKey(goal.head, head);
    goal.isReached = compareBytes(complete, goal.head) >= 0;
    const hasMoved = goal.cursor === undefined || compareBytes(goal.cursor.sent, sent) !== 0;
    if (hasMoved) goal.cursor = { sent, sinceMs: this.#regions.options.clock.monotonicMs() };
    // Only a leader sends, and an idle partition may have none (X7).
    else if (!goal.isReached) await queue.adopt();
    return goal.isReached;
  }
}

/** Includes the depth, so that both halves start again after a split. */
function goalName(partition: PartitionId, { map }: Partitions): string {
  return `${partition} ${map.depthOf(partition)}`;
}
