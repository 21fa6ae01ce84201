import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { HttpConnection } from "../../../bench/load/http-connection.js";

/** Connects to a server that calls `onRequest` for each request. */
async function connect(onRequest: (socket: Socket) => void): Promise<HttpConnection> {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.on("data", () => onRequest(socket));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const connection = await HttpConnection.open(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(async () => {
    connection.close();
    server.close();
    await once(server, "close");
  });
  return connection;
}

const ask = Buffer.from("ask");

test("the load generator's HTTP client reassembles consecutive responses that arrive in fragments", async () => {
  const connection = await connect((socket) => {
    const pieces = ["HTTP/1.1 400 Bad Re", "quest\r\nContent-Length: 4\r", "\n\r\nab", "cd"];
    for (const [i, piece] of pieces.entries()) setTimeout(() => socket.write(piece), i * 5);
  });
  for (let i = 0; i < 2; i++) {
    const { status, body } = await connection.exchange(ask);
    expect([status, body.toString()]).toEqual([400, "abcd"]);
  }
});

test("the load generator's HTTP client fails a request whose response lacks Content-Length, and all later ones on that connection", async () => {
  const connection = await connect((socket) => socket.write("HTTP/1.1 200 OK\r\n\r\n"));
  await expect(connection.exchange(ask)).rejects.toThrow("Content-Length");
  await expect(connection.exchange(ask)).rejects.toThrow("Content-Length");
});

test("the load generator's HTTP client fails the pending request when the connection closes", async () => {
  const connection = await connect((socket) => socket.destroy());
  await expect(connection.exchange(ask)).rejects.toThrow();
});

test("the load generator's HTTP client connects again if the server has closed an idle connection", async () => {
  let closed: Promise<unknown> | undefined;
  const connection = await connect((socket) => {
    closed = once(socket.end("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"), "close");
  });
  await connection.exchange(ask);
  await closed;
  expect((await connection.exchange(ask)).status).toBe(200);
});
