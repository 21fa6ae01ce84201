import { Metadata } from "@grpc/grpc-js";
import { EventEmitter } from "node:events";
import { expect, it, vi } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { StreamFollowers } from "../../../node/grpc/follow-stream.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";
import { FakeDatabase, runnerFor } from "./fake-database.js";

it("polls idle shards less often while a principal follows very many", async () => {
  const clock = new SystemClock();
  vi.spyOn(clock, "monotonicMs").mockReturnValue(0);
  const database = new FakeDatabase();
  const Shards = Array.from({ length: 512 }, (_, i) => ({ ShardId: `s${i}` }));
  database.answer = ({ operation }) =>
    operation === "DescribeStream"
      ? { StreamDescription: { Shards } }
      : { ShardIterator: "i", Records: [], NextShardIterator: "i" };
  const followers = new StreamFollowers({
    runner: runnerFor(database),
    clock,
    answers: new MemoryShare("answers", 1),
  });
  /** Resolves to the first pause of a new call. */
  const follow = () =>
    new Promise<number>((resolve) => {
      clock.after = (ms) => {
        resolve(ms);
        return () => undefined;
      };
      const call = { request: {}, metadata: new Metadata(), write: () => true, cancelled: true };
      followers.handle(Object.assign(new EventEmitter(), call) as never);
    });
  expect([await follow(), await follow(), await follow()]).toEqual([20, 20, 30]);
  followers.drain();
  expect(await follow()).toBe(20);
});
