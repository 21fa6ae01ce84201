/**
 * Opening and closing of the TCP listeners of a node's HTTP servers: one place that turns what the operating system says
 * into one clear line, and one place that ends a server without cutting off answers or waiting for ever.
 */
import {
  createServer,
  ServerResponse,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerOptions,
} from "node:http";
import type { AddressInfo, Socket } from "node:net";
import type { Clock } from "../core/clock.js";
import { StartError } from "../core/start-error.js";

/** The ports that a node's three servers listen on. */
export interface Ports {
  readonly grpcPort: number;
  readonly httpPort: number;
  readonly adminPort: number;
}

export interface ListenAddress {
  readonly host: string;
  /** 0 lets the operating system choose. */
  readonly port: number;
  /** What listens there, and the setting that moves it, for the message: "the DynamoDB endpoint", "--http-port". */
  readonly purpose: string;
  readonly flag: string;
}

const UNANSWERED_MAX = 32;
const unanswered = new WeakMap<Socket, number>();

/** Counts here, not in a listener, because `node:http` answers some requests by itself. */
class CountedResponse<Request extends IncomingMessage> extends ServerResponse<Request> {
  // `node:http` passes more arguments than its types say.
  constructor(...parameters: [Request]) {
    super(...parameters);
    const [{ socket }] = parameters;
    const count = (unanswered.get(socket) ?? 0) + 1;
    unanswered.set(socket, count);
    if (count > UNANSWERED_MAX) socket.destroy();
    else this.on("finish", () => unanswered.set(socket, unanswered.get(socket)! - 1));
  }
}

/** With two of one of these, a proxy might act on one and the node on the other (RFC 9112, section 3.2). */
const SINGLE_HEADERS: ReadonlySet<string> = new Set([
  "host",
  "authorization",
  "content-type",
  "content-encoding",
  "origin",
  "sec-fetch-site",
  "x-amz-target",
  "amz-sdk-invocation-id",
  "amz-sdk-request",
]);

/** `node:http` silently drops headers beyond this count, and one of those could be the repeated one. */
const HEADERS_MAX = 1_000;

function mayRepeatSingleHeader({ rawHeaders }: IncomingMessage): boolean {
  if (rawHeaders.length >= 2 * HEADERS_MAX) return true;
  const seen = new Set<string>();
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const name = rawHeaders[i]!.toLowerCase();
    if (seen.has(name)) return true;
    if (SINGLE_HEADERS.has(name)) seen.add(name);
  }
  return false;
}

/**
 * A server that refuses a request with two of a header that must be unique, and closes a connection with too many
 * pipelined requests (W7). `node:http` would start them all at once.
 */
export function createHttpServer(options: ServerOptions, handle: RequestListener): Server {
  return createServer({ ...options, ServerResponse: CountedResponse }, (request, response) => {
    if (request.socket.destroyed) return;
    if (mayRepeatSingleHeader(request))
      response.writeHead(400, { Connection: "close", "Content-Length": 0 }).end();
    else handle(request, response);
  });
}

/** Resolves to the port bound. Rejects with StartError when the address cannot be had. */
export function listen(server: Server, address: ListenAddress): Promise<number> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException) => reject(listenProblem(error, address));
    server.once("error", onError);
    server.listen(address.port, address.host, () => {
      server.off("error", onError);
      resolve((server.address() as AddressInfo).port);
    });
  });
}

/** What to tell the operator about a socket that could not be bound. */
export function listenProblem(error: NodeJS.ErrnoException, address: ListenAddress): StartError {
  const { host, port, purpose, flag } = address;
  return new StartError(
    error.code === "EADDRINUSE" ? "port-taken" : "address-unusable",
    `${purpose} cannot listen on ${host}:${port}: ${reasonOf(error, flag)}`,
    { cause: error },
  );
}

function reasonOf({ code, message }: NodeJS.ErrnoException, flag: string): string {
  switch (code) {
    case "EADDRINUSE":
      return `the port is in use; stop the process that uses it, or choose another port with ${flag}`;
    case "EACCES":
      return `permission denied; choose a port from 1024 up with ${flag}`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return "the host is not an address of this machine";
    default:
      return message;
  }
}

/**
 * Stops accepting, closes idle connections at once and the others when their answers are out; what is still open after
 * `graceMs` is cut, by `cut` as well. Resolves when no connection is left.
 */
export function closeServer(
  server: Server,
  clock: Clock,
  graceMs: number,
  cut: () => void = () => undefined,
): Promise<void> {
  if (!server.listening) return Promise.resolve();
  return new Promise((resolve, reject) => {
    const cancel = clock.after(graceMs, () => {
      server.closeAllConnections();
      cut();
    });
    server.close((error) => {
      cancel();
      if (error) reject(error);
      else resolve();
    });
  });
}
