/** Tests clients that never finish their messages or never read their responses. */
import { connect, type ClientHttp2Stream, type IncomingHttpHeaders } from "node:http2";
import { afterEach, describe, expect, it } from "vitest";
import { MessageFraming } from "../../../node/grpc/message-framing.js";
import { OPERATION_ID_METADATA } from "../../../proto/services.js";
import { SteppedClock } from "../http/stepped-clock.js";
import { startFixture, type Fixture } from "./grpc-fixture.js";

const PUT_ITEM = "/covey.v1.Database/PutItem";
const PIPELINE = "/covey.v1.Database/Pipeline";
const UNKNOWN = "2";
const RESOURCE_EXHAUSTED = "8";
const UNIMPLEMENTED = "12";

let fixture: Fixture;
const cleanups: (() => void)[] = [];

afterEach(async () => {
  for (const end of cleanups.splice(0)) end();
  await fixture.stop();
  // On Node.js 24, streams can close after their server has.
  await expect.poll(() => fixture.memory.messages.bytes).toBe(0);
  await expect.poll(() => fixture.memory.responses.bytes).toBe(0);
});

/** Opens a stream. `ended` resolves to its final status or to how it was reset. */
function open(
  path: string,
  metadata: Record<string, string> = {},
): { readonly stream: ClientHttp2Stream; readonly ended: Promise<string> } {
  const session = connect(`http://${fixture.address}`);
  session.on("error", () => undefined);
  cleanups.push(() => session.destroy());
  const stream = session.request({
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
    ...metadata,
  });
  stream.on("error", () => undefined);
  const ended = new Promise<string>((resolve) => {
    stream.once("response", (headers: IncomingHttpHeaders) => {
      if (headers["grpc-status"] !== undefined) resolve(String(headers["grpc-status"]));
    });
    stream.once("close", () => resolve(`reset ${stream.rstCode}`));
  });
  return { stream, ended };
}

/** Opens the `nth` pipeline and sends only the first byte of a message. */
async function leaveOpen(nth: number): Promise<ClientHttp2Stream> {
  const { stream } = open(PIPELINE);
  stream.write(Buffer.alloc(1));
  await expect.poll(() => fixture.memory.messages.bytes).toBe(nth);
  return stream;
}

/** Returns the start of a gRPC message whose prefix declares `lengthBytes`, followed by only `sentBytes` bytes. */
function begun(lengthBytes: number, sentBytes: number): Buffer {
  const bytes = Buffer.alloc(5 + sentBytes);
  bytes.writeUInt32BE(lengthBytes, 1);
  return bytes;
}

describe.each([PUT_ITEM, PIPELINE])("a partly received gRPC message for %s", (path) => {
  it("counts against the memory limit until its client disconnects", async () => {
    fixture = await startFixture();
    const { stream } = open(path);
    stream.write(begun(1_000_000, 300_000));
    await expect.poll(() => fixture.memory.messages.bytes).toBe(300_005);
    stream.destroy();
    await expect.poll(() => fixture.memory.messages.bytes).toBe(0);
  });

  it("is refused when it no longer fits in memory", async () => {
    fixture = await startFixture({ memoryBytesMax: 8 * 100_000 });
    const { stream, ended } = open(path);
    stream.write(begun(1_000_000, 300_000));
    expect(await ended).toBe(RESOURCE_EXHAUSTED);
    expect(fixture.memory.messages.refused).toBeGreaterThan(0);
  });

  it("is refused if the rest does not arrive in time", async () => {
    fixture = await startFixture({ intake: { receiveTimeoutMs: 50 } });
    const { stream, ended } = open(path);
    stream.write(begun(1_000, 10));
    expect(await ended).toBe(RESOURCE_EXHAUSTED);
  });
});

it("a write whose upload times out gets gRPC status UNKNOWN if an earlier attempt at it may have been applied (R11)", async () => {
  fixture = await startFixture({ intake: { receiveTimeoutMs: 50 } });
  const named = { [OPERATION_ID_METADATA]: "op" };
  expect(await open(PUT_ITEM, named).ended).toBe(UNKNOWN);
  expect(await open("/covey.v1.Database/GetItem", named).ended).toBe(RESOURCE_EXHAUSTED);
});

it("a unary call that sends nothing is refused after a timeout, but an idle streaming call stays open", async () => {
  fixture = await startFixture({ intake: { receiveTimeoutMs: 50 } });
  const quiet = open(PIPELINE);
  expect(await open(PUT_ITEM).ended).toBe(RESOURCE_EXHAUSTED);
  expect(quiet.stream.closed).toBe(false);
});

it("a streaming call stays open if each message arrives within the timeout, however its bytes are split", async () => {
  const clock = new SteppedClock();
  const receiveTimeoutMs = 60_000;
  fixture = await startFixture({ intake: { clock, receiveTimeoutMs } });
  const { stream, ended } = open(PIPELINE);
  const message = begun(0, 0);
  stream.write(message.subarray(0, 1));
  for (let sent = 1; sent <= 4; sent++) {
    await expect.poll(() => fixture.memory.messages.bytes).toBe(sent);
    clock.pass(receiveTimeoutMs * 0.6);
    stream.write(Buffer.concat([message.subarray(sent), message.subarray(0, sent + 1)]));
  }
  await expect.poll(() => fixture.memory.messages.bytes).toBe(0);
  expect(stream.closed).toBe(false);
  stream.write(message.subarray(0, 1));
  await expect.poll(() => fixture.memory.messages.bytes).toBe(1);
  clock.pass(receiveTimeoutMs);
  expect(await ended).toBe(RESOURCE_EXHAUSTED);
});

it("drops a response that the client does not read in time", async () => {
  fixture = await startFixture({ intake: { sendTimeoutMs: 100 } });
  fixture.database.respond = () => ({ Item: { text: { S: "x".repeat(8 * 1024 * 1024) } } });
  const { stream } = open("/covey.v1.Database/GetItem");
  const closed = new Promise((resolve) => stream.once("close", resolve));
  stream.pause();
  stream.end(begun(0, 0));
  await expect.poll(() => fixture.memory.responses.bytes).toBeGreaterThan(8 * 1024 * 1024);
  await expect.poll(() => fixture.memory.responses.bytes).toBe(0);
  stream.resume();
  await closed;
});

it("near the connection limit, idle connections are closed oldest first to make room for new ones", async () => {
  fixture = await startFixture({ intake: { connectionsMax: 10 } });
  const busy = await leaveOpen(1);
  const closed: number[] = [];
  for (let i = 0; i < 12; i++) {
    const session = connect(`http://${fixture.address}`);
    session.on("error", () => undefined);
    session.once("close", () => closed.push(i));
    cleanups.push(() => session.destroy());
    await new Promise((resolve) => session.once("remoteSettings", resolve));
  }
  await expect.poll(() => closed).toEqual([0, 1, 2, 3, 4]);
  await leaveOpen(2);
  expect(busy.closed).toBe(false);
});

it("calls between nodes are still accepted when clients' open calls have filled the connection limit", async () => {
  fixture = await startFixture({ intake: { connectionsMax: 10 } });
  for (let i = 1; i <= 8; i++) await leaveOpen(i);
  expect(await open(PIPELINE).ended).toBe(RESOURCE_EXHAUSTED);
  // The fixture lacks these services, so UNIMPLEMENTED proves that the call was admitted.
  for (const path of ["/covey.peer.v1.Peer/Exchange", "/covey.peer.v1.Stores/Compare"])
    expect(await open(path).ended).toBe(UNIMPLEMENTED);
});

it("message framing finds the ends of messages however their bytes are cut", () => {
  const bytes = Buffer.concat([begun(3, 3), begun(0, 0), begun(700, 700), begun(9, 4)]);
  for (const size of [1, 2, 7, 64, bytes.length]) {
    const framing = new MessageFraming();
    for (let at = 0; at < bytes.length; at += size) framing.read(bytes.subarray(at, at + size));
    expect([framing.finished, framing.unfinishedBytes]).toEqual([3, 9]);
  }
});
