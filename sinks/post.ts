/** One HTTP request of a sink. */
import { once } from "node:events";
import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { unescape } from "node:querystring";
import { text as readText } from "node:stream/consumers";
import { TLS_SETTINGS } from "../core/connections/tls-settings.js";
import { StartError } from "../core/start-error.js";

const TIMEOUT_MS = 30_000;
const REASON_LENGTH_MAX = 500;
/** Secrets are hidden word by word, because receivers escape the characters between words in many ways. */
const WORDS = /[\w-]{4,}/g;
const UNAVAILABLE: ReadonlySet<number> = new Set([401, 403, 404, 408, 425, 429]);

export interface Reply {
  readonly status: number;
  readonly location: string | undefined;
  /** The whole body. It may quote the request's secrets, so messages use `excerpt`. */
  readonly text: string;
  /** The beginning of the body, without the request's secrets. */
  readonly excerpt: string;
}

/** The receiver, or something before it, is busy or does not let us in: that is not about what was sent. */
export function isUnavailable(status: number): boolean {
  return status >= 500 || UNAVAILABLE.has(status);
}

/** What messages and logs show of a URL: its path and query may hold a token. */
export function originOf(url: string, base?: string): string {
  return URL.canParse(url, base) ? new URL(url, base).origin : "an invalid URL";
}

/** Returns `url`. Throws StartError unless requests can be sent there. */
export function checkedUrl(url: string, credentialsVariable = "COVEY_SINK_AUTHORIZATION"): string {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol !== "http:" && parsed?.protocol !== "https:")
    throw new StartError("configuration", "the URL is not an http:// or https:// URL");
  if (parsed.username !== "" || parsed.password !== "")
    throw new StartError("configuration", `the URL contains a password: set ${credentialsVariable} instead`);
  return url;
}

/** Rejects when there is no reply, or one that is not about the body: a redirect, a failure of the server, and the like. */
export async function post(
  url: string,
  request: {
    readonly body: string;
    readonly headers: Readonly<Record<string, string>>;
    /** The value of the header of that name. */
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
 * Resolves to the whole reply, and follows no redirect. When there is none, the error says why in one line. It does not use
 * `fetch`, whose cipher suites cannot be chosen and whose errors quote headers.
 */
export async function send(
  url: string,
  request: {
    readonly method: string;
    readonly body: string | Uint8Array;
    readonly headers: Readonly<Record<string, string>>;
    /** Texts to keep out of the reply's excerpt. */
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
    // A failure after the head has arrived also fails the read of the body.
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
    // Of several addresses that were tried, there is a code and no message.
    const reason = timeout.aborted ? `timed out after ${timeoutMs / 1_000} s` : message.trim() || code;
    throw new Error(`${originOf(url)} did not respond: ${reason}`, { cause: error });
  }
}

function excerptOf(text: string, secrets: readonly (string | undefined)[]): string {
  const all = secrets.join(" ");
  const words: string[] = `${all} ${unescape(all)}`.match(WORDS) ?? [];
  // Cut with room to spare, so that a secret at the limit is still whole when it is looked for.
  let excerpt = text.slice(0, REASON_LENGTH_MAX + all.length);
  const isCut = excerpt.length > REASON_LENGTH_MAX;
  for (const word of words.sort((a, b) => b.length - a.length))
    excerpt = excerpt.replaceAll(word, "*".repeat(word.length));
  return isCut ? `${excerpt.slice(0, REASON_LENGTH_MAX)}…` : excerpt;
}
