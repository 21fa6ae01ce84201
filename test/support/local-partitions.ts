/** The partitions and the system group of a `SingleNode`: in memory, and without replication. */
import { crc32 } from "node:zlib";
import { bytesToMapKey } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { PartitionMap } from "../../core/partition-map.js";
import { POSITION_NONE, type Position } from "../../core/position.js";
import { isOutgoing } from "../../core/record-kind.js";
import { TOKEN_COUNT } from "../../core/token.js";
import { CoveyError } from "../../core/errors.js";
import { Scheduler, type TimeSlice } from "../../core/scheduler.js";
import type { FeedDriver } from "../../database/jobs/feed/feed-driver.js";
import type { LocalPartition, LocalPartitions as Replicas } from "../../replication/local-partitions.js";
import { isLockKey, Locks } from "../../replication/log/locks.js";
import { NEVER_SPLIT, rangeOf, type PartitionRange } from "../../replication/log/range-record.js";
import type {
  CachedView,
  Effect,
  PartitionMachine,
  PartitionView,
  VersionedValue,
} from "../../replication/machine.js";
import type { Partitions, ReadOptions, WriteOptions, PartitionRouter } from "../../replication/partitions.js";
import type { SystemChange, SystemGroup, SystemRecord } from "../../replication/system-group/system-group.js";
import { encodeChanges, recordsIn, SystemMachine } from "../../replication/system-group/system-machine.js";
import type { CachedStore } from "../../storage/cache/cached-store.js";
import { MISS } from "../../storage/cache/row-cache.js";
import { MemoryStore } from "./memory-store.js";
import { checkEntry, checkPayload } from "./payloads.js";
import type { Range, Row, Store } from "../../storage/store.js";

/** The range of the only partition of a cluster. */
export const WHOLE_RANGE = rangeOf({ partition: 0, foundingCount: 1 }, NEVER_SPLIT);

/** An in-memory system group with one member. Like the real one, it applies changes sequentially and asynchronously. */
export class LocalSystemGroup implements SystemGroup {
  version = 0;
  bytes = 0;
  readonly #machine = new SystemMachine();
  readonly #store = new MemoryStore({ partitionCount: 1 });
  readonly #records = new Map<string, SystemRecord>();
  readonly #listeners = new Set<(keys: readonly string[]) => void>();
  #last: Promise<unknown> = Promise.resolve();

  get(key: string): SystemRecord | undefined {
    return this.#records.get(key);
  }

  list(prefix: string): SystemRecord[] {
    return [...this.#records.values()]
      .filter((record) => record.key.startsWith(prefix))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  async compareAndSet(changes: readonly SystemChange[]): Promise<number | undefined> {
    const turn = this.#last.then(() => this.#evaluate(encodeChanges(changes)));
    this.#last = turn;
    return await turn;
  }

  async refresh(): Promise<void> {
    await this.#last;
  }

  untilEverywhere(): Promise<void> {
    return Promise.resolve();
  }

  onChange(listener: (keys: readonly string[]) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async #evaluate(command: Uint8Array): Promise<number | undefined> {
    const write = this.#machine.decodeWrite(command);
    const values = await this.#store.getMany(0, write.keys);
    const evaluation = write.evaluate({
      values,
      position: { recoveryEpoch: 0, index: this.version + 1 },
      range: WHOLE_RANGE,
      agreedMs: () => undefined,
      lockOf: () => undefined,
    });
    if (evaluation.kind !== "write") return undefined;
    await this.#store.write(
      evaluation.effects.map((effect) => ({ family: 0, ...effect })),
      { sync: "none" },
    );
    const changed = recordsIn(evaluation.effects);
    this.version++;
    for (const [key, record] of changed) {
      this.bytes += (record?.value.length ?? 0) - (this.#records.get(key)?.value.length ?? 0);
      if (record === undefined) this.#records.delete(key);
      else this.#records.set(key, record);
    }
    for (const listener of this.#listeners) listener(changed.map(([key]) => key));
    return this.version;
  }
}

/** A partition's rows. Their versions are kept in a separate map. */
class LocalView implements PartitionView {
  readonly range: PartitionRange;
  readonly #locks = new Locks();
  readonly #store: Store;
  readonly #partition: number;
  /** Keyed by `bytesToMapKey` of the row's key. */
  readonly #versions = new Map<string, number>();

  constructor(store: Store, partition: number) {
    this.range = { ...WHOLE_RANGE, partition };
    this.#store = store;
    this.#partition = partition;
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#store.get(this.#partition, key);
  }

  getMany(keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    return this.#store.getMany(this.#partition, keys);
  }

  async getVersions(keys: readonly Uint8Array[]): Promise<(VersionedValue | undefined)[]> {
    const values = await this.getMany(keys);
    return values.map(
      (value, i) => value && { version: this.#versions.get(bytesToMapKey(keys[i]!)) ?? 0, value },
    );
  }

  scan(range: Range): Promise<Row[]> {
    return this.#store.scan(this.#partition, range);
  }

  lockOf(itemKey: Uint8Array): Uint8Array | undefined {
    return this.#locks.of(itemKey);
  }

  locks(): readonly Uint8Array[] {
    return this.#locks.values();
  }

  async apply(effects: readonly Effect[], version: number): Promise<void> {
    const mutations = effects.map((effect) => ({ family: this.#partition, ...effect }));
    await this.#store.write(mutations, { sync: "none" });
    for (const { key, value } of effects) {
      this.#versions.set(bytesToMapKey(key), version);
      if (isLockKey(key)) this.#locks.changed(key, value);
    }
  }
}

/**
 * Returns a map whose ranges are unequal, and numbered against the order of their tokens. The database's tests run on it, so
 * that they fail for code that computes with partition numbers. The numbers are `step` apart.
 */
export function unevenMap(count: number, step = 1): PartitionMap {
  const firstTokenOf = (i: number): number => Math.floor((i / count) ** 1.2 * TOKEN_COUNT);
  return new PartitionMap(
    Array.from({ length: count }, (_, i) => ({
      partition: (count - 1 - i) * step,
      firstToken: firstTokenOf(i),
    })),
  );
}

/** Runs the state machine on a store, with one write at a time per partition. Throws for a partition that is not in the map. */
export class LocalPartitions implements Partitions, PartitionRouter, Replicas {
  readonly map: PartitionMap;
  /** These partitions never split. */
  readonly current = this;
  readonly anyDepth = this;
  readonly catchUp = (): Promise<void> => Promise.resolve();
  readonly cutoverAtMs = (): number => Infinity;
  /** Called when new outbox rows of a partition become readable. */
  onOutbox: FeedDriver["notice"] | undefined;
  /** Whether the local replicas report themselves as leaders. */
  isProposing = true;
  /** If set, called before every write and read. It may throw to reject the request. */
  intercept: ((kind: "write" | "read", partition: number) => void) | undefined;
  readonly #store: CachedStore;
  readonly #machine: PartitionMachine;
  readonly #clock: Clock;
  readonly #ownSlice: TimeSlice;
  readonly #last: Promise<unknown>[];
  readonly #results = new Map<string, { hash: number; result: Uint8Array }>();
  readonly #views: readonly LocalView[];
  readonly #replicas: readonly LocalPartition[];
  /** Position of the last visible write, indexed by partition. */
  readonly #positions: Position[];
  #index = 0;

  constructor(
    store: CachedStore,
    machine: PartitionMachine,
    clock: Clock,
    map = PartitionMap.of(store.partitionCount),
  ) {
    this.#store = store;
    this.#machine = machine;
    this.#clock = clock;
    this.#ownSlice = new Scheduler(clock).own;
    this.map = map;
    this.#last = Array.from({ length: store.partitionCount }, () => Promise.resolve());
    this.#positions = this.#last.map(() => POSITION_NONE);
    this.#views = this.#last.map((_, partition) => new LocalView(store, partition));
    this.#replicas = this.#last.map((_, partition) => this.#replicaOf(partition));
  }

  localPartitions(): readonly LocalPartition[] {
    return this.#replicas.filter(({ partition }) => this.map.has(partition));
  }

  localPartition(partition: number): LocalPartition | undefined {
    return this.#replicas[partition];
  }

  #replicaOf(partition: number): LocalPartition {
    const isProposing = (): boolean => this.isProposing;
    const position = (): Position => this.#positions[partition]!;
    return {
      partition,
      view: this.#views[partition]!,
      repairCount: 0,
      twin: { isReadyFor: () => false },
      get isProposing() {
        return isProposing();
      },
      get position() {
        return position();
      },
      readFailed: (error) => {
        throw error;
      },
      agreedMs: () => this.#clock.wallMs(),
    };
  }

  async write(partition: number, command: Uint8Array, options: WriteOptions): Promise<Uint8Array> {
    this.map.rangeOf(partition);
    this.intercept?.("write", partition);
    checkPayload("command", command);
    const turn = this.#last[partition]!.then(() => this.#evaluate(partition, command, options.operationId));
    this.#last[partition] = turn.catch(() => undefined);
    return await turn;
  }

  async read(
    partition: number,
    request: Uint8Array,
    { readHere, slice = this.#ownSlice }: ReadOptions,
  ): Promise<Uint8Array> {
    this.map.rangeOf(partition);
    this.intercept?.("read", partition);
    const view = this.#views[partition]!;
    const cached = this.#cachedView(partition);
    return checkPayload(
      "result",
      await (readHere?.(view, slice, cached) ?? this.#machine.read(request, view, slice, cached)),
    );
  }

  cachedView(partition: number, { consistency }: ReadOptions): CachedView | undefined {
    return consistency === "strong" || this.intercept !== undefined ? undefined : this.#cachedView(partition);
  }

  #cachedView(partition: number): CachedView {
    const { cache } = this.#store;
    const unlessMissed = <T>(found: T | typeof MISS): T | undefined => (found === MISS ? undefined : found);
    return {
      range: this.#views[partition]!.range,
      getMany: (keys) => unlessMissed(cache.getMany(partition, keys)),
      scan: (range) => unlessMissed(cache.scan(partition, range)),
      lockOf: (itemKey) => this.#views[partition]!.lockOf(itemKey),
      lend: (read) => cache.lend(read),
      readStored: (read) => read(this.#views[partition]!),
      metered: (slice, read) => read(slice),
    };
  }

  /** Changes a row in every partition directly, bypassing the state machine. */
  async rewrite(key: Uint8Array, change: (value: Uint8Array | undefined) => Uint8Array): Promise<void> {
    for (const family of this.map.all) {
      const value = change(await this.#store.get(family, key));
      await this.#store.write([{ family, key, value }], { sync: "none" });
    }
  }

  /** Returns all raw rows of a partition, for tests that inspect storage. */
  async rows(partition: number): Promise<readonly { key: Uint8Array; value: Uint8Array }[]> {
    this.map.rangeOf(partition);
    return await this.#store.scan(partition, {
      gte: Uint8Array.of(0),
      lt: Uint8Array.of(0xff),
      limit: 1_000_000,
    });
  }

  async allRows(): Promise<readonly { key: Uint8Array; value: Uint8Array }[]> {
    return (await Promise.all(this.map.all.map((partition) => this.rows(partition)))).flat();
  }

  async #evaluate(
    partition: number,
    command: Uint8Array,
    operationId: string | undefined,
  ): Promise<Uint8Array> {
    const id = operationId ? `${partition}/${operationId}` : undefined;
    const before = id === undefined ? undefined : this.#results.get(id);
    const write = this.#machine.decodeWrite(command);
    const hash = write.hash ?? crc32(command);
    if (before !== undefined) {
      if (before.hash === hash) return before.result;
      throw new CoveyError("IdempotentParameterMismatchException", "another payload");
    }
    const values = await this.#store.getMany(partition, write.keys);
    const position = { recoveryEpoch: 0, index: ++this.#index };
    const view = this.#views[partition]!;
    const evaluation = write.evaluate({
      values,
      position,
      range: view.range,
      agreedMs: () => this.#clock.wallMs(),
      lockOf: (itemKey) => view.lockOf(itemKey),
    });
    if (evaluation.kind === "tooEarly") throw new Error("the only node knows every table");
    checkEntry(evaluation);
    if (evaluation.kind === "write") {
      await view.apply(evaluation.effects, position.index);
      this.#positions[partition] = position;
      const added = evaluation.effects.flatMap(({ key, value }) =>
        isOutgoing(key) && value !== undefined ? [{ key, value }] : [],
      );
      if (added.length > 0) this.onOutbox?.(partition, added);
      if (id !== undefined) this.#results.set(id, { hash, result: evaluation.result });
    }
    return evaluation.result;
  }
}
