/** Which node holds and leads which partition, and where a key lives. */
import { Alert, Card, Grid, Group, Stack, Table, Text } from "@mantine/core";
import { AlertIcon } from "@primer/octicons-react";
import { useMemo, useState, type CSSProperties } from "react";
import { healthOf } from "../../../node/admin/api/summary.js";
import { useAddress } from "../../api/address.js";
import { useAdmin } from "../../api/clients.js";
import { LIVE, useCluster, type Cluster, type ClusterNode } from "../../api/cluster.js";
import { Moves } from "../../components/moves.js";
import { Condition, NodeName } from "../../components/nodes.js";
import { Page, Panel, Scrollable } from "../../components/page.js";
import { Split } from "../../components/split.js";
import { Loaded } from "../../components/states.js";
import { FollowKey } from "./follow-key.js";
import { PartitionPanel } from "./partition-panel.js";
import { MARKS, partitionsOf, type Partition } from "./partitions.js";
import { DOWN_COLOR, RingPicture, ROLE_STYLES } from "./ring-picture.js";

export default function RingPage() {
  return (
    <Page
      title="Ring"
      description="A key's hash selects its partition. One of the partition's replicas is its leader."
    >
      <Loaded query={useCluster()} height={400}>
        {(cluster) => <Ring cluster={cluster} />}
      </Loaded>
    </Page>
  );
}

function Ring({ cluster }: { readonly cluster: Cluster }) {
  const { nodes, topology } = cluster;
  const { parameters, setParameters } = useAddress();
  const { table = "", key = "" } = parameters;
  const live = useAdmin("partitions", undefined, LIVE).data;
  const located = useAdmin("locate", { table, key }, { enabled: table !== "" && key !== "" });
  const partitions = useMemo(() => partitionsOf(topology, live), [topology, live]);
  const [pointed, setPointed] = useState<number>();
  const selected = Number(parameters.partition);
  // During a split, a key's partition can be newer than the topology.
  const current = [pointed, selected, located.data?.partition].find(
    (id) => id !== undefined && id in partitions,
  );
  const { level, sentence } = healthOf(cluster, topology);
  return (
    <>
      {level !== "healthy" && (
        <Alert color={level === "degraded" ? "yellow" : "red"} icon={<AlertIcon />} py="xs">
          {sentence}
        </Alert>
      )}
      <Split topology={topology} />
      <Moves topology={topology} />
      <Grid>
        <Grid.Col span={{ base: 12, md: 7.5 }}>
          <Card>
            <RingPicture
              nodes={nodes}
              partitions={partitions}
              current={current}
              token={located.data?.token}
              onPoint={setPointed}
              onSelect={(partition) => setParameters({ partition: String(partition) }, { replace: true })}
            />
            <Legend partitions={partitions} />
          </Card>
        </Grid.Col>
        <Grid.Col span={{ base: 12, md: 4.5 }}>
          <Stack>
            <FollowKey located={located} />
            <PartitionPanel nodes={nodes} partitions={partitions} id={current} />
            <Holdings nodes={nodes} partitions={partitions} />
          </Stack>
        </Grid.Col>
      </Grid>
    </>
  );
}

function Legend({ partitions }: { readonly partitions: readonly Partition[] }) {
  const entries: [string, CSSProperties][] = [
    ...Object.entries(ROLE_STYLES),
    ["node down", { ...ROLE_STYLES.follower, color: DOWN_COLOR }],
    ...Object.entries(MARKS).flatMap(([name, { label, color }]): [string, CSSProperties][] => {
      const count = partitions.filter(({ mark }) => mark === name).length;
      return count === 0
        ? []
        : [[`${label}: ${count}`, { fill: color, height: 4, transform: "translateY(4px)" }]];
    }),
  ];
  return (
    <Group justify="center" mt="sm" style={{ rowGap: 4 }} role="group" aria-label="Legend">
      {entries.map(([label, style]) => (
        <Group key={label} gap={6} c="teal.6">
          <svg width={14} height={14} aria-hidden>
            <rect x={1} y={1} width={12} height={12} rx={2} style={style} />
          </svg>
          <Text size="xs" c="dimmed">
            {label}
          </Text>
        </Group>
      ))}
    </Group>
  );
}

function Holdings({
  nodes,
  partitions,
}: {
  readonly nodes: readonly ClusterNode[];
  readonly partitions: readonly Partition[];
}) {
  const leaders = partitions.flatMap(({ replicas }) => replicas.filter(({ role }) => role === "leader"));
  return (
    <Panel title="Nodes" pb={6}>
      <Scrollable label="Table of nodes">
        <Table>
          <Table.Thead>
            <Table.Tr>
              <Table.Th>Node</Table.Th>
              <Table.Th>State</Table.Th>
              <Table.Th ta="right">Replicas</Table.Th>
              <Table.Th ta="right">Leads</Table.Th>
            </Table.Tr>
          </Table.Thead>
          <Table.Tbody>
            {nodes.map((node) => (
              <Table.Tr key={node.nodeId}>
                <Table.Td>
                  <NodeName nodes={nodes} nodeId={node.nodeId} />
                </Table.Td>
                <Table.Td>
                  <Condition node={node} />
                </Table.Td>
                <Table.Td ta="right">{node.replicas}</Table.Td>
                <Table.Td ta="right">
                  {leaders.filter(({ nodeId }) => nodeId === node.nodeId).length}
                </Table.Td>
              </Table.Tr>
            ))}
          </Table.Tbody>
        </Table>
      </Scrollable>
    </Panel>
  );
}
