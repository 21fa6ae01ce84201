/** A table's restorable times, gaps and backups along a line. All times are Unix seconds. */
import { Box, Group, Slider, Text } from "@mantine/core";
import type { CSSProperties } from "react";
import type { Backup, TableState } from "./queries.js";
import "./timeline.css";
import { formatSecond } from "./times.js";

/** The arrow keys cross the line in at most this many steps, each of which is one of these lengths. */
const STEPS_MAX = 200;
const STEP_SECONDS = [1, 5, 15, 30, 60, 300, 600, 1_800, 3_600, 21_600];

interface TrackProps {
  readonly table: TableState;
  readonly backups: readonly Backup[];
  readonly from: number;
  readonly to: number;
}

/** Only a picture. The page says the same in words. */
export function Track({ table, backups, from, to }: TrackProps) {
  const percentOf = (second: number): number =>
    100 * Math.min(Math.max((second - from) / Math.max(to - from, 1), 0), 1);
  const parts = (className: string, spans: readonly { from: number; to?: number | undefined }[]) =>
    spans.flatMap(({ from: start, to: end = to }) => {
      if (end < from) return [];
      const style: CSSProperties = {
        left: `${percentOf(start)}%`,
        width: `${percentOf(end) - percentOf(start)}%`,
      };
      return <span key={start} className={className} style={style} />;
    });
  // Backups that would cover each other share a mark.
  const marks = new Set(
    backups
      .filter(
        ({ BackupStatus, BackupCreationDateTime: second }) => BackupStatus === "AVAILABLE" && second! >= from,
      )
      .map(({ BackupCreationDateTime: second }) => Math.round(2 * percentOf(second!)) / 2),
  );
  return (
    <div className="covey-track" aria-hidden>
      {parts("covey-restorable", table.window)}
      {parts("covey-gap", table.gaps)}
      {[...marks].map((percent) => (
        <span key={percent} className="covey-backup" style={{ left: `${percent}%` }} />
      ))}
    </div>
  );
}

interface TimelineProps extends TrackProps {
  readonly value: number;
  readonly onChange: (second: number) => void;
}

export function Timeline({ value, onChange, ...track }: TimelineProps) {
  const { from, to, table } = track;
  const key = (className: string, label: string) => (
    <Group gap={6} wrap="nowrap">
      <span className={`covey-key ${className}`} />
      <Text size="xs" c="dimmed">
        {label}
      </Text>
    </Group>
  );
  return (
    <Box>
      <div className="covey-timeline">
        <Track {...track} />
        <Slider
          min={from}
          max={Math.max(to, from + 1)}
          step={STEP_SECONDS.find((step) => (to - from) / step <= STEPS_MAX) ?? STEP_SECONDS.at(-1)}
          value={Math.min(Math.max(value, from), to)}
          onChange={(second) => onChange(Math.min(second, to))}
          label={null}
          thumbSize={20}
          thumbLabel="Time on the timeline"
          thumbValueText={formatSecond}
        />
      </div>
      <Group justify="space-between" wrap="nowrap" mt={6}>
        <Text size="xs" c="dimmed">
          {formatSecond(from)}
        </Text>
        <Text size="xs" c="dimmed" ta="right">
          {formatSecond(to)}
        </Text>
      </Group>
      <Group gap="md" mt="xs" aria-hidden>
        {key("covey-restorable", "Restorable")}
        {table.gaps.length > 0 && key("covey-gap", "Gap")}
        {track.backups.length > 0 && key("covey-backup", "Backup")}
      </Group>
    </Box>
  );
}
