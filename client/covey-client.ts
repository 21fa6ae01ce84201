/**
 * The client library for programs in JavaScript and TypeScript: plain values in and out, over gRPC, straight to the node
 * that holds the item.
 *
 *     const client = new CoveyClient({ endpoints: ["127.0.0.1:7000"] });
 *     await client.putItem({ tableName: "chat", item: { chat_id: "a", message_id: 1n, text: "hello" } });
 *
 * Writes carry an operation id, so the client repeats them safely when a node fails in the middle.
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
  /** gRPC addresses to begin with, "host:port": one is enough, a few survive the loss of one. */
  readonly endpoints: readonly string[];
  /** `true`: TLS with the authorities that Node.js trusts. Default: no encryption. */
  readonly tls?: boolean | TlsOptions | undefined;
  /** The time for a request with all its attempts, in milliseconds. Default 10,000. */
  readonly requestTimeoutMs?: number;
  /**
   * How long to wait for one node before asking another, in milliseconds. Default 2,500. Lower finds a node that hangs
   * sooner, and repeats more for nothing when nodes are merely slow.
   */
  readonly attemptTimeoutMs?: number;
  /** An access key, or a function that provides one, such as those of the AWS SDK. Default: calls are not signed. */
  readonly credentials?: CredentialsSource | undefined;
  readonly retryPolicy?: RetryPolicy;
  /** Requests that wait or are in flight; further ones are refused with ThrottlingException. Default 10,000. */
  readonly requestsInFlightMax?: number;
  /** Calls sent to one node and not answered yet; further ones wait. Default 512; a node takes 1,024 from a stream. */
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
  /** Operation ids are this and a count. */
  readonly #clientId = newId();
  #operations = 0;

  /** Connects to nothing until the first request. */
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
   * Any operation of the cluster, DynamoDB JSON in and out: no value is converted, so no number is ever looked at.
   * Rejects, as every method does, with CoveyError.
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

  /** Lets items expire by an attribute, or not any more. The change is complete when `describeTimeToLive` says so. */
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

  /** Rejects with ConditionalCheckFailedError when the condition does not hold, as the next two do. */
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

  /** One page; `queryAll` gives all of them. */
  query(input: requests.QueryInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Query", input, options);
  }

  /** One page; `scanAll` gives all of them. */
  scan(input: requests.ScanInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Scan", input, options);
  }

  /** Page after page until there are no more; each is asked for when it is wanted. */
  queryAll(input: requests.QueryInput, options?: requests.CallOptions): AsyncGenerator<requests.PageOutput> {
    return allPages(input, (page) => this.query(page, options));
  }

  /** Page after page until there are no more; each is asked for when it is wanted. */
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

  /** Runs a PartiQL statement. One page; go on with `nextToken`. */
  executeStatement(
    input: requests.ExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.ExecuteStatementOutput> {
    return this.#run("ExecuteStatement", input, options);
  }

  /**
   * Runs a PartiQL statement with values as parameters, and resolves to all its items, from all pages:
   *
   *     const [user] = await client.sql`SELECT * FROM users WHERE user_id = ${101}`;
   */
  async sql(
    texts: TemplateStringsArray,
    ...parameters: readonly NativeValue[]
  ): Promise<readonly requests.AnsweredItem[]> {
    const input = statementOf(texts, parameters);
    const items: requests.AnsweredItem[] = [];
    let nextToken: string | undefined;
    do {
      const page = await this.executeStatement({ ...input, ...(nextToken !== undefined && { nextToken }) });
      items.push(...page.items);
      nextToken = page.nextToken;
    } while (nextToken !== undefined);
    return items;
  }

  /** Resolves even if statements fail: each has a response of its own. */
  batchExecuteStatement(
    input: requests.BatchExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchExecuteStatementOutput> {
    return this.#run("BatchExecuteStatement", input, options);
  }

  /**
   * Gathers actions on items in any tables, and commits all or none:
   *
   *     await client.transaction().put({ tableName: "orders", item }).delete({ tableName: "carts", key }).commit();
   */
  transaction(options: TransactionOptions = {}): Transaction {
    return new Transaction(this.#transactionSender, options);
  }

  /** Like `transaction`, but gathers PartiQL statements. */
  sqlTransaction(options: TransactionOptions = {}): SqlTransaction {
    return new SqlTransaction(this.#transactionSender, options);
  }

  /**
   * Reads up to 100 items as of one moment. Resolves to them in order, with `undefined` where there is none. Retries
   * conflicts with writers; rejects with TransactionCanceledError if they persist, or if the items exceed 4 MB.
   */
  readTransaction(
    gets: readonly GetAction[],
    options: Pick<requests.CallOptions, "timeoutMs"> = {},
  ): Promise<(requests.AnsweredItem | undefined)[]> {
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

  /** One page of a shard's records. `followStream` and `StreamConsumer` read on by themselves. */
  getRecords(
    input: streams.GetRecordsInput,
    options?: requests.CallOptions,
  ): Promise<streams.GetRecordsOutput> {
    return this.#run("GetRecords", input, options);
  }

  /**
   * The records of a stream as they come, from all its shards, until the caller stops; the next ones are asked for when they
   * are wanted. It goes on at another node when one fails: the records that were not taken yet come again.
   */
  followStream(input: streams.FollowStreamInput): AsyncGenerator<streams.FollowedRecords, void> {
    return followStream(this.#cluster, this.#clock, input);
  }

  /** Fails what is not answered yet and closes all connections. */
  close(): void {
    this.#cluster.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.close();
    return Promise.resolve();
  }

  async #run<Answer>(operation: string, input: object, options?: requests.CallOptions): Promise<Answer> {
    return fromWire(await this.raw(operation, toWire(input), options)) as Answer;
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
