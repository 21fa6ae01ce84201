/** Reads the admin port's responses, for the commands and the console. */
import { z } from "zod";
import type { AdminRoute } from "./route.js";
import { ADMIN_ROUTES, errorBody, type RouteName, type RouteOutput } from "./routes.js";

/** Timeout for routes that do not define one. */
export const DEFAULT_TIMEOUT_MS = 10_000;

/** The node rejected a request, or sent an invalid response. */
export class ResponseError extends Error {
  /** The node's error code, such as "stale"; "" if there was no valid response. */
  readonly code: string;

  constructor(message: string, code = "") {
    super(message);
    this.name = "ResponseError";
    this.code = code;
  }
}

/**
 * Returns a route's validated output, also if a health probe responded with 503. `address` is for error messages.
 * Throws ResponseError.
 */
export function readResponse<Name extends RouteName>(
  name: Name,
  address: string,
  { status, text }: { readonly status: number; readonly text: string },
): RouteOutput<Name> {
  const route: AdminRoute = ADMIN_ROUTES[name];
  const url = `${address}${route.path}`;
  const isProbe = route.method === "GET" && route.isHealthy !== undefined;
  if (status >= 300 && !(isProbe && status === 503)) {
    const failure = errorBody.safeParse(parseJson(text)).data?.error;
    if (failure?.code === "NotFound")
      throw new ResponseError(`${url} does not exist; the node runs another release of Covey`, failure.code);
    const hint = status === 404 ? "; check that this is the admin port" : "";
    throw new ResponseError(failure?.message ?? `${url} replied ${status}${hint}`, failure?.code);
  }
  const isText = route.method === "GET" && route.contentType !== undefined;
  const output = route.output.safeParse(isText ? text : parseJson(text));
  if (output.success) return output.data as RouteOutput<Name>;
  throw new ResponseError(`${url} returned an unexpected response: ${z.prettifyError(output.error)}`);
}

/** Parses JSON. Invalid JSON is returned as the original string, which then fails schema validation. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
