import { Card, Code, Group, Text } from "@mantine/core";
import { GlobeIcon } from "@primer/octicons-react";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { addressOf, useAddress } from "../../api/address.js";
import { useAdmin } from "../../api/clients.js";
import { LIVE } from "../../api/cluster.js";
import { Breadcrumb, Fact, Page, Panel } from "../../components/page.js";
import { Empty, Loaded } from "../../components/states.js";
import { Conflicts } from "./conflicts.js";
import { Replicas } from "./replicas.js";

type Status = RouteOutput<"regions">;

export default function RegionsPage() {
  const { table } = useAddress().parameters;
  const query = useAdmin("regions", undefined, LIVE);
  return (
    <Page
      title={table ? <Breadcrumb href={addressOf("/regions")} parent="regions" name={table} /> : "Regions"}
      description={!table && query.data?.tables[0] && "Open a table to see its conflicts."}
    >
      <Loaded query={query}>
        {(status) => (table ? <OneTable status={status} name={table} /> : <AllTables status={status} />)}
      </Loaded>
    </Page>
  );
}

function AllTables({ status }: { readonly status: Status }) {
  if (status.links.length === 0 && status.tables.length === 0)
    return (
      <Card>
        <Empty icon={GlobeIcon} title="No other regions">
          This cluster is the region {status.region}. Link it to another with{" "}
          <Code style={{ whiteSpace: "nowrap" }}>covey region link</Code>, and a table can take writes in
          both.
        </Empty>
      </Card>
    );
  return (
    <>
      <Panel title="Links">
        <Group gap="xl" align="flex-start">
          <Fact label="This region">{status.region}</Fact>
          {status.links.map(({ region, urls }) => (
            <Fact key={region} label="Linked to">
              {region}
              <Text size="xs" c="dimmed" style={{ overflowWrap: "anywhere" }}>
                {urls.join(", ")}
              </Text>
            </Fact>
          ))}
        </Group>
      </Panel>
      {status.tables.length > 0 ? (
        <Replicas {...status} />
      ) : (
        <Card>
          <Empty icon={GlobeIcon} title="No global tables">
            To give a table a replica in a linked region, call UpdateTable with <Code>ReplicaUpdates</Code>.
          </Empty>
        </Card>
      )}
    </>
  );
}

function OneTable({ status, name }: { readonly status: Status; readonly name: string }) {
  const tables = status.tables.filter((table) => table.name === name);
  if (tables.length === 0)
    return (
      <Card>
        <Empty icon={GlobeIcon} title="There is no global table with this name" />
      </Card>
    );
  return (
    <>
      <Replicas nowMs={status.nowMs} tables={tables} />
      <Conflicts name={name} region={status.region} />
    </>
  );
}
