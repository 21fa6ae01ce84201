import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OperationTable } from "../../../replication/log/operation-table.js";
import type { KnownOperation } from "../../../replication/log/recent-operations.js";

const WINDOW_MS = 10_000;

function operation(index: number, operationId = `operation ${index}`): KnownOperation {
  return { operationId, index, commandHash: index, result: Uint8Array.of(index % 256) };
}

function tableOf(count: number): OperationTable {
  const table = new OperationTable({ windowMs: WINDOW_MS, windowMsMin: 500 });
  for (let index = 1; index <= count; index++) table.add(operation(index));
  return table;
}

const isKnown = (table: OperationTable, index: number): boolean =>
  table.find(`operation ${index}`)?.index === index;

describe("the table that deduplicates retried operations by id", () => {
  it("finds the operations that were added, and no others", () => {
    const table = tableOf(3);
    expect(table.find("operation 2")).toEqual({ index: 2, known: operation(2) });
    expect(table.find("operation 4")).toBeUndefined();
  });

  it("remembers a million operations in under 45 bytes each", () => {
    const table = tableOf(1_000_000);
    let missing = 0;
    for (let index = 1; index <= 1_000_000; index += 37) if (!isKnown(table, index)) missing++;
    expect(missing).toBe(0);
    expect(table.find("operation 0")).toBeUndefined();
    expect(table.bytes / 1_000_000).toBeLessThan(45);
  });

  it("gives its memory back as operations expire", () => {
    const table = tableOf(0);
    const emptyBytes = table.bytes;
    for (let index = 1; index <= 3_000; index++) {
      table.add(operation(index));
      if (index % 300 === 0) table.expire(index);
    }
    const fullBytes = table.bytes;
    table.expire(WINDOW_MS + 1_500);
    expect(table.bytes).toBe(fullBytes);
    table.expire(WINDOW_MS + 2_700);
    expect(table.bytes).toBeLessThanOrEqual(fullBytes / 4);
    table.expire(WINDOW_MS + 3_000);
    expect(table.bytes).toBe(emptyBytes);
  });

  it("forgets an operation once the deduplication window has passed, and not before", () => {
    const table = tableOf(5);
    table.expire(1_000);
    for (let index = 6; index <= 8; index++) table.add(operation(index));
    table.expire(2_000);
    table.expire(1_000 + WINDOW_MS - 1);
    expect(isKnown(table, 1)).toBe(true);
    table.expire(1_000 + WINDOW_MS);
    expect([5, 6].map((index) => isKnown(table, index))).toEqual([false, true]);
    expect(table.expiredTo).toBe(5);
    expect(table.size).toBe(3);
  });

  it("tells from an operation's start time whether it may already have been forgotten", () => {
    const table = tableOf(5);
    expect(table.mayHaveForgotten(-1e9)).toBe(false);
    table.expire(1_000);
    expect([1_000 - WINDOW_MS, 1_001 - WINDOW_MS].map((beganMs) => table.mayHaveForgotten(beganMs))).toEqual([
      true,
      false,
    ]);
    table.expire(1_000 + WINDOW_MS);
    expect([999, 1_000, 1_001].map((beganMs) => table.mayHaveForgotten(beganMs))).toEqual([
      true,
      true,
      false,
    ]);
  });

  it("can be told to evict its oldest operations early, and then reports them as possibly forgotten", () => {
    const table = tableOf(60);
    table.expire(1_000);
    for (let index = 61; index <= 100; index++) table.add(operation(index));
    table.expire(2_000);
    table.forgetSome(3_000);
    expect(table.size).toBe(75);
    expect([25, 26, 100].map((index) => isKnown(table, index))).toEqual([false, true, true]);
    // Every forgotten operation had been received by 1,000 ms.
    expect([1_000, 1_001].map((beganMs) => table.mayHaveForgotten(beganMs))).toEqual([true, false]);
    // Records on disk are kept for the whole window.
    expect(table.expiredTo).toBe(0);
  });

  it("does not evict operations younger than a minimum age, even when told to free memory", () => {
    const table = tableOf(500);
    table.expire(1_000);
    table.forgetSome(1_499);
    expect(isKnown(table, 1)).toBe(true);
    table.forgetSome(1_500);
    expect([125, 126].map((index) => isKnown(table, index))).toEqual([false, true]);
  });

  it("forgets the operations of truncated log entries, and accepts new ones at their log indexes", () => {
    const table = tableOf(5);
    table.expire(1_000);
    table.removeFrom(4);
    expect([3, 4, 5].map((index) => isKnown(table, index))).toEqual([true, false, false]);
    table.add(operation(4, "another"));
    expect(table.find("another")?.known).toMatchObject({ operationId: "another", index: 4 });
    // The new operation arrived later than the one it replaced, so it must expire later.
    table.expire(5_000);
    table.expire(1_000 + WINDOW_MS);
    expect(table.find("another")?.index).toBe(4);
  });

  it("accepts a new operation at a truncated log index whose previous operation had already expired", () => {
    const table = tableOf(5);
    table.expire(1_000);
    table.expire(1_000 + WINDOW_MS);
    table.removeFrom(4);
    table.add(operation(4, "another"));
    expect(table.find("another")?.index).toBe(4);
    expect(table.expiredTo).toBe(3);
  });

  it("returns only the log index of an operation whose result is too large for memory or was trimmed", () => {
    const table = new OperationTable({ windowMs: WINDOW_MS, windowMsMin: 500 });
    table.add({ ...operation(1), result: new Uint8Array(33) });
    table.add(operation(2));
    expect(table.find("operation 1")).toEqual({ index: 1, known: undefined });
    table.trimmed(2);
    expect(table.find("operation 2")).toEqual({ index: 2, known: undefined });
  });

  it("can be cleared, and then accepts operations at lower log indexes than before", () => {
    const table = tableOf(5);
    table.clear();
    expect([table.size, isKnown(table, 5)]).toEqual([0, false]);
    table.add(operation(3));
    expect(isKnown(table, 3)).toBe(true);
  });

  it("tells ids of every length and alphabet apart", () => {
    const ids = ["", "a", "aa", "\u0161a", "a\u0161", "x".repeat(64), "x".repeat(63), "\u{1F600}".repeat(32)];
    const table = new OperationTable({ windowMs: WINDOW_MS, windowMsMin: 500 });
    for (const [i, id] of ids.entries()) table.add(operation(i + 1, id));
    expect(ids.map((id) => table.find(id)?.index)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  });

  it("agrees with a plain map under any order of adding, truncating and expiring", () => {
    const step = fc.oneof(
      { weight: 12, arbitrary: fc.record({ add: fc.nat(40) }) },
      { weight: 1, arbitrary: fc.record({ cut: fc.nat(30) }) },
      { weight: 3, arbitrary: fc.record({ passMs: fc.nat(4_000) }) },
    );
    fc.assert(
      fc.property(fc.array(step, { maxLength: 300 }), (steps) => {
        const table = tableOf(0);
        const model = new Map<number, { readonly receivedMs: number }>();
        let [index, nowMs] = [0, 0];
        for (const step of steps) {
          if ("add" in step) {
            for (let i = 0; i < step.add; i++) {
              table.add(operation(++index, `${index} at ${nowMs}`));
              model.set(index, { receivedMs: nowMs });
            }
          } else if ("cut" in step) {
            const from = Math.max(1, index - step.cut + 1);
            table.removeFrom(from);
            for (; index >= from; index--) model.delete(index);
          } else {
            table.expire((nowMs += step.passMs));
          }
          for (const [at, { receivedMs }] of model) {
            const found = table.find(`${at} at ${receivedMs}`);
            // Arrival times are only as precise as the `expire` calls, so an operation may be kept for longer than the
            // window.
            if (nowMs - receivedMs < WINDOW_MS) expect(found?.index).toBe(at);
            else if (found === undefined) expect(table.mayHaveForgotten(receivedMs)).toBe(true);
          }
        }
      }),
      { numRuns: 60 },
    );
  });
});
