/** Property tests: under any load, the autoscaler respects its limits, does not flap, and survives its own restarts. */
import fc from "fast-check";
import { expect, it } from "vitest";
import type { Limits } from "../../../cli/autoscale/rules/decision.js";
import { SeededRandom } from "../../../core/random.js";
import { POLL_MS, ModelCluster, REPLICATION_FACTOR } from "./model-cluster.js";

const POLLS_PER_HOUR = 3_600_000 / POLL_MS;
const LIMITS: Limits = { min: 3, max: 9, cpu: 0.6, disk: 0.7 };
const seed = fc.integer({ min: 0, max: 2 ** 31 });

it("never takes a step back while load only wavers", () => {
  fc.assert(
    fc.property(
      seed,
      fc.integer({ min: 3, max: 9 }),
      // Pick a load close to the capacity of some number of nodes, where a bad rule would flap.
      fc.integer({ min: 3, max: 9 }),
      fc.double({ min: 0.8, max: 1.1, noNaN: true }),
      (seed, nodes, busy, share) => {
        const work = busy * LIMITS.cpu * share;
        const random = new SeededRandom(seed);
        const cluster = new ModelCluster(nodes, LIMITS, random);
        // Individual samples vary by ±25 %. Only the averages should matter.
        for (let poll = 0; poll < 10 * POLLS_PER_HOUR; poll++)
          cluster.poll(work * (0.75 + random.next() / 2));
        const hasGrown = cluster.steps.some((step) => step.kind === "setReplicas" && step.replicas > nodes);
        const hasShrunk = cluster.steps.some(({ kind }) => kind === "decommission");
        expect(hasGrown && hasShrunk).toBe(false);
      },
    ),
    { numRuns: 40 },
  );
});

it("keeps to its limits and changes one node at a time, whatever load does and however often it is restarted", () => {
  fc.assert(
    fc.property(
      seed,
      fc.array(fc.double({ min: 0, max: 12, noNaN: true }), { minLength: 1, maxLength: 12 }),
      (seed, works) => {
        const random = new SeededRandom(seed);
        const cluster = new ModelCluster(3, LIMITS, random);
        for (const work of works)
          for (let poll = 0; poll < POLLS_PER_HOUR; poll++) {
            if (random.next() < 0.01) cluster.restartController();
            const before = cluster.replicas;
            cluster.poll(work * (0.5 + random.next()));
            const { replicas, nodes } = cluster;
            const isKept = replicas <= LIMITS.max && nodes >= REPLICATION_FACTOR && nodes <= replicas;
            if (!isKept || Math.abs(replicas - before) > 1)
              throw new Error(`from ${before} to ${replicas} replicas with ${nodes} nodes`);
          }
      },
    ),
    { numRuns: 40 },
  );
});

it("has as many nodes as a load needs, within a few hours", () => {
  const cluster = new ModelCluster(3, LIMITS, new SeededRandom(1));
  const nodesAfter = (work: number): number => {
    for (let poll = 0; poll < 6 * POLLS_PER_HOUR; poll++) cluster.poll(work);
    return cluster.nodes;
  };
  expect(nodesAfter(1.5)).toBe(3);
  expect(nodesAfter(3)).toBe(5);
  expect(nodesAfter(20)).toBe(9);
  expect(nodesAfter(1)).toBe(3);
});
