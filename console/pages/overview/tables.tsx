import { Anchor, Table } from "@mantine/core";
import type { UseQueryResult } from "@tanstack/react-query";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { addressOf } from "../../api/address.js";
import { formatBytes, formatCount } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { Loaded } from "../../components/states.js";

const TABLES_MAX = 5;

export function TableList({ query }: { readonly query: UseQueryResult<RouteOutput<"tables">> }) {
  return (
    <Panel
      title="Largest tables"
      h="100%"
      pb={6}
      actions={<Anchor href={addressOf("/tables")}>All tables</Anchor>}
    >
      <Loaded query={query}>
        {({ tables }) => (
          <Table>
            <Table.Thead>
              <Table.Tr>
                <Table.Th>Table</Table.Th>
                <Table.Th ta="right">Items</Table.Th>
                <Table.Th ta="right">Size with indexes</Table.Th>
              </Table.Tr>
            </Table.Thead>
            <Table.Tbody>
              {tables
                .toSorted((a, b) => b.bytes - a.bytes)
                .slice(0, TABLES_MAX)
                .map(({ name, items, bytes }) => (
                  <Table.Tr key={name}>
                    <Table.Td fw={600} style={{ overflowWrap: "anywhere" }}>
                      <Anchor href={addressOf("/items", { table: name })}>{name}</Anchor>
                    </Table.Td>
                    <Table.Td ta="right">{formatCount(items)}</Table.Td>
                    <Table.Td ta="right">{formatBytes(bytes)}</Table.Td>
                  </Table.Tr>
                ))}
            </Table.Tbody>
          </Table>
        )}
      </Loaded>
    </Panel>
  );
}
