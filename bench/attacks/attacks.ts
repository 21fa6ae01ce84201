/**
 * Malicious clients that try to exhaust a node's memory. Each attack opens many connections and holds them until it is
 * released. They use raw HTTP and HTTP/2, because no client library would behave this way.
 */
import { connect as connectHttp2, type ClientHttp2Session } from "node:http2";
import { connect, type Socket } from "node:net";
import { gzipSync } from "node:zlib";

/** Ends the attack, and resolves when its connections are closed. */
export type Release = () => Promise<void>;

const MEBIBYTE = 1024 * 1024;

/** Declared length of an unfinished gRPC message. This is the largest size that a node accepts. */
const MESSAGE_BYTES = 32 * MEBIBYTE;

/** Builds the raw bytes of a DynamoDB request, as an SDK would send it. */
export function requestBytes(operation: string, body: Buffer | string, headers = ""): Buffer {
  const bytes = Buffer.from(body);
  const head =
    `POST / HTTP/1.1\r\nHost: localhost\r\nX-Amz-Target: DynamoDB_20120810.${operation}\r\n` +
    `Content-Type: application/x-amz-json-1.0\r\nContent-Length: ${bytes.length}\r\n${headers}` +
    "X-Amz-Date: 20261120T000000Z\r\nAuthorization: AWS4-HMAC-SHA256 Credential=key/20261120/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0a\r\n\r\n";
  return Buffer.concat([Buffer.from(head), bytes]);
}

/**
 * Sends 16 KB requests that decompress to 16 MB. Waits until each gets a response or is disconnected, then resolves to
 * the number of requests per status.
 */
export async function sendGzipBombs(address: string, count: number): Promise<Map<string, number>> {
  const item = { id: { S: "a" }, n: { N: "1" }, text: { S: "a".repeat(16 * MEBIBYTE - 200) } };
  const text = JSON.stringify({ TableName: "large", Item: item });
  const request = requestBytes("PutItem", gzipSync(text), "Content-Encoding: gzip\r\n");
  const statuses = new Map<string, number>();
  await Promise.all(
    Array.from({ length: count }, async () => {
      const status = await statusOf(address, request);
      statuses.set(status, (statuses.get(status) ?? 0) + 1);
    }),
  );
  return statuses;
}

/** Opens `count` connections, and sends all but the last byte of a gRPC message on each. */
export function sendUnfinishedMessages(address: string, count: number): Release {
  const sessions = Array.from({ length: count }, () => sendUnfinishedMessage(address));
  return async () => {
    await Promise.all(
      sessions.map(async (session) => {
        if (session.closed || session.destroyed) return;
        const closed = new Promise((resolve) => session.once("close", resolve));
        session.destroy();
        await closed;
      }),
    );
  };
}

/** Opens connections that each send one request and never read the response. */
export function leaveUnread(address: string, count: number, request: Buffer): Release {
  const sockets = Array.from({ length: count }, () => {
    const socket = open(address);
    socket.pause();
    socket.write(request);
    return socket;
  });
  return () => closeAll(sockets);
}

/** Opens connections that never send anything. Resolves once each has connected or been refused. */
export async function openIdle(address: string, count: number): Promise<Release> {
  const sockets = Array.from({ length: count }, () => open(address));
  await Promise.all(
    sockets.map(
      (socket) =>
        new Promise<void>((resolve) => {
          socket.once("connect", () => resolve());
          socket.once("close", () => resolve());
        }),
    ),
  );
  return () => closeAll(sockets);
}

/** Sends one request on a new connection. Resolves to the status code, or "closed" if there was no response. */
export function statusOf(address: string, request: Buffer): Promise<string> {
  return new Promise((resolve) => {
    const socket = open(address);
    socket.once("data", (response) => {
      resolve(response.toString("latin1", 9, 12));
      socket.destroy();
    });
    socket.once("close", () => resolve("closed"));
    socket.write(request);
  });
}

function sendUnfinishedMessage(address: string): ClientHttp2Session {
  const session = connectHttp2(`http://${address}`);
  session.on("error", () => undefined);
  const stream = session.request({
    ":method": "POST",
    ":path": "/covey.v1.Database/PutItem",
    "content-type": "application/grpc",
    te: "trailers",
  });
  stream.on("error", () => undefined);
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(MESSAGE_BYTES, 1);
  stream.write(prefix);
  const piece = Buffer.alloc(MEBIBYTE);
  let left = MESSAGE_BYTES - 1;
  const writeMore = (): void => {
    while (left > 0 && !stream.destroyed) {
      const bytes = Math.min(left, piece.length);
      left -= bytes;
      if (!stream.write(piece.subarray(0, bytes))) return void stream.once("drain", writeMore);
    }
  };
  writeMore();
  return session;
}

function open(address: string): Socket {
  const [host, port] = address.split(":") as [string, string];
  const socket = connect(Number(port), host);
  // Ignore errors, since the node is expected to disconnect attackers. A `close` event follows.
  socket.on("error", () => undefined);
  return socket;
}

async function closeAll(sockets: readonly Socket[]): Promise<void> {
  await Promise.all(
    sockets.map(async (socket) => {
      if (socket.closed) return;
      const closed = new Promise((resolve) => socket.once("close", resolve));
      socket.destroy();
      await closed;
    }),
  );
}
