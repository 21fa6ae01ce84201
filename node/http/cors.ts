/** CORS headers that let web pages from allowed origins read responses (see page-guard.ts). Other origins get none. */

const PREFLIGHT_AGE_SECONDS = 172_800;

/** Returns the headers for every response to a web page, as a flat list. `allowed` is the page's origin, or `*`. */
export function corsHeaders(allowed: string): string[] {
  const headers = ["Access-Control-Allow-Origin", allowed];
  if (allowed !== "*") headers.push("Vary", "Origin");
  headers.push("Access-Control-Expose-Headers", "x-amzn-RequestId,x-amz-crc32");
  return headers;
}

/**
 * Returns the additional headers for a preflight response. They allow every method and header that the browser
 * requests.
 */
export function preflightHeaders(requested: {
  readonly "access-control-request-headers"?: string | undefined;
  readonly "access-control-request-method"?: string | undefined;
}): string[] {
  const response = ["Access-Control-Max-Age", String(PREFLIGHT_AGE_SECONDS)];
  const headers = requested["access-control-request-headers"];
  if (headers) response.push("Access-Control-Allow-Headers", headers);
  const method = requested["access-control-request-method"];
  if (method) response.push("Access-Control-Allow-Methods", method);
  return response;
}
