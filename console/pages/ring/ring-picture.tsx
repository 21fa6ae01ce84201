/**
 * The ring. Each partition is a slice, and each node a track that is filled where it holds a replica. In a cluster with
 * too many nodes for that, a slice shows only its own replicas. A large cluster sorts them by zone, so that zones form tracks.
 */
import { useMemo, type CSSProperties, type KeyboardEvent, type MouseEvent } from "react";
import { isLarge } from "../../../node/admin/api/node-groups.js";
import { TOKEN_COUNT } from "../../../core/token.js";
import type { ClusterNode } from "../../api/cluster.js";
import { counted, formatToken } from "../../components/format.js";
import { nodeColors } from "../../components/nodes.js";
import { cellPath, clockwise, indexAt, middleOf, pointAt, turnAt } from "./geometry.js";
import { MARKS, type Partition, type Replica } from "./partitions.js";

const HALF = 300;
const OUTER = 256;
const INNER_MIN = 112;
const TRACK_MAX = 40;
const NODE_TRACKS_MAX = 12;
const LABELS_MAX = 8;
const DIMMED = "var(--mantine-color-dimmed)";
const TEXT = "var(--mantine-color-text)";
const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
};

/** How each role is painted in its node's color. The legend uses the same styles. */
export const ROLE_STYLES: Readonly<Record<Replica["role"], CSSProperties>> = {
  leader: { fill: "currentColor" },
  follower: { fill: "currentColor", fillOpacity: 0.3 },
  incoming: { fill: "none", stroke: "currentColor", strokeDasharray: "3 2" },
};
const DOWN_COLOR = "#8a96a2";

/** Gray would be too hard to spot among the thin slices of a large cluster. */
export function downStyleOf(nodes: readonly ClusterNode[]): CSSProperties {
  return isLarge(nodes)
    ? { color: "#c92a2a", fillOpacity: 1, stroke: "currentColor" }
    : { color: DOWN_COLOR };
}

interface Props {
  readonly nodes: readonly ClusterNode[];
  readonly partitions: readonly Partition[];
  /** The partition to outline. */
  readonly current: number | undefined;
  /** The token of the key that is followed. */
  readonly token: number | undefined;
  readonly onPoint: (partition: number | undefined) => void;
  readonly onSelect: (partition: number) => void;
}

export function RingPicture({ nodes, partitions, current, token, onPoint, onSelect }: Props) {
  const count = partitions.length;
  const { layers, inner } = useMemo(() => layersOf(nodes, partitions), [nodes, partitions]);
  const order = useMemo(() => clockwise(partitions), [partitions]);
  const partitionAt = ({ currentTarget, clientX, clientY }: MouseEvent): number | undefined => {
    const { left, top, width, height } = currentTarget.getBoundingClientRect();
    const [x, y] = [((clientX - left) / width - 0.5) * 2 * HALF, ((clientY - top) / height - 0.5) * 2 * HALF];
    const radius = Math.hypot(x, y);
    return radius < inner || radius > HALF ? undefined : indexAt(partitions, turnAt(x, y));
  };
  const onClick = (event: MouseEvent): void => {
    const partition = partitionAt(event);
    if (partition !== undefined) onSelect(partition);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = KEY_STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    onPoint(undefined);
    onSelect(current === undefined ? 0 : order[(order.indexOf(current) + step + count) % count]!);
  };
  const labelStep = Math.ceil(count / LABELS_MAX);
  const caption =
    current === undefined ? counted(nodes.length, "node") : formatToken(partitions[current]!.firstToken);
  const [tail, head] = [inner - 10, OUTER + 20].map((radius) => pointAt((token ?? 0) / TOKEN_COUNT, radius));

  return (
    <svg
      viewBox={`${-HALF} ${-HALF} ${2 * HALF} ${2 * HALF}`}
      className="mantine-focus-auto"
      style={{
        display: "block",
        width: "100%",
        maxWidth: 600,
        margin: "auto",
        borderRadius: "50%",
        cursor: "pointer",
      }}
      role="slider"
      tabIndex={0}
      aria-label="Partition"
      aria-valuemin={0}
      aria-valuemax={count - 1}
      aria-valuenow={current ?? 0}
      textAnchor="middle"
      dominantBaseline="central"
      onMouseMove={(event) => onPoint(partitionAt(event))}
      onMouseLeave={() => onPoint(undefined)}
      onClick={onClick}
      onKeyDown={onKeyDown}
    >
      {layers.map(({ name, style, path }) => (
        <path key={name} d={path} style={style} />
      ))}
      {order.map(
        (id, position) =>
          position % labelStep === 0 && (
            <text key={id} {...pointAt(middleOf(partitions[id]!), OUTER + 28)} fontSize={13} fill={DIMMED}>
              {id}
            </text>
          ),
      )}
      {current !== undefined && count > 1 && (
        <path
          d={cellPath(partitions[current]!, inner - 2, OUTER + 3)}
          fill="none"
          stroke={TEXT}
          strokeWidth={2}
          strokeLinejoin="round"
        />
      )}
      {token !== undefined && (
        <g stroke={TEXT} fill={TEXT}>
          <line x1={tail!.x} y1={tail!.y} x2={head!.x} y2={head!.y} strokeWidth={1.5} strokeDasharray="4 3" />
          <circle cx={head!.x} cy={head!.y} r={5} />
        </g>
      )}
      <text y={-40} fontSize={15} fill={DIMMED}>
        {current === undefined ? "Partitions" : "Partition"}
      </text>
      <text fontSize={52} fontWeight={650} fill={TEXT}>
        {current ?? count}
      </text>
      <text y={40} fontSize={15} fill={DIMMED}>
        {current === undefined ? "on" : "from"} {caption}
      </text>
    </svg>
  );
}

/** Merges all shapes of the same style into one SVG path, to keep the DOM small with a thousand partitions. */
function layersOf(nodes: readonly ClusterNode[], partitions: readonly Partition[]) {
  const hasNodeTracks = nodes.length <= NODE_TRACKS_MAX;
  const tracks = hasNodeTracks
    ? nodes.length
    : Math.max(...partitions.map(({ replicas }) => replicas.length));
  const width = Math.min(TRACK_MAX, (OUTER - INNER_MIN) / tracks);
  const indexes = new Map(nodes.map(({ nodeId }, index) => [nodeId, index]));
  const colors = nodeColors(nodes);
  const zoneOf = ({ nodeId }: Replica): string => nodes[indexes.get(nodeId) ?? -1]?.zone ?? "";
  const layers = new Map<string, { name: string; style: CSSProperties; path: string }>();
  const add = (name: string, style: CSSProperties, path: string): void => {
    layers.set(name, { name, style, path: (layers.get(name)?.path ?? "") + path });
  };
  partitions.forEach((partition) => {
    const { replicas, mark } = partition;
    const cell = (track: number): string =>
      cellPath(partition, OUTER - (track + 1) * width + 2.5, OUTER - track * width);
    const empty = new Set(Array.from({ length: tracks }, (_, track) => track));
    const sorted = isLarge(nodes)
      ? replicas.toSorted(
          (a, b) =>
            Number(a.role === "incoming") - Number(b.role === "incoming") ||
            zoneOf(a).localeCompare(zoneOf(b)),
        )
      : replicas;
    sorted.forEach(({ nodeId, role }, position) => {
      const index = indexes.get(nodeId);
      if (index === undefined) return;
      const track = hasNodeTracks ? index : position;
      const style = nodes[index]!.reachable ? { color: colors.get(nodeId) } : downStyleOf(nodes);
      empty.delete(track);
      add(`${style.color} ${role}`, { ...ROLE_STYLES[role], ...style }, cell(track));
    });
    for (const track of empty) add("empty", { fill: DOWN_COLOR, fillOpacity: 0.06 }, cell(track));
    if (mark) add(mark, { fill: MARKS[mark].color }, cellPath(partition, OUTER + 6, OUTER + 12));
  });
  return { layers: [...layers.values()], inner: OUTER - tracks * width };
}
