/**
 * Tests how fast-path connections close (on timeout, by the client, or on shutdown) and the memory they hold until
 * then.
 */
import { once } from "node:events";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Endpoint, LIMITS, type Call } from "../endpoint.js";
import { RawClient, rawRequest, turns } from "../raw-client.js";
import { SteppedClock } from "../stepped-clock.js";

const REQUEST = rawRequest('{"id":1}');
/** More data than the OS will buffer for a client that does not read. */
const HUGE_BYTES = 16 * 1024 * 1024;
const TIMED_OUT = "HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n\r\n";

let clock: SteppedClock;
let endpoint: Endpoint;
let client: RawClient;

beforeEach(async () => {
  clock = new SteppedClock();
  endpoint = await new Endpoint({ clock, limits: { httpGzipBytesMin: 0 } }).start();
  client = await RawClient.connect(endpoint.port);
  await connections(1);
});

afterEach(async () => {
  client.socket.destroy();
  await connections(0);
  await endpoint.stop();
  expect(endpoint.memory.requests.bytes).toBe(0);
  expect(endpoint.memory.responses.bytes).toBe(0);
  expect(await endpoint.handedOver()).toBe(0);
  expect(clock.regular).toBe(0);
});

function connections(count: number): Promise<void> {
  return expect.poll(() => endpoint.stat("covey_http_connections")).toBe(count);
}

function called(count: number): Promise<void> {
  return expect.poll(() => endpoint.database.calls.length).toBe(count);
}

/** Holds back the database's responses until the returned function is called. */
function held(): () => void {
  let finish: () => void = () => undefined;
  const finished = new Promise<void>((resolve) => (finish = resolve));
  endpoint.database.respond = () => finished.then(() => ({ done: true }));
  return finish;
}

describe("a connection on which the client stops sending", () => {
  it("is closed after a timeout if it has already served a request", async () => {
    client.write(REQUEST);
    expect((await client.respond()).head).toMatch(/\r\nConnection: keep-alive\r\nKeep-Alive: timeout=60$/);
    clock.pass(LIMITS.httpKeepAliveTimeoutMs - 1_000);
    client.write(REQUEST);
    await client.respond();
    clock.pass(LIMITS.httpKeepAliveTimeoutMs - 1_000);
    await turns();
    expect(client.isClosed).toBe(false);
    clock.pass(1_000);
    await client.closed;
    expect(client.unread()).toBe("");
  });

  it.each([
    ["without a byte", "", LIMITS.httpHeadersTimeoutMs],
    ["with half a head", REQUEST.subarray(0, 50), LIMITS.httpHeadersTimeoutMs],
    ["with half a body", REQUEST.subarray(0, REQUEST.length - 1), LIMITS.httpReceiveTimeoutMs],
  ])("times out with 408 if its first request is missing or incomplete (%s)", async (_, bytes, timeoutMs) => {
    client.write(bytes);
    await turns(4);
    clock.pass(timeoutMs - 1_000);
    await turns();
    expect(client.isClosed).toBe(false);
    clock.pass(1_000);
    await client.closed;
    expect(client.unread()).toBe(TIMED_OUT);
    expect(endpoint.database.calls).toEqual([]);
  });

  it("times out with 408 when it stalls in the middle of its second request", async () => {
    client.write(REQUEST);
    await client.respond();
    client.write(REQUEST.subarray(0, REQUEST.length - 1));
    await expect.poll(() => endpoint.memory.requests.bytes).toBeGreaterThan(0);
    clock.pass(LIMITS.httpReceiveTimeoutMs);
    await client.closed;
    expect(client.unread()).toBe(TIMED_OUT);
    expect(await endpoint.metrics.registry.metrics()).toContain(
      'operation="GetItem",code="RequestAborted"} 1',
    );
  });

  it("stays open while its request is being processed", async () => {
    const finish = held();
    client.write(REQUEST);
    await called(1);
    clock.pass(LIMITS.httpKeepAliveTimeoutMs * 2);
    finish();
    expect((await client.respond()).text).toBe('{"done":true}');
    clock.pass(LIMITS.httpKeepAliveTimeoutMs - 1_000);
    client.write(REQUEST);
    expect((await client.respond()).status).toBe(200);
  });
});

it("connections that never send anything are closed to make room near the connection limit", async () => {
  const strict = await new Endpoint({ limits: { httpConnectionsMax: 8 } }).start();
  const speaker = await RawClient.connect(strict.port);
  speaker.write(REQUEST);
  await speaker.respond();
  const silent: RawClient[] = [];
  for (let i = 0; i < 9; i++) silent.push(await RawClient.connect(strict.port));
  await silent[0]!.closed;
  const newcomer = await RawClient.connect(strict.port);
  for (const each of [newcomer, speaker]) {
    each.write(REQUEST);
    expect((await each.respond()).status).toBe(200);
  }
  for (const each of [speaker, newcomer, ...silent]) each.socket.destroy();
  await strict.stop();
});

describe("a client", () => {
  it.each([50, REQUEST.length - 1])(
    "that closes after sending only %d bytes of a request gets 400",
    async (length) => {
      client.socket.end(REQUEST.subarray(0, length));
      await client.closed;
      expect(client.unread()).toBe("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n");
      expect(endpoint.database.calls).toEqual([]);
    },
  );

  it("that closes without sending anything is disconnected without a response", async () => {
    client.socket.end();
    await client.closed;
    expect(client.unread()).toBe("");
  });

  it("that disconnects while its request is being processed does not affect others", async () => {
    const finish = held();
    for (const leave of [
      (one: RawClient) => one.socket.end(),
      (one: RawClient) => one.socket.resetAndDestroy(),
    ]) {
      const other = await RawClient.connect(endpoint.port);
      const before = endpoint.database.calls.length;
      other.write(Buffer.concat([REQUEST, REQUEST, REQUEST.subarray(0, 50)]));
      await called(before + 1);
      leave(other);
      await connections(1);
      other.socket.destroy();
    }
    finish();
    await turns(4);
    expect(endpoint.database.calls).toHaveLength(2);
    client.write(REQUEST);
    expect((await client.respond()).status).toBe(200);
  });

  it("that reads a long response slowly keeps its connection afterwards", async () => {
    endpoint.database.respond = ({ input }: Call) =>
      (input as { id: number }).id === 1 ? { text: "x".repeat(HUGE_BYTES) } : {};
    client.socket.pause();
    client.write(REQUEST);
    await called(1);
    await turns(4);
    clock.pass(LIMITS.httpSendTimeoutMs - 1_000);
    expect(endpoint.memory.responses.bytes).toBe(HUGE_BYTES + 11);
    client.socket.resume();
    expect((await client.respond()).body.length).toBe(HUGE_BYTES + 11);
    clock.pass(1_000);
    client.write(rawRequest('{"id":2}'));
    expect((await client.respond()).text).toBe("{}");
  });

  it("that does not read a response in time is disconnected, and the response is released", async () => {
    endpoint.database.respond = () => ({ text: "x".repeat(HUGE_BYTES) });
    client.socket.pause();
    client.write(REQUEST);
    await expect.poll(() => endpoint.memory.responses.bytes).toBe(HUGE_BYTES + 11);
    clock.pass(LIMITS.httpSendTimeoutMs);
    await connections(0);
    expect(endpoint.memory.responses.bytes).toBe(0);
  });

  it("that does not read its responses has no further requests executed, and little of its input buffered", async () => {
    endpoint.database.respond = () => ({ text: "x".repeat(HUGE_BYTES) });
    client.socket.pause();
    const request = rawRequest(`${" ".repeat(60_000)}{}`);
    let takenBytes = 0;
    const pump = (): void => {
      client.socket.write(request, (error) => {
        if (error) return; // Writes fail once the test ends.
        takenBytes += request.length;
        pump();
      });
    };
    pump();
    await called(1);
    // Well above what the OS socket buffers can absorb.
    const enoughBytes = 64 * 1024 * 1024;
    for (let before = -1; before !== takenBytes && takenBytes < enoughBytes; await turns(200))
      before = takenBytes;
    expect(takenBytes).toBeLessThan(enoughBytes);
    expect(endpoint.database.calls).toHaveLength(1);
    client.socket.resume();
    await client.respond();
    // Many more requests are waiting, so a poll may never see exactly two.
    await expect.poll(() => endpoint.database.calls.length).toBeGreaterThan(1);
  });
});

describe("stopping the server", () => {
  it("closes idle connections immediately", async () => {
    client.write(REQUEST);
    await client.respond();
    const fresh = await RawClient.connect(endpoint.port);
    await connections(2);
    const stopped = endpoint.stop();
    await Promise.all([client.closed, fresh.closed, stopped]);
    expect(client.unread() + fresh.unread()).toBe("");
  });

  it("sends a final response to a request that is in progress or still arriving", async () => {
    const finish = held();
    client.write(Buffer.concat([REQUEST, REQUEST]));
    await called(1);
    const slow = await RawClient.connect(endpoint.port);
    slow.write(REQUEST.subarray(0, REQUEST.length - 1));
    await expect.poll(() => endpoint.memory.requests.bytes).toBe(2 * 8 - 1);
    const stopped = endpoint.stop();
    // A second stop must not abort the requests that the first one is waiting for.
    await endpoint.stop();
    finish();
    slow.write(REQUEST.subarray(REQUEST.length - 1));
    for (const one of [client, slow]) {
      const response = await one.respond();
      expect(response.text).toBe('{"done":true}');
      expect(response.head).toMatch(/\r\nConnection: close$/);
      await one.closed;
      expect(one.unread()).toBe("");
    }
    await stopped;
    expect(endpoint.database.calls).toHaveLength(2);
  });

  it("lets a client read the rest of a response that was already sent", async () => {
    endpoint.database.respond = () => ({ text: "x".repeat(HUGE_BYTES) });
    client.socket.pause();
    client.write(REQUEST);
    await called(1);
    await turns(4);
    const stopped = endpoint.stop();
    client.socket.resume();
    expect((await client.respond()).body.length).toBe(HUGE_BYTES + 11);
    await Promise.all([client.closed, stopped]);
  });

  it("closes connections with an incomplete or endless request after the grace period", async () => {
    const strict = await new Endpoint({ clock, limits: { shutdownGraceMs: 50 } }).start();
    strict.database.respond = () => new Promise(() => undefined);
    const half = await RawClient.connect(strict.port);
    const endless = await RawClient.connect(strict.port);
    const unread = await RawClient.connect(strict.port);
    half.write(REQUEST.subarray(0, 50));
    endless.write(REQUEST);
    await expect.poll(() => strict.database.calls.length).toBe(1);
    strict.database.respond = () => ({ text: "x".repeat(HUGE_BYTES) });
    unread.socket.pause();
    unread.write(REQUEST);
    await expect.poll(() => strict.database.calls.length).toBe(2);
    await strict.stop();
    unread.socket.resume();
    await Promise.all([half.closed, endless.closed, unread.closed]);
    await expect.poll(() => strict.stat("covey_http_connections")).toBe(0);
    expect(endless.unread()).toBe("");
  });

  it("still sends 408 for an incomplete request that times out during shutdown", async () => {
    client.write(REQUEST.subarray(0, 50));
    await turns(4);
    const stopped = endpoint.stop();
    clock.pass(LIMITS.httpHeadersTimeoutMs);
    await Promise.all([client.closed, stopped]);
    expect(client.unread()).toBe(TIMED_OUT);
  });
});

describe("connections above the limit", () => {
  it("are closed at once, and accepted again after an open connection ends", async () => {
    const strict = await new Endpoint({ clock, limits: { httpConnectionsMax: 1 } }).start();
    const first = await RawClient.connect(strict.port);
    first.write(REQUEST);
    await first.respond();
    const second = await RawClient.connect(strict.port);
    await second.closed;
    const gone = once(first.socket, "close");
    first.socket.end();
    await gone;
    const third = await RawClient.connect(strict.port);
    third.write(REQUEST);
    expect((await third.respond()).status).toBe(200);
    await strict.stop();
    await third.closed;
  });
});
