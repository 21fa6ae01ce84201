/** Builds the database's parts on top of the cluster's partitions, and connects them. */
import { Account } from "../access/identities/account.js";
import { Regions } from "./global/regions.js";
import type { Epoch, NodeId } from "../core/ids.js";
import { SeededRandom } from "../core/random.js";
import type { SubscriptionStatus } from "../core/subscriptions/subscription.js";
import { CLUSTER_VERSIONS } from "../core/version.js";
import { createBackupServices, type BackupServices } from "./backup/backup-services.js";
import { BackupStatus } from "./backup/backup-status.js";
import { Capacity } from "./capacity/capacity.js";
import { GrantExchange } from "./capacity/grant-exchange.js";
import { ClusterRestore } from "./cluster-restore/cluster-restore.js";
import { Coordinator } from "./coordinator.js";
import type { DatabaseDependencies } from "./database-dependencies.js";
import { DEFAULT_CONFIG } from "./database-config.js";
import type { Database } from "./database.js";
import { Inspector } from "./inspector.js";
import { Jobs } from "./jobs/jobs.js";
import { PIPELINE_OPERATIONS } from "./operations/index.js";
import type { Services } from "./operations/operation.js";
import { reauthorize } from "./operations/reauthorize.js";
import { FailuresTable } from "./operations/subscriptions/failures-table.js";
import { sweepProgress } from "./operations/subscriptions/progress-table.js";
import { HandledSeconds } from "./operations/subscriptions/handled-seconds.js";
import { statuses } from "./operations/subscriptions/status.js";
import { matchSettings } from "./operations/tables/match-settings.js";
import { DEFAULT_STEP_DELAY_MS, ReferenceTime } from "./reference-time.js";
import { LocalReads } from "./replica/local-reads.js";
import { StreamHeads } from "./subscriptions/stream-heads.js";
import { SynchronousIndexes, type IndexWaitCounters } from "./synchronous-indexes.js";
import { lossEpochsOf } from "./tables/accepted-loss.js";
import { ClientTables } from "./tables/client-tables.js";
import { NO_METER } from "./tables/table-meter.js";
import { TableStatistics } from "./tables/table-statistics.js";
import { TrafficSampler } from "./traffic/traffic-sampler.js";
import { Transactions } from "./transactions/transactions.js";

export interface DatabaseWithJobs extends Database {
  readonly time: ReferenceTime;
  readonly jobs: Jobs;
  readonly backup: BackupServices;
  readonly backupStatus: BackupStatus;
  readonly inspector: Inspector;
  readonly clusterRestore: ClusterRestore;
  readonly regions: Regions;
  readonly indexWaits: Readonly<IndexWaitCounters>;
  readonly capacity: Pick<Capacity, "limitsOf">;
  readonly grants: Pick<GrantExchange, "receive">;
  readonly subscriptions: { statuses(tableName?: string): Promise<SubscriptionStatus[]> };
  readonly streamHeads: StreamHeads;
}

export function createDatabase(dependencies: DatabaseDependencies): DatabaseWithJobs {
  const { partitions, local, tables, clock, newUuid, background, logger } = dependencies;
  const { nodeId: self } = dependencies.coordinator;
  const config = { ...DEFAULT_CONFIG, ...dependencies.config };
  const {
    clusterVersion = () => CLUSTER_VERSIONS.max,
    isFirstReplica = () => true,
    isLinked = () => true,
    principalOf = () => undefined,
    keys = { secrets: undefined, membersBehind: async () => [] },
    meter = NO_METER,
    clockStepDelayMs: stepDelayMs = DEFAULT_STEP_DELAY_MS,
    indexes = "asynchronous",
    capacityPeers = { transport: { send() {} }, keeperOf: () => self, nodeCount: () => 1 },
  } = dependencies;
  const isReachable = (nodeId: NodeId): boolean => nodeId === self || isLinked(nodeId);
  const account = dependencies.account ?? ((): Account => new Account([], services.config));
  const { group, changeRows, secrets, clusterId } = dependencies.backup;
  const lastRecovery = (): Epoch => (dependencies.lastRecovery?.() ?? 0) + lossEpochsOf(group);
  const time = new ReferenceTime({
    group,
    clock,
    clusterMs: changeRows.clusterMs,
    stepDelayMs,
  });
  const handledSeconds = new HandledSeconds();
  const backup = createBackupServices(dependencies.backup, {
    ...dependencies,
    time,
    lastRecovery,
    account,
    handled: (before) => handledSeconds.read(before, services),
  });
  const backupStatus = new BackupStatus(backup, tables);
  const regions = new Regions({
    ...dependencies.regions,
    group,
    secrets,
    clusterId,
    tables,
    partitions,
    clock,
    logger,
    lastRecovery,
    region: config.region,
    accountId: config.accountId,
    account,
    clusterMs: changeRows.clusterMs,
  });
  const jobs = new Jobs({
    ...dependencies,
    ...keys,
    clusterVersion,
    indexes,
    regions,
    reauthorize: (request, fileArn) => reauthorize(request, fileArn, principalOf, services),
    subscriptionStatuses: (tableName) => statuses(tableName, services),
    matchSettings: (table) => matchSettings(table, services),
    config,
    putFailures: (id, failures) =>
      new FailuresTable({ id, kind: "trigger", name: "" }, {}, services).put(failures),
    sweepProgress: () => sweepProgress(services),
    time,
    backup,
    lastRecovery,
    isFirstReplica,
    isReachable,
  });
  const sweeps = jobs.runnerOf(jobs.tableSweeper);
  const transactions = new Transactions({
    partitions,
    newUuid,
    coordinator: dependencies.coordinator,
    clusterVersion,
  });
  // The sampler has its own generator, so that sampling changes no other random choice of a simulation.
  const traffic = new TrafficSampler(partitions, clock, new SeededRandom(clock.wallMs()));
  const grants = new GrantExchange(self, clock, capacityPeers);
  const capacity = new Capacity(grants, meter, traffic, config);
  const sliceOf: Services["sliceOf"] = ({ slice }) => slice ?? dependencies.scheduler.own;
  const services: Services = {
    partitions,
    tables: new ClientTables(tables),
    clock,
    time,
    newUuid,
    localReads: new LocalReads(partitions, local, tables, sliceOf),
    sliceOf,
    statistics: new TableStatistics(partitions, local, clock),
    sweepTable: (table) => sweeps.runNow(jobs.tableSweeper.taskFor(table)),
    untilClosed: (tableName, deadlineMs) => jobs.tableChanges.untilClosed(tableName, deadlineMs),
    backup,
    lastRecovery,
    transactions,
    synchronousIndexes: new SynchronousIndexes(partitions, clock, indexes),
    vectors: dependencies.vectors,
    regions,
    execute: (...request) => coordinator.execute(...request),
    meter,
    capacity,
    traffic,
    account,
    config,
  };
  const coordinator = new Coordinator({
    services,
    tables,
    tableChanges: jobs.tableChanges,
    background,
    logger,
  });
  const database: Database = {
    operations: new Set(PIPELINE_OPERATIONS.map(({ name }) => name)),
    execute: (name, input, context) => coordinator.execute(name, input, context),
    start: () => jobs.start(),
    async stop() {
      coordinator.stop();
      grants.stop();
      await Promise.all([jobs.stop(), transactions.stop()]);
    },
  };
  return {
    ...database,
    ...{ time, jobs, backup, backupStatus, regions, capacity, grants },
    indexWaits: services.synchronousIndexes.counters,
    subscriptions: { statuses: (tableName) => statuses(tableName, services) },
    streamHeads: new StreamHeads(tables),
    clusterRestore: new ClusterRestore(services, tables, database),
    inspector: new Inspector(services, tables),
  };
}
