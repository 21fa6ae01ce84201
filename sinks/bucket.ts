import { AwsClient } from "aws4fetch";
import type { ObjectStore } from "./json-lines.js";
import { checkedUrl, originOf, replyTo, short } from "./post.js";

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
    const sent = this.#client.fetch(url, {
      method: "PUT",
      redirect: "manual",
      body: bytes,
      headers: { "content-type": "application/gzip" },
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
    });
    const { response, text } = await replyTo(url, sent);
    if (!response.ok) throw new Error(`${originOf(url)} returned status ${response.status}: ${short(text)}`);
  }
}
