import { describe, expect, it } from "vitest";
import type { Evaluation, PartitionView } from "../../../replication/machine.js";
import { withVersion } from "../../../replication/log/records.js";
import { partitionView } from "../../../replication/partition/applied-state.js";
import {
  decodeOutcome,
  encodeChanges,
  readAll,
  recordsIn,
  SystemMachine,
} from "../../../replication/system-group/system-machine.js";
import type { SystemChange } from "../../../replication/system-group/system-group.js";
import { WHOLE_RANGE } from "../../support/local-partitions.js";
import { MemoryStore } from "../../support/memory-store.js";

/** Runs the state machine on a store, with a counter in place of the log. */
class SystemGroupByHand {
  readonly machine = new SystemMachine();
  readonly #store = new MemoryStore({ partitionCount: 0 });
  readonly view: PartitionView = partitionView(this.#store, 0, () => WHOLE_RANGE);
  #index = 0;

  /** Returns the change's index, or undefined if it was rejected. */
  async change(...changes: SystemChange[]): Promise<number | undefined> {
    const command = this.machine.decodeWrite(encodeChanges(changes));
    const values = await this.view.getMany(command.keys);
    const evaluation: Evaluation = command.evaluate({
      range: WHOLE_RANGE,
      values,
      position: { recoveryEpoch: 0, index: this.#index + 1 },
      agreedMs: () => undefined,
      lockOf: () => undefined,
    });
    if (evaluation.kind === "tooEarly") throw new Error("the system group depends on nothing else");
    if (evaluation.kind === "write") {
      const index = ++this.#index;
      const mutations = evaluation.effects.map(({ key, value }) => ({
        family: 0,
        key,
        value: value && withVersion(index, value),
      }));
      await this.#store.write(mutations, { sync: "none" });
    }
    return decodeOutcome(evaluation.result);
  }

  async names(): Promise<string[]> {
    return (await readAll(this.view)).map(({ key }) => key);
  }
}

const put = (key: string, expectedVersion: number, text = key): SystemChange => ({
  key,
  expectedVersion,
  value: Buffer.from(text),
});

describe("a write to the replicated cluster metadata", () => {
  it("stores each record with the write's log index as its version", async () => {
    const group = new SystemGroupByHand();
    expect(await group.change(put("topology", 0, "one"))).toBe(1);
    expect(await group.change(put("table/x", 0))).toBe(2);
    const records = await readAll(group.view);
    expect(records.map(({ key, version, value }) => [key, version, Buffer.from(value).toString()])).toEqual([
      ["table/x", 2, "table/x"],
      ["topology", 1, "one"],
    ]);
  });

  it("is refused entirely if one record has an unexpected version", async () => {
    const group = new SystemGroupByHand();
    await group.change(put("a", 0));
    await group.change(put("a", 1));
    expect(await group.change(put("b", 0), put("a", 1))).toBeUndefined();
    expect(await group.change(put("a", 0))).toBeUndefined();
    expect(await group.names()).toEqual(["a"]);
    expect(await group.change(put("b", 0), put("a", 2))).toBe(3);
    expect(await group.names()).toEqual(["a", "b"]);
  });

  it("can delete a record, which can then be created again as if it had never existed", async () => {
    const group = new SystemGroupByHand();
    await group.change(put("a", 0));
    expect(await group.change({ key: "a", expectedVersion: 1 })).toBe(2);
    expect(await group.names()).toEqual([]);
    expect(await group.change(put("a", 1))).toBeUndefined();
    expect(await group.change(put("a", 0))).toBe(3);
  });

  it("can store an empty value, which is not a deletion", async () => {
    const group = new SystemGroupByHand();
    await group.change(put("a", 0, ""));
    expect(await readAll(group.view)).toMatchObject([{ key: "a", version: 1, value: new Uint8Array() }]);
  });

  it("can prefix each value with the next number of a shared counter, without gaps or repeats", async () => {
    const group = new SystemGroupByHand();
    const numbered = (key: string): SystemChange => ({ ...put(key, 0), numberedBy: "count" });
    await group.change(put("count", 0, "41"));
    await group.change(numbered("a"));
    await group.change(numbered("b"), numbered("c"));
    expect(await group.change(numbered("a"))).toBeUndefined();
    const records = new Map((await readAll(group.view)).map(({ key, value }) => [key, Buffer.from(value)]));
    expect(records.get("a")).toEqual(Buffer.from("\0\0\0\0\0\x2aa"));
    expect(["b", "c"].map((key) => records.get(key)!.readUIntBE(0, 6))).toEqual([43, 44]);
    expect(records.get("count")!.toString()).toBe("44");
  });

  it("that succeeds advances the metadata's last-change index, and a refused one does not", async () => {
    const group = new SystemGroupByHand();
    const read = async (): Promise<number | undefined> =>
      decodeOutcome(await group.machine.read(new Uint8Array(), group.view));
    expect(await read()).toBe(0);
    await group.change(put("a", 0));
    await group.change({ key: "a", expectedVersion: 1 });
    await group.change(put("b", 7));
    expect(await read()).toBe(2);
  });
});

describe("a node's copy of the cluster metadata", () => {
  it("gets the changed and deleted records from a log entry, without internal bookkeeping rows", () => {
    const changes = [put("table/ä", 0), { key: "gone", expectedVersion: 0 }];
    const evaluation = new SystemMachine().decodeWrite(encodeChanges(changes)).evaluate({
      range: WHOLE_RANGE,
      values: [],
      position: { recoveryEpoch: 0, index: 1 },
      agreedMs: () => undefined,
      lockOf: () => undefined,
    });
    expect(evaluation.kind === "write" && recordsIn(evaluation.effects)).toEqual([
      ["table/ä", { key: "table/ä", version: 1, value: changes[0]!.value }],
      ["gone", undefined],
    ]);
  });

  it("is loaded completely even if it has more records than one scan page holds", async () => {
    const group = new SystemGroupByHand();
    const names = Array.from({ length: 2_001 }, (_, i) => `r${String(i).padStart(4, "0")}`);
    await group.change(...names.map((name) => put(name, 0)));
    expect(await group.names()).toEqual(names);
  });
});
