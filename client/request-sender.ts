/** Computes routing tokens, assigns operation ids to writes, and passes requests to the dispatcher. */
import { asBuffer } from "../core/bytes.js";
import type { Clock } from "../core/clock.js";
import { newId } from "../core/system.js";
import type { Dispatcher } from "./dispatcher.js";
import { PartitionKeys } from "./partition-keys.js";
import { purposeOf, tokenOfRequest, traitsOf } from "./request-route.js";
import type { Json } from "./request-shape.js";
import type { CallOptions } from "./requests.js";

export class RequestSender {
  readonly #dispatcher: Dispatcher;
  readonly #partitionKeys: PartitionKeys;
  readonly #requestTimeoutMs: number;
  /** Each operation id is this prefix plus a counter. */
  readonly #clientId = newId();
  #operations = 0;

  constructor(dispatcher: Dispatcher, clock: Clock, requestTimeoutMs: number) {
    this.#dispatcher = dispatcher;
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#partitionKeys = new PartitionKeys(clock, (tableName) =>
      this.send("DescribeTable", { TableName: tableName }, undefined, {}),
    );
  }

  /** See `CoveyClient.raw`. */
  async raw(operation: string, input: Json, options: CallOptions): Promise<Json> {
    options.signal?.throwIfAborted();
    const token = await this.#tokenOf(operation, input);
    try {
      return await this.send(operation, input, token, options);
    } finally {
      if (operation === "DeleteTable" || operation === "CreateTable") {
        this.#partitionKeys.forget(input["TableName"] as string);
      }
    }
  }

  async #tokenOf(operation: string, input: Json): Promise<number | undefined> {
    const tableName = input["TableName"];
    if (traitsOf(operation).key === undefined || typeof tableName !== "string") return undefined;
    const known = this.#partitionKeys.get(tableName);
    const partitionKey = known instanceof Promise ? await known : known;
    return partitionKey && tokenOfRequest(operation, input, partitionKey);
  }

  /** Sends a request to a replica of `token`, or to any node if `token` is undefined. */
  async send(
    operation: string,
    input: Json,
    token: number | undefined,
    options: CallOptions & { readonly retry?: boolean },
  ): Promise<Json> {
    const { effect, isTransaction = false } = traitsOf(operation);
    const isWrite = effect === "write";
    const body = await this.#dispatcher.dispatch({
      operation,
      body: Buffer.from(JSON.stringify(input)),
      token,
      purpose: purposeOf(operation, input),
      operationId: isWrite ? (options.operationId ?? this.newOperationId()) : undefined,
      retry: isWrite && (options.retry ?? options.operationId !== undefined),
      writesSeveralItems: isTransaction || operation === "BatchWriteItem",
      changesNothing: effect === "read",
      timeoutMs: options.timeoutMs ?? this.#requestTimeoutMs,
      signal: options.signal,
    });
    return JSON.parse(asBuffer(body).toString("utf8")) as Json;
  }

  newOperationId(): string {
    return `${this.#clientId}-${++this.#operations}`;
  }
}
