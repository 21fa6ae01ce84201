/** How nodes look on every page. */
import { Badge, Box, Group, Text } from "@mantine/core";
import { isLarge } from "../../node/admin/api/node-groups.js";
import { conditionOf } from "../../node/admin/api/summary.js";
import type { ClusterNode } from "../api/cluster.js";

/** None is red, which is for failures. Neighbors also differ for people who confuse red and green. */
const NODE_COLORS = ["#17a589", "#4c7df0", "#f0a22e", "#a468e0", "#2bb3d6", "#e56fa8", "#8fb339", "#c4804f"];
/** Spreads any number of further hues evenly. */
const GOLDEN_ANGLE = 137.5;

const CONDITION_COLORS: Readonly<Record<ReturnType<typeof conditionOf>, string>> = {
  up: "teal",
  joining: "blue",
  leaving: "blue",
  draining: "yellow",
  "not ready": "yellow",
  suspect: "yellow",
  unreachable: "red",
  dead: "red",
  left: "gray",
};

/** Returns the colors by node id. Nobody can tell hundreds apart, so in a large cluster each zone has one. */
export function nodeColors(nodes: readonly ClusterNode[]): Map<string, string> {
  const zones = [...new Set(nodes.map(({ zone }) => zone))].sort();
  return new Map(
    nodes.map(({ nodeId, zone }, index) => [nodeId, colorAt(isLarge(nodes) ? zones.indexOf(zone) : index)]),
  );
}

function colorAt(index: number): string {
  return NODE_COLORS[index] ?? `hsl(${(index * GOLDEN_ANGLE) % 360} 55% 55%)`;
}

export function Swatch({ color }: { readonly color: string }) {
  return <Box w={10} h={10} bdrs={3} flex="none" style={{ background: color }} />;
}

/** A node's name with its color. A node that is no longer a member shows its id. */
export function NodeName({
  nodes,
  nodeId,
}: {
  readonly nodes: readonly ClusterNode[];
  readonly nodeId: string;
}) {
  return (
    <Group gap={8} wrap="nowrap" miw={0}>
      <Swatch color={nodeColors(nodes).get(nodeId) ?? "gray"} />
      <Text fw={600} truncate maw={220}>
        {nodes.find((node) => node.nodeId === nodeId)?.name ?? nodeId}
      </Text>
    </Group>
  );
}

export function Condition({ node }: { readonly node: ClusterNode }) {
  const condition = conditionOf(node);
  return (
    <Badge color={CONDITION_COLORS[condition]} miw="max-content">
      {condition}
    </Badge>
  );
}
