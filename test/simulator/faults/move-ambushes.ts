/** Faults that are aimed at the nodes of a move, just when one of them learns of its next step. */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { takesPart, type Topology } from "../../../ring/topology.js";
import type { SimulatedNode } from "../node.js";
import type { Run } from "../workload.js";
import { between } from "./links.js";

/** Maximum time that `leaveBehind` waits between cutting off the first replica and cutting off the second. */
const MOVE_MS = 4_000;
/**
 * How long the two cut-off replicas can reach only each other. Both sides of the split need time to elect a leader and
 * commit entries.
 */
const ALONE_MS = [1_000, 4_000] as const;

export function ambushMoves(run: Run): void {
  const { cluster, nemesis, world } = run;
  const random = world.stream("move ambushes");
  cluster.onTopology.add((node, { partitions }) => {
    const moving = partitions.filter(({ phase }) => phase !== "stable");
    if (nemesis.isHealed || moving.length === 0 || random.next() > 0.12) return;
    const partition = moving[nextInteger(random, moving.length)]!;
    if (random.next() < 0.5) return leaveBehind(run, random, partitions.indexOf(partition), partition);
    const involved = cluster.nodesUp.filter(({ nodeId }) => takesPart(partition, nodeId));
    const victim = random.next() < 0.4 ? node : involved[nextInteger(random, Math.max(1, involved.length))];
    world.after(nextBetween(random, 0, 30), () => {
      if (victim === undefined || nemesis.isHealed) return;
      nemesis.count("crashInMove");
      nemesis.crash(victim, { powerCut: random.next() < 0.5, awayMs: nextBetween(random, 50, 2_500) });
    });
  });
}

/**
 * Cuts off two of a moving partition's old replicas, one after the other, so that they are stuck at different epochs.
 * The two can then reach only each other while the rest of the cluster continues. They must not acknowledge any write
 * that the rest of the cluster does not have. If the move has just started, the second replica stays connected until
 * the joint phase ends, and is cut off before it learns of the next configuration.
 */
function leaveBehind(
  { cluster, nemesis, world }: Run,
  random: Random,
  partition: number,
  { replicas, phase }: Topology["partitions"][number],
): void {
  const { nodes } = cluster;
  const old = nodes.filter(({ nodeId }) => replicas.includes(nodeId));
  if (old.length < 2) return;
  const first = old.splice(nextInteger(random, old.length), 1)[0]!;
  const second = old[nextInteger(random, old.length)]!;
  nemesis.count("leftBehind");
  const both = (): void => {
    const others = nodes.filter((node) => node !== first && node !== second);
    nemesis.cut(between([first, second], others), nextBetween(random, ...ALONE_MS));
  };
  if (phase !== "learners") {
    const firstMs = nextBetween(random, 50, 1_500);
    nemesis.cut(between([first], nodes), firstMs);
    world.after(firstMs, both);
    return;
  }
  const heal = nemesis.cut(between([first], nodes), MOVE_MS);
  let jointEpoch = Infinity;
  const seen = (node: SimulatedNode, topology: Topology): void => {
    const moved = topology.partitions[partition]!;
    if (moved.phase === "joint") jointEpoch = Math.min(jointEpoch, moved.epoch);
    if (moved.epoch <= jointEpoch) return;
    cluster.onTopology.delete(seen);
    if (node === second) return;
    heal();
    both();
  };
  cluster.onTopology.add(seen);
  world.after(MOVE_MS, () => cluster.onTopology.delete(seen));
}
