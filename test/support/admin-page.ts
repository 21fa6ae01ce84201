import { signedFetch } from "./signed-fetch.js";

/**
 * Timeout for fetching a page. It is far longer than any page should take, so it only catches nodes that do not respond
 * at all.
 */
const TIMEOUT_MS = 60_000;

/**
 * Fetches a page from a node's admin port. Uses a new connection every time, because the node could close an idle
 * keep-alive connection just as the request is sent.
 */
export function adminPage(url: string, init: RequestInit = {}): Promise<Response> {
  return signedFetch(url, {
    signal: AbortSignal.timeout(TIMEOUT_MS),
    ...init,
    headers: { ...(init.headers as Record<string, string>), connection: "close" },
  });
}
