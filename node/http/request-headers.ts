/**
 * The headers that the DynamoDB endpoint looks at, picked in one pass. `IncomingMessage.headers` would build an
 * object with every header of every request, the dozen that nobody reads included.
 */
export interface RequestHeaders {
  /** All of them, lower-case names and values in turn: a signature may cover any. */
  readonly raw: string[];
  host: string | undefined;
  /** Only a browser sends it. */
  origin: string | undefined;
  /** Of `Sec-Fetch-Site`, which only a browser sends. */
  fetchSite: string | undefined;
  contentType: string | undefined;
  contentEncoding: string | undefined;
  /** In bytes, as claimed; `undefined` when the body comes in chunks. */
  contentLength: number | undefined;
  acceptEncoding: string | undefined;
  target: string | undefined;
  authorization: string | undefined;
  /** Whether the request says when it was signed. */
  dated: boolean;
  /** The SDK's id of the call, the same over its retries. */
  invocationId: string | undefined;
  /** Which attempt of the SDK's this is, as `attempt=1; max=3`. */
  sdkRequest: string | undefined;
  /** The client's place in a trace of its own (W3C Trace Context). */
  traceparent: string | undefined;
}

/** Of a request whose head is yet to be read; `addHeader` fills them in. */
export function noHeaders(): RequestHeaders {
  return {
    raw: [],
    host: undefined,
    origin: undefined,
    fetchSite: undefined,
    contentType: undefined,
    contentEncoding: undefined,
    contentLength: undefined,
    acceptEncoding: undefined,
    target: undefined,
    authorization: undefined,
    dated: false,
    invocationId: undefined,
    sdkRequest: undefined,
    traceparent: undefined,
  };
}

/** `raw` alternates names and values, as `IncomingMessage.rawHeaders` does. */
export function readRequestHeaders(raw: readonly string[]): RequestHeaders {
  const headers = noHeaders();
  for (let i = 0; i + 1 < raw.length; i += 2) addHeader(headers, raw[i]!.toLowerCase(), raw[i + 1]!);
  return headers;
}

/** `name` is in lower case. Of a repeated header the first counts, unless it is a list in several lines. */
export function addHeader(headers: RequestHeaders, name: string, value: string): void {
  headers.raw.push(name, value);
  switch (name) {
    case "host":
      headers.host ??= value;
      break;
    case "x-amz-target":
      headers.target ??= value;
      break;
    case "content-type":
      headers.contentType ??= value;
      break;
    case "authorization":
      headers.authorization ??= value;
      break;
    case "amz-sdk-request":
      headers.sdkRequest ??= value;
      break;
    case "amz-sdk-invocation-id":
      headers.invocationId ??= value;
      break;
    case "origin":
      headers.origin ??= value;
      break;
    case "sec-fetch-site":
      headers.fetchSite ??= value;
      break;
    case "traceparent":
      headers.traceparent ??= value;
      break;
    case "content-encoding":
      headers.contentEncoding ??= value;
      break;
    case "date":
    case "x-amz-date":
      headers.dated = true;
      break;
    case "content-length":
      // Whoever split the head has already refused anything but digits, and a second one.
      headers.contentLength ??= Number(value);
      break;
    case "accept-encoding":
      headers.acceptEncoding = joined(headers.acceptEncoding, value);
  }
}

function joined(before: string | undefined, value: string): string {
  return before === undefined ? value : `${before},${value}`;
}
