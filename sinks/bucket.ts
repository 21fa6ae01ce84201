import { AwsClient } from "aws4fetch";
import type { ObjectStore } from "./json-lines.js";
import { checkedUrl, originOf, send } from "./post.js";

const TIMEOUT_MS = 60_000;

export interface BucketOptions {
  readonly bucket: string;
  /** Prefix for all object names. */
  readonly prefix: string;
  readonly region: string;
  /** URL of an S3-compatible store other than AWS, such as http://localhost:9000. */
  readonly endpoint?: string | undefined;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

/** A bucket in any S3-compatible store. */
export class Bucket implements ObjectStore {
  readonly #client: AwsClient;
  readonly #url: string;

  constructor(options: BucketOptions) {
    const { bucket, prefix, region, endpoint, accessKeyId, secretAccessKey, sessionToken } = options;
    this.#client = new AwsClient({
      accessKeyId,
      secretAccessKey,
      ...(sessionToken !== undefined && { sessionToken }),
      region,
      service: "s3",
      // Disable retries here, because the sink worker handles them.
      retries: 0,
    });
    const base = endpoint?.replace(/\/$/, "") ?? `https://s3.${region}.amazonaws.com`;
    const folder = prefix === "" ? "" : `${prefix.replace(/\/$/, "")}/`;
    this.#url = `${checkedUrl(base, "AWS_SECRET_ACCESS_KEY")}/${bucket}/${folder.split("/").map(encodeURIComponent).join("/")}`;
  }

  async put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    const url = this.#url + name;
    const { sessionToken } = this.#client;
    // Reject a malformed token here, because the signer's own error message would leak the token.
    if (/[\r\n]/.test(sessionToken?.trim() ?? "")) throw new Error("AWS_SESSION_TOKEN contains a line break");
    const signed = await this.#client.sign(url, {
      method: "PUT",
      headers: { "content-type": "application/gzip" },
    });
    const { status, excerpt } = await send(signed.url, {
      method: "PUT",
      body: bytes,
      headers: Object.fromEntries(signed.headers),
      secrets: [sessionToken],
      signal,
      timeoutMs: TIMEOUT_MS,
    });
    if (status >= 300) throw new Error(`${originOf(url)} returned status ${status}: ${excerpt}`);
  }
}
