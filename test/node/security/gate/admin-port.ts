/** The admin port of a node without a cluster, behind a test gate. */
import type { AdminServices } from "../../../../node/admin/admin-handlers.js";
import { startAdminServer } from "../../admin/admin-fixture.js";
import type { TestGate } from "./test-gate.js";

/** Starts the server and resolves to its port. The server stops when the test ends. */
export async function startAdmin(world: TestGate, services: Partial<AdminServices> = {}): Promise<number> {
  const { gate, clock, logger } = world;
  return (await startAdminServer(services, { gate, clock, logger })).port;
}

/** Builds a signed request without a body. `line` is a method and path, such as "GET /status". */
export function adminRequest(world: TestGate, line: string, credentials = world.alice): string {
  const [method = "", path = ""] = line.split(" ");
  const headers = world.sign({ method, path, headers: { host: "a" } }, { service: "covey", credentials });
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `${line} HTTP/1.1\r\n${lines.join("")}\r\n`;
}
