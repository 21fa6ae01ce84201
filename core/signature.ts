/** Signs requests with AWS Signature Version 4. The verifier in `access/signatures` shares these helpers. */
import { createHash, createHmac } from "node:crypto";

export const SIGNATURE_ALGORITHM = "AWS4-HMAC-SHA256";

export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Set only for temporary credentials. */
  readonly sessionToken?: string | undefined;
}

export interface RequestToSign {
  readonly method: string;
  /** Includes the query string, percent-encoded exactly as sent. */
  readonly path: string;
  /** Must include `host`. All headers are signed. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
}

export interface SigningOptions {
  readonly credentials: Credentials;
  /** `dynamodb`, `iam`, `sts`, or `covey` for the admin port. */
  readonly service: string;
  /** Covey accepts any region (A4). */
  readonly region: string;
  /** Milliseconds since the epoch. */
  readonly nowMs: number;
}

/** Returns all the headers to send, with lower-case names. The signature is valid for five minutes (A3). */
export function signRequest(request: RequestToSign, options: SigningOptions): Record<string, string> {
  const { credentials, service, region } = options;
  const date = signatureDate(options.nowMs);
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(request.headers)) headers[name.toLowerCase()] = value;
  headers["x-amz-date"] = date;
  if (credentials.sessionToken !== undefined) headers["x-amz-security-token"] = credentials.sessionToken;

  const names = Object.keys(headers).sort();
  const canonicalRequest = [
    request.method,
    canonicalTarget(request.path),
    names.map((name) => `${name}:${canonicalHeaderValue(headers[name]!)}\n`).join(""),
    names.join(";"),
    sha256(request.body ?? ""),
  ].join("\n");
  const scope = `${date.slice(0, 8)}/${region}/${service}/aws4_request`;
  const signature = createHmac("sha256", signingKey(credentials.secretAccessKey, scope))
    .update([SIGNATURE_ALGORITHM, date, scope, sha256(canonicalRequest)].join("\n"))
    .digest("hex");
  headers.authorization = `${SIGNATURE_ALGORITHM} Credential=${credentials.accessKeyId}/${scope}, SignedHeaders=${names.join(";")}, Signature=${signature}`;
  return headers;
}

/** Formats a timestamp like `20150830T123600Z`. */
export function signatureDate(epochMs: number): string {
  return new Date(epochMs).toISOString().replace(/[-:]|\.\d+/g, "");
}

/** Derives the signing key for a `scope` of the form `day/region/service/aws4_request`. */
export function signingKey(secretAccessKey: string, scope: string): Buffer {
  let key: Buffer = Buffer.from(`AWS4${secretAccessKey}`);
  for (const part of scope.split("/")) key = createHmac("sha256", key).update(part).digest();
  return key;
}

/**
 * Returns two lines of the canonical request: the double-encoded path, and the sorted query string without the
 * signature.
 */
export function canonicalTarget(target: string): string {
  if (target === "/") return "/\n";
  const queryAt = target.includes("?") ? target.indexOf("?") : target.length;
  const path = target.slice(0, queryAt).split("/").map(percentEncoded).join("/");
  const query = [...new URLSearchParams(target.slice(queryAt))]
    .filter(([name]) => name !== "X-Amz-Signature")
    // A space sorts before every encoded character, so this orders by name and then by value.
    .map(([name, value]) => `${percentEncoded(name)} ${percentEncoded(value)}`)
    .sort();
  return `${path}\n${query.join("&").replaceAll(" ", "=")}`;
}

/** Trims the value and collapses each run of spaces and tabs to one space. */
export function canonicalHeaderValue(value: string): string {
  return value.replace(/[ \t]+/g, " ").replace(/^ | $/g, "");
}

function percentEncoded(text: string): string {
  return encodeURIComponent(text).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}

function sha256(data: string | Uint8Array): string {
  return createHash("sha256").update(data).digest("hex");
}
