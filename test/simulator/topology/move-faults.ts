/**
 * Runs a move that replaces all three replicas of a partition, and crashes a node at or shortly after each step (R30).
 * The victim is the node driving the move, an outgoing replica, an incoming replica, or all three. The move must finish
 * on its own, without losing data or ever having two majorities. In the last cases, two outgoing replicas stay at older
 * epochs instead, and are then cut off together (R31).
 */
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import { sameNodes, type Topology } from "../../../ring/topology.js";
import { between } from "../faults/links.js";
import type { SeedOptions, SeedReport } from "../seeds/tally.js";
import { runSystem } from "../system-run.js";
import type { Run, WorkloadKind } from "../workload.js";
import { registers } from "../workloads/registers.js";

const VICTIMS = ["driver", "source", "target", "all three"] as const;
/** Topology epochs relative to the plan: 0 is the plan itself, followed by the learners, joint and new phases. */
const STEPS = [0, 1, 2, 3] as const;
/** Delay between the step first taking effect on any node and the crash. */
const DELAYS_MS = [0, 4, 30, 120] as const;

type Crash = { readonly victim: (typeof VICTIMS)[number]; readonly step: number; readonly delayMs: number };
/** `deafAt` gives the step after which each of the two replicas stops receiving topology updates. */
type MoveFault = Crash | { readonly deafAt: readonly number[] };

/** All cases, indexed by case number. */
export const MOVE_FAULTS: readonly MoveFault[] = [
  ...VICTIMS.flatMap((victim) =>
    STEPS.flatMap((step) => DELAYS_MS.map((delayMs) => ({ victim, step, delayMs }))),
  ),
  { deafAt: [1, 1] },
  { deafAt: [1, 2] },
  { deafAt: [2, 2] },
];

const AWAY_MS = 800;
const DEAF_MS = 8_000;
const PLAN_ATTEMPTS = 20;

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
      return { ...plan, shape, hazards: [], faults: [], chaosMs: "deafAt" in fault ? DEAF_MS : 500 };
    },
    create: (run) => ({ counts: {}, setUp: nothing, run: () => move(run, fault), check: nothing }),
  };
  return runSystem({ workloads: [mover, registers] }, options);
}

async function move({ cluster, nemesis, world }: Run, fault: MoveFault): Promise<void> {
  const before = cluster.newest.partitions[0]!.replicas;
  const after = cluster.nodes.map(({ nodeId }) => nodeId).filter((nodeId) => !before.includes(nodeId));
  const basedOn = cluster.newest.epoch;
  const planEpoch = basedOn + 1;
  const atStep = (step: number, delayMs: number, action: () => void): void => {
    const listener = (_: unknown, { epoch }: Topology): unknown =>
      epoch >= planEpoch + step && cluster.onTopology.delete(listener) && world.after(delayMs, action);
    cluster.onTopology.add(listener);
  };
  const strike = ({ victim }: Crash): void => {
    const driver = cluster.leaderOf(SYSTEM_PARTITION);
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
  if ("deafAt" in fault) {
    // The system group keeps its majority and its leader, n1.
    const deaf = new Set<string>();
    for (const [i, name] of before.toSorted().slice(1).entries())
      atStep(fault.deafAt[i]!, 250, () => deaf.add(name));
    const side = (isDeaf: boolean) => cluster.nodes.filter(({ name }) => deaf.has(name) === isDeaf);
    atStep(3, 0, () => nemesis.cut(between(side(true), side(false)), DEAF_MS));
    cluster.network.intercept = ({ to, message }) => {
      const isTopology = message.kind === "control" || ("partition" in message && message.partition === 2);
      return isTopology && deaf.has(to) && !nemesis.isHealed;
    };
  } else atStep(fault.step, fault.delayMs, () => strike(fault));
  // The node that handles this request may be down or crash, so the request or its response may be lost.
  for (let attempt = 0; attempt < PLAN_ATTEMPTS && cluster.newest.epoch < planEpoch; attempt++) {
    await world.sleep(300);
    await cluster.nodes[5]!.call(({ services }) =>
      services.topology.writer.change(() => [
        { kind: "commitPlan", basedOn, targets: [{ partition: 0, replicas: after }] },
      ]),
    );
  }
  await cluster.until(
    "the move ends",
    () => cluster.isSettled && sameNodes(cluster.newest.partitions[0]!.replicas, after),
  );
}
