/**
 * Every replication message must fit in a real transport frame, even with the largest payload. A larger payload fails
 * its own request immediately and affects nothing else.
 */
import { describe, expect, test, vi } from "vitest";
import { encodeRecoveryMessage } from "../../cluster/topology/recovery-message.js";
import { encodeTopologyMessage } from "../../cluster/topology/topology-message.js";
import { MemoryShare } from "../../node/memory/memory-share.js";
import { Outbox } from "../../node/peer/outbox.js";
import { DEFAULT_PEER_LIMITS } from "../../node/peer/peer-limits.js";
import type { PartitionMachine } from "../../replication/machine.js";
import { MEBIBYTE, PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";
import type { PeerMessage } from "../../replication/messages.js";
import { DEFAULT_REPLICATION_SETTINGS, type ReplicationSettings } from "../../replication/settings.js";
import { TOPOLOGY_LIMITS, type Topology } from "../../ring/topology.js";
import { ReplicaCluster } from "../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../simulator/log/replica-node.js";
import { World } from "../simulator/world/world.js";
import { replaceRow } from "./scrub/flip-bit.js";

/** The largest value that still leaves room for the rest of the log entry. */
const VALUE_BYTES_MAX = PAYLOAD_BYTES_MAX - 100;
const keyOf = (row: number): Uint8Array => Uint8Array.of(1, row);

/** Sizes of the data that the state machine should produce. Without `valueBytes`, it writes nothing. */
interface Sizes {
  readonly row?: number;
  readonly valueBytes?: number;
  readonly resultBytes?: number;
}

function commandOf({ row = 0, valueBytes = 0, resultBytes = 0 }: Sizes, length = 12): Uint8Array {
  const command = Buffer.alloc(length);
  for (const [i, number] of [row, valueBytes, resultBytes].entries()) command.writeUInt32BE(number, 4 * i);
  return command;
}

const numberAt = (command: Uint8Array, i: number): number =>
  Buffer.from(command.subarray(0, 12)).readUInt32BE(4 * i);

const MACHINE: PartitionMachine = {
  decodeWrite: (command) => ({
    keys: [],
    evaluate: () => {
      const [value, result] = [Buffer.alloc(numberAt(command, 1)), Buffer.alloc(numberAt(command, 2))];
      if (value.length === 0) return { kind: "result", result };
      return { kind: "write", effects: [{ key: keyOf(numberAt(command, 0)), value }], result };
    },
  }),
  read: (command) => Promise.resolve(Buffer.alloc(numberAt(command, 2))),
};

/** Creates an outbox with less memory than one message needs, as on a node with a low `memoryBytesMax`. */
const newOutbox = (): Outbox => new Outbox(DEFAULT_PEER_LIMITS, new MemoryShare("test", MEBIBYTE));

function fits(message: PeerMessage): boolean {
  return newOutbox().offer(message) === "taken";
}

async function start(settings: Partial<ReplicationSettings> = {}, nodeCount = 3) {
  const world = new World(1);
  const onCommandBug = vi.fn();
  const cluster = new ReplicaCluster(world, {
    nodeCount,
    partitionCount: 1,
    replicationFactor: 3,
    cacheBytes: 0,
    settings: { scrubIntervalMs: 0, ...settings },
    layer: () => ({ machine: MACHINE, onCommandBug, start: () => Promise.resolve() }),
  });
  /** The kinds of messages that were sent with more than half the maximum payload size. */
  const large = new Set<string>();
  cluster.network.intercept = ({ message }) => {
    const outbox = newOutbox();
    if (outbox.offer(message) !== "taken") world.fail(new Error(`oversized ${message.kind}`));
    if (outbox.bytes > PAYLOAD_BYTES_MAX / 2) large.add(message.kind);
    return false;
  };
  await cluster.start();
  await world.run(world.nowMs + 200);
  const [a, b, c] = cluster.nodes as [ReplicaNode, ReplicaNode, ReplicaNode];
  const write = (node: ReplicaNode, sizes: Sizes, operationId?: string): Promise<Uint8Array> =>
    world.within(8_000, node.driver.write(0, commandOf(sizes), { operationId }));
  const caughtUp = async (node: ReplicaNode, to: ReplicaNode): Promise<void> => {
    const index = to.driver.replicaOf(0)!.appliedIndex;
    await cluster.startNode(node);
    await world.run(world.nowMs + 20_000, () => node.driver.replicaOf(0)!.visibleIndex >= index);
    expect(node.driver.replicaOf(0)!.visibleIndex).toBeGreaterThanOrEqual(index);
  };
  await write(a, { valueBytes: 1 });
  return { world, cluster, a, b, c, write, caughtUp, large, onCommandBug };
}

describe("the largest allowed payload fits in a message between nodes", () => {
  test("as a request and as its result, also in a quorum read", async () => {
    const { world, cluster, b, large } = await start();
    const read = (): Promise<Uint8Array> => {
      const command = commandOf({ resultBytes: PAYLOAD_BYTES_MAX }, PAYLOAD_BYTES_MAX);
      return world.within(8_000, b.driver.read(0, command, { consistency: "strong", atLeader: true }));
    };
    expect((await read()).length).toBe(PAYLOAD_BYTES_MAX);
    cluster.network.cut("n1", "n2", true);
    await read();
    expect([...large].sort()).toEqual(["forward", "forwardReply", "quorumRead", "quorumReadReply"]);
  });

  test("as a log entry that is replicated, stored as a hint for a down replica, and delivered to it", async () => {
    const { world, a, c, write, caughtUp, large } = await start({ standInAfterMs: 500 }, 4);
    c.crash({ powerCut: false });
    await write(a, { valueBytes: VALUE_BYTES_MAX });
    await write(a, { valueBytes: 1 });
    await world.run(world.nowMs + 5_000);
    await caughtUp(c, a);
    expect([...large].sort()).toEqual(["accept", "caughtUp", "hints"]);
  });

  test("as an entry that a new leader fetches", async () => {
    const { world, cluster, a, b, write, large } = await start();
    b.crash({ powerCut: false });
    await write(a, { valueBytes: VALUE_BYTES_MAX });
    a.crash({ powerCut: false });
    const { intercept } = cluster.network;
    cluster.network.intercept = (sent) => sent.message.kind === "catchUp" || intercept!(sent);
    await cluster.startNode(b);
    await world.run(world.nowMs + 200);
    await write(b, { valueBytes: 1 });
    expect(large).toContain("fetched");
  });

  test("as the last row of a full chunk, in a snapshot transfer and in an anti-entropy repair", async () => {
    const { world, a, c, write, caughtUp, large } = await start({ hintBytesMax: MEBIBYTE });
    c.crash({ powerCut: false });
    await write(a, { row: 1, valueBytes: DEFAULT_REPLICATION_SETTINGS.chunkBytesMax - 100 });
    await write(a, { row: 2, valueBytes: VALUE_BYTES_MAX });
    await write(a, { row: 3, valueBytes: 1 });
    await world.run(world.nowMs + 3_000);
    await caughtUp(c, a);
    for (const row of [1, 2]) await replaceRow(world, c, { family: 0, key: keyOf(row) });
    expect(await world.within(60_000, a.driver.scrub(0))).toMatchObject({ differences: 2, undecided: 0 });
    await world.run(world.nowMs + 1_000);
    expect(c.driver.counters.rowsHealed).toBe(2);
    expect([...large]).toEqual(expect.arrayContaining(["transferChunk", "scrubRows", "scrubHeal"]));
  });
});

test.each([
  ["still in the log", { hintBytesMax: 64 * MEBIBYTE, logBytesKept: 64 * MEBIBYTE }],
  ["trimmed from the log", { hintBytesMax: MEBIBYTE }],
])(
  "a snapshot transfer copies results kept for retries, even if they exceed one message and are %s",
  async (_, settings) => {
    const { world, a, b, write } = await start(settings);
    const sizes = (i: number): Sizes => ({ valueBytes: 1, resultBytes: 3 * MEBIBYTE + i });
    // Write concurrently, so that the entries are trimmed together.
    const writes = Array.from({ length: 12 }, (_, i) =>
      a.driver.write(0, commandOf(sizes(i)), { operationId: `op${i}` }),
    );
    await world.within(8_000, Promise.all(writes));
    await world.run(world.nowMs + 3_000);
    b.driver.replicaOf(0)!.recovery.quarantine(new Error("to be copied"));
    await world.run(world.nowMs + 20_000, () => b.driver.handoff.transfersFinished > 0);
    expect(b.driver.handoff.transfersFinished).toBe(1);
    a.crash({ powerCut: false });
    await world.run(world.nowMs + 200);
    for (let i = 0; i < 12; i++) expect(b.driver.replicaOf(0)!.operations.find(`op${i}`)).toBeDefined();
    for (const i of [0, 5, 11])
      expect((await write(b, sizes(i), `op${i}`)).length).toBe(sizes(i).resultBytes);
  },
);

describe("an oversized payload fails immediately and is counted and logged, and the partition keeps working", () => {
  const bytes = PAYLOAD_BYTES_MAX + 1;
  test.each([
    ["write", "request", () => commandOf({}, bytes), "ValidationException"],
    ["write", "log entry", () => commandOf({ valueBytes: bytes }), "InternalServerError"],
    ["write", "result", () => commandOf({ resultBytes: bytes }), "InternalServerError"],
    ["read", "result", () => commandOf({ resultBytes: bytes }), "InternalServerError"],
  ] as const)("for a %s with an oversized %s", async (operation, what, command, code) => {
    const { world, a, b, write, onCommandBug } = await start();
    const sent = b.driver[operation](0, command(), { consistency: "strong" });
    const message = expect.stringMatching(`${what} .*too large`);
    await expect(world.within(100, sent)).rejects.toMatchObject({ code, message, outcome: "none" });
    expect(a.driver.counters.oversized + b.driver.counters.oversized).toBe(1);
    expect(onCommandBug).toHaveBeenCalledOnce();
    await write(b, { valueBytes: 1 });
  });

  test("for a retried write, which is reported with an unknown outcome (R11)", async () => {
    const { world, b } = await start();
    const sent = b.driver.write(0, commandOf({ valueBytes: bytes }), { operationId: "again", retry: true });
    await expect(world.within(100, sent)).rejects.toMatchObject({ outcome: "unknown" });
  });
});

test("the largest allowed topology fits in one message, and so does a progress report on all its partitions", () => {
  const { members, partitions, replicationFactor, fenced, text } = TOPOLOGY_LIMITS;
  const big = Number.MAX_SAFE_INTEGER;
  // Use the worst case for names and zones. Unlike ids, they are chosen by operators and can contain any character.
  const ids = (length: number): string[] => Array.from({ length }, (_, i) => `${i}`.padEnd(text, "x"));
  const name = "\u0001".repeat(text);
  const nodes = ids(members);
  const replicas = nodes.slice(-replicationFactor);
  const topology: Topology = {
    clusterId: name,
    arnScope: { region: "x".repeat(32), accountId: "0".repeat(12) },
    epoch: big,
    clusterVersion: big,
    partitionCount: partitions,
    foundingCount: partitions,
    cutoverTimes: [],
    replicationFactor,
    members: nodes.map((id) => ({
      nodeId: id,
      storeId: id,
      name,
      zone: name,
      machine: name,
      weight: 1 / 3,
      state: "joining",
      replaces: id,
    })),
    voters: replicas,
    votersEpoch: big,
    lineage: { id: name, epoch: big, lost: nodes },
    fenced: ids(fenced),
    partitions: Array(partitions).fill({
      epoch: big,
      replicas,
      phase: "learners",
      next: replicas,
      target: replicas,
      recoveredAt: big,
    }),
  };
  const all = Array.from({ length: partitions }, (_, partition) => partition);
  const copy = {
    lastBallot: { round: big, nodeId: nodes[0]!, boot: big },
    lastIndex: big,
    commitIndex: big,
    complete: false,
  };
  const state = {
    topology,
    epochBound: big,
    system: copy,
    copies: new Map(all.map((partition) => [partition, copy])),
    lastChild: 16_383,
    leftovers: all,
  };
  for (const bytes of [
    encodeTopologyMessage({ kind: "document", topology }),
    encodeRecoveryMessage({ kind: "state", id: name, state }),
  ])
    expect(fits({ kind: "control", topic: "topology", bytes })).toBe(true);
  const positions = all.map((partition) => ({
    partition,
    epoch: big,
    commitIndex: big,
    commitBallot: { ...copy.lastBallot, round: big - partition },
    appliedIndex: big,
  }));
  expect(fits({ kind: "digest", wallMs: big, partitions: positions })).toBe(true);
});
