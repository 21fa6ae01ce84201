/**
 * Runs a move that replaces all three replicas of a partition, and crashes a node at or shortly after each step (R30).
 * The victim is the node driving the move, an outgoing replica, an incoming replica, or all three. The move must finish
 * on its own, without losing data or ever having two majorities.
 */
import { sameNodes } from "../../../ring/topology.js";
import type { SeedOptions, SeedReport } from "../seeds/tally.js";
import { runSystem } from "../system-run.js";
import type { Run, WorkloadKind } from "../workload.js";
import { registers } from "../workloads/registers.js";

const VICTIMS = ["driver", "source", "target", "all three"] as const;
/** Topology epochs relative to the plan: 0 is the plan itself, followed by the learners, joint and new phases. */
const STEPS = [0, 1, 2, 3] as const;
/** Delay between the step first taking effect on any node and the crash. */
const DELAYS_MS = [0, 4, 30, 120] as const;

interface MoveFault {
  readonly victim: (typeof VICTIMS)[number];
  readonly step: number;
  readonly delayMs: number;
}

/** All cases, indexed by case number. */
export const MOVE_FAULTS: readonly MoveFault[] = VICTIMS.flatMap((victim) =>
  STEPS.flatMap((step) => DELAYS_MS.map((delayMs) => ({ victim, step, delayMs }))),
);

const AWAY_MS = 800;

/** Runs one case. Numbers past the last case wrap around, with a different random seed. Throws InvariantViolation. */
export function runMoveFault(options: SeedOptions): Promise<SeedReport> {
  const fault = MOVE_FAULTS[options.seed % MOVE_FAULTS.length]!;
  options.log?.(JSON.stringify(fault));
  const nothing = (): Promise<void> => Promise.resolve();
  const mover: WorkloadKind = {
    name: "move",
    chaosMs: 0,
    adjust: (plan) => {
      const shape = { nodeCount: 6, replicationFactor: 3, partitionCount: 2, corruptible: [], buggify: true };
      return { ...plan, shape, hazards: [], faults: [], chaosMs: 500 };
    },
    create: (run) => ({ counts: {}, setUp: nothing, run: () => move(run, fault), check: nothing }),
  };
  return runSystem({ workloads: [mover, registers] }, options);
}

async function move({ cluster, nemesis, world }: Run, { victim, step, delayMs }: MoveFault): Promise<void> {
  const before = cluster.newest.partitions[0]!.replicas;
  const after = cluster.nodes.map(({ nodeId }) => nodeId).filter((nodeId) => !before.includes(nodeId));
  let planEpoch = Infinity;
  let isStruck = false;
  const strike = (): void => {
    const driver = cluster.leaderOf(cluster.options.partitionCount);
    const [source, target] = [cluster.nodeOf(before[0]!), cluster.nodeOf(after[0]!)];
    const roles = {
      driver: [driver],
      source: [source],
      target: [target],
      "all three": [driver, source, target],
    };
    for (const node of roles[victim]) {
      if (node?.isUp !== true) continue;
      nemesis.count("crashInMove");
      node.crash({ powerCut: true });
      world.after(AWAY_MS, () => void node.start());
    }
  };
  cluster.onTopology.add((_, { epoch }) => {
    if (isStruck || epoch < planEpoch + step) return;
    isStruck = true;
    world.after(delayMs, strike);
  });
  await world.sleep(300);
  // The node that handles this request may be the one that crashes, so the response may be lost.
  await cluster.nodes[5]!.call(({ services }) =>
    services.topology.writer.change(({ epoch }) => {
      planEpoch = epoch + 1;
      return [{ kind: "commitPlan", basedOn: epoch, targets: [{ partition: 0, replicas: after }] }];
    }),
  );
  await cluster.until(
    "the move ends",
    () => cluster.isSettled && sameNodes(cluster.newest.partitions[0]!.replicas, after),
  );
}
