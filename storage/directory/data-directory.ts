/**
 * A data directory and the identity in it (R16): who this node is, which store this is, how often it was started.
 *
 * The identity is a small JSON file, replaced as a whole and synced at every open. It comes before the store: Q, which
 * the store needs, is only known once the cluster is formed.
 *
 * A store that may have forgotten acknowledged writes is *distrusted*: its node must not promise, accept or answer
 * quorum reads until it is rebuilt. This file remembers that for ever, and is where one cause of it is found: with
 * `os` durability, a machine that stopped while the node was running (R14). Another one is found by comparing the store's
 * edition with the one remembered here (store-keeper.ts).
 */
import { chmod, readdir, readFile, rm, type FileHandle } from "node:fs/promises";
import { dirname, join } from "node:path";
import { z } from "zod";
import { makeDirectories } from "./make-directories.js";
import type { ClusterId, NodeId, StoreId } from "../../core/ids.js";
import { FormatError, parseDocument } from "../../core/json-document.js";
import { NodeKey } from "../../core/node-key.js";
import { LOCK_NAME, lockDirectory } from "./directory-lock.js";
import {
  DirectoryNotWritableError,
  ForeignDirectoryError,
  StoreCorruptError,
  UnknownFormatError,
} from "../errors.js";
import { replaceFile, syncDirectory, systemFileSync, type FileSync } from "./file-sync.js";
import { unlessMissing } from "./missing-file.js";
import type { StoreKeeper } from "./store-keeper.js";
import type { Durability } from "../store.js";

export const DATA_FORMAT = 7;

/** `hasDamagedTail`, in words for operators. */
export const DAMAGED_TAIL = "the journal's last record is damaged";

/** Kept when a retired directory is emptied: the rest of the cluster may have no other copy (K4, K5). */
export const SECRET_FILE_NAME = "cluster-secret";
const FILE_NAME = "covey.json";
const STORE_NAME = "store";
const BYTES_MAX = 64 * 1024;

/** What may stand in a directory before its identity does: an interrupted format, the root of a file system, a secret. */
const NOT_FOREIGN = new Set([LOCK_NAME, `${FILE_NAME}.new`, "lost+found", SECRET_FILE_NAME]);

const identitySchema = z.object({
  format: z.literal(DATA_FORMAT),
  nodeId: z.string().min(1),
  /** The secret key that the node id is made of; a copy of the directory has it too. Absent: the id is made of none. */
  key: z.string().optional(),
  storeId: z.string().min(1),
  /** How often the directory was opened, this time included: an older copy of it repeats numbers (R38). */
  bootCount: z.int().min(1),
  /** Absent until the node is in a cluster. */
  cluster: z.object({ clusterId: z.string().min(1), partitionCount: z.int().min(1) }).optional(),
  /** Of the cluster secrets that the node last had (K3). */
  secretFingerprints: z.array(z.string()).readonly().optional(),
  /** The edition of the store when it was last opened; 0 until it is. */
  storeEdition: z.int().min(0),
  /** Why the store may have forgotten something; absent when it has not. */
  distrusted: z.string().optional(),
  /** The journal's last record was damaged, and some replicas have not compared their logs with their peers' yet (R39). */
  damagedTail: z.literal(true).optional(),
  /** The node has left its cluster for good, and all its data are elsewhere: the next open begins with an empty directory. */
  retired: z.literal(true).optional(),
  /** An operator accepts what the store lacks: the next open takes it as it is. */
  lossAccepted: z.literal(true).optional(),
  /** How the newest run was started and whether it was stopped in order. */
  run: z.object({
    durability: z.enum(["fsync", "os"]),
    /** The machine's own boot, as `/proc` names it; absent where the system does not say. */
    machineBoot: z.string().optional(),
    stopped: z.boolean(),
  }),
});

type Identity = z.infer<typeof identitySchema>;

export interface DataDirectoryOptions {
  /** Made when it is not there. */
  readonly path: string;
  /** The durability that the store will be opened with. */
  readonly durability: Durability;
  /** Makes the identities of a new directory. */
  readonly newId: () => string;
  /** Makes the key of a new directory, whose node id is the key's. Default: it has no key. */
  readonly newKey?: () => NodeKey;
  readonly fileSync?: FileSync;
  /** Names the machine's current boot, or `undefined` when that is not known. Default: Linux's `boot_id`. */
  readonly machineBoot?: () => Promise<string | undefined>;
}

export class DataDirectory implements StoreKeeper {
  readonly path: string;
  /** Unique to this start. */
  readonly startId: string;
  readonly isLossAccepted: boolean;
  readonly #sync: FileSync;
  readonly #lock: FileHandle;
  #identity: Identity;
  /** May be ahead of what is on disk: the store remembers it too. */
  #storeEdition: number;
  #startEdition = 0;
  /** Changes reach the disk one after another. */
  #work: Promise<void> = Promise.resolve();

  private constructor(
    { path, newId }: DataDirectoryOptions,
    identity: Identity,
    lock: FileHandle,
    sync: FileSync,
  ) {
    this.path = path;
    this.startId = newId();
    this.isLossAccepted = identity.lossAccepted === true;
    this.#identity = identity;
    this.#storeEdition = identity.storeEdition;
    this.#lock = lock;
    this.#sync = sync;
  }

  /**
   * Opens the directory, or formats an empty one; counts the start, durably.
   *
   * Throws `DirectoryInUseError`, `DirectoryNotWritableError`, `ForeignDirectoryError`, `UnknownFormatError` or
   * `StoreCorruptError` (an identity file that cannot be read).
   */
  static async open(options: DataDirectoryOptions): Promise<DataDirectory> {
    const { path, durability, fileSync = systemFileSync, machineBoot = linuxBoot } = options;
    await prepare(path, fileSync);
    const lock = await lockDirectory(path);
    try {
      const found = await readIdentity(path);
      if (found?.retired === true) await empty(path);
      const before = found?.retired === true ? undefined : found;
      const run = { durability, machineBoot: await machineBoot(), stopped: false };
      const identity: Identity =
        before === undefined
          ? {
              format: DATA_FORMAT,
              nodeId: options.newId(),
              storeId: options.newId(),
              bootCount: 1,
              storeEdition: 0,
              run,
            }
          : { ...before, bootCount: before.bootCount + 1, run };
      if (before === undefined && options.newKey !== undefined) setKey(identity, options.newKey());
      if (before !== undefined && mayHaveForgotten(before, run.machineBoot)) {
        identity.distrusted ??= "the machine stopped while the store ran with durability os";
      }
      const directory = new DataDirectory(options, identity, lock, fileSync);
      await directory.#change({});
      return directory;
    } catch (error) {
      await lock.close();
      throw error;
    }
  }

  get nodeId(): NodeId {
    return this.#identity.nodeId;
  }

  /** What proves that this is the node of that id; absent in directories that were made without one. */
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

  /** Absent until `joinCluster`, in this run or an earlier one. */
  get cluster(): { readonly clusterId: ClusterId; readonly partitionCount: number } | undefined {
    return this.#identity.cluster;
  }

  /** Why the store may have forgotten acknowledged writes; absent when it has not. */
  get distrusted(): string | undefined {
    return this.#identity.distrusted;
  }

  /** Whether replicas must compare their logs with their peers' before they vote (R39). */
  get hasDamagedTail(): boolean {
    return this.#identity.damagedTail === true;
  }

  /** Of the cluster secrets that the node last had. */
  get secretFingerprints(): readonly string[] {
    return this.#identity.secretFingerprints ?? [];
  }

  get storeEdition(): number {
    return this.#storeEdition;
  }

  /** What this start found in the store; 0 until it is open. */
  get startEdition(): number {
    return this.#startEdition;
  }

  /** Where the store is opened. */
  get storePath(): string {
    return join(this.path, STORE_NAME);
  }

  /** Records, durably and for ever, the cluster that this directory belongs to. The same again changes nothing. */
  async joinCluster(cluster: {
    readonly clusterId: ClusterId;
    readonly partitionCount: number;
  }): Promise<void> {
    const known = this.#identity.cluster;
    if (known === undefined) return this.#change({ cluster });
    if (known.clusterId !== cluster.clusterId || known.partitionCount !== cluster.partitionCount) {
      throw new Error(
        `${this.path} belongs to cluster ${known.clusterId} with ${known.partitionCount} partitions`,
      );
    }
  }

  /** Records, durably, that the store may have forgotten something. The first reason stays. */
  async distrust(reason: string): Promise<void> {
    if (this.distrusted === undefined) await this.#change({ distrusted: reason });
  }

  /** Records, durably, that the journal's last record was damaged. */
  async noteDamagedTail(): Promise<void> {
    await this.#change({ damagedTail: true });
  }

  /** Records, durably, that every replica has recovered from the damaged record. */
  async clearDamagedTail(): Promise<void> {
    await this.#change({ damagedTail: undefined });
  }

  /** Records, durably, which cluster secrets the node has. */
  async recordSecrets(secretFingerprints: readonly string[]): Promise<void> {
    await this.#change({ secretFingerprints });
  }

  /** Ends distrust, durably: every replica in the store was rebuilt. */
  async trust(): Promise<void> {
    await this.#change({ distrusted: undefined });
  }

  /** Records, durably, that nothing in the directory is needed any more. */
  async retire(): Promise<void> {
    await this.#change({ retired: true });
  }

  /** Ends distrust, durably, and has the next open take the store as it is: an operator accepts the loss (R33). */
  async acceptLoss(): Promise<void> {
    await this.#change({ distrusted: undefined, damagedTail: undefined, lossAccepted: true });
  }

  /**
   * Records, durably, that the store was opened: it had `startEdition`, and has the next one now. A loss that was accepted
   * for this start is not accepted for the next one.
   */
  async recordStart(startEdition: number): Promise<void> {
    this.#storeEdition = startEdition + 1;
    await this.#change({ lossAccepted: undefined });
    this.#startEdition = startEdition;
  }

  /** The store has reached this edition, durably. It is recorded here with the next change. */
  noteEdition(edition: number): void {
    this.#storeEdition = edition;
  }

  /** This start, durably, counts as one that came after start number `bootCount`. */
  async startAfter(bootCount: number): Promise<void> {
    if (bootCount >= this.bootCount) await this.#change({ bootCount: bootCount + 1 });
  }

  /** After the store was closed in order: records that, and lets another process have the directory. */
  async close(): Promise<void> {
    await this.#change({ run: { ...this.#identity.run, stopped: true } });
    await this.#lock.close();
  }

  /** Lets another process have the directory, after a store that failed: as if this process had been killed. */
  async abandon(): Promise<void> {
    await this.#lock.close();
  }

  #change(change: Partial<Identity>): Promise<void> {
    const changed = this.#work.then(() => this.#replace(change));
    this.#work = changed.catch(() => undefined); // the caller has the rejection
    return changed;
  }

  async #replace(change: Partial<Identity>): Promise<void> {
    const identity = { ...this.#identity, ...change, storeEdition: this.#storeEdition };
    const text = `${JSON.stringify(identity, undefined, 2)}\n`;
    try {
      await replaceFile(join(this.path, FILE_NAME), text, this.#sync);
    } catch (cause) {
      throw new DirectoryNotWritableError(this.path, cause);
    }
    this.#identity = identity;
  }
}

/** Makes the directory, or sees to it that what is there is ours. */
async function prepare(path: string, sync: FileSync): Promise<void> {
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
    // The root of a mounted volume may belong to another user. The store's directory in it is private anyway.
    if (cause.code !== "EPERM") throw new DirectoryNotWritableError(path, cause);
  });
}

/** Leaves the lock, which is held, and the identity, which is replaced last: until then the directory stays retired. */
async function empty(path: string): Promise<void> {
  const entries = (await readdir(path)).filter((entry) => !NOT_FOREIGN.has(entry) && entry !== FILE_NAME);
  await Promise.all(entries.map((entry) => rm(join(path, entry), { recursive: true, force: true })));
}

async function readIdentity(path: string): Promise<Identity | undefined> {
  const file = join(path, FILE_NAME);
  const bytes = await unlessMissing(readFile(file)).catch((cause: unknown) => {
    throw new DirectoryNotWritableError(path, cause);
  });
  if (bytes === undefined) return undefined;
  try {
    const { format } = parseDocument(z.object({ format: z.int() }), bytes, BYTES_MAX);
    if (format !== DATA_FORMAT) throw new UnknownFormatError(path, format);
    const identity = parseDocument(identitySchema, bytes, BYTES_MAX);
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

/** Whether a machine that stopped may have lost writes that the operating system had and acknowledged (R14). */
function mayHaveForgotten({ run }: Identity, machineBoot: string | undefined): boolean {
  if (run.stopped || run.durability === "fsync") return false;
  return machineBoot === undefined || machineBoot !== run.machineBoot;
}

async function linuxBoot(): Promise<string | undefined> {
  return (await unlessMissing(readFile("/proc/sys/kernel/random/boot_id", "utf8")))?.trim();
}
