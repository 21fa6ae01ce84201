/** The admin port of a node without a cluster, behind a test's gate. */
import { onTestFinished } from "vitest";
import { createAdminServer, type AdminServerOptions } from "../../../../node/admin/admin-server.js";
import { createMetrics } from "../../../../node/metrics/metrics.js";
import { PageGuard } from "../../../../node/page-guard.js";
import { fakeDrain } from "../../admin/fake-drain.js";
import type { TestGate } from "./test-gate.js";

/** Resolves to its port. It stops with the test. */
export async function startAdmin(world: TestGate, more: Partial<AdminServerOptions> = {}): Promise<number> {
  const server = createAdminServer({
    gate: world.gate,
    clock: world.clock,
    logger: world.logger,
    metrics: createMetrics({ processMetrics: false }),
    pageGuard: new PageGuard({ hosts: ["a"], origins: [] }),
    illness: () => "",
    readiness: () => ({ ready: true, reasons: [] }),
    drain: fakeDrain,
    status: () => ({}),
    load: () => Promise.resolve({}),
    topology: () => undefined,
    ...more,
  });
  onTestFinished(() => server.stop());
  return (await server.start("127.0.0.1", 0)).port;
}

/** A signed request without a body. `line` is like "GET /status". */
export function adminRequest(world: TestGate, line: string, credentials = world.alice): string {
  const [method = "", path = ""] = line.split(" ");
  const headers = world.sign({ method, path, headers: { host: "a" } }, { service: "covey", credentials });
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `${line} HTTP/1.1\r\n${lines.join("")}\r\n`;
}
