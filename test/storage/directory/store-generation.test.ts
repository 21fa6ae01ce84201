/**
 * Goal: a node loses its vote if its store is missing or replaced, and never if the store is healthy, no matter when
 * the process is killed while opening the store. Method: kill the process after each durable step in turn.
 */
import { describe, expect, it } from "vitest";
import { MemoryStore } from "../../support/memory-store.js";
import {
  admitStore,
  writeGeneration,
  type GenerationRecord,
} from "../../../storage/directory/store-admission.js";
import {
  decodeGeneration,
  encodeGeneration,
  checkStore,
  type StoreFinding,
} from "../../../storage/directory/store-generation.js";
import {
  fromStored,
  nextStoreState,
  toStored,
  type StoreEvent,
} from "../../../storage/directory/store-state.js";

const STEPS_MAX = 4;

describe("comparing a store's id and open count (generation) with the node's own record", () => {
  it.each([
    ["sound", undefined, 0],
    ["missing", undefined, 3],
    ["older", { storeId: "mine", generation: 2 }, 3],
    ["sound", { storeId: "mine", generation: 3 }, 3],
    ["sound", { storeId: "mine", generation: 4 }, 3],
    ["foreign", { storeId: "theirs", generation: 9 }, 3],
    ["foreign", { storeId: "theirs", generation: 9 }, 0],
  ] as const)(
    "reports the store as %s if it holds %j and the node recorded generation %d",
    (finding, found, generation) => {
      expect(checkStore(found, { storeId: "mine", generation })).toBe(finding);
    },
  );
});

it("the record of a store's id and open count (generation) survives encoding and decoding", () => {
  const record = { storeId: "0123456789abcdef", generation: 2 ** 40 };
  expect(decodeGeneration(encodeGeneration(record))).toEqual(record);
});

describe("the startup check for a lost or rolled-back store", () => {
  it("passes an intact store on every restart", async () => {
    const node = new Node();
    for (let i = 1; i <= 3; i++) {
      expect(await node.open()).toBe("sound");
      expect(node.storeGeneration).toBe(i);
    }
    expect(node.distrusted).toBeUndefined();
  });

  it("raises no false alarm, at whatever step earlier startups were killed", async () => {
    for (let first = 0; first < STEPS_MAX; first++) {
      for (let second = 0; second < STEPS_MAX; second++) {
        const node = new Node();
        await node.openUntil(first);
        await node.openUntil(second);
        expect(await node.open()).toBe("sound");
        expect(node.distrusted).toBeUndefined();
      }
    }
  });

  it.each(["missing", "older"] as const)(
    "flags a store that is %s, even if the startup that first detects this is killed at any step",
    async (finding) => {
      for (let steps = 0; steps < STEPS_MAX; steps++) {
        const node = new Node();
        await node.open();
        const copy = await node.copyOfStore();
        await node.open();
        node.store = finding === "older" ? copy : node.emptyStore();
        await node.openUntil(steps);
        await node.open();
        expect(node.distrusted).toMatch(finding === "older" ? /older copy/ : /missing/);
        // Simulate a completed rebuild, after which the store is healthy.
        await node.noteStore("allRebuilt");
        expect(await node.open()).toBe("sound");
      }
    },
  );

  it("flags a store that belongs to another node, and does not modify it", async () => {
    const node = new Node();
    await writeGeneration(node.store, "theirs", 7);
    const before = node.store.rowsNow(node.store.nodeFamily, EVERYTHING);
    expect(await node.open()).toBe("foreign");
    expect(node.distrusted).toMatch(/another node/);
    expect(node.store.rowsNow(node.store.nodeFamily, EVERYTHING)).toEqual(before);
  });

  it("passes an emptied store if an operator has accepted the data loss", async () => {
    const node = new Node();
    await node.open();
    node.store = node.emptyStore();
    await node.noteStore("acceptLoss");
    await node.open();
    expect(node.distrusted).toBeUndefined();
  });
});

const EVERYTHING = { gte: Uint8Array.of(0), lt: Uint8Array.of(255), limit: 10 };

/** Models a node's stable storage, and a process that can be killed after any number of durable steps. */
class Node implements GenerationRecord {
  readonly storeId = "mine";
  storeGeneration = 0;
  readonly startId = "start";
  startGeneration = 0;
  bootCount = 1;
  storeState = fromStored({});
  store = this.emptyStore();
  #stepsLeft = Infinity;

  get distrusted(): string | undefined {
    return toStored(this.storeState).distrusted;
  }

  emptyStore(): MemoryStore {
    return new MemoryStore({ partitionCount: 1, onWrite: () => this.#step() });
  }

  async copyOfStore(): Promise<MemoryStore> {
    const copy = this.emptyStore();
    const { nodeFamily: family } = copy;
    const rows = this.store.rowsNow(family, EVERYTHING).map((row) => ({ family, ...row }));
    await copy.write(rows, { sync: "always" });
    return copy;
  }

  open(): Promise<StoreFinding> {
    return admitStore(this.store, this);
  }

  /** Opens the store, but kills the process after `steps` durable steps. */
  async openUntil(steps: number): Promise<void> {
    this.#stepsLeft = steps;
    await this.open().catch(() => undefined);
    this.#stepsLeft = Infinity;
    this.store = this.store.crash();
  }

  async noteStore(...event: StoreEvent): Promise<void> {
    await this.#step();
    this.storeState = nextStoreState(this.storeState, ...event);
  }

  async recordStart(startGeneration: number): Promise<void> {
    await this.#step();
    this.startGeneration = startGeneration;
    this.storeGeneration = startGeneration + 1;
  }

  noteGeneration(generation: number): void {
    this.storeGeneration = generation;
  }

  async startAfter(bootCount: number): Promise<void> {
    await this.#step();
    this.bootCount = Math.max(this.bootCount, bootCount + 1);
  }

  #step(): Promise<void> {
    return this.#stepsLeft-- > 0 ? Promise.resolve() : Promise.reject(new Error("killed"));
  }
}
