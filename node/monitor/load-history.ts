/** The load of the cluster: now, and in steps over the last hour. */
import type { NodeId } from "../../core/ids.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { appendPoints, HISTORY_MS } from "../admin/api/summary.js";
import { heatOf, loadOf, type Interval } from "./load.js";
import type { PollReply, Reading } from "./poll-requests.js";

export const STEP_MS = 10_000;
const POINTS_MAX = HISTORY_MS / STEP_MS;
/** Beyond this many nodes, points keep only the total, so that the history stays within a few megabytes. */
const NODES_MAX = 100;
/** The current load covers at least this long, so that it does not jump with every request. */
export const CURRENT_MS_MIN = 1_900;

export class LoadHistory {
  load: RouteOutput<"history">["points"] = [];
  heat: RouteOutput<"heat">["points"] = [];
  /** Each node's readings from the start of its current load on, oldest first. */
  readonly #recent = new Map<NodeId, readonly Reading[]>();
  /** Each node's reading at the last point that includes it. */
  readonly #recorded = new Map<NodeId, Reading>();
  #partitionsPerRow: number | undefined;

  /** The heat map starts over if a split has changed what its rows mean. */
  setPartitionsPerRow(count: number): void {
    if (count !== (this.#partitionsPerRow ?? count)) this.heat = [];
    this.#partitionsPerRow = count;
  }

  /** Takes a node's newest reading, and returns the interval of its current load. */
  current(nodeId: NodeId, after: Reading): Interval {
    const earlier = (this.#recent.get(nodeId) ?? []).filter(
      ({ run, uptimeMs }) => run === after.run && uptimeMs < after.uptimeMs,
    );
    const oldEnough = earlier.findLastIndex(({ uptimeMs }) => after.uptimeMs - uptimeMs >= CURRENT_MS_MIN);
    const kept = earlier.slice(Math.max(0, oldEnough));
    this.#recent.set(nodeId, [...kept, after]);
    return { before: kept[0], after };
  }

  /** Adds a point. `members` names all nodes, including those without a reading. */
  record(
    atMs: number,
    members: readonly { readonly nodeId: NodeId; readonly name: string }[],
    readings: ReadonlyMap<NodeId, Reading>,
  ): void {
    const intervals = members.flatMap(({ nodeId, name }) => {
      const after = readings.get(nodeId);
      if (after === undefined) return [];
      const before = this.#recorded.get(nodeId) ?? this.#recent.get(nodeId)?.[0];
      this.#recorded.set(nodeId, after);
      return { name, before: before === after ? undefined : before, after };
    });
    const nodes =
      intervals.length > NODES_MAX ? [] : intervals.map((one) => ({ name: one.name, ...loadOf([one]) }));
    this.load = withPoint(this.load, { atMs, total: loadOf(intervals), nodes });
    this.heat = withPoint(this.heat, {
      atMs,
      rows: heatOf(intervals.filter((one) => this.#hasSameRows(one))),
    });
    for (const known of [this.#recent, this.#recorded])
      for (const nodeId of known.keys())
        if (!members.some((member) => member.nodeId === nodeId)) known.delete(nodeId);
  }

  /** Puts another node's points before this node's own. */
  adopt({ load, heat }: Pick<PollReply<"past">, "load" | "heat">): void {
    const firstMs = this.load[0]?.atMs ?? Infinity;
    this.load = [...load.filter(({ atMs }) => atMs < firstMs), ...this.load].slice(-POINTS_MAX);
    this.heat = [...heat.filter(({ atMs }) => atMs < firstMs), ...this.heat].slice(-POINTS_MAX);
  }

  #hasSameRows({ before, after }: Interval): boolean {
    const own = this.#partitionsPerRow;
    return [before, after].every((reading) => (reading?.partitionsPerRow ?? own) === own);
  }
}

/** Drops points from the future. They were made by a clock that was ahead, on this node or on the one they came from. */
function withPoint<Point extends { readonly atMs: number }>(points: readonly Point[], point: Point): Point[] {
  const earlier = points.filter(({ atMs }) => atMs < point.atMs);
  return appendPoints(earlier, [point]).slice(-POINTS_MAX);
}
