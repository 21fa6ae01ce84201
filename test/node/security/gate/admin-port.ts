/** The admin port of a node without a cluster, behind a test's gate. */
import type { AdminServices } from "../../../../node/admin/admin-handlers.js";
import { startAdminServer } from "../../admin/admin-fixture.js";
import type { TestGate } from "./test-gate.js";

/** Resolves to its port. It stops with the test. */
export async function startAdmin(world: TestGate, services: Partial<AdminServices> = {}): Promise<number> {
  const { gate, clock, logger } = world;
  return (await startAdminServer(services, { gate, clock, logger })).port;
}

/** A signed request without a body. `line` is like "GET /status". */
export function adminRequest(world: TestGate, line: string, credentials = world.alice): string {
  const [method = "", path = ""] = line.split(" ");
  const headers = world.sign({ method, path, headers: { host: "a" } }, { service: "covey", credentials });
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `${line} HTTP/1.1\r\n${lines.join("")}\r\n`;
}
