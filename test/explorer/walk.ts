/** Random walks with three replicas and repeated campaigns. They reach depths that exhaustive search cannot. */
import { SeededRandom } from "../../core/random.js";
import { randomWalks, type Exploration } from "./explorer.js";

const WALKS_PER_SEED = 250;

export function walk(seed: number): Exploration {
  const options = {
    voters: ["n1", "n2", "n3"],
    leaders: { n1: { campaigns: 2, writes: 2 }, n2: { campaigns: 2, writes: 1 } },
    crashesMax: 0,
    depthMax: 60,
    worldsMax: Infinity,
  };
  return randomWalks(options, new SeededRandom(seed), WALKS_PER_SEED);
}
