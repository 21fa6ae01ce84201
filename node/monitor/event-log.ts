/**
 * Recent events of the cluster. Every node sees gossip, the topology and the catalog, so each derives the events itself
 * by comparing two views. No events are sent between running nodes, and so there are no duplicates to remove.
 */
import type { NodeId } from "../../core/ids.js";
import type { Balancing } from "../../ring/topology.js";
import type { RouteOutput } from "../admin/api/routes.js";
import { describeMove } from "./balancing.js";

const EVENTS_MAX = 200;
/** A large cluster keeps more, so that the events of a zone that fails and returns do not push out all others. */
const EVENTS_PER_NODE = 4;
/** An event that is further in the future than this was dated by a clock that has since been set back. */
const AHEAD_MS_MAX = 10_000;

type ClusterEvent = RouteOutput<"events">["events"][number];
type Change = Omit<ClusterEvent, "atMs">;

export interface NodeView {
  readonly name: string;
  /** Undefined while gossip does not know the node. */
  readonly state: "alive" | "suspect" | "dead" | "left" | undefined;
  readonly draining: boolean;
  /** Undefined until the node has replied. */
  readonly diskProblem: string | undefined;
}

export interface ClusterView {
  readonly nodes: ReadonlyMap<NodeId, NodeView>;
  readonly isMoving: boolean;
  readonly partitionCount: number;
  /** The number of partitions that the split under way will end with. */
  readonly splitCount: number | undefined;
  readonly balancing?: Balancing | undefined;
  readonly hasLostMajority: boolean;
  /** Names by table id. Pass the same map while nothing changes. */
  readonly tables: ReadonlyMap<number, string>;
}

const STATE_CHANGES = {
  alive: ["nodeUp", "info", "is up"],
  suspect: ["nodeSuspect", "warning", "is not responding"],
  dead: ["nodeDead", "error", "is dead"],
  left: ["nodeLeft", "info", "has stopped"],
} as const;

export class EventLog {
  #events: readonly ClusterEvent[] = [];
  #view: ClusterView;
  readonly #start: ClusterEvent;

  /** Begins with the start of the node `name`. */
  constructor(atMs: number, name: string, view: ClusterView) {
    this.#view = view;
    this.#start = { atMs, ...change(...STATE_CHANGES.alive, name) };
    this.#events = [this.#start];
  }

  /** Oldest first. */
  get events(): readonly ClusterEvent[] {
    return this.#events;
  }

  /** Records how `view` differs from the last one. `isNews` can leave out changes that this node only learned late. */
  observe(atMs: number, view: ClusterView, isNews: (change: Change) => boolean = () => true): void {
    if (this.#events.at(-1)!.atMs > atMs + AHEAD_MS_MAX)
      this.#events = this.#events.map((one, i, { length }) => ({
        ...one,
        atMs: Math.min(one.atMs, atMs - length + i),
      }));
    const before = this.#view;
    // Gossip forgets a dead node after a while. Remember its state, to report its return.
    const nodes = new Map(
      Array.from(view.nodes, ([id, node]) => [
        id,
        { ...node, state: node.state ?? before.nodes.get(id)?.state },
      ]),
    );
    this.#view = { ...view, nodes };
    const changes = changesBetween(before, this.#view).filter(isNews).slice(-this.#eventsMax);
    if (changes.length === 0) return;
    const firstMs = Math.max(atMs, this.#events.at(-1)!.atMs + 1);
    const added = changes.map((one, i) => ({ atMs: firstMs + i, ...one }));
    this.#events = [...this.#events, ...added].slice(-this.#eventsMax);
  }

  /** Puts another node's events from before this node's start ahead of its own. */
  adopt(events: readonly ClusterEvent[]): void {
    const earlier = events.filter(({ atMs }) => atMs < this.#start.atMs);
    // The other node may have seen this start already.
    const last = earlier.findLast(({ subject }) => subject === this.#start.subject);
    const others = earlier.filter((event) => event !== last || event.kind !== "nodeUp");
    this.#events = [...others, ...this.#events].slice(-this.#eventsMax);
  }

  get #eventsMax(): number {
    return Math.max(EVENTS_MAX, EVENTS_PER_NODE * this.#view.nodes.size);
  }
}

function changesBetween(before: ClusterView, after: ClusterView): Change[] {
  const changes = [...after.nodes].flatMap(([nodeId, node]) => nodeChanges(before.nodes.get(nodeId), node));
  changes.push(...splitChanges(before, after), ...balancingChanges(before, after));
  if (after.isMoving !== before.isMoving)
    changes.push(
      after.isMoving
        ? change("movesBegun", "info", "Partitions have begun to move")
        : change("movesFinished", "info", "Partitions have finished moving"),
    );
  for (const { name } of missingFrom(after.nodes, before.nodes))
    changes.push(change("nodeRemoved", "info", "was removed from the cluster", name));
  if (after.hasLostMajority !== before.hasLostMajority)
    changes.push(
      after.hasLostMajority
        ? change("majorityLost", "error", "A majority of replicas is unreachable, so some requests fail")
        : change("majorityRegained", "info", "A majority of replicas is reachable again"),
    );
  for (const name of missingFrom(after.tables, before.tables))
    changes.push({ ...change("tableDeleted", "info", `Table ${name} was deleted`), subject: name });
  for (const name of missingFrom(before.tables, after.tables))
    changes.push({ ...change("tableCreated", "info", `Table ${name} was created`), subject: name });
  return changes;
}

function splitChanges(before: ClusterView, { splitCount, partitionCount: count }: ClusterView): Change[] {
  if (splitCount !== undefined)
    return splitCount === before.splitCount
      ? []
      : [change("splitBegun", "info", `A split into ${splitCount} partitions has begun`)];
  if (count < (before.splitCount ?? 0))
    return [
      change("splitCanceled", "warning", `The split was canceled, and the cluster has ${count} partitions`),
    ];
  // A small split can begin and end between two views.
  return before.splitCount !== undefined || count > before.partitionCount
    ? [change("splitFinished", "info", `The split has ended, and the cluster has ${count} partitions`)]
    : [];
}

function balancingChanges({ balancing: before }: ClusterView, { balancing, nodes }: ClusterView): Change[] {
  const nameOf = (nodeId: NodeId): string => nodes.get(nodeId)?.name ?? nodeId;
  const changes = (balancing?.moves ?? [])
    .filter(({ epoch }) => epoch > (before?.moves.at(-1)?.epoch ?? 0))
    .map((move): Change => ({
      kind: `${move.kind}Moved`,
      severity: "info",
      subject: nameOf(move.from),
      message: describeMove(move, nameOf),
    }));
  if (balancing?.isPaused === true && before?.isPaused !== true)
    changes.push(change("balancingPaused", "info", "An operator has paused the balancing of load"));
  if (balancing?.isPaused !== true && before?.isPaused === true)
    changes.push(change("balancingResumed", "info", "An operator has resumed the balancing of load"));
  return changes;
}

function nodeChanges(
  before: NodeView | undefined,
  { name, state, draining, diskProblem }: NodeView,
): Change[] {
  if (before === undefined) return [change("nodeJoined", "info", "joined the cluster", name)];
  const changes: Change[] = [];
  if (state !== undefined && before.state !== undefined && state !== before.state) {
    const [kind, severity, what] = STATE_CHANGES[state];
    changes.push(change(kind, severity, what, name));
  }
  // A node that stops or restarts also changes `draining`, which is not worth an event.
  const isRunning = [before.state, state].every((one) => one === "alive" || one === "suspect");
  if (isRunning && draining !== before.draining) {
    changes.push(
      draining
        ? change("nodeDraining", "info", "is draining", name)
        : change("nodeUndrained", "info", "is back in service", name),
    );
  }
  if (diskProblem !== undefined && diskProblem !== (before.diskProblem ?? ""))
    changes.push(
      diskProblem === ""
        ? change("diskRecovered", "info", "has a healthy disk again", name)
        : change("diskProblem", "error", `reports that ${diskProblem}`, name),
    );
  return changes;
}

/** If there is a `node`, its name starts the sentence. */
function change(kind: Change["kind"], severity: Change["severity"], what: string, node?: string): Change {
  return {
    kind,
    severity,
    subject: node ?? "",
    message: node === undefined ? `${what}.` : `${node} ${what}.`,
  };
}

/** Returns the values of `all` whose keys `some` lacks. */
function missingFrom<Key, Value>(some: ReadonlyMap<Key, Value>, all: ReadonlyMap<Key, Value>): Value[] {
  return some === all ? [] : [...all].flatMap(([key, value]) => (some.has(key) ? [] : [value]));
}
