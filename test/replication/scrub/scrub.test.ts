/**
 * Tests scrubs in simulated clusters, with corruption written directly to a node's disk. A scrub must find, count and
 * repair the corruption, and never report a false positive.
 */
import { describe, expect, test, vi } from "vitest";
import { LOG_START } from "../../../replication/log/records.js";
import type { ScrubReport } from "../../../replication/scrub/scrub.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import {
  decodeRead,
  encodeCommand,
  encodeRead,
  type RegisterCommand,
} from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";
import { flipBit, replaceRow, rowsOf } from "./flip-bit.js";

const keyOf = (name: string): Uint8Array => Buffer.concat([Uint8Array.of(1), Buffer.from(name)]);
const STATE = { gte: Uint8Array.of(0), lt: LOG_START };

interface Fixture {
  readonly world: World;
  readonly cluster: ReplicaCluster;
  readonly nodes: readonly [ReplicaNode, ReplicaNode, ReplicaNode];
}

async function threeNodes(
  seed: number,
  settings: Partial<ReplicationSettings> = {},
  backgroundPercent?: number,
): Promise<Fixture> {
  const world = new World(seed);
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 2,
    replicationFactor: 3,
    settings: { scrubIntervalMs: 0, ...settings },
    backgroundPercent,
  });
  await cluster.start();
  await world.run(world.nowMs + 200);
  return { world, cluster, nodes: cluster.nodes as unknown as Fixture["nodes"] };
}

async function write({ world, nodes }: Fixture, command: RegisterCommand): Promise<void> {
  await world.within(2_000, nodes[0].driver.write(0, encodeCommand(command), {}));
}

async function fill(fixture: Fixture, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await write(fixture, { kind: "put", key: `k${i}`, value: i });
  await fixture.world.run(fixture.world.nowMs + 3_000);
}

function scrub({ world }: Fixture, node: ReplicaNode): Promise<ScrubReport | undefined> {
  return world.within(60_000, node.driver.scrub(0));
}

/** Returns a node's rows of partition 0 as text. */
function stateOf(node: ReplicaNode): string[] {
  return rowsOf(node, 0, STATE).map(({ key, value }) =>
    [key, value].map((bytes) => Buffer.from(bytes).toString("hex")).join("="),
  );
}

function expectSameStates({ nodes }: Fixture): void {
  for (const node of nodes) expect(stateOf(node)).toEqual(stateOf(nodes[0]));
}

describe("a scrub (background comparison) of three healthy replicas", () => {
  test("on overloaded nodes stops pausing for client traffic, so that it finishes before it times out (S25)", async () => {
    const fixture = await threeNodes(1, { scrubReplyTimeoutMs: 5_000 });
    await write(fixture, { kind: "putAll", keys: Array.from({ length: 640 }, (_, i) => `k${i}`), value: 1 });
    // On a saturated node, each page waits a second.
    for (const { background, clock } of fixture.nodes)
      vi.spyOn(background, "pacer").mockReturnValue(() => clock.sleep(1_000));
    expect((await scrub(fixture, fixture.nodes[0]))?.replicas).toHaveLength(3);
  });

  test.each([0, 1])(
    "ends as soon as a node stops, without hashing the rest of its rows (node %i)",
    async (i) => {
      const fixture = await threeNodes(1);
      const { world, nodes } = fixture;
      await write(fixture, {
        kind: "putAll",
        keys: Array.from({ length: 640 }, (_, n) => `k${n}`),
        value: 1,
      });
      const { background, clock, driver } = nodes[i]!;
      vi.spyOn(background, "pacer").mockReturnValue(() => clock.sleep(1_000));
      void nodes[0].driver.scrub(0);
      await world.run(world.nowMs + 1_500);
      await world.within(2_000, driver.stop());
      await world.run(world.nowMs + 15_000);
      expect(driver.counters.rowsHashed).toBe(0);
    },
  );

  test("compares every row of all three and finds no difference", async () => {
    const fixture = await threeNodes(1);
    await fill(fixture, 30);
    const report = await scrub(fixture, fixture.nodes[0]);
    expect(report).toMatchObject({ rowCount: 30, differences: 0 });
    expect(report?.replicas.toSorted()).toEqual(["n1", "n2", "n3"]);
    for (const { driver } of fixture.nodes) expect(driver.counters.rowsHashed).toBe(30);
  });

  test("raises no false alarm while clients write to the same rows", async () => {
    const fixture = await threeNodes(2);
    const { world, nodes } = fixture;
    let writing = true;
    let written = 0;
    const client = async (number: number): Promise<void> => {
      const node = nodes[number % 3]!;
      while (writing) {
        const key = `k${(written * 7) % 20}`;
        const command: RegisterCommand =
          written % 5 === 0 ? { kind: "delete", key } : { kind: "add", key, value: 1 };
        await node.driver.write(0, encodeCommand(command), {});
        written++;
      }
    };
    const clients = Array.from({ length: 12 }, (_, i) => client(i));
    let compared = 0;
    for (let i = 0; i < 30; i++) {
      await world.run(world.nowMs + 40);
      const before = written;
      const report = await scrub(fixture, nodes[0]);
      expect(report?.differences ?? 0).toBe(0);
      if (report?.replicas.length === 3 && written > before) compared++;
    }
    writing = false;
    await world.within(5_000, Promise.all(clients));
    expect(compared).toBeGreaterThan(20);
    expect(written).toBeGreaterThan(1_000);
  });

  test("is done at intervals, by one node for each partition", async () => {
    const fixture = await threeNodes(3, { scrubIntervalMs: 20_000 });
    await fill(fixture, 10);
    await fixture.world.run(fixture.world.nowMs + 60_000);
    const scrubs = fixture.nodes.map(({ driver }) => driver.counters.scrubs);
    const total = scrubs.reduce((sum, count) => sum + count, 0);
    // The two partitions and the system group are each scrubbed about three times.
    expect(total).toBeGreaterThanOrEqual(6);
    expect(total).toBeLessThanOrEqual(12);
  });

  test("reaches every partition when a round takes longer than the interval", async () => {
    const world = new World(3);
    const settings = { scrubIntervalMs: 500 };
    const cluster = new ReplicaCluster(world, {
      nodeCount: 3,
      partitionCount: 12,
      replicationFactor: 3,
      settings,
    });
    await cluster.start();
    const asked = cluster.partitions.map(({ replicas }) => vi.spyOn(replicas[0]!.replica.scrub, "reply"));
    await world.run(world.nowMs + 15_000);
    for (const spy of asked) expect(spy).toHaveBeenCalled();
  });

  test("leaves out a node that is down and still compares the others", async () => {
    const fixture = await threeNodes(4);
    await fill(fixture, 10);
    fixture.nodes[2].crash({ powerCut: false });
    await fixture.world.run(fixture.world.nowMs + 3_000);
    const report = await scrub(fixture, fixture.nodes[0]);
    expect(report).toMatchObject({ replicas: ["n1", "n2"], differences: 0 });
  });
});

describe("scheduled scrubs do not keep rereading a partition", () => {
  const MINUTE_MS = 60_000;
  const settings = { scrubIntervalMs: 10 * MINUTE_MS };

  /** Runs one scrub, then returns the start times of the scrubs that follow, in minutes since the first. */
  async function rereadMinutes(world: World, node: ReplicaNode, minutes: number): Promise<number[]> {
    await world.within(MINUTE_MS, node.driver.scrub(0));
    const startMs = world.nowMs;
    const source = node.driver.replicaOf(0)!.scrub;
    const reply = source.reply.bind(source);
    const reads: number[] = [];
    const spy = vi.spyOn(source, "reply").mockImplementation((from, request) => {
      if (request.kind === "scrubRequest") reads.push(Math.round((world.nowMs - startMs) / MINUTE_MS));
      return reply(from, request);
    });
    await world.run(startMs + minutes * MINUTE_MS);
    spy.mockRestore();
    return reads;
  }

  test("a partition with a single replica is read once per interval", async () => {
    const world = new World(1);
    const shape = { nodeCount: 1, partitionCount: 1, replicationFactor: 1 };
    const cluster = new ReplicaCluster(world, { ...shape, settings });
    await cluster.start();
    await world.run(world.nowMs + 3_000);
    const node = cluster.nodes[0]!;
    expect(await rereadMinutes(world, node, 21)).toEqual([10, 20]);
    expect(node.driver.counters.scrubsGivenUp).toBe(0);
  });

  test("a replica is not read while all the others are down", async () => {
    const fixture = await threeNodes(1, settings);
    const { world, nodes } = fixture;
    await fill(fixture, 10);
    for (const node of nodes.slice(1)) node.crash({ powerCut: false });
    await world.run(world.nowMs + 3_000);
    expect(await rereadMinutes(world, nodes[0], 4)).toEqual([]);
    // Skipped scrubs do not increase the backoff, so the next one runs soon after a peer returns.
    await fixture.cluster.startNode(nodes[1]);
    const reply = vi.spyOn(nodes[0].driver.replicaOf(0)!.scrub, "reply");
    await world.run(world.nowMs + 1.5 * MINUTE_MS);
    expect(reply).toHaveBeenCalled();
  });

  test("retries back off while a difference cannot be repaired, and a clean scrub resets the delay", async () => {
    const fixture = await threeNodes(1, settings);
    const { world, nodes } = fixture;
    await fill(fixture, 10);
    nodes[2].crash({ powerCut: false });
    await world.run(world.nowMs + 3_000);
    const flip = () => flipBit(world, nodes[1], { family: 0, key: keyOf("k7"), bit: 50 });
    await flip();
    expect(await rereadMinutes(world, nodes[0], 26)).toEqual([1, 3, 7, 15, 25]);
    await flip();
    expect(await scrub(fixture, nodes[0])).toMatchObject({ differences: 0 });
    await flip();
    expect(await rereadMinutes(world, nodes[0], 2)).toEqual([1]);
  });
});

test("entries committed while a scrub pauses a replica are applied afterward, even if another pause follows at once", async () => {
  const fixture = await threeNodes(5);
  const { world, nodes } = fixture;
  await fill(fixture, 3);
  const replica = nodes[0].driver.replicaOf(0)!;
  const { appliedIndex } = replica;
  const first = replica.pauseAt(appliedIndex)!;
  expect(replica.pauseAt(appliedIndex)).toBeUndefined();
  const written = write(fixture, { kind: "put", key: "k1", value: 7 });
  await world.run(world.nowMs + 100);
  expect(replica.consensus.commitIndex).toBe(appliedIndex + 1);
  expect(replica.appliedIndex).toBe(appliedIndex);
  first.end();
  replica.pauseAt(appliedIndex)!.end();
  await written;
  await world.run(world.nowMs + 100);
  expect(replica.visibleIndex).toBe(appliedIndex + 1);
});

describe("a row that is wrong on one replica", () => {
  const damages: Record<string, (fixture: Fixture, node: ReplicaNode) => Promise<void>> = {
    "a flipped bit in its value": ({ world }, node) =>
      flipBit(world, node, { family: 0, key: keyOf("k7"), bit: 50 }),
    "a flipped bit in its version": ({ world }, node) =>
      flipBit(world, node, { family: 0, key: keyOf("k7"), bit: 41 }),
    "a row that is lost": ({ world }, node) => replaceRow(world, node, { family: 0, key: keyOf("k7") }),
    "a flipped bit in its key": async ({ world }, node) => {
      const [row] = rowsOf(node, 0, { gte: keyOf("k7"), lt: keyOf("k8") });
      await replaceRow(world, node, { family: 0, key: keyOf("k7") });
      await replaceRow(world, node, { family: 0, key: keyOf("s7"), value: row!.value });
    },
  };
  for (const [what, damage] of Object.entries(damages)) {
    for (const victim of [0, 1, 2] as const) {
      test(`${what}, on node ${victim + 1}, is found and replaced by what the majority holds`, async () => {
        const fixture = await threeNodes(10 + victim);
        const { nodes } = fixture;
        await fill(fixture, 30);
        await damage(fixture, nodes[victim]);
        const good = stateOf(nodes[(victim + 1) % 3]!);
        expect(stateOf(nodes[victim])).not.toEqual(good);
        const report = await scrub(fixture, nodes[0]);
        const rows = what === "a flipped bit in its key" ? 2 : 1;
        expect(report).toMatchObject({ differences: rows, undecided: 0 });
        await fixture.world.run(fixture.world.nowMs + 3_000);
        for (const node of nodes) expect(stateOf(node)).toEqual(good);
        expect(nodes[0].driver.counters).toMatchObject({ rowsDifferent: rows, rowsUndecided: 0 });
        expect(nodes.map(({ driver }) => driver.counters.rowsHealed)).toEqual(
          [0, 1, 2].map((i) => (i === victim ? rows : 0)),
        );
        expect(await scrub(fixture, nodes[0])).toMatchObject({ differences: 0 });
      });
    }
  }

  test("is healed at a leader in the midst of writes, and no write is lost", async () => {
    const fixture = await threeNodes(20);
    const { world, nodes } = fixture;
    await fill(fixture, 30);
    let writing = true;
    let added = 0;
    const client = async (): Promise<void> => {
      while (writing) {
        const key = `k${added % 10}`;
        await nodes[0].driver.write(0, encodeCommand({ kind: "add", key, value: 100 }), {});
        added++;
      }
    };
    const clients = Array.from({ length: 8 }, client);
    await world.run(world.nowMs + 100);
    await flipBit(world, nodes[0], { family: 0, key: keyOf("k25"), bit: 52 });
    const report = await scrub(fixture, nodes[0]);
    expect(report).toMatchObject({ differences: 1 });
    writing = false;
    await world.within(5_000, Promise.all(clients));
    await world.run(world.nowMs + 3_000);
    expectSameStates(fixture);
    const names = Array.from({ length: 30 }, (_, i) => `k${i}`);
    const read = nodes[0].driver.read(0, encodeRead(names), { consistency: "strong" });
    const sum = decodeRead(await world.within(2_000, read)).reduce<number>((a, b) => a + (b ?? 0), 0);
    expect(sum).toBe((30 * 29) / 2 + 100 * added);
  });

  test("is left alone if it was rewritten after the comparison", async () => {
    // Scrub slowly enough to leave time between the comparison and the repair.
    const fixture = await threeNodes(21, {}, 1);
    const { world, nodes } = fixture;
    await fill(fixture, 30);
    await replaceRow(world, nodes[1], { family: 0, key: keyOf("k3") });
    // Delete the row everywhere after the scrub has compared it, but before the repair.
    const scrubbing = nodes[0].driver.scrub(0);
    await world.run(world.nowMs + 30_000, () => nodes[1].driver.counters.rowsHashed > 0);
    await write(fixture, { kind: "delete", key: "k3" });
    expect(await world.within(60_000, scrubbing)).toMatchObject({ differences: 1 });
    await world.run(world.nowMs + 3_000);
    expectSameStates(fixture);
    for (const node of nodes) {
      expect(rowsOf(node, 0, { gte: keyOf("k3"), lt: keyOf("k4") })).toEqual([]);
      expect(node.driver.counters.rowsHealed).toBe(0);
    }
  });
});

test("a scrub repairs neither of two differing replicas until the third is back to break the tie", async () => {
  const fixture = await threeNodes(30);
  const { world, cluster, nodes } = fixture;
  await fill(fixture, 30);
  nodes[2].crash({ powerCut: false });
  await world.run(world.nowMs + 3_000);
  await flipBit(world, nodes[1], { family: 0, key: keyOf("k7"), bit: 50 });
  expect(await scrub(fixture, nodes[0])).toMatchObject({ differences: 1, undecided: 1 });
  expect(nodes.slice(0, 2).map(({ driver }) => driver.counters.rowsHealed)).toEqual([0, 0]);
  expect(nodes[1].driver.counters.quarantines).toBe(0);
  await cluster.startNode(nodes[2]);
  await world.run(world.nowMs + 4_000);
  expect(await scrub(fixture, nodes[0])).toMatchObject({ differences: 1, undecided: 0 });
  await world.run(world.nowMs + 3_000);
  expectSameStates(fixture);
});

test("if a scrub finds that all three replicas differ, one is rebuilt from a peer, and those two then repair the third", async () => {
  const fixture = await threeNodes(31);
  const { world, nodes } = fixture;
  await fill(fixture, 30);
  await flipBit(world, nodes[1], { family: 0, key: keyOf("k7"), bit: 50 });
  await flipBit(world, nodes[2], { family: 0, key: keyOf("k7"), bit: 51 });
  expect(await scrub(fixture, nodes[0])).toMatchObject({ differences: 1, undecided: 1 });
  await world.run(world.nowMs + 8_000);
  expect(nodes.map(({ driver }) => driver.counters.quarantines)).toEqual([0, 0, 1]);
  expect(nodes[2].driver.replicaOf(0)!.consensus.canVote).toBe(true);
  expect(await scrub(fixture, nodes[0])).toMatchObject({ undecided: 0 });
  await world.run(world.nowMs + 3_000);
  expectSameStates(fixture);
});
