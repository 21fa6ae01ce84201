/** A typed client for the routes of a node's admin port. */
import { z } from "zod";
import {
  ADMIN_ROUTES,
  errorBody,
  type AdminRoute,
  type RouteInput,
  type RouteName,
  type RouteOutput,
} from "../../node/admin/api/routes.js";
import type { Connection, HttpReply } from "../connection.js";
import { CommandError } from "../command-context.js";

/** Timeout for routes that do not define one. */
export const DEFAULT_TIMEOUT_MS = 10_000;

/** The node rejected a request, sent an invalid response, or did not respond. */
export class AdminError extends CommandError {
  /** The node's error code, such as "stale"; "" if there was no valid response. */
  readonly code: string;

  constructor(message: string, options?: { readonly code?: string; readonly cause?: unknown }) {
    super(message);
    this.cause = options?.cause;
    this.name = "AdminError";
    this.code = options?.code ?? "";
  }
}

interface CallOptions {
  /** Overrides the route's timeout. */
  readonly timeoutMs?: number;
}

/** Only POST routes take an input. */
type CallArguments<Name extends RouteName> =
  RouteInput<Name> extends undefined
    ? [input?: undefined, options?: CallOptions]
    : [input: RouteInput<Name>, options?: CallOptions];

export class AdminClient {
  readonly address: string;
  readonly #connection: Connection;

  /** `address` is "host:port", or a URL. */
  constructor(address: string, connection: Connection) {
    this.#connection = connection;
    this.address = address;
  }

  /**
   * Calls a route and resolves to its validated output. A health probe that responds with 503 also resolves normally.
   * Rejects with AdminError.
   */
  async call<Name extends RouteName>(
    name: Name,
    ...[input, options]: CallArguments<Name>
  ): Promise<RouteOutput<Name>> {
    const route: AdminRoute = ADMIN_ROUTES[name];
    const { status, text } = await this.#send(route, input, options?.timeoutMs);
    const url = `${this.address}${route.path}`;
    const isProbe = route.method === "GET" && route.isHealthy !== undefined;
    if (status >= 300 && !(isProbe && status === 503)) {
      const failure = errorBody.safeParse(parseJson(text)).data?.error;
      throw new AdminError(failure?.message ?? `${url} replied ${status}`, { code: failure?.code ?? "" });
    }
    const isText = route.method === "GET" && route.contentType !== undefined;
    const output = route.output.safeParse(isText ? text : parseJson(text));
    if (output.success) return output.data as RouteOutput<Name>;
    throw new AdminError(`${url} returned an unexpected response: ${z.prettifyError(output.error)}`);
  }

  async #send(
    route: AdminRoute,
    input: unknown,
    timeoutMs = route.timeoutMs ?? DEFAULT_TIMEOUT_MS,
  ): Promise<HttpReply> {
    const { method, path } = route;
    const body = { headers: { "content-type": "application/json" }, body: JSON.stringify(input) };
    try {
      return await this.#connection.send({
        address: this.address,
        service: "covey",
        method,
        path,
        timeoutMs,
        ...(method === "POST" && body),
      });
    } catch (cause) {
      if (cause instanceof CommandError) throw new AdminError(cause.message, { cause });
      throw new AdminError(noReplyMessage(this.address, cause), { cause });
    }
  }
}

/** Returns the message for a request to the admin port at `address` that failed with the socket's `error`. */
export function noReplyMessage(address: string, error: unknown): string {
  // The default address is wrong for `covey dev`, whose admin port is a free one.
  const isLocalRefusal =
    (error as NodeJS.ErrnoException).code === "ECONNREFUSED" && address.startsWith("127.0.0.1:");
  const hint = isLocalRefusal ? "; if the node is running, pass its admin address with --admin" : "";
  return `no reply from the admin port ${address}: ${reasonOf(error)}${hint}`;
}

/** Parses JSON. Invalid JSON is returned as the original string, which then fails schema validation. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/**
 * Returns the message to display for an error. An AbortError's own message is generic, so its cause is used instead.
 */
function reasonOf(error: unknown): string {
  const { name, message, code, cause } = error as NodeJS.ErrnoException;
  return name === "AbortError" && cause instanceof Error ? cause.message : message || (code ?? name);
}
