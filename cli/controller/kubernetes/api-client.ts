/**
 * A minimal Kubernetes API client for JSON requests. A client library would add about a hundred times as
 * much code for a handful of requests. Objects are polled instead of watched, because a poll is a few small
 * requests and misses nothing when a connection drops.
 */
import { readFile } from "node:fs/promises";
import { exchange, type RawReply } from "../../../core/connections/http-request.js";

const TIMEOUT_MS = 10_000;

/** The API server refused a request, or did not reply (status 0). */
export class ApiError extends Error {
  readonly status: number;

  constructor(status: number, message: string, options?: { cause?: unknown }) {
    super(message, options);
    this.name = "ApiError";
    this.status = status;
  }

  /** True if the object has changed since it was read, or already exists. */
  get isConflict(): boolean {
    return this.status === 409;
  }
}

export interface ApiServer {
  /** For example "https://10.0.0.1:443", or "http://127.0.0.1:8001" for `kubectl proxy`. */
  readonly url: string;
  /** Both files are reread for every request, because they are rotated while the program runs. */
  readonly tokenFile?: string;
  readonly caFile?: string;
}

export class ApiClient {
  readonly #server: ApiServer;

  constructor(server: ApiServer) {
    this.#server = server;
  }

  /** Resolves to the parsed JSON response. Throws ApiError. */
  async ask(method: "GET" | "POST" | "PUT" | "DELETE", path: string, body?: object): Promise<unknown> {
    const { url, tokenFile, caFile } = this.#server;
    const what = `${method} ${path}`;
    let reply: RawReply;
    try {
      const token = tokenFile === undefined ? undefined : (await readFile(tokenFile, "utf8")).trim();
      const ca = caFile === undefined ? undefined : await readFile(caFile);
      const payload = body === undefined ? undefined : JSON.stringify(body);
      reply = await exchange(new URL(path, url), {
        method,
        body: payload,
        agent: false,
        ca,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        headers: {
          accept: "application/json",
          ...(token !== undefined && { authorization: `Bearer ${token}` }),
          ...(payload !== undefined && {
            "content-type": "application/json",
            "content-length": Buffer.byteLength(payload),
          }),
        },
      });
    } catch (cause) {
      throw new ApiError(0, `no reply from the API server to ${what}: ${(cause as Error).message}`, {
        cause,
      });
    }
    const [status, result] = [reply.status, reply.body.toString()];
    if (status >= 300) throw new ApiError(status, `${what}: ${status} ${messageOf(result)}`);
    return parse(result, what);
  }
}

function parse(response: string, what: string): unknown {
  try {
    return JSON.parse(response);
  } catch (cause) {
    throw new ApiError(0, `${what}: the reply is not JSON`, { cause });
  }
}

/**
 * Extracts the message from a Kubernetes Status object. Falls back to the raw text, because a proxy may respond with
 * something other than JSON.
 */
function messageOf(response: string): string {
  try {
    return String((JSON.parse(response) as { message?: unknown }).message);
  } catch {
    return response.slice(0, 200);
  }
}
