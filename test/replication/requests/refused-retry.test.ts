/** Tests writes rejected for a transient reason, and the error that a retrying client gets (R11). */
import { describe, expect, it, test } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import type { WriteOptions } from "../../../replication/partitions.js";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand, RegisterMachine } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const put = (value: number): Uint8Array => encodeCommand({ kind: "put", key: "x", value });

const FIRST: WriteOptions = { operationId: "op" };
const RETRY: WriteOptions = { operationId: "op", retry: true };
const NAMELESS: WriteOptions = { retry: true };

async function clusterOf(nodeCount: number, settings: Partial<ReplicationSettings> = {}) {
  const world = new World(1);
  const replicationFactor = Math.min(nodeCount, 3);
  const cluster = new ReplicaCluster(world, { nodeCount, partitionCount: 1, replicationFactor, settings });
  await cluster.start();
  await world.run(world.nowMs + 200);
  await world.within(2_000, cluster.nodes[0]!.driver.write(0, put(1), {}));
  await world.run(world.nowMs + 1_000);
  return { world, cluster };
}

interface Refusing {
  readonly world: World;
  readonly driver: ReplicationDriver;
  readonly options?: WriteOptions;
}

/** Setups that each make the next write fail. */
const REFUSALS: readonly (readonly [string, string, () => Promise<Refusing>])[] = [
  [
    "a full write queue",
    "ThrottlingException",
    async () => {
      const { world, cluster } = await clusterOf(1, { queueCountMax: 1 });
      const { driver } = cluster.nodes[0]!;
      driver.write(0, put(2), {}).catch(() => undefined);
      return { world, driver };
    },
  ],
  [
    "the limit of forwarded requests",
    "ThrottlingException",
    async () => {
      const { world, cluster } = await clusterOf(3, { forwardsMax: 1 });
      const { driver } = cluster.nodes[1]!;
      driver.write(0, put(2), {}).catch(() => undefined);
      return { world, driver };
    },
  ],
  [
    "a lost majority",
    "ServiceUnavailable",
    async () => {
      const { world, cluster } = await clusterOf(3);
      for (const lost of [0, 1]) cluster.nodes[lost]!.crash({ powerCut: false });
      await world.run(world.nowMs + 1_000);
      return { world, driver: cluster.nodes[2]!.driver };
    },
  ],
  [
    "a deadline that is over",
    "ServiceUnavailable",
    async () => {
      const { world, cluster } = await clusterOf(1);
      const { driver } = cluster.nodes[0]!;
      return { world, driver, options: { deadlineMs: 1 } };
    },
  ],
];

describe.each(REFUSALS)("a write that is refused because of %s", (_, code, refusing) => {
  async function refusal(attempt: WriteOptions): Promise<unknown> {
    const { world, driver, options } = await refusing();
    const written = driver.write(0, put(3), { ...attempt, ...options });
    return world.within(
      20_000,
      written.catch((error: unknown) => error),
    );
  }

  it.each([
    ["first attempt", FIRST],
    ["write without an id", NAMELESS],
  ])("is reported as having had no effect if it is a %s", async (_name, attempt) => {
    expect(await refusal(attempt)).toMatchObject({ code, outcome: "none" });
  });

  it("is reported with an unknown outcome and the refusal as its cause if it is a retry", async () => {
    const error = await refusal(RETRY);
    expect(error).toMatchObject({ code: "InternalServerError", outcome: "unknown", cause: { code } });
    expect((error as CoveyError).message).toContain(((error as CoveyError).cause as CoveyError).message);
  });
});

test.each([
  ["the surviving leader", 0, 0],
  ["a node that forwards it to the surviving leader", 0, 3],
  ["a node that forwards it to the surviving follower", 2, 3],
])("a write's error names the lost majority if it is sent to %s", async (_, survivor, coordinator) => {
  const { world, cluster } = await clusterOf(4);
  for (const lost of [0, 1, 2]) if (lost !== survivor) cluster.nodes[lost]!.crash({ powerCut: false });
  await world.run(world.nowMs + 1_000);
  const written = cluster.nodes[coordinator]!.driver.write(0, put(2), FIRST);
  await expect(world.within(20_000, written)).rejects.toMatchObject({
    outcome: "unknown",
    message: expect.stringContaining("partition 0 has lost its majority"),
  });
});

test("a retried write that the leader rejects temporarily fails at once, with an unknown outcome", async () => {
  let evaluations = 0;
  const machine = new RegisterMachine();
  const decodeWrite = machine.decodeWrite.bind(machine);
  const world = new World(1);
  const options = { nodeCount: 3, partitionCount: 1, replicationFactor: 3, machine: () => machine };
  const cluster = new ReplicaCluster(world, options);
  await cluster.start();
  await world.run(world.nowMs + 200);
  const { driver } = cluster.nodes[1]!;
  await world.within(2_000, driver.write(0, put(1), {}));
  machine.decodeWrite = (command) => ({
    ...decodeWrite(command),
    evaluate: () => {
      evaluations++;
      return { kind: "result", result: new Uint8Array(0), isTransient: true };
    },
  });
  const replied = driver.write(0, put(2), RETRY).catch((error: unknown) => error);
  // The reply must come immediately, because waiting would tie up one of the node's limited request slots.
  expect(await world.within(500, replied)).toMatchObject({
    code: "InternalServerError",
    outcome: "unknown",
  });
  expect(evaluations).toBe(1);
});

test("a retry that reuses an idempotency id for a different request is refused permanently", async () => {
  const { world, cluster } = await clusterOf(1);
  const { driver } = cluster.nodes[0]!;
  await world.within(2_000, driver.write(0, put(2), FIRST));
  const other = driver.write(0, put(3), RETRY).catch((error: unknown) => error);
  expect(await world.within(2_000, other)).toMatchObject({
    code: "IdempotentParameterMismatchException",
    outcome: "none",
  });
});
