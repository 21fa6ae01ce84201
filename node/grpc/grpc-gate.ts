/**
 * Authentication and authorization for the gRPC port (A6). It intercepts every method, and no message is read before
 * the call's signature is verified. Methods that are not listed here are refused.
 */
import {
  ServerInterceptingCall,
  type Metadata,
  type ServerInterceptingCallInterface,
  type ServerInterceptor,
} from "@grpc/grpc-js";
import type { Http2Session, ServerHttp2Stream } from "node:http2";
import type { CoveyAction } from "../../access/reach.js";
import type { Clock } from "../../core/clock.js";
import type { UnauthenticatedConnections } from "../../core/connections/unauthenticated-connections.js";
import { CoveyError } from "../../core/errors.js";
import {
  clusterService,
  databaseService,
  OPERATION_ID_METADATA,
  SIGNING_SERVICE,
} from "../../proto/services.js";
import { errorOfAttempt } from "../attempt.js";
import { serviceError } from "./status.js";
import type { Logger } from "../logging.js";
import { cpuBudgetExhausted, type CpuBudget } from "../security/cpu-budget.js";
import type { Connection, Gate, GateRequest } from "../security/gate.js";
import { ownerOf, authRevoked, type AuthContext } from "../security/auth-context.js";

interface Rule {
  /** The permission required for the call. If absent, any authenticated principal may make it. */
  readonly action?: CoveyAction;
}

const RULES: ReadonlyMap<string, Rule> = new Map<string, Rule>([
  // Database operations declare their own permissions.
  ...Object.values(databaseService).map(({ path }): [string, Rule] => [path, {}]),
  // GetTopology requires no permission. Clients use it for routing and connection probes, so it must never wait for an
  // identity refresh (F6).
  [clusterService.GetTopology.path, {}],
  [clusterService.GetStatus.path, { action: "covey:Read" }],
]);

const SERVICES = [SIGNING_SERVICE];
const NO_BODY = new Uint8Array(0);
/** Interval for rechecking an idle stream's credentials. */
const RENEWAL_MS = 1_000;
/** Grace period for a stream to finish its requests after its credentials expire. */
const ENDING_MS = 60_000;
/** Approximate fixed CPU cost of a message in grpc-js. */
const MESSAGE_MS = 0.02;

const cpuBudgets = new WeakMap<Http2Session, CpuBudget | undefined>();
const authContexts = new WeakMap<Metadata, AuthContext>();
const cleanups = new WeakMap<Metadata, () => void>();

/** Returns the call's auth context, or undefined if the server has no gate. */
export function authOf(call: { readonly metadata: Metadata }): AuthContext | undefined {
  return authContexts.get(call.metadata);
}

/** Returns the CPU budget of the principal that last signed a call on the connection. */
export function cpuBudgetOn(session: Http2Session): CpuBudget | undefined {
  return cpuBudgets.get(session);
}

/**
 * Registers a callback that ends a stream gracefully when its credentials expire. Without one, the stream is aborted.
 */
export function onAuthRevoked(call: { readonly metadata: Metadata }, end: () => void): void {
  cleanups.set(call.metadata, end);
}

export interface GrpcGateOptions {
  readonly gate: Gate;
  /** The gate marks a connection as authenticated here when it admits one of the connection's calls. */
  readonly unauthenticated: UnauthenticatedConnections;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Creates the interceptor that runs the gate. It must come first in the server's interceptor list. */
export function gateInterceptor(options: GrpcGateOptions): ServerInterceptor {
  return ({ path, responseStream }, call) => new GatedCall(path, call, options).intercept(responseStream);
}

/**
 * Returns the call's internal HTTP/2 stream. grpc-js has no public way to close a stream or connection that the client
 * keeps open.
 */
function streamOf(call: ServerInterceptingCallInterface): ServerHttp2Stream {
  const { stream } = call as { stream?: ServerHttp2Stream };
  if (stream === undefined) throw new Error("grpc-js no longer exposes the HTTP/2 stream of a call");
  return stream;
}

class GatedCall {
  readonly #path: string;
  readonly #name: string;
  readonly #call: ServerInterceptingCallInterface;
  readonly #stream: ServerHttp2Stream;
  readonly #options: GrpcGateOptions;
  #auth: AuthContext | undefined;

  constructor(path: string, call: ServerInterceptingCallInterface, options: GrpcGateOptions) {
    this.#path = path;
    this.#name = path.slice(path.lastIndexOf("/") + 1);
    this.#call = call;
    this.#options = options;
    this.#stream = streamOf(call);
  }

  intercept(isStream: boolean): ServerInterceptingCall {
    const action = RULES.get(this.#path)?.action;
    return new ServerInterceptingCall(this.#call, {
      start: (start) =>
        start({
          onReceiveMetadata: (metadata, next) => {
            this.#admit(metadata).then(
              (auth) => {
                if (this.#stream.closed || this.#stream.destroyed || this.#stream.headersSent) return;
                this.#auth = auth;
                authContexts.set(metadata, auth);
                if (auth.cpuBudget !== undefined) this.#chargeDecoding(auth.cpuBudget, metadata);
                if (isStream) this.#endWith(auth, metadata);
                next(metadata);
              },
              (error: unknown) => this.#refuse(error, metadata),
            );
          },
          // A unary call executes at half-close, so authorize it again here. The call may have been opened long ago, or
          // the node may have been frozen in the meantime (F6).
          onReceiveHalfClose: (next) => {
            const proceed = (): void => {
              if (this.#isStillAllowed()) next();
            };
            const confirmation = action === undefined ? undefined : this.#auth?.authorize?.confirm?.();
            if (confirmation === undefined) proceed();
            else confirmation.then(proceed).catch((error: unknown) => this.#refuse(error));
          },
        }),
    });
  }

  async #admit(metadata: Metadata): Promise<AuthContext> {
    const { gate, unauthenticated } = this.#options;
    const rawHeaders = ["host", this.#call.getHost()];
    for (const [name, values] of Object.entries(metadata.toJSON()))
      if (name !== "host") rawHeaders.push(name, values.join(","));
    const { session } = this.#stream;
    const connection = connectionOf(session?.socket ?? {});
    const request: GateRequest = {
      method: "POST",
      url: this.#path,
      rawHeaders,
      services: SERVICES,
      connection,
      name: this.#name,
    };
    const auth = gate.admit(request, await gate.check(request), NO_BODY);
    if (session !== undefined) cpuBudgets.set(session, auth.cpuBudget);
    if (auth.cpuBudget?.isExhausted === true) throw cpuBudgetExhausted();
    unauthenticated.trust(connection, ownerOf(auth));
    const rule = RULES.get(this.#path);
    if (rule === undefined)
      throw new CoveyError("AccessDeniedException", `calls to ${this.#path} are not allowed`);
    if (rule.action !== undefined) auth.authorize?.({ action: rule.action, resource: "*" });
    return auth;
  }

  /**
   * Wraps the deserializer to charge its CPU time, because grpc-js decodes a message before any interceptor sees it
   * (W9).
   */
  #chargeDecoding(cpuBudget: CpuBudget, metadata: Metadata): void {
    const call = this.#call as unknown as { handler: { deserialize(bytes: Buffer): unknown } };
    const { handler } = call;
    let refusal: CoveyError | undefined;
    const deserialize = (bytes: Buffer): unknown => {
      if (refusal === undefined && !cpuBudget.admitDecoding()) {
        // Refusing a pipeline drops the responses to its earlier calls, so report the outcome as unknown.
        refusal = cpuBudgetExhausted(this.#name === "Pipeline" ? "unknown" : "none");
        this.#refuse(refusal, metadata);
      }
      if (refusal !== undefined) throw refusal;
      cpuBudget.charge(MESSAGE_MS);
      return cpuBudget.charged(() => handler.deserialize(bytes));
    };
    call.handler = { ...handler, deserialize };
  }

  /**
   * Rechecks the call's permission, and refuses the call if the check fails. Skips database operations, which are
   * authorized when they run.
   */
  #isStillAllowed(): boolean {
    const action = RULES.get(this.#path)?.action;
    if (action === undefined) return true;
    try {
      if (this.#auth?.renew() !== true) throw authRevoked();
      this.#auth.authorize?.({ action, resource: "*" });
      return true;
    } catch (error) {
      this.#refuse(error);
      return false;
    }
  }

  #refuse(thrown: unknown, metadata?: Metadata): void {
    const { gate, logger } = this.#options;
    const isBug = !(thrown instanceof CoveyError);
    if (isBug) logger.error({ err: thrown, path: this.#path }, "unhandled error in request");
    const error = isBug
      ? new CoveyError("InternalServerError", "the request failed because of an internal error")
      : thrown;
    const { session, headersSent } = this.#stream;
    const operationId = metadata?.get(OPERATION_ID_METADATA)[0]?.toString();
    if (!headersSent)
      this.#call.sendStatus(
        serviceError(errorOfAttempt({ operation: this.#name, operationId, retry: true }, error)),
      );
    // Close the stream, because an open call would keep occupying a client connection slot (grpc-connections.ts).
    this.#stream.close();
    if (session?.destroyed === false && gate.mustClose(connectionOf(session.socket))) session.close();
  }

  #endWith(auth: AuthContext, metadata: Metadata): void {
    const { clock } = this.#options;
    let stop = clock.every(RENEWAL_MS, () => {
      if (auth.renew()) return;
      stop();
      stop = clock.after(ENDING_MS, () => this.#stream.destroy());
      const end = cleanups.get(metadata);
      if (end !== undefined) end();
      else this.#call.sendStatus(serviceError(authRevoked()));
    });
    this.#stream.once("close", () => stop());
  }
}

const connections = new WeakMap<Connection, Connection>();

/**
 * Returns a cached copy of the socket's properties, because an HTTP/2 session's socket throws when read after the
 * session has ended.
 */
function connectionOf(socket: Connection): Connection {
  if (!connections.has(socket)) {
    const { localAddress, remoteAddress, remotePort, encrypted } = socket;
    connections.set(socket, { localAddress, remoteAddress, remotePort, encrypted });
  }
  return connections.get(socket)!;
}
