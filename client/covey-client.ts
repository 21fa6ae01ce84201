/**
 * The client library for JavaScript and TypeScript. It takes and returns plain values, and sends each request over gRPC
 * directly to a node that holds the item.
 *
 *     const client = new CoveyClient({ endpoints: ["127.0.0.1:7000"] });
 *     await client.putItem({ tableName: "chat", item: { chat_id: "a", message_id: 1n, text: "hello" } });
 *
 * Writes carry an operation id, so the client can safely retry them if a node fails mid-request.
 */
import type { Clock } from "../core/clock.js";
import type { Random } from "../core/random.js";
import { newId, SystemClock, systemRandom } from "../core/system.js";
import type { CredentialsSource } from "./call-signer.js";
import { ClusterConnections } from "./cluster-connections.js";
import { Dispatcher } from "./dispatcher.js";
import type { NativeValue } from "./marshalling.js";
import { PartitionKeys } from "./partition-keys.js";
import { purposeOf, tokenOfRequest, traitsOf } from "./request-route.js";
import { fromWire, statementOf, toWire, type Json } from "./request-shape.js";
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

export class CoveyClient {
  readonly #clock: Clock;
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
    this.#clock = clock;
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
    this.#partitionKeys = new PartitionKeys(clock, (tableName) =>
      this.#send("DescribeTable", { TableName: tableName }, undefined, {}),
    );
  }

  /**
   * Runs any operation with DynamoDB JSON as input and output. Values are not converted, so numbers pass through
   * unchanged. Rejects with CoveyError.
   */
  async raw(operation: string, input: Json, options: requests.CallOptions = {}): Promise<Json> {
    const token = await this.#tokenOf(operation, input);
    try {
      return await this.#send(operation, input, token, options);
    } finally {
      if (operation === "DeleteTable" || operation === "CreateTable") {
        this.#partitionKeys.forget(input["TableName"] as string);
      }
    }
  }

  createTable(
    input: requests.CreateTableInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    const billingMode = input.provisionedThroughput ? "PROVISIONED" : "PAY_PER_REQUEST";
    return this.#run("CreateTable", { billingMode, ...input }, options);
  }

  describeTable(
    input: requests.TableInput,
    options?: requests.CallOptions,
  ): Promise<requests.DescribeTableOutput> {
    return this.#run("DescribeTable", input, options);
  }

  listTables(
    input: requests.ListTablesInput = {},
    options?: requests.CallOptions,
  ): Promise<requests.ListTablesOutput> {
    return this.#run("ListTables", input, options);
  }

  updateTable(
    input: requests.UpdateTableInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    return this.#run("UpdateTable", input, options);
  }

  deleteTable(input: requests.TableInput, options?: requests.CallOptions): Promise<requests.TableOutput> {
    return this.#run("DeleteTable", input, options);
  }

  /** Enables or disables expiry on an attribute. Poll `describeTimeToLive` to see when the change is complete. */
  updateTimeToLive(
    input: requests.UpdateTimeToLiveInput,
    options?: requests.CallOptions,
  ): Promise<requests.UpdateTimeToLiveOutput> {
    return this.#run("UpdateTimeToLive", input, options);
  }

  describeTimeToLive(
    input: requests.TableInput,
    options?: requests.CallOptions,
  ): Promise<requests.DescribeTimeToLiveOutput> {
    return this.#run("DescribeTimeToLive", input, options);
  }

  /**
   * Writes an item. Like `updateItem` and `deleteItem`, rejects with ConditionalCheckFailedError if the condition
   * fails.
   */
  putItem(input: requests.PutItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("PutItem", input, options);
  }

  updateItem(input: requests.UpdateItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("UpdateItem", input, options);
  }

  deleteItem(input: requests.DeleteItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("DeleteItem", input, options);
  }

  getItem(input: requests.GetItemInput, options?: requests.CallOptions): Promise<requests.GetItemOutput> {
    return this.#run("GetItem", input, options);
  }

  /** Returns one page. Use `queryAll` to get all pages. */
  query(input: requests.QueryInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Query", input, options);
  }

  /** Returns one page. Use `scanAll` to get all pages. */
  scan(input: requests.ScanInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Scan", input, options);
  }

  /** Yields every page of a query, fetching each on demand. */
  queryAll(input: requests.QueryInput, options?: requests.CallOptions): AsyncGenerator<requests.PageOutput> {
    return allPages(input, (page) => this.query(page, options));
  }

  /** Yields every page of a scan, fetching each on demand. */
  scanAll(input: requests.ScanInput, options?: requests.CallOptions): AsyncGenerator<requests.PageOutput> {
    return allPages(input, (page) => this.scan(page, options));
  }

  batchGetItem(
    input: requests.BatchGetItemInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchGetItemOutput> {
    return this.#run("BatchGetItem", input, options);
  }

  batchWriteItem(
    input: requests.BatchWriteItemInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchWriteItemOutput> {
    return this.#run("BatchWriteItem", input, options);
  }

  /** Runs a PartiQL statement and returns one page. Pass `nextToken` to get the next page. */
  executeStatement(
    input: requests.ExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.ExecuteStatementOutput> {
    return this.#run("ExecuteStatement", input, options);
  }

  /**
   * Runs a PartiQL statement, passing interpolated values as parameters, and resolves to the items from all pages:
   *
   *     const [user] = await client.sql`SELECT * FROM users WHERE user_id = ${101}`;
   */
  async sql(
    texts: TemplateStringsArray,
    ...parameters: readonly NativeValue[]
  ): Promise<readonly requests.ReturnedItem[]> {
    const input = statementOf(texts, parameters);
    const items: requests.ReturnedItem[] = [];
    let nextToken: string | undefined;
    do {
      const page = await this.executeStatement({ ...input, ...(nextToken !== undefined && { nextToken }) });
      items.push(...page.items);
      nextToken = page.nextToken;
    } while (nextToken !== undefined);
    return items;
  }

  /** Runs a batch of PartiQL statements and returns a separate result for each. Resolves even if some of them fail. */
  batchExecuteStatement(
    input: requests.BatchExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchExecuteStatementOutput> {
    return this.#run("BatchExecuteStatement", input, options);
  }

  /**
   * Builds an atomic transaction, which can span multiple items and tables:
   *
   *     await client.transaction().put({ tableName: "orders", item }).delete({ tableName: "carts", key }).commit();
   */
  transaction(options: TransactionOptions = {}): Transaction {
    return new Transaction(this.#transactionSender, options);
  }

  /** Like `transaction`, but for PartiQL statements. */
  sqlTransaction(options: TransactionOptions = {}): SqlTransaction {
    return new SqlTransaction(this.#transactionSender, options);
  }

  /**
   * Reads up to 100 items from a consistent snapshot. Resolves to the items in order, with `undefined` for missing
   * ones. Retries if the read conflicts with a write. Rejects with TransactionCanceledError if the conflicts persist or
   * the items exceed 4 MB.
   */
  readTransaction(
    gets: readonly GetAction[],
    options: Pick<requests.CallOptions, "timeoutMs"> = {},
  ): Promise<(requests.ReturnedItem | undefined)[]> {
    return readTransaction(this.#transactionSender, gets, options.timeoutMs);
  }

  listStreams(
    input: streams.ListStreamsInput = {},
    options?: requests.CallOptions,
  ): Promise<streams.ListStreamsOutput> {
    return this.#run("ListStreams", input, options);
  }

  describeStream(
    input: streams.DescribeStreamInput,
    options?: requests.CallOptions,
  ): Promise<streams.DescribeStreamOutput> {
    return this.#run("DescribeStream", input, options);
  }

  getShardIterator(
    input: streams.GetShardIteratorInput,
    options?: requests.CallOptions,
  ): Promise<streams.GetShardIteratorOutput> {
    return this.#run("GetShardIterator", input, options);
  }

  /** Returns one page of a shard's records. To read continuously, use `followStream` or `StreamConsumer`. */
  getRecords(
    input: streams.GetRecordsInput,
    options?: requests.CallOptions,
  ): Promise<streams.GetRecordsOutput> {
    return this.#run("GetRecords", input, options);
  }

  /**
   * Yields records from all shards of a stream as they arrive, until the caller stops iterating. Records are fetched on
   * demand. If a node fails, reading resumes on another node after the last records that were yielded.
   */
  followStream(input: streams.FollowStreamInput): AsyncGenerator<streams.FollowedRecords, void> {
    return followStream(this.#cluster, this.#clock, input);
  }

  /** Fails all pending requests and closes all connections. */
  close(): void {
    this.#cluster.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  async #run<Result>(operation: string, input: object, options?: requests.CallOptions): Promise<Result> {
    return fromWire(await this.raw(operation, toWire(input), options)) as Result;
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
      isTransaction,
      changesNothing: effect === "read",
      timeoutMs: options.timeoutMs ?? this.#requestTimeoutMs,
    });
    return JSON.parse(Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString("utf8")) as Json;
  }

  #newOperationId(): string {
    return `${this.#clientId}-${++this.#operations}`;
  }
}

async function* allPages<Input extends requests.QueryInput | requests.ScanInput>(
  input: Input,
  ask: (input: Input) => Promise<requests.PageOutput>,
): AsyncGenerator<requests.PageOutput> {
  let next: Input | undefined = input;
  while (next) {
    const page: requests.PageOutput = await ask(next);
    yield page;
    next = page.lastEvaluatedKey && { ...next, exclusiveStartKey: page.lastEvaluatedKey };
  }
}
