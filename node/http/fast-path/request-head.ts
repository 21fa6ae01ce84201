/**
 * The heads of the requests that an SDK sends, read in one pass: the fast path's grammar (see fast-connection.ts). It takes
 * a part of what HTTP/1.1 allows and never more: a request whose end could be in doubt, or that asks for anything but an
 * answer to one POST of a known length, is left to `node:http`, with all that that refuses.
 *
 * RFC 9112, sections 2 to 6; RFC 9110, section 5.
 */
import { headerNameIn } from "../../../access/signatures/header-names.js";
import { addHeader, noHeaders, type RequestHeaders } from "../request-headers.js";

export interface RequestHead {
  readonly headers: RequestHeaders;
  /** Where the body begins in the bytes that were given, and how long it is. */
  readonly bodyStart: number;
  readonly bodyBytes: number;
}

/** More bytes are needed to tell. */
export const INCOMPLETE = Symbol("incomplete");
/** A request that is none of the fast path's, or no request at all. */
export const OTHER = Symbol("other");

/** A longer head is left to `node:http`, which has the same bound. */
export const HEAD_BYTES_MAX = 16 * 1024;

/** More fields than an SDK sends are left to `node:http`, which looks at the first 1000 only. */
const FIELDS_MAX = 100;

const REQUEST_LINE = Buffer.from("POST / HTTP/1.1\r\n");
const HEAD_END = Buffer.from("\r\n\r\n");
const COLON = 0x3a;
const SPACE = 0x20;

/**
 * The field lines after the first line: a token, a colon, visible ASCII and spaces. Neither folded lines nor bytes beyond
 * ASCII; nor tabs, which readers differ about.
 */
const FIELD_LINES = /^.*\r\n(?:[!#$%&'*+\-.^_`|~\w]+:[\x20-\x7e]*\r\n)+$/;

/** Whole and short enough to be a safe integer. */
const LENGTH = /^\d{1,15}$/;

/** Headers that change where a request ends, what its bytes mean, or what becomes of its connection. */
const LEFT_TO_OTHERS = new Set([
  "content-encoding",
  "expect",
  "origin",
  "proxy-connection",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade",
]);

/** What the head at the beginning of `bytes` says. */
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

/** A second one of a header that must be unique is refused in `createHttpServer`. */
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
      return !LEFT_TO_OTHERS.has(name);
  }
}
