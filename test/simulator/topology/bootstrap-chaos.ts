/**
 * One seeded run in which nodes bootstrap a cluster (R34). They start in any order, some of them late, amid crashes, cut
 * links, a bad network and wiped disks. Their disks must never have two different clusters at the same time, and a cluster
 * must form once all nodes are up and connected.
 *
 * `test/cluster/bootstrap/bootstrap.test.ts` explores every order of events for small clusters.
 */
import { nextBetween, nextInteger, shuffle } from "../../../core/random.js";
import type { Topology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { SimulatedCluster } from "../cluster.js";
import { describeFault, type Fault, type FaultKind } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import type { SimulatedNode } from "../node.js";
import type { SeedOptions, SeedReport } from "../seeds/tally.js";
import { World } from "../world/world.js";

const CHAOS_MS = 12_000;
/**
 * A wiped node gets its name back only when its old identity is declared dead. A node that lost all four peers assumes
 * it is slow itself, and needs up to 7 probes of 9 s (Lifeguard). A suspicion of 18 s and a few syncs, 30 s apart, follow.
 */
const REST_MS = 180_000;
const KINDS: readonly FaultKind[] = ["crash", "powerCut", "cutOneWay", "cutPair", "isolate", "badNetwork"];

export async function runBootstrapChaos({ seed, log = () => undefined }: SeedOptions): Promise<SeedReport> {
  const world = new World(seed);
  const random = world.stream("bootstrap");
  const nodeCount = 1 + nextInteger(random, 5);
  const seedCount = random.next() < 0.5 ? 1 : nodeCount;
  const cluster = new SimulatedCluster(world, { nodeCount, seedCount, partitionCount: 1, log });
  const { nodes } = cluster;
  const nemesis = new Nemesis(cluster, [], log);
  /** The first topology of each node, until its disk is wiped. */
  const formed = new Map<SimulatedNode, Topology>();
  let [formedCount, wipedCount] = [0, 0];

  cluster.onTopology.add((node, topology) => {
    if ([...formed.values()].some(({ clusterId }) => clusterId !== topology.clusterId))
      world.fail(new InvariantViolation("R34", `${node.nodeId} has a second cluster\n${cluster.describe()}`));
    if (formed.has(node)) return;
    formed.set(node, topology);
    formedCount++;
  });
  const wipe = (node: SimulatedNode, awayMs: number): void => {
    nemesis.crash(node, { powerCut: true, awayMs });
    node.wipe();
    formed.delete(node);
    wipedCount++;
  };
  for (const node of nodes) nemesis.restart(node, nextBetween(random, 0, random.next() < 0.3 ? 8_000 : 500));
  const faults: Fault[] = [];
  for (let atMs = 0; (atMs += nextInteger(random, 1_000)) < CHAOS_MS;) {
    const [numbers, durationMs] = [shuffle(random, [...nodes.keys()]), 50 + nextInteger(random, 4_000)];
    const kind = KINDS[nextInteger(random, KINDS.length + 1)];
    if (kind === undefined) world.after(atMs, () => wipe(nodes[numbers[0]!]!, durationMs));
    else
      faults.push({
        number: faults.length + 1,
        kind,
        atMs,
        durationMs,
        nodes: numbers,
        strength: random.next(),
      });
  }
  nemesis.start(faults, describeFault);
  await world.run(CHAOS_MS);
  nemesis.heal();

  // Nodes that were wiped after the cluster had formed must join it, which may need an operator.
  const hasFormed = (): boolean => {
    const { members } = [...formed.values()][0] ?? {};
    return nodes.every(
      (node) => formed.has(node) || members?.some(({ nodeId }) => nodeId === node.nodeId) === false,
    );
  };
  await world.within(2 * REST_MS, cluster.until("a cluster forms", hasFormed, REST_MS));
  return {
    seed,
    traceHash: world.traceHash(),
    counts: { nodes: nodeCount, "nodes that formed a cluster": formedCount },
    faults: { ...nemesis.faultCounts, "wiped disk": wipedCount },
  };
}
