/** Workers share a trigger's shards, and the cluster notices when they stop. */
import { once } from "node:events";
import { afterEach, beforeEach, expect, it } from "vitest";
import { CoveyError } from "../../core/errors.js";
import { JobRunner } from "../../database/jobs/runner/job-runner.js";
import { StreamTrimmer } from "../../database/jobs/stream-trimmer.js";
import { keyOf, SubscribedNode } from "./subscribed-node.js";

const KEYS = "abcdefghijklmnopqrstuvwxyz";
const AWAY = new CoveyError("ServiceUnavailable", "cut off");
const HOUR_MS = 3_600_000;

let db: SubscribedNode;
beforeEach(async () => {
  db = await SubscribedNode.start(4);
  await db.trigger();
});
afterEach(() => db.stop());

async function trim(): Promise<void> {
  const runner = new JobRunner(new StreamTrimmer(db.node.jobContext), db.node.jobContext);
  runner.start();
  await runner.poll();
  await runner.stop();
}

it("workers share the shards, and one that stops hands its own over without repeating a record", async () => {
  const counts = [0, 0];
  const first = await db.serve(() => {
    counts[0]!++;
  });
  await db.serve(() => {
    counts[1]!++;
  });
  await db.wait(15);
  await db.put(KEYS);
  await db.idle();
  expect(counts).toEqual([2, 2]);
  await db.through(first.stop());
  await db.put(KEYS, { n: { N: "1" } });
  await db.wait(6);
  expect(counts).toEqual([2, 6]);
  expect(db.calls.flat()).toHaveLength(2 * KEYS.length);
});

it("a worker that is cut off ends its call before another takes its shard over", async () => {
  const link: { isCut?: Error } = {};
  const order: string[] = [];
  await db.serve(async (_, signal) => {
    link.isCut = AWAY;
    await once(signal, "abort");
    order.push("aborted");
    throw new Error("killed");
  }, link);
  await db.put("a");
  await db.until(() => db.calls.length > 0);
  await db.serve(([record]) => void order.push(keyOf(record!)));
  await db.idle();
  expect(order).toEqual(["aborted", "a"]);
  expect(await db.failures()).toEqual([]);
});

it("the lag of a trigger grows without a worker, and so does that of a worker without a cluster", async () => {
  const link: { isCut?: Error | undefined } = {};
  const worker = await db.serve(undefined, link);
  await db.wait(60);
  expect(await db.status()).toMatchObject({ workers: 1, lagMs: 0 });
  expect(worker.stats().behindMs).toBe(0);
  link.isCut = AWAY;
  await db.put("a");
  await db.wait(60);
  expect(await db.status()).toMatchObject({ workers: 0, lagMs: expect.closeTo(60_000, -4), shardsBehind: 1 });
  expect(worker.stats().behindMs).toBeGreaterThanOrEqual(60_000);
  link.isCut = undefined;
  await db.idle();
  expect(db.called).toEqual(["a"]);
});

it("a worker whose machine was suspended asks the cluster before it delivers again", async () => {
  const link: { isCut?: Error } = {};
  await db.run("UpdateEventSourceMapping", { UUID: (await db.status()).id, BatchSize: 1 });
  await db.put("a").then(() => db.put("a", { n: { N: "1" } }));
  const { clock } = db.node;
  await db.serve(() => {
    link.isCut = AWAY;
    clock.wallMs = () => clock.nowMs + 60_000;
  }, link);
  await db.wait(5);
  expect(db.called).toEqual(["a"]);
});

it("failures can be replayed after their stream is gone", async () => {
  const { id } = await db.status();
  await db.run("UpdateEventSourceMapping", { UUID: id, MaximumRetryAttempts: 0 });
  await db.put("a");
  await db.serve(() => (db.calls.length === 1 ? Promise.reject(new Error("once")) : null));
  await db.idle();
  await db.setStream(undefined);
  await db.node.tables.change("Things", ({ table }) => ({
    ...table,
    derived: { ...table.derived!, streams: [] },
  }));
  await db.run("ReplayFailures", { id });
  await db.idle();
  expect([db.called, await db.status()]).toMatchObject([["a", "a"], { state: "ended", failures: 0 }]);
});

it("changes that expire undelivered are reported once, and delivery goes on", async () => {
  await db.put("a");
  db.node.clock.advance(25 * HOUR_MS);
  await db.put("a", { n: { N: "1" } });
  await trim();
  expect((await db.status()).lostAtMs).toBeDefined();
  const worker = await db.serve();
  await db.idle();
  await db.through(worker.stop());
  const { lostAtMs } = await db.status();
  await db.serve();
  await db.wait(30);
  expect(db.calls.flat().map(({ eventName }) => eventName)).toEqual(["MODIFY"]);
  expect(db.errors).toMatchObject([{ code: "TrimmedDataAccessException" }]);
  expect(await db.status()).toMatchObject({ lostAtMs });
});

it("changes that expired before a trigger was created are no loss", async () => {
  await db.run("DeleteEventSourceMapping", { UUID: (await db.status()).id });
  await db.put("a");
  db.node.clock.advance(25 * HOUR_MS);
  await trim();
  await db.trigger();
  await db.serve();
  await db.wait(10);
  db.node.clock.advance(25 * HOUR_MS);
  await db.wait(30);
  expect([(await db.status()).lostAtMs, db.errors]).toEqual([undefined, []]);
});
