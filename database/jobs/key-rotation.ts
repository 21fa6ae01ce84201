/**
 * Operator commands for table encryption keys: rotate a key, reseal rows (E5), and rewrap keys with a new secret (K2).
 */
import { randomTableKey, type TableKeyring } from "../../access/sealing/table-keyring.js";
import { sealerOf, type ClusterSecrets, type WrappedKeys } from "../../access/secret/cluster-secrets.js";
import { compareBytes } from "../../core/bytes.js";
import { CoveyError, validationError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { RecordKind } from "../../core/record-kind.js";
import { REPEATABLE, followSplits, type Partitions } from "../../replication/partitions.js";
import { decodeResealResult } from "../commands/reseal-command.js";
import { encodeCommand } from "../commands/write-command.js";
import { rangeOfKind } from "../records/record-key.js";
import { readKeys } from "../tables/read-keys.js";
import { needsItems, type TableDefinition } from "../tables/table-definition.js";
import type { Attempt, JobContext } from "./runner/job.js";
import type { TaskRunner } from "./runner/task-runner.js";

/** Maximum keys per table. There is a limit because every key is stored in the table's record. */
const KEYS_MAX = 256;
const SPREAD_POLL_MS = 100;
const SPREAD_MS_MAX = 10_000;
/** Kept small, because a page's rows are read together and each can be up to 400 KB. */
const KEYS_PER_PAGE = 32;
/** The kinds of rows to reseal, in storage key order. */
const RESEALED_KINDS = [RecordKind.item, RecordKind.localIndex, RecordKind.globalIndex];

export interface KeyRotationOptions extends Pick<JobContext, "tables" | "partitions" | "clock"> {
  readonly secrets: ClusterSecrets | undefined;
  /**
   * Returns the names of the members, reachable or not, that have not confirmed having this version of the system
   * group.
   */
  readonly membersBehind: (version: number) => Promise<readonly string[]>;
}

export interface KeyState {
  /** Id of the key that seals new rows. */
  readonly keyId: number;
  /** Number of keys in the table's keyring besides the current one. */
  readonly otherKeys: number;
}

export interface ResealCursor {
  readonly partition: PartitionId;
  /** Key of the last row processed. */
  readonly after?: Uint8Array | undefined;
}

export interface ResealStep extends KeyState {
  readonly resealed: number;
  readonly unreadable: number;
  /** Where to resume, or undefined once the whole table is done. */
  readonly next: ResealCursor | undefined;
}

/** Manages the tables' encryption keys. All methods are safe to retry and can throw CoveyError. */
export class KeyRotation implements WrappedKeys {
  readonly #options: KeyRotationOptions;
  readonly #runner: TaskRunner;

  constructor(options: KeyRotationOptions, runner: TaskRunner) {
    this.#options = options;
    this.#runner = runner;
  }

  /** Returns the wrapped keys of all tables that still need them. */
  wrappedKeys(): Uint8Array[] {
    const tables = this.#options.tables.all().filter(needsItems);
    return tables.flatMap(({ keyring }) => keyring?.wrappedKeys() ?? []);
  }

  async rewrap(): Promise<number> {
    return await this.#runner.run("rewrap keys", () => this.#rewrap());
  }

  /**
   * Adds a key and starts using it once every member has it, so that an unsafe recovery cannot lose the key but keep
   * rows sealed with it (E7).
   */
  async rotate(name: string): Promise<KeyState> {
    return await this.#runner.run(`rotate key of table ${name}`, (attempt) => this.#rotate(name, attempt));
  }

  /**
   * Reseals items and index rows for about `durationMs`, processing at least one page. Resumes at `from`, or starts at
   * the beginning of the table if it is undefined.
   */
  async reseal(name: string, from: ResealCursor | undefined, durationMs: number): Promise<ResealStep> {
    return await this.#runner.run(`reseal table ${name}`, (attempt) =>
      this.#reseal(name, from, durationMs, attempt),
    );
  }

  /**
   * Extends the table's dictionary by rotating its key (E11). `choose` returns the names to add to the latest keyring. Resolves to
   * false, without a change, while a member is down or behind. Adds nothing while the cluster secret is being rotated.
   */
  async addNames(
    table: TableDefinition,
    choose: (keyring: TableKeyring) => readonly string[],
    attempt: Attempt,
  ): Promise<boolean> {
    const { tables, membersBehind } = this.#options;
    if ((await membersBehind(tables.described(table.name).version)).length > 0) return false;
    await tables.changeKeys(table, (keyring, revision) => {
      const names = keyring.usesFirstSecret ? choose(keyring) : [];
      return names.length === 0 ? keyring : this.#withNewKey(keyring, revision, names);
    });
    await this.#useLastKey(table, attempt);
    return true;
  }

  async #rewrap(): Promise<number> {
    const { tables, secrets } = this.#options;
    await tables.refresh();
    let count = 0;
    const staleIn = (keyring: TableKeyring | undefined): number =>
      keyring?.wrappedKeys().filter((key) => sealerOf(key) !== secrets?.first.fingerprint).length ?? 0;
    for (const table of tables.all().filter(({ keyring }) => staleIn(keyring) > 0)) {
      let stale = 0;
      await tables.changeKeys(table, (keyring) => {
        stale = staleIn(keyring);
        return stale === 0 ? keyring : keyring.rewrapped();
      });
      count += stale;
    }
    return count;
  }

  async #rotate(name: string, attempt: Attempt): Promise<KeyState> {
    const { tables } = this.#options;
    await tables.refresh();
    const table = this.#sealedTable(name);
    await tables.changeKeys(table, (keyring, revision) => {
      // Resume an operator's unfinished rotation. A key that came with names may be from before a leak, so it does not count.
      const last = keyring.ids.at(-1)!;
      const isUnfinished = last > keyring.currentId && keyring.namesOf(last).length === 0;
      return isUnfinished ? keyring : this.#withNewKey(keyring, revision, []);
    });
    await this.#useLastKey(table, attempt);
    return stateOf(this.#sealedTable(name).keyring);
  }

  #withNewKey(keyring: TableKeyring, revision: number, names: readonly string[]): TableKeyring {
    const { secrets } = this.#options;
    if (keyring.ids.length >= KEYS_MAX)
      throw new CoveyError("LimitExceededException", `a table can have at most ${KEYS_MAX} keys`);
    if (secrets === undefined) throw new CoveyError("ServiceUnavailable", "this node has no cluster secret");
    return keyring.withKey(revision, randomTableKey(secrets.randomBytes, names));
  }

  async #useLastKey(table: TableDefinition, attempt: Attempt): Promise<void> {
    const { tables } = this.#options;
    const entry = tables.described(table.name);
    if (entry.table.id !== table.id) return;
    const id = entry.table.keyring!.ids.at(-1)!;
    await this.#untilEverywhere(entry.version, attempt);
    await tables.changeKeys(table, (keyring) => {
      if (!keyring.ids.includes(id))
        throw new CoveyError(
          "ServiceUnavailable",
          "an unsafe recovery has undone the rotation: rotate the key again",
        );
      return keyring.currentId < id ? keyring.withCurrent(id) : keyring;
    });
  }

  async #reseal(
    name: string,
    from: ResealCursor | undefined,
    durationMs: number,
    attempt: Attempt,
  ): Promise<ResealStep> {
    const { tables, partitions, clock } = this.#options;
    await tables.refresh();
    const { id: tableId, keyring } = this.#sealedTable(name);
    const step = { ...stateOf(keyring), resealed: 0, unreadable: 0 };
    const endMs = clock.monotonicMs() + durationMs;
    await partitions.catchUp();
    const { map } = partitions.current;
    // The cursor comes from the caller, and may be past the last partition.
    if (from !== undefined && !map.has(from.partition)) return { ...step, next: undefined };
    // After a split, the parent goes on from its cursor, and its child comes next and starts at the beginning.
    const page = async (now: Partitions, cursor: ResealCursor): Promise<ResealCursor | undefined> => {
      const { partition } = cursor;
      const keys = await this.#nextKeys(now, tableId, cursor);
      if (keys.length === 0) {
        const following = now.map.after(partition);
        return following === undefined ? undefined : { partition: following };
      }
      const command = encodeCommand({ kind: "reseal", tableId, keyId: step.keyId, keys });
      const result = decodeResealResult(await attempt.step(() => now.write(partition, command, REPEATABLE)));
      step.resealed += result.resealed;
      step.unreadable += result.unreadable;
      return { partition, after: keys[result.count - 1] };
    };
    let next: ResealCursor | undefined = from ?? { partition: map.of(0) };
    do next = await followSplits(partitions, (now) => page(now, next!));
    while (next !== undefined && clock.monotonicMs() < endMs);
    return { ...step, next };
  }

  /**
   * Returns the next page of keys after the cursor. Only this table's keys are returned, even if the cursor points
   * outside the table.
   */
  async #nextKeys(
    partitions: Partitions,
    tableId: number,
    { partition, after }: ResealCursor,
  ): Promise<readonly Uint8Array[]> {
    const isPast = (key: Uint8Array): boolean => after !== undefined && compareBytes(after, key) >= 0;
    for (const kind of RESEALED_KINDS) {
      const { gte, lt } = rangeOfKind(kind, tableId);
      if (isPast(lt)) continue;
      const range = { gte, lt, after: isPast(gte) ? after : undefined };
      const keys = await readKeys(partitions, partition, range, KEYS_PER_PAGE);
      if (keys.length > 0) return keys;
    }
    return [];
  }

  async #untilEverywhere(version: number, { pause }: Attempt): Promise<void> {
    const { clock, membersBehind } = this.#options;
    const deadlineMs = clock.monotonicMs() + SPREAD_MS_MAX;
    for (;;) {
      const behind = await membersBehind(version);
      if (behind.length === 0) return;
      if (clock.monotonicMs() >= deadlineMs)
        throw new CoveyError(
          "ServiceUnavailable",
          `the new key has not reached ${behind.join(", ")}, so it is not used yet: try again when every member is up`,
        );
      await pause(SPREAD_POLL_MS);
    }
  }

  #sealedTable(name: string): TableDefinition & { readonly keyring: TableKeyring } {
    const table = this.#options.tables.usable(name);
    if (table.keyring === undefined)
      throw validationError(`table ${name} is not encrypted: copy its items to a new table`);
    return { ...table, keyring: table.keyring };
  }
}

function stateOf({ currentId, ids }: TableKeyring): KeyState {
  return { keyId: currentId, otherKeys: ids.length - 1 };
}
