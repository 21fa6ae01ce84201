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

const STEPS_MAX = 4;

describe("checkStore", () => {
  it.each([
    ["sound", undefined, 0],
    ["missing", undefined, 3],
    ["older", { storeId: "mine", generation: 2 }, 3],
    ["sound", { storeId: "mine", generation: 3 }, 3],
    ["sound", { storeId: "mine", generation: 4 }, 3],
    ["foreign", { storeId: "theirs", generation: 9 }, 3],
    ["foreign", { storeId: "theirs", generation: 9 }, 0],
  ] as const)("reports a store as %s: %j, with generation %d on record", (finding, found, generation) => {
    expect(checkStore(found, { storeId: "mine", generation })).toBe(finding);
  });
});

it("reads back the store generation record that it wrote", () => {
  const record = { storeId: "0123456789abcdef", generation: 2 ** 40 };
  expect(decodeGeneration(encodeGeneration(record))).toEqual(record);
});

describe("a store that is opened", () => {
  it("is found sound on every reopen", async () => {
    const node = new Node();
    for (let i = 1; i <= 3; i++) {
      expect(await node.open()).toBe("sound");
      expect(node.storeGeneration).toBe(i);
    }
    expect(node.distrusted).toBeUndefined();
  });

  it("is not wrongly distrusted, at whatever step an open is killed", async () => {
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
    "is distrusted when it is %s, at whatever step the open that detects this is killed",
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
        node.distrusted = undefined;
        expect(await node.open()).toBe("sound");
      }
    },
  );

  it("is left untouched if it belongs to another node", async () => {
    const node = new Node();
    await writeGeneration(node.store, "theirs", 7);
    const before = node.store.rowsNow(node.store.nodeFamily, EVERYTHING);
    expect(await node.open()).toBe("foreign");
    expect(node.distrusted).toMatch(/another node/);
    expect(node.store.rowsNow(node.store.nodeFamily, EVERYTHING)).toEqual(before);
  });

  it("is taken as it is when an operator accepts the loss", async () => {
    const node = new Node();
    await node.open();
    node.store = node.emptyStore();
    node.isLossAccepted = true;
    expect(await node.open()).toBe("sound");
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
  isLossAccepted = false;
  distrusted: string | undefined;
  store = this.emptyStore();
  #stepsLeft = Infinity;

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

  async distrust(reason: string): Promise<void> {
    await this.#step();
    this.distrusted ??= reason;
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
