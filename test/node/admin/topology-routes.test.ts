import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, it, vi } from "vitest";
import { planMoves } from "../../../cluster/changes/move-plan.js";
import { refused } from "../../../cluster/changes/refusal.js";
import type { TopologyAdmin } from "../../../cluster/topology/topology-admin.js";
import { CoveyError, unknownOutcome } from "../../../core/errors.js";
import type { ClusterMonitor } from "../../../node/monitor/cluster-monitor.js";
import { topologyOf } from "../../ring/topologies.js";
import { startAdminServer } from "./admin-fixture.js";

const topology = topologyOf(["a", "b", "c", "d"]);
const CHANGED = { kind: "changed", topology };
const COMMITTED = { status: 200, body: { epoch: topology.epoch } };
const freeBytesOf = (): number => 1_000;

/** A valid request for each POST route. */
const REQUESTS = {
  "/topology/plan": { change: "rebalance" },
  "/topology/commit": { change: "rebalance", planId: "1-ab" },
  "/topology/cancel": {},
  "/topology/split/plan": {},
  "/topology/split/start": { basedOn: 1 },
  "/topology/split/cancel": {},
  "/topology/recovery/plan": { lost: ["a"] },
  "/topology/recovery/commit": { lost: ["a"], planId: "1-ab", confirmation: "yes" },
};

/**
 * Starts a server with a fake `TopologyAdmin`. `calls` records the method and arguments of each call, and `result`
 * supplies the return value.
 */
async function start() {
  const calls: unknown[][] = [];
  const result = vi.fn((): Promise<unknown> => Promise.resolve(CHANGED));
  const methods = [
    "plan",
    "commit",
    "cancel",
    "planSplit",
    "startSplit",
    "cancelSplit",
    "planRecovery",
    "commitRecovery",
  ].map((name) => [
    name,
    (...args: unknown[]) => {
      calls.push([name, ...args]);
      return result();
    },
  ]);
  const admin = Object.fromEntries(methods) as TopologyAdmin;
  const streamed: string[] = [];
  const monitor: Partial<ClusterMonitor> = {
    nodes: async () => ({ nodes: [] }) as never,
    freeBytes: () => Promise.resolve(freeBytesOf),
    tablesWithStreams: () => streamed,
  };
  const server = await startAdminServer({ topology: () => admin, monitor: () => monitor as ClusterMonitor });
  return { calls, result, streamed, ...server };
}

it("POST /topology/plan returns the partition moves and bytes that a decommission would need", async () => {
  const { result, post } = await start();
  const changes = [{ kind: "decommission", nodeId: "d" }] as const;
  const plan = planMoves(topology, changes, () => 100);
  if (plan.kind === "refused") throw new Error(plan.reason);
  const named = { planId: "1-ab", summary: ["s"], warnings: ["w"] };
  result.mockResolvedValue({ ...plan, ...named });
  const { moves, targets } = plan;
  expect(await post("/topology/plan", { change: "decommission", node: "d" })).toEqual({
    status: 200,
    body: { ...named, basedOn: 1, changes, partitions: targets.length, bytes: 100 * moves.length, moves },
  });
});

it.each([
  { change: "rebalance" },
  { change: "setReplicationFactor", replicationFactor: 5 },
  { change: "updateMembers" },
  { change: "decommission", node: "d" },
  { change: "recommission", node: "d" },
  { change: "removeDead", node: "d" },
  { change: "replace", node: "d", successor: "e" },
])(
  "previews the topology change $change, and commits it given the preview's id or topology version",
  async (change) => {
    const { calls, result, post } = await start();
    result.mockResolvedValueOnce({ ...planMoves(topology, [], () => 0), warnings: [] });
    expect((await post("/topology/plan", change)).status).toBe(200);
    for (const basis of [{ planId: "1-ab" }, { basedOn: 1 }, { planId: "1-cd", basedOn: 1 }])
      expect(await post("/topology/commit", { ...change, ...basis })).toEqual(COMMITTED);
    expect(calls).toEqual([
      ["plan", change],
      ["commit", change, { planId: "1-ab" }],
      ["commit", change, { basedOn: 1 }],
      ["commit", change, { planId: "1-cd" }],
    ]);
  },
);

it("POST /topology/cancel cancels the partition moves and returns the topology version", async () => {
  const { calls, post } = await start();
  expect(await post("/topology/cancel", {})).toEqual(COMMITTED);
  expect(calls).toEqual([["cancel"]]);
});

it("the admin API plans, starts and cancels a partition split, and the plan warns about streams", async () => {
  const { calls, result, streamed, post } = await start();
  const plan = { basedOn: 1, from: 4, to: 8, bytes: 3, diskBytes: 2, durationMs: 1 };
  result.mockResolvedValueOnce({ kind: "plan", ...plan }).mockResolvedValueOnce({ kind: "plan", ...plan });
  expect((await post("/topology/split/plan", {})).body).toEqual({ ...plan, warnings: [] });
  streamed.push("orders");
  expect((await post("/topology/split/plan", {})).body).toMatchObject({
    warnings: [expect.stringContaining("orders")],
  });
  expect(await post("/topology/split/start", { basedOn: 1 })).toEqual(COMMITTED);
  expect(await post("/topology/split/cancel", {})).toEqual(COMMITTED);
  expect(calls.slice(1)).toEqual([
    ["planSplit", freeBytesOf],
    ["startSplit", 1, freeBytesOf],
    ["cancelSplit"],
  ]);
});

it.each([
  [true, "active", undefined],
  [false, "leaving", undefined],
  [false, "active", { count: 16 }],
])(
  "GET /topology recommends more partitions (%s) if three nodes share 8, unless a node is leaving (state: %s) or a split is running (%j)",
  async (needsSplit, state, split) => {
    const view = {
      members: [{ state: "active" }, { state: "active" }, { state }],
      partitions: Array(8).fill({}),
      split,
    };
    const { base } = await startAdminServer({
      topology: () => ({ view: () => view }) as unknown as TopologyAdmin,
    });
    expect(await (await fetch(`${base}/topology`)).json()).toMatchObject({ needsSplit });
  },
);

it("the recovery routes preview and then commit a forced recovery from the loss of a quorum", async () => {
  const { calls, result, post } = await start();
  const lost = ["a", "b"];
  const plan = { planId: "1-ab", confirmation: "a, b are gone for good" };
  result.mockResolvedValueOnce(plan);
  expect(await post("/topology/recovery/plan", { lost })).toEqual({ status: 200, body: plan });
  expect(await post("/topology/recovery/commit", { lost, ...plan })).toEqual(COMMITTED);
  expect(calls).toEqual([
    ["planRecovery", lost],
    ["commitRecovery", lost, plan],
  ]);
});

it.each(Object.entries(REQUESTS))(
  "%s returns 409 for a stale plan, 503 without a quorum, and 500 if the outcome is unknown",
  async (path, input) => {
    const { result, post } = await start();
    result.mockResolvedValueOnce(refused("stale", "plan again"));
    expect(await post(path, input)).toEqual({
      status: 409,
      body: { error: { code: "stale", message: "plan again" } },
    });
    result.mockRejectedValueOnce(new CoveyError("ServiceUnavailable", "no majority"));
    expect((await post(path, input)).status).toBe(503);
    result.mockRejectedValueOnce(unknownOutcome(0, "timed out"));
    expect((await post(path, input)).status).toBe(500);
  },
);

it("the topology routes are unavailable until the node belongs to a cluster", async () => {
  const { base, post } = await startAdminServer();
  expect((await fetch(`${base}/topology`)).status).toBe(503);
  for (const [path, input] of Object.entries(REQUESTS)) expect((await post(path, input)).status).toBe(503);
});

it.each([
  ["/topology/cancel", "garbage", 400, "SerializationException", "JSON"],
  ["/topology/cancel", "[]", 400, "ValidationException", "object"],
  ["/topology/cancel", '{"planId":"3-x"}', 400, "ValidationException", "planId"],
  ["/topology/plan", "{}", 400, "ValidationException", "change: "],
  ["/topology/plan", '{"change":"nuke"}', 400, "ValidationException", "change: "],
  ["/topology/plan", '{"change":"rebalance","node":"a"}', 400, "ValidationException", "node"],
  ["/topology/plan", '{"change":"decommission"}', 400, "ValidationException", "node: "],
  ["/topology/plan", '{"change":"replace","node":"d"}', 400, "ValidationException", "successor: "],
  ["/topology/commit", "null", 400, "ValidationException", "object"],
  ["/topology/commit", '{"change":"rebalance"}', 400, "ValidationException", "planId or basedOn"],
  ["/topology/commit", '{"change":"rebalance","basedOn":1,"x":1}', 400, "ValidationException", '"x"'],
  ["/topology/recovery/plan", '{"lost":[]}', 400, "ValidationException", "lost: "],
  ["/topology/recovery/commit", '{"lost":["a"]}', 400, "ValidationException", "planId: "],
  ["/topology/plan", `{"change":"${"x".repeat(70_000)}"}`, 413, "SerializationException", "65536 bytes"],
])("rejects invalid input to %s and does nothing (%#)", async (path, body, status, code, problem) => {
  const { calls, post } = await start();
  const error = { code, message: expect.stringContaining(problem) };
  expect(await post(path, body)).toEqual({ status, body: { error } });
  expect(calls).toEqual([]);
});

it("a connection still serves the next request after an oversized body got 413", async () => {
  const { port } = await start();
  const socket = connect(port, "127.0.0.1");
  const body = "x".repeat(500_000);
  socket.write(
    `POST /topology/plan HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
  );
  socket.write("GET /unknown HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
  expect((await text(socket)).match(/^HTTP\S+ \d+/gm)).toEqual(["HTTP/1.1 413", "HTTP/1.1 404"]);
});

it.each([0, 8, 1.5, 1e30])(
  "says in one line why %d is not a valid replication factor",
  async (replicationFactor) => {
    const { calls, post } = await start();
    const message = "replicationFactor: must be a whole number from 1 to 7";
    expect(await post("/topology/plan", { change: "setReplicationFactor", replicationFactor })).toEqual({
      status: 400,
      body: { error: { code: "ValidationException", message } },
    });
    expect(calls).toEqual([]);
  },
);
