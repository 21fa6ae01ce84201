import { batchGetAll, type KeyAndItem } from "../bulk/batch-get.js";
import type { BatchSender } from "../bulk/batch-requests.js";
import { BatchWriter, type BatchWriteAllOptions, type BatchWriteAllOutput } from "../bulk/batch-write.js";
import type { ReadAllOptions } from "../bulk/paginator.js";
import type { NativeItem, NativeValue } from "../marshalling.js";
import type * as requests from "../requests.js";
import type { TableClient } from "./table-client.js";
import { TableReader } from "./table-reader.js";

/** Accepts an item type, including an interface, only if all its attributes can be stored. */
export type Storable<Item> = { [Name in keyof Item]: StorableValue<Item[Name]> };

type StorableValue<Value> = Value extends NativeValue
  ? Value
  : Value extends (...args: never) => unknown
    ? never
    : Value extends object
      ? Storable<Value>
      : never;

/** The key attributes of `Item`, or any subset of its attributes if `KeyName` is not given. */
export type KeyOf<Item, KeyName extends keyof Item> = [KeyName] extends [never]
  ? Partial<Item>
  : Required<Pick<Item, KeyName>>;

/** The remaining members of a single-item request, together with the call's options. */
type Options<Input> = Omit<
  Input,
  "tableName" | "item" | "key" | "projectionExpression" | "returnConsumedCapacity"
> &
  requests.CallOptions;

type Many<Element> = Iterable<Element> | AsyncIterable<Element>;

/**
 * A table whose items have the type `Item` and whose keys have the type `Key`; see `CoveyClient.table`. A number is
 * returned as a `number` whenever that is exact, so declare an attribute that may be larger as `number | bigint`.
 * A `Float32Array` is returned as an array, so declare a vector as `Float32Array | number[]`.
 */
export class Table<Item, Key = Partial<Item>> extends TableReader<Item> {
  readonly tableName: string;
  readonly #client: TableClient;
  readonly #sender: BatchSender;

  constructor(client: TableClient, sender: BatchSender, tableName: string) {
    super(client, { tableName });
    this.tableName = tableName;
    this.#client = client;
    this.#sender = sender;
  }

  /**
   * Reads an item by its key.
   *
   * @returns The item, or `undefined` if it does not exist.
   * @throws The errors of `CoveyClient.getItem`.
   * @example
   * const message = await chat.get({ chat: "garden", number: 1 }, { consistentRead: true });
   */
  async get(key: Key, options: Options<requests.GetItemInput> = {}): Promise<Item | undefined> {
    const input = { ...this.#members(options), key: key as NativeItem };
    return (await this.#client.getItem(input, options)).item as Item | undefined;
  }

  /**
   * Writes an item, replacing any item with the same key.
   *
   * @returns The replaced item if there was one and `returnValues` is "ALL_OLD", otherwise `undefined`.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * await chat.put({ chat: "garden", number: 1, text: "hello" }, { conditionExpression: "attribute_not_exists(chat)" });
   */
  async put(item: Item, options: Options<requests.PutItemInput> = {}): Promise<Item | undefined> {
    const input = { ...this.#members(options), item: item as NativeItem };
    return (await this.#client.putItem(input, options)).attributes as Item | undefined;
  }

  /**
   * Changes an item's attributes. Creates the item if it does not exist, unless a condition prevents that.
   *
   * @returns The whole item after the update.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * const message = await chat.update(
   *   { chat: "garden", number: 1 },
   *   { updateExpression: "ADD likes :one", expressionAttributeValues: { ":one": 1 } },
   * );
   */
  async update(key: Key, options: Omit<Options<requests.UpdateItemInput>, "returnValues">): Promise<Item> {
    const input = { ...this.#members(options), key: key as NativeItem, returnValues: "ALL_NEW" as const };
    return (await this.#client.updateItem(input, options)).attributes as Item;
  }

  /**
   * Deletes an item. Succeeds even if the item does not exist.
   *
   * @returns The deleted item if there was one and `returnValues` is "ALL_OLD", otherwise `undefined`.
   * @throws ConditionalCheckFailedError if the condition fails, or UnknownOutcomeError if the write may have taken
   *   effect.
   * @example
   * await chat.delete({ chat: "garden", number: 1 });
   */
  async delete(key: Key, options: Options<requests.DeleteItemInput> = {}): Promise<Item | undefined> {
    const input = { ...this.#members(options), key: key as NativeItem };
    return (await this.#client.deleteItem(input, options)).attributes as Item | undefined;
  }

  /**
   * Reads any number of items by key; see `CoveyClient.batchGetAll`.
   *
   * @returns One `{ key, item }` per key, in order. `item` is undefined only if the item does not exist.
   * @throws The errors of `CoveyClient.batchGetAll`.
   * @example
   * for await (const { item } of chat.getAll([{ chat: "garden", number: 1 }])) console.log(item?.text);
   */
  getAll(
    keys: Many<Key>,
    { consistentRead = false, ...options }: ReadAllOptions & { readonly consistentRead?: boolean } = {},
  ): AsyncGenerator<KeyAndItem<Key, Item>, void> {
    const input = { tableName: this.tableName, keys: keys as Many<NativeItem>, consistentRead };
    return batchGetAll(this.#sender, input, options) as AsyncGenerator<KeyAndItem<Key, Item>, void>;
  }

  /**
   * Writes any number of items; see `CoveyClient.batchWriteAll`.
   *
   * @returns `{ writtenCount }`, once every item is written.
   * @throws BatchWriteError, which says which items were written, which were not, and which are uncertain.
   * @example
   * await chat.putAll([{ chat: "garden", number: 1, text: "hello" }]);
   */
  putAll(items: Many<Item>, options?: BatchWriteAllOptions): Promise<BatchWriteAllOutput> {
    return this.#writeAll(items, (item) => ({ putRequest: { item } }), options);
  }

  /**
   * Deletes any number of items; see `CoveyClient.batchWriteAll`.
   *
   * @returns `{ writtenCount }`: the number of keys, whether or not their items existed.
   * @throws BatchWriteError, which says which items were deleted, which were not, and which are uncertain.
   * @example
   * await chat.deleteAll([{ chat: "garden", number: 1 }]);
   */
  deleteAll(keys: Many<Key>, options?: BatchWriteAllOptions): Promise<BatchWriteAllOutput> {
    return this.#writeAll(keys, (key) => ({ deleteRequest: { key } }), options);
  }

  /**
   * Returns a typed view of a secondary index. Pass `Projected` if the index does not hold all attributes.
   *
   * @returns A `TableReader`, which queries and scans the index.
   * @throws Nothing, even if the index does not exist.
   * @example
   * const { items } = await chat.index<Pick<Message, "chat" | "number">>("by-user").scan();
   */
  index<Projected = Item>(indexName: string): TableReader<Projected> {
    return new TableReader(this.#client, { tableName: this.tableName, indexName });
  }

  /** Returns a request's members: the table name, and everything in `options` that is not a call option. */
  #members<Members>({
    timeoutMs: _timeoutMs,
    operationId: _operationId,
    signal: _signal,
    ...members
  }: Members & requests.CallOptions) {
    return { ...members, tableName: this.tableName };
  }

  async #writeAll(
    elements: Many<unknown>,
    writeOf: (element: NativeItem) => requests.WriteRequest,
    options: BatchWriteAllOptions | undefined,
  ): Promise<BatchWriteAllOutput> {
    async function* writes(): AsyncGenerator<requests.WriteRequest> {
      for await (const element of elements) yield writeOf(element as NativeItem);
    }
    return await new BatchWriter(
      this.#sender,
      { tableName: this.tableName, writes: writes() },
      options,
    ).run();
  }
}
