/**
 * Filters calls before they reach grpc-js, which does expensive work for each call before the gate can reject it (W7).
 */
import { status } from "@grpc/grpc-js";
import {
  constants,
  type Http2Server,
  type Http2Session,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import type { Clock } from "../../core/clock.js";
import type { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";
import { cpuBudgetOn } from "./grpc-gate.js";

/** Number of calls that a connection may open without delay before it has authenticated. */
const UNAUTHENTICATED_CALLS_MAX = 64;
/**
 * An unauthenticated connection that opens more calls than this is closed immediately. The limit is higher than the
 * number of concurrent calls a client is allowed.
 */
const BURST_CALLS_MAX = 1_024;
/**
 * Maximum length of the `grpc-timeout` header. A valid value has at most eight digits and a unit, and grpc-js is slow
 * to parse long ones.
 */
const TIMEOUT_LENGTH_MAX = 16;
/** Estimated CPU time to open and close a call. The work is spread over too many callbacks to measure. */
const CALL_MS = 0.3;

/** Replaces the current `stream` listeners of `server`, and forwards to them only the calls that pass screening. */
export function screenCalls(
  server: Http2Server,
  unauthenticated: UnauthenticatedConnections,
  clock: Clock,
): void {
  const listeners = server.listeners("stream");
  const counts = new WeakMap<Http2Session, number>();

  const letIn = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void => {
    if (!isAffordable(stream)) return;
    const { "grpc-encoding": encoding = "identity", "grpc-timeout": timeout = "" } = headers;
    // Reject compressed calls, because grpc-js would decompress any number of messages concurrently without charging
    // them to the memory account.
    if (encoding !== "identity")
      return refuse(stream, status.UNIMPLEMENTED, "messages must not be compressed");
    if (timeout.length > TIMEOUT_LENGTH_MAX)
      return refuse(stream, status.INVALID_ARGUMENT, "grpc-timeout is too long");
    // Drop binary metadata. No method uses it, and grpc-js would allocate a Buffer for each comma-separated value.
    for (const name in headers) if (name.endsWith("-bin")) headers[name] = undefined;
    for (const listener of listeners) listener.call(server, stream, headers);
  };

  server.removeAllListeners("stream");
  server.on("stream", (stream, headers) => {
    // Ignore errors, because `close` follows and the client is gone.
    stream.on("error", ignore);
    const { session } = stream;
    if (session === undefined || session.destroyed) return;
    if (unauthenticated.hasAuthenticated(session.socket)) return letIn(stream, headers);
    const count = (counts.get(session) ?? 0) + 1;
    counts.set(session, count);
    if (count <= UNAUTHENTICATED_CALLS_MAX) return letIn(stream, headers);
    if (count > BURST_CALLS_MAX) return session.destroy();
    // A legitimate client's first calls may all arrive before the gate has checked any of them. Wait until the end of
    // the turn, and close the connection only if it is still unauthenticated.
    clock.atTurnEnd(() => {
      if (session.destroyed) return;
      if (!unauthenticated.hasAuthenticated(session.socket)) session.destroy();
      else if (!stream.destroyed) letIn(stream, headers);
    });
  });
}

/**
 * Returns false and refuses the call if the connection's principal has exhausted its CPU budget. Otherwise arranges to
 * charge the call to that budget, signed or not, unless one of the principal's requests is authorized while the call is
 * open (W9).
 */
function isAffordable(stream: ServerHttp2Stream): boolean {
  const session = stream.session!;
  const cpuBudget = cpuBudgetOn(session);
  if (cpuBudget === undefined) return true;
  if (cpuBudget.isExhausted) {
    // Close the connection gracefully, so that open calls can finish. The client retries this call on a new connection,
    // where the gate returns a proper error.
    stream.close(constants.NGHTTP2_REFUSED_STREAM);
    session.close();
    return false;
  }
  const { timesAllowed } = cpuBudget;
  stream.once("close", () => {
    if (cpuBudget.timesAllowed === timesAllowed) cpuBudget.charge(CALL_MS);
  });
  return true;
}

/** Ends a call with a headers-only response, which flow control cannot block. */
export function refuse(stream: ServerHttp2Stream, code: status, message: string): void {
  if (stream.closed || stream.destroyed) return;
  const headers = { "grpc-status": code, "grpc-message": message, "grpc-accept-encoding": "identity" };
  stream.respond({ "content-type": "application/grpc+proto", ...headers }, { endStream: true });
  stream.resume().close();
}

function ignore(): void {}
