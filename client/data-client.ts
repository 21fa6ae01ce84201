import { BackupClient } from "./backup-client.js";
import { runOperation } from "./request-shape.js";
import type * as requests from "./requests.js";
import type * as streams from "./streams/stream-requests.js";

/** The methods for items and streams that make exactly one request. `CoveyClient` inherits them. */
export abstract class DataClient extends BackupClient {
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
    return runOperation(this, "PutItem", input, options);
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
    return runOperation(this, "UpdateItem", input, options);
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
    return runOperation(this, "DeleteItem", input, options);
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
    return runOperation(this, "GetItem", input, options);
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
    return runOperation(this, "Query", input, options);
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
    return runOperation(this, "Scan", input, options);
  }

  /**
   * Finds the items of a vector index that are nearest to a vector. There are no pages.
   *
   * @returns `{ searchResults }`: up to `topK` of `{ item, score }`, the best first.
   * @throws TypeError if the vector has NaN or Infinity. CoveyError: ResourceNotFoundException, or ValidationException
   *   for a wrong vector size, condition or index, and while the index is being built.
   * @example
   * const { searchResults } = await client.searchVectors({
   *   tableName: "books",
   *   indexName: "similar",
   *   searchVector: Float32Array.of(0.6, 0.8, 0),
   *   topK: 10,
   * });
   */
  searchVectors(
    input: requests.SearchVectorsInput,
    options?: requests.CallOptions,
  ): Promise<requests.SearchVectorsOutput> {
    return runOperation(this, "SearchVectors", input, options);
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
    return runOperation(this, "BatchGetItem", input, options);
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
    return runOperation(this, "BatchWriteItem", input, options);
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
    return runOperation(this, "ExecuteStatement", input, options);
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
    return runOperation(this, "BatchExecuteStatement", input, options);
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
    return runOperation(this, "ListStreams", input, options);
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
    return runOperation(this, "DescribeStream", input, options);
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
    return runOperation(this, "GetShardIterator", input, options);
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
    return runOperation(this, "GetRecords", input, options);
  }
}
