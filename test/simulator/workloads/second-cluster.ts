/**
 * A second cluster with the same bucket and the same secret, as after a restore drill. It archives a table with the same
 * name as one of the workload `backups`, and collects its garbage. Neither cluster may touch the other's objects.
 */
import type { Item } from "../../../core/items/attribute-value.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { SimulatedCluster } from "../cluster.js";
import type { WorkloadKind } from "../workload.js";
import { TABLES } from "./backups/bank.js";

const [TableName] = TABLES;
const RESTORED = "Restored";
const itemOf = (n: number): Item => ({ pk: { S: "drill" }, n: { N: String(n) } });

export const secondCluster: WorkloadKind = {
  name: "second cluster",
  create: (run) => {
    const { objects, options } = run.cluster;
    const other = new SimulatedCluster(run.world, {
      nodeCount: 1,
      partitionCount: 1,
      prefix: "other",
      objects,
      log: options.log,
    });
    other.tunings.push(() => ({ archive: { secondsPerDay: 2, garbagePollMs: 1_500, baseLogBytes: 1 } }));
    const counts = { writes: 0 };
    const put = async (): Promise<unknown> =>
      await other.insist("PutItem", { TableName, Item: itemOf(++counts.writes) });
    return {
      counts,
      setUp: async () => {
        void other.nodes[0]!.start();
        await other.createTable(tableRequest(TableName, "pk:S"));
        const PointInTimeRecoverySpecification = {
          PointInTimeRecoveryEnabled: true,
          RecoveryPeriodInDays: 1,
        };
        await other.insist("UpdateContinuousBackups", { TableName, PointInTimeRecoverySpecification });
        await put();
      },
      run: (signal) => run.clients({ name: "second cluster", pauseMs: 1_000, signal }, put),
      check: async () => {
        if (objects.lostCount === 0) {
          type Created = { BackupDetails: { BackupArn: string } };
          const { BackupArn } = (
            await other.insist<Created>("CreateBackup", { TableName, BackupName: "drill" })
          ).BackupDetails;
          await other.insist("RestoreTableFromBackup", { BackupArn, TargetTableName: RESTORED });
          const { Items } = await other.insist<{ Items: Item[] }>("Scan", { TableName: RESTORED });
          if (Items.length !== 1 || Items[0]!["n"]?.N !== String(counts.writes))
            throw new InvariantViolation("B10", `the second cluster restores ${JSON.stringify(Items)}`);
        }
        other.nodes[0]!.crash({ powerCut: false });
      },
    };
  },
};
