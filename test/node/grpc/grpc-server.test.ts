import { status } from "@grpc/grpc-js";
import { once } from "node:events";
import { connect, type ServerHttp2Stream } from "node:http2";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { createGrpcServer } from "../../../node/grpc/grpc-server.js";
import { databaseMethods, MESSAGE_BYTES_MAX } from "../../../proto/services.js";
import { callUnary, openPipeline, startFixture, type Fixture } from "./grpc-fixture.js";

describe("the gRPC server", () => {
  let fixture: Fixture;
  afterEach(() => fixture.stop());

  it("fails to start if its port is in use, and names the port and the flag that changes it", async () => {
    fixture = await startFixture();
    const port = Number(fixture.address.split(":")[1]);
    const second = createGrpcServer({
      host: "127.0.0.1",
      port,
      services: [],
      clock: new SystemClock(),
      shutdownGraceMs: 100,
    });
    await expect(second.start()).rejects.toMatchObject({
      problem: "port-taken",
      message: expect.stringMatching(`:${port}: the port is in use; .*--grpc-port`) as string,
    });
  });

  it("refuses a message above the size limit and keeps running", async () => {
    fixture = await startFixture();
    const send = (length: number) =>
      callUnary(fixture.client, databaseMethods.DescribeTable, { tableName: "x".repeat(length) });
    await expect(send(MESSAGE_BYTES_MAX + 1)).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
    await send(10);
  });

  it("lets a call in flight finish when it stops", async () => {
    fixture = await startFixture();
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    fixture.database.respond = () => held.then(() => ({ TableNames: ["a"] }));
    const call = callUnary(fixture.client, databaseMethods.ListTables, {});
    await expect.poll(() => fixture.database.executions.length).toBe(1);
    const stopped = fixture.server.stop();
    release();
    expect((await call).tableNames).toEqual(["a"]);
    await stopped;
  });

  it("cancels calls that do not finish within the shutdown grace period", async () => {
    fixture = await startFixture({ shutdownGraceMs: 50 });
    fixture.database.respond = () => new Promise(() => {});
    const call = callUnary(fixture.client, databaseMethods.ListTables, {}).catch((error: unknown) => error);
    const stream = openPipeline(fixture.client);
    const cut = new Promise((resolve) => stream.on("error", resolve));
    stream.on("data", () => {});
    stream.write({ calls: [{ id: 1, operation: "ListTables", body: Buffer.from("{}") }] });
    await expect.poll(() => fixture.database.executions.length).toBe(2);
    await fixture.server.stop();
    expect(await call).toMatchObject({ code: expect.any(Number) as number });
    await cut;
  });
});

describe("a gRPC server that is stopping", () => {
  const GRACE_MS = 60_000;

  /** Starts a server with fake timers and opens one call to it. `stream` is the server's end of that call. */
  async function withOpenCall() {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    let stream!: ServerHttp2Stream;
    const server = createGrpcServer({
      host: "127.0.0.1",
      port: 0,
      services: [],
      bareMethods: new Map([["/call", (accepted) => (stream = accepted).respond()]]),
      clock: new SystemClock(),
      shutdownGraceMs: GRACE_MS,
    });
    const client = connect(`http://127.0.0.1:${(await server.start()).port}`);
    onTestFinished(() => client.destroy());
    const call = client.request({ ":path": "/call", "content-type": "application/grpc" });
    await once(call.resume(), "response");
    return { server, stream };
  }

  it("keeps a call open when a keepalive ping comes due", async () => {
    const { server, stream } = await withOpenCall();
    const stopped = server.stop();
    await vi.advanceTimersByTimeAsync(GRACE_MS - 1);
    expect(stream.destroyed).toBe(false);
    stream.end();
    await stopped;
  });

  it("does not wait forever for a connection that has just broken", async () => {
    const { server, stream } = await withOpenCall();
    stream.session!.destroy();
    const stopped = server.stop();
    await vi.advanceTimersByTimeAsync(GRACE_MS);
    await expect(stopped).resolves.toBeUndefined();
  });
});
