/** Injects the faults of test/chaos into two regions, and cuts the link between them. */
import { setTimeout as delay } from "node:timers/promises";
import { SeededRandom, shuffle } from "../../../core/random.js";
import { nemesisNamed } from "../../chaos/nemeses/all.js";
import { separate } from "../../chaos/nemeses/links.js";
import { inject, type InjectedFault } from "../../chaos/run.js";
import { planFaults } from "../../chaos/schedule.js";
import { SEED } from "../../harness/mode.js";
import { say } from "../workloads/say.js";
import type { Region } from "./region.js";

/** Faults that kill one or two nodes. They never hit the first node, which we watch for leaks. */
const FATAL = ["node killed", "majority killed", "full disk", "failing disk", "power cut", "wiped disk"];
const OTHERS = [
  "long pause",
  "frozen disk",
  "slow disk",
  "clocks jump",
  "node cut off",
  "node deaf",
  "flapping link",
  "20 % loss",
];
const REGIONS_CUT = "regions cut off";
const CALM_MS = 20_000;

/** Injects one fault at a time until `signal` aborts, and adds each to `injected`. */
export async function injectFaults(
  regions: readonly Region[],
  injected: InjectedFault[],
  signal: AbortSignal,
): Promise<void> {
  for (const { nemesis, holdMs, seed } of planFaults(SEED, [...FATAL, ...OTHERS, REGIONS_CUT])) {
    await delay(CALM_MS);
    if (signal.aborted) return;
    const random = new SeededRandom(seed);
    const { cluster, members } = shuffle(random, [...regions])[0]!;
    const nodes = FATAL.includes(nemesis)
      ? [...shuffle(random, members.slice(1)), members[0]!]
      : shuffle(random, [...members]);
    const target = { cluster, nodes, random };
    if (nemesis !== REGIONS_CUT) injected.push(await inject(nemesisNamed(nemesis), target, holdMs, say));
    else {
      const sides = regions.map((region) => [...region.cluster.names]);
      injected.push(
        await inject(
          { name: nemesis, isSurvivable: true, strike: (strike) => separate(strike, () => sides) },
          target,
          5 * holdMs,
          say,
        ),
      );
    }
  }
}
