/** The gate on the admin port (W2). It stands before every path, also those that are not listed here. */
import type { IncomingMessage } from "node:http";
import { CoveyError, isPassing } from "../../core/errors.js";
import type { Gate } from "../security/gate.js";
import type { Pass } from "../security/pass.js";
import { failure, readBytes, requestFailure, type JsonAnswer } from "./json-request.js";

export const OPEN_PAGES: ReadonlySet<string> = new Set(["/livez", "/readyz", "/metrics"]);
const SERVICES = ["covey"];
const NAME_LENGTH_MAX = 300;
const BODY_LENGTH_MAX = 4_096;

/** Resolves to what `serve` does if the request may have it, otherwise to the page that `refuse` makes. */
export async function throughGate<Page extends { readonly status: number }>(
  gate: Gate,
  { path, request }: { readonly path: string; readonly request: IncomingMessage },
  {
    serve,
    refuse,
  }: { readonly serve: (pass?: Pass) => Promise<Page>; readonly refuse: (answer: JsonAnswer) => Page },
): Promise<Page> {
  if (OPEN_PAGES.has(path)) return await serve();
  const { method = "", url = "", rawHeaders, socket: connection } = request;
  const isRead = method === "GET" || method === "HEAD";
  const name = `${method} ${path}`.slice(0, NAME_LENGTH_MAX);
  const action = actionOf(path, isRead);
  let pass: Pass;
  let body: Buffer;
  try {
    const head = { method, url, rawHeaders, services: SERVICES, connection, name };
    const claim = await gate.check(head);
    if (request.destroyed) throw new CoveyError("ServiceUnavailable", "the client has disconnected");
    body = await readBytes(request);
    pass = gate.admit(head, claim, body);
    await pass.authorize?.confirm?.();
    pass.authorize?.({ action, resource: "*" });
  } catch (error) {
    if (!(error instanceof CoveyError)) return refuse(requestFailure(error));
    return refuse(failure(isPassing(error) ? 503 : 403, error.code, error.message));
  }
  if (isRead || path.endsWith("/plan")) return await serve(pass);
  // These bodies are known to hold no secrets.
  const isLogged =
    action === "covey:ChangeTopology" || action === "covey:RecoverUnsafely" || path.startsWith("/keys/");
  const parameters = isLogged
    ? { body: body.toString().replace(/\s+/g, " ").slice(0, BODY_LENGTH_MAX) }
    : undefined;
  let status = 500;
  try {
    const page = await serve(pass);
    status = page.status;
    return page;
  } finally {
    pass.record({ service: "covey", name, parameters, errorCode: status < 300 ? undefined : String(status) });
  }
}

function actionOf(path: string, isRead: boolean): string {
  if (/^\/(secret|keys)(\/|$)/.test(path)) return "covey:ManageKeys";
  if (path.startsWith("/topology/recovery/")) return "covey:RecoverUnsafely";
  if (/^\/(status|load|topology|drain|undrain)(\/|$)/.test(path))
    return isRead ? "covey:Read" : "covey:ChangeTopology";
  return "covey:Administer";
}
