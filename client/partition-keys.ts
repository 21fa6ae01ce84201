/**
 * Caches each table's partition key. A table's key never changes. If a table is deleted and recreated with a different
 * key, requests take an extra hop until the entry expires.
 */
import { BoundedMap } from "../core/bounded-map.js";
import type { Clock } from "../core/clock.js";
import { CoveyError } from "../core/errors.js";
import type { KeyType } from "../core/items/attribute-value.js";
import type { PartitionKey } from "./request-route.js";
import type { Json } from "./request-shape.js";

interface Entry {
  /** Undefined if the client is not allowed to describe the table. */
  readonly key: PartitionKey | undefined;
  readonly untilMs: number;
}

const TABLES_MAX = 1_000;
const KEEP_MS = 5 * 60_000;

export class PartitionKeys {
  readonly #clock: Clock;
  readonly #describeTable: (tableName: string) => Promise<Json>;
  readonly #entries = new BoundedMap<string, Entry>(TABLES_MAX);
  readonly #asked = new Map<string, Promise<PartitionKey | undefined>>();

  /** `describeTable` resolves to the DescribeTable response in DynamoDB JSON. */
  constructor(clock: Clock, describeTable: (tableName: string) => Promise<Json>) {
    this.#clock = clock;
    this.#describeTable = describeTable;
  }

  /**
   * Returns the key synchronously if it is cached, and fetches it otherwise. The result is `undefined` if the lookup
   * fails.
   */
  get(tableName: string): PartitionKey | undefined | Promise<PartitionKey | undefined> {
    const entry = this.#entries.get(tableName);
    if (entry && this.#clock.monotonicMs() < entry.untilMs) return entry.key;
    const asked = this.#asked.get(tableName) ?? this.#ask(tableName);
    this.#asked.set(tableName, asked);
    return asked;
  }

  /** Evicts a table's entry, for example after the table is created or deleted. */
  forget(tableName: string): void {
    this.#entries.delete(tableName);
  }

  async #ask(tableName: string): Promise<PartitionKey | undefined> {
    try {
      const key = partitionKeyOf(await this.#describeTable(tableName));
      if (key) this.#keep(tableName, key);
      return key;
    } catch (error) {
      if (error instanceof CoveyError && error.code === "AccessDeniedException")
        this.#keep(tableName, undefined);
      // Ignore the failed lookup. The request is sent to an arbitrary node and, if the problem persists, fails with its
      // own error.
      return undefined;
    } finally {
      this.#asked.delete(tableName);
    }
  }

  #keep(tableName: string, key: PartitionKey | undefined): void {
    this.#entries.set(tableName, { key, untilMs: this.#clock.monotonicMs() + KEEP_MS });
  }
}

function partitionKeyOf(response: Json): PartitionKey | undefined {
  const table = (response["Table"] ?? {}) as {
    KeySchema?: { AttributeName: string; KeyType: string }[];
    AttributeDefinitions?: { AttributeName: string; AttributeType: KeyType }[];
  };
  const name = table.KeySchema?.find(({ KeyType }) => KeyType === "HASH")?.AttributeName;
  const type = table.AttributeDefinitions?.find(({ AttributeName }) => AttributeName === name)?.AttributeType;
  return name !== undefined && type !== undefined ? { name, type } : undefined;
}
