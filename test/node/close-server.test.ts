import { once } from "node:events";
import { createServer } from "node:http";
import { connect, type AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { SystemClock } from "../../core/system.js";
import { closeServer } from "../../node/listener.js";

it("closing an HTTP server ends after the grace period, even if a socket never closes", async () => {
  // Remove the built-in listener so that node:http never tracks the socket and cannot close it.
  const server = createServer().removeAllListeners("connection");
  await once(server.listen(0, "127.0.0.1"), "listening");
  const client = connect((server.address() as AddressInfo).port, "127.0.0.1");
  server.on("connection", (socket) => client.once("close", () => socket.destroy()));
  onTestFinished(() => void client.destroy());
  await once(server, "connection");
  await expect(closeServer(server, new SystemClock(), 1)).resolves.toBeUndefined();
});
