/**
 * One tenant's clients, in a process of their own. They send requests that were signed in advance, so that they take as
 * little of the machine as possible, and they never retry.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import { signRequest } from "../../core/signature.js";
import { HttpConnection } from "../load/http-connection.js";
import { LOADS, type Load } from "./loads.js";
import type { Run, Sample, TenantOptions } from "./tenant.js";

/** The signature covers the host header, and a node accepts this name on any port. */
const HOST = "localhost";
const ID_PREFIX = randomUUID().slice(0, 24);
const ID_DIGITS = 12;
/** How long a connection without a fixed rate waits after an error, like an SDK before its first retry. */
const BACKOFF_MS = 50;
/** Connections that have been idle for longer are opened again, before a node closes them. */
const IDLE_MS_MAX = 20_000;
/** At a fixed rate, requests that are this late are skipped. */
const BACKLOG_MS_MAX = 100;

const options = JSON.parse(process.argv[2]!) as TenantOptions;
let connections: HttpConnection[] = [];
let usedMs = 0;
let sent = 0;
const GREETING = signed(0, "DescribeEndpoints", {});

process.once("disconnect", () => process.exit(0));
process.on("message", (run: Run) => void execute(run).then((samples) => process.send!(samples)));

async function execute(run: Run): Promise<Sample[]> {
  const { reconnects = false } = run;
  if (reconnects || connections.length !== run.connections || performance.now() - usedMs > IDLE_MS_MAX) {
    for (const connection of connections) connection.close();
    const all = Array.from({ length: run.connections });
    connections = await forEachBounded(all, reconnects ? all.length : 16, (_, i) => open(i));
  }
  const load: Load = LOADS[run.load];
  const ofUsers = Array.from({ length: run.users ?? 1 }, (_, user) =>
    Array.from({ length: load.count }, (_, i) => signed(user, ...load.request(i))),
  );
  const requestsOf = new Map(connections.map((connection, i) => [connection, ofUsers[i % ofUsers.length]!]));
  const samples: Sample[] = [];
  const startMs = performance.now();
  const send = async (connection: HttpConnection, dueMs: number): Promise<Sample> => {
    const { head, idAt, body } = requestsOf.get(connection)![++sent % load.count]!;
    const request = Buffer.concat([head, body]);
    request.write(String(sent).padStart(ID_DIGITS, "0"), idAt, "latin1");
    const { status, body: response } = await connection.exchange(request);
    const error = status === 200 ? undefined : (/#(\w+)/.exec(response.toString())?.[1] ?? String(status));
    const isServed = error === load.expectedError;
    const sample: Sample = {
      dueMs: dueMs - startMs,
      latencyMs: performance.now() - dueMs,
      served: isServed ? (load.servedPart?.(response) ?? 1) : 0,
      error: isServed ? undefined : error,
    };
    samples.push(sample);
    return sample;
  };
  const endMs = startMs + run.seconds * 1_000;
  if (run.rate !== undefined) await atRate(connections, run.rate, endMs, send);
  else await Promise.all(connections.map((connection) => backToBack(connection, endMs, send)));
  usedMs = performance.now();
  return samples;
}

/** Sends a first request, because nodes close connections that stay silent. */
async function open(i: number): Promise<HttpConnection> {
  const { addresses, ca } = options;
  const connection = await HttpConnection.open(addresses[i % addresses.length]!, ca);
  await connection.exchange(Buffer.concat([GREETING.head, GREETING.body]));
  return connection;
}

type Send = (connection: HttpConnection, dueMs: number) => Promise<Sample>;

async function backToBack(connection: HttpConnection, endMs: number, send: Send): Promise<void> {
  while (performance.now() < endMs) {
    const { error } = await send(connection, performance.now());
    if (error !== undefined) await sleep(BACKOFF_MS);
  }
}

/** A request that finds no free connection waits for one, which counts as latency, or is never sent. */
async function atRate(
  all: readonly HttpConnection[],
  rate: number,
  endMs: number,
  send: Send,
): Promise<void> {
  // The connection that has been free the longest goes first, so that all nodes get about the same load.
  const free = [...all];
  let dueMs = performance.now();
  while (performance.now() < endMs) {
    dueMs = Math.max(dueMs, performance.now() - BACKLOG_MS_MAX);
    for (; dueMs <= performance.now() && free.length > 0; dueMs += 1_000 / rate) {
      const connection = free.shift()!;
      void send(connection, dueMs).then(() => free.push(connection));
    }
    await sleep(Math.max(1, dueMs - performance.now()));
  }
  while (free.length < all.length) await sleep(10);
}

function signed(
  user: number,
  operation: string,
  input: object,
): { head: Buffer; idAt: number; body: Buffer } {
  const body = Buffer.from(JSON.stringify(input));
  const headers = {
    host: HOST,
    "content-type": "application/x-amz-json-1.0",
    "content-length": String(body.length),
    "x-amz-target": `DynamoDB_20120810.${operation}`,
    "amz-sdk-request": "attempt=1; max=1",
  };
  const signing = {
    credentials: options.credentials[user]!,
    service: "dynamodb",
    region: "us-east-1",
    nowMs: Date.now(),
  };
  const lines = Object.entries({
    ...signRequest({ method: "POST", path: "/", headers, body }, signing),
    "amz-sdk-invocation-id": ID_PREFIX + "0".repeat(ID_DIGITS),
  }).map(([name, value]) => `${name}: ${value}\r\n`);
  const head = Buffer.from(`POST / HTTP/1.1\r\n${lines.join("")}\r\n`);
  return { head, idAt: head.indexOf(ID_PREFIX) + ID_PREFIX.length, body };
}
