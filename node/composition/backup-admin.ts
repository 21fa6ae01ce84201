/** The parts of backups that involve all members: the status, and checking or changing the object store. */
import { adoptStore } from "../../database/backup/adopt-store.js";
import { skipLastBackup } from "../../database/backup/deleted-table.js";
import { unclosedTable } from "../../database/tables/table-definition.js";
import type { ParsedInput, RouteOutput } from "../admin/api/routes.js";
import type { NodeConfig } from "../config/settings.js";
import type { ClusterMonitor } from "../monitor/cluster-monitor.js";
import type { ClusterServices } from "../runtime/cluster-services.js";
import { storeLocationOf } from "./object-store.js";

const FAILURES_MAX = 100;
const ADOPT_TIMEOUT_MS = 50_000;

/** Resolves to the members that do not see the object store with this id (B18). Leaves out those that are down. */
export async function membersWithoutStore(
  monitor: ClusterMonitor,
  storeId: string,
): Promise<{ name: string; problem: string }[]> {
  const nodes = await monitor.backupNodes(true, storeId);
  return nodes.flatMap(({ name, storeProblem: problem }) => (problem === "" ? [] : { name, problem }));
}

export class BackupAdmin {
  readonly #config: NodeConfig;
  readonly #services: ClusterServices;
  readonly #monitor: ClusterMonitor;

  constructor(config: NodeConfig, services: ClusterServices, monitor: ClusterMonitor) {
    this.#config = config;
    this.#services = services;
    this.#monitor = monitor;
  }

  async status(): Promise<RouteOutput<"backupStatus">> {
    const { backup, backupStatus: status } = this.#services.database;
    const location = storeLocationOf(this.#config);
    const { isUsed } = backup.stores;
    const nodes = await this.#monitor.backupNodes(isUsed);
    return {
      nowSecond: status.nowSecond,
      store: location === undefined ? undefined : { location, bucket: backup.backupBucket, isUsed },
      lagSeconds: status.lagSeconds,
      nodes,
      tables: status.tables(),
      deleting: status.deleting(),
      uncertain: status.uncertain(),
      backups: status.totals(),
      restoreTest: status.restoreTest(),
      running: status.running(),
      failures: status.failures().slice(0, FAILURES_MAX),
    };
  }

  async skipLastBackup({
    table: name,
    tableId: uuid,
  }: ParsedInput<"skipLastBackup">): Promise<RouteOutput<"skipLastBackup">> {
    const { database, tables } = this.#services;
    const table = await skipLastBackup(database.backup, tables, { name, uuid });
    const { jobs } = database;
    jobs.runnerOf(jobs.tableSweeper).runNow(jobs.tableSweeper.taskFor(unclosedTable(table)!));
    return {};
  }

  async cancelJob(id: string): Promise<RouteOutput<"cancelJob">> {
    await this.#services.database.jobs.cancel(id);
    return {};
  }

  async adoptStore(): Promise<RouteOutput<"adoptStore">> {
    return {
      backupsForgotten: await adoptStore(
        this.#services.database.backup,
        AbortSignal.timeout(ADOPT_TIMEOUT_MS),
      ),
    };
  }
}
