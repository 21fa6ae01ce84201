import { Anchor, Badge, Button, Group, Table, Text } from "@mantine/core";
import { ArchiveIcon } from "@primer/octicons-react";
import type { UseQueryResult } from "@tanstack/react-query";
import { useState } from "react";
import { addressOf } from "../../api/address.js";
import { useClients } from "../../api/clients.js";
import { ConfirmDialog } from "../../components/confirm-dialog.js";
import { formatBytes, formatDate } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { PagedList } from "../../components/paged-list.js";
import { Empty, Loaded, notify } from "../../components/states.js";
import { RestoreDialog } from "./dialogs.js";
import { useRefreshing, type Backup } from "./queries.js";

const STATES: Readonly<Record<string, readonly [label: string, color: string]>> = {
  CREATING: ["Creating", "blue"],
  // A backup that was deleted is not listed, so this one could not be completed.
  DELETED: ["Failed", "red"],
};

interface Props {
  readonly query: UseQueryResult<Backup[]>;
  /** Undefined if the list has the backups of all tables. */
  readonly table: string | undefined;
}

export function BackupList({ query, table }: Props) {
  const { dynamo } = useClients();
  const refreshing = useRefreshing();
  const [restoring, setRestoring] = useState<Backup>();
  const [deleting, setDeleting] = useState<Backup>();
  const head = (
    <>
      <Table.Th>Name</Table.Th>
      {!table && <Table.Th visibleFrom="sm">Table</Table.Th>}
      <Table.Th visibleFrom="sm">Created</Table.Th>
      <Table.Th visibleFrom="md">Expires</Table.Th>
      <Table.Th visibleFrom="sm" ta="right">
        Size
      </Table.Th>
      <Table.Th ta="right">Actions</Table.Th>
    </>
  );
  const row = (backup: Backup) => {
    const { BackupArn, BackupName, TableName, BackupStatus = "", BackupExpiryDateTime: expiry } = backup;
    const created = formatDate(backup.BackupCreationDateTime! * 1_000);
    const state = STATES[BackupStatus];
    // System backups only expire.
    const isDeletable =
      !backup.CoveyClusterId && (BackupStatus === "DELETED" || (!state && backup.BackupType !== "SYSTEM"));
    const action = (label: string, onClick: () => void, disabled: boolean) => (
      <Button
        variant="default"
        size="compact-sm"
        fz="xs"
        aria-label={`${label} ${BackupName}`}
        {...{ onClick, disabled }}
      >
        {label}
      </Button>
    );
    return (
      <Table.Tr key={BackupArn}>
        <Table.Td style={{ whiteSpace: "normal", overflowWrap: "anywhere" }}>
          <Group gap={6}>
            <Text fw={600}>{BackupName}</Text>
            {backup.BackupType === "SYSTEM" && (
              <Badge color="gray" title="Made by the cluster. It cannot be deleted before it expires.">
                System
              </Badge>
            )}
            {backup.CoveyClusterId && (
              <Badge
                color="orange"
                title={`Made by the cluster ${backup.CoveyClusterId}, which shares the object store.`}
              >
                Other cluster
              </Badge>
            )}
            {state && <Badge color={state[1]}>{state[0]}</Badge>}
          </Group>
          <Text size="xs" c="dimmed" mt={2} hiddenFrom="sm">
            {table ? created : `${TableName}, ${created}`}
          </Text>
        </Table.Td>
        {!table && (
          <Table.Td visibleFrom="sm">
            <Anchor href={addressOf("/backups", { table: TableName })}>{TableName}</Anchor>
          </Table.Td>
        )}
        <Table.Td visibleFrom="sm">{created}</Table.Td>
        <Table.Td visibleFrom="md" c={expiry ? undefined : "dimmed"}>
          {expiry ? formatDate(expiry * 1_000) : "Never"}
        </Table.Td>
        <Table.Td visibleFrom="sm" ta="right">
          {!state && formatBytes(backup.BackupSizeBytes ?? 0)}
        </Table.Td>
        <Table.Td>
          <Group gap={6} justify="flex-end" wrap="nowrap" miw="max-content">
            {action("Restore", () => setRestoring(backup), BackupStatus !== "AVAILABLE")}
            {action("Delete", () => setDeleting(backup), !isDeletable)}
          </Group>
        </Table.Td>
      </Table.Tr>
    );
  };
  return (
    <Panel title={table ? "Backups" : "All backups"}>
      <Loaded query={query}>
        {(backups) =>
          backups.length === 0 ? (
            <Empty icon={ArchiveIcon} title="No backups yet">
              A backup keeps a table as it is now, even after the table is deleted. Create one before a risky
              change.
            </Empty>
          ) : (
            <PagedList
              noun="backups"
              prefix="backup-"
              rows={backups}
              nameOf={(one) => `${one.BackupName} ${one.TableName}`}
              head={head}
            >
              {row}
            </PagedList>
          )
        }
      </Loaded>
      {restoring && (
        <RestoreDialog
          table={restoring.TableName!}
          second={restoring.BackupCreationDateTime!}
          backupArn={restoring.BackupArn}
          cluster={restoring.CoveyClusterId}
          onClose={() => setRestoring(undefined)}
        />
      )}
      {deleting && (
        <ConfirmDialog
          title={`Delete the backup ${deleting.BackupName}?`}
          action="Delete"
          isDestructive
          onConfirm={async () => {
            await refreshing(dynamo.call("DeleteBackup", { BackupArn: deleting.BackupArn }));
            notify(`Deleted the backup ${deleting.BackupName}.`);
          }}
          onClose={() => setDeleting(undefined)}
        >
          <Text style={{ overflowWrap: "anywhere" }}>
            It holds the table {deleting.TableName} as of{" "}
            {formatDate(deleting.BackupCreationDateTime! * 1_000)}. This cannot be undone.
          </Text>
        </ConfirmDialog>
      )}
    </Panel>
  );
}
