/**
 * Single-pass parser for the request heads that SDKs send (see fast-connection.ts). It accepts a strict subset of
 * HTTP/1.1. A request with ambiguous framing, or anything other than a plain POST of known length, is left to
 * `node:http` to serve or reject.
 *
 * RFC 9112, sections 2 to 6; RFC 9110, section 5.
 */
import { headerNameIn } from "../../../access/signatures/header-names.js";
import { addHeader, noHeaders, type RequestHeaders } from "../request-headers.js";

export interface RequestHead {
  readonly headers: RequestHeaders;
  /** Offset of the body in the input, and its length. */
  readonly bodyStart: number;
  readonly bodyBytes: number;
}

/** More bytes are needed to parse the head. */
export const INCOMPLETE = Symbol("incomplete");
/** The input is not a fast-path request. */
export const OTHER = Symbol("other");

/** Longer heads go to `node:http`, which has the same limit. */
export const HEAD_BYTES_MAX = 16 * 1024;

/**
 * Requests with more header fields than this go to `node:http`, which reads only the first 1000. SDKs never send this
 * many.
 */
const FIELDS_MAX = 100;

const REQUEST_LINE = Buffer.from("POST / HTTP/1.1\r\n");
const HEAD_END = Buffer.from("\r\n\r\n");
const COLON = 0x3a;
const SPACE = 0x20;

/**
 * Matches the field lines after the request line: a token, a colon, then visible ASCII and spaces. It excludes folded
 * lines, non-ASCII bytes, and tabs, which parsers treat inconsistently.
 */
const FIELD_LINES = /^.*\r\n(?:[!#$%&'*+\-.^_`|~\w]+:[\x20-\x7e]*\r\n)+$/;

/** Matches a Content-Length value that has only digits and is short enough to be a safe integer. */
const LENGTH = /^\d{1,15}$/;

/**
 * Headers that affect message framing, body encoding or the connection. A request with any of them is handed over to
 * `node:http`.
 */
const SLOW_PATH_HEADERS = new Set([
  "content-encoding",
  "expect",
  "origin",
  "proxy-connection",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade",
]);

/** Parses the request head at the start of `bytes`. */
export function readHead(bytes: Buffer): RequestHead | typeof INCOMPLETE | typeof OTHER {
  const compared = Math.min(bytes.length, REQUEST_LINE.length);
  for (let i = 0; i < compared; i++) if (bytes[i] !== REQUEST_LINE[i]) return OTHER;
  const end = bytes.indexOf(HEAD_END);
  if (end < 0) return bytes.length < HEAD_BYTES_MAX ? INCOMPLETE : OTHER;
  if (end >= HEAD_BYTES_MAX) return OTHER;
  const lines = bytes.toString("latin1", 0, end + 2);
  if (!FIELD_LINES.test(lines)) return OTHER;
  const headers = noHeaders();
  let fields = 0;
  for (let at = REQUEST_LINE.length; at < lines.length;) {
    if (++fields > FIELDS_MAX) return OTHER;
    let colon = at;
    while (bytes[colon] !== COLON) colon++;
    const lineEnd = lines.indexOf("\r", colon);
    let valueStart = colon + 1;
    while (bytes[valueStart] === SPACE) valueStart++;
    let valueEnd = lineEnd;
    while (valueEnd > valueStart && bytes[valueEnd - 1] === SPACE) valueEnd--;
    const name = headerNameIn(bytes, at, colon);
    const value = lines.slice(valueStart, valueEnd);
    if (!isOrdinary(name, value, headers)) return OTHER;
    addHeader(headers, name, value);
    at = lineEnd + 2;
  }
  const { host, contentLength } = headers;
  if (host === undefined || contentLength === undefined) return OTHER;
  return { headers, bodyStart: end + 4, bodyBytes: contentLength };
}

/**
 * Returns true if the fast path can handle this header. Returns false for a repeat of a header that must be unique, so
 * that `createHttpServer` rejects the request.
 */
function isOrdinary(name: string, value: string, before: RequestHeaders): boolean {
  switch (name) {
    case "host":
      return before.host === undefined;
    case "authorization":
      return before.authorization === undefined;
    case "content-type":
      return before.contentType === undefined;
    case "x-amz-target":
      return before.target === undefined;
    case "amz-sdk-invocation-id":
      return before.invocationId === undefined;
    case "amz-sdk-request":
      return before.sdkRequest === undefined;
    case "sec-fetch-site":
      return before.fetchSite === undefined;
    case "connection":
      return value === "keep-alive" || value.toLowerCase() === "keep-alive";
    case "content-length":
      return before.contentLength === undefined && LENGTH.test(value);
    default:
      return !SLOW_PATH_HEADERS.has(name);
  }
}
