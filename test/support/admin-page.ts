/** Longer than any page should take. It only catches nodes that do not respond at all. */
const TIMEOUT_MS = 60_000;

/**
 * Fetches a page from a node's admin port on a new connection. The node could close an idle keep-alive connection just
 * as the request is sent.
 */
export function adminPage(url: string, init: RequestInit = {}): Promise<Response> {
  return fetch(url, {
    signal: AbortSignal.timeout(TIMEOUT_MS),
    ...init,
    headers: { ...(init.headers as Record<string, string>), connection: "close" },
  });
}
