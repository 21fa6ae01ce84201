import type { Clock } from "../core/clock.js";
import type { Random } from "../core/random.js";
import { SystemClock, systemRandom } from "../core/system.js";
import { batchGetAll, type BatchGetAllInput, type KeyAndItem } from "./bulk/batch-get.js";
import type { BatchSender } from "./bulk/batch-requests.js";
import {
  BatchWriter,
  type BatchWriteAllInput,
  type BatchWriteAllOptions,
  type BatchWriteAllOutput,
} from "./bulk/batch-write.js";
import { paginateByKey, paginateByToken, type Paginator, type ReadAllOptions } from "./bulk/paginator.js";
import {
  paginateSegments,
  type ParallelScanInput,
  type ParallelScanOptions,
  type SegmentPage,
} from "./bulk/parallel-scan.js";
import type { CredentialsSource } from "./call-signer.js";
import { ClusterConnections } from "./cluster-connections.js";
import { DataClient } from "./data-client.js";
import { Dispatcher } from "./dispatcher.js";
import type { NativeValue } from "./marshalling.js";
import { RequestSender } from "./request-sender.js";
import { statementOf, type Json } from "./request-shape.js";
import type * as requests from "./requests.js";
import { DEFAULT_RETRY_POLICY, type RetryPolicy } from "./retry-policy.js";
import { followStream } from "./streams/follow-stream.js";
import type * as streams from "./streams/stream-requests.js";
import { Table, type KeyOf, type Storable } from "./tables/table.js";
import { channelCredentialsOf, type TlsOptions } from "./tls.js";
import type { GetAction, TransactionOptions } from "./transactions/actions.js";
import type { TransactionSender } from "./transactions/transaction-request.js";
import { readTransaction, SqlTransaction, Transaction } from "./transactions/transaction.js";

export interface CoveyClientOptions {
  /** Seed gRPC addresses ("host:port"). One is enough, but list several in case a node is down. */
  readonly endpoints: readonly string[];
  /**
   * The zone that this client runs in, as the nodes' setting `zone` names it. Requests that need no particular leader
   * then go to that zone's nodes, unless those are down, slow or overloaded. By default, all zones are used alike.
   */
  readonly zone?: string | undefined;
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

/**
 * The client library for JavaScript and TypeScript. It takes and returns plain values, and sends each request over gRPC
 * directly to a node that holds the item. Writes carry an operation id, so the client can safely retry them if a node
 * fails mid-request.
 *
 * Besides the errors that each method lists, any request can reject with TypeError if a value cannot be stored, and
 * with a CoveyError whose code is ValidationException, ResourceNotFoundException, AccessDeniedException or, once the
 * retries are used up, ThrottlingException, ProvisionedThroughputExceededException or ServiceUnavailable.
 *
 *     await using client = new CoveyClient({ endpoints: ["127.0.0.1:7000"] });
 *     await client.putItem({ tableName: "chat", item: { chat: "garden", number: 1, text: "hello" } });
 */
export class CoveyClient extends DataClient {
  readonly #sender: BatchSender;
  readonly #cluster: ClusterConnections;
  readonly #requests: RequestSender;
  readonly #transactionSender: TransactionSender;

  /** The client does not connect until the first request. */
  constructor(options: CoveyClientOptions) {
    if (options.endpoints.length === 0) throw new TypeError("the client needs at least one endpoint");
    const clock = options.clock ?? new SystemClock();
    super(clock);
    const random = options.random ?? systemRandom();
    const retryPolicy = options.retryPolicy ?? DEFAULT_RETRY_POLICY;
    const attemptTimeoutMs = options.attemptTimeoutMs ?? 2_500;
    const requestTimeoutMs = options.requestTimeoutMs ?? 10_000;
    this.#cluster = new ClusterConnections({
      endpoints: options.endpoints,
      zone: options.zone,
      credentials: channelCredentialsOf(options.tls),
      clock,
      random,
      signWith: options.credentials,
      connectTimeoutMs: attemptTimeoutMs,
      callsInFlightMax: options.callsInFlightMax ?? 512,
    });
    const dispatcher = new Dispatcher({
      cluster: this.#cluster,
      clock,
      random,
      retryPolicy,
      attemptTimeoutMs,
      requestsInFlightMax: options.requestsInFlightMax ?? 10_000,
    });
    this.#requests = new RequestSender(dispatcher, clock, requestTimeoutMs);
    this.#transactionSender = {
      clock,
      random,
      retryPolicy,
      requestTimeoutMs,
      newOperationId: () => this.#requests.newOperationId(),
      send: (operation, input, call) => this.#requests.send(operation, input, undefined, call),
    };
    this.#sender = { clock, random, retryPolicy, raw: (...call) => this.raw(...call) };
  }

  // Methods that make several requests.

  /**
   * Returns a typed view of a table, without sending a request. `Item` is the type of its items, and `KeyName` names
   * its key attributes. Without `KeyName`, any subset of the attributes passes for a key. Items are not checked against
   * `Item` at run time.
   *
   * @returns A `Table`, whose methods take and return `Item`.
   * @throws Nothing, even if the table does not exist.
   * @example
   * const users = client.table<{ id: number; name: string }, "id">("users");
   * const user = await users.get({ id: 101 });
   * console.log(user?.name);
   */
  table<Item extends Storable<Item> = requests.ReturnedItem, KeyName extends keyof Item = never>(
    tableName: string,
  ): Table<Item, KeyOf<Item, KeyName>> {
    return new Table(this, this.#sender, tableName);
  }

  /**
   * Reads all pages of a query, each when the loop asks for it.
   *
   * @returns The pages, as from `query`. Call `items()` to iterate over the items instead.
   * @throws In the loop, the errors of `query`. The signal's reason if it is aborted.
   * @example
   * const pages = client.paginateQuery({
   *   tableName: "chat",
   *   keyConditionExpression: "chat = :chat",
   *   expressionAttributeValues: { ":chat": "garden" },
   * });
   * for await (const item of pages.items()) console.log(item["text"]);
   */
  paginateQuery(input: requests.QueryInput, options?: ReadAllOptions): Paginator<requests.PageOutput> {
    return paginateByKey((page, call) => this.query(page, call), input, options);
  }

  /**
   * Reads all pages of a scan, each when the loop asks for it.
   *
   * @returns The pages, as from `scan`. Call `items()` to iterate over the items instead.
   * @throws In the loop, the errors of `scan`. The signal's reason if it is aborted.
   * @example
   * for await (const page of client.paginateScan({ tableName: "chat" })) console.log(page.count);
   */
  paginateScan(input: requests.ScanInput, options?: ReadAllOptions): Paginator<requests.PageOutput> {
    return paginateByKey((page, call) => this.scan(page, call), input, options);
  }

  /**
   * Scans several segments at once, with at most one page per running segment in memory. To be able to resume, save the
   * `lastEvaluatedKey` of each segment, and pass it to `paginateScan` with the same `segment` and `totalSegments`.
   *
   * @returns The pages as they arrive, each with its `segment`. Call `items()` to iterate over the items instead.
   * @throws RangeError unless `totalSegments` and `concurrency` are positive integers. In the loop, ScanSegmentError if
   *   a segment fails, which stops the others. The signal's reason if it is aborted.
   * @example
   * const pages = client.paginateParallelScan({ tableName: "chat", totalSegments: 16 }, { concurrency: 4 });
   * for await (const item of pages.items()) console.log(item["text"]);
   */
  paginateParallelScan(input: ParallelScanInput, options?: ParallelScanOptions): Paginator<SegmentPage> {
    return paginateSegments((page, call) => this.scan(page, call), input, options);
  }

  /**
   * Reads all pages of a PartiQL SELECT, each when the loop asks for it.
   *
   * @returns The pages, as from `executeStatement`. Call `items()` to iterate over the items instead.
   * @throws In the loop, the errors of `executeStatement`. The signal's reason if it is aborted.
   * @example
   * const pages = client.paginateExecuteStatement({ statement: "SELECT * FROM users" });
   * for await (const user of pages.items()) console.log(user["name"]);
   */
  paginateExecuteStatement(
    input: requests.ExecuteStatementInput,
    options?: ReadAllOptions,
  ): Paginator<requests.ExecuteStatementOutput> {
    return paginateByToken((page, call) => this.executeStatement(page, call), input, options);
  }

  /**
   * Runs a PartiQL statement, passing interpolated values as parameters.
   *
   * @returns The items of all pages. Use `paginateExecuteStatement` if they may not fit in memory.
   * @throws The errors of `executeStatement`.
   * @example
   * const [user] = await client.sql`SELECT * FROM users WHERE id = ${101}`;
   */
  async sql(
    texts: TemplateStringsArray,
    ...parameters: readonly NativeValue[]
  ): Promise<readonly requests.ReturnedItem[]> {
    const items: requests.ReturnedItem[] = [];
    for await (const item of this.paginateExecuteStatement(statementOf(texts, parameters)).items())
      items.push(item);
    return items;
  }

  /**
   * Reads any number of items by key, 100 at a time as the loop asks for them. Resends unprocessed keys with backoff.
   *
   * @returns One `{ key, item }` per key, in the order of `keys`. `item` is undefined only if the item does not exist.
   *   Without `consistentRead`, a recent write may be missing.
   * @throws In the loop, the errors of `batchGetItem`, ThrottlingException if keys stay unprocessed, or TypeError if
   *   `projectionExpression` omits a key attribute. The signal's reason if it is aborted.
   * @example
   * const keys = [{ id: 101 }, { id: 102 }];
   * for await (const { key, item } of client.batchGetAll({ tableName: "users", keys })) console.log(key, item);
   */
  batchGetAll(input: BatchGetAllInput, options?: ReadAllOptions): AsyncGenerator<KeyAndItem, void> {
    return batchGetAll(this.#sender, input, options);
  }

  /**
   * Applies any number of puts and deletes, not atomically. Reads `writes` only as fast as it can send them, splits
   * them into batches by count and size, and resends unprocessed writes with backoff. Writes to the same key take
   * effect in order. A batch is sent when it is full or the input ends. Needs permission for DescribeTable, to learn
   * the key.
   *
   * @returns `{ writtenCount }`, once every write has taken effect.
   * @throws BatchWriteError after the first failure of any kind. It says which writes took effect, which did not, and
   *   which are uncertain. RangeError unless `concurrency` is a positive integer.
   * @example
   * const writes = [101, 102].map((id) => ({ putRequest: { item: { id } } }));
   * const { writtenCount } = await client.batchWriteAll({ tableName: "users", writes });
   */
  async batchWriteAll(
    input: BatchWriteAllInput,
    options?: BatchWriteAllOptions,
  ): Promise<BatchWriteAllOutput> {
    return await new BatchWriter(this.#sender, input, options).run();
  }

  // Raw requests, transactions, streams and the connections.

  /**
   * Runs any operation with DynamoDB JSON as input and output. Values are not converted, so numbers pass through
   * unchanged.
   *
   * @returns The response, as DynamoDB's HTTP API would send it.
   * @throws CoveyError with the operation's own codes, or UnknownOperationException.
   * @example
   * const response = await client.raw("GetItem", { TableName: "users", Key: { id: { N: "101" } } });
   */
  raw(operation: string, input: Json, options: requests.CallOptions = {}): Promise<Json> {
    return this.#requests.raw(operation, input, options);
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
   * @returns Pages of `{ shardId, records, position, isClosed }`, in order for each shard, and parents before children.
   * @throws CoveyError: ResourceNotFoundException, or TrimmedDataAccessException if a position is too old.
   * @example
   * for await (const { records } of client.followStream({ streamArn, fromLatest: true }))
   *   for (const record of records) console.log(record.eventName, record.dynamodb.keys);
   */
  followStream(input: streams.FollowStreamInput): AsyncGenerator<streams.FollowedRecords, void> {
    return followStream(this.#cluster, this.#sender.clock, input);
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
}
