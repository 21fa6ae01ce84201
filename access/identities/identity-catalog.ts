/**
 * The entities as records of the system group, one for each.
 *
 * Every change also rewrites one guard record, so it commits only if no other change came between its reads and its write (U6).
 * That keeps names unique, quotas exact and references intact, whichever nodes the changes go through.
 */
import { DEFAULT_ARN_SCOPE, type ArnScope } from "../../core/ids.js";
import { CoveyError, throttled } from "../../core/errors.js";
import type { SystemChange, SystemGroup } from "../../replication/system-group/system-group.js";
import { Account } from "./account.js";
import { decodeEntity, encodeEntity } from "./entity-record.js";
import type { Entity } from "./entity.js";

const ENTITY_PREFIX = "identity/";
const GUARD_KEY = "identity-guard";
/** A change that loses this often in a row to those of other nodes is given up. */
const ATTEMPTS_MAX = 32;
const WAITING_MAX = 256;
/** A record is one log entry, and every node keeps all records in memory. IAM's quotas bound neither: they ignore white space. */
const ENTITY_BYTES_MAX = 256 * 1024;
const TOTAL_BYTES_MAX = 32 * 1024 * 1024;

/** At most one is set. */
export interface Change {
  readonly put?: Entity | undefined;
  readonly remove?: Entity | undefined;
}

export class IdentityCatalog {
  readonly #group: SystemGroup;
  readonly #scope: ArnScope;
  readonly #entries = new Map<string, { readonly entity: Entity; readonly bytes: number }>();
  #account: Account | undefined;
  #totalBytes = 0;
  /** This node's changes take turns, so that they do not refuse each other. */
  #lastTurn: Promise<unknown> = Promise.resolve();
  #waiting = 0;
  /** How often the group has failed to answer a change. */
  #failures = 0;

  /** Follows `group` for as long as the group lives. */
  constructor(group: SystemGroup, scope: ArnScope = DEFAULT_ARN_SCOPE) {
    this.#scope = scope;
    this.#group = group;
    for (const { key } of group.list(ENTITY_PREFIX)) this.#load(key);
    group.onChange((keys) => {
      for (const key of keys) if (key.startsWith(ENTITY_PREFIX)) this.#load(key);
    });
  }

  /** This node's copy: the same object until an entity changes. */
  get account(): Account {
    return (this.#account ??= new Account(
      Array.from(this.#entries.values(), ({ entity }) => entity),
      this.#scope,
    ));
  }

  /** Resolves to an account with everything that was committed before the call. Throws CoveyError. */
  async read(): Promise<Account> {
    await this.#group.refresh();
    return this.account;
  }

  /** Commits what `decide` returns, and resolves to it. `decide` may be called again, and may throw. Throws CoveyError. */
  async change<T extends Change>(decide: (account: Account) => T): Promise<T> {
    await this.#group.refresh();
    if (this.#waiting >= WAITING_MAX) throw throttled("identity changes");
    this.#waiting++;
    const failures = this.#failures;
    const commit = (): Promise<T> => {
      if (this.#failures === failures) return this.#commit(decide);
      // Each would wait for its own timeout, and the last could take effect long after its caller gave up.
      throw new CoveyError("ServiceUnavailable", "the system group did not reply to an earlier change");
    };
    const turn = this.#lastTurn.then(commit).finally(() => this.#waiting--);
    this.#lastTurn = Promise.allSettled([turn]);
    return await turn;
  }

  async #commit<T extends Change>(decide: (account: Account) => T): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const decision = decide(this.account);
      const change = this.#recordChange(decision);
      if (change === undefined) return decision;
      // A guard newer than this copy stands for changes that `decide` has not seen: expecting less refuses the attempt.
      const expectedVersion = Math.min(this.#versionOf(GUARD_KEY), this.#group.version);
      const guard = { key: GUARD_KEY, expectedVersion, value: new Uint8Array() };
      try {
        if ((await this.#group.compareAndSet([change, guard])) !== undefined) return decision;
        await this.#group.refresh();
      } catch (error) {
        this.#failures++;
        throw error;
      }
    }
    throw new CoveyError("ThrottlingException", "too many concurrent identity changes");
  }

  #recordChange({ put, remove }: Change): SystemChange | undefined {
    const entity = put ?? remove;
    if (entity === undefined) return undefined;
    const key = ENTITY_PREFIX + entity.id;
    const value = put && encodeEntity(put);
    const bytes = value?.length ?? 0;
    if (bytes > ENTITY_BYTES_MAX) throw tooLarge(`${entity.name} with its policies`, ENTITY_BYTES_MAX);
    if (this.#totalBytes - this.#bytesOf(key) + bytes > TOTAL_BYTES_MAX)
      throw tooLarge("All identities and policies together", TOTAL_BYTES_MAX);
    return { key, expectedVersion: this.#versionOf(key), value };
  }

  #versionOf(key: string): number {
    return this.#group.get(key)?.version ?? 0;
  }

  #bytesOf(key: string): number {
    return this.#entries.get(key)?.bytes ?? 0;
  }

  #load(key: string): void {
    const value = this.#group.get(key)?.value;
    this.#account = undefined;
    this.#totalBytes += (value?.length ?? 0) - this.#bytesOf(key);
    if (value === undefined) this.#entries.delete(key);
    else this.#entries.set(key, { entity: decodeEntity({ key, value }), bytes: value.length });
  }
}

function tooLarge(what: string, bytesMax: number): CoveyError {
  return new CoveyError(
    "LimitExceededException",
    `${what} cannot exceed ${bytesMax} bytes, including white space.`,
  );
}
