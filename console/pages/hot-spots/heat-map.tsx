/** The load of the partitions over time, with one pixel of a canvas for each cell. */
import { Box, Group, Stack, Text } from "@mantine/core";
import { useEffect, useMemo, useRef, useState, type MouseEvent } from "react";
import type { RouteOutput } from "../../../node/admin/api/routes.js";
import { addressOf, navigate } from "../../api/address.js";
import { formatCompact, formatTime } from "../../components/format.js";

const HEIGHT = 256;
const COLUMNS_MIN = 12;
const AXIS_LABELS = 5;

/** From transparent through amber to crimson, which works on a light and on a dark background. */
function heatColor(level: number): string {
  return `hsl(${46 - 58 * level} 90% ${56 - 6 * level}% / ${Math.min(1, level * 1.7)})`;
}

export function HeatMap({ heat }: { readonly heat: RouteOutput<"heat"> }) {
  const { points, stepMs, partitionsPerRow } = heat;
  const canvas = useRef<HTMLCanvasElement>(null);
  const [pointed, setPointed] = useState<{ column: number; row: number }>();
  const endMs = points.at(-1)!.atMs;
  const rowCount = points.at(-1)!.rows.length;
  const { columns, max } = useMemo(() => {
    const stepsAgo = (atMs: number): number => Math.round((endMs - atMs) / stepMs);
    const byAge = new Map(points.map((point) => [stepsAgo(point.atMs), point]));
    const length = Math.max(COLUMNS_MIN, stepsAgo(points[0]!.atMs) + 1);
    return {
      columns: Array.from({ length }, (_, column) => byAge.get(length - 1 - column)),
      max: Math.max(1, ...points.map(({ rows }) => Math.max(...rows))),
    };
  }, [points, endMs, stepMs]);

  useEffect(() => {
    const context = canvas.current!.getContext("2d")!;
    context.clearRect(0, 0, columns.length, rowCount);
    columns.forEach((point, column) =>
      point?.rows.forEach((rate, row) => {
        // The square root keeps ordinary load visible beside a hot partition.
        context.fillStyle = heatColor(Math.sqrt(rate / max));
        context.fillRect(column, row, 1, 1);
      }),
    );
  }, [columns, rowCount, max]);

  const cellAt = ({ currentTarget, clientX, clientY }: MouseEvent) => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    const within = (share: number, count: number) =>
      Math.max(0, Math.min(count - 1, Math.floor(share * count)));
    return {
      column: within((clientX - left) / width, columns.length),
      row: within((clientY - top) / height, rowCount),
    };
  };
  const nameOf = (row: number): string =>
    partitionsPerRow === 1
      ? `Partition ${row}`
      : `Partitions ${row * partitionsPerRow} to ${(row + 1) * partitionsPerRow - 1}`;
  const point = pointed && columns[pointed.column];
  const spread = (count: number): number[] => [
    ...new Set(
      Array.from({ length: AXIS_LABELS }, (_, i) => Math.round((i * (count - 1)) / (AXIS_LABELS - 1))),
    ),
  ];

  return (
    <Box
      display="grid"
      c="dimmed"
      fz="xs"
      style={{ gridTemplateColumns: "auto minmax(0, 1fr)", gap: 6, fontVariantNumeric: "tabular-nums" }}
    >
      <Box
        display="grid"
        h={HEIGHT}
        lh={0}
        style={{ gridTemplateRows: `repeat(${rowCount}, 1fr)`, placeItems: "center end" }}
      >
        {spread(rowCount).map((row) => (
          <span key={row} style={{ gridRow: row + 1 }}>
            {row * partitionsPerRow}
          </span>
        ))}
      </Box>
      <canvas
        ref={canvas}
        width={columns.length}
        height={rowCount}
        role="img"
        aria-label="Heat map of the partitions over time. The busiest partitions are also listed below."
        style={{
          width: "100%",
          height: HEIGHT,
          imageRendering: "pixelated",
          background: "var(--covey-page)",
          borderRadius: 4,
          cursor: "crosshair",
        }}
        onMouseMove={(event) => setPointed(cellAt(event))}
        onMouseLeave={() => setPointed(undefined)}
        onClick={(event) =>
          navigate(addressOf("/ring", { partition: String(cellAt(event).row * partitionsPerRow) }))
        }
      />
      <span />
      <Stack gap="xs">
        <Group justify="space-between" gap={0} wrap="nowrap">
          {spread(columns.length).map((column) => (
            <span key={column}>
              {formatTime(endMs - (columns.length - 1 - column) * stepMs).slice(
                0,
                columns.length < 60 ? undefined : -3,
              )}
            </span>
          ))}
        </Group>
        <Group justify="space-between" gap="xs">
          <Text size="xs">
            {point
              ? `${nameOf(pointed.row)} at ${formatTime(point.atMs)}: ${formatCompact(point.rows[pointed.row] ?? 0)} per second`
              : "Click a row to see it on the ring."}
          </Text>
          <Group gap={6}>
            0
            <Box
              w={96}
              h={8}
              bdrs={4}
              style={{ background: `linear-gradient(to right, ${[0, 0.33, 0.66, 1].map(heatColor).join()})` }}
            />
            {formatCompact(max)} per second
          </Group>
        </Group>
      </Stack>
    </Box>
  );
}
