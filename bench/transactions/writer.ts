/** A client that writes benchmark items over one connection. It never retries, so every rejection is visible. */
import { randomInt, randomUUID } from "node:crypto";
import { HttpConnection } from "../load/http-connection.js";
import { HttpRequest } from "../load/http-request.js";
import { FIRST_REVISION, itemOf, ITEMS_PER_KEY, PARTITION_KEYS, TABLE, toWireItem } from "../load/items.js";

export interface Written {
  /** `conflict` means that a transaction has locked an item. `unavailable` means throttling or a 5xx status. */
  readonly outcome: "done" | "conflict" | "unavailable";
  /** Time from sending the request to receiving the full response. */
  readonly latencyMs: number;
}

let revision = FIRST_REVISION;

/**
 * Items are numbered from 0 to `ITEM_COUNT` - 1. Writes reject if the connection closes, or on any error that `Written`
 * does not cover.
 */
export class Writer {
  readonly #address: string;
  readonly #connection: HttpConnection;

  private constructor(address: string, connection: HttpConnection) {
    this.#address = address;
    this.#connection = connection;
  }

  /** Runs `work` with `count` writers, spread over `addresses` (host:port), and closes them afterwards. */
  static async with<T>(
    addresses: readonly string[],
    count: number,
    work: (writers: readonly Writer[]) => Promise<T>,
  ): Promise<T> {
    const writers: Writer[] = [];
    try {
      for (let i = 0; i < count; i++) {
        const address = addresses[i % addresses.length]!;
        writers.push(new Writer(address, await HttpConnection.open(address)));
      }
      return await work(writers);
    } finally {
      for (const writer of writers) writer.#connection.close();
    }
  }

  put(item: number): Promise<Written> {
    return this.#send("PutItem", putOf(item));
  }

  transact(items: readonly number[], { hasToken } = { hasToken: true }): Promise<Written> {
    return this.#send("TransactWriteItems", {
      TransactItems: items.map((item) => ({ Put: putOf(item) })),
      ...(hasToken && { ClientRequestToken: randomUUID() }),
    });
  }

  async #send(operation: string, input: object): Promise<Written> {
    const request = new HttpRequest(this.#address, operation, input).next();
    const sentMs = performance.now();
    const { status, body } = await this.#connection.exchange(request);
    const latencyMs = performance.now() - sentMs;
    if (status === 200) return { outcome: "done", latencyMs };
    if (body.includes("TransactionConflict")) return { outcome: "conflict", latencyMs };
    if (status >= 500 || body.includes("Throttling")) return { outcome: "unavailable", latencyMs };
    throw new Error(`${operation} failed with status ${status}: ${body.toString()}`);
  }
}

/** Returns `count` distinct random numbers from 0 to `among` - 1. */
export function randomItems(count: number, among: number): number[] {
  const items = new Set<number>();
  while (items.size < count) items.add(randomInt(among));
  return [...items];
}

/**
 * Builds the input for a put. Consecutive items get different partition keys, so that even a few items are spread
 * across partitions.
 */
function putOf(item: number): object {
  const number = (item % PARTITION_KEYS) * ITEMS_PER_KEY + Math.floor(item / PARTITION_KEYS);
  return { TableName: TABLE, Item: toWireItem(itemOf(number, ++revision)) };
}
