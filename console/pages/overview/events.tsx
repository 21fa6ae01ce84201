import { Box, Group, Stack, Text } from "@mantine/core";
import { AlertFillIcon, DotFillIcon, XCircleFillIcon } from "@primer/octicons-react";
import { useAdmin } from "../../api/clients.js";
import { SLOW } from "../../api/cluster.js";
import { formatTime } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { Loaded } from "../../components/states.js";

const DAY_MS = 86_400_000;

const SEVERITIES = {
  info: { Icon: DotFillIcon, color: "gray.5" },
  warning: { Icon: AlertFillIcon, color: "yellow.7" },
  error: { Icon: XCircleFillIcon, color: "red.5" },
};

export function Events() {
  const query = useAdmin("events", {}, SLOW);
  return (
    <Panel title="Recent events" h="100%">
      <Loaded query={query}>
        {({ events }) => (
          <Stack
            gap={8}
            mah={232}
            role="group"
            aria-label="Newest first"
            tabIndex={0}
            style={{ overflowY: "auto" }}
          >
            {events.length === 0 && <Text c="dimmed">Changes to nodes and tables will appear here.</Text>}
            {events.toReversed().map(({ atMs, severity, message }) => {
              const { Icon, color } = SEVERITIES[severity];
              const date = new Date(atMs);
              return (
                <Group key={atMs} gap="xs" wrap="nowrap" align="flex-start">
                  <Box c={color} display="flex" pt={3}>
                    <Icon size={14} aria-label={severity} />
                  </Box>
                  <Text flex={1} style={{ overflowWrap: "anywhere" }}>
                    {message}
                  </Text>
                  <Text
                    c="dimmed"
                    title={date.toLocaleString()}
                    style={{ fontVariantNumeric: "tabular-nums" }}
                  >
                    {Date.now() - atMs < DAY_MS ? formatTime(atMs) : date.toLocaleDateString()}
                  </Text>
                </Group>
              );
            })}
          </Stack>
        )}
      </Loaded>
    </Panel>
  );
}
