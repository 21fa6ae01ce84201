/** The progress of a split. */
import { Progress, Text } from "@mantine/core";
import type { Topology } from "../api/cluster.js";
import { Panel } from "./page.js";

/** Shows nothing unless a split is under way. */
export function Split({ topology: { split, partitions } }: { readonly topology: Topology }) {
  if (split === undefined) return null;
  const total = split.count / 2;
  const done = partitions.length - total;
  return (
    <Panel
      title={split.isCanceled ? "Canceling the split" : "Splitting partitions"}
      description={`${done} of ${total} split, on the way to ${split.count} partitions`}
    >
      <Progress value={(100 * done) / total} color="blue" aria-label="Partitions split" />
      {split.waitingFor !== "" && (
        <Text size="xs" c="dimmed" mt={6}>
          Waiting for {split.waitingFor}
        </Text>
      )}
    </Panel>
  );
}
