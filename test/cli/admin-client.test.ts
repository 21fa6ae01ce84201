import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { AdminClient } from "../../cli/admin/admin-client.js";
import { Connection } from "../../cli/connection.js";
import { readResponse } from "../../node/admin/api/responses.js";
import { startAdminServer } from "../node/admin/admin-fixture.js";

function clientAt(port: number): AdminClient {
  return new AdminClient(`127.0.0.1:${port}`, Connection.of({}, {}));
}

it("the admin client passes a call's arguments to the server and returns its result", async () => {
  const state = { draining: true, handedOver: true, leading: 2 };
  const begin = vi.fn(() => Promise.resolve(state));
  const { port } = await startAdminServer({ drain: { begin, end: vi.fn() } });
  expect(await clientAt(port).call("drain", { timeoutMs: 5 })).toEqual(state);
  expect(begin).toHaveBeenCalledWith(5);
});

it("the admin client returns the body of a failed health check, but throws on any other HTTP 503", async () => {
  const { port } = await startAdminServer({ livenessError: () => "hung", notReadyReason: () => "draining" });
  const client = clientAt(port);
  expect(await client.call("liveness")).toBe("hung\n");
  expect(await client.call("readiness")).toEqual({ ready: false, reasons: ["draining"] });
  await expect(client.call("topology")).rejects.toMatchObject({ code: "ServiceUnavailable" });
});

it("a route that the node does not know is reported as a difference of releases", () => {
  const text = JSON.stringify({ error: { code: "NotFound", message: "unknown path" } });
  expect(() => readResponse("topology", "a:1", { status: 404, text })).toThrow("runs another release");
});

it.each([
  [200, '{"epoch":"1"}', /unexpected response.*epoch/s],
  [200, "<html>", /unexpected response/],
  [502, "<html>", /replied 502/],
])(
  "the admin client treats a malformed response as an error that allows trying another node (HTTP %d, body %s)",
  async (status, body, message) => {
    const server = createServer((_, response) => response.writeHead(status).end(body));
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    await expect(clientAt((server.address() as AddressInfo).port).call("cancel", {})).rejects.toMatchObject({
      name: "AdminError",
      code: "",
      message: expect.stringMatching(message),
    });
  },
);
