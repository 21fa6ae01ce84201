/** Deletes the tombstones that every region has received, and gives up on a region that holds back too many (G11, G12). */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import type { Step } from "../../../core/background.js";
import { compareBytes, earlierKey } from "../../../core/bytes.js";
import { sum } from "../../../core/lists.js";
import { reached } from "../../../core/reached.js";
import { forEachPartition } from "../../../replication/partitions.js";
import { StaleRevisionError, unlessStale } from "../../commands/global-commands.js";
import { peersOf, selfOf, withGlobal, withRecord, type GlobalTable } from "../../global/global-table.js";
import { PartitionQueue } from "../../global/partition-queue.js";
import { describeGap } from "../../global/replica-description.js";
import { COLLECTOR, QUEUE_START } from "../../records/version-record.js";
import { microsOf, type Region } from "../../tables/shared-record.js";
import type { Attempt, Job } from "../runner/job.js";
import { globalTask, type GlobalJobContext, type GlobalTask } from "./global-task.js";

const PARTITION_CONCURRENCY = 4;
const HOURS_PER_DAY = 24;
/** Size of a tombstone's two rows, excluding their keys. */
const TOMBSTONE_VALUE_BYTES = 64;

/** The tombstones of one partition. */
interface Survey {
  readonly head: Uint8Array;
  readonly bytes: number;
  /** The time of the oldest tombstone that all cursors have passed, or Infinity. */
  readonly oldestMicros: number;
  /** For each peer without a gap: its cursor, and the size of the old tombstones that follow it. */
  readonly peers: readonly { readonly sent: Uint8Array; heldBytes: number }[];
}

export class GlobalCollector implements Job<GlobalTask> {
  readonly name = "global-collect";
  readonly owner = "firstReplica";
  readonly pollMs = 500;
  readonly jitter = false;
  readonly concurrency = 2;
  readonly retry = "backoff";
  readonly #context: GlobalJobContext;

  constructor(context: GlobalJobContext) {
    this.#context = context;
  }

  find(): readonly GlobalTask[] {
    return this.#context.regions
      .all()
      .flatMap((table) => (this.#isDue(table) ? globalTask(table, this.#context) : []));
  }

  async run(task: GlobalTask, { step }: Attempt): Promise<void> {
    const table = this.#context.regions.current(task.table);
    if (table !== undefined && this.#isDue(table)) await unlessStale(this.#collect(table, step));
  }

  /** Daily, and hourly while a region is a day behind. */
  #isDue(table: GlobalTable): boolean {
    const { regions, clock } = this.#context;
    const { collected, joining, state } = table.derived.global;
    if (joining === "announcing" || state !== "active" || regions.isRecovering(table)) return false;
    const { tombstoneMs } = regions.tuning;
    const isBehind = peersOf(table).some(
      (peer) => (regions.watermarkOf(table, peer, "sent") ?? 0) < clock.wallMs() - tombstoneMs,
    );
    // A time far in the future comes from a clock that was ahead.
    return (
      Math.abs(clock.wallMs() - (collected?.atMs ?? table.createdAtMs)) >
      (isBehind ? this.#hourMs : tombstoneMs)
    );
  }

  get #hourMs(): number {
    return Math.max(this.pollMs, this.#context.regions.tuning.tombstoneMs / HOURS_PER_DAY);
  }

  async #collect(table: GlobalTable, step: Step): Promise<void> {
    const { regions, partitions, time, clock } = this.#context;
    const nowMs = time.earliest(regions.nowMs());
    const peers = peersOf(table).filter(({ id }) => !table.derived.global.gaps.includes(id));
    const surveys = await forEachPartition(partitions, PARTITION_CONCURRENCY, async (partition, now) => ({
      partitions: now,
      ...(await survey(new PartitionQueue(now, partition, table), peers, this.#horizonAt(nowMs), step)),
    }));
    const all = [...surveys.values()];
    const heldBy = (peer: Region): number => sum(all.map((one) => one.peers[peers.indexOf(peer)]!.heldBytes));
    const heldBytesMax = await this.#heldBytesMax(table);
    const kept = peers.filter((peer) => heldBy(peer) <= heldBytesMax);

    let bytes = sum(all.map((one) => one.bytes));
    const horizonMicros = this.#horizonAt(
      Math.min(nowMs, ...kept.map((peer) => regions.reports.of(table, peer).clock?.timeMs ?? 0)),
    );
    const dropped = peers.filter((peer) => !kept.includes(peer));
    const hasWork = ({ oldestMicros }: Survey): boolean => oldestMicros < horizonMicros || dropped.length > 0;
    const raised = all.some(hasWork) ? await this.#raiseHorizon(table, horizonMicros, dropped) : table;
    bytes -= sum(
      await forEachBounded([...surveys], PARTITION_CONCURRENCY, async ([partition, found]) => {
        const queue = new PartitionQueue(found.partitions, partition, raised);
        if (found.bytes === 0) await skipUpTo(queue, found.head);
        if (!hasWork(found)) return 0;
        const cursors = kept.map((peer) => found.peers[peers.indexOf(peer)]!.sent);
        return await deleteTombstones(queue, cursors.reduce(earlierKey, found.head), horizonMicros, step);
      }),
    );

    const collected = {
      atMs: clock.wallMs(),
      bytes: Math.max(0, bytes),
      heldBytes: Math.max(0, ...kept.map(heldBy)),
    };
    await regions.change(table, (now) => ({
      ...now,
      derived: { ...now.derived, global: { ...now.derived.global, collected } },
    }));
  }

  /** Rounded, so that two regions that collect at once do not keep interrupting each other with new horizons. */
  #horizonAt(timeMs: number): number {
    return microsOf(
      Math.floor(timeMs / this.#hourMs) * this.#hourMs - this.#context.regions.tuning.tombstoneMs,
    );
  }

  /** The new revision voids the tickets of pages that were read before their sender had the tombstones (G9). */
  async #raiseHorizon(
    table: GlobalTable,
    horizonMicros: number,
    dropped: readonly Region[],
  ): Promise<GlobalTable> {
    const { regions, logger } = this.#context;
    const raised = await regions.change(table, (now) => {
      // A new region or a new pass invalidates the cursors that we read.
      if (now.derived.revision !== table.derived.revision) throw new StaleRevisionError();
      const gaps = [...now.derived.global.gaps, ...dropped.map(({ id }) => id)];
      return withRecord(withGlobal(now, { gaps }), { horizonMicros });
    });
    for (const peer of dropped) logger.error({ table: table.name }, describeGap(peer, selfOf(table)));
    return raised;
  }

  /** The tables share `globalBacklogPercent`. One may use what the others leave, and always an equal share. */
  async #heldBytesMax({ id }: GlobalTable): Promise<number> {
    const { regions, partitions, local } = this.#context;
    const localShare = Math.max(1, [...local.localPartitions()].length) / partitions.current.map.all.length;
    const bytesMax = (await regions.options.backlogBytesMax()) / localShare;
    const others = regions
      .all()
      .flatMap((other) => (other.id !== id && other.derived.global.collected?.heldBytes) || []);
    return Math.max(bytesMax - sum(others), bytesMax / (others.length + 1));
  }
}

async function survey(
  queue: PartitionQueue,
  regions: readonly Region[],
  horizonMicros: number,
  step: Step,
): Promise<Survey> {
  const { head } = await queue.progress(COLLECTOR);
  const peers = await forEachBounded(regions, 1, async ({ id }) => ({
    sent: (await queue.progress(id)).sent,
    heldBytes: 0,
  }));
  let [bytes, oldestMicros] = [0, Infinity];
  for await (const { tombstones } of queue.tombstones(head, step))
    for (const { key, timeMicros } of tombstones) {
      bytes += bytesOf(key);
      const behind = peers.filter(({ sent }) => compareBytes(key, sent) > 0);
      if (behind.length === 0) oldestMicros = Math.min(oldestMicros, timeMicros);
      if (timeMicros < horizonMicros) for (const peer of behind) peer.heldBytes += bytesOf(key);
    }
  return { head, bytes, oldestMicros, peers };
}

/** Deletes the tombstones up to the key `upTo` that are below the horizon. Resolves to their size. */
async function deleteTombstones(
  queue: PartitionQueue,
  upTo: Uint8Array,
  horizonMicros: number,
  step: Step,
): Promise<number> {
  let [bytes, clearedTo, isClear] = [0, QUEUE_START, true];
  for await (const { tombstones, last } of queue.tombstones(upTo, step)) {
    const keys = tombstones.filter(({ timeMicros }) => timeMicros < horizonMicros).map(({ key }) => key);
    reached("a tombstone is collected", keys.length > 0);
    if (keys.length > 0) await step(() => queue.write({ kind: "collect", keys }));
    bytes += sum(keys.map(bytesOf));
    isClear &&= keys.length === tombstones.length;
    if (isClear) clearedTo = last;
  }
  await skipUpTo(queue, clearedTo);
  return bytes;
}

/** Makes later collections start after `key`, so that they read only what has changed. */
async function skipUpTo(queue: PartitionQueue, key: Uint8Array): Promise<void> {
  if (key.length > 0)
    await queue.write({ kind: "advance", region: COLLECTOR, sent: key, complete: QUEUE_START });
}

function bytesOf(queueKey: Uint8Array): number {
  return 2 * queueKey.length + TOMBSTONE_VALUE_BYTES;
}
