/** A real admin server in front of fake services. */
import { onTestFinished } from "vitest";
import { SystemClock } from "../../../core/system.js";
import { createAdminHandlers, type AdminServices } from "../../../node/admin/admin-handlers.js";
import { createAdminServer, type AdminServerOptions } from "../../../node/admin/admin-server.js";
import { ConsoleFiles } from "../../../node/admin/console-files.js";
import { createLogger } from "../../../node/logging.js";
import { PageGuard } from "../../../node/page-guard.js";

/** A node that is ready but belongs to no cluster. */
const SERVICES: AdminServices = {
  livenessError: () => "",
  notReadyReason: () => "",
  cutOffReason: () => "",
  metrics: () => Promise.resolve(Buffer.from("")),
  status: () => ({}) as never,
  load: () => Promise.resolve({} as never),
  drain: {
    begin: () => Promise.resolve({ draining: true, handedOver: true, leading: 0 }),
    end: () => ({ draining: false, handedOver: false, leading: 0 }),
  },
  secrets: undefined,
  topology: () => undefined,
  backups: () => undefined,
  monitor: () => undefined,
  splitAdvice: () => Promise.resolve(undefined),
  keys: () => undefined,
  verifications: () => undefined,
  restore: () => undefined,
  regions: () => undefined,
  subscriptions: () => Promise.resolve({ nowMs: 0, subscriptions: [] }),
  identities: undefined,
  verifiesSignatures: false,
};

export interface AdminFixture {
  readonly port: number;
  /** "http://host:port" */
  readonly base: string;
  readonly logLines: readonly string[];
  /** Posts a string as it is, and anything else as JSON. */
  post(path: string, body: unknown, contentType?: string): Promise<{ status: number; body: unknown }>;
}

/** Starts an admin server that stops when the test ends. */
export async function startAdminServer(
  services: Partial<AdminServices> = {},
  options: Partial<AdminServerOptions> = {},
): Promise<AdminFixture> {
  const logLines: string[] = [];
  const server = createAdminServer({
    clock: new SystemClock(),
    logger: createLogger({ level: "info", node: "test" }, { write: (line) => void logLines.push(line) }),
    pageGuard: new PageGuard({ hosts: ["node-1", "*.covey.svc"], origins: [] }),
    handlers: createAdminHandlers({ ...SERVICES, ...services }),
    itemPermissions: () => Promise.reject(new Error("this server has no tables")),
    consoleFiles: new ConsoleFiles("no console"),
    data: { handle: (_, response) => response.end(), refusal: () => undefined, unverifiedBytesMax: Infinity },
    ...options,
  });
  onTestFinished(() => server.stop());
  const { port } = await server.start("127.0.0.1", 0);
  const base = `http://127.0.0.1:${port}`;
  const post: AdminFixture["post"] = async (path, body, contentType = "application/json") => {
    const response = await fetch(base + path, {
      method: "POST",
      headers: { "content-type": contentType },
      body: typeof body === "string" ? body : JSON.stringify(body),
    });
    return { status: response.status, body: await response.json() };
  };
  return { port, base, logLines, post };
}
