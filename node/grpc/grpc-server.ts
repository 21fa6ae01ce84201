/**
 * A gRPC server and its life: binds, serves the services it is given, and stops by letting calls finish for a bounded
 * time. What the services do is theirs.
 */
import {
  logVerbosity,
  Server,
  ServerCredentials,
  setLogVerbosity,
  type ServerInterceptor,
  type ServerOptions,
  type ServiceDefinition,
  type UntypedServiceImplementation,
} from "@grpc/grpc-js";
import type { Http2Server, ServerHttp2Stream } from "node:http2";
import type { Clock } from "../../core/clock.js";
import { MESSAGE_BYTES_MAX } from "../../proto/services.js";
import { listenProblem } from "../listener.js";
import { http2ServersOf, type GrpcIntake } from "./grpc-intake.js";
import type { NodeTls } from "../tls/node-tls.js";
import { TlsAcceptor } from "../tls/tls-acceptor.js";

export interface GrpcService {
  readonly definition: ServiceDefinition;
  readonly implementation: UntypedServiceImplementation;
  /** The server stops: end long-lived streams once what is in flight on them is answered. */
  drain?(): void;
}

/** By path: methods that speak gRPC on the HTTP/2 stream themselves. The intake sees their calls; the gate does not. */
export type BareMethods = ReadonlyMap<string, (stream: ServerHttp2Stream) => void>;

export interface GrpcServerOptions {
  readonly host: string;
  /** 0 lets the operating system choose. */
  readonly port: number;
  readonly services: readonly GrpcService[];
  readonly bareMethods?: BareMethods | undefined;
  /** What watches over messages and answers; absent: they are bounded in length only. */
  readonly intake?: GrpcIntake | undefined;
  /** Stands before every method; absent: no call needs a signature. */
  readonly gate?: ServerInterceptor | undefined;
  readonly clock: Clock;
  /** Absent: plaintext. */
  readonly tls?: NodeTls | undefined;
  /** How long calls may take to finish once `stop` was called, in milliseconds. Then they are cut. */
  readonly shutdownGraceMs: number;
}

export interface GrpcServer {
  /** Resolves to the port bound. Rejects with StartError when the address cannot be had. */
  start(): Promise<{ port: number }>;
  /** From now on no more connections, and no more calls on those that are there. Calls that are under way go on. */
  drain(): void;
  /** Drains, if that was not begun, and resolves when the last call has ended: at most `shutdownGraceMs` after. */
  stop(): Promise<void>;
}

const OPTIONS: ServerOptions = {
  "grpc.max_receive_message_length": MESSAGE_BYTES_MAX,
  "grpc.max_send_message_length": MESSAGE_BYTES_MAX,
  // Finds peers that vanished without a word: without it their streams would stay for hours.
  "grpc.keepalive_time_ms": 10_000,
  "grpc.keepalive_timeout_ms": 5_000,
  // A client needs one stream for all its requests; the bound is for those that make unary calls.
  "grpc.max_concurrent_streams": 1_000,
};

export function createGrpcServer(options: GrpcServerOptions): GrpcServer {
  // The library writes to standard error what it also tells its caller, who says it better.
  setLogVerbosity(logVerbosity.NONE);
  const server = new Server({
    ...OPTIONS,
    interceptors: options.gate ? [options.gate] : [],
  });
  for (const { definition, implementation } of options.services) {
    server.addService(definition, implementation);
  }
  let ended: Promise<void> | undefined;
  let acceptors: TlsAcceptor[] = [];
  const drain = (): Promise<void> => {
    for (const acceptor of acceptors) acceptor.close();
    return (ended ??= shutDown(server, options));
  };
  return {
    start: async () => {
      const bound = await bind(server, options);
      // Still in the turn of the event loop in which the port was bound, so no connection has been accepted.
      const { tls, intake, bareMethods } = options;
      if (bareMethods !== undefined) for (const one of http2ServersOf(server)) serveBare(one, bareMethods);
      if (tls !== undefined)
        acceptors = http2ServersOf(server).map((one) => new TlsAcceptor(one, tls, "h2", intake?.strangers));
      intake?.start(server);
      return bound;
    },
    // Whoever stops the server hears of a failure; a drain alone has nobody to tell.
    drain: () => void drain().catch(() => undefined),
    stop: drain,
  };
}

/** Takes the calls of `methods` away from the `stream` listeners that `server` has now. */
export function serveBare(server: Http2Server, methods: BareMethods): void {
  const listeners = server.listeners("stream");
  server.removeAllListeners("stream");
  server.on("stream", (stream, headers) => {
    const method = methods.get(headers[":path"] ?? "");
    // The library refuses other content types, which a web page could send.
    if (method !== undefined && headers["content-type"]?.startsWith("application/grpc")) method(stream);
    else for (const listener of listeners) listener.call(server, stream, headers);
  });
}

function bind(server: Server, options: GrpcServerOptions): Promise<{ port: number }> {
  const { host, port } = options;
  const address = host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
  return new Promise((resolve, reject) => {
    server.bindAsync(address, ServerCredentials.createInsecure(), (error, bound) => {
      if (!error) {
        resolve({ port: bound });
        return;
      }
      // The library puts the operating system's code into the text and nowhere else.
      const code = /\bE[A-Z_]{4,}\b/.exec(error.message)?.[0];
      const cause: NodeJS.ErrnoException = code === undefined ? error : Object.assign(error, { code });
      reject(listenProblem(cause, { host, port, purpose: "the gRPC endpoint", flag: "--grpc-port" }));
    });
  });
}

function shutDown(server: Server, options: GrpcServerOptions): Promise<void> {
  for (const service of options.services) service.drain?.();
  return new Promise((resolve, reject) => {
    const cancel = options.clock.after(options.shutdownGraceMs, () => {
      server.forceShutdown();
      // The socket of a session that has ended stays open until the other end closes it.
      options.intake?.strangers.closeAll();
    });
    server.tryShutdown((error) => {
      cancel();
      options.intake?.stop();
      if (error) reject(error);
      else resolve();
    });
  });
}
