/**
 * The object `catalog/<hash>`: everything besides items that a new cluster needs after the loss of this one. It holds no
 * table keys, and nothing in it is wrapped with a cluster secret. The store seals it with an archive key, so it stays
 * usable when the secret is rotated.
 */
import { createHash } from "node:crypto";
import { z } from "zod";
import type { Account } from "../../../access/identities/account.js";
import { entitySchema } from "../../../access/identities/entity-record.js";
import { unwrapKey } from "../../../access/identities/identities.js";
import { identitiesVersion } from "../../../access/identities/identity-catalog.js";
import type { SavedIdentities } from "../../../access/identities/restore-identities.js";
import type { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import type { ArnScope } from "../../../core/ids.js";
import type { SystemGroup } from "../../../replication/system-group/system-group.js";
import type { TableCatalog } from "../../tables/table-catalog.js";
import { tableSchema, type StoredTable } from "../../tables/table-record.js";
import { STORE_RECORD_KEY } from "../store/backup-stores.js";
import { CATALOG_PREFIX, readDocument, type BackupStore } from "../store/backup-store.js";

export interface Catalog extends SavedIdentities {
  /** The region and account that the ARNs in its policies refer to. */
  readonly scope: ArnScope;
  /** Ordered by name, with their tags, TTL, streams and policies. Tables that are being deleted are left out. */
  readonly tables: readonly StoredTable[];
}

const catalogSchema = z.object({
  scope: z.object({ region: z.string(), accountId: z.string() }),
  tables: z.array(tableSchema),
  identities: z.array(entitySchema),
  secretAccessKeys: z.record(z.string(), z.string()),
});

export interface CatalogSources {
  readonly group: SystemGroup;
  readonly tables: TableCatalog;
  readonly account: () => Account;
  readonly secrets: ClusterSecrets | undefined;
}

export class CatalogWriter {
  readonly #sources: CatalogSources;
  #stored: { readonly name: string; readonly state: string } | undefined;

  constructor(sources: CatalogSources) {
    this.#sources = sources;
  }

  /** Changes whenever a table or an identity does. */
  get state(): string {
    const { group, tables } = this.#sources;
    return [tables.generation, tables.lastId, identitiesVersion(group)].join();
  }

  /** Makes the next call of `store` write the object, even if nothing has changed. */
  forget(): void {
    this.#stored = undefined;
  }

  /**
   * Resolves to the name of a stored object with this node's current catalog. It does no work if nothing has changed
   * since the last call. A name never comes back once the catalog has changed, so an older object can be deleted while
   * another node writes. Rejects with the store's errors.
   */
  async store(store: BackupStore, signal: AbortSignal): Promise<string> {
    const { group, tables, account, secrets } = this.#sources;
    // With the tables' revisions, these counters make the content differ even after a change is undone.
    const counters = [tables.lastId, identitiesVersion(group)];
    // A store that the cluster has just adopted has no catalog yet.
    const state = [this.state, group.get(STORE_RECORD_KEY)?.version].join();
    if (state === this.#stored?.state) return this.#stored.name;

    const current = account();
    const catalog = {
      counters,
      scope: { region: current.scope.region, accountId: current.scope.accountId },
      tables: tables
        .all()
        .filter(({ deletedAtMs }) => deletedAtMs === undefined)
        .map((table) => ({ ...table, keyring: undefined }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
      identities: (["Policy", "Group", "User", "Role"] as const).flatMap((kind) =>
        current.all(kind).sort((a, b) => (a.id < b.id ? -1 : 1)),
      ),
    };
    const name = CATALOG_PREFIX + createHash("sha256").update(JSON.stringify(catalog)).digest("hex");
    const keys = current.all("User").flatMap((user) => user.keys);
    const secretAccessKeys = Object.fromEntries(
      keys.map((key) => [key.id, secrets && unwrapKey(secrets, key)]),
    );
    await store.put(name, Buffer.from(JSON.stringify({ ...catalog, secretAccessKeys })), signal);
    this.#stored = { name, state };
    return name;
  }
}

/** Rejects with the store's errors. */
export async function readCatalog(store: BackupStore, name: string, signal: AbortSignal): Promise<Catalog> {
  return await readDocument(store, name, catalogSchema, signal);
}
