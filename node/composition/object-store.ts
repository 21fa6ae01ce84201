/** Opens the object store that the settings name. It sends no request, so a store that is away cannot delay the start. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { ObjectStore } from "../../core/object-store.js";
import { FolderStore } from "../../storage/objects/folder-store.js";
import { S3Store } from "../../storage/objects/s3-store.js";
import { BUCKETS_FOLDER, isStoreUrl } from "../config/backup-settings.js";
import type { NodeConfig } from "../config/settings.js";

const AWS_HOST_REGION = /\.([a-z]{2}(?:-[a-z]+)+-\d+)\.(?:vpce\.)?amazonaws\.com/;

export function objectStoreOf(
  config: Pick<NodeConfig, "objectStore" | "objectStoreRegion" | "isDev" | "dataDirectory">,
): ObjectStore | undefined {
  const { objectStore, objectStoreRegion, isDev, dataDirectory } = config;
  if (objectStore === undefined) {
    if (isDev !== true) return undefined;
    const folder = join(dataDirectory, BUCKETS_FOLDER);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return new FolderStore(folder);
  }
  if (!isStoreUrl(objectStore)) return new FolderStore(objectStore);
  const region =
    objectStoreRegion ?? AWS_HOST_REGION.exec(objectStore)?.[1] ?? (process.env["AWS_REGION"] || "us-east-1");
  return new S3Store({ endpoint: objectStore, region });
}
