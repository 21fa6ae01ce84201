/**
 * Parses a request's signature details from the `Authorization` header or the query string. Nothing is verified here.
 */
import { CoveyError } from "../../core/errors.js";
import { SIGNATURE_ALGORITHM, signatureDate } from "../../core/signature.js";
import { constantName } from "./header-names.js";

/** The signature details that stay the same across all of a client's requests on a given day. */
export interface Signer {
  readonly accessKeyId: string;
  /** `day/region/service/aws4_request`. */
  readonly scope: string;
  readonly day: string;
  readonly service: string;
  /** Semicolon-separated header names, as sent. */
  readonly signedHeaders: string;
  readonly headerNames: readonly string[];
  /** The text that precedes each header's value in the canonical request. */
  readonly lineStarts: readonly string[];
}

/** Limits the work per request, because each signed header requires a scan of all headers. SDKs sign about ten. */
const SIGNED_HEADERS_MAX = 64;

/** Parses an `Authorization` header. Throws IncompleteSignatureException or InvalidSignatureException. */
export function readAuthorization(authorization: string): { signer: Signer; signature: string } {
  const algorithm = authorization.split(" ", 1)[0]!;
  const parameters = new Map<string, string>();
  for (const pair of authorization.slice(algorithm.length).split(",")) {
    const [, name, value] = /^ *(Credential|SignedHeaders|Signature)=(\S+) *$/.exec(pair) ?? [];
    if (name === undefined || parameters.has(name))
      throw incomplete(`'${pair.trim()}' not a valid key=value pair in Authorization header.`);
    parameters.set(name, value!);
  }
  const get = (name: string): string => parameters.get(name) ?? "";
  return {
    signer: signerOf(algorithm, get("Credential"), get("SignedHeaders")),
    signature: get("Signature"),
  };
}

/**
 * Validates the algorithm, credential and signed header list, and builds a `Signer` from them. Throws
 * IncompleteSignatureException or InvalidSignatureException.
 */
export function signerOf(algorithm: string, credential: string, signedHeaders: string): Signer {
  if (algorithm !== SIGNATURE_ALGORITHM) throw incomplete(`Unsupported AWS 'algorithm': '${algorithm}'.`);
  const parts = credential.split("/");
  if (parts.length !== 5) {
    throw incomplete(
      `Credential must have exactly 5 slash-delimited elements, e.g. keyid/date/region/service/term, got '${credential}'`,
    );
  }
  const [accessKeyId, day, , service, terminator] = parts as [string, string, string, string, string];
  const headerNames = signedHeaders.split(";");
  if (headerNames.length > SIGNED_HEADERS_MAX)
    throw incomplete(`At most ${SIGNED_HEADERS_MAX} headers may be signed.`);
  if (new Set(headerNames).size < headerNames.length) throw incomplete("A header may be signed only once.");
  if (!headerNames.includes("host"))
    throw incomplete("'Host' or ':authority' must be a 'SignedHeader' in the AWS Authorization.");
  if (terminator !== "aws4_request")
    throw invalid(
      `Credential should be scoped with a valid terminator: 'aws4_request', not '${terminator}'. `,
    );
  const lineStarts = headerNames.map((name) => ["\n", name, ":"].join(""));
  return {
    accessKeyId,
    scope: parts.slice(1).join("/"),
    day,
    service,
    signedHeaders,
    headerNames: headerNames.map(constantName),
    lineStarts,
  };
}

/** Parses a date such as `20150830T123600Z` into Unix milliseconds. Throws IncompleteSignatureException. */
export function epochMsOf(date: string): number {
  const epochMs = Date.parse(date.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/, "$1-$2-$3:$4:$5"));
  if (!Number.isNaN(epochMs) && signatureDate(epochMs) === date) return epochMs;
  throw incomplete(
    `Date must be in ISO-8601 'basic format'. Got '${date}'. See http://en.wikipedia.org/wiki/ISO_8601`,
  );
}

/**
 * Returns a header's value, joining repeated headers with commas. `rawHeaders` alternates names and values, and `name`
 * must be lowercase.
 */
export function headerValue(rawHeaders: readonly string[], name: string): string | undefined {
  let value: string | undefined;
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const sent = rawHeaders[i]!;
    if (sent.length !== name.length || (sent.charCodeAt(0) | 0x20) !== (name.charCodeAt(0) | 0x20)) continue;
    if (sent !== name && sent.toLowerCase() !== name) continue;
    value = value === undefined ? rawHeaders[i + 1] : `${value},${rawHeaders[i + 1]}`;
  }
  return value;
}

export function incomplete(message: string): CoveyError {
  return new CoveyError("IncompleteSignatureException", message);
}

export function invalid(message: string): CoveyError {
  return new CoveyError("InvalidSignatureException", message);
}
