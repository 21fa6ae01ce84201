/** The state of the object store. */
import { Alert, Badge, Card, Code, Group, Text } from "@mantine/core";
import { AlertIcon } from "@primer/octicons-react";
import { nameFew } from "../../../node/admin/api/node-groups.js";
import { formatBytes, formatCount, formatDate, formatDuration } from "../../components/format.js";
import { Fact } from "../../components/page.js";
import type { BackupStatus } from "./queries.js";

export function Store({ status }: { readonly status: BackupStatus }) {
  const { store, nodes, backups, lagSeconds, restoreTest } = status;
  const [state, color] = nodes.some(({ storeProblem }) => storeProblem)
    ? ["Unavailable", "red"]
    : store!.isUsed
      ? ["Available", "teal"]
      : ["Not used yet", "gray"];
  return (
    <Card component="section" aria-label="Object store">
      <Group gap="md" align="flex-start" style={{ columnGap: 40 }}>
        <Fact label="Object store">
          <Badge color={color}>{state}</Badge>
        </Fact>
        <Fact label="Backups">{formatCount(backups.available)}</Fact>
        <Fact label="Size before compression">{formatBytes(backups.bytes)}</Fact>
        {lagSeconds !== undefined && (
          <Fact label="Latest restorable time">{formatDuration(Math.max(lagSeconds, 1) * 1_000)} ago</Fact>
        )}
        {restoreTest && store!.isUsed && (
          <Fact label="Last restore test passed">
            {restoreTest.passedAtMs === undefined ? "Not yet" : formatDate(restoreTest.passedAtMs)}
          </Fact>
        )}
      </Group>
      <Text size="xs" c="dimmed" ff="monospace" mt="md" style={{ overflowWrap: "anywhere" }}>
        {store!.location.replace(/\/$/, "")}/{store!.bucket}
      </Text>
    </Card>
  );
}

/** Shows nothing while all nodes can use the store. */
export function StoreProblems({ status }: { readonly status: BackupStatus }) {
  const nodes = status.nodes.filter(({ storeProblem }) => storeProblem);
  if (nodes.length === 0) return null;
  const problems = [...new Set(nodes.map(({ storeProblem }) => storeProblem))];
  const fullest = status.nodes.reduce((a, b) => (b.backlogBytes > a.backlogBytes ? b : a));
  return (
    <Alert color="red" icon={<AlertIcon />} title="The object store cannot be used">
      {problems.map((problem) => (
        <Text key={problem} style={{ overflowWrap: "anywhere" }}>
          {nameFew(nodes.flatMap(({ name, storeProblem }) => (storeProblem === problem ? name : [])))}:{" "}
          {problem}
        </Text>
      ))}
      <Text mt="xs">
        Writes are not affected.
        {fullest.backlogBytes > 0 &&
          ` Changes wait on the nodes' disks: ${formatBytes(fullest.backlogBytes)} on ${fullest.name}. ` +
            `Beyond ${formatBytes(fullest.backlogBytesMax)}, the restorable times get a gap.`}
      </Text>
      {status.deleting?.map(({ name, waitsFor }) => (
        <Text key={name} mt="xs" style={{ overflowWrap: "anywhere" }}>
          {name} is still being deleted: it waits for {waitsFor}. To give that backup up, run{" "}
          <Code>covey backup skip-last {name}</Code>.
        </Text>
      ))}
    </Alert>
  );
}
