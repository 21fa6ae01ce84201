/**
 * Measures the DynamoDB endpoint's CPU per request, with 600-byte requests and responses and a stub database that
 * responds immediately. The server runs in its own process so that only its CPU time is counted. The client uses raw
 * HTTP/1.1 on keep-alive connections, because an SDK uses twenty times as much CPU as the endpoint.
 *
 *     node dist/bench/parts/http.js [--connections 64] [--seconds 5]
 */
import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { SystemClock } from "../../core/system.js";
import { Scheduler } from "../../core/scheduler.js";
import { Admission } from "../../node/admission/admission.js";
import { createDynamoDbServer } from "../../node/http/dynamodb-server.js";
import { createLogger } from "../../node/logging.js";
import { MemoryAccount } from "../../node/memory/memory-account.js";
import { createMetrics } from "../../node/metrics/metrics.js";
import { PageGuard } from "../../node/page-guard.js";

const BODY_BYTES = 600;

/** Messages from the server process. It sends its port at startup and its CPU time on request. */
type Report = { readonly port: number } | { readonly cpuMicroseconds: number };

if (process.argv[2] === "--server") await serve();
else await measure();

async function serve(): Promise<void> {
  const response = Buffer.from(JSON.stringify({ Item: { text: { S: "x".repeat(BODY_BYTES - 25) } } }));
  const clock = new SystemClock();
  const server = createDynamoDbServer({
    database: { operations: new Set(["GetItem"]), execute: () => Promise.resolve(response) },
    clock,
    admission: new Admission({ clock, costMax: 256 }),
    scheduler: new Scheduler(clock),
    arrivedMs: () => clock.monotonicMs(),
    logger: createLogger({ level: "warn", node: "bench" }),
    metrics: createMetrics({ processMetrics: false }),
    memory: new MemoryAccount(512 * 1024 * 1024),
    authentication: "any",
    pageGuard: new PageGuard({ hosts: [], origins: [] }),
    liveNodes: () => [],
    limits: {
      requestBytesMax: 16 * 1024 * 1024,
      requestsInFlightMax: 4_096,
      requestTimeoutMs: 10_000,
      httpConnectionsMax: 10_000,
      httpHeadersTimeoutMs: 10_000,
      httpSendTimeoutMs: 30_000,
      httpReceiveTimeoutMs: 30_000,
      httpKeepAliveTimeoutMs: 60_000,
      httpGzipBytesMin: 4_096,
      shutdownGraceMs: 1_000,
    },
  });
  const { port } = await server.start("127.0.0.1", 0);
  process.on("message", () => {
    const { user, system } = process.cpuUsage();
    process.send!({ cpuMicroseconds: user + system } satisfies Report);
  });
  process.once("disconnect", () => void server.stop());
  process.send!({ port } satisfies Report);
}

async function measure(): Promise<void> {
  const { values } = parseArgs({
    options: { connections: { type: "string", default: "64" }, seconds: { type: "string", default: "5" } },
  });
  const connections = Number(values.connections);
  const seconds = Number(values.seconds);
  const server = fork(fileURLToPath(import.meta.url), ["--server"]);
  const { port } = (await nextReport(server)) as { port: number };

  await load(port, connections, 1); // Warm up the JIT.
  const before = await cpuMicroseconds(server);
  const requests = await load(port, connections, seconds);
  const after = await cpuMicroseconds(server);
  server.disconnect();

  console.log(
    JSON.stringify({
      connections,
      requestsPerSecond: Math.round(requests / seconds),
      serverCpuMicrosecondsPerRequest: Number(((after - before) / requests).toFixed(1)),
    }),
  );
}

async function nextReport(server: ChildProcess): Promise<Report> {
  const [report] = (await once(server, "message")) as [Report];
  return report;
}

async function cpuMicroseconds(server: ChildProcess): Promise<number> {
  const report = nextReport(server);
  server.send("cpu");
  return ((await report) as { cpuMicroseconds: number }).cpuMicroseconds;
}

/** Keeps one request in flight per connection. Resolves to the total number of responses. */
async function load(port: number, connections: number, seconds: number): Promise<number> {
  const endMs = performance.now() + seconds * 1000;
  const counts = await Promise.all(Array.from({ length: connections }, () => client(port, endMs)));
  return counts.reduce((sum, count) => sum + count, 0);
}

function client(port: number, endMs: number): Promise<number> {
  const body = JSON.stringify({ TableName: "bench", Key: { id: { S: "k".repeat(BODY_BYTES - 43) } } });
  // The headers of a stock AWS SDK for JavaScript.
  const request = Buffer.from(
    [
      "POST / HTTP/1.1",
      "content-type: application/x-amz-json-1.0",
      "x-amz-target: DynamoDB_20120810.GetItem",
      `content-length: ${body.length}`,
      `Host: 127.0.0.1:${port}`,
      "x-amz-user-agent: aws-sdk-js/3.1164.0",
      "user-agent: aws-sdk-js/3.1164.0 ua/2.1 os/linux lang/js md/nodejs#20.20.2 api/dynamodb#3.1164.0",
      "amz-sdk-invocation-id: 3c2dba1c-8f9c-4f7e-a6d7-0e3a27f4f1d5",
      "amz-sdk-request: attempt=1; max=3",
      "x-amz-date: 20261120T120000Z",
      `x-amz-content-sha256: ${"a".repeat(64)}`,
      `authorization: AWS4-HMAC-SHA256 Credential=AKIAEXAMPLE/20261120/us-east-1/dynamodb/aws4_request, SignedHeaders=amz-sdk-invocation-id;amz-sdk-request;content-length;content-type;host;x-amz-content-sha256;x-amz-date;x-amz-target;x-amz-user-agent, Signature=${"b".repeat(64)}`,
      "Connection: keep-alive",
      "",
      body,
    ].join("\r\n"),
  );
  return new Promise((resolve, reject) => {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    let responses = 0;
    let expected = 0;
    let received = 0;
    socket.on("connect", () => socket.write(request));
    socket.on("data", (chunk) => {
      received += chunk.length;
      // All responses have the same length as the first, which arrives in a single chunk.
      if (responses === 0 && expected === 0) expected = chunk.length;
      if (received < expected) return;
      received = 0;
      responses++;
      if (performance.now() < endMs) socket.write(request);
      else socket.end();
    });
    socket.on("close", () => resolve(responses));
    socket.on("error", reject);
  });
}
