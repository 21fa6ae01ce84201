/**
 * The tables, as this node's copy of the system group has them. Lookups are by name (requests) and by id (the machine)
 * and cost one map access: records are decoded when they change, not when they are read.
 *
 * A table is ACTIVE once every reachable member is known to have its definition: a write must not reach a proposer that
 * would not know what its local indexes are.
 */
import { TableKeyring, type Notes } from "../../access/sealing/table-keyring.js";
import type { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import { compareBytes } from "../../core/bytes.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch } from "../../core/ids.js";
import {
  countOf,
  encodeCount,
  type SystemChange,
  type SystemGroup,
} from "../../replication/system-group/system-group.js";
import { attachmentsOf, skipAttachments } from "./attachments.js";
import type { TableDefinition, TableProperties } from "./table-definition.js";
import { decodeTable, encodeTable } from "./table-record.js";

const TABLE_PREFIX = "table/";
/** Counts the table ids. */
const TABLE_ID_KEY = "table-id";
/** A change that loses this often in a row to other changes of the same table is given up. */
const ATTEMPTS_MAX = 16;
/** More tables than can have been created in what an unsafe recovery lost. */
const TABLE_IDS_SKIPPED = 10_000;
/** More changes of one table than can have been made in it. */
const REVISIONS_SKIPPED = 10_000;

export type TableStatus = "CREATING" | "UPDATING" | "ACTIVE" | "DELETING";

/** A definition with the version of the record that holds it. */
export interface CatalogEntry {
  readonly table: TableDefinition;
  readonly version: number;
}

export interface Sealing {
  /** They wrap the keys of tables. */
  readonly secrets: ClusterSecrets;
  /** Keeps opened rows. Default: every read decrypts. */
  readonly notes?: Notes;
  /** Makes 32 random bytes. Undefined: new tables get no keys. */
  readonly newKey: (() => Uint8Array) | undefined;
}

/** What the machine needs of the catalog. */
export interface TableLookup {
  byId(id: number): TableDefinition | undefined;
  /** False when this node's copy is too old to know whether the table ever existed. */
  hasIssued(id: number): boolean;
}

/**
 * What the system group changes after its log has lost entries: numbers that they had given out must not be given again. A new
 * table would get the items of a lost one, and a new index the rows of a lost one. And partitions that have adopted a lost
 * revision would wait for a catalog that has it; they adopt a newer one.
 */
export function skipLostNumbers(group: Pick<SystemGroup, "get" | "list">): SystemChange[] {
  const lastId = group.get(TABLE_ID_KEY);
  const tables = group.list(TABLE_PREFIX).map(({ key, version, value }) => {
    const table = decodeTable({ key, value });
    const revision = table.revision + REVISIONS_SKIPPED;
    const attachments = { ...skipAttachments(attachmentsOf(table)), revision };
    return {
      key,
      expectedVersion: version,
      value: encodeTable({ ...table, revision, attachments }),
    };
  });
  const value = encodeCount(countOf(lastId?.value) + TABLE_IDS_SKIPPED);
  return [{ key: TABLE_ID_KEY, expectedVersion: lastId?.version ?? 0, value }, ...tables];
}

export class TableCatalog implements TableLookup {
  /** Called with every table that this node has changed. */
  onOwnChange: ((table: TableDefinition) => void) | undefined;
  readonly #group: SystemGroup;
  readonly #lastRecovery: () => Epoch;
  readonly #sealing: Sealing | undefined;
  readonly #byName = new Map<string, CatalogEntry>();
  readonly #byId = new Map<number, TableDefinition>();
  /** The bytes that each entry was decoded from. */
  readonly #encoded = new WeakMap<CatalogEntry, Uint8Array>();
  #lastId = 0;
  #generation = 0;

  /** Follows `group` for as long as the group lives. `lastRecovery`: see `repaired` of Attachments; 0: there was none. */
  constructor(group: SystemGroup, lastRecovery: () => Epoch = () => 0, sealing?: Sealing) {
    this.#sealing = sealing;
    this.#group = group;
    this.#lastRecovery = lastRecovery;
    for (const record of group.list(TABLE_PREFIX)) this.#load(record.key);
    this.#load(TABLE_ID_KEY);
    group.onChange((keys) => {
      for (const key of keys) this.#load(key);
    });
  }

  /** Grows whenever a table appears, changes or disappears in this copy. */
  get generation(): number {
    return this.#generation;
  }

  get sealsNewTables(): boolean {
    return this.#sealing?.newKey !== undefined;
  }

  byId(id: number): TableDefinition | undefined {
    return this.#byId.get(id);
  }

  hasIssued(id: number): boolean {
    return id <= this.#lastId;
  }

  byName(name: string): CatalogEntry | undefined {
    return this.#byName.get(name);
  }

  /**
   * The table of a request for items. Throws ResourceNotFoundException. Whether every member has the definition is not asked:
   * one that returns after a while lacks the newest for a moment, which must not make tables in use vanish, and a proposer
   * without it says so.
   */
  usable(name: string): TableDefinition {
    const entry = this.#byName.get(name);
    if (entry === undefined || entry.table.deletedAtMs !== undefined) {
      throw new CoveyError("ResourceNotFoundException", "Requested resource not found");
    }
    return entry.table;
  }

  /** The table of a request about tables. Throws ResourceNotFoundException. */
  described(name: string): CatalogEntry {
    const entry = this.#byName.get(name);
    if (entry === undefined) {
      throw new CoveyError(
        "ResourceNotFoundException",
        `Requested resource not found: Table: ${name} not found`,
      );
    }
    return entry;
  }

  statusOf(entry: CatalogEntry): TableStatus {
    if (entry.table.deletedAtMs !== undefined) return "DELETING";
    if (this.#group.versionEverywhere() >= entry.version) return "ACTIVE";
    return entry.table.revision === 1 ? "CREATING" : "UPDATING";
  }

  /**
   * Names in order, including those of tables that are being deleted. A node that is new, lost its store or restarted during
   * a transfer first waits for its copy. Any other may miss the latest changes, but needs no majority.
   */
  async names(): Promise<readonly string[]> {
    if (this.#group.version === 0) await this.refresh();
    return [...this.#byName.keys()].sort();
  }

  all(): readonly TableDefinition[] {
    return [...this.#byId.values()];
  }

  /** Tables whose rows are still to be deleted. */
  deleted(): readonly TableDefinition[] {
    return [...this.#byName.values()]
      .map((entry) => entry.table)
      .filter((table) => table.deletedAtMs !== undefined);
  }

  /** Tables whose items expire. */
  expiring(): readonly TableDefinition[] {
    return [...this.#byId.values()].filter(
      (table) => table.attachments?.expiry?.state === "active" && table.deletedAtMs === undefined,
    );
  }

  /** Tables that have a stream, or had one a day ago, and are not being deleted. */
  withStreams(): readonly TableDefinition[] {
    return [...this.#byName.values()]
      .map((entry) => entry.table)
      .filter(({ attachments, deletedAtMs }) => attachments?.streams.length && deletedAtMs === undefined);
  }

  /** Waits until this node has everything that was decided before the call. */
  async refresh(): Promise<void> {
    await this.#group.refresh();
  }

  /** Adds a table under a new id. It may have been deleted again by the time this resolves. */
  async create(table: TableProperties): Promise<void> {
    const { name } = table;
    const { secrets, newKey } = this.#sealing ?? {};
    const keys = newKey && { keyring: TableKeyring.create({ table, secrets }, newKey) };
    const value = encodeTable({ ...this.#withoutRepair(table), ...keys });
    await this.#attempt(name, async () => {
      if (this.#byName.has(name)) {
        throw new CoveyError("ResourceInUseException", `Table already exists: ${name}`);
      }
      return await this.#group.compareAndSet([
        { key: TABLE_PREFIX + name, expectedVersion: 0, value, numberedBy: TABLE_ID_KEY },
      ]);
    });
  }

  /**
   * Changes a table. `change` sees the current entry and returns the new definition (its revision is raised here), or
   * the same object for "nothing to do"; it may throw to refuse. Throws ResourceInUseException while the table is being
   * created or deleted. Resolves to what it wrote: by then the name may belong to another table, or to none.
   */
  async change(name: string, change: (entry: CatalogEntry) => TableDefinition): Promise<CatalogEntry> {
    const written = await this.#attempt(name, async () => {
      const entry = this.described(name);
      this.#refuseWhileChanging(entry);
      const table = change(entry);
      if (table === entry.table) return entry;
      const changed = entry.table.attachments === undefined ? this.#withoutRepair(table) : table;
      const next = { ...changed, revision: entry.table.revision + 1 };
      const version = await this.#group.compareAndSet([
        { key: TABLE_PREFIX + name, expectedVersion: entry.version, value: encodeTable(next) },
      ]);
      return version === undefined ? undefined : { table: next, version };
    });
    this.onOwnChange?.(written.table);
    return written;
  }

  /**
   * Like `change`, also while the table is being created. `change` is told the revision that it makes. Does nothing if the table
   * has no keys or was deleted.
   */
  async changeKeys(
    { name, id }: TableDefinition,
    change: (keyring: TableKeyring, revision: number) => TableKeyring,
  ): Promise<void> {
    await this.#attempt(name, async () => {
      const entry = this.#byName.get(name);
      if (entry?.table.id !== id) return this.#group.version;
      const { table, version } = entry;
      if (table.keyring === undefined || table.deletedAtMs !== undefined) return version;
      const revision = table.revision + 1;
      const keyring = change(table.keyring, revision);
      if (keyring === table.keyring) return version;
      const value = encodeTable({ ...table, keyring, revision });
      return await this.#group.compareAndSet([{ key: TABLE_PREFIX + name, expectedVersion: version, value }]);
    });
  }

  /** Forgets a table whose rows are gone. Does nothing when another node did it first. */
  async forget(table: TableDefinition): Promise<void> {
    await this.#attempt(table.name, async () => {
      const entry = this.#byName.get(table.name);
      if (entry?.table.id !== table.id) return this.#group.version;
      return await this.#group.compareAndSet([
        { key: TABLE_PREFIX + table.name, expectedVersion: entry.version },
      ]);
    });
  }

  /** A table that gets its first attachments: no recovery before that can have lost anything of them. */
  #withoutRepair<T extends TableProperties>(table: T): T {
    const repaired = this.#lastRecovery();
    if (table.attachments === undefined || repaired === 0) return table;
    return { ...table, attachments: { ...table.attachments, repaired } };
  }

  #refuseWhileChanging(entry: CatalogEntry): void {
    const status = this.statusOf(entry);
    if (status !== "CREATING" && status !== "DELETING") return;
    throw new CoveyError(
      "ResourceInUseException",
      "Attempt to change a resource which is still in use: Table is being " +
        `${status === "CREATING" ? "created" : "deleted"}: ${entry.table.name}`,
    );
  }

  /**
   * Calls `once` until it is not refused, which happens when others change the same table at the same time. Each call sees a
   * fresh copy: the system group checks only writes, not a decision to refuse or to do nothing.
   */
  async #attempt<T>(name: string, once: () => Promise<T | undefined>): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      await this.#group.refresh();
      const result = await once();
      if (result !== undefined) return result;
    }
    throw new CoveyError("ThrottlingException", `too many concurrent changes to one table: ${name}`);
  }

  #load(key: string): void {
    if (key === TABLE_ID_KEY) {
      const record = this.#group.get(key);
      // A counter newer than this copy counts tables that this copy does not have yet. It is loaded again with them.
      if (record !== undefined && record.version <= this.#group.version) this.#lastId = countOf(record.value);
    } else if (key.startsWith(TABLE_PREFIX)) {
      this.#loadTable(key.slice(TABLE_PREFIX.length), key);
    }
  }

  #loadTable(name: string, key: string): void {
    const record = this.#group.get(key);
    const known = this.#byName.get(name);
    // After a conflict (R40), a transfer can bring another table under the same version or id.
    const isSameVersion = known !== undefined && known.version === record?.version;
    if (isSameVersion && compareBytes(this.#encoded.get(known)!, record.value) === 0) return;
    this.#generation++;
    if (known !== undefined) {
      this.#byName.delete(name);
      if (this.#byId.get(known.table.id) === known.table) this.#byId.delete(known.table.id);
    }
    if (record === undefined) return;
    const { keyring, ...plain } = decodeTable(record);
    const owner = {
      table: plain,
      secrets: this.#sealing?.secrets,
      notes: this.#sealing?.notes,
      latest: () => this.byId(plain.id)?.keyring,
    };
    const table = keyring === undefined ? plain : { ...plain, keyring: new TableKeyring(keyring, owner) };
    const entry = { table, version: record.version };
    this.#encoded.set(entry, record.value);
    this.#byName.set(name, entry);
    this.#byId.set(table.id, table);
  }
}
