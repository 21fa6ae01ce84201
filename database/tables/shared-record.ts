/**
 * The shared record of a global table: its regions, its horizon and its settings. Each region has a copy in its catalog.
 * Copies are merged entry by entry, so the order in which they arrive does not matter (G9).
 */
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { CoveyError } from "../../core/errors.js";
import { REGION_PATTERN } from "../../core/ids.js";
import { list } from "../../core/json-document.js";

/** In order: when two copies differ, the later state wins. */
const REGION_STATES = ["creating", "active", "deleting", "removed"] as const;

export const REGIONS_MAX = 5;
/** Concurrent requests in different regions can exceed REGIONS_MAX, so a merged record may have more. */
export const MERGED_REGIONS_MAX = 2 * REGIONS_MAX;
export const REGION_ID_MAX = 2 ** 48 - 1;
/** Clock readings are capped at this many microseconds, so that versions can always count past them (G1). */
export const CLOCK_MICROS_MAX = 2 ** 52;
/** The limit for a merged record as JSON. Local requests stop at half of it. */
export const RECORD_BYTES_MAX = 512 * 1024;
/** The limits for entries include removed regions and deleted indexes. Local requests stop at half of them too. */
const REGION_ENTRIES_MAX = 256;
const SETTING_ENTRIES_MAX = 2_048;

const count = z.number().int().min(0);
const regionId = count.min(1).max(REGION_ID_MAX);

export const regionSchema = z.object({
  /** Identifies one replica. A replica that is deleted and created again gets a new id. */
  id: regionId,
  name: z.string().regex(REGION_PATTERN),
  state: z.enum(REGION_STATES),
  /** Raised by the region to start a resync (G13). */
  resync: count,
});

const settingSchema = z.object({
  name: z.string().regex(/^[\w./-]{1,300}$/),
  timeMicros: count,
  region: regionId,
  /** JSON, or "" if the setting was removed. */
  value: z.string(),
});

export const sharedRecordSchema = z.object({
  regions: list(regionSchema, 1, REGION_ENTRIES_MAX),
  /** Tombstones before this time may have been deleted (G11). */
  horizonMicros: count.max(CLOCK_MICROS_MAX),
  settings: list(settingSchema, 0, SETTING_ENTRIES_MAX),
});

export type Region = Readonly<z.infer<typeof regionSchema>>;
export type SharedSetting = Readonly<z.infer<typeof settingSchema>>;
export type SharedRecord = Readonly<z.infer<typeof sharedRecordSchema>>;

/** Returns `mine` itself if `theirs` adds nothing. */
export function mergeRecords(mine: SharedRecord, theirs: Partial<SharedRecord>): SharedRecord {
  const merged = {
    regions: mergeEntries([...mine.regions, ...(theirs.regions ?? [])], ({ id }) => id, mergeRegions),
    horizonMicros: Math.max(mine.horizonMicros, theirs.horizonMicros ?? 0),
    settings: mergeEntries([...mine.settings, ...(theirs.settings ?? [])], ({ name }) => name, laterSetting),
  };
  return isDeepStrictEqual(merged, mine) ? mine : merged;
}

/** Throws LimitExceededException if the record is too large. A `local` change leaves room for concurrent changes elsewhere. */
export function checkRecordSize(record: SharedRecord, change: "local" | "merge"): void {
  const share = change === "local" ? 1 / 2 : 1;
  if (liveRegions(record).length > MERGED_REGIONS_MAX)
    throw new CoveyError("LimitExceededException", `A global table can have at most ${REGIONS_MAX} regions`);
  if (
    record.regions.length > share * REGION_ENTRIES_MAX ||
    record.settings.length > share * SETTING_ENTRIES_MAX ||
    Buffer.byteLength(JSON.stringify(record)) > share * RECORD_BYTES_MAX
  )
    throw new CoveyError(
      "LimitExceededException",
      "This global table has reached its lifetime limit of replicas and indexes",
    );
}

export function liveRegions({ regions }: SharedRecord): readonly Region[] {
  return regions.filter(({ state }) => state !== "removed");
}

export function regionWithId({ regions }: SharedRecord, id: number): Region | undefined {
  return regions.find((region) => region.id === id);
}

/** Whether `newer` has a resync that `older` lacks (G13). */
export function hasNewResync(newer: SharedRecord, older: SharedRecord): boolean {
  return newer.regions.some(({ id, resync }) => resync > (regionWithId(older, id)?.resync ?? 0));
}

/** Converts a clock reading to the unit of versions (G1). */
export function microsOf(timeMs: number): number {
  return Math.max(0, Math.min(Math.floor(timeMs * 1_000), CLOCK_MICROS_MAX));
}

/** Adds 1 without leaving the safe integers. It takes both a hostile region and a wrong clock to reach the limit (G22). */
export function increment(value: number): number {
  return Math.min(value + 1, Number.MAX_SAFE_INTEGER);
}

function mergeEntries<Entry>(
  entries: readonly Entry[],
  keyOf: (entry: Entry) => string | number,
  merge: (a: Entry, b: Entry) => Entry,
): Entry[] {
  const merged = new Map<string | number, Entry>();
  for (const entry of entries) merged.set(keyOf(entry), merge(merged.get(keyOf(entry)) ?? entry, entry));
  return [...merged.values()];
}

function mergeRegions(a: Region, b: Region): Region {
  const state = REGION_STATES.indexOf(b.state) > REGION_STATES.indexOf(a.state) ? b.state : a.state;
  return { ...a, state, resync: Math.max(a.resync, b.resync) };
}

/** The value breaks ties, because a region that has lost its catalog can use a time twice. */
function laterSetting(a: SharedSetting, b: SharedSetting): SharedSetting {
  const order = a.timeMicros - b.timeMicros || a.region - b.region;
  return order > 0 || (order === 0 && a.value >= b.value) ? a : b;
}
