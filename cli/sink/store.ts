/** Opens the folder or the bucket of `covey sink files`. */
import { CoveyError } from "../../core/errors.js";
import { checkPrefix, type Bucket } from "../../core/object-store.js";
import { StartError } from "../../core/start-error.js";
import { checkedUrl } from "../../sinks/index.js";
import { makeDirectories } from "../../storage/directory/make-directories.js";
import { FolderBucket } from "../../storage/objects/folder-store.js";
import { S3Store } from "../../storage/objects/s3-store.js";

const BUCKET_SCHEME = "s3://";

type Destination = Pick<Bucket, "put">;

/** `folder` is a path, or s3://bucket/prefix. Rejects with StartError. */
export async function storeOf(
  folder: string,
  endpoint: string | undefined,
  environment: NodeJS.ProcessEnv,
): Promise<Destination> {
  if (!folder.startsWith(BUCKET_SCHEME)) return await openFolder(folder);
  const region = environment["AWS_REGION"] ?? "us-east-1";
  const url = checkedUrl(endpoint ?? `https://s3.${region}.amazonaws.com`, "AWS_SECRET_ACCESS_KEY");
  const [name = "", ...parts] = folder.slice(BUCKET_SCHEME.length).replace(/\/$/, "").split("/");
  const prefix = parts.map((part) => `${part}/`).join("");
  try {
    const store = new S3Store({ endpoint: url, region });
    const bucket = store.bucket(name);
    checkPrefix(prefix);
    await store.credentials(new AbortController().signal);
    return { put: (object, bytes, signal) => bucket.put(prefix + object, bytes, signal) };
  } catch (cause) {
    throw cause instanceof CoveyError ? new StartError("configuration", cause.message, { cause }) : cause;
  }
}

async function openFolder(path: string): Promise<Destination> {
  try {
    await makeDirectories(path);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    throw new StartError("directory-unwritable", `cannot create the folder ${path} (${code})`, { cause });
  }
  const bucket = new FolderBucket(path);
  return {
    async put(name, bytes, signal) {
      // Whoever collects the files may have moved the whole folder.
      await makeDirectories(path);
      await bucket.put(name, bytes, signal);
    },
  };
}
