/**
 * A prepared HTTP request with the headers of a stock AWS SDK. What must differ from one sending to the next stands at a
 * known place and is overwritten there: the invocation id, by which the cluster recognises a repeated write, and the key
 * and revision of the item.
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
/** The first digits of an invocation id, the same for this process. */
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

  /** Makes this the same request for another item of items.ts, or for the page of that item. */
  aimAt(item: number): this {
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

  /** The bytes to send, as a new invocation. They are good until the next call. Throws RangeError when there is no place for a revision. */
  next(revision?: number, signer?: RequestSigner): Buffer {
    this.#write(++invocations, this.#countAt, COUNT_DIGITS);
    if (revision !== undefined) {
      if (this.#revisionAt < 0) throw new RangeError("the request has no revision");
      this.#write(revision, this.#revisionAt, REVISION_DIGITS);
    }
    return signer?.sign(this.#bytes) ?? this.#bytes;
  }

  /** -1 when the request does not contain `text`. */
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
