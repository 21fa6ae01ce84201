/** The tag `covey:backups` gives a table its own backup schedule, or none. */
import type { TableDefinition } from "./table-definition.js";

export const BACKUPS_TAG = "covey:backups";
/** Completes the sentence "The tag must be …". */
export const BACKUPS_TAG_SYNTAX =
  "off, an interval such as 6h, or an interval and a retention such as 6h/14d";

const UNIT_MS: Readonly<Record<string, number>> = { m: 60_000, h: 3_600_000, d: 86_400_000 };
const SCHEDULE = /^([1-9]\d{0,3}[mhd])(?:\/([1-9]\d{0,3}[mhd]))?$/;

export interface BackupSchedule {
  /** 0 means that no backups are made. */
  readonly intervalMs: number;
  readonly retentionMs: number;
}

/** Returns what a value of the tag overrides, or undefined if it is invalid. */
export function parseBackupsTag(value: string): Partial<BackupSchedule> | undefined {
  if (value === "off") return { intervalMs: 0 };
  const [, interval, retention] = SCHEDULE.exec(value) ?? [];
  if (interval === undefined) return undefined;
  return { intervalMs: durationMs(interval), ...(retention && { retentionMs: durationMs(retention) }) };
}

export function backupScheduleOf({ tags }: TableDefinition, defaults: BackupSchedule): BackupSchedule {
  const tag = tags.find(({ Key }) => Key === BACKUPS_TAG);
  return tag === undefined ? defaults : { ...defaults, ...parseBackupsTag(tag.Value) };
}

/** Returns the user or role whose share the table's scheduled backups use (W14): the one that set the tag, or else its creator. */
export function scheduleTenantOf({ tags, scheduledBy, createdBy }: TableDefinition): string | undefined {
  return tags.some(({ Key }) => Key === BACKUPS_TAG) ? (scheduledBy ?? createdBy) : createdBy;
}

function durationMs(text: string): number {
  return parseInt(text) * UNIT_MS[text.at(-1)!]!;
}
