/**
 * Signs prebuilt requests, covering the same headers as the JavaScript SDK. Unlike `signRequest`, it caches the signing
 * key.
 */
import { createHmac, hash } from "node:crypto";
import { SIGNATURE_ALGORITHM, signatureDate, signingKey, type Credentials } from "../../core/signature.js";

const RENEW_MS = 60_000;
const UNSIGNED = /^(user-agent|connection):/;
const REPLACED = /^(x-amz-date|x-amz-content-sha256|authorization):/;

export interface RegionalCredentials extends Credentials {
  /** Defaults to us-east-1. */
  readonly region?: string | undefined;
}

export class RequestSigner {
  readonly #credentials: RegionalCredentials;
  #current: { readonly untilMs: number; readonly date: string; readonly scope: string; readonly key: Buffer };

  constructor(credentials: RegionalCredentials) {
    this.#credentials = credentials;
    this.#current = this.#renewed();
  }

  /** Returns a copy of an `HttpRequest`'s bytes with a valid signature. */
  sign(request: Buffer): Buffer {
    if (Date.now() > this.#current.untilMs) this.#current = this.#renewed();
    const { date, scope, key } = this.#current;
    const headEnd = request.indexOf("\r\n\r\n");
    const bodyHash = hash("sha256", request.subarray(headEnd + 4));
    const lines = request
      .toString("latin1", 0, headEnd)
      .split("\r\n")
      .filter((line) => !REPLACED.test(line));
    lines.push(`x-amz-date: ${date}`, `x-amz-content-sha256: ${bodyHash}`);
    const { sessionToken } = this.#credentials;
    if (sessionToken) lines.push(`x-amz-security-token: ${sessionToken}`);
    const signed = lines.filter((line, i) => i > 0 && !UNSIGNED.test(line)).sort();
    const names = signed.map((line) => line.slice(0, line.indexOf(":"))).join(";");
    const canonical = `POST\n/\n\n${signed.join("\n").replaceAll(": ", ":")}\n\n${names}\n${bodyHash}`;
    const text = `${SIGNATURE_ALGORITHM}\n${date}\n${scope}\n${hash("sha256", canonical)}`;
    const signature = createHmac("sha256", key).update(text).digest("hex");
    lines.push(
      `authorization: ${SIGNATURE_ALGORITHM} Credential=${this.#credentials.accessKeyId}/${scope}, SignedHeaders=${names}, Signature=${signature}`,
    );
    return Buffer.concat([Buffer.from(lines.join("\r\n"), "latin1"), request.subarray(headEnd)]);
  }

  #renewed() {
    const date = signatureDate(Date.now());
    const scope = `${date.slice(0, 8)}/${this.#credentials.region ?? "us-east-1"}/dynamodb/aws4_request`;
    return {
      untilMs: Date.now() + RENEW_MS,
      date,
      scope,
      key: signingKey(this.#credentials.secretAccessKey, scope),
    };
  }
}
