/**
 * Tells a round up to which second of the archive each trigger has handled the changes (N11). A record's time does not show that,
 * because its change can have a much earlier second. So this goes by positions in the stream.
 */
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { CLOCK_OFFSET_MS_MAX } from "../../../core/clock.js";
import { CoveyError } from "../../../core/errors.js";
import type { ReadOptions } from "../../../replication/partitions.js";
import { beganMsOf } from "../../backup/records/unhandled.js";
import { comparePoints, STREAM_START, type StreamPoint } from "../../records/stream-record.js";
import { childrenOf, REPLAY, type Lease } from "../../subscriptions/progress.js";
import { failuresTableOf } from "../../tables/subscriptions.js";
import type { Services } from "../operation.js";
import { placeAt } from "../streams/get-shard-iterator.js";
import type { Shard } from "../streams/stream-lookup.js";
import { backlogsOf, oldestMsOf, STATUS_MS } from "./backlogs.js";
import { progressFromStart, SHARD_READS_MAX } from "./first-leases.js";
import { allSubscriptions, isTrigger, streamArnOf, streamOf, type Found } from "./lookup.js";
import { readProgress } from "./progress-table.js";

/** The unhandled changes from before `second` all lie before these points of their shards. */
interface Watermark {
  readonly second: number;
  readonly ends: ReadonlyMap<string, StreamPoint>;
}

export class HandledSeconds {
  /** The next one that each trigger must pass. Without it, as after a restart, a trigger only keeps its last second for longer. */
  readonly #watermarks = new Map<string, Watermark>();

  /** See `ArchiveContext.handled`. A trigger that cannot be read keeps its last second. */
  read(
    before: Readonly<Record<string, number>> | undefined,
    services: Services,
  ): Promise<Record<string, number>> | undefined {
    const triggers = allSubscriptions(services).filter(
      ({ table, subscription }) => table.recovery && isTrigger(subscription),
    );
    const ids = new Set(triggers.map(({ subscription }) => subscription.id));
    for (const id of this.#watermarks.keys()) if (!ids.has(id)) this.#watermarks.delete(id);
    if (triggers.length === 0) return undefined;
    const options = { consistency: "strong", deadlineMs: services.clock.monotonicMs() + STATUS_MS } as const;
    const entryOf = async (found: Found): Promise<[string, number]> => {
      const { id } = found.subscription;
      const last = before?.[id] ?? 0;
      try {
        return [id, await this.#secondOf(found, last, options, services)];
      } catch (error) {
        if (!(error instanceof CoveyError)) throw error;
        return [id, last];
      }
    };
    return forEachBounded(triggers, 4, entryOf).then((entries) => Object.fromEntries(entries));
  }

  async #secondOf(found: Found, last: number, options: ReadOptions, services: Services): Promise<number> {
    const { subscription } = found;
    // Every change from before the last round's end has been applied (B5, B6), so the reads below see its record.
    const second = services.backup.archives.end;
    await services.partitions.catchUp();
    const { leases } = (await readProgress(found, options, services)) ?? progressFromStart(found, services);
    const shards = leases.filter(({ partition }) => partition !== REPLAY);
    const backlogs = await backlogsOf(found, shards, options, services);
    // The checkpoints may have passed failures that no restore can bring back yet.
    await services.tables.refresh();
    const failures = services.tables.byName(failuresTableOf(subscription))?.table;
    if (failures?.recovery !== undefined && services.backup.archives.windowOf(failures).length === 0)
      return last;

    const firsts = backlogs.flatMap((backlog) => backlog.firsts);
    if (firsts.length === 0) {
      this.#watermarks.delete(subscription.id);
      return second;
    }
    const watermark = this.#watermarks.get(subscription.id);
    const isPassed = firsts.every(
      ({ shard, point }) => comparePoints(point, watermark?.ends.get(keyOf(shard)) ?? STREAM_START) >= 0,
    );
    if (isPassed) {
      const behind = firsts.map(({ shard }) => shard);
      this.#watermarks.set(subscription.id, { second, ends: await endsOf(found, behind, options, services) });
      if (watermark !== undefined) return Math.max(last, watermark.second);
    }
    if (last > 0) return last;
    // Until it has passed a watermark, only clocks say when the trigger's changes begin. The earliest one counts.
    const firstMs = Math.min(
      beganMsOf(subscription, streamOf(found)!),
      oldestMsOf(backlogs) - CLOCK_OFFSET_MS_MAX,
    );
    return Math.floor(firstMs / 1_000) - 1;
  }
}

/** Resolves to the point after the last record of each of these shards, and of their descendants. */
async function endsOf(
  found: Found,
  shards: readonly Lease[],
  options: ReadOptions,
  services: Services,
): Promise<Map<string, StreamPoint>> {
  const { map } = services.partitions.current;
  const stream = { table: found.table, stream: streamOf(found)!, arn: streamArnOf(found, services.config) };
  const familyOf = (shard: Lease): Lease[] => [shard, ...childrenOf(shard, map).flatMap(familyOf)];
  const ends = await forEachBounded(shards.flatMap(familyOf), SHARD_READS_MAX, async (shard) => {
    const { point } = await placeAt({ found: stream, shard, timeMs: undefined }, options, services);
    return [keyOf(shard), point] as const;
  });
  return new Map(ends);
}

function keyOf({ partition, depth }: Shard): string {
  return `${partition}/${depth}`;
}
