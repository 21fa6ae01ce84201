/** The progress of a topology change. */
import { Button, Progress, Text } from "@mantine/core";
import { useState } from "react";
import { useClients } from "../api/clients.js";
import type { Topology } from "../api/cluster.js";
import { ConfirmDialog } from "./confirm-dialog.js";
import { counted, formatBytes, formatDuration } from "./format.js";
import { Panel } from "./page.js";

const REASONS_MAX = 3;

/** Shows nothing while no partition has to move. */
export function Moves({ topology: { progress, waiting } }: { readonly topology: Topology }) {
  const { admin } = useClients();
  const [isCanceling, setIsCanceling] = useState(false);
  const { partitionsDone, partitionsLeft, bytesLeft, msLeft } = progress;
  if (partitionsLeft === 0) return null;
  const total = partitionsDone + partitionsLeft;
  const time = msLeft === undefined ? "" : `, about ${formatDuration(msLeft)} left`;
  const reasons = [...new Set(waiting.map(({ reason }) => reason))].slice(0, REASONS_MAX);
  return (
    <Panel
      title="Moving partitions"
      description={`${partitionsDone} of ${counted(total, "partition")} moved, ${formatBytes(bytesLeft)} to copy${time}`}
      actions={
        <Button variant="default" size="xs" onClick={() => setIsCanceling(true)}>
          Revert the moves
        </Button>
      }
    >
      <Progress value={(100 * partitionsDone) / total} color="blue" aria-label="Partitions moved" />
      {reasons.map((reason) => (
        <Text key={reason} size="xs" c="dimmed" mt={6}>
          {reason.replace(/^./, (first) => first.toUpperCase())}
        </Text>
      ))}
      {isCanceling && (
        <ConfirmDialog
          title="Revert the unfinished moves?"
          action="Revert"
          onConfirm={() => admin.call("cancel", {})}
          onClose={() => setIsCanceling(false)}
        >
          <Text>Nodes that were leaving stay in the cluster. Finished moves are kept.</Text>
        </ConfirmDialog>
      )}
    </Panel>
  );
}
