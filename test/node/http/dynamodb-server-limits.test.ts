/**
 * Tests the DynamoDB endpoint's limits on sizes, times, connections and requests in flight, and clients that
 * disconnect.
 */
import { once } from "node:events";
import { connect } from "node:net";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Endpoint, LIMITS, WAYS, signedRequest } from "./endpoint.js";
import { expectError } from "./expect-error.js";
import { rawRequest } from "./raw-client.js";

describe.each(WAYS)("the DynamoDB endpoint (HTTP parser: %s)", (way) => {
  let endpoint: Endpoint;

  beforeEach(async () => {
    endpoint = await new Endpoint({ way }).start();
  });

  afterEach(() => endpoint.stop());

  describe("limits", () => {
    it.each(["with its length declared", "in chunks"])(
      "a body over the size limit, sent %s, gets 413",
      async (how) => {
        const body = Buffer.alloc(LIMITS.requestBytesMax + 1, " ");
        const headers = { ...signedRequest("PutItem") };
        if (how === "in chunks") headers["transfer-encoding"] = "chunked";
        const reply = await endpoint.send({ headers, body });
        expect(reply.status).toBe(413);
        expect(JSON.parse(reply.text).message).toBe(`Request size exceeded ${LIMITS.requestBytesMax} bytes`);
        expect(endpoint.database.calls).toEqual([]);
      },
    );

    it("a body exactly at the size limit is accepted", async () => {
      const body = `{}${" ".repeat(LIMITS.requestBytesMax - 2)}`;
      expect((await endpoint.call("PutItem", body)).status).toBe(200);
    });

    it("a declared length far over the limit is refused before the body comes", async () => {
      const socket = connect(endpoint.port, "127.0.0.1");
      socket.write("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 999999999\r\n\r\n");
      const [response] = (await once(socket, "data")) as [Buffer];
      expect(response.toString()).toMatch(/^HTTP\/1.1 413 /);
      expect(response.toString()).toMatch(/Connection: close/);
      await once(socket, "close");
    });

    it("an endless body is cut off", async () => {
      const socket = connect(endpoint.port, "127.0.0.1");
      socket.on("error", () => undefined); // The test expects a reset.
      socket.write("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n");
      const chunk = `4000\r\n${"x".repeat(0x4000)}\r\n`;
      const pump = () => {
        while (socket.writable && socket.write(chunk));
      };
      socket.on("drain", pump);
      const closed = new Promise((resolve) => socket.once("close", resolve));
      pump();
      await closed;
    });

    it("a client that sends its request too slowly is cut off", async () => {
      const strict = await new Endpoint({
        way,
        limits: { httpReceiveTimeoutMs: 50, httpHeadersTimeoutMs: 50 },
      }).start();
      const socket = connect(strict.port, "127.0.0.1");
      socket.write("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 10\r\n\r\n1");
      const [response] = (await once(socket, "data")) as [Buffer];
      expect(response.toString()).toMatch(/^HTTP\/1.1 408 /);
      await strict.stop();
    });

    it("connections beyond the limit are closed immediately and counted", async () => {
      const strict = await new Endpoint({ way, limits: { httpConnectionsMax: 1 } }).start();
      const first = connect(strict.port, "127.0.0.1");
      await once(first, "connect");
      const second = connect(strict.port, "127.0.0.1");
      await once(second, "close");
      expect(await strict.metrics.registry.metrics()).toMatch(/^covey_http_connections_refused_total 1$/m);
      first.destroy();
      await strict.stop();
    });

    it("requests beyond the in-flight limit are throttled immediately", async () => {
      const strict = await new Endpoint({ way, limits: { requestsInFlightMax: 1 } }).start();
      let finish: () => void = () => undefined;
      const held = new Promise<void>((resolve) => {
        strict.database.respond = () => {
          resolve();
          return new Promise<object>((done) => (finish = () => done({})));
        };
      });
      const first = strict.call("GetItem", {});
      await held;
      expectError(
        await strict.call("GetItem", {}),
        400,
        "com.amazon.coral.availability#ThrottlingException",
        /too many requests/,
      );
      finish();
      expect((await first).status).toBe(200);
      await strict.stop();
    });

    it("bodies that do not fit the memory set aside for them are throttled", async () => {
      const strict = await new Endpoint({ way, memoryBytesMax: 400 }).start();
      const reply = await strict.call("GetItem", { text: "x".repeat(200) });
      expectError(reply, 400, "com.amazon.coral.availability#ThrottlingException", /too many requests/);
      expect((await strict.call("GetItem", {})).status).toBe(200);
      expect(strict.memory.requests).toMatchObject({ bytes: 0, refused: 1 });
      await strict.stop();
    });

    it("compressed bodies are decompressed only if there is memory for the result", async () => {
      // Unpacked requests may use one eighth of this, or 60 KB.
      const strict = await new Endpoint({ way, memoryBytesMax: 480_000 }).start();
      const send = (body: Buffer): ReturnType<Endpoint["send"]> =>
        strict.send({ headers: { ...signedRequest("GetItem"), "content-encoding": "gzip" }, body });
      const packed = (bytes: number): Buffer => gzipSync(`{}${" ".repeat(bytes - 2)}`);
      const throttled = "com.amazon.coral.availability#ThrottlingException";
      expectError(await send(packed(61_000)), 400, throttled, /limit: memory for unpacked requests/);
      expect(strict.database.calls).toEqual([]);
      expect((await send(packed(50_000))).status).toBe(200);
      expect(strict.memory.unpacked).toMatchObject({ bytes: 0, refused: 1 });
      await strict.stop();
    });

    it("a body made of several concatenated gzip streams is decompressed in full", async () => {
      const headers = { ...signedRequest("GetItem"), "content-encoding": "gzip" };
      const body = Buffer.concat([gzipSync(`{"text":"${"x".repeat(1_000)}`), gzipSync('"}')]);
      expect((await endpoint.send({ headers, body })).status).toBe(200);
      expect(endpoint.database.calls[0]!.input).toEqual({ text: "x".repeat(1_000) });
      expect(endpoint.memory.unpacked.bytes).toBe(0);
    });

    it("a client that does not read a response in time is disconnected, and the response is released", async () => {
      const strict = await new Endpoint({ way, limits: { httpSendTimeoutMs: 100 } }).start();
      strict.database.respond = () => ({ text: "x".repeat(16 * 1024 * 1024) });
      const socket = connect(strict.port, "127.0.0.1");
      socket.pause();
      const connection = way === "fast path" ? "keep-alive" : "close";
      socket.write(rawRequest("{}", { connection }));
      await expect.poll(() => strict.memory.responses.bytes).toBeGreaterThan(0);
      await expect.poll(() => strict.memory.responses.bytes).toBe(0);
      await expect.poll(() => strict.stat("covey_http_connections")).toBe(0);
      socket.destroy();
      await strict.stop();
    });

    it("a read is throttled when there is no memory for its response, but a write's response is always sent", async () => {
      const strict = await new Endpoint({ way, memoryBytesMax: 160_000 }).start();
      strict.database.respond = () => ({ text: "x".repeat(30_000) });
      const throttled = "com.amazon.coral.availability#ThrottlingException";
      expectError(await strict.call("GetItem", {}), 400, throttled, /limit: memory for responses/);
      expect((await strict.call("PutItem", {})).status).toBe(200);
      await expect.poll(() => strict.memory.responses.bytes).toBe(0);
      await strict.stop();
    });

    it("a client that disconnects in the middle of its request leaks nothing", async () => {
      const socket = connect(endpoint.port, "127.0.0.1");
      socket.write(
        "POST / HTTP/1.1\r\nHost: a\r\nX-Amz-Target: DynamoDB_20120810.GetItem\r\nContent-Length: 100\r\n\r\n{",
        () => socket.resetAndDestroy(),
      );
      await expect
        .poll(() => endpoint.metrics.registry.metrics())
        .toContain('operation="GetItem",code="RequestAborted"} 1');
      expect(endpoint.memory.requests.bytes).toBe(0);
      expect(endpoint.database.calls).toEqual([]);
    });

    it("a client that disconnects before its response does not affect others", async () => {
      let finish: () => void = () => undefined;
      const asked = new Promise<void>((resolve) => {
        endpoint.database.respond = () => {
          resolve();
          return new Promise<object>((done) => (finish = () => done({})));
        };
      });
      const socket = connect(endpoint.port, "127.0.0.1");
      const head = Object.entries(signedRequest("GetItem")).map(([name, value]) => `${name}: ${value}\r\n`);
      socket.write(`POST / HTTP/1.1\r\nHost: a\r\n${head.join("")}Content-Length: 2\r\n\r\n{}`);
      await asked;
      socket.destroy();
      await expect.poll(() => endpoint.metrics.registry.metrics()).toMatch(/^covey_http_connections 0$/m);
      finish();
      endpoint.database.respond = () => ({});
      expect((await endpoint.call("GetItem", {})).status).toBe(200);
    });
  });
});
