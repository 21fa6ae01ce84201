import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { covey } from "../../../proto/generated/covey.js";
import { FRAME_CALLS_MAX } from "../../../proto/services.js";
import { collectFrames, openPipeline, startFixture, type Fixture } from "./grpc-fixture.js";

const { OUTCOME_NONE, OUTCOME_UNKNOWN } = covey.v1.Outcome;

describe("the gRPC stream that multiplexes database calls", () => {
  let fixture: Fixture;
  afterEach(() => fixture.stop());

  const call = (id: number, input: unknown = {}, more: covey.v1.Call.$Properties = {}) => ({
    id,
    operation: "GetItem",
    body: Buffer.from(JSON.stringify(input)),
    ...more,
  });

  /** Holds every response until `count` calls have started, which may take several turns (W12). */
  const respondTogether = (count: number, respond: Fixture["database"]["respond"]): void => {
    let release!: () => void;
    const allStarted = new Promise<void>((resolve) => (release = resolve));
    fixture.database.respond = async (execution) => {
      if (fixture.database.executions.length === count) release();
      await allStarted;
      return respond(execution);
    };
  };

  it("batches responses that are ready at the same time into one message", async () => {
    fixture = await startFixture();
    fixture.cluster.epoch = 7;
    respondTogether(50, ({ input }) => ({ Item: input["Key"] }));
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 50);
    stream.write({ calls: Array.from({ length: 50 }, (_, i) => call(i, { Key: { k: { S: `${i}` } } })) });
    const received = await frames;
    stream.end();
    expect(received.length).toBe(1);
    expect(received[0]!.topologyEpoch).toBe(7);
    const bodies = received[0]!.replies!.map(
      (reply) => [reply.id, JSON.parse(Buffer.from(reply.body!).toString())] as const,
    );
    expect(bodies).toEqual(Array.from({ length: 50 }, (_, i) => [i, { Item: { k: { S: `${i}` } } }]));
  });

  it("fails if one message holds too many calls, and runs none of them", async () => {
    fixture = await startFixture();
    const stream = openPipeline(fixture.client);
    stream.write({ calls: Array(FRAME_CALLS_MAX + 1).fill(call(1)) });
    await expect(collectFrames(stream, 1)).rejects.toThrow(/more than 4096 calls/);
    expect(fixture.database.executions).toEqual([]);
  });

  it("counts running calls against the memory limit, and does not retain the larger message that they arrived in", async () => {
    fixture = await startFixture();
    const decode = vi.spyOn(covey.v1.PipelineRequest, "decode");
    onTestFinished(() => decode.mockRestore());
    const written = Array.from({ length: 1_000 }, (_, partition) => ({ partition, index: 1 }));
    let chargedBytes = 0;
    fixture.database.respond = () => ({ bytes: (chargedBytes = fixture.memory.messages.bytes) });
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 2);
    stream.write({ calls: [call(1, {}, { written }), call(2, {}, { operation: "x".repeat(2 ** 20) })] });
    await frames;
    stream.end();
    const { calls } = decode.mock.results[0]!.value as covey.v1.PipelineRequest.$Properties;
    expect(calls![0]!.body!.buffer.byteLength).toBeLessThan(2 ** 20);
    expect(chargedBytes).toBeGreaterThan(50 * written.length);
    expect(fixture.memory.messages.bytes).toBe(0);
  });

  it("yields to the event loop between CPU-heavy calls, and starts them in order (W12)", async () => {
    fixture = await startFixture();
    const started: unknown[] = [];
    const chargedBytes: number[] = [];
    fixture.database.respond = ({ input }) => {
      started.push(input["id"]);
      setImmediate(() => chargedBytes.push(fixture.memory.messages.bytes));
      setImmediate(() => started.push("other"));
      for (const endMs = performance.now() + 4; performance.now() < endMs;);
      return {};
    };
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 20);
    const ended = new Promise((resolve) => stream.on("end", resolve));
    const ids = Array.from({ length: 20 }, (_, id) => id);
    for (const part of [ids.slice(0, 10), ids.slice(10)])
      stream.write({ calls: part.map((id) => call(id, { id })) });
    stream.end();
    await Promise.all([frames, ended]);
    expect(started.indexOf("other")).toBeLessThan(5);
    expect(started.filter((one) => one !== "other")).toEqual(ids);
    expect(chargedBytes[0]).toBeGreaterThan(2_000);
    expect(fixture.memory.messages.bytes).toBe(0);
  });

  it("passes on each call's idempotency id, and the shorter of the client's and the server's timeout", async () => {
    fixture = await startFixture({ runner: { requestTimeoutMs: 60_000 } });
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 3);
    stream.write({
      calls: [
        call(1, {}, { operationId: "op-1", timeoutMs: 1_000 }),
        call(2),
        call(3, {}, { timeoutMs: 1e9 }),
      ],
    });
    await frames;
    stream.end();
    const [first, second, third] = fixture.database.executions.map(({ context }) => context);
    expect(first!.operationId).toBe("op-1");
    expect(second!.operationId).toBeUndefined();
    expect(second!.deadlineMs! - first!.deadlineMs!).toBeGreaterThan(50_000);
    expect(third!.deadlineMs! - second!.deadlineMs!).toBeLessThan(10_000);
  });

  it("returns a failed call's full error, and goes on with the other calls", async () => {
    fixture = await startFixture();
    fixture.database.respond = ({ input }) => {
      if (input["fail"] === "condition") {
        throw new CoveyError("ConditionalCheckFailedException", "no", {
          details: { Item: { k: { S: "é" } } },
        });
      }
      if (input["fail"] === "unknown")
        throw new CoveyError("InternalServerError", "lost", { outcome: "unknown" });
      if (input["fail"] === "bug") throw new TypeError("secret");
      return {};
    };
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 8);
    stream.write({
      calls: [
        call(1, { fail: "condition" }),
        call(2, { fail: "unknown" }),
        call(3, { fail: "bug" }),
        call(4, {}, { body: Buffer.from("{nope") }),
        call(5, {}, { operation: "Nope" }),
        call(6, {}, { operationId: "x".repeat(65) }),
        call(7),
        call(8, {}, { operation: "EnableKinesisStreamingDestination" }),
      ],
    });
    const replies = new Map(
      (await frames).flatMap((frame) => frame.replies!).map((reply) => [reply.id, reply]),
    );
    stream.end();
    const error = (id: number) => replies.get(id)!.error!;
    expect(error(1)).toMatchObject({ code: "ConditionalCheckFailedException", outcome: OUTCOME_NONE });
    expect(JSON.parse(Buffer.from(error(1).details!).toString())).toEqual({ Item: { k: { S: "é" } } });
    expect(error(2)).toMatchObject({
      code: "InternalServerError",
      message: "lost",
      outcome: OUTCOME_UNKNOWN,
    });
    expect(error(3)).toMatchObject({ code: "InternalServerError", outcome: OUTCOME_UNKNOWN });
    expect(error(3).message).not.toContain("secret");
    expect(error(4)).toMatchObject({ code: "SerializationException", outcome: OUTCOME_NONE });
    expect(error(5)).toMatchObject({ code: "UnknownOperationException", outcome: OUTCOME_NONE });
    expect(error(6)).toMatchObject({ code: "ValidationException", outcome: OUTCOME_NONE });
    expect(error(8).message).toContain("covey sink kafka");
    expect(replies.get(7)!.body!.length).toBeGreaterThan(0);
  });

  it("immediately rejects calls beyond the in-flight limit", async () => {
    fixture = await startFixture({ callsInFlightMax: 2 });
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    fixture.database.respond = () => held.then(() => ({}));
    const stream = openPipeline(fixture.client);
    const refused = collectFrames(stream, 1);
    stream.write({ calls: [call(1), call(2), call(3)] });
    const [reply] = (await refused)[0]!.replies!;
    expect(reply).toMatchObject({ id: 3, error: { code: "ThrottlingException", outcome: OUTCOME_NONE } });
    const rest = collectFrames(stream, 2);
    release();
    expect((await rest).flatMap((frame) => frame.replies!).map(({ id }) => id)).toEqual([1, 2]);
    stream.end();
  });

  it("reports a throttled retry of a write as possibly applied, because an earlier attempt may have succeeded (R11)", async () => {
    const retry = { operation: "PutItem", operationId: "op", retry: true };
    for (const limits of [{ callsInFlightMax: 0 }, { runner: { requestsInFlightMax: 0 } }]) {
      fixture = await startFixture(limits);
      const stream = openPipeline(fixture.client);
      const refused = collectFrames(stream, 3);
      stream.write({
        calls: [call(1, {}, retry), call(2, {}, { ...retry, retry: false }), call(3, {}, { retry: true })],
      });
      const replies = (await refused).flatMap((frame) => frame.replies!);
      expect(replies.map(({ id, error }) => [id, error!.outcome])).toEqual([
        [1, OUTCOME_UNKNOWN],
        [2, OUTCOME_NONE],
        [3, OUTCOME_NONE],
      ]);
      stream.end();
      if (limits.runner === undefined) await fixture.stop();
    }
  });

  it("names the partition's leader in the reply if the client mistook this node for the leader", async () => {
    fixture = await startFixture();
    const stream = openPipeline(fixture.client);
    const ask = async (more: covey.v1.Call.$Properties) => {
      const frames = collectFrames(stream, 1);
      stream.write({ calls: [call(1, {}, more)] });
      return (await frames)[0]!.replies![0]!.leaderNodeId;
    };
    fixture.cluster.leader = "node-b";
    expect(await ask({ leaderOfPartition: 0 })).toBe("node-b");
    expect(await ask({})).toBe("");
    fixture.cluster.leader = "node-a";
    expect(await ask({ leaderOfPartition: 0 })).toBe("");
    stream.end();
  });

  it("tells the client a partition's leader only if the client's partition count is current, and passes that count to the database (L18)", async () => {
    fixture = await startFixture();
    const partitions = Array(3).fill({ replicas: [], leader: "node-b" });
    fixture.cluster.topologyView = { clusterId: "c1", epoch: 1, nodes: [], partitions };
    fixture.cluster.foundedWith = 2;
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 4);
    const counts = [{}, { partitionCount: 0 }, { partitionCount: 2 }, { partitionCount: 3 }];
    stream.write({ calls: counts.map((count, id) => call(id, {}, { leaderOfPartition: 1, ...count })) });
    const replies = (await frames).flatMap((frame) => frame.replies!);
    stream.end();
    expect(replies.map(({ leaderNodeId }) => leaderNodeId)).toEqual(["", "", "", "node-b"]);
    const sessions = fixture.database.executions.map(({ context }) => context.session!);
    expect(sessions.map(({ partitionCount }) => partitionCount)).toEqual([undefined, 0, 2, 3]);
  });

  it("splits replies over several messages if together they are too large for one", async () => {
    fixture = await startFixture();
    respondTogether(10, () => ({ Item: "x".repeat(300_000) }));
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 10);
    stream.write({ calls: Array.from({ length: 10 }, (_, i) => call(i)) });
    expect((await frames).map((frame) => frame.replies!.length)).toEqual([4, 4, 2]);
    stream.end();
  });

  it("delivers every reply to a client that pauses before reading", async () => {
    fixture = await startFixture();
    fixture.database.respond = () => ({ Item: "x".repeat(200_000) });
    const stream = openPipeline(fixture.client);
    stream.pause();
    for (let i = 0; i < 100; i++) stream.write({ calls: [call(i)] });
    const frames = collectFrames(stream, 100);
    stream.resume();
    const ids = (await frames).flatMap((frame) => frame.replies!).map(({ id }) => id);
    expect(new Set(ids).size).toBe(100);
    stream.end();
  });

  it("ends once the client has closed its side and every call has a response", async () => {
    fixture = await startFixture();
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 1);
    const ended = new Promise((resolve) => stream.on("end", resolve));
    stream.write({ calls: [call(1)] });
    stream.end();
    await frames;
    await ended;
  });

  it("finishes calls in flight, rejects later ones, and ends the stream when the server stops", async () => {
    fixture = await startFixture();
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    let began = () => {};
    const begun = new Promise<void>((resolve) => (began = resolve));
    fixture.database.respond = () => {
      began();
      return held.then(() => ({}));
    };
    const stream = openPipeline(fixture.client);
    const refused = collectFrames(stream, 1);
    const ended = new Promise((resolve) => stream.on("end", resolve));
    stream.write({ calls: [call(1)] });
    await begun;
    const stopped = fixture.server.stop();
    stream.write({ calls: [call(2)] });
    const [reply] = (await refused)[0]!.replies!;
    expect(reply).toMatchObject({ id: 2, error: { code: "ServiceUnavailable", outcome: OUTCOME_NONE } });
    const responded = collectFrames(stream, 1);
    release();
    expect((await responded)[0]!.replies![0]).toMatchObject({ id: 1 });
    await ended;
    stream.end();
    fixture.client.close();
    await stopped;
  });

  it("fails on a malformed message, and the server keeps running", async () => {
    fixture = await startFixture();
    const broken = fixture.client.makeBidiStreamRequest(
      "/covey.v1.Database/Pipeline",
      () => Buffer.from([0xff, 0xff, 0xff]),
      (bytes: Buffer) => bytes,
    );
    const failure = new Promise<Error>((resolve) => broken.on("error", resolve));
    broken.on("data", () => {});
    broken.write({});
    expect(await failure).toMatchObject({ code: expect.any(Number) as number });
    const stream = openPipeline(fixture.client);
    const frames = collectFrames(stream, 1);
    stream.write({ calls: [call(1)] });
    expect((await frames)[0]!.replies!.length).toBe(1);
    stream.end();
  });
});
