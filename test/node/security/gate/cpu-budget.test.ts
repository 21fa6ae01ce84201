/** Tests the CPU budget for a principal's rejected requests (W9). */
import { constants } from "node:http2";
import { deflateSync, gzipSync } from "node:zlib";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Credentials } from "../../../../core/signature.js";
import type { RequestContext } from "../../../../database/database.js";
import { covey } from "../../../../proto/generated/covey.js";
import { databaseService, pipelineMethod } from "../../../../proto/services.js";
import { Endpoint } from "../../http/endpoint.js";
import { RawClient } from "../../http/raw-client.js";
import { framed, getItem, GrpcPort, statusOf } from "./signed-clients.js";
import { TestGate } from "./test-gate.js";

let world: TestGate;
let nobody: Credentials;
let costMs: number;
beforeEach(() => {
  world = new TestGate();
  nobody = world.user("nobody", "s3:*");
  costMs = 40;
});

function respond({ context, input }: { context: RequestContext; input: unknown }): object {
  world.clock.nowMs += costMs;
  const { action = "dynamodb:GetItem" } = input as { action?: string };
  context.authorize!({ action, resource: "*" });
  return {};
}

function roleSession(name: string, action: string): Credentials {
  const { principal } = world.known.get(world.user(name, action).accessKeyId)!;
  const roleArn = "arn:aws:iam::000000000000:role/app";
  return world.user(name, action, { principal: { ...principal, kind: "session", roleArn } });
}

describe("the per-principal budget for CPU time spent on rejected HTTP requests", () => {
  let client: RawClient;
  beforeEach(async () => {
    const limits = { requestBytesMax: 16_000_000 };
    const endpoint = await new Endpoint({
      authentication: "verify",
      gate: world.gate,
      limits,
      memoryBytesMax: 2 ** 29,
    }).start();
    endpoint.database.respond = respond;
    client = await RawClient.connect(endpoint.port);
    return () => endpoint.stop();
  });

  /** Sends the request `times` times and resolves to the last response's body. */
  async function send(request: Buffer, times = 1): Promise<string> {
    let text = "";
    for (let i = 0; i < times; i++) {
      client.write(request);
      ({ text } = await client.respond());
    }
    return /#(\w+)/.exec(text)?.[1] ?? "served";
  }

  it("temporarily throttles a principal that sends many denied requests, and no one else", async () => {
    expect(await send(getItem(world, nobody), 6)).toBe("AccessDeniedException");
    expect(await send(getItem(world, nobody))).toBe("ThrottlingException");
    expect(await send(getItem(world, world.alice), 10)).toBe("served");
    world.clock.nowMs += 1_000;
    expect(await send(getItem(world, nobody))).toBe("AccessDeniedException");
    expect(world.logLines).toEqual([expect.stringContaining("user/nobody")]);
  });

  it("does not throttle a principal that alternates denied and allowed requests, even very slow ones", async () => {
    for (costMs of [40, 40, 40, 40, 40, 40, 40, 5_000, 5_000]) {
      await send(getItem(world, nobody));
      expect(await send(getItem(world, nobody, '{"action":"s3:Get"}'))).toBe("served");
    }
  });

  it("throttles a principal that mixes an occasional allowed request into a flood of denied ones", async () => {
    const reader = world.user("reader", "dynamodb:GetItem");
    const results = [];
    for (let i = 0; i < 20; i++) {
      results.push(await send(getItem(world, reader, '{"action":"s3:Get"}'), 4));
      results.push(await send(getItem(world, reader)));
    }
    expect(results.slice(0, 4)).not.toContain("ThrottlingException");
    expect(results.at(-1)).toBe("ThrottlingException");
  });

  it("is shared by a role's sessions that keep being denied, but does not throttle that role's authorized sessions", async () => {
    const revoked = getItem(world, roleSession("revoked", "s3:*"));
    expect(await send(revoked, 12)).toBe("ThrottlingException");
    expect(await send(getItem(world, roleSession("honest", "*")))).toBe("served");
    expect(await send(revoked)).toBe("ThrottlingException");
    expect(await send(getItem(world, roleSession("other", "s3:*")), 7)).toBe("ThrottlingException");
  });

  it("does not block an authorized request, even if decompressing it takes more CPU time than is left", async () => {
    const reader = world.user("reader", "dynamodb:GetItem");
    expect(await send(getItem(world, reader, '{"action":"s3:Get"}'), 5)).toBe("AccessDeniedException");
    const body = gzipSync("{}".padEnd(15e6));
    expect(await send(getItem(world, reader, body, { "content-encoding": "gzip" }))).toBe("served");
  });

  it("does not throttle small authorized requests with a very high compression ratio", async () => {
    costMs = 0;
    const body = deflateSync("{}".padEnd(5_000));
    const request = getItem(world, world.user("reader", "dynamodb:GetItem"), body, {
      "content-encoding": "deflate",
    });
    expect(await send(request, 200)).toBe("served");
  });

  it("counts the time spent decompressing requests that are then rejected", async () => {
    const request = getItem(world, nobody, gzipSync(Buffer.alloc(15e6, 0xff)), {
      "content-encoding": "gzip",
    });
    expect(await send(request, 15)).toBe("ThrottlingException");
  });
});

describe("the per-principal budget for CPU time spent on rejected or wasteful gRPC traffic", () => {
  const { path } = databaseService.GetItem;
  let port: GrpcPort;
  beforeEach(async () => {
    port = await GrpcPort.start(world);
    port.fixture.database.respond = respond;
    return () => port.fixture.stop();
  });
  const call = (who: Credentials) => statusOf(port.open(port.connect(), path, who).end(framed()));

  it("throttles a principal after repeated denied unary calls, and no one else", async () => {
    for (let i = 0; i < 6; i++) expect(await call(nobody)).toBe("7");
    expect([await call(nobody), await call(world.alice)]).toEqual(["8", "0"]);
  });

  it("counts the time spent decoding invalid messages, and then refuses even calls that are already open", async () => {
    const early = port.open(port.connect(), path, nobody);
    const decode = vi.spyOn(covey.v1.GetItemRequest, "decode").mockImplementation(() => {
      world.clock.nowMs += costMs;
      throw new RangeError("too many fields");
    });
    onTestFinished(() => decode.mockRestore());
    for (let i = 0; i < 6; i++) await call(nobody);
    expect(await statusOf(early.end(framed()))).toBe("8");
    expect(decode).toHaveBeenCalledTimes(6);
  });

  it.each([
    ["GetItemRequest", path],
    ["PipelineRequest", pipelineMethod.path],
  ] as const)(
    "does not block an authorized call (%s), even if decoding it uses up the budget",
    async (type, method) => {
      // A single expensive rejection is tolerated.
      costMs = 300;
      expect(await call(nobody)).toBe("7");
      const somebody = world.user("nobody", "*");
      const decode = vi.spyOn(covey.v1[type], "decode").mockImplementation(() => {
        world.clock.nowMs += costMs;
        return { calls: [{ id: 1, operation: "GetItem", body: Buffer.from("{}") }] } as never;
      });
      onTestFinished(() => decode.mockRestore());
      expect(await statusOf(port.open(port.connect(), method, somebody).end(framed()))).toBe("0");
    },
  );

  it.each([40, 300])(
    "ends a stream whose messages are persistently slow to decode (%i ms each), even if all its calls are authorized",
    async (ms) => {
      costMs = 0;
      const decode = vi.spyOn(covey.v1.PipelineRequest, "decode").mockImplementation(() => {
        world.clock.nowMs += ms;
        return { calls: [{ id: 1, operation: "GetItem", body: Buffer.from("{}") }] } as never;
      });
      onTestFinished(() => decode.mockRestore());
      const stream = port.open(port.connect(), pipelineMethod.path, world.user("reader", "*"));
      const status = statusOf(stream);
      const frames = 4_000 / ms;
      for (let i = 0; i < frames && !stream.closed; i++) {
        stream.write(framed());
        await Promise.race([new Promise((replied) => stream.once("data", replied)), status]);
      }
      stream.end();
      await status;
      expect(decode.mock.calls.length * ms).toBeLessThan(3_000);
    },
  );

  it("does not throttle allowed unary calls that are slow to decode", async () => {
    costMs = 0;
    const decode = vi.spyOn(covey.v1.GetItemRequest, "decode").mockImplementation(() => {
      world.clock.nowMs += 40;
      return {} as never;
    });
    onTestFinished(() => decode.mockRestore());
    const reader = world.user("reader", "*");
    const session = port.connect();
    for (let i = 0; i < 60; i++)
      expect(await statusOf(port.open(session, path, reader).end(framed(Buffer.alloc(2_000))))).toBe("0");
  });

  it("ends a stream with status UNKNOWN when a batch of denied calls uses up the budget, and skips the rest of the batch", async () => {
    const calls = Array(100).fill({ operation: "GetItem", body: Buffer.from("{}") });
    const stream = port.open(port.connect(), pipelineMethod.path, nobody);
    expect(await statusOf(stream.end(framed(pipelineMethod.requestSerialize({ calls }))))).toBe("2");
    expect(port.fixture.database.executions).toHaveLength(6);
  });

  it("closes a connection that sends a message byte by byte", async () => {
    costMs = 39.7;
    for (let i = 0; i < 5; i++) await call(nobody);
    const session = port.connect();
    const stream = port.open(session, path, nobody);
    for (const byte of framed(Buffer.alloc(1_000)).subarray(0, -1))
      await new Promise((written) => stream.write(Buffer.of(byte), written));
    await expect.poll(() => session.destroyed, { timeout: 10_000 }).toBe(true);
  });

  it("closes a connection that keeps opening and canceling calls (a rapid reset attack)", async () => {
    const session = port.connect();
    for (let round = 0; round < 16 && !session.closed; round++) {
      const streams = Array.from({ length: 50 }, () => port.open(session, pipelineMethod.path, nobody));
      await statusOf(port.open(session, "/unknown", nobody));
      for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
    }
    expect(session.closed).toBe(true);
    expect(await call(nobody)).toBe("8");
  });
});
