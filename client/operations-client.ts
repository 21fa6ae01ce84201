/** The part of `CoveyClient` that has one method per DynamoDB operation. Each method makes one request. */
import { BaseClient } from "./base-client.js";
import { fromWire, toWire, withBillingMode } from "./request-shape.js";
import type * as requests from "./requests.js";
import type * as streams from "./streams/stream-requests.js";

export class OperationsClient extends BaseClient {
  /**
   * Creates a table. Use `waitUntilTableExists` before the first request to it.
   *
   * @returns `{ tableDescription }`.
   * @throws CoveyError: ResourceInUseException if the table exists. UnknownOutcomeError if the response is lost.
   * @example
   * await client.createTable({
   *   tableName: "users",
   *   attributeDefinitions: [{ attributeName: "id", attributeType: "N" }],
   *   keySchema: [{ attributeName: "id", keyType: "HASH" }],
   * });
   */
  createTable(
    input: requests.CreateTableInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    return this.#run("CreateTable", withBillingMode(input), options);
  }

  /**
   * Describes a table's key, indexes, stream and status.
   *
   * @returns `{ table }`.
   * @throws CoveyError: ResourceNotFoundException if the table does not exist.
   * @example
   * const { table } = await client.describeTable({ tableName: "chat" });
   */
  describeTable(
    input: requests.TableInput,
    options?: requests.CallOptions,
  ): Promise<requests.DescribeTableOutput> {
    return this.#run("DescribeTable", input, options);
  }

  /**
   * Lists up to 100 table names in order.
   *
   * @returns `{ tableNames }`, and `lastEvaluatedTableName` if there are more.
   * @throws CoveyError: ValidationException if `limit` is out of range.
   * @example
   * const { tableNames } = await client.listTables();
   */
  listTables(
    input: requests.ListTablesInput = {},
    options?: requests.CallOptions,
  ): Promise<requests.ListTablesOutput> {
    return this.#run("ListTables", input, options);
  }

  /**
   * Changes a table's global indexes, stream or settings. Use `waitUntilIndexActive` before reading a new index.
   *
   * @returns `{ tableDescription }`.
   * @throws CoveyError: ResourceNotFoundException, or ResourceInUseException if another change is in progress.
   *   UnknownOutcomeError if the response is lost.
   * @example
   * await client.updateTable({ tableName: "chat", deletionProtectionEnabled: true });
   */
  updateTable(
    input: requests.UpdateTableInput,
    options?: requests.CallOptions,
  ): Promise<requests.TableOutput> {
    return this.#run("UpdateTable", input, options);
  }

  /**
   * Deletes a table and all its items.
   *
   * @returns `{ tableDescription }`.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException if the table is protected from deletion.
   *   UnknownOutcomeError if the response is lost.
   * @example
   * await client.deleteTable({ tableName: "chat" });
   */
  deleteTable(input: requests.TableInput, options?: requests.CallOptions): Promise<requests.TableOutput> {
    return this.#run("DeleteTable", input, options);
  }

  /**
   * Enables or disables expiry on an attribute. Poll `describeTimeToLive` to see when the change is complete.
   *
   * @returns `{ timeToLiveSpecification }`, as in the request.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException if expiry is already in that state.
   * @example
   * const timeToLiveSpecification = { enabled: true, attributeName: "expires" };
   * await client.updateTimeToLive({ tableName: "sessions", timeToLiveSpecification });
   */
  updateTimeToLive(
    input: requests.UpdateTimeToLiveInput,
    options?: requests.CallOptions,
  ): Promise<requests.UpdateTimeToLiveOutput> {
    return this.#run("UpdateTimeToLive", input, options);
  }

  /**
   * Reports whether a table's items expire.
   *
   * @returns `{ timeToLiveDescription: { timeToLiveStatus, attributeName } }`.
   * @throws CoveyError: ResourceNotFoundException if the table does not exist.
   * @example
   * const { timeToLiveDescription } = await client.describeTimeToLive({ tableName: "sessions" });
   */
  describeTimeToLive(
    input: requests.TableInput,
    options?: requests.CallOptions,
  ): Promise<requests.DescribeTimeToLiveOutput> {
    return this.#run("DescribeTimeToLive", input, options);
  }

  /**
   * Writes an item, replacing any item with the same key.
   *
   * @returns `{ attributes }` if `returnValues` asks for them.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * const item = { id: 101, name: "Ann" };
   * await client.putItem({ tableName: "users", item, conditionExpression: "attribute_not_exists(id)" });
   */
  putItem(input: requests.PutItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("PutItem", input, options);
  }

  /**
   * Changes an item's attributes. Creates the item if it does not exist.
   *
   * @returns `{ attributes }` if `returnValues` asks for them.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * await client.updateItem({
   *   tableName: "users",
   *   key: { id: 101 },
   *   updateExpression: "ADD visits :one",
   *   expressionAttributeValues: { ":one": 1 },
   * });
   */
  updateItem(input: requests.UpdateItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("UpdateItem", input, options);
  }

  /**
   * Deletes an item. Succeeds even if the item does not exist.
   *
   * @returns `{ attributes }` if `returnValues` asks for them.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * await client.deleteItem({ tableName: "users", key: { id: 101 } });
   */
  deleteItem(input: requests.DeleteItemInput, options?: requests.CallOptions): Promise<requests.WriteOutput> {
    return this.#run("DeleteItem", input, options);
  }

  /**
   * Reads an item by its key.
   *
   * @returns `{ item }`, without `item` if it does not exist.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException if the key does not match the table's.
   * @example
   * const { item } = await client.getItem({ tableName: "users", key: { id: 101 }, consistentRead: true });
   */
  getItem(input: requests.GetItemInput, options?: requests.CallOptions): Promise<requests.GetItemOutput> {
    return this.#run("GetItem", input, options);
  }

  /**
   * Reads one page of the items with one partition key. Use `paginateQuery` to get all pages.
   *
   * @returns `{ items, count, scannedCount, lastEvaluatedKey }`.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException for a wrong expression or index.
   * @example
   * const { items } = await client.query({
   *   tableName: "chat",
   *   keyConditionExpression: "chat = :chat",
   *   expressionAttributeValues: { ":chat": "garden" },
   * });
   */
  query(input: requests.QueryInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Query", input, options);
  }

  /**
   * Reads one page of a whole table or index. Use `paginateScan` to get all pages.
   *
   * @returns `{ items, count, scannedCount, lastEvaluatedKey }`.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException for a wrong expression or index.
   * @example
   * const { items, lastEvaluatedKey } = await client.scan({ tableName: "chat", limit: 50 });
   */
  scan(input: requests.ScanInput, options?: requests.CallOptions): Promise<requests.PageOutput> {
    return this.#run("Scan", input, options);
  }

  /**
   * Reads up to 100 items. Use `batchGetAll` to have keys split into batches and resent.
   *
   * @returns `{ responses, unprocessedKeys }`, both keyed by table name.
   * @throws CoveyError: ResourceNotFoundException, or ValidationException for too many or duplicate keys.
   * @example
   * const { responses } = await client.batchGetItem({ requestItems: { users: { keys: [{ id: 101 }] } } });
   */
  batchGetItem(
    input: requests.BatchGetItemInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchGetItemOutput> {
    return this.#run("BatchGetItem", input, options);
  }

  /**
   * Applies up to 25 writes, not atomically. Use `batchWriteAll` to have writes split into batches and resent.
   *
   * @returns `{ unprocessedItems }`: the writes that were not applied, keyed by table name.
   * @throws CoveyError: ValidationException for too many writes or duplicate keys. If `outcome` is "unknown", any of
   *   the writes may have taken effect.
   * @example
   * const users = [{ putRequest: { item: { id: 101 } } }, { deleteRequest: { key: { id: 102 } } }];
   * const { unprocessedItems } = await client.batchWriteItem({ requestItems: { users } });
   */
  batchWriteItem(
    input: requests.BatchWriteItemInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchWriteItemOutput> {
    return this.#run("BatchWriteItem", input, options);
  }

  /**
   * Runs a PartiQL statement and returns one page. Use `paginateExecuteStatement` to get all pages.
   *
   * @returns `{ items }`, and `nextToken` if there may be more.
   * @throws CoveyError: ValidationException for a wrong statement, or DuplicateItemException if an INSERT finds the
   *   item. ConditionalCheckFailedError or UnknownOutcomeError, as for `updateItem`.
   * @example
   * const statement = "SELECT * FROM users WHERE id = ?";
   * const { items } = await client.executeStatement({ statement, parameters: [101] });
   */
  executeStatement(
    input: requests.ExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.ExecuteStatementOutput> {
    return this.#run("ExecuteStatement", input, options);
  }

  /**
   * Runs up to 25 PartiQL statements, not atomically. Resolves even if some of them fail.
   *
   * @returns `{ responses }`: one `{ item, error }` per statement, in order.
   * @throws CoveyError: ValidationException if the batch is too long or mixes reads and writes. UnknownOutcomeError if
   *   the response is lost.
   * @example
   * const statements = [101, 102].map((id) => ({ statement: "DELETE FROM users WHERE id = ?", parameters: [id] }));
   * const { responses } = await client.batchExecuteStatement({ statements });
   */
  batchExecuteStatement(
    input: requests.BatchExecuteStatementInput,
    options?: requests.CallOptions,
  ): Promise<requests.BatchExecuteStatementOutput> {
    return this.#run("BatchExecuteStatement", input, options);
  }

  /**
   * Lists the streams of one table or of all tables.
   *
   * @returns `{ streams }`, and `lastEvaluatedStreamArn` if there are more.
   * @throws CoveyError: ResourceNotFoundException if the table does not exist.
   * @example
   * const { streams } = await client.listStreams({ tableName: "chat" });
   */
  listStreams(
    input: streams.ListStreamsInput = {},
    options?: requests.CallOptions,
  ): Promise<streams.ListStreamsOutput> {
    return this.#run("ListStreams", input, options);
  }

  /**
   * Describes a stream and one page of its shards.
   *
   * @returns `{ streamDescription }`, which has `lastEvaluatedShardId` if there are more shards.
   * @throws CoveyError: ResourceNotFoundException if the stream does not exist.
   * @example
   * const { shards } = (await client.describeStream({ streamArn })).streamDescription;
   */
  describeStream(
    input: streams.DescribeStreamInput,
    options?: requests.CallOptions,
  ): Promise<streams.DescribeStreamOutput> {
    return this.#run("DescribeStream", input, options);
  }

  /**
   * Finds a position in a shard, for `getRecords`.
   *
   * @returns `{ shardIterator }`, which is valid for 15 minutes.
   * @throws CoveyError: ResourceNotFoundException, or TrimmedDataAccessException if the position is too old.
   * @example
   * const { shardIterator } = await client.getShardIterator({ streamArn, shardId, shardIteratorType: "LATEST" });
   */
  getShardIterator(
    input: streams.GetShardIteratorInput,
    options?: requests.CallOptions,
  ): Promise<streams.GetShardIteratorOutput> {
    return this.#run("GetShardIterator", input, options);
  }

  /**
   * Reads one page of a shard's records. To read continuously, use `followStream` or `StreamConsumer`.
   *
   * @returns `{ records }`, and `nextShardIterator` unless the shard has ended.
   * @throws CoveyError: ExpiredIteratorException, TrimmedDataAccessException or ResourceNotFoundException.
   * @example
   * const { records, nextShardIterator } = await client.getRecords({ shardIterator });
   */
  getRecords(
    input: streams.GetRecordsInput,
    options?: requests.CallOptions,
  ): Promise<streams.GetRecordsOutput> {
    return this.#run("GetRecords", input, options);
  }

  async #run<Result>(operation: string, input: object, options?: requests.CallOptions): Promise<Result> {
    return fromWire(await this.raw(operation, toWire(input), options)) as Result;
  }
}
