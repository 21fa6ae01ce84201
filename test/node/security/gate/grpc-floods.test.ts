/** Floods of gRPC calls (W5, W7, W8). */
import { Metadata } from "@grpc/grpc-js";
import { once } from "node:events";
import { connect, type ClientHttp2Session, type ClientHttp2Stream } from "node:http2";
import { createConnection } from "node:net";
import { buffer } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { clusterService, FRAME_CALLS_MAX, pipelineMethod } from "../../../../proto/services.js";
import { startFixture, type Fixture } from "../../grpc/grpc-fixture.js";
import { TestGate } from "./test-gate.js";
import { TimeSlice } from "../../../../core/scheduler.js";

const world = new TestGate();
let fixture: Fixture;
beforeEach(async () => {
  fixture = await startFixture({ gate: world, intake: { connectionsMax: 16 }, shutdownGraceMs: 10 });
});
afterEach(() => fixture.stop());

function session(): ClientHttp2Session {
  const opened = connect(`http://${fixture.address}`, { peerMaxConcurrentStreams: 1_000 });
  onTestFinished(() => opened.destroy());
  return opened.on("error", () => opened.destroy());
}

function open(on: ClientHttp2Session, path: string, more = {}): ClientHttp2Stream {
  const headers = world.sign(
    { method: "POST", path, headers: { host: fixture.address } },
    { service: "covey-grpc" },
  );
  const stream = on.request({
    ...headers,
    ...more,
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
  });
  return stream.on("error", () => stream.destroy()).resume();
}

/** Calls GetStatus and resolves to the gRPC status code. */
async function getStatus(on: ClientHttp2Session, more = {}): Promise<string> {
  const stream = open(on, clusterService.GetStatus.path, more).end(Buffer.alloc(5));
  let status = "none";
  for (const event of ["response", "trailers"])
    stream.on(event, (headers) => (status = headers["grpc-status"]));
  await once(stream, "close");
  return status;
}

it("the server does not spend time decoding a client's binary (-bin) gRPC metadata", async () => {
  const add = vi.spyOn(Metadata.prototype, "add");
  onTestFinished(() => add.mockRestore());
  expect(await getStatus(session(), { "a-bin": ",,," })).toBe("0");
  expect(add).not.toHaveBeenCalledWith("a-bin", expect.anything());
});

it("a burst of 100 calls closes an unauthenticated connection, but not an authenticated one", async () => {
  const [anonymous, client] = [session(), session()];
  for (let i = 0; i < 100; i++) open(anonymous, "/unknown");
  expect(await Promise.all(Array.from({ length: 100 }, () => getStatus(client)))).toEqual(
    Array(100).fill("0"),
  );
  await expect.poll(() => anonymous.destroyed, { timeout: 10_000 }).toBe(true);
});

it("one principal's idle gRPC streams do not block new connections at the connection limit", async () => {
  for (let i = 0; i < 20; i++) {
    const next = session();
    open(next, pipelineMethod.path);
    expect(await getStatus(next)).toBe("0");
  }
});

it("when too many calls are open, only the connections that hold many are refused new ones", async () => {
  for (const status of ["0", "8"]) {
    const hog = session();
    for (let i = 0; i < 500; i++) open(hog, pipelineMethod.path);
    expect(await getStatus(hog)).toBe(status);
  }
  expect(await getStatus(session())).toBe("0");
});

it("an unauthenticated connection that never closes does not delay shutdown", async () => {
  const port = Number(fixture.address.split(":")[1]);
  const socket = createConnection({ host: "127.0.0.1", port, allowHalfOpen: true });
  onTestFinished(() => void socket.destroy());
  await once(
    socket.on("error", () => socket.destroy()),
    "data",
  );
  await expect(fixture.stop()).resolves.toBeUndefined();
});

it("a gRPC stream answers a maximum-size batch of calls before it reads the next batch", async () => {
  const canBegin = vi.spyOn(TimeSlice.prototype, "canBegin", "get").mockReturnValue(true);
  onTestFinished(() => canBegin.mockRestore());
  const frames = [FRAME_CALLS_MAX, 1].map((count) => {
    const frame = Buffer.concat([
      Buffer.alloc(5),
      pipelineMethod.requestSerialize({ calls: Array(count).fill({}) }),
    ]);
    frame.writeUInt32BE(frame.length - 5, 1);
    return frame;
  });
  const bytes = await buffer(open(session(), pipelineMethod.path).end(Buffer.concat(frames)));
  const { replies } = pipelineMethod.responseDeserialize(bytes.subarray(5, 5 + bytes.readUInt32BE(1)));
  expect(replies!.length).toBe(FRAME_CALLS_MAX);
});

it.each([
  ["grpc-encoding", "identity", "0"],
  ["grpc-encoding", "gzip", "12"],
  ["grpc-timeout", "99999999m", "0"],
  ["grpc-timeout", "99999999999999999999m", "3"],
])(
  "a gRPC call is refused if it asks for compression or has an out-of-range timeout (header %s: %s gives status %s)",
  async (name, value, status) => {
    expect(await getStatus(session(), { [name]: value })).toBe(status);
  },
);
