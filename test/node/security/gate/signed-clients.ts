/** Sends signed requests on raw connections, for tests that misbehave in ways no client library would. */
import { connect, type ClientHttp2Session, type ClientHttp2Stream, type Settings } from "node:http2";
import { onTestFinished } from "vitest";
import type { Credentials } from "../../../../core/signature.js";
import { startFixture, type Fixture } from "../../grpc/grpc-fixture.js";
import type { TestGate } from "./test-gate.js";

export function getItem(
  world: TestGate,
  credentials: Credentials,
  body: string | Buffer = "{}",
  more = {},
): Buffer {
  const headers = {
    host: "a",
    "x-amz-target": "DynamoDB_20120810.GetItem",
    "content-type": "application/x-amz-json-1.0",
    "content-length": String(body.length),
    ...more,
  };
  const signed = world.sign({ method: "POST", path: "/", headers, body }, { credentials });
  const lines = Object.entries(signed).map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.concat([Buffer.from(`POST / HTTP/1.1\r\n${lines.join("")}\r\n`), Buffer.from(body)]);
}

export class GrpcPort {
  readonly fixture: Fixture;
  readonly #world: TestGate;

  private constructor(world: TestGate, fixture: Fixture) {
    this.#world = world;
    this.fixture = fixture;
  }

  static async start(world: TestGate, options: Parameters<typeof startFixture>[0] = {}): Promise<GrpcPort> {
    return new GrpcPort(world, await startFixture({ gate: world, shutdownGraceMs: 10, ...options }));
  }

  connect(settings: Settings = {}): ClientHttp2Session {
    const session = connect(`http://${this.fixture.address}`, { settings });
    onTestFinished(() => session.destroy());
    return session.on("error", () => session.destroy());
  }

  open(session: ClientHttp2Session, path: string, credentials: Credentials): ClientHttp2Stream {
    const request = { method: "POST", path, headers: { host: this.fixture.address } };
    const stream = session.request({
      ...this.#world.sign(request, { service: "covey-grpc", credentials }),
      ":method": "POST",
      ":path": path,
      "content-type": "application/grpc",
    });
    return stream.on("error", () => stream.destroy()).resume();
  }
}

export function framed(message: Buffer = Buffer.alloc(0)): Buffer {
  const frame = Buffer.concat([Buffer.alloc(5), message]);
  frame.writeUInt32BE(message.length, 1);
  return frame;
}

/** Resolves to the gRPC status once the stream closes, or to "none" if there was no status. */
export function statusOf(stream: ClientHttp2Stream): Promise<string> {
  let status = "none";
  for (const event of ["response", "trailers"])
    stream.on(event, (headers) => (status = headers["grpc-status"]));
  return new Promise((resolve) => stream.once("close", () => resolve(status)));
}
