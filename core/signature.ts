/** AWS Signature Version 4: signing, and the steps that the verifier in access/signatures shares with it. */
import { createHash, createHmac } from "node:crypto";

export const SIGNATURE_ALGORITHM = "AWS4-HMAC-SHA256";

export interface Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Of temporary credentials. */
  readonly sessionToken?: string | undefined;
}

export interface RequestToSign {
  readonly method: string;
  /** With the query string, percent-encoded as it is sent. */
  readonly path: string;
  /** With `host`. All of them are signed. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
}

export interface SigningOptions {
  readonly credentials: Credentials;
  /** `dynamodb`, `iam` or `sts`; `covey` for the admin port. */
  readonly service: string;
  /** Covey accepts any (A4). */
  readonly region: string;
  /** Milliseconds since the epoch. */
  readonly nowMs: number;
}

/** Returns all headers to send, with names in lower case. They are good for five minutes (A3). */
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

/** Such as `20150830T123600Z`. */
export function signatureDate(epochMs: number): string {
  return new Date(epochMs).toISOString().replace(/[-:]|\.\d+/g, "");
}

/** `scope` is `day/region/service/aws4_request`. */
export function signingKey(secretAccessKey: string, scope: string): Buffer {
  let key: Buffer = Buffer.from(`AWS4${secretAccessKey}`);
  for (const part of scope.split("/")) key = createHmac("sha256", key).update(part).digest();
  return key;
}

/** Two lines of the canonical request: the path, encoded once more, and the sorted query without the signature. */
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

/** Without blanks around it, and with one space for each run of blanks inside it. */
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
