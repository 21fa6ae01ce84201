import { Group, Text } from "@mantine/core";
import mark from "./logo.svg";

export function Logo({ size = 28 }: { readonly size?: number }) {
  return (
    <Group gap={size / 3} wrap="nowrap">
      <img src={mark} alt="" width={size} height={size} />
      <Text span fz={size * 0.66} fw={700} lts="-0.02em" c="var(--mantine-color-text)">
        Covey
      </Text>
    </Group>
  );
}
