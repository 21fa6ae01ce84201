/**
 * Deletes the objects that no window and no pin needs (B13). It raises the floors in the record, stores a head, and only
 * then deletes, so that neither a reader nor a new cluster is promised a point whose objects are gone.
 */
import { createHash } from "node:crypto";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { commitPlan } from "../../../replication/system-group/transact.js";
import { catalogObjects } from "../objects/catalog.js";
import { basePrefix, logPrefix, parseName } from "../objects/names.js";
import type { Base } from "../objects/point.js";
import { baseFor, type Archive } from "../records/archive-record.js";
import { intactHeads, listHeads } from "../records/head.js";
import { CATALOG_PARTS_PREFIX, CATALOG_PREFIX, type BackupStore } from "../store/backup-store.js";
import type { ArchiveContext } from "./archive-context.js";
import type { Rounds } from "./rounds.js";

const DELETE_CONCURRENCY = 8;
const DELETE_BATCH = 256;
/** Older heads help if the newest is damaged. */
const HEADS_KEPT = 4;

/** A base with the log that follows it, up to the second `to`. */
interface Needed {
  readonly base: Pick<Base, "start" | "logFrom">;
  readonly to: number;
}

export class Garbage {
  readonly #context: ArchiveContext;
  readonly #rounds: Rounds;

  constructor(context: ArchiveContext, rounds: Rounds) {
    this.#context = context;
    this.#rounds = rounds;
  }

  /** Rejects with CoveyError. */
  async collect(signal: AbortSignal): Promise<void> {
    const { group, archives } = this.#context;
    await this.#raiseFloors();
    const store = await this.#rounds.openStore(signal);
    const catalogs: string[] = [];
    for (const prefix of [CATALOG_PREFIX, CATALOG_PARTS_PREFIX])
      for await (const { name } of store.list(prefix, {}, signal)) catalogs.push(name);
    await group.refresh();
    if (!archives.arePinsRecovered) return;
    // Later pins are at or above these floors, and the head has these floors or higher ones.
    const plans = [...archives.ended(), ...archives.open()].map((one) => [one, this.#neededOf(one)] as const);
    const catalog = await this.#rounds.storeIntactHead();
    for (const [archive, needed] of plans) await this.#sweep(store, archive, needed, signal);
    const heads = await listHeads(store, signal);
    await deleteAll(store, heads.slice(HEADS_KEPT), signal);
    const kept = new Set([catalog]);
    for await (const head of intactHeads(store, heads.slice(0, HEADS_KEPT), signal)) kept.add(head.catalog);
    const named = new Set(
      (await Promise.all([...kept].map((name) => catalogObjects(store, name, signal)))).flat(),
    );
    // If this node's catalog has just been damaged, its parts are unknown.
    const current = new Set(this.#context.catalog.partNames);
    const unnamed = catalogs.filter((name) => !named.has(name) && !current.has(name));
    await deleteAll(store, unnamed, signal);
  }

  /** Moves each floor to the start of its table's recovery period. The last round may end in the future, if the clocks were ahead (X21). */
  async #raiseFloors(): Promise<void> {
    const { group, archives, time, tuning } = this.#context;
    const floorFor = (archive: Archive): number => {
      const beyond = archive.ended === undefined ? archives.end : archive.ended.second + 1;
      const recovery = archives.tableOf(archive)?.recovery;
      if (recovery === undefined) return beyond;
      const target =
        Math.floor(time.slewed(archives.end * 1_000) / 1_000) - recovery.days * tuning.secondsPerDay;
      return Math.min(beyond, Math.max(recovery.since, target));
    };
    const isRising = (archive: Archive): boolean =>
      (archive.start !== undefined || archive.ended !== undefined) && floorFor(archive) > archive.floor;
    for (const { id } of [...archives.ended(), ...archives.open()].filter(isRising)) {
      await commitPlan(group, () => {
        const archive = archives.byId(id);
        return archive && isRising(archive)
          ? [archives.change({ ...archive, floor: floorFor(archive) })]
          : undefined;
      });
    }
  }

  /** Returns what the window and the pins need. A need up to Infinity includes all later bases, also unfinished ones. */
  #neededOf(archive: Archive): Needed[] {
    const { archives } = this.#context;
    const { bases, floor, ended } = archive;
    const needed: Needed[] = [];
    if (ended === undefined || (floor <= ended.second && bases.length > 0))
      needed.push({ base: baseFor(bases, floor) ?? { start: 0, logFrom: 0 }, to: Infinity });
    for (const [, { at, recovered }] of archives.pinsOf(archive)) {
      const base = recovered?.base ?? bases.find(({ start }) => start === at?.baseStart);
      // A pin without a base waits for the first one, which the line above keeps.
      if (base === undefined) continue;
      const second = recovered?.second ?? at!.second;
      const spanned = bases.filter((other) => other.start > base.start && other.validFrom <= second);
      for (const one of [base, ...spanned]) needed.push({ base: one, to: Math.max(second, one.end) });
    }
    return needed;
  }

  /** Deletes what an archive does not need, and then forgets its deleted bases, or the whole archive. */
  async #sweep(
    store: BackupStore,
    archive: Archive,
    needed: readonly Needed[],
    signal: AbortSignal,
  ): Promise<void> {
    const { group, archives } = this.#context;
    const keepsBase = (start: number): boolean =>
      needed.some(({ base, to }) => start === base.start || (to === Infinity && start > base.start));
    const keepsLog = (from: number): boolean =>
      needed.some(({ base, to }) => from >= base.logFrom && from < to);
    const isOver = needed.length === 0 && archive.ended?.isCleared === true;
    const sweptFor = digestOf(needed);
    if (!isOver && archive.sweptFor === sweptFor) return;

    const keptFrom = needed.find(({ to }) => to === Infinity)?.base.logFrom ?? Infinity;
    for (const prefix of [basePrefix(archive.id), logPrefix(archive.id)]) {
      const batch: string[] = [];
      for await (const { name } of store.list(prefix, {}, signal)) {
        const parsed = parseName(name);
        if (parsed === undefined) continue;
        if (parsed.kind !== "base" && parsed.from >= keptFrom) break;
        if (parsed.kind === "base" ? keepsBase(parsed.start) : keepsLog(parsed.from)) continue;
        if (batch.push(name) === DELETE_BATCH) await deleteAll(store, batch.splice(0), signal);
      }
      await deleteAll(store, batch, signal);
    }
    await commitPlan(group, () => {
      const now = archives.byId(archive.id);
      if (now === undefined) return undefined;
      if (isOver && archives.pinsOf(now).length === 0) return [archives.removal(now)];
      return [
        archives.change({ ...now, sweptFor, bases: now.bases.filter(({ start }) => keepsBase(start)) }),
      ];
    });
  }
}

/** Leaves out the pins inside the window, because no object can be deleted when they end. */
function digestOf(needed: readonly Needed[]): string {
  const windowStart = needed.find(({ to }) => to === Infinity)?.base.start ?? Infinity;
  const ranges = needed
    .filter(({ base, to }) => to === Infinity || base.start < windowStart)
    .map(({ base, to }) => `${base.start}-${to}`);
  return createHash("sha256").update(ranges.sort().join()).digest("base64").slice(0, 16);
}

async function deleteAll(store: BackupStore, names: readonly string[], signal: AbortSignal): Promise<void> {
  await forEachBounded(names, DELETE_CONCURRENCY, (name) => store.delete(name, signal));
}
