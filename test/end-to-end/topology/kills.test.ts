/**
 * Goal: the driver, source or target of a move can be killed at any step. The move is resumed or canceled, a partition
 * never has two majorities, and no acknowledged write is lost.
 * Method: see move-strikes.ts and topology-watch.ts. A seed chooses the nodes and, in the short run, the steps.
 *
 * `npm run test:long kills` kills every role at every step. `--seed` repeats a run's choices, but not its timing.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { SeededRandom } from "../../../core/random.js";
import { IS_LONG, SEED } from "../../harness/mode.js";
import { ROLES, STEPS } from "./move-moment.js";
import { MoveStrikes, type Strike } from "./move-strikes.js";
import { LOADED_SWEEP_MS, MemberLoad } from "./member-load.js";
import { TopologyWatch } from "../support/topology-watch.js";
import { useNodes } from "../support/use-nodes.js";

const SHORT = 3;
/**
 * Maximum number of topology changes to run while trying to catch a move at the chosen step. The long run allows more,
 * because it has no spare cases to fall back on.
 */
const ATTEMPTS_MAX = IS_LONG ? 80 : 2;

const random = new SeededRandom(SEED);
const every = STEPS.flatMap((step) => ROLES.map((role) => ({ step, role })));
const strikes: Strike[] = [];
for (const left = [...every]; left.length > 0;) {
  const [next] = left.splice(Math.floor(random.next() * left.length), 1);
  strikes.push({ ...next!, cancel: random.next() < 0.4 });
}
// The "voters" step is so brief that it takes about ten tries to hit. Run those cases first, while moves are still fast.
if (IS_LONG) strikes.sort((a, b) => Number(b.step === "voters") - Number(a.step === "voters"));
const chosen = IS_LONG ? strikes : strikes.slice(0, SHORT);
/** Spare cases to run when a chosen step is missed. Catching a step by polling is a matter of luck. */
const spare = strikes.slice(chosen.length);

describe("a cluster under load that moves partitions between nodes", () => {
  // The data grows for as long as copies take. So they yield less than by default (S25), and in the long run, where they
  // would eventually time out, not at all.
  const pace = { COVEY_BACKGROUND_PERCENT: IS_LONG ? "100" : "70" };
  const nodes = useNodes({ count: 4, environment: { COVEY_PARTITIONS: "16", ...pace } });
  let load: MemberLoad;
  let watch: TopologyWatch;
  let moves: MoveStrikes;
  /** Set after a test fails, because the cluster's state is then unknown. */
  let broken = false;
  beforeAll(async () => {
    watch = new TopologyWatch(nodes, LOADED_SWEEP_MS);
    moves = new MoveStrikes(nodes(), watch, () => random.next());
    load = await MemberLoad.start({
      endpoints: () => moves.members.map((i) => nodes().http[i]!),
      clients: 2,
      paddingBytes: 10_000,
    });
  });

  afterAll(() => Promise.all([load.stop(), watch.stop()]));

  it.each(chosen)(
    "survives the kill of a node that takes part in a move (role: $role, step: $step, move then canceled: $cancel)",
    async (first) => {
      expect(broken, "an earlier strike failed").toBe(false);
      broken = true;
      for (let strike: Strike | undefined = first; strike !== undefined; strike = spare.shift()) {
        for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
          const happened = await moves.run(strike);
          if (happened === undefined) continue;
          console.log(`change ${attempt}: ${happened}`);
          broken = false;
          return;
        }
        const { role, step } = strike;
        console.warn(`NOT STRUCK: the ${role} at step ${step}, whose moment did not come`);
      }
      broken = false;
      throw new Error(`the moment did not come in ${ATTEMPTS_MAX} changes`);
    },
    1_200_000,
  );

  it("loses no write and never has two disjoint quorums for a partition, despite nodes killed mid-move", async () => {
    await watch.stop();
    await load.stop();
    const { documents, configurations } = watch.counts;
    console.log(`${documents} documents and ${configurations} configurations of partitions seen`);
    expect(documents).toBeGreaterThan(10);
    console.log(await load.check());
  });
});
