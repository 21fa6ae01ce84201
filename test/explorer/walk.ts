/** Random walks with repeated campaigns. They reach depths that exhaustive search cannot. */
import { SeededRandom } from "../../core/random.js";
import type { Configuration } from "../../ring/configuration.js";
import { randomWalks, type Exploration, type ExplorerOptions } from "./explorer.js";

export const THREE: Configuration = { epoch: 1, voters: [["n1", "n2", "n3"]], learners: [] };
const FIVE: Configuration = { epoch: 1, voters: [["n1", "n2", "n3", "n4", "n5"]], learners: [] };
/** Two of three voters are replaced at once, so that an old majority need not meet a new one. */
const MOVE: readonly Configuration[] = [
  { ...THREE, learners: ["n4", "n5"] },
  { epoch: 2, voters: [...THREE.voters, ["n3", "n4", "n5"]], learners: [] },
  { epoch: 3, voters: [["n3", "n4", "n5"]], learners: [] },
];

export function walk(seed: number): Exploration {
  const options = {
    configurations: [THREE],
    leaders: { n1: { campaigns: 2, writes: 2 }, n2: { campaigns: 2, writes: 1 } },
    crashesMax: 0,
    depthMax: 60,
    worldsMax: Infinity,
  };
  return randomWalks(options, new SeededRandom(seed), 250);
}

const once = { campaigns: 1, writes: 1 };
const READ_WALKS = {
  "a restart": { configurations: [THREE], leaders: { n1: once, n2: once }, crashesMax: 1 },
  "a lost vote": { configurations: [THREE], leaders: { n2: once }, crashesMax: 1, loss: "olderCopy" },
  "five voters": { configurations: [FIVE], leaders: { n1: once, n2: once }, crashesMax: 0 },
  "a move": {
    configurations: MOVE,
    leaders: { n4: { campaigns: 2, writes: 1 } },
    crashesMax: 0,
    depthMax: 250,
  },
} satisfies Record<string, Partial<ExplorerOptions>>;

/** Walks with strong reads at all replicas, by what else happens in them. */
export function readWalks(seed: number): [string, Exploration][] {
  const shared = {
    firstLeader: "n1",
    readsMax: Infinity,
    isUneven: true,
    depthMax: 100,
    worldsMax: Infinity,
  };
  return Object.entries(READ_WALKS).map(([name, options]) => [
    name,
    randomWalks({ ...shared, ...options }, new SeededRandom(seed), 40),
  ]);
}
