/** The backups, restores, exports, imports and verifications that are running, and those that have failed. */
import { Box, Group, Progress, Spoiler, Stack, Text } from "@mantine/core";
import { counted, formatDate, formatDuration, formatPercent } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import type { BackupStatus } from "./queries.js";

const TITLES: Readonly<Record<BackupStatus["running"][number]["kind"], string>> = {
  backup: "Backup of",
  restore: "Restore into",
  import: "Import into",
  "bulk-load": "Bulk load into",
  export: "Export of",
  verification: "Verification of",
};

export function Jobs({ status: { running, failures, nowSecond } }: { readonly status: BackupStatus }) {
  return (
    <>
      {running.length > 0 && (
        <Panel title="Running">
          <Stack gap="sm">
            {running.map(({ kind, id, table, startedAtMs, fraction, itemCount }) => {
              const title = `${TITLES[kind]} ${table}`;
              const facts = [
                fraction !== undefined && formatPercent(fraction),
                itemCount && counted(itemCount, "item"),
                `started ${formatDuration(Math.max(nowSecond * 1_000 - startedAtMs, 1_000))} ago`,
              ];
              return (
                <Box key={kind + id}>
                  <Heading title={title} detail={facts.filter(Boolean).join(", ")} />
                  {fraction !== undefined && (
                    <Progress value={100 * fraction} color="blue" mt={4} aria-label={title} />
                  )}
                </Box>
              );
            })}
          </Stack>
        </Panel>
      )}
      {failures.length > 0 && (
        <Panel title="Failed in the last 24 hours">
          <Spoiler maxHeight={160} showLabel={`Show all ${failures.length}`} hideLabel="Show fewer">
            <Stack gap="sm">
              {failures.map(({ kind, id, table, endedAtMs, message }) => (
                <Box key={kind + id}>
                  <Heading title={`${TITLES[kind]} ${table}`} detail={formatDate(endedAtMs)} />
                  <Text c="var(--mantine-color-error)" style={{ overflowWrap: "anywhere" }}>
                    {message}
                  </Text>
                </Box>
              ))}
            </Stack>
          </Spoiler>
        </Panel>
      )}
    </>
  );
}

function Heading({ title, detail }: Readonly<Record<"title" | "detail", string>>) {
  return (
    <Group justify="space-between" gap={0} style={{ columnGap: 16, overflowWrap: "anywhere" }}>
      <Text fw={500}>{title}</Text>
      <Text size="xs" c="dimmed">
        {detail}
      </Text>
    </Group>
  );
}
