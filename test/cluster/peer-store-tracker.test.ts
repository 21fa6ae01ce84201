/**
 * Goal: nodes detect a rolled-back data directory from their records of each other's stores, and never revoke a store's
 * vote for any other reason. Method: nodes with in-memory stores query each other directly, on a manual clock.
 */
import { expect, test } from "vitest";
import type { Clock } from "../../core/clock.js";
import { PeerStoreTracker, type AskStore, type StorePeer } from "../../cluster/peer-store-tracker.js";
import { admitStore } from "../../storage/directory/store-admission.js";
import { toStored } from "../../storage/directory/store-state.js";
import { MemoryStore } from "../support/memory-store.js";
import { SimulatedIdentity } from "../simulator/log/identity.js";

test("a node that starts on older data than a peer remembers is flagged as rolled back, and raises its start count and data version", async () => {
  const [a, b] = [new Node("a"), new Node("b")];
  await a.start(b);
  await b.start(a);
  const restore = a.copy();
  await a.start(b);
  await a.write();
  await b.turn();
  const { bootCount, storeGeneration } = a.identity;
  restore();
  await a.start(b);
  expect(a.distrusted).toMatch(/older copy/);
  expect(a.identity.bootCount).toBeGreaterThan(bootCount);
  expect(a.identity.storeGeneration).toBeGreaterThan(storeGeneration);
  expect(b.memory.isOutdated(a.identity)).toBe(false);
});

test("a running node that learns that its data directory was rolled back is ignored by its peers, and exits", async () => {
  const [a, b] = [new Node("a"), new Node("b")];
  await a.start(b);
  await b.start(a);
  const restore = a.copy();
  await a.start(b);
  await b.turn();
  restore();
  b.isReachable = false;
  // The copy reuses the same store generations and boot counts as the original.
  await a.start(b);
  expect(a.distrusted).toBeUndefined();
  expect(b.memory.isOutdated(a.identity)).toBe(true);
  await b.turn();
  b.isReachable = true;
  await a.turn();
  expect(a.hasEnded).toBe(true);
  expect(a.distrusted).toMatch(/older copy/);
});

test("a node rebuilt after losing its data is not flagged as rolled back by a returning peer that remembers the lost data", async () => {
  const [a, b, c] = [new Node("a"), new Node("b"), new Node("c")];
  await a.start(b, c);
  await b.start(a, c);
  await c.start(a, b);
  await a.write();
  for (const node of [a, b]) await node.turn();
  await a.write();
  for (const node of [a, c]) await node.turn();
  c.isReachable = false;
  a.loseStore();
  await a.start(b, c);
  expect(a.distrusted).toMatch(/missing/);
  await a.identity.noteStore("allRebuilt");
  for (let i = 0; i < 5; i++) {
    await a.write();
    for (const node of [a, b]) await node.turn();
  }
  const { storeGeneration } = a.identity;
  c.isReachable = true;
  expect(c.memory.isOutdated(a.identity)).toBe(true);
  await a.turn();
  expect(c.memory.isOutdated(a.identity)).toBe(false);
  expect(a.identity.storeGeneration).toBeGreaterThan(storeGeneration);
  await a.start(b, c);
  expect([a.distrusted, a.hasEnded]).toEqual([undefined, false]);
});

test("a node whose data loss an operator accepted is not flagged again by a returning peer that remembers the lost data", async () => {
  for (const returns of ["before the start", "during the start"]) {
    const [a, b] = [new Node("a"), new Node("b")];
    await a.start(b);
    await b.start(a);
    for (let i = 0; i < 5; i++) {
      await a.write();
      for (const node of [a, b]) await node.turn();
    }
    b.isReachable = false;
    a.loseStore();
    await a.start(b);
    expect(a.distrusted).toMatch(/missing/);
    a.identity.noteOffline("acceptLoss");
    b.isReachable = returns === "before the start";
    await a.start(b);
    b.isReachable = true;
    await a.turn();
    expect(b.memory.isOutdated(a.identity)).toBe(false);
    await a.start(b);
    expect([returns, a.distrusted, a.hasEnded]).toEqual([returns, undefined, false]);
  }
});

test("a rolled-back node that could reuse ballots from an earlier start exits, even if an operator accepted its data loss", async () => {
  const [a, b] = [new Node("a"), new Node("b")];
  await a.start(b);
  await b.start(a);
  const restore = a.copy();
  for (let i = 0; i < 3; i++) await a.start(b);
  await b.turn();
  restore();
  a.identity.noteOffline("acceptLoss");
  b.isReachable = false;
  await a.start(b);
  b.isReachable = true;
  await a.turn();
  expect([a.distrusted, a.hasEnded]).toEqual([expect.stringMatching(/older copy/), true]);
});

test("a normal restart is not mistaken for a disk rollback, and the counter that detects rollbacks stands still on idle nodes", async () => {
  const [a, b] = [new Node("a"), new Node("b")];
  await a.start(b);
  await b.start(a);
  for (let i = 0; i < 3; i++) {
    await a.write();
    for (const node of [a, b, a, b]) await node.turn();
    await a.start(b);
  }
  expect([a.distrusted, a.hasEnded, b.hasEnded]).toEqual([undefined, false, false]);
  for (const node of [a, b, a, b]) await node.turn();
  const generations = [a.identity.storeGeneration, b.identity.storeGeneration];
  for (const node of [a, b, a, b]) await node.turn();
  expect([a.identity.storeGeneration, b.identity.storeGeneration]).toEqual(generations);
});

test("nodes exchange the counters that detect disk rollbacks right after a write, and rarely otherwise", async () => {
  const [a, b] = [new Node("a"), new Node("b")];
  await a.start(b);
  await b.start(a);
  for (let i = 0; i < 12; i++) for (const node of [a, b]) await node.turn();
  const generationAtB = (): number | undefined => b.memory.report(a.identity.storeId).yours?.generation;
  const before = b.requests;
  for (let i = 0; i < 20; i++) for (const node of [a, b]) await node.turn();
  expect(b.requests - before).toBe(2);
  await a.write();
  for (const node of [a, b]) await node.turn();
  expect(generationAtB()).toBe(a.identity.storeGeneration);
  // Drop the updates that `a` pushes. `b` must still catch up by polling.
  a.isConnected = false;
  await a.write();
  for (let i = 0; i < 10; i++) for (const node of [a, b]) await node.turn();
  expect(generationAtB()).toBe(a.identity.storeGeneration);
});

class Node {
  readonly identity: SimulatedIdentity;
  isReachable = true;
  /** Whether the updates that this node pushes reach the other nodes. */
  isConnected = true;
  hasEnded = false;
  requests = 0;
  memory!: PeerStoreTracker;
  #store = new MemoryStore({ partitionCount: 1 });
  #tick: () => void = () => undefined;
  readonly #nodeId: string;

  constructor(nodeId: string) {
    this.#nodeId = nodeId;
    this.identity = new SimulatedIdentity(nodeId);
  }

  get distrusted(): string | undefined {
    return toStored(this.identity.storeState).distrusted;
  }

  async start(...others: readonly Node[]): Promise<void> {
    this.identity.begin();
    const clock: Clock = {
      wallMs: () => 0,
      monotonicMs: () => 0,
      after: () => () => undefined,
      every: (_intervalMs, callback) => {
        this.#tick = callback;
        return () => undefined;
      },
      atTurnEnd: (callback) => callback(),
    };
    const ask: AskStore = async ({ nodeId }) => {
      const other = others.find((node) => node.#nodeId === nodeId)!;
      this.requests++;
      return other.isReachable && (other.memory as PeerStoreTracker | undefined) !== undefined
        ? other.memory.report(this.identity.storeId)
        : "unreachable";
    };
    const fail = (error: unknown): void => {
      throw error;
    };
    await admitStore(this.#store, this.identity);
    const tell = ({ nodeId }: StorePeer): void => {
      const other = others.find((node) => node.#nodeId === nodeId)!;
      if (this.isConnected) (other.memory as PeerStoreTracker | undefined)?.markChanged(this.#nodeId);
    };
    const parts = { store: this.#store, generationRecord: this.identity, clock, ask, tell, fail };
    this.memory = await PeerStoreTracker.open(parts);
    const peers: StorePeer[] = others.map((other) => {
      const nodeId = other.#nodeId;
      return { nodeId, storeId: other.identity.storeId, address: nodeId };
    });
    await this.memory.consult(peers, 1);
    this.memory.start(
      () => peers,
      () => (this.hasEnded = true),
    );
  }

  /** Runs the node's once-a-second tick. */
  async turn(): Promise<void> {
    this.#tick();
    await new Promise((resolve) => setImmediate(resolve));
  }

  write(): Promise<void> {
    return this.#store.write([{ family: 0, key: Uint8Array.of(1), value: Uint8Array.of(1) }], {
      sync: "always",
    });
  }

  /**
   * Replaces the store with an empty one. The rest of the data directory is kept, including the store generation
   * recorded at the last start.
   */
  loseStore(): void {
    this.identity.storeGeneration = this.identity.startGeneration + 1;
    this.#store = new MemoryStore({ partitionCount: 1 });
  }

  /** Snapshots the whole data directory and returns a function that restores it. */
  copy(): () => void {
    const [store, restoreIdentity] = [this.#store.copy(), this.identity.copy()];
    return () => {
      this.#store = store.copy();
      restoreIdentity();
    };
  }
}
