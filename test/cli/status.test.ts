import { expect, it } from "vitest";
import { describe, type Overview } from "../../cli/inspect/status.js";

function linesOf(more: Partial<Overview>): string[] {
  const overview: Overview = {
    clusterId: "c",
    epoch: 1,
    clusterVersion: 1,
    upgrade: { stage: "none", nextVersion: undefined, sentence: "" },
    replicationFactor: 3,
    partitions: 128,
    replicas: { min: 3, max: 3 },
    members: [],
    progress: { partitionsDone: 0, partitionsLeft: 100, bytesDone: 0, bytesLeft: 0, moves: [] },
    waiting: [],
    split: undefined,
    lostMajority: { systemGroup: false, partitions: [] },
    warnings: [],
    ...more,
  };
  return describe(overview).trimEnd().split("\n");
}

function waiting(reasonOf: (partition: number) => string): Overview["waiting"] {
  return Array.from({ length: 100 }, (_, partition) => ({ partition, reason: reasonOf(partition) }));
}

it("covey status prints one line for all partitions whose moves are blocked for the same reason", () => {
  const lines = linesOf({
    waiting: waiting((i) => (i === 0 ? "waiting for the copy to b" : "c is unreachable")),
  });
  expect(lines.slice(-3)).toEqual([
    "moved 0 of 100 partitions, 0 B left",
    "  1 partition (0): waiting for the copy to b",
    "  99 partitions (1, 2, 3, 4, 5, 6, 7, 8, 9, 10, …): c is unreachable",
  ]);
});

it("covey status stays short when every partition's move is blocked for a different reason", () => {
  const lines = linesOf({ waiting: waiting((i) => `reason ${i}`) });
  expect(lines.length).toBeLessThan(20);
  expect(lines.at(-1)).toMatch(/^ {2}90 partitions .*: other reasons/);
});

it("covey status shows the actual number of replicas, not only the desired one", () => {
  expect(linesOf({ replicas: { min: 1, max: 3 } })[0]).toMatch(
    /with 1 to 3 replicas \(replication factor 3\)$/,
  );
});

it("covey status shows the progress of a partition split, and what it is waiting for", () => {
  const split = { count: 256, isCanceled: false, waitingFor: "b to reply" };
  expect(linesOf({ split })).toContain(
    "splitting: 0 of 128 partitions split, on the way to 256, waiting for b to reply",
  );
});
