import type { Clock } from "../core/clock.js";
import { runOperation, withBillingMode, type Json } from "./request-shape.js";
import type * as requests from "./requests.js";
import { indexActive, tableStatus, waitFor, type WaiterOptions } from "./tables/waiters.js";

/** The methods that create, describe, change and delete tables. `CoveyClient` inherits them. */
export abstract class TableAdminClient {
  protected readonly clock: Clock;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  abstract raw(operation: string, input: Json, options?: requests.CallOptions): Promise<Json>;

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
    return runOperation(this, "CreateTable", withBillingMode(input), options);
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
    return runOperation(this, "DescribeTable", input, options);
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
    return runOperation(this, "ListTables", input, options);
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
    return runOperation(this, "UpdateTable", input, options);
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
    return runOperation(this, "DeleteTable", input, options);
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
    return runOperation(this, "UpdateTimeToLive", input, options);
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
    return runOperation(this, "DescribeTimeToLive", input, options);
  }

  /**
   * Waits until a table exists and is ACTIVE.
   *
   * @returns `{ table }`, as from `describeTable`.
   * @throws WaiterTimeoutError, the errors of `describeTable` other than ResourceNotFoundException, or the reason of an
   *   aborted signal.
   * @example
   * await client.waitUntilTableExists({ tableName: "chat" }, { timeoutMs: 30_000 });
   */
  async waitUntilTableExists(
    { tableName }: requests.TableInput,
    options?: WaiterOptions,
  ): Promise<requests.DescribeTableOutput> {
    return { table: (await waitFor(this, this.clock, tableStatus(tableName, "ACTIVE"), options))! };
  }

  /**
   * Waits until a table does not exist.
   *
   * @throws WaiterTimeoutError, the errors of `describeTable` other than ResourceNotFoundException, or the reason of an
   *   aborted signal.
   * @example
   * await client.deleteTable({ tableName: "chat" });
   * await client.waitUntilTableNotExists({ tableName: "chat" });
   */
  async waitUntilTableNotExists({ tableName }: requests.TableInput, options?: WaiterOptions): Promise<void> {
    await waitFor(this, this.clock, tableStatus(tableName, undefined), options);
  }

  /**
   * Waits until a global or vector index is ACTIVE. Building one on a large table can take longer than the default timeout.
   *
   * @returns `{ table }`, as from `describeTable`.
   * @throws WaiterTimeoutError, the errors of `describeTable` other than ResourceNotFoundException, or the reason of an
   *   aborted signal.
   * @example
   * await client.waitUntilIndexActive({ tableName: "chat", indexName: "by-user" }, { timeoutMs: 600_000 });
   */
  async waitUntilIndexActive(
    { tableName, indexName }: requests.TableInput & { readonly indexName: string },
    options?: WaiterOptions,
  ): Promise<requests.DescribeTableOutput> {
    return { table: (await waitFor(this, this.clock, indexActive(tableName, indexName), options))! };
  }
}
