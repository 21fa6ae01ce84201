/** Checks the signature and permission of an admin request (W2), and records it in the audit log (W4). */
import type { IncomingMessage } from "node:http";
import { CoveyError } from "../../core/errors.js";
import type { Gate } from "../security/gate.js";
import type { AuthContext } from "../security/auth-context.js";
import type { AdminPermission, AdminRoute } from "./api/route.js";
import { readBody } from "./request-body.js";

const SERVICES = ["covey"];
const NAME_LENGTH_MAX = 300;

export interface AdmittedRequest {
  readonly body: Buffer;
  /** Undefined if the server has no gate. */
  readonly auth: AuthContext | undefined;
}

/**
 * Authorizes a request and reads its body, which the signature covers. Rejects with CoveyError if access is denied, or
 * with an error from `readBody`.
 */
export async function admit(
  gate: Gate | undefined,
  request: IncomingMessage,
  permission: AdminPermission,
): Promise<AdmittedRequest> {
  if (gate === undefined) return { body: await readBody(request), auth: undefined };
  const { method = "", url = "", rawHeaders, socket: connection } = request;
  const head = { method, url, rawHeaders, services: SERVICES, connection, name: nameOf(request) };
  const claim = await gate.check(head);
  if (request.destroyed) throw new CoveyError("ServiceUnavailable", "the client has disconnected");
  const body = await readBody(request);
  const auth = gate.admit(head, claim, body);
  await auth.authorize?.confirm?.();
  auth.authorize?.({ action: permission, resource: "*" });
  return { body, auth };
}

/**
 * Writes an audit log entry for a request that attempts a change, even if its path is unknown or its method is wrong.
 */
export function audit(
  request: IncomingMessage,
  route: AdminRoute | undefined,
  { auth, body }: AdmittedRequest,
  status: number,
): void {
  const level = route?.method === "POST" ? route.audit : "call";
  if (request.method === "GET" || request.method === "HEAD" || level === "nothing") return;
  const parameters = level === "body" ? { body: textOf(body) } : undefined;
  const errorCode = status < 300 ? undefined : String(status);
  auth?.record({ service: "covey", name: nameOf(request), parameters, errorCode });
}

/** Parses and serializes the body again, so that the log shows the effective value of a duplicate key. */
function textOf(body: Buffer): string {
  try {
    return JSON.stringify(JSON.parse(body.toString()));
  } catch {
    return body.toString();
  }
}

/** The URL without its query string. */
export function pathOf(request: IncomingMessage): string {
  return request.url!.split("?", 1)[0]!;
}

function nameOf(request: IncomingMessage): string {
  return `${request.method} ${pathOf(request)}`.slice(0, NAME_LENGTH_MAX);
}
