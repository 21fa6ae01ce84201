/** One principal cannot take all the memory for requests or responses (W10). */
import { expect, it, onTestFinished, vi } from "vitest";
import { covey } from "../../../../proto/generated/covey.js";
import { databaseService, pipelineMethod } from "../../../../proto/services.js";
import { Endpoint } from "../../http/endpoint.js";
import { RawClient } from "../../http/raw-client.js";
import { framed, getItem, GrpcPort, statusOf } from "./signed-clients.js";
import { TestGate } from "./test-gate.js";

const world = new TestGate();
const hog = world.user("hog", "*");
const LONG_WAIT = { timeout: 10_000, interval: 5 };
const { path, requestSerialize } = databaseService.GetItem;

it.each([30_000, 100_000])(
  "one principal's stalled uploads of %i bytes on many connections leave memory for other principals",
  async (bytes) => {
    const limits = {
      requestBytesMax: bytes,
      httpReceiveTimeoutMs: 60_000,
      httpConnectionsMax: 100,
      shutdownGraceMs: 10,
    };
    const options = { gate: world.gate, memoryBytesMax: 4 * 16 * bytes, limits };
    const endpoint = await new Endpoint({ authentication: "verify", ...options }).start();
    onTestFinished(() => endpoint.stop());
    const ask = async (client: RawClient, request: Buffer): Promise<number> => {
      client.write(request);
      return (await client.respond()).status;
    };
    const body = "{}".padEnd(bytes);
    const alice = await RawClient.connect(endpoint.port);
    for (let i = 0; i < 26; i++) {
      const client = await RawClient.connect(endpoint.port);
      if (i < 18) await ask(client, getItem(world, hog));
      client.write(getItem(world, hog, body).subarray(0, -1));
      for (let turn = 0; turn < 3; turn++) await ask(alice, getItem(world, world.alice));
    }
    expect(await ask(alice, getItem(world, world.alice, body))).toBe(200);
    await endpoint.stop();
    const { requests } = endpoint.memory;
    await expect
      .poll(() => [requests.bytes, requests.of("arn:aws:iam::000000000000:user/hog").bytes], LONG_WAIT)
      .toEqual([0, 0]);
  },
);

it("even a small response counts against the memory limit until it is sent", async () => {
  const options = { gate: world.gate, limits: { shutdownGraceMs: 10 } };
  const endpoint = await new Endpoint({ authentication: "verify", ...options }).start();
  onTestFinished(() => endpoint.stop());
  let finishFirst = (): void => undefined;
  const first = new Promise((resolve) => (finishFirst = () => resolve({})));
  endpoint.database.respond = () => (endpoint.database.calls.length === 1 ? first : {});
  const client = await RawClient.connect(endpoint.port);
  // After a GET, `node:http` has the connection. It runs both requests, and holds the second response behind the first.
  client.write("GET / HTTP/1.1\r\nhost: a\r\n\r\n");
  await client.respond();
  client.write(Buffer.concat([getItem(world, hog), getItem(world, hog)]));
  const { responses } = endpoint.memory;
  await expect.poll(() => responses.bytes, LONG_WAIT).toBe("{}".length);
  finishFirst();
  await expect.poll(() => responses.bytes, LONG_WAIT).toBe(0);
});

async function startGrpc(): Promise<GrpcPort> {
  const port = await GrpcPort.start(world, { memoryBytesMax: 8 * 100_000 });
  onTestFinished(() => port.fixture.stop());
  return port;
}

it("one principal's partly sent gRPC messages cannot use up the memory that other principals need", async () => {
  const port = await startGrpc();
  const message = framed(requestSerialize({ tableName: "x".repeat(10_000) }));
  const session = port.connect();
  for (let i = 0; i < 12; i++) port.open(session, path, hog).write(message.subarray(0, -1));
  await expect.poll(() => port.fixture.memory.messages.refused, LONG_WAIT).toBeGreaterThan(2);
  expect(await statusOf(port.open(port.connect(), path, world.alice).end(message))).toBe("0");
});

it.each([
  [path, framed()],
  [
    pipelineMethod.path,
    framed(pipelineMethod.requestSerialize({ calls: [{ operation: "GetItem", body: Buffer.from("{}") }] })),
  ],
  [databaseService.FollowStream.path, framed()],
])(
  "one principal's unread responses to %s cannot use up the memory that other principals need",
  async (hogsPath, message) => {
    const port = await startGrpc();
    const { database, memory } = port.fixture;
    const Item = { a: { S: "x".repeat(17_000) } };
    const stream = {
      StreamDescription: { Shards: [{ ShardId: "s" }] },
      Records: [Item],
      NextShardIterator: "i",
    };
    database.respond = ({ operation }) => (operation === "GetItem" ? { Item } : stream);
    const session = port.connect({ initialWindowSize: 0 });
    for (let i = 0; i < 8; i++) {
      const call = port.open(session, hogsPath, hog);
      if (hogsPath === pipelineMethod.path) call.write(message);
      else call.end(message);
    }
    await expect.poll(() => memory.responses.refused, LONG_WAIT).toBeGreaterThan(0);
    expect(await statusOf(port.open(port.connect(), path, world.alice).end(framed()))).toBe("0");
    session.destroy();
    await expect.poll(() => memory.responses.bytes, LONG_WAIT).toBe(0);
  },
);

it("a gRPC stream stops decoding new requests while its client does not read the responses", async () => {
  const port = await GrpcPort.start(world);
  onTestFinished(() => port.fixture.stop());
  const decode = vi.spyOn(covey.v1.PipelineRequest, "decode");
  onTestFinished(() => decode.mockRestore());
  const calls = [{ operation: "PutItem", body: Buffer.from("{}") }];
  const stream = port.open(port.connect({ initialWindowSize: 0 }), pipelineMethod.path, hog);
  const other = port.connect();
  for (let i = 0; i < 50; i++) {
    stream.write(framed(pipelineMethod.requestSerialize({ calls })));
    // Let the node handle this frame before the next one arrives.
    for (let turn = 0; turn < 2; turn++) await statusOf(port.open(other, path, world.alice).end(framed()));
  }
  const started = port.fixture.database.executions.filter(({ operation }) => operation === "PutItem");
  expect(started.length).toBeLessThan(50);
  expect(decode).toHaveBeenCalledTimes(started.length);
});
