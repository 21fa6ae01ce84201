/**
 * Fuzzes the DynamoDB endpoint, which must always respond and never with an internal error. Uses the real handler and
 * operations on an in-memory store. Inputs are mutated valid requests (members dropped, renamed, or replaced by other
 * types and extreme values), malformed bodies, and headers that no SDK sends. `npm run test:long properties` runs more cases.
 */
import { connect } from "node:net";
import { gzipSync } from "node:zlib";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runsFor } from "../../harness/fuzz-runs.js";
import { SingleNode } from "../../support/single-node.js";
import { tableRequest } from "../../support/tables.js";
import { Endpoint, LIMITS, SIGNED, WAYS, type Reply } from "./endpoint.js";
import { body, broken } from "./fuzz-bodies.js";
import { TableName } from "./fuzz-samples.js";

/** Number of runs under `npm test`. It is a fixed count, so that slow machines get the same coverage. */
const RUNS = 150;
/** Number of concurrent requests. */
const ABREAST = 8;
const RESPONSE_TIMEOUT_MS = 60_000;

const request = fc.record({
  way: fc.constantFrom(...WAYS),
  body: fc.oneof({ weight: 8, arbitrary: body }, { weight: 1, arbitrary: broken }),
  bytes: rarely(fc.uint8Array({ maxLength: 200 }), 20),
  gzip: often("no", "yes", "cut", "claimed"),
  method: often("POST", "GET", "PUT", "OPTIONS"),
  path: often("/", "/x?X-Amz-Algorithm=a", "/?a=%zz", "//", "/localnodes"),
  target: rarely(
    fc.constantFrom(
      "DynamoDB_20120810.",
      "DynamoDB_20120810.getitem",
      "__proto__",
      "DynamoDBStreams_20120810.Scan",
    ),
    12,
  ),
  contentType: rarely(
    fc.constantFrom("application/json", "text/xml", "application/x-amz-json-1.1;charset=x"),
    8,
  ),
  headers: fc.dictionary(
    fc.constantFrom(
      "authorization",
      "origin",
      "accept-encoding",
      "amz-sdk-invocation-id",
      "x-amz-date",
      "expect",
    ),
    fc.constantFrom(
      "",
      "gzip",
      "*;q=0",
      "AWS4-HMAC-SHA256",
      "AWS4- Credential=,Signature=",
      "x".repeat(300),
      "100-continue",
    ),
    { maxKeys: 2 },
  ),
});
type Request = typeof request extends fc.Arbitrary<infer T> ? T : never;

describe("fuzzing the DynamoDB endpoint", () => {
  const node = new SingleNode();
  const endpoint = new Endpoint({ database: node.database, limits: { requestBytesMax: 256 * 1024 } });

  beforeAll(async () => {
    await endpoint.start();
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" };
    const more = { localIndexes: ["byV v:N a"], request: { StreamSpecification } };
    await node.run("CreateTable", tableRequest(TableName, "pk:S sk:N", more));
  });
  afterAll(() => endpoint.stop());

  const isAlive = async (): Promise<void> =>
    expect((await endpoint.send({ method: "GET" })).status).toBe(200);

  it("responds to every request, and never with an internal error", async () => {
    const responded = { ok: 0, refused: 0 };
    let sent = 0;
    await fc.assert(
      fc.asyncProperty(fc.array(request, { minLength: ABREAST, maxLength: ABREAST }), async (requests) => {
        sent += requests.length;
        const replies = await Promise.all(requests.map((one) => send(endpoint, one)));
        for (const [i, reply] of replies.entries()) {
          // DynamoDB also returns status 500 for a body that it cannot decompress.
          const isBroken = /is not valid gzip/.test(reply.text) && requests[i]!.gzip !== "no";
          expect([200, 400, 404, 413, 417, ...(isBroken ? [500] : [])], reply.text).toContain(reply.status);
          responded[reply.status === 200 ? "ok" : "refused"]++;
        }
        expect(endpoint.logLines).toEqual([]);
      }),
      runsFor(60_000, RUNS),
    );
    await isAlive();
    expect(responded.ok).toBeGreaterThan(20);
    expect(responded.refused).toBeGreaterThan(20);
    const handedOver = await endpoint.handedOver();
    expect(handedOver).toBeGreaterThan(sent / 4);
    expect(sent - handedOver).toBeGreaterThan(sent / 10);
  });

  it("survives arbitrary bytes on a connection", async () => {
    const head = "POST / HTTP/1.1\r\nHost: a\r\nX-Amz-Target: DynamoDB_20120810.Scan\r\n";
    const line = fc.oneof(
      fc.string({ unit: "binary", maxLength: 60 }),
      fc.constantFrom("Content-Length: 5", "Content-Length: -1", "Content-Length: 99999999999999999999"),
      fc.constantFrom("Transfer-Encoding: chunked", "Transfer-Encoding: gzip", "Content-Encoding: gzip"),
      fc.constantFrom(
        "Expect: 100-continue",
        "Connection: upgrade\r\nUpgrade: h2c",
        "X: " + "y".repeat(20_000),
      ),
    );
    const end = fc.constantFrom(
      "\r\n\r\n{}",
      "\r\n\r\n5\r\n{}   \r\n0\r\n\r\n",
      "\r\n\r\nzz\r\n",
      "",
      "\r\n",
    );
    const raw = fc.oneof(
      fc
        .tuple(fc.array(line, { maxLength: 3 }), end)
        .map(([lines, tail]) => head + lines.join("\r\n") + tail),
      fc.string({ unit: "binary", maxLength: 200 }),
    );
    await fc.assert(
      fc.asyncProperty(fc.array(raw, { maxLength: ABREAST }), async (texts) => {
        const responses = await Promise.all(texts.map((text) => exchange(endpoint.port, text)));
        for (const response of responses)
          expect(response).not.toMatch(/^HTTP\/1.1 5(?![^]*is not valid gzip)/);
        expect(endpoint.logLines).toEqual([]);
      }),
      runsFor(30_000, RUNS),
    );
    await isAlive();
  });

  it("refuses oversized requests, compressed or not", async () => {
    const large = Buffer.alloc(LIMITS.requestBytesMax * 8, " ");
    expect((await endpoint.call("Scan", large.toString("latin1"))).status).toBe(413);
    const packed = await endpoint.send({
      headers: { ...SIGNED, ...headOf("Scan"), "content-encoding": "gzip" },
      body: gzipSync(large),
    });
    expect(packed.status).toBe(413);
    await isAlive();
  });
});

async function send(endpoint: Endpoint, one: Request): Promise<Reply> {
  const plain = one.bytes === null ? Buffer.from(one.body.text) : Buffer.from(one.bytes);
  const isPacked = one.gzip === "yes" || one.gzip === "cut";
  const packed = isPacked ? gzipSync(plain) : plain;
  const headers = {
    ...SIGNED,
    ...headOf(one.body.operation),
    ...(one.target !== null && { "x-amz-target": one.target }),
    ...(one.contentType !== null && { "content-type": one.contentType }),
    ...(one.gzip !== "no" && { "content-encoding": "gzip" }),
    ...one.headers,
  };
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error("no response")), RESPONSE_TIMEOUT_MS);
  });
  const bytes = one.gzip === "cut" ? packed.subarray(0, packed.length - 5) : packed;
  const { method, path, way } = one;
  try {
    return await Promise.race([endpoint.send({ method, path, headers, body: bytes, way }), late]);
  } finally {
    clearTimeout(timer);
  }
}

/** Generates a value from `arbitrary` with a probability of 1 in `times`, and null otherwise. */
function rarely<T>(arbitrary: fc.Arbitrary<T>, times: number): fc.Arbitrary<T | null> {
  return fc.oneof({ weight: times - 1, arbitrary: fc.constant(null) }, { weight: 1, arbitrary });
}

/** Picks `first` three times as often as all the others combined. */
function often<const T extends string>(first: T, ...others: readonly T[]): fc.Arbitrary<T> {
  return fc.oneof(
    { weight: 3, arbitrary: fc.constant(first) },
    { weight: 1, arbitrary: fc.constantFrom(...others) },
  );
}

function headOf(operation: string): Record<string, string> {
  const service = /Stream|Shard|Records/.test(operation) ? "DynamoDBStreams" : "DynamoDB";
  return { "content-type": "application/x-amz-json-1.0", "x-amz-target": `${service}_20120810.${operation}` };
}

/** Sends raw text, half-closes the connection, and resolves to the response. */
function exchange(port: number, text: string): Promise<string> {
  return new Promise((resolve) => {
    let response = "";
    const socket = connect(port, "127.0.0.1", () => socket.end(Buffer.from(text, "latin1")));
    socket.on("data", (chunk) => (response += chunk.toString("latin1")));
    // A reset counts as a valid response.
    socket.on("error", () => undefined);
    socket.on("close", () => resolve(response));
  });
}
