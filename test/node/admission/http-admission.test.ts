/** Admission on a real port with a real gate (S23). The admission's own clock moves only when the test says so. */
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { Credentials } from "../../../core/signature.js";
import { Scheduler } from "../../../core/scheduler.js";
import { Admission } from "../../../node/admission/admission.js";
import { ManualClock } from "../../support/manual-clock.js";
import { Endpoint } from "../http/endpoint.js";
import { RawClient } from "../http/raw-client.js";
import { SteppedClock } from "../http/stepped-clock.js";
import { getItem } from "../security/gate/signed-clients.js";
import { TestGate } from "../security/gate/test-gate.js";

const LONG_WAIT = { timeout: 10_000, interval: 5 };
const WAITING = 64;
/** Costs more than the whole bound. */
const LARGE = JSON.stringify({ TableName: "hot", Key: "x".repeat(1_100_000) });

/** Starts a node on which the user `hog` has one large request running and `WAITING` others in a slow queue. */
async function overloaded() {
  const world = new TestGate();
  const hog = world.user("hog", "*");
  const clock = new ManualClock();
  const admission = new Admission({ clock, costMax: 256 });
  const endpoint = await new Endpoint({
    authentication: "verify",
    gate: world.gate,
    admission,
    arrivedMs: () => clock.nowMs,
    limits: { requestBytesMax: 2_000_000, shutdownGraceMs: 10 },
  }).start();
  onTestFinished(() => endpoint.stop());
  const { promise: held, resolve: release } = deferred();
  endpoint.database.respond = ({ input }) => ((input as { Key?: string }).Key ? held.then(() => ({})) : {});
  const request = (credentials: Credentials, table = "hot", more = {}): Buffer =>
    getItem(world, credentials, JSON.stringify({ TableName: table }).padEnd(65_000), more);
  const send = async (bytes: Buffer): Promise<RawClient> => {
    const client = await RawClient.connect(endpoint.port);
    client.write(bytes);
    return client;
  };
  await send(getItem(world, hog, LARGE));
  await expect.poll(() => endpoint.database.calls.length, LONG_WAIT).toBe(1);
  const waiting = await Promise.all(Array.from({ length: WAITING }, () => send(request(hog))));
  await expect.poll(() => admission.stats.waiting, LONG_WAIT).toBe(WAITING);
  clock.advance(500);
  return { world, hog, endpoint, admission, waiting, request, send, release };
}

function deferred(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => undefined;
  const promise = new Promise<void>((done) => (resolve = done));
  return { promise, resolve };
}

it("an overloaded node throttles the principal that causes the load, logs it once, and serves others", async () => {
  const { world, hog, endpoint, request, send } = await overloaded();
  for (let i = 0; i < 2; i++) {
    const { status, text } = await (await send(request(hog))).respond();
    expect([status, JSON.parse(text).__type]).toEqual([
      400,
      "com.amazon.coral.availability#ThrottlingException",
    ]);
  }
  expect((await (await send(request(world.alice))).respond()).status).toBe(200);
  expect(endpoint.database.calls).toHaveLength(2);
  expect(endpoint.logLines.map((line) => JSON.parse(line))).toMatchObject([
    { principal: "arn:aws:iam::000000000000:user/hog", table: "hot", operation: "GetItem" },
  ]);
});

it("SDK retries of a throttled write get ThrottlingException, not an unknown outcome, if no attempt ran", async () => {
  const { hog, request, send } = await overloaded();
  const attempt = (number: number, id = "call") =>
    request(hog, "hot", {
      "x-amz-target": "DynamoDB_20120810.PutItem",
      "amz-sdk-invocation-id": id,
      "amz-sdk-request": `attempt=${number}; max=3`,
    });
  const client = await send(attempt(1));
  for (const next of [attempt(2), attempt(3), attempt(2, "tried elsewhere first")]) {
    expect((await client.respond()).text).toContain("ThrottlingException");
    client.write(next);
  }
  expect((await client.respond()).text).toContain("the outcome of the write is unknown");
});

it("a queued request is not executed if its client has disconnected", async () => {
  const { endpoint, admission, waiting, release } = await overloaded();
  for (const client of waiting.slice(1)) client.socket.destroy();
  await expect.poll(() => endpoint.stat("covey_http_connections"), LONG_WAIT).toBe(2);
  release();
  expect((await waiting[0]!.respond()).status).toBe(200);
  await expect.poll(() => admission.stats.abandoned, LONG_WAIT).toBe(WAITING - 1);
  expect(endpoint.database.calls).toHaveLength(2);
});

it("a queued request is not executed if its access key was deleted while it waited", async () => {
  const { world, hog, endpoint, waiting, release } = await overloaded();
  world.known.delete(hog.accessKeyId);
  release();
  expect((await waiting[0]!.respond()).status).toBe(503);
  expect(endpoint.database.calls).toHaveLength(1);
});

it("large request bodies that arrive together are parsed in separate event loop turns", async () => {
  const world = new TestGate();
  const clock = new SteppedClock();
  const endpoint = await new Endpoint({
    clock,
    scheduler: new Scheduler(clock),
    limits: { requestBytesMax: 2_000_000 },
  }).start();
  onTestFinished(() => endpoint.stop());
  let [inTurn, most] = [0, 0];
  endpoint.database.respond = () => {
    most = Math.max(most, ++inTurn);
    setImmediate(() => (inTurn = 0));
    clock.pass(10);
    return {};
  };
  const request = getItem(world, world.alice, "{}".padEnd(70_000));
  const clients = await Promise.all([1, 2, 3, 4].map(() => RawClient.connect(endpoint.port)));
  for (const client of clients) client.write(request.subarray(0, -1));
  await expect.poll(() => endpoint.memory.requests.bytes, LONG_WAIT).toBe(4 * 69_999);
  for (const client of clients) client.write(request.subarray(-1));
  for (const client of clients) expect((await client.respond()).status).toBe(200);
  expect(most).toBe(1);
});

it("an overloaded node queues a large request before parsing its body", async () => {
  const { hog, world, admission, send, release } = await overloaded();
  const before = admission.stats.waiting;
  const client = await send(getItem(world, hog, "not JSON".padEnd(70_000)));
  await expect.poll(() => admission.stats.waiting, LONG_WAIT).toBe(before + 1);
  release();
  expect((await client.respond()).text).toContain("SerializationException");
});

describe("a small request on a connection whose last one had to wait", () => {
  const NOT_JSON = '{"TableName":"hot"';

  /** Returns a connection on which the hog has been throttled. */
  async function throttledConnection() {
    const node = await overloaded();
    const client = await node.send(node.request(node.hog));
    expect((await client.respond()).text).toContain("ThrottlingException");
    const errorOf = async (who: Credentials, body: string, on = client): Promise<string | undefined> => {
      on.write(getItem(node.world, who, body));
      return /#(\w+)/.exec((await on.respond()).text)?.[1];
    };
    return { ...node, errorOf };
  }

  it("is throttled without being parsed, unless it has another key or table", async () => {
    const { world, hog, errorOf } = await throttledConnection();
    expect(await errorOf(hog, NOT_JSON)).toBe("ThrottlingException");
    expect(await errorOf(world.alice, NOT_JSON)).toBe("SerializationException");
    expect(await errorOf(hog, NOT_JSON.replace("hot", "cold"))).toBe("SerializationException");
  });

  it("still needs a valid signature, and a forged key id on another connection does not enter the queue", async () => {
    const { hog, endpoint, admission, errorOf } = await throttledConnection();
    const forged = { ...hog, secretAccessKey: "forged" };
    const { throttled } = admission.stats;
    expect(await errorOf(forged, NOT_JSON, await RawClient.connect(endpoint.port))).toBe(
      "InvalidSignatureException",
    );
    expect(admission.stats.throttled).toBe(throttled);
    expect(await errorOf(forged, NOT_JSON)).toBe("InvalidSignatureException");
  });
});

it("requests that wait unparsed start in their turn, without waiting a second time", async () => {
  const world = new TestGate();
  const clock = new ManualClock();
  const admission = new Admission({ clock, costMax: 1 });
  const limits = {
    httpConnectionsMax: 1_000,
    httpHeadersTimeoutMs: 20_000,
    httpReceiveTimeoutMs: 20_000,
    httpKeepAliveTimeoutMs: 20_000,
  };
  const endpoint = await new Endpoint({
    admission,
    scheduler: new Scheduler(clock),
    arrivedMs: () => clock.nowMs,
    limits,
  }).start();
  onTestFinished(() => endpoint.stop());
  const clients = await Promise.all(
    Array.from({ length: 2 * WAITING }, () => RawClient.connect(endpoint.port)),
  );
  const parse = vi.spyOn(JSON, "parse");
  onTestFinished(() => parse.mockRestore());
  const parsedWhileHeld: number[] = [];
  for (let round = 0; round < 2; round++) {
    const { promise: held, resolve: release } = deferred();
    endpoint.database.respond = () => held.then(() => ({}));
    parse.mockClear();
    for (const client of clients) client.write(getItem(world, world.alice, '{"TableName":"hot"}'));
    await expect.poll(() => admission.stats.waiting, LONG_WAIT).toBe(clients.length - 1);
    parsedWhileHeld.push(parse.mock.calls.filter(([text]) => text.includes("hot")).length);
    release();
    for (const client of clients) expect((await client.respond()).status).toBe(200);
  }
  expect(parsedWhileHeld[0]).toBe(clients.length);
  // Besides those that make the queue long, one request runs, and one connection did not wait in the first round.
  expect(parsedWhileHeld[1]).toBeLessThanOrEqual(WAITING + 2);
  expect(admission.stats.waited).toBeLessThanOrEqual(2 * clients.length);
});

it("a large body is not read while uploads have no time", async () => {
  const world = new TestGate();
  const clock = new ManualClock();
  const scheduler = new Scheduler(clock);
  const endpoint = await new Endpoint({ scheduler, limits: { requestBytesMax: 2_000_000 } }).start();
  onTestFinished(() => endpoint.stop());
  const turnEnds = vi.spyOn(clock, "atTurnEnd").mockImplementation(() => undefined);
  scheduler.ownSlice("uploads").spend(1_000);
  const [large, small] = await Promise.all([1, 2].map(() => RawClient.connect(endpoint.port)));
  large!.write(getItem(world, world.alice, LARGE));
  await expect.poll(() => endpoint.memory.requests.bytes, LONG_WAIT).toBeGreaterThan(64 * 1024);
  small!.write(getItem(world, world.alice, "{}"));
  expect((await small!.respond()).status).toBe(200);
  expect(endpoint.memory.requests.bytes).toBeLessThan(256 * 1024);
  const [endTurn] = turnEnds.mock.lastCall!;
  turnEnds.mockRestore();
  endTurn();
  await expect.poll(() => endpoint.database.calls.length, LONG_WAIT).toBe(2);
});
