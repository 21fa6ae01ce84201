/**
 * One seeded run in which an operator keeps trying to finish an upgrade, while nodes crash, get cut off, go back to the
 * old build, and join with either build.
 *
 * The run checks that once the version has been raised, every member's build supports it or is refused by its data
 * directory (S27, S29). It also checks that the upgrade can be finished when the faults end.
 */
import { CoveyError } from "../../../core/errors.js";
import { nextBetween, nextInteger } from "../../../core/random.js";
import { CLUSTER_VERSIONS, THIS_BUILD, type Build } from "../../../core/version.js";
import { memberOf, type Topology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { SeedReport } from "../seeds/tally.js";
import { World } from "../world/world.js";
import { TopologyCluster, type TopologyNode } from "./topology-cluster.js";
import { TopologyNemesis } from "./topology-nemesis.js";

const NEXT = CLUSTER_VERSIONS.max + 1;
const NEW_BUILD: Build = { release: "next", supported: { min: CLUSTER_VERSIONS.max, max: NEXT } };
const CHAOS_MS = 12_000;
const REST_MS = 60_000;
const NODES_MAX = 6;

export async function runUpgradeChaos(
  seed: number,
  log: (line: string) => void = () => undefined,
): Promise<SeedReport> {
  const world = new World(seed);
  const random = world.stream("operator");
  const say = (line: string): void => log(`${world.nowMs.toFixed(0)} ${line}`);
  const counts = { rollbacks: 0, "refused starts": 0, "finished amid faults": 0 };
  /** The build that each node had when it last started. */
  const running = new Map<TopologyNode, Build>();
  let isChaos = true;

  const checkMembers = (topology: Topology): void => {
    if (topology.clusterVersion < NEXT) return;
    for (const node of cluster.nodes) {
      if (memberOf(topology, node.nodeId) === undefined) continue;
      // A member without a stored version has not started to serve. It was admitted with the build that it asked with.
      const isSafe = node.version === undefined ? admissible.has(node) : node.version.minimum >= NEXT;
      if (!isSafe || (node.parts !== undefined && running.get(node) !== NEW_BUILD))
        world.fail(new InvariantViolation("S29", `${node.nodeId} can run the old build at version ${NEXT}`));
    }
  };
  /** Nodes that have run the new build at some time. */
  const admissible = new Set<TopologyNode>();
  const cluster = new TopologyCluster(world, {
    initialMembers: 3,
    partitionCount: 1,
    onStarted: (node) => {
      running.set(node, node.build);
      if (node.build === NEW_BUILD) admissible.add(node);
    },
    onTopology: (_, topology) => checkMembers(topology),
  });
  cluster.log = (nodeId, message) => say(`${nodeId} ${message}`);
  const nemesis = new TopologyNemesis(cluster, say);
  const anyOf = <T>(values: readonly T[]): T | undefined =>
    values[nextInteger(random, Math.max(1, values.length))];

  const restartWith = (node: TopologyNode, build: Build): void => {
    say(`${node.nodeId} restarts with ${build.release}`);
    node.crash({ powerCut: false });
    node.build = build;
    if (build === THIS_BUILD) counts[node.canStart ? "rollbacks" : "refused starts"]++;
    world.after(nextBetween(random, 1, 300), () => node.start());
  };

  const finish = async (): Promise<void> => {
    const parts = anyOf(cluster.serving)?.parts;
    if (parts === undefined) return;
    try {
      const outcome = await Promise.race([parts.topology.upgrade.finish(NEXT), parts.clock.ended]);
      say(`finish: ${outcome?.kind === "refused" ? outcome.reason : outcome?.kind}`);
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
    }
  };

  const operate = async (): Promise<void> => {
    while (isChaos) {
      for (const node of cluster.nodes)
        if (node.build !== NEW_BUILD && random.next() < 0.7) restartWith(node, NEW_BUILD);
      await world.sleep(nextBetween(random, 300, 1_500));
      finish().catch((error: unknown) => world.fail(error));
      // Interfere while the steps of the upgrade are under way.
      await world.sleep(nextBetween(random, 0, 200));
      const dice = random.next();
      if (dice < 0.6) restartWith(anyOf(cluster.nodes)!, THIS_BUILD);
      else if (dice < 0.85 && cluster.nodes.length < NODES_MAX) {
        const node = cluster.add(`node-${cluster.nodes.length + 1}`);
        node.build = random.next() < 0.6 ? THIS_BUILD : NEW_BUILD;
        node.start();
      }
      await world.sleep(nextBetween(random, 100, 1_500));
    }
  };

  for (const node of cluster.nodes) node.start();
  await world.run(1_000);
  for (const task of [operate(), nemesis.injectFaults()]) task.catch((error: unknown) => world.fail(error));
  await world.run(world.nowMs + CHAOS_MS);
  isChaos = false;
  nemesis.end();
  await world.run(world.nowMs + 4_000);
  counts["finished amid faults"] = Number(cluster.newest.clusterVersion === NEXT);

  for (const node of cluster.nodes) if (node.build !== NEW_BUILD) restartWith(node, NEW_BUILD);
  const isDone = (): boolean => cluster.nodes.every(({ version }) => version?.current === NEXT);
  for (const endMs = world.nowMs + REST_MS; !isDone();) {
    if (world.nowMs > endMs) throw new InvariantViolation("I14", "the upgrade cannot be finished");
    await world.run(world.nowMs + 1_000);
    await world.within(REST_MS, finish());
  }
  return { seed, traceHash: world.traceHash(), counts, faults: nemesis.faultCounts };
}
