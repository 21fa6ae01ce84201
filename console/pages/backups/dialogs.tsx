/** The dialogs that start a backup or a restore. */
import { Text } from "@mantine/core";
import { useState } from "react";
import { useClients } from "../../api/clients.js";
import { ConfirmDialog } from "../../components/confirm-dialog.js";
import { NameField } from "../../components/name-field.js";
import { notify } from "../../components/states.js";
import { TablePicker } from "../../components/table-picker.js";
import { useRefreshing } from "./queries.js";
import { formatSecond, localTime } from "./times.js";

export function CreateDialog(props: { readonly table: string | undefined; readonly onClose: () => void }) {
  const { dynamo } = useClients();
  const refreshing = useRefreshing();
  const [TableName, setTable] = useState(props.table);
  const [BackupName, setName] = useState(
    () =>
      `manual-${localTime(Date.now() / 1_000)
        .replace(/[T:]/g, "-")
        .slice(0, 16)}`,
  );
  return (
    <ConfirmDialog
      title={props.table ? `Back up ${props.table}` : "Back up a table"}
      action="Create"
      disabled={TableName === undefined}
      onConfirm={async () => {
        await refreshing(dynamo.call("CreateBackup", { TableName, BackupName }));
        notify(`Started the backup ${BackupName}.`);
      }}
      onClose={props.onClose}
    >
      {!props.table && <TablePicker value={TableName} onChange={setTable} width="100%" />}
      <NameField label="Backup name" value={BackupName} onChange={setName} />
      <Text c="dimmed">
        The backup has every write up to now. The table stays available while it is made.
      </Text>
    </ConfirmDialog>
  );
}

interface RestoreProps {
  readonly table: string;
  readonly second: number;
  /** Without it, the table is restored to the point in time. */
  readonly backupArn?: string | undefined;
  /** Set if another cluster has made the backup. */
  readonly cluster?: string | undefined;
  readonly onClose: () => void;
}

export function RestoreDialog({ table, second, backupArn: BackupArn, cluster, onClose }: RestoreProps) {
  const { dynamo } = useClients();
  const refreshing = useRefreshing();
  const [TargetTableName, setName] = useState(`${table}-restored`);
  const restore = (): Promise<unknown> =>
    BackupArn === undefined
      ? dynamo.call("RestoreTableToPointInTime", {
          TargetTableName,
          SourceTableName: table,
          RestoreDateTime: second,
        })
      : dynamo.call("RestoreTableFromBackup", { TargetTableName, BackupArn });
  return (
    <ConfirmDialog
      title={`Restore ${table}`}
      action="Restore"
      onConfirm={async () => {
        await refreshing(restore());
        notify(`Started the restore into ${TargetTableName}.`);
      }}
      onClose={onClose}
    >
      <Text>
        A new table gets the items as of <b>{formatSecond(second)}</b>. No existing table is changed.
      </Text>
      {cluster && <Text fw={600}>These are the items of another cluster, {cluster}.</Text>}
      <NameField label="Name of the new table" value={TargetTableName} onChange={setName} />
      <Text c="dimmed">
        Indexes are restored. Tags, TTL, the stream, the policy and point-in-time recovery are not.
      </Text>
    </ConfirmDialog>
  );
}
