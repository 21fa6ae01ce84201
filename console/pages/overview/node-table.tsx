/** The nodes, and what an operator can do with each. */
import { ActionIcon, Button, Menu, Table, Text, VisuallyHidden } from "@mantine/core";
import { KebabHorizontalIcon } from "@primer/octicons-react";
import { useState } from "react";
import { isLarge } from "../../../node/admin/api/node-groups.js";
import { idleNote, type NodeRow } from "../../../node/admin/api/summary.js";
import type { Cluster, ClusterNode } from "../../api/cluster.js";
import { formatBytes, formatCompact, formatDuration, formatLatency } from "../../components/format.js";
import { NodeList, RowName } from "../../components/node-list.js";
import { Condition } from "../../components/nodes.js";
import { Panel } from "../../components/page.js";
import { ShareBar } from "../../components/share-bar.js";
import { ChangeDialog, changesFor, type Change } from "./changes.js";

/** Bars turn orange from this share on. */
const HIGH_SHARE = 0.8;

/** The columns of stats. A node that does not respond has only the first. */
const STATS: Readonly<Record<string, (node: ClusterNode) => string | number | undefined>> = {
  Replicas: ({ replicas }) => replicas,
  Leads: ({ details }) => details?.leaders,
  "Requests/s": ({ load }) => load && formatCompact(load.requestsPerSecond),
  p99: ({ load }) => load?.p99Ms && formatLatency(load.p99Ms),
  Memory: ({ load }) => load && formatBytes(load.memoryBytes),
};

export function NodeTable({ cluster: { nodes, topology } }: { readonly cluster: Cluster }) {
  const [change, setChange] = useState<Change>();
  const rebalance = () =>
    setChange({ title: "Rebalance", action: "Rebalance", plan: { change: "rebalance" } });
  return (
    <Panel
      title="Nodes"
      description={[
        isLarge(nodes) && "Problems come first. A group shows its worst p99, CPU, disk and uptime.",
        idleNote(nodes, topology.partitions.length),
      ]
        .filter(Boolean)
        .join(" ")}
      pb={6}
      actions={
        <Button variant="default" size="xs" onClick={rebalance}>
          Rebalance
        </Button>
      }
    >
      <NodeList
        nodes={nodes}
        head={
          <>
            {["Node", "State", "Zone"].map((title) => (
              <Table.Th key={title}>{title}</Table.Th>
            ))}
            {Object.keys(STATS).map((title) => (
              <Table.Th key={title} ta="right">
                {title}
              </Table.Th>
            ))}
            <Table.Th pl="md">CPU</Table.Th>
            {["Disk", "Release", "Uptime"].map((title) => (
              <Table.Th key={title}>{title}</Table.Th>
            ))}
            <Table.Th w={1}>
              <VisuallyHidden>Actions</VisuallyHidden>
            </Table.Th>
          </>
        }
      >
        {(row) => <Row key={row.nodeId} nodes={nodes} node={row} onChange={setChange} />}
      </NodeList>
      {change && <ChangeDialog change={change} nodes={nodes} onClose={() => setChange(undefined)} />}
    </Panel>
  );
}

function Row({
  nodes,
  node,
  onChange,
}: {
  readonly nodes: readonly ClusterNode[];
  readonly node: NodeRow;
  readonly onChange: (change: Change) => void;
}) {
  const { details, load } = node;
  const bar = (share: number | undefined) =>
    share === undefined ? "–" : <ShareBar share={share} color={share < HIGH_SHARE ? "teal.6" : "orange"} />;
  const problem = details?.diskProblem || (node.draining ? "" : details?.waitingFor);
  return (
    <Table.Tr>
      <Table.Td>
        <RowName nodes={nodes} row={node} />
        {nodes.some(({ name, machine }) => machine !== name) && (
          <Text size="xs" c="dimmed">
            on {node.machine}
          </Text>
        )}
      </Table.Td>
      <Table.Td>
        <Condition node={node} />
        {problem && (
          <Text size="xs" c="dimmed" w={160} style={{ whiteSpace: "normal" }}>
            {problem}
          </Text>
        )}
      </Table.Td>
      <Table.Td>{node.zone}</Table.Td>
      {Object.entries(STATS).map(([title, of]) => (
        <Table.Td key={title} ta="right">
          {of(node) ?? "–"}
        </Table.Td>
      ))}
      <Table.Td pl="md">{bar(load?.cpu)}</Table.Td>
      <Table.Td>{bar(load && details && load.diskBytesUsed / details.diskBytes)}</Table.Td>
      <Table.Td>{details?.version ?? "–"}</Table.Td>
      <Table.Td>{details ? formatDuration(details.uptimeMs) : "–"}</Table.Td>
      <Table.Td>
        {node.nodes.length === 1 && (
          <Menu position="bottom-end">
            <Menu.Target>
              <ActionIcon
                variant="subtle"
                color="gray"
                display="flex"
                aria-label={`Actions for ${node.name}`}
              >
                <KebabHorizontalIcon />
              </ActionIcon>
            </Menu.Target>
            <Menu.Dropdown>
              {changesFor(node).map((change) => (
                <Menu.Item
                  key={change.action}
                  color={change.isDestructive ? "red" : undefined}
                  onClick={() => onChange(change)}
                >
                  {change.action}…
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        )}
      </Table.Td>
    </Table.Tr>
  );
}
