/** A node in virtual time that runs its jobs, with the table Orders. */
import { onTestFinished, vi } from "vitest";
import { CoveyError } from "../../../../core/errors.js";
import type { BackupDependencies } from "../../../../database/backup/backup-services.js";
import { readPoint } from "../../../../database/backup/objects/read-point.js";
import { PartitionChanges } from "../../../../database/backup/partition-changes.js";
import type { RequestContext } from "../../../../database/database.js";
import { unevenMap } from "../../../support/local-partitions.js";
import { runFor, runThrough, runUntil } from "../../../support/run-clock.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

export const TableName = "Orders";
export const DAY_MS = 86_400_000;
export const { signal } = new AbortController();

export interface Summary {
  readonly BackupArn: string;
  readonly BackupName: string;
  readonly BackupStatus: string;
  readonly BackupCreationDateTime: number;
  readonly BackupExpiryDateTime?: number;
}

export class BackupNode extends SingleNode {
  static async start(backup: Partial<BackupDependencies> = {}): Promise<BackupNode> {
    const node = new BackupNode({ map: unevenMap(2, 3), backup });
    node.database.start();
    onTestFinished(() => node.database.stop());
    await createTable(node, TableName, "id:S");
    return node;
  }

  /** Advances the clock while the request runs. */
  override run(
    operation: string,
    input: unknown,
    context: RequestContext = {},
  ): ReturnType<SingleNode["run"]> {
    return runThrough(this.clock, super.run(operation, input, context));
  }

  until(condition: () => boolean | Promise<boolean>): Promise<void> {
    return runUntil(this.clock, condition);
  }

  /** Jumps ahead, and then runs for long enough that every job polls. */
  async skip(durationMs: number): Promise<void> {
    this.clock.advance(durationMs);
    await runFor(this.clock, 125_000);
  }

  async put(id: string): Promise<void> {
    await this.run("PutItem", { TableName, Item: { id: { S: id } } });
  }

  async setRecovery(PointInTimeRecoveryEnabled: boolean, RecoveryPeriodInDays?: number): Promise<unknown> {
    const PointInTimeRecoverySpecification = { PointInTimeRecoveryEnabled, RecoveryPeriodInDays };
    const response = await this.run("UpdateContinuousBackups", {
      TableName,
      PointInTimeRecoverySpecification,
    });
    return response.ContinuousBackupsDescription;
  }

  async latestRestorable(): Promise<number | undefined> {
    const { ContinuousBackupsDescription } = await this.run("DescribeContinuousBackups", { TableName });
    return ContinuousBackupsDescription.PointInTimeRecoveryDescription.LatestRestorableDateTime;
  }

  async enableRecovery(): Promise<void> {
    await this.setRecovery(true);
    await this.until(async () => (await this.latestRestorable()) !== undefined);
  }

  /** Resolves to the new backup's ARN as soon as CreateBackup responds. */
  async startBackup(BackupName = "first", table = TableName, context: RequestContext = {}): Promise<string> {
    return (await this.run("CreateBackup", { TableName: table, BackupName }, context)).BackupDetails
      .BackupArn;
  }

  /** Like `startBackup`, but waits until the backup is complete. */
  async backUp(name?: string, table?: string): Promise<string> {
    const arn = await this.startBackup(name, table);
    await this.settle();
    return arn;
  }

  /** Waits until no backup is being created or deleted. */
  settle(): Promise<void> {
    return this.until(() => this.database.backup.backups.unfinished().length === 0);
  }

  async list(filters: object = { BackupType: "ALL" }): Promise<Summary[]> {
    return (await this.run("ListBackups", filters)).BackupSummaries;
  }

  /** Returns the sorted ids of the items that a restore would read. */
  async idsIn(arn: string): Promise<string[]> {
    const { backups, scratch } = this.database.backup;
    const read = async (): Promise<string[]> => {
      const { store, point } = await backups.find(arn, signal);
      const ids: string[] = [];
      for await (const { items } of readPoint(store, point, { scratch, clock: this.clock, signal }))
        ids.push(...items.map((item) => JSON.parse(Buffer.from(item).toString()).id.S));
      return ids.sort();
    };
    return await runThrough(this.clock, read());
  }

  /** Returns the names of the stored objects that contain `part`. */
  objectNames(part: string): string[] {
    return [...this.objects.objectsIn("covey-backups").keys()].filter((name) => name.includes(part));
  }

  /** Makes writes of objects whose names contain `part` wait until the returned function is called. */
  holdWrites(part: string): () => void {
    let release!: () => void;
    const released = new Promise<void>((resolve) => (release = resolve));
    this.objects.before = (action, name) => (action === "put" && name.includes(part) ? released : undefined);
    onTestFinished(release);
    return release;
  }

  /** Makes the scans of bases fail until the returned function is called. */
  holdScans(): () => void {
    const scans = vi.spyOn(PartitionChanges.prototype, "scanItems");
    scans.mockRejectedValue(new CoveyError("ServiceUnavailable", "no leader"));
    const release = () => scans.mockRestore();
    onTestFinished(release);
    return release;
  }

  /** Deletes the change rows that wait for a round, as a node does when its backlog is full. */
  async dropBacklog(): Promise<void> {
    const { changes } = this.database.backup;
    const second = Math.floor(this.clock.nowMs / 1000) + 2;
    for (const partition of this.partitions.map.all)
      await changes.mark(partition, { second, trimBelow: second });
  }
}
