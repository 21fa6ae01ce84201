/** Lines over time, drawn by uPlot. */
import "uplot/dist/uPlot.min.css";
import { useComputedColorScheme, useMantineTheme } from "@mantine/core";
import { useElementSize } from "@mantine/hooks";
import { useEffect, useEffectEvent, useRef } from "react";
import uPlot from "uplot";
import { formatTime } from "../../components/format.js";

const HEIGHT = 130;
/** A young cluster's first points do not stretch across the whole chart. */
const SPAN_MS_MIN = 60_000;

export interface Series {
  readonly label: string;
  readonly color: string;
  /** One for each time; null leaves a gap. */
  readonly values: readonly (number | null)[];
}

interface Props {
  readonly label: string;
  readonly timesMs: readonly number[];
  readonly series: readonly Series[];
  /** For the vertical axis. */
  readonly format: (value: number) => string;
  /** Gets the index of the time under the pointer, or undefined when it leaves. */
  readonly onPoint: (index: number | undefined) => void;
}

export function TimeChart({ label, timesMs, series, format, onPoint }: Props) {
  const { ref, width } = useElementSize<HTMLDivElement>();
  const holder = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot>(undefined);
  const { colors, fontFamily } = useMantineTheme();
  const isDark = useComputedColorScheme() === "dark";
  const lineColors = series.map(({ color }) => color).join();

  const create = useEffectEvent(() => {
    const axis = {
      stroke: isDark ? colors.dark[2] : colors.gray[6],
      font: `11px ${fontFamily}`,
      ticks: { show: false },
    };
    const options: uPlot.Options = {
      width,
      height: HEIGHT,
      ms: 1,
      padding: [8, 16, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, sync: { key: "load" } },
      scales: {
        x: { range: (_, __, max) => [Math.min(plot.current?.data[0][0] ?? max, max - SPAN_MS_MIN), max] },
        y: { range: (_, __, max) => [0, max > 0 ? max * 1.15 : 1] },
      },
      axes: [
        {
          ...axis,
          size: 22,
          space: 80,
          grid: { show: false },
          values: (_, times, __, ___, stepMs) =>
            times.map((atMs) => formatTime(atMs).slice(0, stepMs < 60_000 ? undefined : -3)),
        },
        {
          ...axis,
          size: 52,
          space: 28,
          grid: { stroke: isDark ? colors.dark[5] : colors.gray[1], width: 1 },
          values: (_, values) => values.map(format),
        },
      ],
      series: [
        {},
        ...series.map(({ color }) => ({
          stroke: color,
          width: 1.75,
          fill: series.length > 3 || !color.startsWith("#") ? undefined : `${color}1c`,
          points: { show: false },
        })),
      ],
      hooks: { setCursor: [({ cursor }) => onPoint(cursor.idx ?? undefined)] },
    };
    return new uPlot(options, [], holder.current!);
  });

  useEffect(() => {
    if (width === 0) return;
    const created = (plot.current = create());
    return () => {
      plot.current = undefined;
      created.destroy();
    };
  }, [width, isDark, lineColors]);
  useEffect(() => {
    plot.current?.setData([[...timesMs], ...series.map(({ values }) => [...values])]);
  }, [width, isDark, timesMs, series]);

  return (
    <div ref={ref} role="img" aria-label={label} style={{ height: HEIGHT, position: "relative" }}>
      <div ref={holder} style={{ position: "absolute" }} />
    </div>
  );
}
