import { describe, expect, it, onTestFinished, test, vi } from "vitest";
import type { AttemptResult } from "../../../replication/partition/request.js";
import { encodeWriteEntry } from "../../../replication/consensus/entry.js";
import { findOperation } from "../../../replication/log/log-retention.js";
import {
  decodeLogEntry,
  decodeOperations,
  encodeLogEntry,
  encodeOperations,
  LOG_END,
  LOG_START,
  logKey,
  OPERATIONS_END,
  OPERATIONS_START,
  operationsKey,
  withoutVersion,
  withVersion,
} from "../../../replication/log/records.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../../replication/consensus/replica-settings.js";
import { NEVER_SPLIT } from "../../../replication/log/range-record.js";
import { BATCH_BYTES_MAX } from "../../../replication/message-limits.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import type { Row } from "../../../storage/store.js";
import { MemoryStore } from "../../support/memory-store.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, decodeResult, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";
import { writeRequest } from "../partition/write-request.js";

class Scene {
  readonly world = new World(1);
  readonly cluster: ReplicaCluster;

  constructor(nodeCount: number, settings: Partial<ReplicationSettings>) {
    const options = { nodeCount, partitionCount: 1, replicationFactor: nodeCount, settings };
    this.cluster = new ReplicaCluster(this.world, options);
  }

  get node(): ReplicaNode {
    return this.cluster.nodes[0]!;
  }

  async start(): Promise<this> {
    await this.cluster.start();
    await this.pass(200);
    return this;
  }

  async pass(ms: number): Promise<void> {
    await this.world.run(this.world.nowMs + ms);
  }

  /** Adds to a register and returns its previous value. */
  async add(operationId: string, value = 1): Promise<number | null> {
    const command = encodeCommand({ kind: "add", key: "x", value });
    const result = this.node.driver.write(0, command, { operationId });
    return decodeResult(await this.world.within(8_000, result)).before;
  }

  async addMany(prefix: string, count: number): Promise<void> {
    for (let i = 0; i < count; i++) await this.add(`${prefix} ${i}`);
  }

  async value(): Promise<number | null> {
    const read = this.node.driver.read(0, encodeRead(["x"]), { consistency: "strong" });
    return decodeRead(await this.world.within(2_000, read))[0]!;
  }

  get log(): { readonly firstIndex: number; readonly bytes: number } {
    return this.node.driver.replicaOf(0)!.log;
  }

  get indexesOnDisk(): number[] {
    const rows = this.node.disk.rowsNow(0, { gte: LOG_START, lt: LOG_END, limit: Infinity });
    return rows.map(({ key, value }) => decodeLogEntry(key, value).index);
  }

  get trimmedOperations(): string[] {
    const range = { gte: OPERATIONS_START, lt: OPERATIONS_END, limit: Infinity };
    return this.node.disk
      .rowsNow(0, range)
      .flatMap(({ value }) => decodeOperations(withoutVersion(value)))
      .map(({ operationId }) => operationId);
  }
}

describe("a replica's log on disk", () => {
  it("is trimmed to about its size limit, without a gap, once every replica has applied it", async () => {
    const scene = await new Scene(1, { logBytesKept: 3_000 }).start();
    await scene.addMany("a", 100);
    await scene.pass(4_000);
    const { firstIndex, bytes } = scene.log;
    expect(firstIndex).toBeGreaterThan(1);
    expect(bytes).toBeLessThanOrEqual(3_000);
    expect(bytes).toBeGreaterThan(500);
    const last = scene.node.driver.replicaOf(0)!.consensus.lastIndex;
    const kept = Array.from({ length: last - firstIndex + 1 }, (_, i) => firstIndex + i);
    expect(scene.indexesOnDisk).toEqual(kept);
  });

  it("is not trimmed while it is below its size limit", async () => {
    const scene = await new Scene(1, { logBytesKept: 1_000_000 }).start();
    await scene.addMany("a", 50);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBe(1);
  });

  it("keeps the entries that a down replica lacks, up to the size limit for hinted handoff", async () => {
    const scene = await new Scene(3, { logBytesKept: 1_000, hintBytesMax: 12_000 }).start();
    await scene.add("first");
    await scene.pass(2_000);
    scene.cluster.nodes[2]!.crash({ powerCut: false });
    await scene.addMany("a", 50);
    await scene.pass(4_000);
    expect(scene.log.bytes).toBeGreaterThan(3_000);
    const { firstIndex } = scene.log;
    expect(firstIndex).toBeLessThan(5);
    await scene.addMany("b", 150);
    await scene.pass(4_000);
    expect(scene.log.bytes).toBeLessThanOrEqual(12_000);
    expect(scene.log.firstIndex).toBeGreaterThan(firstIndex);
  });
});

describe("log entries kept as hints for a replica that is down", () => {
  const window = {
    hintWindowMs: 6_000,
    operationWindowMs: 3_000,
    consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 200 },
  };

  it("are dropped after the hint window, so the replica gets a snapshot when it returns (R17)", async () => {
    const scene = await new Scene(3, window).start();
    const away = scene.cluster.nodes[2]!;
    await scene.addMany("a", 5);
    await scene.pass(8_000);
    // Every replica already has these entries, so they do not count as hints, although the log still keeps them.
    expect(scene.log.firstIndex).toBe(1);
    expect(scene.node.driver.oldestHintAgeMs()).toBe(0);
    away.crash({ powerCut: false });
    await scene.addMany("b", 20);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBe(1);
    expect(scene.node.driver.hints().get(away.nodeId)!.entries).toBe(20);
    expect(scene.node.driver.hints().get(away.nodeId)!.bytes).toBeGreaterThan(500);
    expect(scene.node.driver.oldestHintAgeMs()).toBeGreaterThan(3_000);
    await scene.addMany("c", 3);
    await scene.pass(4_000);
    expect(scene.indexesOnDisk.length).toBe(3);
    expect(scene.node.driver.handoff.entriesDropped).toBe(20);
    expect(scene.node.driver.hints().get(away.nodeId)!.entries).toBe(3);
    await scene.cluster.startNode(away);
    await scene.pass(6_000);
    expect(away.driver.handoff).toMatchObject({
      transfersBegun: 1,
      transfersFinished: 1,
      entriesCaughtUp: 0,
    });
    expect(away.driver.replicaOf(0)!.visibleIndex).toBe(scene.node.driver.replicaOf(0)!.visibleIndex);
    await scene.pass(2_000);
    expect(scene.node.driver.hints().get(away.nodeId)!.entries).toBe(0);
    expect(scene.node.driver.oldestHintAgeMs()).toBe(0);
  });

  it("survive a restart, however old, until the other replicas have had time to report their progress", async () => {
    const scene = await new Scene(3, window).start();
    await scene.addMany("a", 5);
    await scene.pass(1_000);
    for (const node of scene.cluster.nodes) node.crash({ powerCut: false });
    await scene.pass(20_000);
    await scene.cluster.startNode(scene.node);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBe(1);
    await scene.pass(6_000);
    expect(scene.log.firstIndex).toBeGreaterThan(5);
  });
});

describe("trimming the log", () => {
  it("leaves the log alone if a snapshot is installed while the trim is in progress", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    await scene.addMany("a", 60);
    const replica = scene.node.driver.replicaOf(0)!;
    const { lastIndex, lastBallot } = replica.consensus;
    scene.node.disk.readMs = 50;
    replica.log.trim(replica, Infinity);
    replica.recovery.beginTransfer();
    replica.recovery.finishTransfer({ index: lastIndex, ballot: lastBallot }, [], NEVER_SPLIT);
    await scene.pass(500);
    expect(scene.log.firstIndex).toBe(lastIndex + 1);
    expect(scene.trimmedOperations).toEqual([]);
  });

  it("stops when its replica is closed, and deletes nothing afterward", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    await scene.addMany("a", 60);
    const replica = scene.node.driver.replicaOf(0)!;
    const before = scene.indexesOnDisk;
    scene.node.disk.readMs = 50;
    replica.log.trim(replica, Infinity);
    await scene.world.within(1_000, replica.close());
    replica.log.trim(replica, Infinity);
    await scene.pass(500);
    expect(scene.indexesOnDisk).toEqual(before);
  });

  it("needs no disk read for entries whose request ids and results are still in memory", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    await scene.addMany("a", 60);
    await scene.pass(4_000);
    const { firstIndex } = scene.log;
    expect(firstIndex).toBeGreaterThan(1);
    scene.node.disk.readMs = 1_000_000;
    await scene.addMany("b", 60);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBeGreaterThan(firstIndex);
    expect(scene.log.bytes).toBeLessThanOrEqual(2_000);
    expect(scene.trimmedOperations).toContain("b 0");
    expect(scene.trimmedOperations).not.toContain("b 59");
  });
});

describe("the tracked size of the log", () => {
  it("stays right when a few small entries before many large ones are trimmed", async () => {
    const scene = await new Scene(3, { logBytesKept: 5_000 }).start();
    await scene.addMany("small", 5);
    await scene.pass(2_000);
    scene.cluster.nodes[2]!.crash({ powerCut: false });
    const large = encodeCommand({ kind: "put", key: "x".repeat(1_000), value: 1 });
    for (let i = 0; i < 30; i++) await scene.world.within(8_000, scene.node.driver.write(0, large, {}));
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBeGreaterThan(5);
    const rows = scene.node.disk.rowsNow(0, { gte: LOG_START, lt: LOG_END, limit: Infinity });
    expect(scene.log.bytes).toBe(rows.reduce((bytes, { value }) => bytes + value.length, 0));
  });

  it("stays within the limit even if more entries are written per second than one trim batch removes", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    const add = encodeCommand({ kind: "add", key: "x", value: 1 });
    for (let i = 0; i < 3; i++) {
      const writes = Array.from({ length: 2_500 }, () => scene.node.driver.write(0, add, {}));
      await scene.world.within(8_000, Promise.all(writes));
    }
    // Long enough for at most two trim checks.
    await scene.pass(1_600);
    expect(scene.log.firstIndex).toBeGreaterThan(7_000);
    expect(scene.log.bytes).toBeLessThanOrEqual(2_000);
  });
});

describe("a retried write whose original log entry was trimmed", () => {
  it("returns its original result, however large that result is", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    const large = 1_000_000_000_000;
    await scene.add("first", large);
    expect(await scene.add("early", large)).toBe(large);
    await scene.addMany("a", 80);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBeGreaterThan(5);
    expect(scene.trimmedOperations).toContain("early");
    expect(await scene.add("early", large)).toBe(large);
    expect(await scene.value()).toBe(2 * large + 80);
  });

  it("is not executed again, even after a restart (R11)", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    expect(await scene.add("early")).toBeNull();
    await scene.addMany("a", 80);
    await scene.pass(4_000);
    expect(scene.log.firstIndex).toBeGreaterThan(5);
    expect(scene.trimmedOperations).toContain("early");
    expect(await scene.add("early")).toBeNull();
    scene.node.crash({ powerCut: true });
    await scene.cluster.startNode(scene.node);
    expect(await scene.add("early")).toBeNull();
    expect(await scene.add("a 3")).toBe(4);
    expect(await scene.value()).toBe(81);
  });

  it("is not executed again within the deduplication window, even if the wall clock jumps (R11)", async () => {
    const scene = await new Scene(1, { logBytesKept: 2_000 }).start();
    for (const hours of [5, -9, 0]) {
      scene.node.skew.wallOffsetMs += hours * 3_600_000;
      // Wait briefly, because a node treats a clock jump as a possible suspension and rejects requests that may have
      // been delayed by it.
      await scene.pass(500);
      const before = await scene.add(`early ${hours}`);
      await scene.addMany(`later ${hours}`, 80);
      scene.node.skew.wallOffsetMs -= 2 * hours * 3_600_000;
      await scene.pass(4_000);
      expect(scene.trimmedOperations).toContain(`early ${hours}`);
      expect(await scene.add(`early ${hours}`)).toBe(before);
    }
  });

  it("is executed as a new write once the deduplication window is over", async () => {
    const window = { operationWindowMs: 18_000, arrivalMs: 1_000, requestTimeoutMs: 1_000 };
    const scene = await new Scene(1, { logBytesKept: 2_000, ...window }).start();
    await scene.add("early");
    await scene.addMany("a", 80);
    await scene.pass(4_000);
    expect(scene.trimmedOperations).toContain("early");
    await scene.pass(25_000);
    for (let i = 0; i < 6; i++) {
      await scene.addMany(`b ${i}`, 40);
      await scene.pass(2_000);
    }
    expect(scene.trimmedOperations).not.toContain("early");
    const before = (await scene.value())!;
    expect(await scene.add("early")).toBe(before);
  });
});

test("a retried write gets its large original result at once, even before that is on the leader's disk", async () => {
  const scene = new Scene(3, {});
  const { disk } = scene.node;
  const open = disk.open.bind(disk);
  let isHeld = false;
  disk.open = (clock) => {
    const store = open(clock);
    const write = store.write.bind(store);
    store.write = async (mutations, options) => {
      if (isHeld) await clock.sleep(500);
      return write(mutations, options);
    };
    return store;
  };
  await scene.start();
  const large = 1_000_000_000_000;
  await scene.add("first", large);
  isHeld = true;
  expect(await scene.add("again", large)).toBe(large);
  const replica = scene.node.driver.replicaOf(0)!;
  const replies: AttemptResult[] = [];
  const command = encodeCommand({ kind: "add", key: "x", value: large });
  const request = writeRequest(command, { operationId: "again", retry: true });
  replica.serve(request, (reply) => replies.push(reply));
  await scene.world.run(scene.world.nowMs + 100, () => replies.length > 0);
  expect(scene.indexesOnDisk).not.toContain(replica.consensus.commitIndex);
  expect(replies).toMatchObject([{ kind: "done" }]);
});

describe("the stored result of an earlier write, looked up for a retry", () => {
  const result = Uint8Array.of(1, 2, 3);
  const find = async (
    store: MemoryStore,
    index: number,
    operationId: string,
  ): Promise<Uint8Array | undefined> => (await findOperation(store, 0, index, operationId))?.result;

  it("is read from the log entry at its index, but only if the request id matches", async () => {
    const store = new MemoryStore({ partitionCount: 1 });
    const bytes = encodeWriteEntry({
      kind: "write",
      timeMs: 0,
      operationId: "one",
      commandHash: 0,
      result,
      effects: [],
    });
    const entry = { index: 7, ballot: { round: 1, nodeId: "a", boot: 1 }, bytes };
    await store.write([{ family: 0, key: logKey(7), value: encodeLogEntry(entry) }], { sync: "none" });
    expect(await find(store, 7, "one")).toEqual(Buffer.from(result));
    expect(await find(store, 7, "two")).toBeUndefined();
  });

  it("is read from the deduplication records once its log entry has been trimmed", async () => {
    const store = new MemoryStore({ partitionCount: 1 });
    for (const first of [1, 5, 9]) {
      const operations = [0, 1].map((i) => ({
        operationId: `operation ${first + i}`,
        index: first + i,
        commandHash: 0,
        result: Uint8Array.of(first + i),
      }));
      const value = withVersion(first + 3, encodeOperations(operations));
      await store.write([{ family: 0, key: operationsKey(first), value }], { sync: "none" });
    }
    for (const index of [1, 2, 5, 6, 9, 10])
      expect(await find(store, index, `operation ${index}`)).toEqual(Buffer.of(index));
    expect(await find(store, 7, "operation 7")).toBeUndefined();
  });

  it("is not found if neither the log nor a deduplication record has it", async () => {
    expect(await find(new MemoryStore({ partitionCount: 1 }), 3, "one")).toBeUndefined();
  });
});

test("a trim reads large entries a few megabytes at a time", async () => {
  const scene = await new Scene(3, { hintWindowMs: 20_000 }).start();
  scene.cluster.nodes[2]!.crash({ powerCut: false });
  const key = "k".repeat(200_000);
  for (let value = 0; value < 60; value++)
    await scene.world.within(
      8_000,
      scene.node.driver.write(0, encodeCommand({ kind: "put", key, value }), {}),
    );
  const scan = vi.spyOn(MemoryStore.prototype, "scan");
  onTestFinished(() => scan.mockRestore());
  await scene.pass(40_000);
  expect(scene.node.driver.replicaOf(0)!.log.bytes).toBe(0);
  const pages = await Promise.all(scan.mock.results.map(({ value }) => value as Promise<Row[]>));
  const bytes = pages.map((rows) => rows.reduce((sum, { value }) => sum + value.length, 0));
  expect(Math.max(...bytes)).toBeLessThan(1.5 * BATCH_BYTES_MAX);
});
