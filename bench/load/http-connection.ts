/**
 * A minimal keep-alive HTTP/1.1 connection with one request in flight. An SDK or `node:http` would use more CPU than
 * the server being measured.
 */
import { once } from "node:events";
import { connect, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";

const HEAD_END = Buffer.from("\r\n\r\n");
const CONTENT_LENGTH = /\r\ncontent-length: *(\d+)/i;
const STATUS_AT = "HTTP/1.1 ".length;
const READ_BYTES = 64 * 1024;
const RESPONSE_BYTES_MAX = 32 * 1024 * 1024;
const SILENCE_MS_MAX = 120_000;

export interface HttpResponse {
  readonly status: number;
  /** Valid until the next exchange on the connection. */
  readonly body: Buffer;
}

export class HttpConnection {
  readonly #address: string;
  readonly #ca: string | undefined;
  /** Undefined after the server has closed an idle connection. The next exchange then opens a new one. */
  #socket: Socket | undefined;
  #received: Buffer | undefined;
  /** Total length of the response, including headers. */
  #expectedBytes = 0;
  #bodyAt = 0;
  /** The part of a long response that has not arrived yet: a view of the end of `#received`. */
  #missing: Buffer | undefined;
  #waiting: { resolve: (response: HttpResponse) => void; reject: (error: Error) => void } | undefined;
  #ended: Error | undefined;

  private constructor(address: string, ca: string | undefined) {
    this.#address = address;
    this.#ca = ca;
    this.#socket = this.#connect();
  }

  #connect(): Socket {
    const [address, ca] = [this.#address, this.#ca];
    const colon = address.lastIndexOf(":");
    const buffer = Buffer.allocUnsafeSlow(READ_BYTES);
    const callback = (length: number): boolean => {
      this.#onData(buffer.subarray(0, length));
      // Copy a partial response out of the buffer, because the next read overwrites it.
      if (this.#received?.buffer === buffer.buffer) this.#received = Buffer.from(this.#received);
      return true;
    };
    // `onread` avoids an allocation and the stream overhead for every response.
    const target = {
      host: address.slice(0, colon),
      port: Number(address.slice(colon + 1)),
      onread: { buffer, callback },
    };
    const name = isIP(target.host) === 0 && { servername: target.host };
    const socket = (ca === undefined ? connect(target) : connectTls({ ...target, ...name, ca })).setNoDelay();
    const onLost = (error: Error): void => {
      socket.destroy();
      if (socket !== this.#socket) return;
      if (this.#waiting === undefined) this.#socket = undefined;
      else this.#end(error);
    };
    socket.on("error", onLost);
    for (const event of ["end", "close"])
      socket.on(event, () => onLost(new Error("the server closed the connection")));
    return socket.setTimeout(SILENCE_MS_MAX, () => onLost(new Error(`${address} does not respond`)));
  }

  /** Connects to `address` (host:port), using TLS if `ca` is given. Rejects if the connection fails. */
  static async open(address: string, ca?: string): Promise<HttpConnection> {
    const connection = new HttpConnection(address, ca);
    await once(connection.#socket!, "connect");
    return connection;
  }

  /**
   * Sends a request and resolves to its response. `request` must not be modified until then. Rejects if the connection
   * closes meanwhile, or the server is silent for two minutes.
   */
  exchange(request: Buffer): Promise<HttpResponse> {
    if (this.#ended) return Promise.reject(this.#ended);
    return new Promise((resolve, reject) => {
      this.#waiting = { resolve, reject };
      (this.#socket ??= this.#connect()).write(request);
    });
  }

  close(): void {
    this.#end(new Error("the connection was closed"));
    this.#socket?.destroy();
  }

  #onData(chunk: Buffer): void {
    if (this.#missing !== undefined) {
      this.#missing = this.#missing.subarray(chunk.copy(this.#missing));
      if (this.#missing.length === 0) this.#complete(this.#received!);
      return;
    }
    const received = this.#received ? Buffer.concat([this.#received, chunk]) : chunk;
    this.#received = received;
    if (!this.#readHead(received)) return;
    if (received.length >= this.#expectedBytes) return this.#complete(received);
    this.#received = Buffer.allocUnsafe(this.#expectedBytes);
    this.#missing = this.#received.subarray(received.copy(this.#received));
  }

  #complete(received: Buffer): void {
    const response = {
      status:
        (received[STATUS_AT]! - 48) * 100 +
        (received[STATUS_AT + 1]! - 48) * 10 +
        received[STATUS_AT + 2]! -
        48,
      body: received.subarray(this.#bodyAt, this.#expectedBytes),
    };
    this.#received = undefined;
    this.#missing = undefined;
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.resolve(response);
  }

  /** Parses the headers. Returns false if they are incomplete or invalid. */
  #readHead(received: Buffer): boolean {
    const headEnd = received.indexOf(HEAD_END);
    if (headEnd < 0) return false;
    const length = Number(CONTENT_LENGTH.exec(received.toString("latin1", 0, headEnd))?.[1]);
    if (!(length <= RESPONSE_BYTES_MAX)) {
      this.#end(new Error("response without a valid Content-Length"));
      this.close();
      return false;
    }
    this.#bodyAt = headEnd + HEAD_END.length;
    this.#expectedBytes = this.#bodyAt + length;
    return true;
  }

  #end(error: Error): void {
    this.#ended ??= error;
    this.#waiting?.reject(this.#ended);
    this.#waiting = undefined;
  }
}
