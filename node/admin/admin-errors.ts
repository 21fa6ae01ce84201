/** Maps errors to the HTTP statuses of the admin port. */
import { abridged, CoveyError, isAccessRefusal, isTransient } from "../../core/errors.js";

/** A failed request: its HTTP status, and the code and message for the body. */
export class HttpError extends Error {
  readonly status: number;
  readonly code: string;
  readonly headers: Readonly<Record<string, string>>;

  constructor(status: number, code: string, message: string, headers: Record<string, string> = {}) {
    super(abridged(message));
    this.name = "HttpError";
    this.status = status;
    this.code = code;
    this.headers = headers;
  }
}

/**
 * Converts an error to an HttpError. Returns undefined for an unexpected error, whose message must not reach the
 * client.
 */
export function toHttpError(error: unknown): HttpError | undefined {
  if (error instanceof CoveyError) return new HttpError(statusOf(error), error.code, error.message);
  return error instanceof HttpError ? error : undefined;
}

function statusOf(error: CoveyError): number {
  if (error.outcome === "unknown" || error.code === "InternalServerError") return 500;
  if (isTransient(error)) return 503;
  if (isAccessRefusal(error)) return 403;
  return error.code === "ResourceNotFoundException" ? 404 : 400;
}
