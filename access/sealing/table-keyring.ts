/**
 * A table's keys at one revision (E2). The catalog stores them as JSON, wrapped with a cluster secret. Each key is
 * unwrapped on first use.
 *
 * A key may be followed by attribute names, as a JSON array. The dictionary of a key has its names and those of all earlier
 * keys. So a node that can open a row can always expand it too (E11).
 */
import { CoveyError } from "../../core/errors.js";
import { NameDictionary } from "../../core/items/name-dictionary.js";
import type { RandomBytes } from "../../core/random.js";
import { sealerOf, type ClusterSecrets } from "../secret/cluster-secrets.js";
import { LookupKey } from "./lookup-key.js";
import { keyIdOf, ValueKey } from "./value-key.js";

const KEY_BYTES = 32;
const LOOKUP_ID = 0;
const NO_NAMES = new NameDictionary([]);
/**
 * Upper bound on key ids, which are table revisions. A sealed value starts with its key id, so its first byte is never
 * `{` and it cannot be mistaken for JSON.
 */
const IDS_END = "{".charCodeAt(0) * 2 ** 24;

/** Returns a new key, which adds `names` to the dictionary. */
export function randomTableKey(randomBytes: RandomBytes, names: readonly string[] = []): Uint8Array {
  return Buffer.concat([
    randomBytes(KEY_BYTES),
    Buffer.from(names.length === 0 ? "" : JSON.stringify(names)),
  ]);
}

export interface StoredKeys {
  /** Id of the key used to seal new values. */
  readonly current: number;
  /**
   * Wrapped keys in base64, by id. The lookup key has id 0, and every other id is the table revision that added the key
   * (E7).
   */
  readonly wrapped: Readonly<Record<string, string>>;
}

/** A map that may evict entries, such as the row cache. */
export interface Notes {
  noteOf(key: Uint8Array): Uint8Array | undefined;
  setNote(key: Uint8Array, note: Uint8Array): void;
}

export interface KeyringOwner {
  readonly table: { readonly name: string; readonly uuid: string; readonly revision: number };
  readonly secrets: ClusterSecrets | undefined;
  readonly notes?: Notes | undefined;
  /**
   * Returns the table's latest keyring. Used when a request reads a value sealed with a key that was added after the
   * request started.
   */
  readonly latest?: () => TableKeyring | undefined;
}

/**
 * Methods that need a key throw CoveyError: ServiceUnavailable if this node does not have the key yet, or
 * InternalServerError if the data was altered (E8).
 */
export class TableKeyring {
  readonly #stored: StoredKeys;
  readonly #owner: KeyringOwner;
  readonly #valueKeys = new Map<number, ValueKey>();
  readonly #dictionaries = new Map<number, NameDictionary>();
  #lookup: LookupKey | undefined;

  constructor(stored: StoredKeys, owner: KeyringOwner) {
    this.#stored = stored;
    this.#owner = owner;
  }

  static create(owner: KeyringOwner, newKey: () => Uint8Array): TableKeyring {
    const current = owner.table.revision;
    return new TableKeyring({ current, wrapped: {} }, owner)
      .withKey(LOOKUP_ID, newKey())
      .withKey(current, newKey());
  }

  get currentId(): number {
    return this.#stored.current;
  }

  /** Whether a new key would be wrapped with the same secret as the current one. If not, other nodes may lack that secret. */
  get usesFirstSecret(): boolean {
    const wrapped = Buffer.from(this.#stored.wrapped[this.#stored.current]!, "base64");
    return sealerOf(wrapped) === this.#owner.secrets?.first.fingerprint;
  }

  /** Ids of the value keys, oldest first. */
  get ids(): number[] {
    return this.#allIds().filter((id) => id !== LOOKUP_ID);
  }

  /**
   * Cache for decrypted rows. It is only accessed through a keyring, so the rows become unreachable once the keyring is
   * deleted.
   */
  get notes(): Notes | undefined {
    return this.#owner.notes;
  }

  get lookup(): LookupKey {
    return (this.#lookup ??= new LookupKey(this.#unwrap(LOOKUP_ID)));
  }

  /** Encrypts `plain` with the current key. See `ValueKey.seal` for the parameters. */
  seal(plain: Uint8Array, place: Uint8Array, room = 0): Buffer {
    return this.#valueKey(this.#stored.current).seal(plain, place, room);
  }

  open(sealed: Uint8Array, place: Uint8Array): Buffer {
    const id = keyIdOf(sealed);
    const plain = id === undefined ? undefined : this.#valueKey(id).open(sealed, place);
    if (plain === undefined) throw this.#unreadable();
    return plain;
  }

  /** Returns the dictionary for rows that are sealed with this key, or undefined if they are JSON. */
  dictionaryOf(id: number): NameDictionary | undefined {
    let dictionary = this.#dictionaries.get(id);
    if (dictionary === undefined) {
      if (this.#stored.wrapped[id] === undefined) return this.#laterKeyring(id).dictionaryOf(id);
      const previous = this.ids.findLast((one) => one < id);
      const earlier = (previous === undefined ? undefined : this.dictionaryOf(previous)) ?? NO_NAMES;
      const added = this.namesOf(id);
      dictionary = added.length === 0 ? earlier : new NameDictionary([...earlier.names, ...added]);
      this.#dictionaries.set(id, dictionary);
    }
    return dictionary === NO_NAMES ? undefined : dictionary;
  }

  /** Returns the names that one of this keyring's keys adds to the dictionary. */
  namesOf(id: number): readonly string[] {
    const json = this.#unwrap(id).toString("utf8", KEY_BYTES);
    return json === "" ? [] : (JSON.parse(json) as string[]);
  }

  /** The inverse of `lookup.seal`. */
  openLookup(sealed: Uint8Array): Buffer {
    const plain = this.lookup.open(sealed);
    if (plain === undefined) throw this.#unreadable();
    return plain;
  }

  /** Returns a copy that includes `key`, wrapped with the first secret. Does not make it the current key. */
  withKey(id: number, key: Uint8Array): TableKeyring {
    const { secrets } = this.#owner;
    if (secrets === undefined) throw this.#unavailable("it has no cluster secret");
    const wrapped = {
      ...this.#stored.wrapped,
      [id]: secrets.seal("wrap", key, this.#nameOf(id)).toString("base64"),
    };
    return new TableKeyring({ ...this.#stored, wrapped }, this.#owner);
  }

  withCurrent(current: number): TableKeyring {
    return new TableKeyring({ ...this.#stored, current }, this.#owner);
  }

  /** Returns a copy with all keys rewrapped with the first secret. */
  rewrapped(): TableKeyring {
    return this.#allIds().reduce<TableKeyring>((keyring, id) => keyring.withKey(id, this.#unwrap(id)), this);
  }

  wrappedKeys(): Buffer[] {
    return Object.values(this.#stored.wrapped).map((text) => Buffer.from(text, "base64"));
  }

  toJSON(): StoredKeys {
    return this.#stored;
  }

  #allIds(): number[] {
    return Object.keys(this.#stored.wrapped).map(Number);
  }

  #valueKey(id: number): ValueKey {
    let key = this.#valueKeys.get(id);
    if (key !== undefined) return key;
    if (this.#stored.wrapped[id] === undefined) return this.#laterKeyring(id).#valueKey(id);
    // `#unwrap` throws if there are no secrets.
    key = new ValueKey(id, this.#unwrap(id).subarray(0, KEY_BYTES), this.#owner.secrets!.randomBytes);
    this.#valueKeys.set(id, key);
    return key;
  }

  #laterKeyring(id: number): TableKeyring {
    const latest = this.#owner.latest?.();
    if (latest !== undefined && latest !== this) return latest;
    const mayCome = id > this.#owner.table.revision && id < IDS_END;
    throw mayCome ? this.#unavailable(`it has not learned of key ${id} yet`) : this.#unreadable();
  }

  #unwrap(id: number): Buffer {
    const wrapped = Buffer.from(this.#stored.wrapped[id]!, "base64");
    const key = this.#owner.secrets?.open("wrap", wrapped, this.#nameOf(id));
    if (key === undefined) throw this.#unavailable(`it needs the cluster secret ${sealerOf(wrapped)}`);
    return key;
  }

  #nameOf(id: number): string {
    return `table/${this.#owner.table.uuid}/${id}`;
  }

  #unavailable(why: string): CoveyError {
    return new CoveyError(
      "ServiceUnavailable",
      `this node cannot use the keys of table ${this.#owner.table.name}: ${why}`,
    );
  }

  #unreadable(): CoveyError {
    return new CoveyError(
      "InternalServerError",
      `a row of table ${this.#owner.table.name} cannot be decrypted: it was altered on disk`,
    );
  }
}
