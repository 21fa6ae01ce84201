/**
 * Opens the folders of the backup bucket: this cluster's own, and those of other clusters.
 *
 *     <cluster id>/id/<store id>        an empty object that identifies the store (B18)
 *     <cluster id>/keys/<fingerprint>   the archive keys, wrapped with that cluster secret (K2)
 *
 * A record in the system group has the store id and the wrapped keys. So if two nodes set up the store at the same time,
 * the system group picks one of them, and only its keys are ever written to the store.
 */
import { z } from "zod";
import { sealerOf, type ClusterSecrets, type WrappedKeys } from "../../../access/secret/cluster-secrets.js";
import type { Clock } from "../../../core/clock.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import {
  DamagedObjectError,
  ObjectStoreError,
  type Bucket,
  type ObjectStore,
} from "../../../core/object-store.js";
import type { RandomBytes } from "../../../core/random.js";
import { parseRecord, type SystemGroup } from "../../../replication/system-group/system-group.js";
import { ArchiveKeys, NO_SECRET } from "./archive-keys.js";
import type { BackupStore, Compression } from "./backup-store.js";
import { SealedFolder } from "./sealed-folder.js";
import { StoreUnusable } from "./store-errors.js";

export const STORE_RECORD_KEY = "object-store";
const recordSchema = z.object({ id: z.string(), keys: z.base64() });
/** A node that uses the store checks this often that the keys are still there. */
const KEYS_CHECK_MS = 3_600_000;
/** Sorts after every character that Covey uses in names. */
const LAST_CHARACTER = "~";

interface StoreRecord {
  readonly id: string;
  readonly wrapped: Uint8Array;
  readonly version: number;
}

export interface BackupStoresOptions {
  readonly group: SystemGroup;
  readonly clock: Clock;
  readonly clusterId: string;
  /** Undefined if the setting `objectStore` is not set. */
  readonly objects: ObjectStore | undefined;
  readonly backupBucket: string;
  readonly compression: Compression;
  readonly secrets: ClusterSecrets | undefined;
  readonly randomBytes: RandomBytes;
  readonly newUuid: () => string;
  /** Asks every live member for its `problemWith(storeId)`, and resolves to those that have one. Never rejects. */
  readonly membersWithout: (storeId: string) => Promise<readonly { name: string; problem: string }[]>;
}

/** Methods reject with a CoveyError, which is ContinuousBackupsUnavailableException if the node has no store. */
export class BackupStores implements WrappedKeys {
  readonly #options: BackupStoresOptions;
  /** The keys of this version of the record. This node saw them in the store at the monotonic time `atMs`. */
  #opened: { readonly version: number; readonly keys: ArchiveKeys; readonly atMs: number } | undefined;

  constructor(options: BackupStoresOptions) {
    this.#options = options;
  }

  /** False until the cluster's first backup. */
  get isUsed(): boolean {
    return this.#options.group.get(STORE_RECORD_KEY) !== undefined;
  }

  /** Whether the cluster has used the store, even if it has lost the record of that. */
  async hasOwnFolder(signal: AbortSignal): Promise<boolean> {
    try {
      return this.isUsed || (await this.#keyNames(this.#options.clusterId, signal)).length > 0;
    } catch (error) {
      if (error instanceof ObjectStoreError && error.reason === "no-bucket") return false;
      throw error;
    }
  }

  /** Opens this cluster's folder. The first call in a cluster creates the store's id and the archive key. */
  async own(signal: AbortSignal): Promise<BackupStore> {
    const { clusterId, compression, clock } = this.#options;
    const bucket = this.#bucket();
    const record = await this.#withSecret(this.#record() ?? (await this.#create(signal)));
    if (this.#opened?.version !== record.version || clock.monotonicMs() - this.#opened.atMs > KEYS_CHECK_MS)
      await this.#open(record, signal);
    const keys = (): ArchiveKeys => this.#opened!.keys;
    const confirm = (signal: AbortSignal): Promise<void> => this.#confirm(record.id, signal);
    return new SealedFolder({ bucket, clusterId, compression, isReadOnly: false, keys, confirm });
  }

  /**
   * Call before accepting a request that needs the store. Rejects with ContinuousBackupsUnavailableException if this
   * node or another live member does not see the store (B18).
   */
  async requireEverywhere(signal: AbortSignal): Promise<void> {
    try {
      const record = this.#record();
      if (record !== undefined) await this.#requireMembers(record.id);
      await this.own(signal);
      await this.#confirm(this.#record()!.id, signal);
    } catch (error) {
      throw error instanceof ObjectStoreError ? new StoreUnusable(error.message) : error;
    }
  }

  /**
   * Resolves to the reason why this node does not see the store with this id, or to "" if it does. The id defaults to the
   * recorded one. Before the first use there is none, and so no problem.
   */
  async problemWith(storeId: string | undefined, signal: AbortSignal): Promise<string> {
    const id = storeId ?? this.#record()?.id;
    try {
      if (id !== undefined) await this.#confirm(id, signal);
      return "";
    } catch (error) {
      if (error instanceof CoveyError) return error.message;
      throw error;
    }
  }

  /** Resolves to the ids of the other clusters that have a folder in the backup bucket. */
  async others(signal: AbortSignal): Promise<string[]> {
    const bucket = this.#bucket();
    const ids: string[] = [];
    let name = await firstAfter(bucket, "", signal).catch((error: unknown) => {
      // A folder store has no backup bucket until the first backup.
      const isUnused = error instanceof ObjectStoreError && error.reason === "no-bucket" && !this.isUsed;
      if (!isUnused) throw error;
    });
    // Reads one name of each folder, and skips the rest of it.
    while (name !== undefined) {
      const [id, inside] = name.split("/") as [string, string?];
      const isOther = inside !== undefined && id !== this.#options.clusterId && /^[\w-]+$/.test(id);
      if (isOther && (await this.#keyNames(id, signal)).length > 0) ids.push(id);
      const end = `${id}/${LAST_CHARACTER}`;
      name = await firstAfter(bucket, inside !== undefined && end > name ? end : name, signal);
    }
    return ids;
  }

  /**
   * Opens a cluster's folder, read-only unless it is this cluster's. Rejects with BackupNotFoundException if there is
   * none, and with ContinuousBackupsUnavailableException if this node lacks that cluster's secret.
   */
  async of(clusterId: string, signal: AbortSignal): Promise<BackupStore> {
    return await (clusterId === this.#options.clusterId
      ? this.own(signal)
      : this.#readOnly(clusterId, signal));
  }

  /** Opens this cluster's folder read-only, with the keys in the store. Rejects with DamagedObjectError if they are unusable. */
  async withStoredKeys(signal: AbortSignal): Promise<BackupStore> {
    await this.own(signal);
    const { id, wrapped } = this.#record()!;
    await this.#confirm(id, signal);
    try {
      return await this.#readOnly(this.#options.clusterId, signal);
    } catch (error) {
      if (!(error instanceof CoveyError) || error instanceof ObjectStoreError) throw error;
      // The next use of the store writes them again.
      this.#opened &&= { ...this.#opened, atMs: -Infinity };
      throw new DamagedObjectError(`keys/${sealerOf(wrapped)}`, "is missing or damaged");
    }
  }

  async #readOnly(clusterId: string, signal: AbortSignal): Promise<BackupStore> {
    const { compression, backupBucket } = this.#options;
    let keys = await this.#storedKeys(clusterId, signal);
    if (keys === undefined && this.isUsed) {
      // An unmounted volume looks empty too (B18), and may have been mounted again since.
      await this.#confirm(this.#record()!.id, signal);
      keys = await this.#storedKeys(clusterId, signal);
    }
    const absent = `the bucket ${backupBucket} has no backups of cluster ${clusterId}`;
    if (keys === undefined) throw new CoveyError("BackupNotFoundException", absent);
    const confirm = async (signal: AbortSignal): Promise<void> => {
      if ((await this.#keyNames(clusterId, signal)).length === 0)
        throw new ObjectStoreError("unreachable", `${absent} any more`);
    };
    const bucket = this.#bucket();
    return new SealedFolder({ bucket, clusterId, compression, isReadOnly: true, keys: () => keys, confirm });
  }

  wrappedKeys(): Uint8Array[] {
    const record = this.#record();
    return record === undefined || sealerOf(record.wrapped) === NO_SECRET ? [] : [record.wrapped];
  }

  /** The store gets the new copy before the record does, so the old secret stays in use until the store can do without it. */
  async rewrap(signal: AbortSignal = new AbortController().signal): Promise<number> {
    const { group, secrets, clusterId } = this.#options;
    await group.refresh();
    const record = this.#record();
    if (record === undefined || secrets === undefined) return 0;
    if (sealerOf(record.wrapped) === NO_SECRET) return await this.own(signal).then(() => 1);
    if (sealerOf(record.wrapped) === secrets.first.fingerprint) return 0;
    const wrapped = this.#unwrap(record).wrap(secrets);
    await this.#confirm(record.id, signal);
    await this.#bucket().put(keysName(clusterId, wrapped), wrapped, signal);
    if (!(await this.#save({ ...record, wrapped }))) return await this.rewrap(signal);
    await this.#bucket().delete(keysName(clusterId, record.wrapped), signal);
    return 1;
  }

  /**
   * Makes the store that the nodes now see the cluster's own, in place of a lost or abandoned one. `forget` must drop
   * everything that refers to the old store's objects. It runs once every live member sees the new store. Safe to repeat.
   */
  async adopt(forget: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { group, clusterId } = this.#options;
    await group.refresh();
    const record = this.#record();
    if (record === undefined)
      throw validationError("the cluster has not used an object store yet, so it accepts any");
    await this.#bucket().prepare(signal);
    if ((await this.#bucket().get(idName(clusterId, record.id), signal)) !== undefined)
      throw validationError("the cluster already uses this object store");
    // Garbage collection would delete backups there that the cluster has forgotten.
    if ((await this.#keyNames(clusterId, signal)).length > 0)
      throw validationError(
        `this store already has backups of the cluster: if it is the right one, create the empty object ${idName(clusterId, record.id)} in the backup bucket, after you have copied there whatever the cluster has written to another store since; otherwise choose an empty bucket`,
      );
    const id = await this.#newId(signal);
    await forget();
    if (!(await this.#save({ ...record, id })))
      throw new CoveyError(
        "ServiceUnavailable",
        "another request changed the object store's record: try again",
      );
    await this.own(signal);
  }

  async #create(signal: AbortSignal): Promise<StoreRecord> {
    const { group, clusterId, secrets } = this.#options;
    await group.refresh();
    if (this.isUsed) return this.#record()!;
    await this.#bucket().prepare(signal);
    // An unsafe recovery may have lost the record. The keys in the store still open the older backups.
    const keys =
      (await this.#storedKeys(clusterId, signal)) ??
      ArchiveKeys.generate(clusterId, this.#options.randomBytes);
    const id = await this.#newId(signal);
    await this.#save({ id, wrapped: keys.wrap(secrets), version: 0 });
    await group.refresh();
    const record = this.#record()!;
    if (record.id !== id) await this.#bucket().delete(idName(clusterId, id), signal);
    return record;
  }

  /** Writes a new id to the store. Rejects unless every live member sees it, so the operator can still choose another store. */
  async #newId(signal: AbortSignal): Promise<string> {
    const id = this.#options.newUuid();
    const name = idName(this.#options.clusterId, id);
    await this.#bucket().put(name, new Uint8Array(), signal);
    try {
      await this.#requireMembers(id);
    } catch (error) {
      await this.#bucket().delete(name, signal);
      throw error;
    }
    return id;
  }

  /** Adds a key if the cluster has got its first secret, because anyone could read the old key in the store. */
  async #withSecret(record: StoreRecord): Promise<StoreRecord> {
    const { group, secrets } = this.#options;
    if (secrets === undefined || sealerOf(record.wrapped) !== NO_SECRET) return record;
    await this.#save({ ...record, wrapped: this.#unwrap(record).withNewKey().wrap(secrets) });
    await group.refresh();
    return this.#record()!;
  }

  /** Makes sure that the store has the keys before anything is sealed with them. */
  async #open(record: StoreRecord, signal: AbortSignal): Promise<void> {
    const { clusterId, clock } = this.#options;
    const keys = this.#unwrap(record);
    const name = keysName(clusterId, record.wrapped);
    await this.#confirm(record.id, signal);
    const stored = await this.#bucket().get(name, signal);
    if (stored === undefined || Buffer.compare(stored, record.wrapped) !== 0) {
      // A cluster that lost its record may have made new keys elsewhere. Older backups still need the stored ones.
      const isAsNamed = stored !== undefined && sealerOf(stored) === sealerOf(record.wrapped);
      const merged = isAsNamed && ArchiveKeys.unwrap(clusterId, stored, this.#options)?.followedBy(keys);
      if (merged) {
        await this.#save({ ...record, wrapped: merged.wrap(this.#options.secrets) });
        await this.#options.group.refresh();
        return await this.#open(this.#record()!, signal);
      }
      await this.#bucket().put(name, record.wrapped, signal);
      if (sealerOf(record.wrapped) !== NO_SECRET)
        await this.#bucket().delete(`${clusterId}/keys/${NO_SECRET}`, signal);
    }
    this.#opened = { version: record.version, keys, atMs: clock.monotonicMs() };
  }

  async #confirm(storeId: string, signal: AbortSignal): Promise<void> {
    const { clusterId, backupBucket } = this.#options;
    const name = idName(clusterId, storeId);
    if ((await this.#bucket().get(name, signal)) === undefined)
      throw new ObjectStoreError(
        "unreachable",
        `the object store is not the one that this cluster uses, because it lacks ${backupBucket}/${name}: check that the volume is mounted, and that all nodes share one objectStore`,
      );
  }

  async #requireMembers(storeId: string): Promise<void> {
    const members = await this.#options.membersWithout(storeId);
    const names = members.map(({ name }) => name);
    if (names.length > 0) throw new StoreUnusable(members[0]!.problem, names);
  }

  /**
   * Resolves to undefined if the folder has no keys. A cluster with a secret takes none that are stored in the clear,
   * because anyone who can write to the store could have chosen them.
   */
  async #storedKeys(clusterId: string, signal: AbortSignal): Promise<ArchiveKeys | undefined> {
    const { secrets } = this.#options;
    const stored = await this.#keyNames(clusterId, signal);
    if (stored.length === 0) return undefined;
    const known = secrets?.all.map(({ fingerprint }) => fingerprint) ?? [NO_SECRET];
    const fingerprint = known.find((one) => stored.includes(one));
    if (fingerprint === undefined) {
      const others = stored.filter((one) => one !== NO_SECRET);
      if (others.length > 0) throw lacksSecret(clusterId, others);
      throw unavailable(
        `the keys in the folder ${clusterId} of the backup bucket are not sealed with a cluster secret, so anyone could have put them there: only a cluster without a secret uses them`,
      );
    }
    const wrapped = await this.#bucket().get(`${clusterId}/keys/${fingerprint}`, signal);
    const isAsNamed = wrapped !== undefined && sealerOf(wrapped) === fingerprint;
    const keys = isAsNamed ? ArchiveKeys.unwrap(clusterId, wrapped, this.#options) : undefined;
    if (keys === undefined) throw new DamagedObjectError(`keys/${fingerprint}`, "is damaged");
    return keys;
  }

  async #keyNames(clusterId: string, signal: AbortSignal): Promise<string[]> {
    const prefix = `${clusterId}/keys/`;
    const names: string[] = [];
    for await (const { name } of this.#bucket().list(prefix, {}, signal))
      names.push(name.slice(prefix.length));
    return names;
  }

  #unwrap({ wrapped }: StoreRecord): ArchiveKeys {
    const { clusterId } = this.#options;
    const keys = ArchiveKeys.unwrap(clusterId, wrapped, this.#options);
    if (keys === undefined) throw lacksSecret(clusterId, [sealerOf(wrapped)]);
    return keys;
  }

  #record(): StoreRecord | undefined {
    const record = this.#options.group.get(STORE_RECORD_KEY);
    if (record === undefined) return undefined;
    const { id, keys } = parseRecord(recordSchema, record);
    return { id, wrapped: Buffer.from(keys, "base64"), version: record.version };
  }

  /** Resolves to false if the record is no longer at `version`. */
  async #save({ id, wrapped, version }: StoreRecord): Promise<boolean> {
    const value = Buffer.from(JSON.stringify({ id, keys: Buffer.from(wrapped).toString("base64") }));
    const change = { key: STORE_RECORD_KEY, expectedVersion: version, value };
    return (await this.#options.group.compareAndSet([change])) !== undefined;
  }

  #bucket(): Bucket {
    const { objects, backupBucket } = this.#options;
    if (objects === undefined)
      throw unavailable(
        "backups need an object store: set objectStore to a folder or to the URL of an S3 service",
      );
    return objects.bucket(backupBucket);
  }
}

async function firstAfter(bucket: Bucket, after: string, signal: AbortSignal): Promise<string | undefined> {
  for await (const { name } of bucket.list("", { after }, signal)) return name;
  return undefined;
}

function idName(clusterId: string, storeId: string): string {
  return `${clusterId}/id/${storeId}`;
}

function keysName(clusterId: string, wrapped: Uint8Array): string {
  return `${clusterId}/keys/${sealerOf(wrapped)}`;
}

function lacksSecret(clusterId: string, fingerprints: readonly string[]): CoveyError {
  return unavailable(
    `the backups of cluster ${clusterId} need the cluster secret with the fingerprint ${fingerprints.join(" or ")}: add it as another line to every node's secret file`,
  );
}

function unavailable(message: string): CoveyError {
  return new CoveyError("ContinuousBackupsUnavailableException", message);
}
