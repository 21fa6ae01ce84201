/** Reads any number of keys with BatchGetItem, one batch at a time. */
import type { Item } from "../../core/items/attribute-value.js";
import { marshalItem, unmarshalItem, type NativeItem } from "../marshalling.js";
import { toWire } from "../request-shape.js";
import type { KeysAndAttributes, ReturnedItem } from "../requests.js";
import { keyIdOf, sendUntilProcessed, type BatchSender } from "./batch-requests.js";
import type { ReadAllOptions } from "./paginator.js";
import { eachUntilAborted, untilAborted } from "../../core/async/until-aborted.js";

/** BatchGetItem's limit. A node enforces the limit on a response's size by leaving keys unprocessed. */
const KEYS_MAX = 100;

export interface BatchGetAllInput extends Omit<KeysAndAttributes, "keys" | "returnConsumedCapacity"> {
  readonly tableName: string;
  /** Any number of keys. A key may occur more than once. */
  readonly keys: Iterable<NativeItem> | AsyncIterable<NativeItem>;
  /** Must include the key attributes, which are used to match items to keys. */
  readonly projectionExpression?: string;
}

export interface KeyAndItem<Key = NativeItem, Found = ReturnedItem> {
  /** The key, as it was passed in. */
  readonly key: Key;
  /** Undefined if the item does not exist. */
  readonly item: Found | undefined;
}

interface BatchResponse {
  readonly Responses: Record<string, Item[]>;
  readonly UnprocessedKeys?: Record<string, { Keys: Item[] }>;
}

interface Wanted {
  readonly key: NativeItem;
  readonly wire: Item;
}

export async function* batchGetAll(
  sender: BatchSender,
  { keys, ...input }: BatchGetAllInput,
  options: ReadAllOptions = {},
): AsyncGenerator<KeyAndItem, void> {
  let batch: Wanted[] = [];
  let index = 0;
  for await (const key of eachUntilAborted(keys, options.signal)) {
    batch.push({ key, wire: marshalItem(key, `keys[${index++}]`) });
    if (batch.length < KEYS_MAX) continue;
    yield* readBatch(sender, input, batch, options);
    batch = [];
  }
  if (batch.length > 0) yield* readBatch(sender, input, batch, options);
}

async function* readBatch(
  sender: BatchSender,
  { tableName, ...members }: Omit<BatchGetAllInput, "keys">,
  batch: readonly Wanted[],
  options: ReadAllOptions,
): AsyncGenerator<KeyAndItem, void> {
  // Take the names from all keys, so that a malformed key is never mistaken for a duplicate of a valid one.
  const keyNames = [...new Set(batch.flatMap(({ wire }) => Object.keys(wire)))];
  const left = new Map(batch.map(({ wire }) => [keyIdOf(wire, keyNames), wire]));
  const found = new Map<string, Item>();
  const send = async (): Promise<void> => {
    const input = { RequestItems: { [tableName]: { ...toWire(members), Keys: [...left.values()] } } };
    const sent = sender.raw("BatchGetItem", input, options);
    const response = (await untilAborted(sent, options.signal)) as unknown as BatchResponse;
    for (const item of Object.values(response.Responses).flat()) {
      const id = keyIdOf(item, keyNames);
      if (!left.has(id)) throw new TypeError(`projectionExpression must include ${keyNames.join(" and ")}`);
      found.set(id, item);
    }
    const unprocessed = Object.values(response.UnprocessedKeys ?? {}).flatMap(({ Keys }) => Keys);
    left.clear();
    for (const key of unprocessed) left.set(keyIdOf(key, keyNames), key);
  };
  await sendUntilProcessed(sender, left, send, options.signal);
  for (const { key, wire } of batch) {
    options.signal?.throwIfAborted();
    const item = found.get(keyIdOf(wire, keyNames));
    yield { key, item: item && unmarshalItem(item) };
  }
}
