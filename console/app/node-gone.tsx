import { Alert, Button, Group, Loader, Text } from "@mantine/core";
import { useAdmin } from "../api/clients.js";

const LINKS_MAX = 4;

/** Says that the node that served the page is gone, and links to the same view on the nodes that the page knows. */
export function NodeGone() {
  const known = useAdmin("nodes", undefined, { enabled: false }).data;
  const others = known?.nodes.filter(({ nodeId, reachable }) => reachable && nodeId !== known.nodeId) ?? [];
  return (
    <Alert
      color="yellow"
      mb="md"
      pos="sticky"
      top={60}
      style={{ zIndex: 50 }}
      icon={<Loader size={16} color="yellow" />}
      title={`${location.host} is not responding`}
    >
      <Group justify="space-between" gap="xs">
        <Text>What you see is out of date. The page continues when the node is back.</Text>
        <Group gap="xs">
          {others.slice(0, LINKS_MAX).map(({ nodeId, name, adminAddress }) => (
            <Button
              key={nodeId}
              component="a"
              variant="default"
              size="compact-xs"
              href={`//${adminAddress}/${location.hash}`}
            >
              Open on {name}
            </Button>
          ))}
        </Group>
      </Group>
    </Alert>
  );
}
