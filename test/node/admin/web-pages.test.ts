/**
 * Tests web page access to the admin port, using the headers that browsers send. See
 * test/end-to-end/security/web-page.test.ts for a real browser.
 */
import { once } from "node:events";
import { request, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import { beforeEach, expect, it } from "vitest";
import type { TopologyAdmin } from "../../../cluster/topology/topology-admin.js";
import { startAdminServer } from "./admin-fixture.js";

let port: number;
let cancelled: number;

beforeEach(async () => {
  cancelled = 0;
  const topology = {
    view: () => ({ epoch: 1, members: [], partitions: [] }),
    cancel: () => Promise.resolve({ kind: "changed", topology: { epoch: ++cancelled } }),
  };
  ({ port } = await startAdminServer({ topology: () => topology as unknown as TopologyAdmin }));
});

async function ask(method: string, path: string, headers: Record<string, string>): Promise<IncomingMessage> {
  const asked = request({ host: "127.0.0.1", port, method, path, headers, agent: false });
  asked.end(method === "POST" ? "{}" : undefined);
  const [response] = (await once(asked, "response")) as [IncomingMessage];
  return response;
}

const CANCEL = ["POST", "/topology/cancel", { "content-type": "application/json" }] as const;

it.each([
  ["another origin", { origin: "http://localhost:3000" }, /origin/],
  ["another site", { "sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate" }, /origins/],
  ["a host name pointed at this node", { host: "evil.example:8080" }, /allowedHosts/],
])(
  "a foreign web page (%s) can neither change nor read the cluster topology through the admin port",
  async (_, headers, message) => {
    const [method, path, type] = CANCEL;
    const response = await ask(method, path, { ...type, ...headers });
    expect(response.statusCode).toBe(403);
    expect(await json(response)).toEqual({
      error: { code: "AccessDeniedException", message: expect.stringMatching(message) as string },
    });
    expect(cancelled).toBe(0);
    for (const page of ["/topology", "/status", "/metrics"]) {
      const read = await ask("GET", page, { ...headers, "sec-fetch-mode": "no-cors" });
      read.resume();
      expect(read.statusCode).toBe(403);
    }
  },
);

it.each(["10.1.2.3:8080", "[fd00::1]:8080", "node-1:8080", "covey-0.covey.svc"])(
  "the admin port serves non-browser clients that address it by IP address or internal host name (%s)",
  async (host) => {
    const [method, path, type] = CANCEL;
    for (const response of [
      await ask(method, path, { ...type, host }),
      await ask("GET", "/metrics", { host }),
    ]) {
      response.resume();
      expect(response.statusCode).toBe(200);
    }
  },
);

it("a link from another site can open an admin page", async () => {
  const headers = { "sec-fetch-site": "cross-site", "sec-fetch-mode": "navigate" };
  const response = await ask("GET", "/topology", headers);
  response.resume();
  expect(response.statusCode).toBe(200);
});

it.each(["/livez", "/readyz", "/readyz/majority"])(
  "the health check %s is answered whatever the Host header says",
  async (path) => {
    const response = await ask("GET", path, { host: "balancer.example" });
    response.resume();
    expect(response.statusCode).toBe(200);
  },
);
