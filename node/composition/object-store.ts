/** Opens the object store that the settings name. It sends no request, so a store that is away cannot delay the start. */
import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import type { ObjectStore } from "../../core/object-store.js";
import { FolderStore } from "../../storage/objects/folder-store.js";
import { S3Store } from "../../storage/objects/s3-store.js";
import { BUCKETS_FOLDER, isStoreUrl } from "../config/backup-settings.js";
import type { NodeConfig } from "../config/settings.js";

const AWS_HOST_REGION = /\.([a-z]{2}(?:-[a-z]+)+-\d+)\.(?:vpce\.)?amazonaws\.com/;

type StoreConfig = Pick<NodeConfig, "objectStore" | "objectStoreRegion" | "isDev" | "dataDirectory">;

/** Returns a URL or an absolute path, or undefined if the node has no store. */
export function storeLocationOf({ objectStore, isDev, dataDirectory }: StoreConfig): string | undefined {
  if (objectStore !== undefined) return isStoreUrl(objectStore) ? objectStore : resolve(objectStore);
  return isDev === true ? resolve(dataDirectory, BUCKETS_FOLDER) : undefined;
}

export function objectStoreOf(config: StoreConfig): ObjectStore | undefined {
  const location = storeLocationOf(config);
  if (location === undefined) return undefined;
  if (config.objectStore === undefined) mkdirSync(location, { recursive: true, mode: 0o700 });
  if (!isStoreUrl(location)) return new FolderStore(location);
  const region =
    config.objectStoreRegion ??
    AWS_HOST_REGION.exec(location)?.[1] ??
    (process.env["AWS_REGION"] || "us-east-1");
  return new S3Store({ endpoint: location, region });
}
