/** Goal: the controller sees the cluster as it is, even when nodes disagree about it. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { Connection } from "../../../cli/connection.js";
import { Observer, type Observation } from "../../../cli/controller/observation.js";
import { AdminStandIn, type StandInTopology } from "../admin-stand-in.js";

const SET = { name: "covey", readyHosts: [] };

let nodes: AdminStandIn;

beforeEach(() => {
  nodes = new AdminStandIn();
});
afterEach(() => nodes.stop());

/** Creates an observer that contacts the node `first` before any other, as if a service had routed it there. */
function observer(first = "covey-0"): Observer {
  return new Observer(nodes.address(first), Connection.of({}, {}));
}

async function membersSeenBy(seeing: Observer) {
  return ((await seeing.observe(SET)) as Observation).cluster.members;
}

/** Builds a topology of the nodes covey-0, covey-1 and so on. The last one may be leaving. */
function topology(epoch: number, count: number, last: "active" | "leaving" = "active"): StandInTopology {
  const members = Array.from({ length: count }, (_, ordinal) => ({
    name: `covey-${ordinal}`,
    state: ordinal === count - 1 ? last : "active",
  }));
  return { epoch, members };
}

async function setAll(topology: StandInTopology): Promise<void> {
  for (const { name } of topology.members) await nodes.set(name, topology);
}

it("the controller reports why it cannot read the cluster's state: not formed yet, or no node replies", async () => {
  await nodes.set("covey-0", { epoch: 0, members: [] });
  const seeing = observer();
  expect(await seeing.observe(SET)).toEqual({ why: "there is no cluster yet: waiting for others" });
  await nodes.stop();
  expect(await seeing.observe(SET)).toEqual({ why: expect.stringContaining("no reply") as string });
});

it("the controller takes the member list from the node with the newest topology, whichever it asks first", async () => {
  await setAll(topology(7, 4, "leaving"));
  // covey-1 has been cut off since before covey-3 joined, and covey-4 has yet to join.
  await nodes.set("covey-1", topology(3, 3));
  await nodes.set("covey-4", { epoch: 0, members: [] });
  for (const first of ["covey-1", "covey-4"])
    expect((await membersSeenBy(observer(first))).at(-1)).toMatchObject({
      name: "covey-3",
      state: "leaving",
    });
});

it("a pod that runs several database nodes counts as having left the cluster only when all of them have", async () => {
  const stateOfPod = async (others: StandInTopology, second: "active" | "leaving") => {
    await setAll({ ...others, members: [...others.members, { name: "covey-3-core2", state: second }] });
    return (await membersSeenBy(observer())).slice(3).map(({ name, state }) => `${name} ${state}`);
  };
  // The pod was given fewer cores, so it stays.
  expect(await stateOfPod(topology(7, 4), "leaving")).toEqual(["covey-3 active"]);
  expect(await stateOfPod(topology(8, 4, "leaving"), "leaving")).toEqual(["covey-3 leaving"]);
  expect(await stateOfPod(topology(9, 3), "leaving")).toEqual(["covey-3 leaving"]);
});

it("the controller counts a node as lagging if it lacks what others had committed at the previous poll", async () => {
  await setAll(topology(7, 3));
  const seeing = observer();
  const behindAt = async (...indexes: number[]): Promise<boolean[]> => {
    for (const [ordinal, logIndex] of indexes.entries())
      await nodes.set(`covey-${ordinal}`, { ...topology(7, 3), logIndex });
    return (await membersSeenBy(seeing)).map(({ isBehind }) => isBehind);
  };
  expect(await behindAt(10, 10, 10)).toEqual([false, false, false]);
  expect(await behindAt(20, 19, 10)).toEqual([false, false, false]);
  expect(await behindAt(30, 29, 15)).toEqual([false, false, true]);
});

it("the controller detects a running partition split", async () => {
  const clusterWith = async (view: NonNullable<StandInTopology["view"]>) => {
    await setAll({ ...topology(7, 3), view });
    return ((await observer().observe(SET)) as Observation).cluster;
  };
  expect(await clusterWith({})).toMatchObject({ isSplitting: false });
  const split = { count: 2, isCanceled: false, waitingFor: "" };
  expect(await clusterWith({ split })).toMatchObject({ isSplitting: true });
});

it("the controller learns which pods the cluster cannot do without", async () => {
  const partitions = [{ epoch: 7, phase: "stable" as const, replicas: ["covey-0", "covey-1"] }];
  await setAll({ ...topology(7, 3), view: { partitions } });
  const reason = expect.stringContaining("without a majority") as string;
  expect((await membersSeenBy(observer())).map(({ whyNotStop }) => whyNotStop)).toEqual([
    reason,
    reason,
    undefined,
  ]);
});
