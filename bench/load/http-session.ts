/** Runs operations against the DynamoDB endpoint, with one connection per worker, spread over all nodes. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { checkPage, checkWireItem } from "./response-check.js";
import { HttpConnection } from "./http-connection.js";
import { HttpRequest } from "./http-request.js";
import { FIRST_REVISION, itemOf, ITEMS_PER_KEY, keyOf, partitionKeyOf, TABLE, toWireItem } from "./items.js";
import type { LoadOptions, Session } from "./load.js";
import { stepsOf, type RequestKind, type Step } from "./operations.js";
import { RequestSigner } from "./request-signer.js";
import { Revisions } from "./revisions.js";

const VERIFIED_ITEMS = 200;
const ITEM_JSON_BYTES = JSON.stringify(toWireItem(itemOf(0, FIRST_REVISION))).length;

interface ApiResponse {
  readonly Item?: Record<string, unknown>;
  readonly Items?: Record<string, unknown>[];
}

export class HttpSession implements Session {
  readonly #nextStep: () => Step;
  readonly #table: string;
  readonly #addresses: readonly string[];
  readonly #connections: readonly HttpConnection[];
  /** Indexed by worker and built lazily. */
  readonly #requests: Partial<Record<RequestKind, HttpRequest>>[];
  readonly #signer: RequestSigner | undefined;
  readonly #revisions: Revisions;
  readonly #counterKey = toWireItem({ pk: randomUUID(), sk: 0 });
  #increments = 0;

  private constructor(options: LoadOptions, connections: readonly HttpConnection[]) {
    this.#nextStep = stepsOf(options);
    this.#table = options.table ?? TABLE;
    this.#addresses = options.addresses;
    this.#signer = options.credentials && new RequestSigner(options.credentials);
    this.#connections = connections;
    this.#requests = connections.map(() => ({}));
    this.#revisions = new Revisions(options.items);
  }

  static async open(options: LoadOptions): Promise<HttpSession> {
    const { addresses, workers } = options;
    const connections = Array.from({ length: workers }, (_, worker) =>
      HttpConnection.open(addresses[worker % addresses.length]!, options.ca),
    );
    return new HttpSession(options, await Promise.all(connections));
  }

  async perform(worker: number): Promise<void> {
    const step = this.#nextStep();
    const { kind, item } = step;
    const request = (this.#requests[worker]![kind] ??= this.#prepare(kind, worker));
    if (kind !== "Counter") request.setItem(item);
    const revision = kind === "PutItem" || kind === "UpdateItem" ? this.#revisions.begin(item) : undefined;
    const { status, body } = await this.#connections[worker]!.exchange(request.next(revision, this.#signer));
    if (status !== 200) throw new Error(`status ${status}: ${body.toString()}`);
    if (revision !== undefined) this.#revisions.acknowledge(item);
    if (kind === "Counter") this.#increments++;
    check(step, body);
  }

  async verify(): Promise<number> {
    if (this.#increments > 0) {
      const counter = await this.#readBack(this.#counterKey, 0);
      assert.deepEqual(counter?.["hits"], { N: String(this.#increments) });
      return 1;
    }
    const sample = this.#revisions.sample(VERIFIED_ITEMS);
    for (const [i, { item, revision }] of sample.entries())
      checkWireItem(
        await this.#readBack(toWireItem(keyOf(item)), i % this.#connections.length),
        item,
        revision,
      );
    return sample.length;
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  async #readBack(Key: object, worker: number): Promise<ApiResponse["Item"]> {
    const request = this.#request(worker, "GetItem", { Key, ConsistentRead: true });
    const { status, body } = await this.#connections[worker]!.exchange(request.next(undefined, this.#signer));
    assert.equal(status, 200, body.toString());
    return parse(body).Item;
  }

  #prepare(kind: RequestKind, worker: number): HttpRequest {
    const Key = toWireItem(keyOf(0));
    switch (kind) {
      case "PutItem":
        return this.#request(worker, "PutItem", { Item: toWireItem(itemOf(0, FIRST_REVISION)) });
      case "GetItemEventual":
        return this.#request(worker, "GetItem", { Key });
      case "GetItemStrong":
        return this.#request(worker, "GetItem", { Key, ConsistentRead: true });
      case "Query":
      case "QueryStrong":
        return this.#request(worker, "Query", {
          KeyConditionExpression: "pk = :pk",
          ExpressionAttributeValues: toWireItem({ ":pk": partitionKeyOf(0) }),
          ...(kind === "QueryStrong" && { ConsistentRead: true }),
        });
      case "UpdateItem":
        return this.#request(worker, "UpdateItem", {
          Key,
          UpdateExpression: "SET updated = :revision",
          ExpressionAttributeValues: toWireItem({ ":revision": FIRST_REVISION }),
        });
      case "Counter":
        return this.#request(worker, "UpdateItem", {
          Key: this.#counterKey,
          UpdateExpression: "ADD hits :one",
          ExpressionAttributeValues: toWireItem({ ":one": 1 }),
        });
    }
  }

  #request(worker: number, operation: string, input: object): HttpRequest {
    const host = this.#addresses[worker % this.#addresses.length]!;
    return new HttpRequest(host, operation, { TableName: this.#table, ...input });
  }
}

/** Verifies sampled responses, and any response too short to contain its items. */
function check({ kind, item, isChecked }: Step, body: Buffer): void {
  if (kind === "Query" || kind === "QueryStrong") {
    if (isChecked || body.length < ITEMS_PER_KEY * ITEM_JSON_BYTES)
      checkPage(parse(body).Items, item / ITEMS_PER_KEY, checkWireItem);
  } else if (kind === "GetItemEventual" || kind === "GetItemStrong") {
    if (isChecked || body.length < ITEM_JSON_BYTES) checkWireItem(parse(body).Item, item);
  } else if (isChecked) assert.deepEqual(parse(body), {});
}

function parse(body: Buffer): ApiResponse {
  return JSON.parse(body.toString()) as ApiResponse;
}
