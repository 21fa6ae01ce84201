/** Requests with a JSON body to the admin port, and how they are refused: {"error":{"code","message"}}. */
import type { IncomingMessage } from "node:http";
import { z } from "zod";

export interface JsonAnswer {
  readonly status: number;
  readonly body: unknown;
  /** The methods of the path, when it was asked for by another one. */
  readonly allow?: string;
}

const BODY_BYTES_MAX = 64 * 1024;

/** Why the request cannot be read as JSON, if it cannot. */
export function checkJson(request: IncomingMessage): JsonAnswer | undefined {
  // A page in an operator's browser can send other types across sites, but not this one.
  if ((request.headers["content-type"] ?? "").startsWith("application/json")) return undefined;
  return failure(415, "SerializationException", "Content-Type must be application/json");
}

/** Throws SyntaxError for what is no JSON, RangeError for what is too long. */
export async function readJson(request: IncomingMessage): Promise<unknown> {
  return JSON.parse((await readBytes(request)).toString("utf8"));
}

const bodies = new WeakMap<IncomingMessage, Promise<Buffer>>();

/** The same bytes for the gate and for the page. Rejects with RangeError for what is too long. */
export function readBytes(request: IncomingMessage): Promise<Buffer> {
  if (!bodies.has(request)) bodies.set(request, collect(request));
  return bodies.get(request)!;
}

async function collect(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > BODY_BYTES_MAX)
      throw new RangeError(`the request body has more than ${BODY_BYTES_MAX} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** The answer to a body that `readJson` or a schema has refused. Throws every other error. */
export function requestFailure(error: unknown): JsonAnswer {
  if (error instanceof z.ZodError) return failure(400, "ValidationException", firstProblem(error));
  if (error instanceof SyntaxError) return failure(400, "SerializationException", error.message);
  if (error instanceof RangeError) return failure(413, "SerializationException", error.message);
  throw error;
}

function firstProblem({ issues }: z.ZodError): string {
  const { path, message } = issues[0]!;
  return path.length === 0 ? message : `${path.join(".")}: ${message}`;
}

export function failure(status: number, code: string, message: string): JsonAnswer {
  return { status, body: { error: { code, message } } };
}
