import { Box, Group, Stack, Text } from "@mantine/core";
import { AlertFillIcon, DotFillIcon, XCircleFillIcon } from "@primer/octicons-react";
import { useAdmin } from "../../api/clients.js";
import { SLOW } from "../../api/cluster.js";
import { counted, formatTime } from "../../components/format.js";
import { Panel } from "../../components/page.js";
import { Loaded } from "../../components/states.js";
import { burstsOf } from "./bursts.js";

const DAY_MS = 86_400_000;

const SEVERITIES = {
  info: { Icon: DotFillIcon, color: "gray.5" },
  warning: { Icon: AlertFillIcon, color: "yellow.7" },
  error: { Icon: XCircleFillIcon, color: "red.5" },
};

export function Events({ isGrouped }: { readonly isGrouped: boolean }) {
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
            {(isGrouped ? burstsOf(events.toReversed()) : events.toReversed().map((event) => [event])).map(
              ([newest, ...others]) => {
                const { atMs, severity, message } = newest!;
                const { Icon, color } = SEVERITIES[severity];
                const date = new Date(atMs);
                return (
                  <Group key={atMs} gap="xs" wrap="nowrap" align="flex-start">
                    <Box c={color} display="flex" pt={3}>
                      <Icon size={14} aria-label={severity} />
                    </Box>
                    <Text component="div" flex={1} style={{ overflowWrap: "anywhere" }}>
                      {message}
                      {others.length > 0 && (
                        <Text component="details" size="xs" c="dimmed">
                          <summary>The same for {counted(others.length, "other node")}</summary>
                          {others.map(({ subject }) => subject).join(", ")}
                        </Text>
                      )}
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
              },
            )}
          </Stack>
        )}
      </Loaded>
    </Panel>
  );
}
