/**
 * A prebuilt HTTP request with the headers of a stock AWS SDK. The fields that change between sends are overwritten in
 * place: the item's key and revision, and the invocation id, which the cluster uses to detect retried writes.
 */
import { randomUUID } from "node:crypto";
import {
  CUSTOMER_DIGITS,
  FIRST_REVISION,
  FIRST_SORT_KEY,
  ITEM_DIGITS,
  ITEMS_PER_KEY,
  REVISION_DIGITS,
  SORT_KEY_DIGITS,
} from "./items.js";
import type { RequestSigner } from "./request-signer.js";

const ZERO = "0".charCodeAt(0);
const COUNT_DIGITS = 12;
/** Prefix shared by all invocation ids from this process. */
const INVOCATION_PREFIX = randomUUID().slice(0, -COUNT_DIGITS);
const SIGNED =
  "amz-sdk-invocation-id;amz-sdk-request;content-length;content-type;host;x-amz-content-sha256;x-amz-date;x-amz-target;x-amz-user-agent";

let invocations = 0;

export class HttpRequest {
  readonly #bytes: Buffer;
  readonly #countAt: number;
  readonly #revisionAt: number;
  #itemPlaces: { customer: number; sortKey: number; title: number } | undefined;

  /** `host` is host:port; `input` is DynamoDB JSON. */
  constructor(host: string, operation: string, input: object) {
    const body = Buffer.from(JSON.stringify(input));
    const head = Buffer.from(
      [
        "POST / HTTP/1.1",
        `host: ${host}`,
        "content-type: application/x-amz-json-1.0",
        `content-length: ${body.length}`,
        `x-amz-target: DynamoDB_20120810.${operation}`,
        "x-amz-user-agent: aws-sdk-js/3.1164.0",
        "user-agent: aws-sdk-js/3.1164.0 ua/2.1 os/linux lang/js md/nodejs#20.20.2 api/dynamodb#3.1164.0",
        `amz-sdk-invocation-id: ${INVOCATION_PREFIX}${"0".repeat(COUNT_DIGITS)}`,
        "amz-sdk-request: attempt=1; max=3",
        "x-amz-date: 20261120T120000Z",
        `x-amz-content-sha256: ${"a".repeat(64)}`,
        `authorization: AWS4-HMAC-SHA256 Credential=AKIAEXAMPLE/20261120/us-east-1/dynamodb/aws4_request, SignedHeaders=${SIGNED}, Signature=${"b".repeat(64)}`,
        "connection: keep-alive",
        "",
        "",
      ].join("\r\n"),
    );
    this.#bytes = Buffer.concat([head, body]);
    this.#countAt = head.indexOf(INVOCATION_PREFIX) + INVOCATION_PREFIX.length;
    const revisionAt = body.indexOf(`"${FIRST_REVISION}"`);
    this.#revisionAt = revisionAt < 0 ? -1 : head.length + revisionAt + 1;
  }

  /** Rewrites the request to target the given item (see `items.ts`), or that item's page if the request is a Query. */
  setItem(item: number): this {
    const { customer, sortKey, title } = (this.#itemPlaces ??= {
      customer: this.#after('"customer-'),
      sortKey: this.#after('"sk":{"N":"'),
      title: this.#after('"Order '),
    });
    if (customer > 0) this.#write(Math.floor(item / ITEMS_PER_KEY), customer, CUSTOMER_DIGITS);
    if (sortKey > 0) this.#write(FIRST_SORT_KEY + (item % ITEMS_PER_KEY), sortKey, SORT_KEY_DIGITS);
    if (title > 0) this.#write(item, title, ITEM_DIGITS);
    return this;
  }

  /**
   * Returns the bytes to send, with a new invocation id. They are valid until the next call. Throws RangeError if
   * `revision` is given but the request has no revision field.
   */
  next(revision?: number, signer?: RequestSigner): Buffer {
    this.#write(++invocations, this.#countAt, COUNT_DIGITS);
    if (revision !== undefined) {
      if (this.#revisionAt < 0) throw new RangeError("the request has no revision");
      this.#write(revision, this.#revisionAt, REVISION_DIGITS);
    }
    return signer?.sign(this.#bytes) ?? this.#bytes;
  }

  /** Returns the offset just past `text`, or -1 if the request does not contain it. */
  #after(text: string): number {
    const at = this.#bytes.indexOf(text);
    return at < 0 ? at : at + text.length;
  }

  #write(value: number, at: number, digits: number): void {
    for (let i = digits - 1, rest = value; i >= 0; i--) {
      const tens = Math.floor(rest / 10);
      this.#bytes[at + i] = ZERO + rest - tens * 10;
      rest = tens;
    }
  }
}
