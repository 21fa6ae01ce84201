/** The part of `CoveyClient` that owns the connections: it sends requests, runs transactions and follows streams. */
import type { Clock } from "../core/clock.js";
import type { Random } from "../core/random.js";
import { newId, SystemClock, systemRandom } from "../core/system.js";
import type { BatchSender } from "./bulk/batch-requests.js";
import type { CredentialsSource } from "./call-signer.js";
import { ClusterConnections } from "./cluster-connections.js";
import { Dispatcher } from "./dispatcher.js";
import { PartitionKeys } from "./partition-keys.js";
import { purposeOf, tokenOfRequest, traitsOf } from "./request-route.js";
import { type Json } from "./request-shape.js";
import type * as requests from "./requests.js";
import { DEFAULT_RETRY_POLICY, type RetryPolicy } from "./retry-policy.js";
import { followStream } from "./streams/follow-stream.js";
import type * as streams from "./streams/stream-requests.js";
import { channelCredentialsOf, type TlsOptions } from "./tls.js";
import type { GetAction, TransactionOptions } from "./transactions/actions.js";
import type { TransactionSender } from "./transactions/transaction-request.js";
import { readTransaction, SqlTransaction, Transaction } from "./transactions/transaction.js";

export interface CoveyClientOptions {
  /** Seed gRPC addresses ("host:port"). One is enough, but list several in case a node is down. */
  readonly endpoints: readonly string[];
  /** Pass `true` to use TLS with Node's default certificate authorities. Default: no encryption. */
  readonly tls?: boolean | TlsOptions | undefined;
  /** Timeout for a request, including all retries. Default 10,000. */
  readonly requestTimeoutMs?: number;
  /**
   * How long to wait for one node before trying another. Default 2,500. A lower value detects a hung node sooner, but
   * causes more needless retries when nodes are just slow.
   */
  readonly attemptTimeoutMs?: number;
  /**
   * An access key, or a function that returns one, such as an AWS SDK credential provider. By default, calls are not
   * signed.
   */
  readonly credentials?: CredentialsSource | undefined;
  readonly retryPolicy?: RetryPolicy;
  /** Maximum queued and in-flight requests. Further requests fail with ThrottlingException. Default 10,000. */
  readonly requestsInFlightMax?: number;
  /** Maximum calls in flight to one node. Further calls are queued. Default 512; a node accepts 1,024 per stream. */
  readonly callsInFlightMax?: number;
  readonly clock?: Clock;
  readonly random?: Random;
}

export class BaseClient {
  protected readonly sender: BatchSender;
  readonly #cluster: ClusterConnections;
  readonly #dispatcher: Dispatcher;
  readonly #partitionKeys: PartitionKeys;
  readonly #transactionSender: TransactionSender;
  readonly #requestTimeoutMs: number;
  /** Each operation id is this prefix plus a counter. */
  readonly #clientId = newId();
  #operations = 0;

  /** The client does not connect until the first request. */
  constructor(options: CoveyClientOptions) {
    if (options.endpoints.length === 0) throw new TypeError("the client needs at least one endpoint");
    const clock = options.clock ?? new SystemClock();
    const random = options.random ?? systemRandom();
    const retryPolicy = options.retryPolicy ?? DEFAULT_RETRY_POLICY;
    const attemptTimeoutMs = options.attemptTimeoutMs ?? 2_500;
    this.#requestTimeoutMs = options.requestTimeoutMs ?? 10_000;
    this.#cluster = new ClusterConnections({
      endpoints: options.endpoints,
      credentials: channelCredentialsOf(options.tls),
      clock,
      random,
      signWith: options.credentials,
      connectTimeoutMs: attemptTimeoutMs,
      callsInFlightMax: options.callsInFlightMax ?? 512,
    });
    this.#dispatcher = new Dispatcher({
      cluster: this.#cluster,
      clock,
      random,
      retryPolicy,
      attemptTimeoutMs,
      requestsInFlightMax: options.requestsInFlightMax ?? 10_000,
    });
    this.#transactionSender = {
      clock,
      random,
      retryPolicy,
      requestTimeoutMs: this.#requestTimeoutMs,
      newOperationId: () => this.#newOperationId(),
      send: (operation, input, call) => this.#send(operation, input, undefined, call),
    };
    this.sender = { clock, random, retryPolicy, raw: (...call) => this.raw(...call) };
    this.#partitionKeys = new PartitionKeys(clock, (tableName) =>
      this.#send("DescribeTable", { TableName: tableName }, undefined, {}),
    );
  }

  /**
   * Runs any operation with DynamoDB JSON as input and output. Values are not converted, so numbers pass through
   * unchanged.
   *
   * @returns The response, as DynamoDB's HTTP API would send it.
   * @throws CoveyError with the operation's own codes, or UnknownOperationException.
   * @example
   * const response = await client.raw("GetItem", { TableName: "users", Key: { id: { N: "101" } } });
   */
  async raw(operation: string, input: Json, options: requests.CallOptions = {}): Promise<Json> {
    options.signal?.throwIfAborted();
    const token = await this.#tokenOf(operation, input);
    try {
      return await this.#send(operation, input, token, options);
    } finally {
      if (operation === "DeleteTable" || operation === "CreateTable") {
        this.#partitionKeys.forget(input["TableName"] as string);
      }
    }
  }

  /**
   * Builds an atomic transaction, which can span multiple items and tables.
   *
   * @returns An empty transaction. Nothing is sent until its `commit`.
   * @throws Nothing; see `Transaction.commit`.
   * @example
   * await client
   *   .transaction()
   *   .put({ tableName: "orders", item: { id: 7, total: 30 } })
   *   .delete({ tableName: "carts", key: { user: "ann" } })
   *   .commit();
   */
  transaction(options: TransactionOptions = {}): Transaction {
    return new Transaction(this.#transactionSender, options);
  }

  /**
   * Like `transaction`, but for PartiQL statements.
   *
   * @returns An empty transaction. Nothing is sent until its `commit`.
   * @throws Nothing; see `SqlTransaction.commit`.
   * @example
   * await client.sqlTransaction().sql`DELETE FROM carts WHERE id = ${7}`.commit();
   */
  sqlTransaction(options: TransactionOptions = {}): SqlTransaction {
    return new SqlTransaction(this.#transactionSender, options);
  }

  /**
   * Reads up to 100 items from a consistent snapshot. Retries if the read conflicts with a write.
   *
   * @returns The items in order, with `undefined` for missing ones.
   * @throws TransactionCanceledError if the conflicts persist or the items exceed 4 MB.
   * @example
   * const [order, cart] = await client.readTransaction([
   *   { tableName: "orders", key: { id: 7 } },
   *   { tableName: "carts", key: { user: "ann" } },
   * ]);
   */
  readTransaction(
    gets: readonly GetAction[],
    options: Pick<requests.CallOptions, "timeoutMs"> = {},
  ): Promise<(requests.ReturnedItem | undefined)[]> {
    return readTransaction(this.#transactionSender, gets, options.timeoutMs);
  }

  /**
   * Yields records from all shards of a stream as they arrive, until the caller stops iterating. Records are fetched on
   * demand. If a node fails, reading resumes on another node after the last records that were yielded.
   *
   * @returns Pages of `{ shardId, records, position, isClosed }`, in order for each shard.
   * @throws CoveyError: ResourceNotFoundException, or TrimmedDataAccessException if a position is too old.
   * @example
   * for await (const { records } of client.followStream({ streamArn, fromLatest: true }))
   *   for (const record of records) console.log(record.eventName, record.dynamodb.keys);
   */
  followStream(input: streams.FollowStreamInput): AsyncGenerator<streams.FollowedRecords, void> {
    return followStream(this.#cluster, this.sender.clock, input);
  }

  /**
   * Closes all connections. Pending requests fail, and a write that was already sent fails with UnknownOutcomeError.
   *
   * @throws Nothing. It can be called more than once.
   * @example
   * client.close();
   */
  close(): void {
    this.#cluster.close();
  }

  /**
   * Calls `close` at the end of an `await using` block.
   *
   * @throws Nothing.
   * @example
   * await using shortLived = new CoveyClient({ endpoints: ["127.0.0.1:7000"] });
   * await shortLived.listTables();
   */
  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  async #tokenOf(operation: string, input: Json): Promise<number | undefined> {
    const tableName = input["TableName"];
    if (traitsOf(operation).key === undefined || typeof tableName !== "string") return undefined;
    const known = this.#partitionKeys.get(tableName);
    const partitionKey = known instanceof Promise ? await known : known;
    return partitionKey && tokenOfRequest(operation, input, partitionKey);
  }

  async #send(
    operation: string,
    input: Json,
    token: number | undefined,
    options: requests.CallOptions & { readonly retry?: boolean },
  ): Promise<Json> {
    const { effect, isTransaction = false } = traitsOf(operation);
    const isWrite = effect === "write";
    const body = await this.#dispatcher.dispatch({
      operation,
      body: Buffer.from(JSON.stringify(input)),
      token,
      purpose: purposeOf(operation, input),
      operationId: isWrite ? (options.operationId ?? this.#newOperationId()) : undefined,
      retry: isWrite && (options.retry ?? options.operationId !== undefined),
      writesSeveralItems: isTransaction || operation === "BatchWriteItem",
      changesNothing: effect === "read",
      timeoutMs: options.timeoutMs ?? this.#requestTimeoutMs,
      signal: options.signal,
    });
    return JSON.parse(Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString("utf8")) as Json;
  }

  #newOperationId(): string {
    return `${this.#clientId}-${++this.#operations}`;
  }
}
