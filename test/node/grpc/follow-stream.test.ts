import { Metadata, status } from "@grpc/grpc-js";
import { EventEmitter, once } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { encodeShardIterator } from "../../../database/operations/streams/shard-iterator.js";
import { STREAM_START } from "../../../database/records/stream-record.js";
import { StreamFollowers } from "../../../node/grpc/follow-stream.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";
import { FakeDatabase, runnerFor } from "./fake-database.js";

it("a change stream subscription polls idle shards less often when its principal follows very many shards", async () => {
  const clock = new SystemClock();
  vi.spyOn(clock, "monotonicMs").mockReturnValue(0);
  const database = new FakeDatabase();
  const Shards = Array.from({ length: 512 }, (_, i) => ({ ShardId: `s${i}` }));
  database.respond = ({ operation }) =>
    operation === "DescribeStream"
      ? { StreamDescription: { Shards } }
      : { ShardIterator: "i", Records: [], NextShardIterator: "i" };
  const followers = new StreamFollowers({
    runner: runnerFor(database),
    clock,
    responses: new MemoryShare("responses", 1),
  });
  /** Starts a call and resolves to the length of its first pause. */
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

it("a change stream subscription rereads an idle shard only after its partition changes or a long interval", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const clock = new SystemClock();
  clock.monotonicMs = () => Date.now();
  const database = new FakeDatabase();
  const iterator = encodeShardIterator({ arn: "a", partition: 7, depth: 0, from: STREAM_START }, 0);
  database.respond = () => ({
    StreamDescription: { Shards: [{ ShardId: "s" }] },
    ShardIterator: iterator,
    Records: [],
    NextShardIterator: iterator,
  });
  const versions = new Map([[7, 1]]);
  const followers = new StreamFollowers({
    runner: runnerFor(database),
    clock,
    responses: new MemoryShare("responses", 1),
    versionOf: (partition) => versions.get(partition),
  });
  const readsIn = async (ms: number): Promise<number> => {
    await vi.advanceTimersByTimeAsync(ms);
    return database.executions.splice(0).filter(({ operation }) => operation === "GetRecords").length;
  };
  const call = { request: {}, metadata: new Metadata(), write: () => true, cancelled: true };
  followers.handle(Object.assign(new EventEmitter(), call) as never);
  expect(await readsIn(10_000)).toBe(1);
  versions.set(7, 2);
  expect([await readsIn(1_000), await readsIn(20_000), await readsIn(20_000)]).toEqual([1, 0, 1]);
  versions.clear();
  expect(await readsIn(5_000)).toBe(5);
  followers.drain();
});

it("a change stream subscription is refused if its list of start positions does not fit in memory", async () => {
  const database = new FakeDatabase();
  const responses = new MemoryShare("responses", 2 ** 20);
  const followers = new StreamFollowers({ runner: runnerFor(database), clock: new SystemClock(), responses });
  const request = { positions: Array(100_000).fill({}) };
  const call = Object.assign(new EventEmitter(), { request, metadata: new Metadata() });
  const failed = once(call, "error");
  followers.handle(call as never);
  expect(await failed).toMatchObject([{ code: status.RESOURCE_EXHAUSTED }]);
  expect([database.executions, responses.bytes]).toEqual([[], 0]);
});
