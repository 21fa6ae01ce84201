/** `npm run sim log` runs more seeds, and shrinks a failure. */
import { describe, expect, test } from "vitest";
import { InvariantViolation } from "../../checkers/violation.js";
import { runChaos } from "./log-chaos.js";
import { RegisterMachine } from "./register-machine.js";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 120;

describe("the simulation of log replication under random faults", () => {
  test("finds no invariant violation", async () => {
    const others = ["scrubs", "rows healed", "quarantines", "quorum reads", "stand-ins asked"];
    const happened = [
      "transfers",
      "catch-ups",
      "logs fetched",
      "hand-overs",
      "repeated",
      "unknown",
      "barrier reads",
      "barriers failed",
      ...others,
    ];
    const tally = await runTestSeeds("log", SEEDS, {
      operations: 100,
      ...Object.fromEntries(happened.map((name) => [name, 0])),
    });
    expect(tally.sum("histories undecided")).toBeLessThan(SEEDS / 20);
  });

  test.each([139, 6_000_092])(
    "seed %i: a node restarted on a rolled-back data directory accepts no reply meant for an earlier process",
    async (seed) => {
      await expect(runChaos({ seed })).resolves.toBeDefined();
    },
  );

  test("gives the same run for the same seed, and another one for another seed", async () => {
    const [once, again, other] = [await hashOf(7), await hashOf(7), await hashOf(8)];
    expect(again).toBe(once);
    expect(other).not.toBe(once);
  });

  test("notices a state machine that forgets every hundredth write", async () => {
    let writes = 0;
    class ForgetfulMachine extends RegisterMachine {
      override decodeWrite(bytes: Uint8Array): ReturnType<RegisterMachine["decodeWrite"]> {
        const command = super.decodeWrite(bytes);
        return {
          keys: command.keys,
          evaluate: (context) => {
            const evaluation = command.evaluate(context);
            const forgets = evaluation.kind === "write" && ++writes % 100 === 0;
            return forgets ? { ...evaluation, effects: [] } : evaluation;
          },
        };
      }
    }
    await expect(runChaos({ seed: 1, machine: () => new ForgetfulMachine() })).rejects.toThrow(
      InvariantViolation,
    );
  });
});

async function hashOf(seed: number): Promise<string> {
  const { traceHash } = await runChaos({ seed });
  return traceHash;
}
