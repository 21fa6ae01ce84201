import { Anchor, Badge, Button, Card, Code, Table, Text } from "@mantine/core";
import { DatabaseIcon, PlusIcon } from "@primer/octicons-react";
import { useState } from "react";
import { addressOf, useAddress } from "../../api/address.js";
import { counted, formatDate } from "../../components/format.js";
import { Breadcrumb, Page, Panel } from "../../components/page.js";
import { PagedList } from "../../components/paged-list.js";
import { NoTables } from "../../components/samples.js";
import { Empty, Loaded } from "../../components/states.js";
import { BackupList } from "./backup-list.js";
import { CreateDialog } from "./dialogs.js";
import { Jobs } from "./jobs.js";
import { useBackups, useBackupStatus, type Backup, type BackupStatus } from "./queries.js";
import { Recovery } from "./recovery.js";
import { Store, StoreProblems } from "./store.js";
import { Track } from "./timeline.js";

export default function BackupsPage() {
  const { table } = useAddress().parameters;
  return <Backups key={table} table={table} />;
}

function Backups({ table }: { readonly table: string | undefined }) {
  const query = useBackupStatus();
  const backups = useBackups(table, query.data);
  const [isCreating, setCreating] = useState(false);
  const title = table ? <Breadcrumb href={addressOf("/backups")} parent="Backups" name={table} /> : "Backups";
  if (query.data && !query.data.store)
    return (
      <Page title={title}>
        <NoStore />
      </Page>
    );
  // Someone who may not read the status may still be allowed to make backups.
  const hasTable = query.data?.tables.some(({ name }) => name === (table ?? name)) ?? true;
  const create = hasTable && (
    <Button leftSection={<PlusIcon />} onClick={() => setCreating(true)}>
      Create backup
    </Button>
  );
  return (
    <Page title={title} actions={create}>
      <Loaded query={query}>
        {(status) => (
          <>
            <StoreProblems status={status} />
            {table ? (
              <Recovery name={table} status={status} backups={backups.data ?? []} />
            ) : (
              <Store status={status} />
            )}
            <Jobs status={status} />
            {!table && <Tables status={status} backups={backups.data ?? []} />}
          </>
        )}
      </Loaded>
      <BackupList query={backups} table={table} />
      {isCreating && <CreateDialog table={table} onClose={() => setCreating(false)} />}
    </Page>
  );
}

function NoStore() {
  return (
    <Card>
      <Empty icon={DatabaseIcon} title="This cluster has no place for backups yet">
        Backups go to a folder that all nodes share, or to an S3-compatible service. Restart the nodes, one at
        a time, with <Code style={{ whiteSpace: "nowrap" }}>--object-store</Code> and the folder or URL. Until
        then, a deleted table cannot be brought back.
      </Empty>
    </Card>
  );
}

function Tables({ status, backups }: { readonly status: BackupStatus; readonly backups: readonly Backup[] }) {
  if (status.tables.length === 0) return <NoTables />;
  const head = (
    <>
      <Table.Th>Name</Table.Th>
      <Table.Th>Recovery</Table.Th>
      <Table.Th w="40%" visibleFrom="sm">
        Restorable times
      </Table.Th>
      <Table.Th>Last backup</Table.Th>
    </>
  );
  return (
    <Panel
      title="Tables"
      description="Open a table to turn on point-in-time recovery, or to restore it to any second."
    >
      <PagedList noun="tables" rows={status.tables} nameOf={({ name }) => name} head={head}>
        {(table) => (
          <Table.Tr key={table.name}>
            <Table.Td fw={600}>
              <Anchor href={addressOf("/backups", { table: table.name })}>{table.name}</Anchor>
            </Table.Td>
            <Table.Td>
              <Badge color={table.recoveryDays ? "teal" : "gray"} miw="max-content">
                {table.recoveryDays ? `On, ${counted(table.recoveryDays, "day")}` : "Off"}
              </Badge>
            </Table.Td>
            <Table.Td visibleFrom="sm" pr="xl" pt={table.window.length > 0 ? 14 : undefined}>
              {table.window.length > 0 ? (
                <>
                  <Track
                    table={table}
                    backups={backups.filter(({ TableName }) => TableName === table.name)}
                    from={table.window[0]!.from}
                    to={status.nowSecond}
                  />
                  <Text size="xs" c="dimmed" mt={4}>
                    Since {formatDate(table.window[0]!.from * 1_000)}
                    {table.gaps.length > 0 && `, with ${counted(table.gaps.length, "gap")}`}
                  </Text>
                </>
              ) : (
                <Text c="dimmed">{table.recoveryDays ? "Copying the table…" : "None"}</Text>
              )}
            </Table.Td>
            <Table.Td c={table.lastBackupAtMs ? undefined : "dimmed"}>
              {table.lastBackupAtMs ? formatDate(table.lastBackupAtMs) : "Never"}
            </Table.Td>
          </Table.Tr>
        )}
      </PagedList>
    </Panel>
  );
}
