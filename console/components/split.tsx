/** The progress of a split. */
import { Progress, Text } from "@mantine/core";
import { splitProgress } from "../../node/admin/api/summary.js";
import type { Topology } from "../api/cluster.js";
import { Panel } from "./page.js";

/** Shows nothing unless a split is under way. */
export function Split({ topology: { split, partitions } }: { readonly topology: Topology }) {
  if (split === undefined) return null;
  const { text, share } = splitProgress(split, partitions.length);
  return (
    <Panel title={split.isCanceled ? "Canceling the split" : "Splitting partitions"} description={text}>
      <Progress value={100 * share} color="blue" aria-label="Partitions split" />
      {split.waitingFor !== "" && (
        <Text size="xs" c="dimmed" mt={6}>
          Waiting for {split.waitingFor}
        </Text>
      )}
    </Panel>
  );
}
