/** A client that writes raw bytes and parses the incoming data as a sequence of responses. */
import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { signedRequest } from "./endpoint.js";

export interface RawResponse {
  readonly status: number;
  /** Status line and headers. */
  readonly head: string;
  readonly body: Buffer;
  readonly text: string;
}

/** Builds an SDK-style request, with `headers` added after the standard ones. */
export function rawRequest(
  body: string | Buffer,
  headers: Record<string, string> = {},
  { line = "POST / HTTP/1.1", operation = "GetItem" } = {},
): Buffer {
  const { length } = Buffer.from(body);
  const all = { host: "a", ...signedRequest(operation), "content-length": String(length), ...headers };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.concat([Buffer.from(`${line}\r\n${lines.join("")}\r\n`), Buffer.from(body)]);
}

/** Yields to the event loop so that the in-process server can read pending data. */
export async function turns(count = 2): Promise<void> {
  for (let i = 0; i < count; i++) await new Promise((resolve) => setImmediate(resolve));
}

export class RawClient {
  readonly socket: Socket;
  /** Resolves when either side closes or resets the connection. */
  readonly closed: Promise<void>;
  #isClosed = false;
  #received: Buffer[] = [];
  /** How many more bytes the current response needs. Joining the chunks before then would take quadratic time. */
  #missingBytes = 0;
  #heard: () => void = () => undefined;

  static async connect(port: number): Promise<RawClient> {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true });
    const client = new RawClient(socket);
    await once(socket, "connect");
    return client;
  }

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.on("error", () => undefined); // Ignore errors. A `close` event follows.
    socket.on("data", (chunk: Buffer) => {
      this.#received.push(chunk);
      this.#missingBytes -= chunk.length;
      this.#heard();
    });
    this.closed = new Promise((resolve) => {
      socket.on("close", () => {
        this.#isClosed = true;
        this.#heard();
        resolve();
      });
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  write(bytes: string | Buffer): void {
    this.socket.write(bytes);
  }

  /** Writes the bytes in pieces that the server receives separately. */
  async writePieces(bytes: Buffer, ends: readonly number[]): Promise<void> {
    let from = 0;
    for (const end of [...ends, bytes.length]) {
      if (end <= from) continue;
      this.socket.write(bytes.subarray(from, end));
      from = end;
      await turns();
    }
  }

  /** Returns the next response. Rejects if the connection closes before it is complete. */
  async respond(): Promise<RawResponse> {
    for (;;) {
      const response = this.#take();
      if (response !== undefined) return response;
      if (this.#isClosed) throw new Error(`the connection was closed after ${JSON.stringify(this.unread())}`);
      await new Promise<void>((resolve) => (this.#heard = resolve));
    }
  }

  /** Returns the received data that has not been parsed as a response yet. */
  unread(): string {
    return Buffer.concat(this.#received).toString("latin1");
  }

  #take(): RawResponse | undefined {
    if (this.#missingBytes > 0) return undefined;
    const bytes = this.#received.length === 1 ? this.#received[0]! : Buffer.concat(this.#received);
    this.#received = bytes.length > 0 ? [bytes] : [];
    const headEnd = bytes.indexOf("\r\n\r\n");
    if (headEnd < 0) return undefined;
    const head = bytes.toString("latin1", 0, headEnd);
    const length = Number(/\r\nContent-Length: (\d+)/i.exec(head)?.[1] ?? 0);
    const end = headEnd + 4 + length;
    this.#missingBytes = end - bytes.length;
    if (this.#missingBytes > 0) return undefined;
    this.#received = bytes.length > end ? [bytes.subarray(end)] : [];
    const body = bytes.subarray(headEnd + 4, end);
    return { status: Number(head.slice(9, 12)), head, body, text: body.toString() };
  }
}
