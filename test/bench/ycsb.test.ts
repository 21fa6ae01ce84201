import { describe, expect, test } from "vitest";
import {
  randomFields,
  recordKeyOf,
  type Fields,
  type Found,
  type RecordKey,
  type RecordStore,
  type StoredRecord,
} from "../../bench/ycsb/records.js";
import { RecordSteps, YCSB_NAMES, type YcsbName } from "../../bench/ycsb/workloads.js";
import { YcsbSession } from "../../bench/ycsb/ycsb-session.js";

const RECORDS = 1_000;
const STEPS = 10_000;

function stepsOf(name: YcsbName) {
  const steps = new RecordSteps(name, RECORDS, "zipfian", 1);
  return Array.from({ length: STEPS }, () => steps.next());
}

class MemoryStore implements RecordStore {
  readonly #groups = new Map<string, StoredRecord[]>();

  constructor() {
    for (let record = 0; record < RECORDS; record++) this.#add(recordKeyOf(record, RECORDS), randomFields());
  }

  read(_worker: number, key: RecordKey) {
    return found(this.#from(key).filter((record) => record.key.sk === key.sk));
  }

  scan(_worker: number, key: RecordKey, length: number) {
    return found(this.#from(key).slice(0, length));
  }

  update(_worker: number, key: RecordKey, field: string, value: string) {
    Object.assign(this.#from(key)[0]!.fields, { [field]: value });
    return Promise.resolve();
  }

  insert(_worker: number, key: RecordKey, fields: Fields) {
    this.#add(key, fields);
    return Promise.resolve();
  }

  close() {}

  #add(key: RecordKey, fields: Fields): void {
    const group = [...(this.#groups.get(key.pk) ?? []), { key, fields }];
    this.#groups.set(
      key.pk,
      group.sort((a, b) => a.key.sk - b.key.sk),
    );
  }

  #from({ pk, sk }: RecordKey): StoredRecord[] {
    return this.#groups.get(pk)!.filter(({ key }) => key.sk >= sk);
  }
}

function found(records: StoredRecord[]): Promise<Found> {
  return Promise.resolve({ bytes: records.length * 1_000, parse: () => records });
}

async function run(operation: YcsbName, store: RecordStore): Promise<void> {
  const session = new YcsbSession(store, { operation, items: RECORDS });
  for (let i = 0; i < 500; i++) await session.perform(0);
  await session.verify();
}

describe("the YCSB benchmark workloads", () => {
  test.each([
    ["A", "update", 0.5],
    ["B", "update", 0.05],
    ["C", "read", 1],
    ["D", "insert", 0.05],
    ["E", "scan", 0.95],
    ["F", "readModifyWrite", 0.5],
    ["Load", "insert", 1],
  ] as const)(
    "workload %s generates %s operations in the specified proportion (%d)",
    (name, operation, share) => {
      const count = stepsOf(name).filter((step) => step.operation === operation).length;
      expect(Math.abs(count / STEPS - share)).toBeLessThan(0.015);
    },
  );

  test("scans read 1 to 100 records, and about 50 on average", () => {
    const lengths = stepsOf("E").flatMap(({ operation, length }) => (operation === "scan" ? [length] : []));
    expect([Math.min(...lengths), Math.max(...lengths)]).toEqual([1, 100]);
    expect(Math.abs(lengths.reduce((sum, length) => sum + length) / lengths.length - 50.5)).toBeLessThan(1);
  });

  test("workload D prefers the newest record, and never reads one that is still being inserted", () => {
    const reads = stepsOf("D").flatMap(({ operation, record }) => (operation === "read" ? [record] : []));
    expect(Math.max(...reads)).toBe(RECORDS - 1);
    expect(reads.filter((record) => record === RECORDS - 1).length).toBeGreaterThan(reads.length / 10);
  });

  test("inserts never reuse a record's key, even across benchmark runs with different random seeds", () => {
    const keys = [
      ...Array.from({ length: 3 * RECORDS }, (_, record) => recordKeyOf(record, RECORDS, 7)),
      ...Array.from({ length: RECORDS }, (_, i) => recordKeyOf(RECORDS + i, RECORDS, 5_000)),
    ];
    expect(new Set(keys.map(({ pk, sk }) => `${pk}/${sk}`)).size).toBe(keys.length);
  });

  test.each(YCSB_NAMES)(
    "workload %s reports no error against a database that behaves correctly",
    async (name) => {
      await expect(run(name, new MemoryStore())).resolves.toBeUndefined();
    },
  );

  test.each([
    ["A", { update: () => Promise.resolve() }, "lacks its last update"],
    ["Load", { insert: () => Promise.resolve() }, "read 0 records"],
    ["E", { scan: () => found([]) }, "read 0 records"],
  ] as const)(
    "workload %s reports an error against a database that drops writes or returns empty scans",
    async (name, cheat, message) => {
      await expect(run(name, Object.assign(new MemoryStore(), cheat))).rejects.toThrow(message);
    },
  );
});
