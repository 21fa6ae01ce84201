/**
 * Manages a data directory and its identity (R16): the node id, the store id and the boot count.
 *
 * The identity is a small JSON file that is replaced atomically and synced on every open. It is kept outside the store,
 * because opening the store requires the partition count, which is known only after the cluster has formed.
 *
 * A store that may have lost acknowledged writes is *distrusted*. Until the store has been rebuilt, its node must not
 * promise ballots, accept entries or serve quorum reads. The identity file records this across restarts. This module
 * distrusts a store if the machine crashed while running with `os` durability (R14). `store-admission.ts` does so if
 * the store's generation is behind the one recorded here.
 */
import { chmod, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import { makeDirectories } from "./make-directories.js";
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import { FormatError, parseDocument } from "../../core/json-document.js";
import { NodeKey } from "../../core/node-key.js";
import { canRun, includes, THIS_BUILD, type Build, type StoredVersion } from "../../core/version.js";
import { DirectoryLock, LOCK_NAME } from "./directory-lock.js";
import {
  DirectoryNotWritableError,
  ForeignDirectoryError,
  StoreCorruptError,
  UnknownFormatError,
  UnsupportedVersionError,
  WrongModeError,
} from "../errors.js";
import { replaceFile, syncDirectory, systemFileSync, type FileSync } from "./file-sync.js";
import { unlessMissing } from "./missing-file.js";
import type { GenerationRecord } from "./store-admission.js";
import type { Durability } from "../store.js";

/** Marks a directory of a released Covey. It stays the same: what the directory holds depends on the cluster version (S28). */
export const DATA_FORMAT = 11;

/** The operator-facing message for `hasDamagedTail`. */
export const DAMAGED_TAIL = "the journal's last record is damaged";

/** This file is kept when a retired directory is emptied, because the cluster may have no other copy (K4, K5). */
export const SECRET_FILE_NAME = "cluster-secret";
export const FILE_NAME = "covey.json";
/** The directories of the machine's other nodes (`core-directories.ts`). */
export const CORE_NAME = /^core-([1-9]\d*)$/;
const STORE_NAME = "store";
const BYTES_MAX = 64 * 1024;

/**
 * Entries allowed in a directory that has no identity yet: leftovers from an interrupted format, a file system's
 * `lost+found`, and the secret.
 */
export const NOT_FOREIGN = new Set([LOCK_NAME, `${FILE_NAME}.new`, "lost+found", SECRET_FILE_NAME]);

/** The part of the identity that every release can read, so that it can refuse a directory with a clear message. */
const versionSchema = z.object({
  format: z.int(),
  /** Absent until the node joins a cluster. */
  version: z.object({ current: z.int().min(1), minimum: z.int().min(1), release: z.string() }).optional(),
  /**
   * The node has left its cluster permanently and all its data has moved elsewhere. The next open empties the
   * directory.
   */
  retired: z.literal(true).optional(),
});

const identitySchema = versionSchema.extend({
  nodeId: z.string().min(1),
  /** The private key that the node id was derived from, if any. A copy of the directory has the same key. */
  key: z.string().optional(),
  storeId: z.string().min(1),
  /** The directory was created by `covey dev`. */
  dev: z.literal(true).optional(),
  /**
   * How many times the directory has been opened, including this time. The count can repeat if an older copy of the
   * directory is restored (R38).
   */
  bootCount: z.int().min(1),
  /** Absent until the node joins a cluster. */
  cluster: z.object({ clusterId: z.string().min(1), partitionCount: z.int().min(1) }).optional(),
  /** Fingerprints of the node's most recent cluster secrets (K3). */
  secretFingerprints: z.array(z.string()).readonly().optional(),
  /** The last recorded store generation, or 0 if the store has never been opened. */
  storeGeneration: z.int().min(0),
  /** The reason that the store may have lost writes. Absent if the store is trusted. */
  distrusted: z.string().optional(),
  /**
   * The journal's last record was damaged, and some replicas have not yet compared their logs with their peers (R39).
   */
  damagedTail: z.literal(true).optional(),
  /** An operator has accepted the store's data loss, so the next open uses the store as is. */
  lossAccepted: z.literal(true).optional(),
  /** How the latest run was started, and whether it shut down cleanly. */
  run: z.object({
    durability: z.enum(["fsync", "os"]),
    /** The machine's boot id from `/proc`, if available. */
    machineBoot: z.string().optional(),
    stopped: z.boolean(),
  }),
});

type Identity = z.infer<typeof identitySchema>;

export interface DataDirectoryOptions {
  /** Created if it does not exist. */
  readonly path: string;
  /** The durability that the store will be opened with. */
  readonly durability: Durability;
  /**
   * Whether `covey dev` opens the directory. It must match how the directory was created: `covey dev` would serve a real
   * node's data to anyone and let them reset it, and it accepts policies that a real node would not enforce. Offline
   * tools omit this and can open both kinds.
   */
  readonly isDev?: boolean;
  /** Generates random node ids, store ids and start ids. */
  readonly newId: () => string;
  /**
   * Generates the key for a new directory. The node id is then derived from that key. If omitted, the directory has no
   * key.
   */
  readonly newKey?: () => NodeKey;
  /** Defaults to this build. */
  readonly build?: Build;
  readonly fileSync?: FileSync;
  /** Returns an id for the machine's current boot, or `undefined` if it is unknown. Defaults to Linux's `boot_id`. */
  readonly machineBoot?: () => Promise<string | undefined>;
}

export class DataDirectory implements GenerationRecord {
  readonly path: string;
  /** Unique to this start of the node. */
  readonly startId: string;
  readonly isLossAccepted: boolean;
  readonly build: Build;
  readonly #sync: FileSync;
  readonly #lock: DirectoryLock;
  #identity: Identity;
  /**
   * The current store generation. It may be ahead of the identity file, which is safe because the store records it too.
   */
  #storeGeneration: number;
  #startGeneration = 0;
  /** Serializes writes to the identity file. */
  #work: Promise<void> = Promise.resolve();

  private constructor(
    { path, newId, build = THIS_BUILD }: DataDirectoryOptions,
    identity: Identity,
    lock: DirectoryLock,
    sync: FileSync,
  ) {
    this.path = path;
    this.build = build;
    this.startId = newId();
    this.isLossAccepted = identity.lossAccepted === true;
    this.#identity = identity;
    this.#storeGeneration = identity.storeGeneration;
    this.#lock = lock;
    this.#sync = sync;
  }

  /**
   * Opens the directory, formatting it if it is empty, and durably increments the boot count.
   *
   * Throws `DirectoryInUseError`, `DirectoryNotWritableError`, `ForeignDirectoryError`, `UnknownFormatError`,
   * `UnsupportedVersionError`, `WrongModeError`, or `StoreCorruptError` if the identity file is invalid.
   */
  static async open(options: DataDirectoryOptions): Promise<DataDirectory> {
    const { path, durability, isDev, build, fileSync = systemFileSync, machineBoot = linuxBoot } = options;
    await prepare(path, fileSync);
    // Refuse an unsupported directory before writing anything, even the lock.
    await readIdentity(path, build);
    const lock = await DirectoryLock.acquire(path);
    try {
      const found = await readIdentity(path, build);
      if (found?.retired === true) await empty(path);
      const before = found?.retired === true ? undefined : found;
      if (before !== undefined && isDev !== undefined && isDev !== (before.dev === true))
        throw new WrongModeError(path, !isDev);
      const run = { durability, machineBoot: await machineBoot(), stopped: false };
      const identity: Identity =
        before === undefined
          ? {
              format: DATA_FORMAT,
              nodeId: options.newId(),
              storeId: options.newId(),
              ...(isDev === true && { dev: true }),
              bootCount: 1,
              storeGeneration: 0,
              run,
            }
          : { ...before, bootCount: before.bootCount + 1, run };
      if (before === undefined && options.newKey !== undefined) setKey(identity, options.newKey());
      if (before !== undefined && mayHaveLostWrites(before, run.machineBoot)) {
        identity.distrusted ??= "the machine stopped while the store ran with durability os";
      }
      const directory = new DataDirectory(options, identity, lock, fileSync);
      await directory.#change({});
      return directory;
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  get nodeId(): NodeId {
    return this.#identity.nodeId;
  }

  /** The key that proves this node's identity. Undefined if the directory was formatted without one. */
  get key(): NodeKey | undefined {
    const { key } = this.#identity;
    return key === undefined ? undefined : NodeKey.parse(key);
  }

  get storeId(): StoreId {
    return this.#identity.storeId;
  }

  get bootCount(): number {
    return this.#identity.bootCount;
  }

  /** Undefined until `joinCluster` has been called, in this run or an earlier one. */
  get cluster(): { readonly clusterId: ClusterId; readonly partitionCount: number } | undefined {
    return this.#identity.cluster;
  }

  /** Undefined until the node belongs to a cluster. */
  get version(): StoredVersion | undefined {
    return this.#identity.version;
  }

  /** The reason that the store may have lost acknowledged writes. Undefined if the store is trusted. */
  get distrusted(): string | undefined {
    return this.#identity.distrusted;
  }

  /** Whether replicas must compare their logs with their peers before they vote (R39). */
  get hasDamagedTail(): boolean {
    return this.#identity.damagedTail === true;
  }

  /** Fingerprints of the node's most recent cluster secrets. */
  get secretFingerprints(): readonly string[] {
    return this.#identity.secretFingerprints ?? [];
  }

  get storeGeneration(): number {
    return this.#storeGeneration;
  }

  /** The store generation found at startup, or 0 until the store is open. */
  get startGeneration(): number {
    return this.#startGeneration;
  }

  get storePath(): string {
    return join(this.path, STORE_NAME);
  }

  /**
   * Permanently records the cluster that this directory belongs to. Idempotent for the same cluster, and throws for a
   * different one. Throws `UnsupportedVersionError` if this build cannot run in the cluster.
   */
  async joinCluster(cluster: {
    readonly clusterId: ClusterId;
    readonly partitionCount: number;
    readonly clusterVersion: number;
  }): Promise<void> {
    const { clusterId, partitionCount, clusterVersion } = cluster;
    const known = this.#identity.cluster;
    if (known !== undefined && (known.clusterId !== clusterId || known.partitionCount !== partitionCount)) {
      throw new Error(
        `${this.path} belongs to cluster ${known.clusterId} with ${known.partitionCount} partitions`,
      );
    }
    // The version comes first, so that a directory with a cluster always has one.
    await this.recordVersion(clusterVersion);
    if (known === undefined) await this.#change({ cluster: { clusterId, partitionCount } });
  }

  /** Durably records the cluster's version, unless a newer one is recorded. Throws `UnsupportedVersionError`. */
  async recordVersion(version: number): Promise<void> {
    if (version > (this.version?.current ?? 0)) await this.#raiseVersion(version, version);
  }

  /** Durably records that only builds that support `version` may open the directory (S29). Throws `UnsupportedVersionError`. */
  async raiseMinimum(version: number): Promise<void> {
    await this.#raiseVersion(this.version!.current, version);
  }

  #raiseVersion(current: number, minimum: number): Promise<void> {
    const { path, build } = this;
    if (!includes(build.supported, minimum))
      throw new UnsupportedVersionError(path, build, { current, minimum });
    // Compare with the identity at the time of the write, because another change may be queued before this one.
    return this.#change(({ version: before }) => ({
      version: {
        current: Math.max(current, before?.current ?? 0),
        minimum: Math.max(minimum, before?.minimum ?? 0),
        release: before !== undefined && before.minimum >= minimum ? before.release : build.release,
      },
    }));
  }

  /** Durably records that the store may have lost writes. If it is already distrusted, the first reason is kept. */
  async distrust(reason: string): Promise<void> {
    if (this.distrusted === undefined) await this.#change({ distrusted: reason });
  }

  /** Durably records that the journal's last record was damaged. */
  async noteDamagedTail(): Promise<void> {
    await this.#change({ damagedTail: true });
  }

  /** Durably records that every replica has recovered from the damaged record. */
  async clearDamagedTail(): Promise<void> {
    await this.#change({ damagedTail: undefined });
  }

  /** Durably records the fingerprints of the node's cluster secrets. */
  async recordSecrets(secretFingerprints: readonly string[]): Promise<void> {
    await this.#change({ secretFingerprints });
  }

  /** Durably marks the store as trusted again, once all its replicas have been rebuilt. */
  async trust(): Promise<void> {
    await this.#change({ distrusted: undefined });
  }

  /** Durably records that the directory's contents are no longer needed. */
  async retire(): Promise<void> {
    await this.#change({ retired: true });
  }

  /**
   * Durably records that an operator has accepted the data loss (R33). The store is trusted again, and the next open
   * uses it as is.
   */
  async acceptLoss(): Promise<void> {
    await this.#change({ distrusted: undefined, damagedTail: undefined, lossAccepted: true });
  }

  /**
   * Durably advances the store's generation to `startGeneration + 1`, and keeps `startGeneration` in memory. Also
   * clears `lossAccepted`, which is valid for only one start.
   */
  async recordStart(startGeneration: number): Promise<void> {
    this.#storeGeneration = startGeneration + 1;
    await this.#change({ lossAccepted: undefined });
    this.#startGeneration = startGeneration;
  }

  /**
   * Remembers a generation that is already durable in the store. The identity file picks it up the next time it is
   * written.
   */
  noteGeneration(generation: number): void {
    this.#storeGeneration = generation;
  }

  /** Durably raises this start's boot count above `bootCount`, if it is not already higher. */
  async startAfter(bootCount: number): Promise<void> {
    if (bootCount >= this.bootCount) await this.#change({ bootCount: bootCount + 1 });
  }

  /** Records a clean shutdown and releases the lock. Call it after the store has closed cleanly. */
  async close(): Promise<void> {
    await this.#change({ run: { ...this.#identity.run, stopped: true } });
    await this.#lock.release();
  }

  /**
   * Releases the lock without recording a clean shutdown, as if the process had been killed. Use it after a store
   * failure.
   */
  async abandon(): Promise<void> {
    await this.#lock.release();
  }

  #change(change: Partial<Identity> | ((identity: Identity) => Partial<Identity>)): Promise<void> {
    const changed = this.#work.then(() =>
      this.#replace(typeof change === "function" ? change(this.#identity) : change),
    );
    this.#work = changed.catch(() => undefined); // the caller handles the rejection
    return changed;
  }

  async #replace(change: Partial<Identity>): Promise<void> {
    const identity = { ...this.#identity, ...change, storeGeneration: this.#storeGeneration };
    const text = `${JSON.stringify(identity, undefined, 2)}\n`;
    try {
      await replaceFile(join(this.path, FILE_NAME), text, this.#sync);
    } catch (cause) {
      throw new DirectoryNotWritableError(this.path, cause);
    }
    this.#identity = identity;
  }
}

/** Creates the directory, or checks that an existing one belongs to Covey. */
export async function prepare(path: string, sync: FileSync): Promise<void> {
  let entries: string[];
  try {
    const made = await makeDirectories(path);
    if (made !== undefined) await syncDirectory(dirname(made), sync);
    entries = await readdir(path);
  } catch (cause) {
    throw new DirectoryNotWritableError(path, cause);
  }
  const foreign = entries.find((entry) => !NOT_FOREIGN.has(entry));
  if (foreign !== undefined && !entries.includes(FILE_NAME)) throw new ForeignDirectoryError(path, foreign);
  await chmod(path, 0o700).catch((cause: NodeJS.ErrnoException) => {
    // Ignore EPERM, because the root of a mounted volume may belong to another user. The store's subdirectory is
    // private anyway.
    if (cause.code !== "EPERM") throw new DirectoryNotWritableError(path, cause);
  });
}

/**
 * Empties a retired directory. Keeps the lock, which we hold, and the identity file, so that the directory stays
 * retired until that file is replaced. Also keeps the directories of other nodes.
 */
export async function empty(path: string): Promise<void> {
  const entries = (await readdir(path)).filter(
    (entry) => !NOT_FOREIGN.has(entry) && entry !== FILE_NAME && !CORE_NAME.test(entry),
  );
  await Promise.all(entries.map((entry) => rm(join(path, entry), { recursive: true, force: true })));
}

export async function readIdentity(path: string, build = THIS_BUILD): Promise<Identity | undefined> {
  const file = join(path, FILE_NAME);
  const bytes = await unlessMissing(readFile(file)).catch((cause: unknown) => {
    throw new DirectoryNotWritableError(path, cause);
  });
  if (bytes === undefined) return undefined;
  try {
    const { format, version, retired } = parseDocument(versionSchema, bytes, BYTES_MAX);
    if (format !== DATA_FORMAT) throw new UnknownFormatError(path, format);
    // Any release may empty a retired directory.
    if (version !== undefined && retired !== true && !canRun(build.supported, version))
      throw new UnsupportedVersionError(path, build, version);
    const identity = parseDocument(identitySchema, bytes, BYTES_MAX);
    if (identity.cluster !== undefined && version === undefined)
      throw new FormatError("version", "is missing");
    if (identity.key !== undefined && !isKeyOf(identity.nodeId, identity.key))
      throw new FormatError("key", "does not match the node id");
    return identity;
  } catch (error) {
    throw error instanceof FormatError ? new StoreCorruptError(file, error) : error;
  }
}

function isKeyOf(nodeId: NodeId, key: string): boolean {
  try {
    return NodeKey.parse(key).nodeId === nodeId;
  } catch {
    return false;
  }
}

function setKey(identity: Identity, key: NodeKey): void {
  identity.nodeId = key.nodeId;
  identity.key = key.toString();
}

/**
 * Whether the machine may have crashed and lost acknowledged writes that were still in the operating system's cache
 * (R14).
 */
function mayHaveLostWrites({ run }: Identity, machineBoot: string | undefined): boolean {
  if (run.stopped || run.durability === "fsync") return false;
  return machineBoot === undefined || machineBoot !== run.machineBoot;
}

async function linuxBoot(): Promise<string | undefined> {
  return (await unlessMissing(readFile("/proc/sys/kernel/random/boot_id", "utf8")))?.trim();
}
