import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { RecentOperations, type KnownOperation } from "../../../replication/log/recent-operations.js";

function operation(index: number, resultBytes = 1): KnownOperation {
  const result = new Uint8Array(resultBytes).fill(index % 256);
  return { operationId: `operation ${index}`, index, commandHash: index, result };
}

function recentOf(count: number): RecentOperations {
  const recent = new RecentOperations();
  for (let index = 1; index <= count; index++) recent.add(operation(index));
  return recent;
}

describe("the in-memory cache of recent writes' results", () => {
  it("keeps a copy of a short result, but does not keep a long one", () => {
    const recent = new RecentOperations();
    const frame = new Uint8Array(1_000);
    recent.add({ ...operation(1), result: frame.subarray(0, 32) });
    recent.add({ ...operation(2), result: frame.subarray(0, 33) });
    frame.fill(9);
    expect(recent.find(1, "operation 1")?.result).toEqual(new Uint8Array(32));
    expect(recent.find(2, "operation 2")).toBeUndefined();
    expect(recent.between(1, 1)).toHaveLength(1);
    expect(recent.between(1, 2)).toBeUndefined();
  });

  it("returns a result only if both the log index and the request id match", () => {
    const recent = recentOf(3);
    expect(recent.find(2, "operation 2")).toEqual(operation(2));
    expect(recent.find(2, "operation 3")).toBeUndefined();
    expect(recent.find(4, "operation 4")).toBeUndefined();
  });

  it("does not change a result that it has returned when another operation takes its place", () => {
    const recent = recentOf(2);
    const found = recent.find(2, "operation 2");
    recent.removeFrom(2);
    recent.add({ ...operation(2), result: Buffer.of(9) });
    expect(found).toEqual(operation(2));
  });

  it("keeps only the newest 8,192, and returns nothing for an index range that starts earlier", () => {
    const recent = recentOf(10_000);
    expect(recent.between(1_808, 1_900)).toBeUndefined();
    expect(recent.between(1_809, 10_000)).toHaveLength(8_192);
  });

  it("behaves like a plain list under random adding, trimming and truncating", () => {
    const step = fc.oneof(
      { weight: 6, arbitrary: fc.record({ add: fc.nat(60) }) },
      { weight: 1, arbitrary: fc.record({ cut: fc.nat(20) }) },
      { weight: 1, arbitrary: fc.record({ trim: fc.nat(200) }) },
    );
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const recent = new RecentOperations();
        let model: KnownOperation[] = [];
        let [index, trimmed] = [0, 0];
        for (const step of steps) {
          if ("add" in step) {
            for (let i = 0; i < step.add; i++) {
              const next = operation((index += 1 + (i % 2)));
              recent.add(next);
              model.push(next);
            }
          } else if ("cut" in step) {
            const from = Math.max(trimmed + 1, index - step.cut);
            recent.removeFrom(from);
            model = model.filter((one) => one.index < from);
            index = Math.min(index, from - 1);
          } else {
            trimmed = Math.min(index, trimmed + step.trim);
            recent.forgetTo(trimmed);
            model = model.filter((one) => one.index > trimmed);
          }
          expect(recent.between(trimmed + 1, index)).toEqual(model);
          if (trimmed > 0) expect(recent.between(trimmed, index)).toBeUndefined();
        }
      }),
      { numRuns: 100 },
    );
  });
});
