/** Tests what `covey split` asks for, prints and waits for, and how `covey ring` shows the result. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { split, type SplitOptions } from "../../cli/cluster/split.js";
import { EXIT_TIMEOUT } from "../../cli/command-context.js";
import { ring } from "../../cli/inspect/ring.js";
import { AdminStandIn, hurriedContext, type StandInTopology } from "./admin-stand-in.js";

const PLAN = {
  basedOn: 7,
  from: 4,
  to: 8,
  bytes: 3e9,
  diskBytes: 2e9,
  durationMs: 104_000,
  warnings: ["Mind."],
};
const RUNNING = { count: 8, isCanceled: false, waitingFor: "" };

let nodes: AdminStandIn;
let output: string;
beforeEach(async () => {
  output = "";
  nodes = new AdminStandIn();
  await nodes.set("a", topology(7, 4));
  nodes.routes.set("/topology/split/plan", () => PLAN);
});
afterEach(() => nodes.stop());

function topology(epoch: number, partitionCount: number, view?: StandInTopology["view"]): StandInTopology {
  const members = ["a", "b"].map((name) => ({ name, state: "active" as const }));
  return { epoch, members, partitionCount, view: { foundingCount: 4, ...view } };
}

function print(text: string): void {
  output += text;
}

/** Runs the command, and answers no to its question. */
function run(options: Partial<SplitOptions> = {}): Promise<void> {
  return split({ admin: nodes.address("a"), timeout: 60_000, ...options }, hurriedContext(print, false));
}

it("covey split shows its plan for doubling the partition count, and starts nothing without confirmation", async () => {
  await expect(run()).rejects.toThrow("not started");
  expect(output).toMatch(
    /^4 -> 8 partitions.*\n.*about 104 s.*\n.*3\.0 GB to copy.* 2\.0 GB free\nWARNING: Mind\.\n$/,
  );
});

it("covey split says why partitions cannot be split, such as an unreachable node", async () => {
  nodes.routes.set("/topology/split/plan", () => ({
    error: { code: "wrongState", message: "b is unreachable" },
  }));
  await expect(run({ yes: true })).rejects.toThrow("b is unreachable");
});

it("covey split keeps waiting if a node still reports the topology from before the partition split began", async () => {
  nodes.routes.set("/topology/split/start", () => ({ epoch: 8 }));
  const ended = run({ yes: true });
  await expect.poll(() => output).toContain("no partition has to move");
  await nodes.set("a", topology(20, 8));
  await ended;
  expect(output).toMatch(/the cluster has 8 partitions\ndone\n$/);
});

it("covey split says if one split was not enough", async () => {
  nodes.routes.set("/topology/split/start", () => {
    void nodes.set("a", topology(20, 8, { splitAdvice: "They are too few." }));
    return { epoch: 8 };
  });
  await run({ yes: true });
  expect(output).toMatch(/They are too few.\nthe cluster has 8 partitions\ndone\n$/);
});

it("covey split says that an interruption does not stop the split", async () => {
  nodes.routes.set("/topology/split/start", () => ({ epoch: 8 }));
  await expect(run({ yes: true, timeout: 50 })).rejects.toMatchObject({ exitCode: EXIT_TIMEOUT });
  expect(output).toContain('Ctrl-C does not stop the split; "covey split --cancel" does\n');
});

it("covey split keeps waiting while data is rebalanced after the partitions have split", async () => {
  nodes.routes.set("/topology/split/start", () => {
    void nodes.set("a", { ...topology(20, 8), isMoving: true });
    return { epoch: 8 };
  });
  await expect(run({ yes: true, timeout: 50 })).rejects.toMatchObject({ exitCode: EXIT_TIMEOUT });
});

it("covey split shows the progress of a partition split already under way, and what the coordinating node is waiting for", async () => {
  await nodes.set("a", topology(9, 5, { split: RUNNING, onDuty: "b" }));
  await nodes.set("b", topology(9, 5, { split: { ...RUNNING, waitingFor: "a to copy partition 1" } }));
  const ended = run();
  await expect
    .poll(() => output)
    .toContain("splitting: 1 of 4 partitions split, on the way to 8, waiting for a to copy partition 1\n");
  await nodes.set("a", topology(20, 8));
  await ended;
});

it("covey split fails if the partition split is canceled while the command waits for it", async () => {
  await nodes.set("a", topology(9, 5, { split: RUNNING }));
  const ended = run();
  await expect.poll(() => output).toContain("under way");
  await nodes.set("a", topology(11, 6));
  await expect(ended).rejects.toThrow("the split was canceled at 6 of 8 partitions");
});

it("covey split --cancel returns once partitions have stopped splitting, or at once if none are", async () => {
  nodes.routes.set("/topology/split/cancel", () => ({ epoch: 7 }));
  await run({ cancel: true });
  expect(output).toBe("no split is under way\n");
  await nodes.set("a", topology(7, 5, { split: { ...RUNNING, isCanceled: true } }));
  const ended = run({ cancel: true });
  await expect.poll(() => output).toContain("canceling the split");
  await nodes.set("a", topology(9, 6));
  await ended;
  expect(output).toMatch(/the cluster has 6 partitions\n$/);
});

it("covey ring lists the partitions in token order while only some of them have been split", async () => {
  await nodes.set("a", topology(9, 5, { split: RUNNING }));
  nodes.routes.set("/cluster/partitions", () => ({ partitions: Array(4).fill({ hints: [] }) }));
  await ring(
    { table: undefined, key: undefined },
    { admin: nodes.address("a"), output: "table" },
    hurriedContext(print),
  );
  expect(output.match(/^\d +0x\w\w/gm)!.map((row) => row.replace(/ +/, " "))).toEqual([
    "0 0x00",
    "4 0x20",
    "1 0x40",
    "2 0x80",
    "3 0xc0",
  ]);
  expect(output).toContain("\n\nsplitting: 1 of 4 partitions split");
});
