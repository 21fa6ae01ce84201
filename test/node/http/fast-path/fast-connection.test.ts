/** Tests which requests are served on the raw socket and which go to node:http. Clients must not see a difference. */
import { gzipSync } from "node:zlib";
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { CoveyError } from "../../../../core/errors.js";
import { runsFor } from "../../../harness/fuzz-runs.js";
import { Endpoint, type Call } from "../endpoint.js";
import { RawClient, rawRequest, turns } from "../raw-client.js";

let endpoint: Endpoint;
let clients: RawClient[] = [];

async function connected(): Promise<RawClient> {
  const client = await RawClient.connect(endpoint.port);
  clients.push(client);
  return client;
}

/** Responds with the request's `id` and a text that is `bytes` bytes long. */
const echo = ({ input }: Call): unknown => {
  const { id, bytes = 0 } = input as { id: number; bytes?: number };
  return { id, text: "é".repeat(bytes / 2) };
};

beforeEach(async () => {
  endpoint = await new Endpoint({ limits: { requestBytesMax: 256 * 1024 } }).start();
  endpoint.database.respond = echo;
});

afterEach(async () => {
  for (const client of clients) client.socket.destroy();
  clients = [];
  await endpoint.stop();
  await expect.poll(() => endpoint.stat("covey_http_connections")).toBe(0);
  expect(endpoint.memory.requests.bytes).toBe(0);
});

describe("a request that arrives in pieces", () => {
  const request = rawRequest('{"id":1}');

  it("is parsed wherever it is split in two", async () => {
    const client = await connected();
    for (let cut = 1; cut < request.length; cut++) {
      await client.writePieces(request, [cut]);
      expect((await client.respond()).text).toBe('{"id":1,"text":""}');
    }
    expect(await endpoint.handedOver()).toBe(0);
  });

  it("is still handled by the custom HTTP parser if there are at most eight pieces", async () => {
    const client = await connected();
    for (let step = 1; step * 7 < request.length; step += 3) {
      await client.writePieces(
        request,
        Array.from({ length: 7 }, (_, i) => (i + 1) * step),
      );
      expect((await client.respond()).status).toBe(200);
    }
    expect(await endpoint.handedOver()).toBe(0);
  });

  it("is handed over from the custom HTTP parser to node:http if there are more than eight pieces", async () => {
    for (const step of [1, 10, 20]) {
      const client = await connected();
      const ends = Array.from({ length: request.length }, (_, i) => (i + 1) * step);
      await client.writePieces(
        request,
        ends.filter((end) => end < request.length),
      );
      expect((await client.respond()).text).toBe('{"id":1,"text":""}');
    }
    expect(await endpoint.handedOver()).toBe(3);
  });

  it("counts against the memory limit until it is complete or its client disconnects", async () => {
    const client = await connected();
    const long = rawRequest(JSON.stringify({ id: 2, more: "x".repeat(10_000) }));
    client.write(long.subarray(0, long.length - 1));
    const held = () => endpoint.memory.requests.bytes;
    await expect.poll(held).toBeGreaterThan(9_000);
    client.write(long.subarray(long.length - 1));
    expect((await client.respond()).status).toBe(200);
    expect(held()).toBe(0);
    client.write(long.subarray(0, long.length - 1));
    await expect.poll(held).toBeGreaterThan(9_000);
    client.socket.resetAndDestroy();
    await expect.poll(held).toBe(0);
  });

  it("is throttled when there is no memory left for its body", async () => {
    const strict = await new Endpoint({ memoryBytesMax: 4_000 }).start();
    const client = await RawClient.connect(strict.port);
    const long = rawRequest(" ".repeat(2_000));
    await client.writePieces(long, [long.length - 1]);
    expect((await client.respond()).text).toMatch(/ThrottlingException.*too many requests/);
    expect(await strict.handedOver()).toBe(1);
    client.socket.destroy();
    await strict.stop();
  });
});

describe("a body over the limit", () => {
  it.each(["in one piece", "in two pieces"])(
    "gets 413 when sent %s, even with a limit as low as 1 KiB",
    async (how) => {
      const strict = await new Endpoint({ limits: { requestBytesMax: 1_024 } }).start();
      const client = await RawClient.connect(strict.port);
      const request = (bytes: number): Buffer => rawRequest(`{}${" ".repeat(bytes - 2)}`);
      const ends = how === "in two pieces" ? [1_000] : [];
      await client.writePieces(request(1_024), ends);
      expect((await client.respond()).status).toBe(200);
      await client.writePieces(request(1_025), ends);
      const response = await client.respond();
      expect(response.status).toBe(413);
      expect(response.head).toContain("Connection: close");
      await client.closed;
      expect(strict.database.calls).toHaveLength(1);
      await strict.stop();
    },
  );
});

describe("pipelined requests", () => {
  it("are processed one at a time, and their responses are sent in order", async () => {
    let open = 0;
    endpoint.database.respond = async (call) => {
      expect(++open).toBe(1);
      await turns(1);
      open--;
      return echo(call);
    };
    const client = await connected();
    const ids = Array.from({ length: 50 }, (_, id) => id);
    client.write(Buffer.concat(ids.map((id) => rawRequest(JSON.stringify({ id, bytes: id * 1_000 })))));
    for (const id of ids) expect(JSON.parse((await client.respond()).text).id).toBe(id);
    expect(await endpoint.handedOver()).toBe(0);
  });

  it("do not keep other connections from being served", async () => {
    const client = await connected();
    const other = await connected();
    client.write(Buffer.concat(Array.from({ length: 200 }, () => rawRequest('{"id":1}'))));
    other.write(rawRequest('{"id":2}'));
    await other.respond();
    expect(endpoint.database.calls.length).toBeLessThan(100);
    for (let i = 0; i < 200; i++) await client.respond();
  });

  it.each([
    ["GET /", Buffer.from("GET / HTTP/1.1\r\nHost: a\r\n\r\n"), /^healthy: a $/],
    ["a body in chunks", chunked('{"id":"chunked"}'), /"chunked"/],
    ["a long body", rawRequest(JSON.stringify({ id: "long", more: "x".repeat(100_000) })), /"long"/],
    ["a packed body", rawRequest(gzipSync('{"id":"packed"}'), { "content-encoding": "gzip" }), /"packed"/],
  ])(
    "get their responses in order when an unusual one (%s) moves the connection from the custom HTTP parser to node:http",
    async (_, odd, expected) => {
      const client = await connected();
      const one = (id: number): Buffer => rawRequest(JSON.stringify({ id, bytes: 20_000 }));
      client.write(Buffer.concat([one(1), one(2), odd, one(3), odd, one(4)]));
      expect(JSON.parse((await client.respond()).text).id).toBe(1);
      expect(JSON.parse((await client.respond()).text).id).toBe(2);
      expect((await client.respond()).text).toMatch(expected);
      expect(JSON.parse((await client.respond()).text).id).toBe(3);
      expect((await client.respond()).text).toMatch(expected);
      expect(JSON.parse((await client.respond()).text).id).toBe(4);
      expect(await endpoint.handedOver()).toBe(1);
    },
  );

  it("may use Expect: 100-continue", async () => {
    const client = await connected();
    const asking = rawRequest('{"id":"asked"}', { expect: "100-continue" });
    client.write(Buffer.concat([rawRequest('{"id":1}'), asking.subarray(0, asking.length - 14)]));
    expect((await client.respond()).text).toContain('"id":1');
    expect((await client.respond()).status).toBe(100);
    client.write(Buffer.concat([asking.subarray(asking.length - 14), rawRequest('{"id":2}')]));
    expect((await client.respond()).text).toContain('"asked"');
    expect((await client.respond()).text).toContain('"id":2');
  });

  it("lose no buffered bytes when the connection switches from the custom HTTP parser to node:http", async () => {
    let finish: () => void = () => undefined;
    endpoint.database.respond = (call) =>
      (call.input as { id: number }).id === 0
        ? new Promise((resolve) => (finish = () => resolve({ id: 0 })))
        : echo(call);
    const client = await connected();
    client.write(rawRequest('{"id":0}'));
    await expect.poll(() => endpoint.database.calls.length).toBe(1);
    // The server closes a connection that has more than 32 pending requests.
    const later = Array.from({ length: 30 }, (_, i) =>
      i === 0
        ? chunked('{"id":1}')
        : rawRequest(JSON.stringify({ id: i + 1, bytes: 2_000, more: "y".repeat(12_000) })),
    );
    for (const request of later) {
      client.write(request);
      await turns();
    }
    finish();
    for (let id = 0; id <= 30; id++) expect(JSON.parse((await client.respond()).text).id).toBe(id);
    expect(await endpoint.handedOver()).toBe(1);
  });
});

/** Builds a request with a chunked body, which no SDK sends. */
function chunked(body: string): Buffer {
  const [head] = rawRequest("")
    .toString("latin1")
    .split(/content-length: 0\r\n/);
  const half = Math.floor(body.length / 2);
  const chunks = [body.slice(0, half), body.slice(half), ""].map(
    (chunk) => `${Buffer.byteLength(chunk).toString(16)}\r\n${chunk}\r\n`,
  );
  return Buffer.from(`${head}transfer-encoding: chunked\r\n\r\n${chunks.join("")}`);
}

/** The names differ in case so that this client can send the header twice. */
const TWO_ACCEPT_ENCODINGS = { "accept-encoding": "identity", "Accept-Encoding": "gzip" };

describe("the custom HTTP server (the fast path)", () => {
  const refuse = (): never => {
    throw new CoveyError("ConditionalCheckFailedException", "nö", { details: { Item: { a: { S: "☃" } } } });
  };
  const fail = (): never => {
    throw new Error("a bug");
  };
  it.each<[string, Buffer, ((call: Call) => unknown)?]>([
    ["a response", rawRequest('{"id":1}')],
    ["one that is not ASCII", rawRequest('{"id":1,"bytes":4}')],
    ["one just below the length that is joined", rawRequest('{"id":1,"bytes":16360}')],
    ["one of 16 KiB", rawRequest('{"id":1,"bytes":16364}')],
    ["a long one", rawRequest('{"id":1,"bytes":300000}')],
    ["a packed one", rawRequest('{"id":1,"bytes":300000}', { "accept-encoding": "gzip" })],
    ["one packed by deflate", rawRequest('{"id":1,"bytes":300000}', { "accept-encoding": "deflate" })],
    ["one packed for the second of two headers", rawRequest('{"id":1,"bytes":9000}', TWO_ACCEPT_ENCODINGS)],
    ["no body", rawRequest("{}", {}, { operation: "TagResource" })],
    ["a short one that may be packed", rawRequest('{"id":1}', { "accept-encoding": "gzip" })],
    ["JSON 1.1", rawRequest('{"id":1}', { "content-type": "application/x-amz-json-1.1" })],
    ["an error of the database", rawRequest("{}"), refuse],
    ["a bug", rawRequest("{}"), fail],
    ["no input", rawRequest("")],
    ["no JSON", rawRequest("{")],
    ["no JSON of version 1.1", rawRequest("{", { "content-type": "application/x-amz-json-1.1" })],
    ["no JSON, by type", rawRequest("{}", { "content-type": "text/plain" })],
    ["an unknown operation", rawRequest("{}", {}, { operation: "Nothing" })],
    ["no signature", rawRequest("{}", { authorization: "" })],
    ["half a signature", rawRequest("{}", { authorization: "AWS4-HMAC-SHA256" })],
  ])(
    "sends the same bytes as node:http, apart from request id and date, in this case: %s",
    async (_, request, response) => {
      if (response) endpoint.database.respond = response;
      const viaFastPath = await connected();
      viaFastPath.write(request);
      const fast = await viaFastPath.respond();
      expect(await endpoint.handedOver()).toBe(0);
      const viaNode = await connected();
      viaNode.write(request.toString("latin1").replace("host: a\r\n", "host: a\r\nTE: trailers\r\n"));
      const slow = await viaNode.respond();
      expect(await endpoint.handedOver()).toBe(1);
      const anonymous = (head: string) =>
        head.replace(/(RequestId: )\w{52}/, "$1").replace(/(Date: )[\w,: ]+GMT/, "$1");
      expect(anonymous(fast.head)).toBe(anonymous(slow.head));
      expect(fast.head).toMatch(/RequestId: \w{52}\r\n/);
      expect(fast.head).toMatch(/\r\nDate: [\w,: ]+ GMT\r\n/);
      expect(fast.body.equals(slow.body)).toBe(true);
    },
  );
});

describe("random pipelined requests, split into packets at random", () => {
  const kind = fc.constantFrom<string>(
    "plain",
    "plain",
    "plain",
    "large",
    "chunked",
    "packed",
    "asking",
    "get",
    "te",
    "long",
  );
  const ordinary = fc.constantFrom<string>("plain", "large");
  const bounds = { minLength: 1, maxLength: 12 };
  const conversation = fc.record({
    kinds: fc.oneof(fc.array(ordinary, bounds), fc.array(kind, bounds)),
    responseBytes: fc.array(fc.constantFrom(0, 0, 100, 20_000, 100_000), { minLength: 12, maxLength: 12 }),
    cuts: fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { maxLength: 12 }),
    late: fc.boolean(),
  });

  const requestOf = (kind: string, id: number, bytes: number): Buffer => {
    const body = JSON.stringify({ id, bytes });
    switch (kind) {
      case "large":
        return rawRequest(JSON.stringify({ id, bytes, more: "z".repeat(40_000) }));
      case "long":
        return rawRequest(JSON.stringify({ id, bytes, more: "z".repeat(90_000) }));
      case "chunked":
        return chunked(body);
      case "packed":
        return rawRequest(gzipSync(body), { "content-encoding": "gzip" });
      case "asking":
        return rawRequest(body, { expect: "100-continue" });
      case "get":
        return Buffer.from("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
      case "te":
        return rawRequest(body, { te: "trailers" });
      default:
        return rawRequest(body);
    }
  };

  it("each get their own response, in order", async () => {
    const seen = { conversations: 0, fastOnly: 0 };
    await fc.assert(
      fc.asyncProperty(conversation, async ({ kinds, responseBytes, cuts, late }) => {
        endpoint.database.respond = late ? (call) => turns(1).then(() => echo(call)) : echo;
        const before = await endpoint.handedOver();
        const client = await RawClient.connect(endpoint.port);
        // Keep the responses to Expect requests short. If a client sends Expect without waiting, node:http can put the
        // 100 Continue in the middle of a long response.
        const bytesOf = (id: number) => (kinds[id] === "asking" ? 0 : responseBytes[id]!);
        const bytes = Buffer.concat(kinds.map((one, id) => requestOf(one, id, bytesOf(id))));
        const ends = cuts.map((cut) => Math.floor(cut * bytes.length)).sort((a, b) => a - b);
        const written = client.writePieces(bytes, ends);
        for (const [id, one] of kinds.entries()) {
          let response = await client.respond();
          if (response.status === 100) response = await client.respond();
          expect(response.status).toBe(200);
          if (one === "get") expect(response.text).toBe("healthy: a ");
          else expect(JSON.parse(response.text)).toEqual({ id, text: "é".repeat(bytesOf(id) / 2) });
        }
        await written;
        expect(client.unread()).toBe("");
        expect(client.isClosed).toBe(false);
        client.socket.destroy();
        seen.conversations++;
        if ((await endpoint.handedOver()) === before) seen.fastOnly++;
      }),
      runsFor(18_000, 150),
    );
    expect(seen.fastOnly).toBeGreaterThan(10);
    expect(seen.conversations - seen.fastOnly).toBeGreaterThan(10);
    endpoint.database.respond = echo;
    await expect.poll(() => endpoint.stat("covey_http_connections")).toBe(0);
  });
});
