/** A typed client for the routes of a node's admin port. */
import { DEFAULT_TIMEOUT_MS, readResponse, ResponseError } from "../../node/admin/api/responses.js";
import type { AdminRoute } from "../../node/admin/api/route.js";
import {
  ADMIN_ROUTES,
  type RouteInput,
  type RouteName,
  type RouteOutput,
} from "../../node/admin/api/routes.js";
import type { Connection, HttpReply } from "../connection.js";
import { CommandError } from "../command-context.js";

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
    const response = await this.#send(ADMIN_ROUTES[name], input, options?.timeoutMs);
    try {
      return readResponse(name, this.address, response);
    } catch (error) {
      throw error instanceof ResponseError ? new AdminError(error.message, { code: error.code }) : error;
    }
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
  const isLocalRefusal =
    (error as NodeJS.ErrnoException).code === "ECONNREFUSED" && address.startsWith("127.0.0.1:");
  const hint = isLocalRefusal ? "; if the node is running, pass its admin address with --admin" : "";
  return `no reply from the admin port ${address}: ${reasonOf(error)}${hint}`;
}

/**
 * Returns the message to display for an error. An AbortError's own message is generic, so its cause is used instead.
 */
function reasonOf(error: unknown): string {
  const { name, message, code, cause } = error as NodeJS.ErrnoException;
  return name === "AbortError" && cause instanceof Error ? cause.message : message || (code ?? name);
}
