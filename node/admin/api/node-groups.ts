/** How the console and the commands keep a list of hundreds of nodes short. */
import { groupBy } from "../../../core/lists.js";

/** Up to this size, a cluster is shown node by node. */
const SMALL_NODES_MAX = 24;
/** A zone's group is divided if that takes at most this many rows. */
const PARTS_MAX = 5;
const NAMED_MAX = 8;
/** Worst first. Any other condition comes after these, and "up" comes last. */
const FAILURES = ["dead", "unreachable", "suspect", "left", "not ready"];

export type Grouping = "zone" | "machine" | "node";
type Placed = Readonly<Record<"name" | "machine" | "zone", string>>;

/** Nodes of one zone that are in the same condition. */
export interface NodeGroup<Node> {
  /** The name of the only node, or "16 nodes". */
  readonly name: string;
  /** The name of the only machine, or "11 machines". */
  readonly machine: string;
  readonly zone: string;
  /** A label with nodes and machines: "n1", "16 nodes on m1", or just "16 nodes" if each has its own machine. */
  readonly label: string;
  readonly nodes: readonly Node[];
}

export function isLarge(nodes: readonly unknown[]): boolean {
  return nodes.length > SMALL_NODES_MAX;
}

/**
 * Returns the rows of a table of nodes, with problems first. Nodes in different conditions never share a row, and grouping by
 * zone still names a few nodes or machines. Without `by`, a large cluster is grouped by zone, and a small one stays as it is.
 */
export function groupNodes<Node extends Placed>(
  nodes: readonly Node[],
  conditionOf: (node: Node) => string,
  by?: Grouping,
): NodeGroup<Node>[] {
  if (by === undefined && !isLarge(nodes)) return nodes.map((node) => groupOf([node]));
  const pathOf = ({ zone, machine, name }: Node): string => `${zone} ${machine} ${name}`;
  // Not a constant of the module, because the first collator of a process takes 10 ms to create.
  const collator = new Intl.Collator("en", { numeric: true });
  const sorted = nodes.toSorted(
    (a, b) => rankOf(conditionOf(a)) - rankOf(conditionOf(b)) || collator.compare(pathOf(a), pathOf(b)),
  );
  return divide(sorted, (node) => `${node.zone} ${conditionOf(node)}`)
    .flatMap((alike) => {
      const parts = { node: alike.map((node) => [node]), machine: divide(alike, ({ machine }) => machine) };
      if (by === "node" || by === "machine") return parts[by];
      return [parts.node, parts.machine].find(({ length }) => length <= PARTS_MAX) ?? [alike];
    })
    .map(groupOf);
}

/** Returns, for example, "n1" or "16 nodes on m2 in zone b". */
export function nameGroup({ label, zone, nodes }: NodeGroup<unknown>): string {
  return nodes.length === 1 ? label : `${label} in zone ${zone}`;
}

/** Names any number of nodes in a line or two, beginning with the largest groups. */
export function nameGroups(nodes: readonly Placed[]): string {
  const groups = groupNodes(nodes, () => "", "zone").sort((a, b) => b.nodes.length - a.nodes.length);
  const rest = groups.slice(NAMED_MAX).flatMap((group) => group.nodes).length;
  return groups.slice(0, NAMED_MAX).map(nameGroup).join(", ") + (rest === 0 ? "" : ` and ${rest} more`);
}

/** Returns, for example, "n1, n2 and 98 more". It never leaves out a node of a small cluster. */
export function nameFew(names: readonly string[]): string {
  return isLarge(names)
    ? `${names.slice(0, NAMED_MAX).join(", ")} and ${names.length - NAMED_MAX} more`
    : names.join(", ");
}

/** Groups items by key, in order of first appearance. */
export function divide<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[][] {
  return [...groupBy(items, keyOf).values()];
}

function rankOf(condition: string): number {
  return FAILURES.includes(condition)
    ? FAILURES.indexOf(condition)
    : FAILURES.length + Number(condition === "up");
}

function groupOf<Node extends Placed>(nodes: readonly Node[]): NodeGroup<Node> {
  const first = nodes[0]!;
  const machines = new Set(nodes.map(({ machine }) => machine)).size;
  const name = nodes.length === 1 ? first.name : `${nodes.length} nodes`;
  const machine = machines === 1 ? first.machine : `${machines} machines`;
  return {
    name,
    machine,
    zone: first.zone,
    label: machines < nodes.length ? `${name} on ${machine}` : name,
    nodes,
  };
}
