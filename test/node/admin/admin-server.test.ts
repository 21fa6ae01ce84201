import { once } from "node:events";
import { connect } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { createMetrics } from "../../../node/metrics/metrics.js";
import { sharedScrape } from "../../../node/metrics/shared-scrape.js";
import { ADMIN_CONNECTIONS_MAX } from "../../../node/open-files.js";
import { startAdminServer } from "./admin-fixture.js";

it("/livez returns 200, or 503 with the reason when the node reports a fault such as a hung disk", async () => {
  let error = "";
  const { base } = await startAdminServer({ livenessError: () => error });
  expect((await fetch(`${base}/livez`)).status).toBe(200);
  error = "the disk has not responded for 61000 ms";
  const response = await fetch(`${base}/livez`);
  expect([response.status, await response.text()]).toEqual([503, `${error}\n`]);
});

it("/readyz succeeds, or says why the node is not ready", async () => {
  let reason = "";
  const { base } = await startAdminServer({ notReadyReason: () => reason });
  expect((await fetch(`${base}/readyz`)).status).toBe(200);
  reason = "waiting for 2 of 3 nodes";
  const response = await fetch(`${base}/readyz?verbose`);
  expect([response.status, await response.json()]).toEqual([503, { ready: false, reasons: [reason] }]);
});

it("a node that cannot reach a quorum fails /readyz/majority but still passes /readyz", async () => {
  let [notReady, cutOff] = ["", ""];
  const { base } = await startAdminServer({ notReadyReason: () => notReady, cutOffReason: () => cutOff });
  const statuses = () =>
    Promise.all(["/readyz", "/readyz/majority"].map(async (path) => (await fetch(base + path)).status));
  expect(await statuses()).toEqual([200, 200]);
  cutOff = "8 of 8 partitions have no reachable majority";
  expect(await statuses()).toEqual([200, 503]);
  [notReady, cutOff] = ["draining", ""];
  expect(await statuses()).toEqual([503, 503]);
});

it("serves metrics in the format of Prometheus", async () => {
  const { registry } = createMetrics({ processMetrics: true });
  const { base } = await startAdminServer({ metrics: sharedScrape(registry, new SystemClock()) });
  const response = await fetch(`${base}/metrics`);
  expect(response.headers.get("content-type")).toBe(registry.contentType);
  expect(await response.text()).toMatch(/^process_cpu_seconds_total /m);
});

it("GET /status returns JSON, and HEAD returns its Content-Length without a body", async () => {
  const { base } = await startAdminServer({ status: () => ({ epoch: 3 }) as never });
  expect(await (await fetch(`${base}/status`)).json()).toEqual({ epoch: 3 });
  const head = await fetch(`${base}/status`, { method: "HEAD" });
  expect([head.status, head.headers.get("content-length"), await head.text()]).toEqual([200, "12", ""]);
});

it.each(["/index.html", "/constructor", "/readyz/", "//", "/topology/constructor"])(
  "responds to the unknown path %s with 404 and a list of the valid paths",
  async (path) => {
    const response = await fetch((await startAdminServer()).base + path);
    expect(response.status).toBe(404);
    expect(await response.json()).toEqual({
      error: { code: "NotFound", message: expect.stringMatching(/\/livez, .*\/topology\/plan, /) },
    });
  },
);

it.each([
  ["/readyz", "POST", "GET, HEAD"],
  ["/topology", "DELETE", "GET, HEAD"],
  ["/drain", "GET", "POST"],
  ["/drain", "HEAD", "POST"],
  ["/topology/plan", "GET", "POST"],
  ["/topology/recovery/commit", "PUT", "POST"],
])("responds to %s called with method %s with 405 and an Allow header", async (path, method, allow) => {
  const begin = vi.fn();
  const { base } = await startAdminServer({ drain: { begin, end: vi.fn() } });
  const response = await fetch(base + path, { method });
  expect([response.status, response.headers.get("allow")]).toEqual([405, allow]);
  expect(begin).not.toHaveBeenCalled();
});

it.each([Error, RangeError, SyntaxError])(
  "logs a handler's error %o and does not reveal it to the client",
  async (Failure) => {
    const fail = (): never => {
      throw new Failure("secret detail");
    };
    const { base, post, logLines } = await startAdminServer({
      status: fail,
      drain: { begin: fail, end: fail },
    });
    const error = { code: "InternalServerError", message: "internal error, see the log of this node" };
    const response = await fetch(`${base}/status`);
    expect([response.status, await response.json()]).toEqual([500, { error }]);
    expect(await post("/drain", {})).toEqual({ status: 500, body: { error } });
    expect(logLines).toEqual(Array(2).fill(expect.stringContaining("secret detail")));
  },
);

it("neither runs nor logs a request whose client disconnects before the end of the body", async () => {
  const end = vi.fn(() => ({ draining: false, handedOver: false, leading: 0 }));
  const { port, post, logLines } = await startAdminServer({ drain: { begin: vi.fn(), end } });
  const socket = connect(port, "127.0.0.1");
  await once(socket, "connect");
  const head = "POST /undrain HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";
  socket.write(`${head}Content-Length: 100\r\nExpect: 100-continue\r\n\r\n`);
  // After "100 Continue", the server is waiting for the body.
  await once(socket, "data");
  socket.write("{}");
  socket.resetAndDestroy();
  await once(socket, "close");
  expect((await post("/undrain", {})).status).toBe(200);
  expect(end).toHaveBeenCalledOnce();
  expect(logLines).toEqual([]);
});

it("does not process a pipelined HTTP request until the client reads the previous response", async () => {
  // More than the buffers of a connection hold.
  const status = vi.fn(() => "x".repeat(32 * 1024 * 1024) as never);
  const { port, base } = await startAdminServer({ status });
  const socket = connect(port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  socket.write("GET /status HTTP/1.1\r\nHost: x\r\n\r\n".repeat(2));
  await once(socket, "readable");
  await fetch(`${base}/livez`);
  expect(status).toHaveBeenCalledOnce();
  socket.resume();
  await expect.poll(() => status).toHaveBeenCalledTimes(2);
});

it("answers /livez even when unauthenticated clients hold every connection slot (W5)", async () => {
  const { port, base } = await startAdminServer();
  for (let i = 0; i < ADMIN_CONNECTIONS_MAX; i++) {
    const socket = connect(port, "127.0.0.1");
    onTestFinished(() => void socket.destroy());
    socket.write("GET /status HTTP/1.1\r\nHost: x\r\n\r\n");
    await once(socket, "data");
  }
  expect((await fetch(`${base}/livez`)).status).toBe(200);
});
