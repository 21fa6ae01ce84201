/** Reads points with the real reader: through pins, through backups, and from nothing but the store. */
import { ClusterSecrets } from "../../../../access/secret/cluster-secrets.js";
import type { Item } from "../../../../core/items/attribute-value.js";
import { decodeItem } from "../../../../core/items/item-codec.js";
import { DamagedObjectError } from "../../../../core/object-store.js";
import { nextBetween, nextInteger, type Random } from "../../../../core/random.js";
import type { Point } from "../../../../database/backup/objects/point.js";
import { readPoint, type ReadOptions } from "../../../../database/backup/objects/read-point.js";
import { pointIn, type Span } from "../../../../database/backup/records/archive-record.js";
import { readHead } from "../../../../database/backup/records/head.js";
import type { BackupStore } from "../../../../database/backup/store/backup-store.js";
import { BackupStores } from "../../../../database/backup/store/backup-stores.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { backupDependencies } from "../../../support/backup-dependencies.js";
import { LocalSystemGroup } from "../../../support/local-partitions.js";
import { ManualClock } from "../../../support/manual-clock.js";
import { MemoryScratch } from "../../../support/memory-scratch.js";
import type { ReadPoint } from "./point-checks.js";
import { NEVER_ABORTED, onAnyNode, type RunContext } from "./run-context.js";

/** A reader sometimes waits up to this long after pinning, so that the window moves past its point (B13). */
const PINNED_MS = 8_000;
/** How many of a span's latest seconds the reader without a cluster tries. */
const LATEST_SECONDS = 12;

export class PointReaders {
  /** Number of reads that failed because the store had lost an object. */
  damagedCount = 0;
  readonly #context: RunContext;
  /** The points that `readStore` has read. */
  readonly #known = new Set<string>();
  #pinCount = 0;

  constructor(context: RunContext) {
    this.#context = context;
  }

  /** Pins, reads and unpins a second of a table's window: `second`, or a random one. Resolves to true if it could. */
  async readPinned(random: Random, tableName: string, second?: number): Promise<boolean> {
    const isDone = await onAnyNode(this.#context, random, async ({ database: { backup }, tables, clock }) => {
      const table = tables.byName(tableName)?.table;
      const spans = table === undefined ? [] : backup.archives.windowOf(table);
      if (table === undefined || spans.length === 0) return false;
      const at = second ?? anySecond(random, spans[nextInteger(random, spans.length)]!);
      const name = `reader/${++this.#pinCount}`;
      await backup.archives.pin(name, table, { from: at, to: at });
      if (second === undefined && random.next() < 0.5) await clock.sleep(nextBetween(random, 0, PINNED_MS));
      await backup.group.refresh();
      const point = backup.archives.pointOf(name);
      if (typeof point !== "object")
        throw new InvariantViolation("B13", `the pin of second ${at} is ${point}`);
      const store = await backup.stores.own(NEVER_ABORTED);
      await this.read({ what: "a pinned point", table: tableName }, store, point, clock);
      return await backup.archives.unpin(name);
    });
    return isDone === true;
  }

  /** Reads what a new cluster could restore if all nodes were lost now (B7, B13). Takes no virtual time. */
  async readStore(): Promise<void> {
    const { run, tableNames } = this.#context;
    const { objects, secret, newest } = run.cluster;
    const lost = backupDependencies(new LocalSystemGroup(), {
      objects: objects.snapshot(),
      secrets: secret && new ClusterSecrets([secret]),
    });
    const stores = new BackupStores({
      ...lost,
      clusterId: "new-cluster",
      clock: new ManualClock(),
      newUuid: () => "unused",
    });
    if (!(await stores.others(NEVER_ABORTED)).includes(newest.clusterId)) return;
    const folder = await stores.of(newest.clusterId, NEVER_ABORTED);
    for (const span of (await readHead(folder, NEVER_ABORTED))?.spans ?? []) {
      if (!tableNames.has(span.tableUuid)) continue;
      const latest = Array.from({ length: LATEST_SECONDS }, (_, i) => span.to - i);
      for (const second of new Set([span.from, ...latest.filter((one) => one >= span.from)])) {
        const point = pointIn([span], { from: second, to: second })!;
        const id = `${span.archiveId} ${point.base.start} ${second}`;
        // Always read the ends of the span, to notice if their objects have been deleted.
        if (this.#known.has(id) && second !== span.from && second !== span.to) continue;
        this.#known.add(id);
        const source = { what: "the head's point", table: tableNames.get(span.tableUuid)! };
        await this.read(source, folder, point, { atTurnEnd: (callback) => callback() });
      }
    }
  }

  /**
   * Reads a point and adds it to the run's points. A missing object is a violation unless the store has lost one, or
   * `isReleased` says that nothing keeps the point any more. Resolves to true if none was missing.
   */
  async read(
    source: Omit<ReadPoint, "second" | "items">,
    store: BackupStore,
    point: Point,
    clock: ReadOptions["clock"],
    isReleased = (): boolean => false,
  ): Promise<boolean> {
    const items: Item[] = [];
    try {
      const options = { scratch: new MemoryScratch(), clock, signal: NEVER_ABORTED };
      for await (const page of readPoint(store, point, options))
        items.push(...page.items.map((json) => decodeItem(json)));
    } catch (error) {
      if (!(error instanceof DamagedObjectError)) throw error;
      if (isReleased()) return false;
      if (this.#context.run.cluster.objects.lostCount === 0)
        throw new InvariantViolation(
          "B13",
          `${source.what} of ${source.table} at ${point.second}: ${error.message}`,
        );
      this.damagedCount++;
      return false;
    }
    this.#context.points.push({ ...source, second: point.second, items });
    return true;
  }
}

/** Prefers the ends, where mistakes are most likely. */
export function anySecond(random: Random, { from, to }: Span): number {
  const dice = random.next();
  return dice < 0.35 ? from : dice < 0.7 ? to : from + nextInteger(random, to - from + 1);
}
