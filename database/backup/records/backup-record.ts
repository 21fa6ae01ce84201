/**
 * A backup's record in the system group, and its ARN. Every node holds all records in memory, so a record has only what
 * ListBackups shows. The table's definition moves to the manifest as soon as that is stored.
 */
import { z } from "zod";
import { CoveyError, validationError } from "../../../core/errors.js";
import { parseRecord, type SystemRecord } from "../../../replication/system-group/system-group.js";
import type { DatabaseConfig } from "../../database-config.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { tableArn } from "../../tables/table-description.js";
import { tableSchema } from "../../tables/table-record.js";

/** A table's definition at the time of a backup. Archives hold opened items, so they need no table keys. */
export type BackedUpTable = Omit<TableDefinition, "keyring">;

const ID = /\d{14}-[0-9a-f]{8}/;
/** DynamoDB checks the form of an ARN first, and then its parts. */
const BACKUP_ARN_FORM = /^arn:[^:]+:[^:]+:[^:]*:[^:]*:table\/([\w.-]{3,255})\/backup\/([^/]{3,})$/;
const BACKUP_ARN = /^arn:aws[a-z-]*:dynamodb:[a-z0-9-]+:\d{12}:table\/[^/]+\/backup\/\d{14}-[0-9a-fA-F]{8}$/;

export const summarySchema = z.looseObject({
  /** The last part of the ARN: the creation time in milliseconds, and a part of `request`. Ids sort by time. */
  id: z.string().regex(new RegExp(`^${ID.source}$`)),
  /** A hash of what asked for the backup. It is the record's key, so that one request makes only one backup. */
  request: z.string(),
  name: z.string(),
  /** `deletedTable` (from DeleteTable) and `lastPoint` (another cluster's window) are SYSTEM backups, the others USER backups. */
  origin: z.enum(["user", "schedule", "deletedTable", "lastPoint"]),
  /** The ARN of the user or role whose share the backup uses (W14). */
  tenant: z.string().optional(),
  tableName: z.string(),
  tableUuid: z.string(),
  expiresAtMs: z.number().exactOptional(),
  /** The size of the base before compression. 0 until the backup is available. */
  bytes: z.number(),
});

const recordSchema = summarySchema.extend({
  /**
   * A backup has a pin unless it has `failed`. It is `deleting` from DeleteBackup until its manifest and pin are gone.
   * The API shows both as DELETED.
   */
  state: z.enum(["creating", "available", "deleting", "failed"]),
  /** Present while the backup has no manifest: it is `creating`, or has `failed`. */
  definition: tableSchema.exactOptional(),
  /** The restores that are reading the backup. */
  readers: z.array(z.string()).exactOptional(),
  failure: z.looseObject({ atMs: z.number(), reason: z.string() }).exactOptional(),
});

/** Removes the index signature that `looseObject` adds to a type. */
type Known<T> = { readonly [Key in keyof T as string extends Key ? never : Key]: T[Key] };

/** What both the record and the manifest say about a backup. */
export type BackupSummary = Known<z.infer<typeof summarySchema>>;

export type BackupRecord = Omit<Known<z.infer<typeof recordSchema>>, "definition"> & {
  readonly definition?: BackedUpTable;
};

export function encodeBackup(backup: BackupRecord): Uint8Array {
  return Buffer.from(JSON.stringify(backup), "utf8");
}

/** Decodes a backup's record. Throws FormatError if it is invalid. */
export function decodeBackup(record: SystemRecord): BackupRecord {
  return parseRecord(recordSchema, record);
}

/** Drops the fields that only the record has. */
export function summaryOf({
  state: _state,
  definition: _definition,
  readers: _readers,
  failure: _failure,
  ...summary
}: BackupRecord): BackupSummary {
  return summary;
}

/** `request` is at least 8 hexadecimal digits. */
export function backupId(createdAtMs: number, request: string): string {
  return `${String(Math.floor(createdAtMs)).padStart(14, "0")}-${request.slice(0, 8)}`;
}

export function createdAtMsOf({ id }: Pick<BackupSummary, "id">): number {
  return Number(id.slice(0, 14));
}

/** Returns the name of the pin that keeps a backup's objects. */
export function pinNameOf({ id }: Pick<BackupSummary, "id">): string {
  return `backup/${id}`;
}

export function backupArn(
  config: DatabaseConfig,
  { tableName, id }: Pick<BackupSummary, "tableName" | "id">,
): string {
  return `${tableArn(config, tableName)}/backup/${id}`;
}

/** Splits a backup's ARN. Throws ValidationException if it is invalid, with `problem` if only one of its parts is. */
export function parseBackupArn(
  arn: string,
  problem = "BackupArn is not valid",
): Pick<BackupSummary, "tableName" | "id"> {
  const [, tableName, id] = BACKUP_ARN_FORM.exec(arn) ?? [];
  if (tableName === undefined || id === undefined) throw validationError("Invalid Backup ARN");
  if (!BACKUP_ARN.test(arn)) throw validationError(`Invalid Request: ${problem}`);
  return { tableName, id };
}

export function backupNotFound(arn: string): CoveyError {
  return new CoveyError("BackupNotFoundException", `Backup not found: ${arn}`);
}
