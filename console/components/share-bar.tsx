import { Group, Progress, Text } from "@mantine/core";
import { formatPercent } from "./format.js";

/** A small bar with its percentage. `share` is from 0 to 1. */
export function ShareBar({ share, color }: { readonly share: number; readonly color?: string }) {
  return (
    <Group gap={8} wrap="nowrap">
      <Text w={36}>{formatPercent(share)}</Text>
      <Progress value={share * 100} color={color} size={6} miw={44} flex={1} aria-hidden />
    </Group>
  );
}
