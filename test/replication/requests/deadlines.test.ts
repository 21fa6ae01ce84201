/**
 * Goal: every request settles, by its deadline while the node is running and promptly once it stops. Method: send each
 * kind of request directly to the partition's leader, and withhold whatever the request is waiting for.
 */
import { beforeEach, describe, expect, it } from "vitest";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const put = (value: number): Uint8Array => encodeCommand({ kind: "put", key: "x", value });
/** A command whose condition always fails. */
const failing = encodeCommand({ kind: "compareAndSet", key: "x", expected: -1, value: 9 });

describe("a request at the leader", () => {
  let world: World;
  let cluster: ReplicaCluster;
  let n1: ReplicationDriver;

  beforeEach(async () => {
    world = new World(1);
    cluster = new ReplicaCluster(world, { nodeCount: 3, partitionCount: 1, replicationFactor: 3 });
    await cluster.start();
    await world.run(world.nowMs + 200);
    n1 = cluster.nodes[0]!.driver;
    await world.within(2_000, n1.write(0, put(1), {}));
    await world.run(world.nowMs + 1_000);
    expect(n1.replicaOf(0)!.consensus.isLeading).toBe(true);
  });

  /** Simulates hung disks on the followers. They still reply, but never acknowledge an entry. */
  function hangDisksOfOthers(): void {
    const onMessage = n1.onMessage.bind(n1);
    n1.onMessage = (from, message) => {
      if (message.kind !== "accepted") onMessage(from, message);
    };
  }

  /** Returns how the request ended, or undefined if it did not settle in time. */
  async function endOf(request: Promise<unknown>, withinMs: number): Promise<string | undefined> {
    let end: string | undefined;
    request.then(
      () => (end = "resolved"),
      (error: unknown) => (end = String(error)),
    );
    await world.run(world.nowMs + withinMs, () => end !== undefined);
    return end;
  }

  it.each([
    ["a failed condition", failing, {}],
    ["a retry", put(2), { operationId: "op", retry: true }],
  ])(
    "does not hang when the log entry that it depends on is never committed: %s",
    async (_, command, options) => {
      hangDisksOfOthers();
      n1.write(0, put(2), { operationId: "op" }).catch(() => undefined);
      await world.run(world.nowMs + 5);
      const request = n1.write(0, command, options);
      // Keep strong reads running, so that the leader still reaches a majority and does not step down.
      const reading = setReads();
      expect(await endOf(request, 60_000)).toBeDefined();
      expect(reading.replied).toBeGreaterThan(0);
    },
  );

  function setReads(): { replied: number } {
    const reading = { replied: 0 };
    const read = (): void => {
      n1.read(0, encodeRead(["x"]), { consistency: "strong" }).then(
        () => reading.replied++,
        () => undefined,
      );
      world.after(200, read);
    };
    read();
    return reading;
  }

  it.each([
    ["a write", () => n1.write(0, put(2), {})],
    ["a failed condition", () => n1.write(0, failing, {})],
    ["a strong read", () => n1.read(0, encodeRead(["x"]), { consistency: "strong" })],
  ])("does not hang if the node stops while it is pending: %s", async (_, begin) => {
    for (const other of ["n2", "n3"]) cluster.network.cut(other, "n1", true);
    const requests = [begin()];
    await world.run(world.nowMs + 20);
    // This request arrives in the node's last event loop turn, which never completes.
    requests.push(begin());
    const ends = endOf(Promise.allSettled(requests), 60_000);
    await n1.stop();
    expect(await ends).toBeDefined();
  });

  it.each([
    ["a write", () => n1.write(0, put(2), {})],
    ["a strong read", () => n1.read(0, encodeRead(["x"]), { consistency: "strong" })],
  ])("does not hang if it is made after the node has stopped: %s", async (_, begin) => {
    await Promise.all([n1.stop(), world.run(world.nowMs + 1_000)]);
    expect(await endOf(begin(), 60_000)).toBeDefined();
  });
});
