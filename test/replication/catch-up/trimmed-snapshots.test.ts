/**
 * Goal: a copy has every operation where a retry looks for it (R11), even if it comes from two snapshots with the same
 * applied index. Method: the source of n3's copy opens a second snapshot, in which its log has been trimmed.
 */
import { expect, test } from "vitest";
import { operationOf } from "../../../replication/consensus/entry.js";
import { findOperation } from "../../../replication/log/log-retention.js";
import {
  encodeOperations,
  LOG_START,
  logKey,
  OPERATIONS_START,
  operationsKey,
  withVersion,
} from "../../../replication/log/records.js";
import type { KnownOperation } from "../../../replication/log/recent-operations.js";
import type { TransferChunk, TransferRequest } from "../../../replication/messages.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import { encodeCommand } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

const COUNT = 12;

/** Starts a transfer to n3 whose messages the test delivers by hand. */
async function startTransfer(chunkBytesMax: number) {
  const world = new World(1);
  const settings = { chunkBytesMax, scrubIntervalMs: 0 };
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    settings,
  });
  const pass = (ms: number) => world.run(world.nowMs + ms);
  await cluster.start();
  await pass(200);
  for (let value = 1; value <= COUNT; value++) {
    const command = encodeCommand({ kind: "put", key: "x", value });
    await world.within(8_000, cluster.nodeOf("n1").driver.write(0, command, { operationId: `op.${value}` }));
  }
  await pass(3_000);

  const requests: TransferRequest[] = [];
  const chunks: TransferChunk[] = [];
  let source = cluster.nodeOf("n1");
  cluster.network.intercept = ({ to, message }) => {
    if (message.kind === "transferChunk") chunks.push(message);
    else if (message.kind !== "transferRequest") return false;
    else if (requests.push(message) === 1) source = cluster.nodeOf(to);
    return true;
  };
  const receiver = cluster.nodeOf("n3");
  const replica = receiver.driver.replicaOf(0)!;
  replica.recovery.quarantine(new Error("for a test"));
  await world.run(world.nowMs + 10_000, () => requests.length > 0);

  const { log } = source.driver.replicaOf(0)!;
  const all: KnownOperation[] = [];
  for (let next = 1; all.length < COUNT;) {
    for (const { index, bytes } of (await world.within(1_000, log.read(next))).entries) {
      const operation = operationOf(bytes);
      if (operation !== undefined) all.push({ ...operation, index });
      next = index + 1;
    }
  }

  const ask = async (request: TransferRequest): Promise<TransferChunk> => {
    source.driver.onMessage("n3", request);
    await pass(30);
    return chunks.pop()!;
  };
  const install = async (chunk: TransferChunk): Promise<void> => {
    receiver.driver.onMessage(source.nodeId, chunk);
    await pass(30);
  };
  return {
    requests,
    ask,
    install,

    /** Moves the first `count` operations into one record, as a trim does, and repeats the first request. */
    async reopenTrimmed(count: number): Promise<void> {
      const trimmed = all.slice(0, count);
      const last = trimmed.at(-1)!.index;
      const mutations = [
        { family: 0, key: LOG_START, end: logKey(last + 1) },
        { family: 0, key: operationsKey(all[0]!.index), value: withVersion(last, encodeOperations(trimmed)) },
      ];
      await world.within(1_000, source.disk.open(source.clock).write(mutations, { sync: "none" }));
      // A late request of an earlier transfer makes the source close the first snapshot.
      await ask({ ...requests[0]!, transferId: requests[0]!.transferId - 1 });
      await ask(requests[0]!);
    },

    /** Lets the transfer finish, or begin again, and returns the operations that a retry would not find. */
    async missingOperations(): Promise<string[]> {
      for (let i = 0; i < 200 && !replica.consensus.canVote; i++) await install(await ask(requests.at(-1)!));
      expect(replica.consensus.canVote).toBe(true);
      const store = receiver.disk.open(receiver.clock);
      const missing = [];
      for (const { index, operationId } of all) {
        const found = await world.within(1_000, findOperation(store, 0, index, operationId));
        if (found === undefined) missing.push(operationId);
      }
      return missing;
    },
  };
}

test.each([1, 2, 3, 4])(
  "a snapshot transfer delivers all request ids for deduplication if the sender trims its log after chunk %i",
  async (count) => {
    // Each chunk has one row.
    const { requests, ask, install, reopenTrimmed, missingOperations } = await startTransfer(5);
    for (let i = 0; i < count; i++) await install(await ask(requests.at(-1)!));
    await reopenTrimmed(8);
    expect(await missingOperations()).toEqual([]);
  },
);

test("a snapshot transfer delivers all request ids for deduplication if its last chunk overlaps the previous one", async () => {
  // A chunk holds ten operations from the log, or all of them once eleven are in a record.
  const { requests, ask, install, reopenTrimmed, missingOperations } = await startTransfer(560);
  const first = await ask(requests[0]!);
  expect([first.last, first.rows.at(-1)!.key[0]]).toEqual([false, OPERATIONS_START[0]]);
  await install(first);
  await reopenTrimmed(COUNT - 1);
  const whole = await ask(requests[0]!);
  expect(whole.last).toBe(true);
  await install(whole);
  expect(await missingOperations()).toEqual([]);
});
