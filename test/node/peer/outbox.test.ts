import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readFrame } from "../../../node/peer/frame-reader.js";
import { Outbox } from "../../../node/peer/outbox.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";
import { StringCache } from "../../../node/peer/string-cache.js";
import { numbered } from "./peer-node.js";

const LIMITS = { frameBytes: 1_000, messageBytesMax: 5_000, queueBytesMax: 10_000 };
const MEMORY = new MemoryShare("peer queues", Infinity);

function topicsOf(bytes: Buffer): string[] {
  const frame = readFrame(bytes, new StringCache());
  if (frame.kind === "refused") throw new Error(frame.why);
  return frame.messages.map((message) => (message.kind === "control" ? message.topic : message.kind));
}

describe("the send queue to a peer", () => {
  it("yields exactly the messages that it accepted, in order, under any mix of enqueues and dequeues", () => {
    const step = fc.oneof(
      fc.record({ offer: fc.integer({ min: 0, max: 6_000 }) }),
      fc.constant("take" as const),
    );
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const outbox = new Outbox(LIMITS, MEMORY);
        const taken: string[] = [];
        const left: string[] = [];
        const take = () => {
          const frame = outbox.take();
          if (frame !== undefined) left.push(...topicsOf(frame));
          return frame !== undefined;
        };
        steps.forEach((one, i) => {
          if (one === "take") take();
          else if (outbox.offer(numbered(i, new Uint8Array(one.offer))) === "taken") taken.push(String(i));
          expect(outbox.bytes).toBeLessThanOrEqual(LIMITS.queueBytesMax);
          expect(outbox.messages).toBe(taken.length - left.length);
        });
        while (take());
        expect(left).toEqual(taken);
        expect(outbox.bytes).toBe(0);
      }),
      { numRuns: 100 },
    );
  });

  it("packs messages into frames of limited size, and reports whether a refused message was invalid or the queue was full", () => {
    const outbox = new Outbox(LIMITS, MEMORY);
    expect(outbox.offer(numbered(1, new Uint8Array(990)))).toBe("taken");
    expect(outbox.offer(numbered(2))).toBe("taken");
    expect(outbox.offer(numbered(3, new Uint8Array(5_000)))).toBe("unfit");
    expect(outbox.offer(numbered(4, new Uint8Array(4_900)))).toBe("taken");
    expect(outbox.offer(numbered(5, new Uint8Array(4_900)))).toBe("full");
    expect(outbox.offer({ kind: "catchUp", partition: 0.5, epoch: 1, fromIndex: 1 })).toBe("unfit");
    expect(topicsOf(outbox.take()!)).toEqual(["1"]);
    expect(topicsOf(outbox.take()!)).toEqual(["2", "4"]);
    expect(outbox.take()).toBeUndefined();
  });

  it("accepts signals such as pings even when it is full", () => {
    const outbox = new Outbox({ ...LIMITS, queueBytesMax: 0 }, MEMORY);
    expect(outbox.offer(numbered(1))).toBe("full");
    outbox.signal((frame) => frame.ping(7));
    expect(readFrame(outbox.take()!, new StringCache())).toMatchObject({ kind: "frame", ping: 7 });
  });
});
