/**
 * The gate on the gRPC port (A6). It stands before every method of the server, and no message of a call is read before its
 * signature is verified. A method that is not listed here is refused.
 */
import {
  ServerInterceptingCall,
  type Metadata,
  type ServerInterceptingCallInterface,
  type ServerInterceptor,
} from "@grpc/grpc-js";
import type { Http2Session, ServerHttp2Stream } from "node:http2";
import type { Clock } from "../../core/clock.js";
import type { Strangers } from "../../core/connections/strangers.js";
import { CoveyError } from "../../core/errors.js";
import {
  clusterService,
  databaseService,
  OPERATION_ID_METADATA,
  SIGNING_SERVICE,
  storesService,
} from "../../proto/services.js";
import { errorOfAttempt } from "../attempt.js";
import { serviceError } from "./status.js";
import type { Logger } from "../logging.js";
import { allowanceExhausted, type Allowance } from "../security/allowance.js";
import type { Connection, Gate, GateRequest } from "../security/gate.js";
import { ownerOf, passEnded, type Pass } from "../security/pass.js";

interface Rule {
  /** Absent: any principal may open the call. */
  readonly action?: string;
}

const RULES: ReadonlyMap<string, Rule> = new Map([
  // Their operations declare what they need.
  ...Object.values(databaseService).map(({ path }): [string, Rule] => [path, {}]),
  // Every client routes by it and probes connections with it, so it never waits for a refresh of the identities (F6).
  [clusterService.GetTopology.path, {}],
  [clusterService.GetStatus.path, { action: "covey:Read" }],
]);

const SERVICES = [SIGNING_SERVICE];
const NO_BODY = new Uint8Array(0);
/** How often an idle stream's credentials are looked up. */
const RENEWAL_MS = 1_000;
/** How long it then has to answer what is in progress. */
const ENDING_MS = 60_000;
/** About what the library spends on a message, however short. */
const MESSAGE_MS = 0.02;

const allowances = new WeakMap<Http2Session, Allowance | undefined>();
const passes = new WeakMap<Metadata, Pass>();
const endings = new WeakMap<Metadata, () => void>();

/** Undefined if the server has no gate. */
export function passOf(call: { readonly metadata: Metadata }): Pass | undefined {
  return passes.get(call.metadata);
}

/** Of the principal that has last signed a call on the connection. */
export function allowanceOn(session: Http2Session): Allowance | undefined {
  return allowances.get(session);
}

/** Lets a stream end itself when its credentials end. Otherwise it is cut off. */
export function onPassEnd(call: { readonly metadata: Metadata }, end: () => void): void {
  endings.set(call.metadata, end);
}

export interface GrpcGateOptions {
  readonly gate: Gate;
  /** Told of each connection on which a call is let in. */
  readonly strangers: Strangers;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Must be the server's first interceptor. */
export function gateInterceptor(options: GrpcGateOptions): ServerInterceptor {
  return ({ path, responseStream }, call) =>
    // The library needs no more than the interface.
    isPeers(path, call)
      ? (call as ServerInterceptingCall)
      : new GatedCall(path, call, options).intercept(responseStream);
}

/** Nodes identify themselves by their certificates (C2). The handler would first let a stranger send a whole message. */
function isPeers(path: string, call: ServerInterceptingCallInterface): boolean {
  if (path !== storesService.Compare.path) return false;
  const { encrypted } = connectionOf(streamOf(call).session?.socket ?? {});
  return encrypted !== true || call.getAuthContext().sslPeerCertificate !== undefined;
}

/** The library offers no other way to close a stream or connection that its client keeps open. */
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
  #pass: Pass | undefined;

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
              (pass) => {
                if (this.#stream.closed || this.#stream.destroyed || this.#stream.headersSent) return;
                this.#pass = pass;
                passes.set(metadata, pass);
                if (pass.allowance !== undefined) this.#chargeDecoding(pass.allowance, metadata);
                if (isStream) this.#endWith(pass, metadata);
                next(metadata);
              },
              (error: unknown) => this.#refuse(error, metadata),
            );
          },
          // A unary call runs now, which may be long after its opening, or after the node was frozen (F6).
          onReceiveHalfClose: (next) => {
            const proceed = (): void => {
              if (this.#isStillAllowed()) next();
            };
            const confirmation = action === undefined ? undefined : this.#pass?.authorize?.confirm?.();
            if (confirmation === undefined) proceed();
            else confirmation.then(proceed).catch((error: unknown) => this.#refuse(error));
          },
        }),
    });
  }

  async #admit(metadata: Metadata): Promise<Pass> {
    const { gate, strangers } = this.#options;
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
    const pass = gate.admit(request, await gate.check(request), NO_BODY);
    if (session !== undefined) allowances.set(session, pass.allowance);
    if (pass.allowance?.isExhausted === true) throw allowanceExhausted();
    strangers.trust(connection, ownerOf(pass));
    const rule = RULES.get(this.#path);
    if (rule === undefined)
      throw new CoveyError("AccessDeniedException", `calls to ${this.#path} are not allowed`);
    if (rule.action !== undefined) pass.authorize?.({ action: rule.action, resource: "*" });
    return pass;
  }

  /** The library decodes a message before any interceptor sees it (W9). */
  #chargeDecoding(allowance: Allowance, metadata: Metadata): void {
    const call = this.#call as unknown as { handler: { deserialize(bytes: Buffer): unknown } };
    const { handler } = call;
    let refusal: CoveyError | undefined;
    const deserialize = (bytes: Buffer): unknown => {
      if (refusal === undefined && !allowance.admitDecoding()) {
        // Earlier calls of a pipeline lose their replies.
        refusal = allowanceExhausted(this.#name === "Pipeline" ? "unknown" : "none");
        this.#refuse(refusal, metadata);
      }
      if (refusal !== undefined) throw refusal;
      allowance.charge(MESSAGE_MS);
      allowance.start();
      try {
        return handler.deserialize(bytes);
      } finally {
        allowance.stop();
      }
    };
    call.handler = { ...handler, deserialize };
  }

  /** Refuses the call if not. Operations of the database are judged when they run. */
  #isStillAllowed(): boolean {
    const action = RULES.get(this.#path)?.action;
    if (action === undefined) return true;
    try {
      if (this.#pass?.renew() !== true) throw passEnded();
      this.#pass.authorize?.({ action, resource: "*" });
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
    // A call that stays open would hold one of the clients' places (grpc-connections.ts).
    this.#stream.close();
    if (session?.destroyed === false && gate.mustClose(connectionOf(session.socket))) session.close();
  }

  #endWith(pass: Pass, metadata: Metadata): void {
    const { clock } = this.#options;
    let stop = clock.every(RENEWAL_MS, () => {
      if (pass.renew()) return;
      stop();
      stop = clock.after(ENDING_MS, () => this.#stream.destroy());
      const end = endings.get(metadata);
      if (end !== undefined) end();
      else this.#call.sendStatus(serviceError(passEnded()));
    });
    this.#stream.once("close", () => stop());
  }
}

const connections = new WeakMap<Connection, Connection>();

/** A copy, made once: the socket of an HTTP/2 session throws when it is read after the session has ended. */
function connectionOf(socket: Connection): Connection {
  if (!connections.has(socket)) {
    const { localAddress, remoteAddress, remotePort, encrypted } = socket;
    connections.set(socket, { localAddress, remoteAddress, remotePort, encrypted });
  }
  return connections.get(socket)!;
}
