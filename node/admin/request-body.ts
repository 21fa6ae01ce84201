/** Reads and validates the JSON body of an admin request. */
import type { IncomingMessage } from "node:http";
import type { z } from "zod";
import { serializationError, validationError } from "../../core/errors.js";
import { HttpError } from "./admin-errors.js";
import { BODY_BYTES_MAX } from "./api/routes.js";

/**
 * Reads the whole request body. Rejects with HttpError if it is too large, or with the socket's error if the read
 * fails.
 */
export async function readBody(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > BODY_BYTES_MAX) break;
    chunks.push(chunk);
  }
  if (bytes <= BODY_BYTES_MAX) return Buffer.concat(chunks);
  // Discard the rest, or the next request on this connection would never be read.
  request.resume();
  throw new HttpError(
    413,
    "SerializationException",
    `the request body has more than ${BODY_BYTES_MAX} bytes`,
  );
}

/**
 * Parses the body as JSON and validates it against `schema`. Throws HttpError for a wrong content type, and CoveyError
 * for invalid JSON or a schema violation.
 */
export function parseBody(schema: z.ZodType, request: IncomingMessage, body: Buffer): unknown {
  // Require JSON to block cross-site requests. Browsers send some content types cross-site without a CORS preflight,
  // but never this one.
  if (request.headers["content-type"]?.startsWith("application/json") !== true)
    throw new HttpError(415, "SerializationException", "Content-Type must be application/json");
  const result = schema.safeParse(parseJson(body));
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0]!;
  throw validationError(path.length === 0 ? message : `${path.join(".")}: ${message}`);
}

function parseJson(body: Buffer): unknown {
  try {
    return JSON.parse(body.toString());
  } catch (error) {
    throw serializationError((error as SyntaxError).message);
  }
}
