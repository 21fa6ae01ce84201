import { AwsClient } from "aws4fetch";
import type { ObjectStore } from "./json-lines.js";
import { checkedUrl, originOf, send } from "./post.js";

const TIMEOUT_MS = 60_000;

export interface BucketOptions {
  readonly bucket: string;
  /** What the names of all objects begin with. */
  readonly prefix: string;
  readonly region: string;
  /** Of a store other than Amazon's, such as http://localhost:9000. */
  readonly endpoint?: string | undefined;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
}

/** A bucket of any store that speaks the S3 API. */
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
      // The worker tries again.
      retries: 0,
    });
    const base = endpoint?.replace(/\/$/, "") ?? `https://s3.${region}.amazonaws.com`;
    const folder = prefix === "" ? "" : `${prefix.replace(/\/$/, "")}/`;
    this.#url = `${checkedUrl(base, "AWS_SECRET_ACCESS_KEY")}/${bucket}/${folder.split("/").map(encodeURIComponent).join("/")}`;
  }

  async put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    const url = this.#url + name;
    const { sessionToken } = this.#client;
    // The signer's error would quote the value.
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
