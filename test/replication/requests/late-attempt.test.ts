import { expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { decodeRead, decodeResult, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const put = (value: number): Uint8Array => encodeCommand({ kind: "put", key: "x", value });

test("a delayed attempt of a conditional write is not applied after the client was told that the condition failed", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
  await cluster.start();
  await world.run(world.nowMs + 200);
  const [n1, n2, n3] = cluster.nodes as [
    (typeof cluster.nodes)[0],
    (typeof cluster.nodes)[0],
    (typeof cluster.nodes)[0],
  ];
  await world.within(2_000, n1.driver.write(0, put(1), {}));
  await world.run(world.nowMs + 1_000);
  n1.crash({ powerCut: false });
  await cluster.startNode(n1);
  await world.run(world.nowMs + 200);

  // The restarted leader receives the request, and is cut off while trying to regain its ballot.
  const cutOff = (cut: boolean): void => {
    for (const other of ["n2", "n3"]) {
      cluster.network.cut("n1", other, cut);
      cluster.network.cut(other, "n1", cut);
    }
  };
  cluster.network.ambush("n1", { kind: "preVote", withinMs: 0 }, () => cutOff(true));
  const change = encodeCommand({ kind: "compareAndSet", key: "x", expected: 5, value: 9 });
  const replied = decodeResult(await world.within(8_000, n3.driver.write(0, change, { operationId: "op" })));
  expect(replied).toEqual({ applied: false, before: 1 });

  // Change the value so that the delayed attempt's condition would now hold.
  await world.within(2_000, n2.driver.write(0, put(5), {}));
  cutOff(false);
  await world.run(world.nowMs + 12_000);
  const read = await world.within(2_000, n3.driver.read(0, encodeRead(["x"]), { consistency: "strong" }));
  expect(decodeRead(read)).toEqual([5]);
});

test("a retried write's failed condition is recorded in the log only if the write has an idempotency id", async () => {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, { nodeCount: 1, partitionCount: 1, replicationFactor: 1 });
  await cluster.start();
  const { driver } = cluster.nodes[0]!;
  await world.within(2_000, driver.write(0, put(1), {}));
  const { consensus } = driver.replicaOf(0)!;
  const failing = encodeCommand({ kind: "compareAndSet", key: "x", expected: 5, value: 9 });
  const before = consensus.lastIndex;
  await world.within(2_000, driver.write(0, failing, { retry: true }));
  expect(consensus.lastIndex).toBe(before);
  await world.within(2_000, driver.write(0, failing, { retry: true, operationId: "op" }));
  expect(consensus.lastIndex).toBe(before + 1);
});

test.each([0, 1_000])(
  "a write begun before the machine was suspended for an hour fails with an unknown outcome %i ms after it resumes",
  async (ms) => {
    const world = new World(1);
    const cluster = new ReplicaCluster(world, { nodeCount: 1, partitionCount: 1, replicationFactor: 1 });
    await cluster.start();
    await world.run(world.nowMs + 2_000);
    const { driver, clock, skew } = cluster.nodes[0]!;
    const options = { operationId: "op", deadlineMs: clock.monotonicMs() + 2_000 };
    skew.wallOffsetMs += 3_600_000;
    await world.run(world.nowMs + ms);
    const outcome = driver.write(0, put(1), options).catch((error: unknown) => error);
    expect(await world.within(3_000, outcome)).toMatchObject({ outcome: "unknown" });
  },
);
