/**
 * Goal: Covey's guarantees hold under faults that only a real network can have.
 * Method: injects a fixed set of faults into four nodes under load, and verifies that each fault took effect. `npm run
 * test:long chaos` injects all faults, at random and for longer.
 */
import { describe, expect, it } from "vitest";
import { recoveriesOf } from "../../chaos/report/recovery.js";
import { CHAOS_REQUIREMENTS, run } from "../../chaos/run.js";
import { needs } from "../../harness/requirements.js";
import { WAIT_MS } from "../support/waiting.js";

const FAULTS = ["node not heard", "halves share a node", "clocks jump", "power cut everywhere"];
const HOLD_MS = 5_000;

describe("a four-node cluster under load in a chaos test", needs(...CHAOS_REQUIREMENTS), () => {
  it("stays consistent and recovers from one-way link failures, network partitions, clock jumps and power cuts", async () => {
    const result = await run({
      seed: 1,
      nodes: 4,
      faults: FAULTS.map((nemesis, i) => ({ nemesis, holdMs: HOLD_MS, seed: i })),
      say: console.log,
    });
    console.log(result.verdict.join("\n"));
    expect(result.violation).toBeUndefined();
    expect(result.faults.map(({ nemesis }) => nemesis)).toEqual(FAULTS);
    const succeeded = result.load.seconds.reduce((sum, { ok }) => sum + ok, 0);
    expect(succeeded).toBeGreaterThan(500);
    for (const { waitedMs } of recoveriesOf(result)) expect(waitedMs).toBeLessThan(WAIT_MS);
  });
});
