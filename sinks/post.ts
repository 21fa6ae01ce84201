/** HTTP helpers for sinks. */
import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { unescape } from "node:querystring";
import { text as readText } from "node:stream/consumers";
import { TLS_SETTINGS } from "../core/connections/tls-settings.js";
import { StartError } from "../core/start-error.js";

const TIMEOUT_MS = 30_000;
const REASON_LENGTH_MAX = 500;
/**
 * Splits secrets into words, which are redacted individually. A receiver that echoes a secret may escape the characters
 * between words in many different ways.
 */
const WORDS = /[\w-]{4,}/g;
const UNAVAILABLE: ReadonlySet<number> = new Set([401, 403, 404, 408, 425, 429]);

export interface Reply {
  readonly status: number;
  readonly location: string | undefined;
  /** The full body. It may contain the request's secrets, so use `excerpt` in messages. */
  readonly text: string;
  /** The start of the body, with the request's secrets redacted. */
  readonly excerpt: string;
}

/**
 * Whether the status means that the receiver or a proxy is unavailable or denies access, rather than rejecting the
 * payload.
 */
export function isUnavailable(status: number): boolean {
  return status >= 500 || UNAVAILABLE.has(status);
}

/**
 * Returns the URL's origin, for use in messages and logs. The path and query are omitted because they may contain a
 * token.
 */
export function originOf(url: string, base?: string): string {
  return URL.canParse(url, base) ? new URL(url, base).origin : "an invalid URL";
}

/** Returns `url`. Throws StartError if it is not an HTTP(S) URL or if it contains credentials. */
export function checkedUrl(url: string, credentialsVariable = "COVEY_SINK_AUTHORIZATION"): string {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol !== "http:" && parsed?.protocol !== "https:")
    throw new StartError("configuration", "the URL is not an http:// or https:// URL");
  if (parsed.username !== "" || parsed.password !== "")
    throw new StartError("configuration", `the URL contains a password: set ${credentialsVariable} instead`);
  return url;
}

/**
 * Sends a POST request. Rejects if there is no response, or on a redirect, a server error or any other failure that is
 * not caused by the payload.
 */
export async function post(
  url: string,
  request: {
    readonly body: string;
    readonly headers: Readonly<Record<string, string>>;
    /** Value of the Authorization header. */
    readonly authorization: string | undefined;
    readonly signal: AbortSignal;
  },
): Promise<Reply> {
  const { body, headers, authorization, signal } = request;
  const reply = await send(url, {
    method: "POST",
    body,
    headers: { ...headers, ...(authorization !== undefined && { authorization: authorization.trim() }) },
    secrets: [url.replace(/^\w+:\/\/[^/?]*/, ""), authorization],
    signal,
    timeoutMs: TIMEOUT_MS,
  });
  const { status, location = "", excerpt } = reply;
  if (status >= 300 && status < 400)
    throw new Error(`${originOf(url)} returned status ${status}, a redirect to ${originOf(location, url)}`);
  if (isUnavailable(status)) throw new Error(`${originOf(url)} returned status ${status}: ${excerpt}`);
  return reply;
}

/**
 * Sends a request and resolves to the full response, without following redirects. Rejects with a one-line reason if
 * there is no response. Avoids `fetch`, which has no cipher suite option and includes headers in its errors.
 */
export async function send(
  url: string,
  request: {
    readonly method: string;
    readonly body: string | Uint8Array;
    readonly headers: Readonly<Record<string, string>>;
    /** Strings to redact from the response excerpt. */
    readonly secrets: readonly (string | undefined)[];
    readonly signal: AbortSignal;
    readonly timeoutMs: number;
  },
): Promise<Reply> {
  const { method, body, secrets, timeoutMs } = request;
  const timeout = AbortSignal.timeout(timeoutMs);
  const signal = AbortSignal.any([request.signal, timeout]);
  const headers = { "user-agent": "covey", ...request.headers };
  try {
    const open = new URL(url).protocol === "https:" ? httpsRequest : httpRequest;
    const outgoing = open(url, { ...TLS_SETTINGS, method, headers, signal });
    // Ignore error events here. Errors before the headers reject `once`, and later ones fail the body read.
    outgoing.on("error", () => undefined);
    const [response] = (await once(outgoing.end(body), "response", { signal })) as [IncomingMessage];
    const text = await readText(response);
    const {
      statusCode,
      headers: { location },
    } = response;
    return { status: statusCode!, location, text, excerpt: excerptOf(text, secrets) };
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    // Fall back to the error code, because the message is empty if several addresses were tried.
    const reason = timeout.aborted ? `timed out after ${timeoutMs / 1_000} s` : message.trim() || code;
    throw new Error(`${originOf(url)} did not respond: ${reason}`, { cause: error });
  }
}

function excerptOf(text: string, secrets: readonly (string | undefined)[]): string {
  const all = secrets.join(" ");
  const words: string[] = `${all} ${unescape(all)}`.match(WORDS) ?? [];
  // Truncate only after redacting, so that a secret that straddles the length limit is still redacted.
  let excerpt = text.slice(0, REASON_LENGTH_MAX + all.length);
  const isCut = excerpt.length > REASON_LENGTH_MAX;
  for (const word of words.sort((a, b) => b.length - a.length))
    excerpt = excerpt.replaceAll(word, "*".repeat(word.length));
  return isCut ? `${excerpt.slice(0, REASON_LENGTH_MAX)}…` : excerpt;
}
