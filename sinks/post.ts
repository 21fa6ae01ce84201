/** One HTTP request of a sink. */
import { StartError } from "../core/start-error.js";

const TIMEOUT_MS = 30_000;
const REASON_LENGTH_MAX = 500;
const UNAVAILABLE: ReadonlySet<number> = new Set([401, 403, 404, 408, 425, 429]);

export interface Reply {
  readonly status: number;
  readonly text: string;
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
  // The error of `fetch` would quote the value.
  if (authorization !== undefined && /[\r\n]/.test(authorization.trim()))
    throw new Error("COVEY_SINK_AUTHORIZATION contains a line break");
  const sent = fetch(url, {
    method: "POST",
    // A redirect would be followed with a GET, which delivers nothing.
    redirect: "manual",
    body,
    headers: { ...headers, ...(authorization !== undefined && { authorization }) },
    signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
  });
  const { response, text } = await replyTo(url, sent);
  const { status } = response;
  const isRedirect = status >= 300 && status < 400;
  if (isRedirect) {
    throw new Error(
      `${originOf(url)} returned status ${status}, a redirect to ${originOf(response.headers.get("location") ?? "", url)}`,
    );
  }
  if (isUnavailable(status)) throw new Error(`${originOf(url)} returned status ${status}: ${short(text)}`);
  return { status, text };
}

/** The whole reply. When there is none, the error says why in one line. */
export async function replyTo(
  url: string,
  sent: Promise<Response>,
): Promise<{ readonly response: Response; readonly text: string }> {
  try {
    const response = await sent;
    return { response, text: await response.text() };
  } catch (error) {
    const { message, cause } = error as Error & { cause?: NodeJS.ErrnoException };
    // Of several addresses that were tried, there is a code and no message.
    const reason = cause === undefined ? message : cause.message || cause.code;
    throw new Error(`${originOf(url)} did not respond: ${reason}`, { cause: error });
  }
}

/** The beginning of a reply, for messages. */
export function short(text: string): string {
  return text.length <= REASON_LENGTH_MAX ? text : `${text.slice(0, REASON_LENGTH_MAX)}…`;
}
