/**
 * Goal: nodes started together form exactly one cluster despite any disruption, and report what they are waiting for
 * until they can. A late or wiped node can join, but an unrelated node cannot. Method: start real processes in any
 * order, with one node late, with disks wiped at every stage, and with only the first node as seed. The test collects
 * every cluster id that any node reports.
 */
import { copyFileSync, rmSync } from "node:fs";
import { afterEach, describe, expect, it } from "vitest";
import { SeededRandom, shuffle } from "../../../core/random.js";
import { SEED } from "../../harness/mode.js";
import { LocalNodes, type LocalNodesOptions } from "../../support/local-nodes.js";
import { useNodes } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { untilAtRest } from "../support/topology-admin.js";

const random = new SeededRandom(SEED);
const NAMES = ["node-1", "node-2", "node-3"];
const ENVIRONMENT = { COVEY_PARTITIONS: "8" };

const fixtures: LocalNodes[] = [];
afterEach(async ({ task }) => {
  for (const nodes of fixtures.splice(0)) {
    if (task.result?.state === "fail") console.error(nodes.logTails());
    await nodes.remove();
  }
});

/** Prepares nodes without starting them. */
async function prepare(options: LocalNodesOptions = {}): Promise<LocalNodes> {
  const nodes = await LocalNodes.prepare({ environment: ENVIRONMENT, ...options });
  fixtures.push(nodes);
  return nodes;
}

/** Prepares nodes that share the secret of `cluster`. Without it, the cluster would ignore them. */
async function prepareBeside(cluster: LocalNodes, options: LocalNodesOptions): Promise<LocalNodes> {
  const nodes = await prepare(options);
  copyFileSync(cluster.secretFile, nodes.secretFile);
  return nodes;
}

describe("three nodes that bootstrap a cluster with --expect 3", () => {
  describe.each([
    { seeds: "all of them", wrapper: undefined, alone: "2 of 3", lateOnes: [1] },
    // The other nodes discover each other through the first node, so they have to wait if it is late.
    { seeds: "only the first", wrapper: onlyFirstSeed, alone: "1 of 3", lateOnes: [0, 2] },
  ])("with a seed node list that contains $seeds", ({ wrapper, alone, lateOnes }) => {
    it.each(lateOnes)("wait for node %i, which starts late, and form one cluster with it", async (late) => {
      const nodes = await prepare({ ...(wrapper && { wrapper }) });
      const punctual = shuffle(
        random,
        [0, 1, 2].filter((i) => i !== late),
      );
      for (const i of punctual) nodes.launch(i);
      // If the only seed is late, the other nodes cannot discover each other.
      const here = late === 0 ? alone : "2 of 3";
      for (const i of punctual)
        await untilWaitingFor(
          nodes,
          i,
          `${here} expected nodes are here, waiting for ${here === "2 of 3" ? 1 : 2} more`,
        );
      expect(await clusterIdsNow(nodes, punctual)).toEqual([]);
      nodes.launch(late);
      for (const i of [0, 1, 2]) await nodes.untilReady(i);
      expect(await clusterIdsNow(nodes, [0, 1, 2])).toHaveLength(1);
    });
  });

  it("form one cluster even if one of them is wiped while it waits for the third to start", async () => {
    const nodes = await prepare();
    for (const i of [0, 1]) nodes.launch(i);
    for (const i of [0, 1]) await untilWaitingFor(nodes, i, "2 of 3 expected nodes are here");
    await nodes.kill(1);
    rmSync(nodes.dataDirectory(1), { recursive: true });
    for (const i of [1, 2]) nodes.launch(i);
    for (const i of [0, 1, 2]) await nodes.untilReady(i);
    expect(await clusterIdsNow(nodes, [0, 1, 2])).toHaveLength(1);
  });

  // The first two tests end with the same cluster at rest, so the next can go on with it.
  describe("once they have formed it", () => {
    const formed = useNodes({ environment: ENVIRONMENT });

    it("are still the same cluster after all are stopped, one is wiped, and all are restarted", async () => {
      const nodes = formed();
      const before = await clusterIdsNow(nodes, [0, 1, 2]);
      expect(before).toHaveLength(1);
      await nodes.stopAll();
      rmSync(nodes.dataDirectory(0), { recursive: true });
      for (const i of shuffle(random, [0, 1, 2])) nodes.launch(i);
      for (const i of [0, 1, 2]) await nodes.untilReady(i);
      await untilAtRest(nodes.admin, NAMES);
      expect(await clusterIdsNow(nodes, [0, 1, 2])).toEqual(before);
    });

    it("let a node whose disk was wiped rejoin as its own replacement", async () => {
      const nodes = formed();
      const before = await clusterIdsNow(nodes, [0, 1, 2]);
      await nodes.kill(0);
      rmSync(nodes.dataDirectory(0), { recursive: true });
      await nodes.restart(0);
      await untilAtRest(nodes.admin, NAMES);
      expect(await clusterIdsNow(nodes, [0, 1, 2])).toEqual(before);
    });

    it("form no second cluster when two of them are wiped, and say that an operator must decide", async () => {
      const nodes = formed();
      const before = await clusterIdsNow(nodes, [0, 1, 2]);
      await nodes.stopAll();
      for (const i of [0, 1]) rmSync(nodes.dataDirectory(i), { recursive: true });
      for (const i of [0, 1, 2]) nodes.launch(i);
      for (const i of [0, 1]) await untilWaitingFor(nodes, i, "an operator must decide");
      await untilWaitingFor(nodes, 2, "");
      expect(await clusterIdsNow(nodes, [0, 1, 2])).toEqual(before);
    });
  });
});

describe("a node that tries to join", () => {
  // Every test checks that the cluster has kept its members, so they can share it.
  const shared = useNodes({ environment: ENVIRONMENT });

  it("that belongs to another cluster is refused with a log line that names the cluster, and both keep running", async () => {
    const cluster = shared();
    const before = await clusterIdsNow(cluster, [0, 1, 2]);
    let flags = ["--name", "outsider"];
    const outsider = await prepareBeside(cluster, { count: 1, wrapper: () => withArguments(...flags) });
    await outsider.restart(0);
    const [own] = await clusterIdsNow(outsider, [0]);
    expect(before).not.toContain(own);
    await outsider.stopAll();

    const seed = `127.0.0.1:${cluster.gossipPort(0)}`;
    flags = [...flags, "--seeds", seed];
    await outsider.restart(0);
    await untilLogged(cluster, 0, `"clusterId":"${own}","msg":"node of another cluster refused"`);
    await untilLogged(outsider, 0, `"clusterId":"${before[0]}","msg":"node of another cluster refused"`);
    expect(await clusterIdsNow(outsider, [0])).toEqual([own]);
    expect(await clusterIdsNow(cluster, [0, 1, 2])).toEqual(before);
    expect(await membersOf(cluster, 0)).toEqual(NAMES);
    expect(await membersOf(outsider, 0)).toEqual(["outsider"]);
  });

  it("whose name is in use reports which node has it, and does not disturb that node", async () => {
    const cluster = shared();
    const seed = `127.0.0.1:${cluster.gossipPort(0)}`;
    const outsider = await prepareBeside(cluster, {
      count: 1,
      wrapper: () => withArguments("--name", "node-2", "--seeds", seed, "--expect", "0"),
    });
    outsider.launch(0);
    await untilWaitingFor(outsider, 0, "the name node-2 belongs to node ");
    expect(await membersOf(cluster, 0)).toEqual(NAMES);
  });

  it("that expects a different cluster name reports the mismatch and does not bootstrap a cluster", async () => {
    const cluster = shared();
    const seed = `127.0.0.1:${cluster.gossipPort(0)}`;
    const outsider = await prepareBeside(cluster, {
      count: 1,
      wrapper: () => withArguments("--name", "stranger", "--seeds", seed, "--cluster-name", "other"),
    });
    outsider.launch(0);
    await untilWaitingFor(outsider, 0, 'the cluster has clusterName "covey", not "other"');
    expect(await clusterIdsNow(outsider, [0])).toEqual([]);
    expect((await membersOf(cluster, 0)).filter((name) => name !== "stranger")).toEqual(NAMES);
  });
});

/** Resolves once the node's `waitingFor` status contains `words`. */
async function untilWaitingFor(nodes: LocalNodes, i: number, words: string): Promise<void> {
  await until(`node ${i} waits for "${words}"`, async () => {
    if (!nodes.isRunning(i)) throw new Error(`node ${i} ended and did not wait for "${words}"`);
    try {
      const { waitingFor } = (await nodes.status(i)) as { waitingFor: string };
      return waitingFor.includes(words);
    } catch {
      return false; // Not listening yet.
    }
  });
}

async function untilLogged(nodes: LocalNodes, i: number, words: string): Promise<void> {
  await until(`node ${i} logs "${words}"`, () => nodes.log(i).includes(words));
}

/** Returns the distinct cluster ids reported by these running nodes. */
async function clusterIdsNow(nodes: LocalNodes, indexes: readonly number[]): Promise<string[]> {
  const all = await Promise.all(indexes.map((i) => nodes.status(i) as Promise<{ clusterId: string }>));
  return [...new Set(all.map(({ clusterId }) => clusterId).filter((id) => id !== ""))];
}

async function membersOf(nodes: LocalNodes, i: number): Promise<string[]> {
  const { members } = (await nodes.status(i)) as { members: { name: string }[] };
  return members.map(({ name }) => name).toSorted();
}

/** Returns a wrapper that appends flags. They override the node's own, because the last occurrence wins. */
function withArguments(...more: readonly string[]): readonly string[] {
  return ["sh", "-c", `exec "$@" ${more.join(" ")}`, "sh"];
}

/** Returns a wrapper that keeps only the first seed, which is the first node's address. */
function onlyFirstSeed(): readonly string[] {
  return [
    "sh",
    "-c",
    'for word; do case "$word" in *,*) first="${word%%,*}";; esac; done; exec "$@" --seeds "$first"',
    "sh",
  ];
}
