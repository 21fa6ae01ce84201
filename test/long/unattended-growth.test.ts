/**
 * Goal: a cluster with default settings grows from 3 to 24 nodes with no command but starting them, and ends evenly loaded.
 * Method: clients write and record their histories while the nodes start one after the other. 64 partitions are too few for 22 nodes.
 */
import { expect, it } from "vitest";
import type { RouteOutput } from "../../node/admin/api/routes.js";
import { ask, isAtRest } from "../end-to-end/support/topology-admin.js";
import { useNodes } from "../end-to-end/support/use-nodes.js";
import { until } from "../end-to-end/support/waiting.js";
import { MemberLoad } from "../end-to-end/topology/member-load.js";
import { say } from "./workloads/say.js";

const [FOUNDERS, COUNT] = [3, 24];
const STEP_MS = 1_800_000;
const nodes = useNodes({
  count: COUNT,
  initialMembers: FOUNDERS,
  // The fixture would turn this default off.
  environment: { COVEY_SPLIT_POLICY: "automatic" },
  // The table has a stream, so each node would first watch for its readers for 15 minutes.
  tuning: { splitTimes: { pollMs: 10_000, settleMs: 60_000, watchMs: 0 } },
});

it("3 nodes become 24, and double their partitions by themselves", { timeout: 2 * STEP_MS }, async () => {
  let ready = FOUNDERS;
  const endpoints = () => nodes().http.slice(0, ready);
  const topology = () => ask<RouteOutput<"topology">>(nodes().admin[0]!, "/topology");
  const load = await MemberLoad.start({ endpoints, clients: 1, pauseFactor: 3 });
  load.stats.beginStep("3 nodes");
  await until("there is data", () => load.stats.successes > 500);

  load.stats.beginStep("nodes join");
  for (; ready < COUNT; ready++) await nodes().restart(ready);
  say("all nodes have joined");
  load.stats.beginStep("moves and the split");
  const names = (await topology()).members.map(({ name }) => name);
  const isDone = async (): Promise<boolean> => {
    const view = await topology();
    return view.partitions.length === 128 && view.split === undefined && isAtRest(view, names);
  };
  await until("128 partitions are at rest", isDone, STEP_MS);
  await load.stop();
  say(load.stats.table());

  const { members, partitions } = await topology();
  const held = members.map((member) => member.partitions);
  const led = members.map(({ nodeId }) => partitions.filter(({ replicas }) => replicas[0] === nodeId).length);
  say(`replicas: ${held.join(" ")}\nfirst replicas: ${led.join(" ")}`);
  expect(members).toHaveLength(COUNT);
  for (const shares of [held, led]) expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(2);
  say(await load.check());
});
