/** The table of nodes that Overview and Ring share. A large cluster gets groups, a filter and pages. */
import { Anchor, Group, SegmentedControl, Table } from "@mantine/core";
import type { ReactNode } from "react";
import { isLarge } from "../../node/admin/api/node-groups.js";
import { conditionOf, nodeRowsOf, type NodeRow } from "../../node/admin/api/summary.js";
import { addressOf, useAddress } from "../api/address.js";
import type { ClusterNode } from "../api/cluster.js";
import { NodeName, nodeColors, Swatch } from "./nodes.js";
import { Scrollable } from "./page.js";
import { PagedList } from "./paged-list.js";

const GROUPINGS = ["zone", "machine", "node"] as const;

interface Props {
  readonly nodes: readonly ClusterNode[];
  /** The `Table.Th` elements. */
  readonly head: ReactNode;
  /** Returns a `Table.Tr` with a key. */
  readonly children: (row: NodeRow) => ReactNode;
}

export function NodeList({ nodes, head, children }: Props) {
  const { parameters, setParameters } = useAddress();
  if (!isLarge(nodes))
    return (
      <Scrollable label="Table of nodes">
        <Table style={{ whiteSpace: "nowrap" }}>
          <Table.Thead>
            <Table.Tr>{head}</Table.Tr>
          </Table.Thead>
          <Table.Tbody>{nodeRowsOf(nodes).map((row) => children(row))}</Table.Tbody>
        </Table>
      </Scrollable>
    );
  const by = GROUPINGS.find((one) => one === parameters.by) ?? "zone";
  return (
    <>
      <SegmentedControl
        aria-label="Rows"
        w={280}
        mb="xs"
        value={by}
        onChange={(next) => setParameters({ by: next, filter: undefined, page: undefined })}
        data={GROUPINGS.map((value) => ({ value, label: `By ${value}` }))}
      />
      <PagedList
        noun={by === "node" ? "nodes" : "rows"}
        rows={nodeRowsOf(nodes, by)}
        nameOf={(row) =>
          row.nodes.map((node) => `${conditionOf(node)} ${node.zone}/${node.machine}/${node.name}`).join("\n")
        }
        head={head}
      >
        {children}
      </PagedList>
    </>
  );
}

/** The name of a node, or a link from a group to its machines or nodes. */
export function RowName({ nodes, row }: { readonly nodes: readonly ClusterNode[]; readonly row: NodeRow }) {
  const { path, parameters } = useAddress();
  if (row.nodes.length === 1) return <NodeName nodes={nodes} nodeId={row.nodeId} />;
  const [by, filter] = row.nodes.every(({ machine }) => machine === row.machine)
    ? ["node", `${row.zone}/${row.machine}/`]
    : ["machine", `${conditionOf(row)} ${row.zone}/`];
  return (
    <Group gap={8} wrap="nowrap">
      <Swatch color={nodeColors(nodes).get(row.nodeId)!} />
      <Anchor fw={600} href={addressOf(path, { ...parameters, by, filter, page: undefined })}>
        {row.name}
      </Anchor>
    </Group>
  );
}
