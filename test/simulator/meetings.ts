/** Marks the moments at which two features meet, which neither of them can see by itself (`core/reached.ts`). */
import { reached } from "../../core/reached.js";
import { RecordKind } from "../../core/record-kind.js";
import { isTableLock } from "../../database/records/table-lock.js";
import { derivedDataOf } from "../../database/tables/derived-data.js";
import { withoutVersion } from "../../replication/log/records.js";
import { lastRecoveryOf, sameNodes } from "../../ring/topology.js";
import type { SimulatedNode } from "./node.js";
import type { Run } from "./workload.js";

export function markMeetings({ cluster, watch }: Run): void {
  let before = cluster.newest;
  watch.onTransfer = ({ name }, partition) => {
    const node = cluster.nodeOf(name);
    if (!node.isUp) return;
    const has = (kind: number): boolean => node.disk.rowsOfKind(partition, kind, 1).length > 0;
    reached("a transfer during a backfill", isBackfilling(node));
    reached("a transfer carries the locks of a transaction", hasLocks(node, partition));
    reached("a transfer carries outbox rows", has(RecordKind.outbox));
    reached("a transfer carries change rows", has(RecordKind.change));
    reached("a transfer during the deletion of a table", node.tables.deleted().length > 0);
  };
  cluster.onTopology.add((node, after) => {
    if (after.epoch <= before.epoch || !node.isUp) return;
    const moved = [...after.partitions.keys()].filter(
      (i) =>
        !sameNodes(after.partitions[i]!.replicas, (before.partitions[i] ?? after.partitions[i]!).replicas),
    );
    const { backups, restores, imports, exports } = node.database.backup;
    if (lastRecoveryOf(after) > lastRecoveryOf(before)) {
      reached("an unsafe recovery during a backfill", isBackfilling(node));
      reached("an unsafe recovery during a restore", restores.running().length > 0);
      reached("an unsafe recovery during a split", before.split !== undefined);
    } else if (after.partitionCount > before.partitionCount) {
      reached("a cutover during a backfill", isBackfilling(node));
      reached("a cutover during a backup", backups.unfinished().length > 0);
      reached(
        "a cutover during a restore or an import",
        restores.running().length + imports.running().length > 0,
      );
      reached("a cutover during an export", exports.running().length > 0);
      reached("a cutover during the deletion of a table", node.tables.deleted().length > 0);
    } else if (moved.length > 0) {
      reached(
        "a decision after a move",
        moved.some((partition) => hasLocks(node, partition)),
      );
      reached("a move ends during a backfill", isBackfilling(node));
      reached("a move ends during a backup", backups.unfinished().length > 0);
      reached(
        "a move ends during a restore or an import",
        restores.running().length + imports.running().length > 0,
      );
      reached("a move ends during an export", exports.running().length > 0);
    }
    const isMoving = after.partitions.some(({ phase }) => phase !== "stable");
    reached("an upgrade is finished during a move", after.clusterVersion > before.clusterVersion && isMoving);
    before = after;
  });
}

function isBackfilling({ tables }: SimulatedNode): boolean {
  return tables
    .all()
    .some((table) => derivedDataOf(table).globalIndexes.some(({ state }) => state === "building"));
}

export function hasLocks({ disk }: SimulatedNode, partition: number): boolean {
  return disk.rowsOfKind(partition, RecordKind.lock).some(({ value }) => !isTableLock(withoutVersion(value)));
}
