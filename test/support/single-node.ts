/**
 * A single-node database without replication, used by the database tests and the differential test. It runs the real
 * operations and state machine over an in-memory store, with one queue per partition.
 */
import { randomUUID } from "node:crypto";
import { Background } from "../../core/background.js";
import { Account } from "../../access/identities/account.js";
import { DEFAULT_ARN_SCOPE } from "../../core/ids.js";
import { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets } from "../../access/secret/cluster-secrets.js";
import type { PartitionMap } from "../../core/partition-map.js";
import { decodePosition } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import type { FedChange } from "../../database/commands/feed-command.js";
import { encodeCommand } from "../../database/commands/write-command.js";
import type { RegionDependencies } from "../../database/global/regions.js";
import {
  positionBytesOfOutboxKey,
  rowKeyOfOutboxKey,
  tokenOfGlobalIndexKey,
} from "../../database/records/derived-key.js";
import { CoveyError } from "../../core/errors.js";
import { SeededRandom } from "../../core/random.js";
import { Scheduler } from "../../core/scheduler.js";
import { CLUSTER_VERSIONS } from "../../core/version.js";
import { ChangeRows } from "../../database/replica/change-rows.js";
import { derivedListOf } from "../../database/replica/derived-list.js";
import { CACHED_KEYS } from "../../database/records/cached-keys.js";
import { statisticsKey } from "../../database/records/record-key.js";
import { withDerivedList } from "../../database/records/table-statistics-record.js";
import { createDatabase, type DatabaseWithJobs } from "../../database/create-database.js";
import type { DatabaseDependencies } from "../../database/database-dependencies.js";
import type { BackupDependencies } from "../../database/backup/backup-services.js";
import type { RequestContext } from "../../database/database.js";
import type { FeedDriver } from "../../database/jobs/feed/feed-driver.js";
import type { JobContext } from "../../database/jobs/runner/job.js";
import type { JobRunner } from "../../database/jobs/runner/job-runner.js";
import type { FullNodeOf } from "../../database/replica/disk-bound.js";
import { createMachine } from "../../database/machine.js";
import type { DatabaseConfig } from "../../database/database-config.js";
import { mayBeCached } from "../../database/tables/cache-tag.js";
import type { IndexMode } from "../../database/tables/indexes-tag.js";
import { TableCatalog } from "../../database/tables/table-catalog.js";
import type { TableMeter } from "../../database/tables/table-meter.js";
import { CachedStore } from "../../storage/cache/cached-store.js";
import type { RowCache } from "../../storage/cache/row-cache.js";
import type { Store } from "../../storage/store.js";
import { ROOMY_CACHE_BYTES } from "./cache-budgets.js";
import { LocalPartitions, LocalSystemGroup, unevenMap } from "./local-partitions.js";
import { ManualClock } from "./manual-clock.js";
import { MemoryStore } from "./memory-store.js";
import { seededKeys } from "./seeded-keys.js";
import { backupDependencies, NO_REGIONS } from "./backup-dependencies.js";
import { MemoryObjectStore } from "./memory-objects.js";
import type { VectorCache } from "../../database/vectors/vector-cache.js";
import { vectorCacheOf } from "./vector-cache.js";

/** An untyped response, so that tests can inspect it without declaring its shape. */
// oxlint-disable-next-line typescript/no-explicit-any
type Json = any;

/** A single node that exposes its internals to tests. */
export class SingleNode {
  /** The users and roles that resource policies can name. */
  account = new Account([], DEFAULT_ARN_SCOPE);
  /** Finds out who started a job. */
  principalOf: NonNullable<DatabaseDependencies["principalOf"]> = () => undefined;
  backlogBytesMax = Infinity;
  fullNodeOf: FullNodeOf = () => undefined;
  /** The epoch of the last unsafe recovery. */
  lastRecovery = 0;
  /** How far cluster time is behind the time that the partitions agree on. */
  clusterTimeBehindMs = 0;
  clusterVersion = CLUSTER_VERSIONS.max;
  readonly clock = new ManualClock();
  readonly group = new LocalSystemGroup();
  readonly secrets = new ClusterSecrets([new ClusterSecret()]);
  readonly objects = new MemoryObjectStore();
  readonly store: CachedStore;
  readonly cache: RowCache;
  readonly vectors: VectorCache;
  readonly tables: TableCatalog;
  readonly partitions: LocalPartitions;
  readonly database: DatabaseWithJobs;
  readonly feeding: FeedDriver;
  /** Runs only the index feed, for tests that need indexes to update automatically without starting the other jobs. */
  readonly feedRunner: JobRunner;
  /** The context for tests that construct their own jobs. */
  readonly jobContext: JobContext;
  /** Log lines from jobs, each with its fields and `message`. */
  readonly logged: object[] = [];
  /** The names of other nodes that lack the latest catalog. */
  membersBehind: readonly string[] = [];

  constructor(
    options: {
      readonly partitionCount?: number;
      /** Defaults to an `unevenMap` of `partitionCount`. */
      readonly map?: PartitionMap;
      /** Defaults to a store in memory. */
      readonly store?: Store;
      readonly config?: Partial<DatabaseConfig>;
      readonly meter?: TableMeter;
      readonly indexes?: IndexMode;
      /** Defaults to 0, so that indexes follow their tables while the clock stands still. */
      readonly commandPauseMs?: number;
      readonly clusterVersion?: () => number;
      readonly cacheBytes?: number;
      readonly vectorMemoryBytes?: number;
      readonly newUuid?: () => string;
      readonly lastRecovery?: () => number;
      /** By default, the node has the store `objects` to itself. */
      readonly backup?: Partial<BackupDependencies>;
      readonly regions?: Partial<RegionDependencies>;
      /** Defaults to true. */
      readonly encryptAtRest?: boolean;
    } = {},
  ) {
    const newKey = options.encryptAtRest === false ? undefined : seededKeys(new SeededRandom(1));
    const { map = unevenMap(options.partitionCount ?? 8) } = options;
    const { store: uncached = new MemoryStore({ partitionCount: Math.max(...map.all) + 1 }) } = options;
    const store = new CachedStore(uncached, {
      budgetBytes: options.cacheBytes ?? ROOMY_CACHE_BYTES,
      layout: CACHED_KEYS,
    });
    this.store = store;
    this.cache = store.cache;
    this.tables = new TableCatalog(this.group, undefined, {
      secrets: this.secrets,
      notes: this.cache,
      newKey,
    });
    this.cache.admits = (key) => mayBeCached(this.tables, key);
    const changeRows = new ChangeRows(() => this.clock.wallMs() - this.clusterTimeBehindMs);
    this.vectors = vectorCacheOf(store, this.tables, this.clock, options.vectorMemoryBytes);
    const machine = createMachine({
      vectors: this.vectors,
      changeRows,
      time: () => this.database.time,
      onItem: (table, itemKey, image) => this.database.jobs.dictionaries.notice(table, itemKey, image),
      clock: this.clock,
      tables: this.tables,
      fullNodeOf: (token, level) => this.fullNodeOf(token, level),
      outboxes: {
        fullness: (itemToken, rowToken) => this.feeding.fullness(itemToken, rowToken),
        delivery: (partition, itemKeys) => this.feeding.delivery(partition, itemKeys),
        drain: (partition) => this.feeding.drain(partition),
      },
      replicaOf: (partition) => this.partitions.localPartition(partition),
    });
    const partitions = new LocalPartitions(store, machine, this.clock, map);
    this.partitions = partitions;
    partitions.onOutbox = (partition, added) => this.database.jobs.notice(partition, added);
    const log = (fields: object, message: string): void => void this.logged.push({ ...fields, message });
    const context = {
      partitions,
      local: partitions,
      tables: this.tables,
      clock: this.clock,
      background: new Background({ clock: this.clock }),
      scheduler: new Scheduler(this.clock),
      random: new SeededRandom(1),
      logger: { info: log, warn: log, error: log },
      isFirstReplica: () => true,
    };
    this.database = createDatabase({
      backup: backupDependencies(this.group, {
        secrets: this.secrets,
        objects: this.objects,
        changeRows,
        disk: {
          approximateBytes: (partition, range) => store.approximateBytes(partition, range),
          backlogBytesMax: () => Promise.resolve(this.backlogBytesMax),
        },
        ...options.backup,
      }),
      ...context,
      regions: { ...NO_REGIONS, ...options.regions },
      vectors: this.vectors,
      local: partitions,
      lastRecovery: () => this.lastRecovery,
      clusterVersion: () => this.clusterVersion,
      newUuid: options.newUuid ?? randomUUID,
      coordinator: { nodeId: "single", startId: "7fffffff", bootCount: 1 },
      account: () => this.account,
      principalOf: (source) => this.principalOf(source),
      keys: { secrets: this.secrets, membersBehind: async () => this.membersBehind },
      commandPauseMs: options.commandPauseMs ?? 0,
      ...(options.clusterVersion && { clusterVersion: options.clusterVersion }),
      ...(options.config && { config: options.config }),
      ...(options.indexes && { indexes: options.indexes }),
      ...(options.lastRecovery && { lastRecovery: options.lastRecovery }),
      ...(options.meter && { meter: options.meter }),
    });
    this.jobContext = { ...context, time: this.database.time };
    this.feeding = this.database.jobs.feed;
    this.feedRunner = this.database.jobs.runnerOf(this.feeding);
  }

  /** Runs an operation and parses its response. The input goes through a JSON round trip, like a real request. */
  async run(operation: string, input: unknown, context: RequestContext = {}): Promise<Json> {
    const response = await this.database.execute(operation, JSON.parse(JSON.stringify(input)), context);
    return JSON.parse(Buffer.from(response).toString("utf8"));
  }

  /** Drains all outboxes, so that the global indexes reflect every write so far. */
  async feed(): Promise<void> {
    const { map } = this.partitions;
    for (const source of map.all) {
      const rows = (await this.partitions.rows(source)).filter(({ key }) => key[0] === RecordKind.outbox);
      const runs = new Map<number, FedChange[]>();
      for (const { key: outboxKey, value } of rows) {
        const key = rowKeyOfOutboxKey(outboxKey);
        const target = map.of(tokenOfGlobalIndexKey(key));
        const change = {
          position: decodePosition(positionBytesOfOutboxKey(outboxKey)),
          key,
          value: value.length === 0 ? undefined : value,
        };
        runs.set(target, [...(runs.get(target) ?? []), change]);
      }
      for (const [target, changes] of runs) {
        const upTo = changes.at(-1)!.position;
        await this.partitions.write(
          target,
          encodeCommand({ kind: "feed", runs: [{ source, upTo, changes }] }),
          {},
        );
      }
      if (rows.length === 0) continue;
      await this.partitions.write(
        source,
        encodeCommand({ kind: "sweep", keys: rows.map(({ key }) => key) }),
        {},
      );
    }
  }

  /** Makes all partitions adopt the table's current indexes, stream and TTL setting. */
  async adoptDerivedData(tableName: string): Promise<void> {
    const table = this.tables.usable(tableName);
    await this.partitions.rewrite(statisticsKey(table.id), (record) =>
      withDerivedList(record, derivedListOf(table)),
    );
  }

  /** Runs an operation that is expected to fail, and returns its error. */
  async error(operation: string, input: unknown): Promise<{ code: string; message: string; details: Json }> {
    try {
      await this.run(operation, input);
    } catch (error) {
      if (error instanceof CoveyError) {
        return { code: error.code, message: error.message, details: error.details };
      }
      throw error;
    }
    throw new Error(`${operation} was expected to fail`);
  }
}
