/** Marks a backup as deleted. `BackupFinisher` then removes its manifest and its pin. */
import { CoveyError, validationError } from "../../../core/errors.js";
import { transact } from "../../../replication/system-group/transact.js";
import { backupNotFound, type BackupRecord } from "../../backup/records/backup-record.js";
import { markDeleting } from "../../backup/records/backups.js";
import { readManifest, type Manifest } from "../../backup/records/manifests.js";
import type { RequestContext } from "../../database.js";
import { jsonResponse } from "../../responses/json-bytes.js";
import { structure } from "../../validation/shape.js";
import type { Operation, Services } from "../operation.js";
import { backupDescription, backupTypeOf } from "./backup-description.js";
import {
  BACKUP_ARN,
  backupPermission,
  checkArnLength,
  checkBackupArn,
  invalidRequest,
} from "./backup-members.js";
import { beforeDeadline } from "./deadline.js";

export const deleteBackup: Operation<{ readonly BackupArn: string }> = {
  name: "DeleteBackup",
  api: "DynamoDB",
  effect: "definition",
  audit: { request: { backupArn: "BackupArn" } },
  resultBytesMax: () => 0,
  hasResponseBody: true,
  removes: () => true,
  shape: structure("DeleteBackupInput", { BackupArn: BACKUP_ARN }),
  checkFirst: (input) => checkArnLength(input, "Backup"),
  permissions: ({ BackupArn }, services) => [backupPermission("dynamodb:DeleteBackup", BackupArn, services)],

  async run({ BackupArn: arn }, context, services) {
    checkBackupArn(arn, services);
    const { group, backups, others } = services.backup;
    const limit = { attemptsMax: 16, message: `too many concurrent changes to one backup: ${arn}` };
    return await transact(group, limit, async () => {
      const entry = backups.byArn(arn);
      if (entry === undefined) {
        const { clusterId } = await beforeDeadline(context, services, (signal) => others.find(arn, signal));
        throw validationError(
          `The backup belongs to the cluster ${clusterId}, and is read-only here: ${arn}`,
        );
      }
      if (entry.backup.state === "deleting") throw backupNotFound(arn);
      const { backup } = entry;
      refuseIfKept(backup, arn);
      const manifest =
        backup.state === "available" ? await manifestIfReadable(backup, context, services) : undefined;
      if ((await group.compareAndSet([markDeleting(entry)])) === undefined) return undefined;
      const deleted = { ...backup, state: "deleting" } as const;
      const definition = manifest?.definition ?? backup.definition;
      return jsonResponse({
        BackupDescription: backupDescription(
          services.config,
          deleted,
          definition,
          manifest?.point.base.itemCount,
        ),
      });
    });
  },
};

function refuseIfKept(backup: BackupRecord, arn: string): void {
  if (backup.state === "creating")
    throw new CoveyError("BackupInUseException", `Backup is being created: ${arn}`);
  if (backup.readers !== undefined)
    throw new CoveyError("BackupInUseException", `Backup is being used to restore a table: ${arn}`);
  // As in DynamoDB, someone who deletes a table cannot also delete its last backup.
  if (backupTypeOf(backup) === "SYSTEM" && backup.state === "available") {
    const expiry = new Date(backup.expiresAtMs!).toISOString();
    throw invalidRequest(
      `User is not allowed to delete the system backup with arn ${arn}. It will automatically expire on ${expiry}`,
    );
  }
}

/** The manifest only adds detail to the response, so a damaged backup can still be deleted. */
async function manifestIfReadable(
  { id }: BackupRecord,
  context: RequestContext,
  services: Services,
): Promise<Manifest | undefined> {
  try {
    return await beforeDeadline(context, services, async (signal) =>
      readManifest(await services.backup.stores.own(signal), id, signal),
    );
  } catch (error) {
    if (error instanceof CoveyError) return undefined;
    throw error;
  }
}
