/**
 * Runs a cluster of real nodes on a private network, with clients that record their results, and injects one fault at a
 * time. After each fault, all nodes must become ready and serve clients again. All guarantees are checked at the end.
 */
import { setTimeout as delay } from "node:timers/promises";
import { SeededRandom, shuffle } from "../../core/random.js";
import { TopologyWatch } from "../end-to-end/support/topology-watch.js";
import { Cluster } from "./cluster/cluster.js";
import { checkAtRest } from "./final-checks.js";
import { Load } from "./load/load.js";
import type { LoadReport } from "./load/messages.js";
import { nemesisNamed } from "./nemeses/all.js";
import type { FaultContext, Nemesis } from "./nemeses/nemesis.js";
import { TOPOLOGY_CHANGES } from "./nemeses/topology.js";
import type { PlannedFault } from "./schedule.js";

export const CHAOS_REQUIREMENTS = ["network namespaces", "loop disks", "gcc", "faketime"] as const;

export interface RunOptions {
  readonly seed: number;
  /** Number of bootstrap nodes. Faults target only these. */
  readonly nodes: number;
  readonly faults: Iterable<PlannedFault>;
  /** No new fault starts after this long. By default, all of `faults` are injected. */
  readonly durationMs?: number;
  /** If true, nodes continuously join, get replaced and leave during the run. */
  readonly changesTopology?: boolean;
  /** Path of a mutant build to run. See `HostOptions`. */
  readonly build?: string | undefined;
  /** Receives progress messages. */
  readonly say: (line: string) => void;
}

/** A fault that was injected. Times are wall-clock milliseconds. */
export interface InjectedFault {
  readonly nemesis: string;
  readonly isSurvivable: boolean;
  readonly proof: string;
  readonly fromMs: number;
  /** When healing began. */
  readonly heldUntilMs: number;
  /** When every node was ready again. */
  readonly readyAtMs: number;
}

export interface TopologyStep {
  readonly name: string;
  readonly what: string;
  readonly fromMs: number;
  readonly toMs: number;
}

export interface RunResult {
  readonly seed: number;
  readonly nodes: number;
  readonly fromMs: number;
  readonly toMs: number;
  readonly faults: readonly InjectedFault[];
  readonly topologySteps: readonly TopologyStep[];
  readonly load: LoadReport;
  /** One line for each check that passed. */
  readonly verdict: readonly string[];
  /** The first violation, or undefined if there was none. */
  readonly violation: string | undefined;
}

const PARTITIONS = 16;
const SPARES = 2;
const SETTINGS = {
  COVEY_JOIN_POLICY: "manual",
  COVEY_BALLAST_SIZE: "16MiB",
  // Scrub continuously.
  COVEY_SCRUB_INTERVAL: "15s",
};
/** Minimum number of successful operations between two faults. */
const CALM_OPERATIONS = 150;
const SWEEP_MS = 500;
const TOPOLOGY_PAUSE_MS = 10_000;

/** Performs a run. Violations are reported in the result, so this rejects only if the harness itself fails. */
export async function run(options: RunOptions): Promise<RunResult> {
  const { seed, nodes, changesTopology = false, build, say } = options;
  const cluster = await Cluster.start({
    initialMembers: nodes,
    spares: changesTopology ? SPARES : 0,
    partitions: PARTITIONS,
    settings: SETTINGS,
    build,
  });
  let watch: TopologyWatch | undefined;
  try {
    const members = cluster.names.slice(0, nodes);
    const load = await Load.start(cluster, members);
    say(`${nodes} nodes are ready, and clients use them`);
    const fromMs = Date.now();
    const admin = cluster.names.map((name) => cluster.admin(name));
    const watching = (watch = new TopologyWatch(() => ({ admin }), SWEEP_MS));
    const topology = changesTopology ? new TopologyTrack(cluster, members, say) : undefined;
    const faults: InjectedFault[] = [];
    let violation: string | undefined;
    const check = async (task: () => Promise<readonly string[]>): Promise<readonly string[]> => {
      if (violation !== undefined) return [];
      return task().catch((error: unknown) => {
        violation = `${(error as Error).stack!}\n${cluster.nodes.logTails()}`;
        return [];
      });
    };
    const documents = await check(async () => {
      await load.more(CALM_OPERATIONS);
      await strikeAll(options, cluster, load, members, faults);
      await topology?.stop();
      await watching.stop();
      return [`${watching.counts.documents} versions of the topology, each the same on all nodes`];
    });
    const toMs = Date.now();
    say("no more faults; checking");
    const report = await load.finish(cluster.running);
    violation ??= report.violation;
    const atRest = await check(() => checkAtRest(cluster, members, PARTITIONS));
    return {
      ...{ seed, nodes, fromMs, toMs, faults, load: report, violation },
      topologySteps: topology?.steps ?? [],
      verdict: [...(report.verdict ?? []), ...atRest, ...documents],
    };
  } finally {
    // Stop the topology watch, which is still running if there was a violation.
    await Promise.allSettled([watch?.stop()]);
    await cluster.remove();
  }
}

async function strikeAll(
  { faults, durationMs = Infinity, say }: RunOptions,
  cluster: Cluster,
  load: Load,
  members: readonly string[],
  struck: InjectedFault[],
): Promise<void> {
  const endMs = Date.now() + durationMs;
  for (const fault of faults) {
    if (Date.now() >= endMs) return;
    const random = new SeededRandom(fault.seed);
    const target = { cluster, nodes: shuffle(random, [...members]), random };
    struck.push(await inject(nemesisNamed(fault.nemesis), target, fault.holdMs, say));
    await load.more(CALM_OPERATIONS);
  }
}

/** Injects a fault, heals it after `holdMs`, and resolves when the target's nodes are ready again. */
export async function inject(
  { name, strike, isSurvivable }: Nemesis,
  target: Omit<FaultContext, "hold">,
  holdMs: number,
  say: RunOptions["say"],
): Promise<InjectedFault> {
  const fromMs = Date.now();
  let heldUntilMs: number | undefined;
  const hold = async (): Promise<void> => {
    await delay(holdMs);
    heldUntilMs = Date.now();
  };
  const proof = await strike({ ...target, hold }).catch((error: unknown) => {
    throw new Error(`${name}: ${(error as Error).message}`, { cause: error });
  });
  heldUntilMs ??= Date.now();
  await target.cluster.untilReady(target.nodes);
  const readyAtMs = Date.now();
  say(`${name}: ${proof}; ready ${((readyAtMs - heldUntilMs) / 1_000).toFixed(1)} s after`);
  return { nemesis: name, isSurvivable, proof, fromMs, heldUntilMs, readyAtMs };
}

/** Runs topology changes one after another, concurrently with the faults. */
class TopologyTrack {
  readonly steps: TopologyStep[] = [];
  readonly #stopped = new AbortController();
  readonly #running: Promise<void>;

  constructor(cluster: Cluster, members: readonly string[], say: (line: string) => void) {
    this.#running = this.#run(cluster, members, say);
    // Suppress the unhandled rejection here. `stop` rethrows the error.
    this.#running.catch(() => undefined);
  }

  /** Resolves when the current change has finished. Rejects if a change failed. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#running;
  }

  async #run(cluster: Cluster, members: readonly string[], say: (line: string) => void): Promise<void> {
    const { signal } = this.#stopped;
    const spares = cluster.names.slice(members.length);
    while (!signal.aborted) {
      for (const { name, carryOut } of TOPOLOGY_CHANGES) {
        const fromMs = Date.now();
        const what = await carryOut(cluster, members, spares);
        this.steps.push({ name, what, fromMs, toMs: Date.now() });
        say(`${name}: ${what}`);
        await delay(TOPOLOGY_PAUSE_MS, undefined, { signal }).catch(() => undefined);
        if (signal.aborted) return;
      }
    }
  }
}
