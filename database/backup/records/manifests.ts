/**
 * A backup's manifest, `backups/<id>` in the store. It has all that a restore needs, so a backup outlives its cluster.
 *
 * The store has no conditional writes, so a slow node may write a manifest again after the backup was deleted. Deleting
 * therefore leaves a tombstone, `deleted-backups/<time of deletion>.<id>`, and a manifest with a tombstone does not count.
 */
import { z } from "zod";
import { vectorIndexesOf } from "../../tables/derived-data.js";
import { tableSchema } from "../../tables/table-record.js";
import { pointSchema, type Point } from "../objects/point.js";
import { readDocument, type BackupStore } from "../store/backup-store.js";
import { summarySchema, type BackedUpTable, type BackupSummary } from "./backup-record.js";
import { ObjectFormat } from "../store/archive-keys.js";

const MANIFESTS = "backups/";
const TOMBSTONES = "deleted-backups/";
/** Much longer than a write can be delayed. */
const TOMBSTONE_MS = 7 * 24 * 3_600_000;
/** Each deletion adds one tombstone and removes up to this many old ones. */
const TOMBSTONES_REMOVED_MAX = 4;

export interface Manifest {
  readonly summary: BackupSummary;
  readonly definition: BackedUpTable;
  readonly point: Point;
}

const manifestSchema = z.object({ summary: summarySchema, definition: tableSchema, point: pointSchema });

export const manifestName = (id: string): string => MANIFESTS + id;

export async function writeManifest(
  store: BackupStore,
  manifest: Manifest,
  signal: AbortSignal,
): Promise<void> {
  // Release 0.1.0 would restore a vector index as a global secondary index (V15).
  const format =
    vectorIndexesOf(manifest.definition).length > 0 ? ObjectFormat.withVectorIndexes : ObjectFormat.first;
  await store.put(
    manifestName(manifest.summary.id),
    Buffer.from(JSON.stringify(manifest), "utf8"),
    signal,
    format,
  );
}

/** Reads a manifest, even one with a tombstone. Throws DamagedObjectError if it is missing or damaged. */
export async function readManifest(store: BackupStore, id: string, signal: AbortSignal): Promise<Manifest> {
  return await readDocument(store, manifestName(id), manifestSchema, signal);
}

/** Returns the ids of the backups that have a manifest, oldest first, and of those that were recently deleted. */
export async function listManifests(
  store: BackupStore,
  signal: AbortSignal,
): Promise<{ readonly ids: readonly string[]; readonly deleted: ReadonlySet<string> }> {
  const ids: string[] = [];
  for await (const { name } of store.list(MANIFESTS, {}, signal)) ids.push(name.slice(MANIFESTS.length));
  const deleted = new Set<string>();
  for await (const { name } of store.list(TOMBSTONES, {}, signal)) deleted.add(parseTombstone(name).id);
  return { ids: ids.filter((id) => !deleted.has(id)), deleted };
}

/** Replaces a manifest with a tombstone, and removes a few old tombstones. Safe to repeat. */
export async function deleteManifest(
  store: BackupStore,
  id: string,
  nowMs: Readonly<Record<"earliest" | "latest", number>>,
  signal: AbortSignal,
): Promise<void> {
  const time = String(Math.floor(nowMs.latest)).padStart(14, "0");
  await store.put(`${TOMBSTONES}${time}.${id}`, new Uint8Array(), signal);
  await store.delete(manifestName(id), signal);

  let removed = 0;
  for await (const { name } of store.list(TOMBSTONES, {}, signal)) {
    const old = parseTombstone(name);
    if (nowMs.earliest - old.deletedAtMs < TOMBSTONE_MS || removed++ === TOMBSTONES_REMOVED_MAX) break;
    await store.delete(manifestName(old.id), signal);
    await store.delete(name, signal);
  }
}

function parseTombstone(name: string): { readonly deletedAtMs: number; readonly id: string } {
  const [time, id = ""] = name.slice(TOMBSTONES.length).split(".");
  return { deletedAtMs: Number(time), id };
}
