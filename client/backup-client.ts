import type * as backups from "./backup-requests.js";
import { runOperation, withBillingMode } from "./request-shape.js";
import type * as requests from "./requests.js";
import { TableAdminClient } from "./table-admin-client.js";
import { waitForJob, type WaiterOptions } from "./tables/waiters.js";

/** The methods for backups, point-in-time recovery, exports and imports. `CoveyClient` inherits them. */
export abstract class BackupClient extends TableAdminClient {
  /**
   * Backs up a table, with every write that was acknowledged before the call. Use `waitUntilBackupAvailable` before
   * restoring it.
   *
   * @returns `{ backupDetails }`.
   * @throws CoveyError: TableNotFoundException, or ContinuousBackupsUnavailableException if the cluster has no object
   *   store. UnknownOutcomeError if the response is lost.
   * @example
   * const { backupDetails } = await client.createBackup({ tableName: "chat", backupName: "before-upgrade" });
   */
  createBackup(
    input: backups.CreateBackupInput,
    options?: requests.CallOptions,
  ): Promise<backups.CreateBackupOutput> {
    return runOperation(this, "CreateBackup", input, options);
  }

  /**
   * Describes a backup, and its table as it was then.
   *
   * @returns `{ backupDescription }`.
   * @throws CoveyError: BackupNotFoundException.
   * @example
   * const { backupDetails } = (await client.describeBackup({ backupArn })).backupDescription;
   */
  describeBackup(input: backups.BackupInput, options?: requests.CallOptions): Promise<backups.BackupOutput> {
    return runOperation(this, "DescribeBackup", input, options);
  }

  /**
   * Lists one page of the backups of one table or of all tables.
   *
   * @returns `{ backupSummaries }`, and `lastEvaluatedBackupArn` if there are more.
   * @throws CoveyError: ValidationException if `limit` is out of range.
   * @example
   * const { backupSummaries } = await client.listBackups({ tableName: "chat", backupType: "ALL" });
   */
  listBackups(
    input: backups.ListBackupsInput = {},
    options?: requests.CallOptions,
  ): Promise<backups.ListBackupsOutput> {
    return runOperation(this, "ListBackups", input, options);
  }

  /**
   * Deletes a backup.
   *
   * @returns `{ backupDescription }`.
   * @throws CoveyError: BackupNotFoundException, or BackupInUseException while it is being created or restored.
   *   UnknownOutcomeError if the response is lost.
   * @example
   * await client.deleteBackup({ backupArn });
   */
  deleteBackup(input: backups.BackupInput, options?: requests.CallOptions): Promise<backups.BackupOutput> {
    return runOperation(this, "DeleteBackup", input, options);
  }

  /**
   * Restores a backup into a new table. Use `waitUntilTableRestored` before the first request to it.
   *
   * @returns `{ tableDescription }`.
   * @throws CoveyError: BackupNotFoundException, BackupInUseException while it is being created, or
   *   TableAlreadyExistsException. UnknownOutcomeError if the response is lost.
   * @example
   * await client.restoreTableFromBackup({ backupArn, targetTableName: "chat-restored" });
   */
  restoreTableFromBackup(
    input: backups.RestoreTableFromBackupInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    return runOperation(this, "RestoreTableFromBackup", input, options);
  }

  /**
   * Turns point-in-time recovery on or off. Turning it off discards the restorable times.
   *
   * @returns `{ continuousBackupsDescription }`.
   * @throws CoveyError: TableNotFoundException, or ContinuousBackupsUnavailableException if the cluster has no object
   *   store. UnknownOutcomeError if the response is lost.
   * @example
   * const pointInTimeRecoverySpecification = { pointInTimeRecoveryEnabled: true, recoveryPeriodInDays: 7 };
   * await client.updateContinuousBackups({ tableName: "chat", pointInTimeRecoverySpecification });
   */
  updateContinuousBackups(
    input: backups.UpdateContinuousBackupsInput,
    options?: requests.CallOptions,
  ): Promise<backups.ContinuousBackupsOutput> {
    return runOperation(this, "UpdateContinuousBackups", input, options);
  }

  /**
   * Reports whether point-in-time recovery is on, and the earliest and latest restorable times.
   *
   * @returns `{ continuousBackupsDescription }`.
   * @throws CoveyError: TableNotFoundException.
   * @example
   * const { continuousBackupsDescription } = await client.describeContinuousBackups({ tableName: "chat" });
   */
  describeContinuousBackups(
    input: requests.TableInput,
    options?: requests.CallOptions,
  ): Promise<backups.ContinuousBackupsOutput> {
    return runOperation(this, "DescribeContinuousBackups", input, options);
  }

  /**
   * Restores a table as it was at a time into a new table. Use `waitUntilTableRestored` before the first request to it.
   *
   * @returns `{ tableDescription }`.
   * @throws CoveyError: PointInTimeRecoveryUnavailableException, InvalidRestoreTimeException or
   *   TableAlreadyExistsException. UnknownOutcomeError if the response is lost.
   * @example
   * const restoreDateTime = new Date(Date.now() - 3_600_000);
   * await client.restoreTableToPointInTime({ sourceTableName: "chat", targetTableName: "old-chat", restoreDateTime });
   */
  restoreTableToPointInTime(
    input: backups.RestoreTableToPointInTimeInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    return runOperation(this, "RestoreTableToPointInTime", input, options);
  }

  /**
   * Starts writing a table's items, or its changes between two times, to a bucket. Needs point-in-time recovery.
   *
   * @returns `{ exportDescription }`.
   * @throws CoveyError: PointInTimeRecoveryUnavailableException or InvalidExportTimeException. UnknownOutcomeError if
   *   the response is lost.
   * @example
   * const { exportDescription } = await client.exportTableToPointInTime({ tableArn, s3Bucket: "exports" });
   */
  exportTableToPointInTime(
    input: backups.ExportTableInput,
    options?: requests.CallOptions,
  ): Promise<backups.ExportOutput> {
    return runOperation(this, "ExportTableToPointInTime", input, options);
  }

  /**
   * Describes an export.
   *
   * @returns `{ exportDescription }`.
   * @throws CoveyError: ExportNotFoundException.
   * @example
   * const { exportStatus } = (await client.describeExport({ exportArn })).exportDescription;
   */
  describeExport(input: backups.ExportInput, options?: requests.CallOptions): Promise<backups.ExportOutput> {
    return runOperation(this, "DescribeExport", input, options);
  }

  /**
   * Lists one page of the exports of the last 90 days.
   *
   * @returns `{ exportSummaries }`, and `nextToken` if there are more.
   * @throws CoveyError: ValidationException if `maxResults` is out of range.
   * @example
   * const { exportSummaries } = await client.listExports({ tableArn });
   */
  listExports(
    input: backups.ListExportsInput = {},
    options?: requests.CallOptions,
  ): Promise<backups.ListExportsOutput> {
    return runOperation(this, "ListExports", input, options);
  }

  /**
   * Starts creating a table from the objects in a bucket.
   *
   * @returns `{ importTableDescription }`.
   * @throws CoveyError: ResourceInUseException if the table exists. UnknownOutcomeError if the response is lost.
   * @example
   * const { importTableDescription } = await client.importTable({
   *   s3BucketSource: { s3Bucket: "imports", s3KeyPrefix: "users/" },
   *   inputFormat: "CSV",
   *   tableCreationParameters: {
   *     tableName: "users",
   *     attributeDefinitions: [{ attributeName: "id", attributeType: "N" }],
   *     keySchema: [{ attributeName: "id", keyType: "HASH" }],
   *   },
   * });
   */
  importTable(
    input: backups.ImportTableInput,
    options?: requests.CallOptions,
  ): Promise<backups.ImportOutput> {
    const tableCreationParameters = withBillingMode(input.tableCreationParameters);
    return runOperation(this, "ImportTable", { ...input, tableCreationParameters }, options);
  }

  /**
   * Describes an import, with the numbers of imported and invalid items.
   *
   * @returns `{ importTableDescription }`.
   * @throws CoveyError: ImportNotFoundException.
   * @example
   * const { importedItemCount } = (await client.describeImport({ importArn })).importTableDescription;
   */
  describeImport(input: backups.ImportInput, options?: requests.CallOptions): Promise<backups.ImportOutput> {
    return runOperation(this, "DescribeImport", input, options);
  }

  /**
   * Lists one page of the imports of the last 90 days.
   *
   * @returns `{ importSummaryList }`, and `nextToken` if there are more.
   * @throws CoveyError: ValidationException if `pageSize` is out of range.
   * @example
   * const { importSummaryList } = await client.listImports();
   */
  listImports(
    input: backups.ListImportsInput = {},
    options?: requests.CallOptions,
  ): Promise<backups.ListImportsOutput> {
    return runOperation(this, "ListImports", input, options);
  }

  /**
   * Waits until a backup is AVAILABLE.
   *
   * @returns `{ backupDescription }`, as from `describeBackup`.
   * @throws WaiterFailedError if the backup has failed. WaiterTimeoutError, the errors of `describeBackup`, or the
   *   reason of an aborted signal.
   * @example
   * await client.waitUntilBackupAvailable({ backupArn }, { timeoutMs: 600_000 });
   */
  waitUntilBackupAvailable(
    input: backups.BackupInput,
    options?: WaiterOptions,
  ): Promise<backups.BackupOutput> {
    return waitForJob(this.clock, options, {
      subject: `backup ${input.backupArn}`,
      describe: (signal) => this.describeBackup(input, { signal }),
      stateOf: ({ backupDescription }) => ({ status: backupDescription.backupDetails.backupStatus }),
    });
  }

  /**
   * Waits until a restored table is ACTIVE. Unlike `waitUntilTableExists`, it notices a restore that fails, which
   * deletes its table.
   *
   * @returns `{ table }`, as from `describeTable`.
   * @throws WaiterFailedError if the table is being deleted, or ResourceNotFoundException if it is gone.
   *   WaiterTimeoutError, the errors of `describeTable`, or the reason of an aborted signal.
   * @example
   * await client.waitUntilTableRestored({ tableName: "chat-restored" }, { timeoutMs: 600_000 });
   */
  waitUntilTableRestored(
    { tableName }: requests.TableInput,
    options?: WaiterOptions,
  ): Promise<requests.DescribeTableOutput> {
    return waitForJob(this.clock, options, {
      subject: `restored table ${tableName}`,
      describe: (signal) => this.describeTable({ tableName }, { signal }),
      stateOf: ({ table }) => ({ status: table.tableStatus }),
    });
  }

  /**
   * Waits until an export is COMPLETED.
   *
   * @returns `{ exportDescription }`, as from `describeExport`.
   * @throws WaiterFailedError if the export has failed. WaiterTimeoutError, the errors of `describeExport`, or the
   *   reason of an aborted signal.
   * @example
   * const { exportManifest } = (await client.waitUntilExportCompleted({ exportArn })).exportDescription;
   */
  waitUntilExportCompleted(
    input: backups.ExportInput,
    options?: WaiterOptions,
  ): Promise<backups.ExportOutput> {
    return waitForJob(this.clock, options, {
      subject: `export ${input.exportArn}`,
      describe: (signal) => this.describeExport(input, { signal }),
      stateOf: ({ exportDescription: job }) => ({ ...job, status: job.exportStatus }),
    });
  }

  /**
   * Waits until an import is COMPLETED.
   *
   * @returns `{ importTableDescription }`, as from `describeImport`.
   * @throws WaiterFailedError if the import has failed or was canceled. With the `failureCode` "ItemValidationError",
   *   the table exists and has the valid items. WaiterTimeoutError, the errors of `describeImport`, or the reason of an
   *   aborted signal.
   * @example
   * await client.waitUntilImportCompleted({ importArn }, { timeoutMs: 600_000 });
   */
  waitUntilImportCompleted(
    input: backups.ImportInput,
    options?: WaiterOptions,
  ): Promise<backups.ImportOutput> {
    return waitForJob(this.clock, options, {
      subject: `import ${input.importArn}`,
      describe: (signal) => this.describeImport(input, { signal }),
      stateOf: ({ importTableDescription: job }) => ({ ...job, status: job.importStatus }),
    });
  }
}
