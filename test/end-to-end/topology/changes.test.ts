/**
 * Goal: every operator change works under load: adding a node without partitions, replacing a node under a new or the
 * same name, and removing a dead node. Each change is also canceled halfway and requested again. Without a majority,
 * changes are rejected. Method: apply the changes in sequence through the admin ports of one cluster, with all policies
 * set to manual. The load is full while nodes are killed or partitions move, and rests while the test waits for anything else.
 */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { TABLE } from "../../chaos/load/table.js";
import { attempt } from "../support/one-attempt.js";
import { until } from "../support/waiting.js";
import { LOADED_SWEEP_MS, MemberLoad } from "./member-load.js";
import { ask, cancelMoves, carryOut, refusalOf, untilAtRest } from "../support/topology-admin.js";
import { TopologyWatch, type NodeView } from "../support/topology-watch.js";
import { QUICK_DEATHS, useNodes } from "../support/use-nodes.js";

const PARTITIONS = 16;
const POLLS_MAX = 100;

interface Plan {
  readonly partitions: number;
  readonly bytes: number;
  readonly moves: readonly { readonly from?: string; readonly to?: string }[];
}

describe("an operator", () => {
  const nodes = useNodes({
    count: 5,
    initialMembers: 3,
    tuning: QUICK_DEATHS,
    environment: {
      COVEY_PARTITIONS: String(PARTITIONS),
      // Copies that yield to the load are the subject of growth.test.ts and kills.test.ts.
      COVEY_BACKGROUND_PERCENT: "100",
      COVEY_JOIN_POLICY: "manual",
      COVEY_REPLACE_POLICY: "manual",
    },
  });
  let used = [0, 1, 2];
  let load: MemberLoad;
  let watch: TopologyWatch;
  beforeAll(async () => {
    watch = new TopologyWatch(nodes, LOADED_SWEEP_MS);
    const endpoints = (): string[] => used.map((i) => nodes().http[i]!);
    load = await MemberLoad.start({ endpoints, clients: 2, paddingBytes: 5_000 });
  });
  afterAll(() => Promise.all([load.stop(), watch.stop()]));

  const admin = (i: number): string => nodes().admin[i]!;
  const plan = (i: number, request: object): Promise<Plan> => ask(admin(i), "/topology/plan", request);
  const view = (i: number): Promise<NodeView> => ask(admin(i), "/topology");
  const idOf = async (i: number): Promise<string> => (await view(i)).nodeId;

  const restUntil = (what: string, isSo: () => Promise<boolean>) => load.restDuring(until(what, isSo));

  async function settle(members: readonly number[]): Promise<void> {
    const names = members.map((i) => `node-${i + 1}`);
    // One node is cheaper to poll, and the others follow it closely.
    await untilAtRest([admin(members[0]!)], names);
    await untilAtRest(members.map(admin), names);
    used = [...members];
    for (const { partitions } of (await view(members[0]!)).members) expect(partitions).toBeGreaterThan(0);
  }

  /**
   * Waits until node 0 lists `newcomer` as a member. A new node can report ready before node 0 learns that it has
   * joined.
   */
  async function untilMember(newcomer: string): Promise<void> {
    await until(`${newcomer} is a member`, async () =>
      (await view(0)).members.some(({ name }) => name === newcomer),
    );
  }

  /**
   * Commits a change, then cancels it while `target` is frozen and the moves to it are stalled. `target` must not be
   * the node that drives the moves.
   */
  async function cancelHalfWay(request: object, target: number): Promise<void> {
    const nodeId = await idOf(target);
    const learns = async (): Promise<boolean> =>
      (await view(0)).partitions.some(({ next }) => next?.includes(nodeId) === true);
    let thaw = nodes().freeze([target]);
    watch.ignore(target);
    try {
      await carryOut(admin(0), request);
      let polls = 0;
      await until("moves begin, if they can", async () => (await learns()) || ++polls === POLLS_MAX);
      if (!(await learns())) {
        // The target was frozen long enough to be considered unreachable, so no move to it will start. Thaw it until
        // one does, then freeze it again.
        thaw();
        await until(`node-${target + 1} learns`, learns);
        thaw = nodes().freeze([target]);
      }
      await cancelMoves(admin(0));
    } finally {
      thaw();
      watch.ignore(undefined);
    }
  }

  it("sees that a new node has no partitions yet, previews a rebalance, and runs it", async () => {
    await load.restDuring(nodes().restart(3));
    await untilMember("node-4");
    const newcomer = (await view(0)).members.find(({ name }) => name === "node-4");
    expect(newcomer).toMatchObject({ state: "joining", partitions: 0 });
    const { partitions, moves } = await plan(0, { change: "rebalance" });
    const nodeId = await idOf(3);
    expect(partitions).toBe(PARTITIONS * (3 / 4));
    expect(moves.every(({ to }) => to === nodeId)).toBe(true);
    await carryOut(admin(3), { change: "rebalance" });
    await settle([0, 1, 2, 3]);
  });

  it("replaces a node with a new one of another name, cancels the replacement and starts it again", async () => {
    await load.restDuring(nodes().restart(4));
    await untilMember("node-5");
    const request = { change: "replace", node: "node-2", successor: "node-5" };
    const [from, to] = [await idOf(1), await idOf(4)];
    const { moves } = await plan(0, request);
    expect(moves.length).toBeGreaterThan(0);
    expect(moves).toEqual(moves.map((move) => ({ ...move, from, to })));

    // It is safe to freeze this node, because a node without partitions never drives moves.
    await cancelHalfWay(request, 4);
    await until("nothing moves", async () => {
      const { members, partitions } = await view(0);
      expect(members.find(({ name }) => name === "node-2")).toMatchObject({ state: "active" });
      return partitions.every(({ phase, target }) => phase === "stable" && target === undefined);
    });
    used = [0, 2, 3, 4];
    await carryOut(admin(0), request);
    await settle([0, 2, 3, 4]);
    expect(await load.restDuring(nodes().ended(1))).toBe("exit code 0");
  });

  it("can remove a dead node from the cluster, but cannot remove a live node as dead", async () => {
    const request = { change: "removeDead", node: "node-3" };
    const refusal = await refusalOf(admin(0), "/topology/plan", request);
    expect(refusal).toMatch(/^409 wrongState: node-3 .* is alive/);
    used = [0, 3, 4];
    await nodes().kill(2);
    await restUntil("the dead one is missed", () =>
      plan(0, request).then(
        () => true,
        () => false,
      ),
    );
    await carryOut(admin(0), request);
    await settle([0, 3, 4]);
    nodes().launch(2);
    expect(await load.restDuring(nodes().ended(2))).toBe("exit code 1");
    rmSync(nodes().dataDirectory(2), { recursive: true });
    await load.restDuring(nodes().restart(2));
    await carryOut(admin(2), { change: "rebalance" });
    await settle([0, 2, 3, 4]);
  });

  it("cancels a decommission halfway, and starts it again", async () => {
    const request = { change: "decommission", node: "node-5" };
    const drives = (await view(0)).onDuty === (await idOf(3));
    await cancelHalfWay(request, drives ? 2 : 3);
    await settle([0, 2, 3, 4]);
    used = [0, 2, 3];
    await carryOut(admin(0), request);
    await settle([0, 2, 3]);
    expect(await load.restDuring(nodes().ended(4))).toBe("exit code 0");
  });

  it("replaces a node that came back without its disk", async () => {
    used = [0, 2];
    await nodes().kill(3);
    rmSync(nodes().dataDirectory(3), { recursive: true });
    nodes().launch(3);
    await restUntil("node-4 waits for an operator", async () => {
      const status = await ask<{ waitingFor: string }>(admin(3), "/status").catch(orNotListening);
      return (
        status?.waitingFor.includes("already has the name node-4: waiting for an operator to replace it") ===
        true
      );
    });
    await restUntil("the request is understood", () =>
      carryOut(admin(0), { change: "replace", node: "node-4", successor: "node-4" }).then(
        () => true,
        () => false,
      ),
    );
    await nodes().untilReady(3);
    await settle([0, 2, 3]);
  });

  it("cannot change the topology while most nodes are down, nor can clients write, until the nodes are back", async () => {
    used = [0];
    await Promise.all([nodes().kill(2), nodes().kill(3)]);
    let refusal = "";
    await restUntil("the others are missed", async () => {
      const request = { change: "removeDead", node: "node-4" };
      refusal = await refusalOf(admin(0), "/topology/plan", request).catch(() => "");
      return refusal.includes("lostMajority");
    });
    expect(refusal).toContain("cannot reach");
    const { epoch } = await view(0);
    const [rebalance, end] = await load.restDuring(
      Promise.all([
        refusalOf(admin(0), "/topology/commit", { change: "rebalance", basedOn: epoch }),
        attempt(nodes().http[0]!, "PutItem", { TableName: TABLE, Item: { id: { S: "refused" } } }),
      ]),
    );
    expect(rebalance).toMatch(/^50[03] /);
    expect(end.kind).not.toBe("ok");
    console.log(`${refusal}\n${rebalance}\n${JSON.stringify(end)}`);
    await load.restDuring(Promise.all([nodes().restart(2), nodes().restart(3)]));
    await settle([0, 2, 3]);
  });

  it("loses no client data by adding, replacing and removing nodes under load in the tests above", async () => {
    await watch.stop();
    await load.stop();
    console.log(await load.check());
  });
});

/** Ignores the fetch error from a node that is not listening yet. */
function orNotListening(error: unknown): undefined {
  if (error instanceof TypeError) return undefined;
  throw error;
}
