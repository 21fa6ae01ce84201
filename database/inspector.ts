/** Answers an operator's questions about tables and keys, for the admin port. It never reads an item. */
import type { Permission } from "../access/permission.js";
import { CoveyError, validationError } from "../core/errors.js";
import type { PartitionId } from "../core/ids.js";
import type { KeyType } from "../core/items/attribute-value.js";
import { canonicalValue } from "../core/items/item-codec.js";
import { encodeKeyValue } from "../core/items/key-encoding.js";
import { tokenOf } from "../core/token.js";
import type { Services } from "./operations/operation.js";
import {
  everyItemPermissions,
  itemPermission,
  type ItemReach,
} from "./operations/permissions/item-permissions.js";
import { targetOf } from "./operations/permissions/table-permissions.js";
import type { ItemStats } from "./records/table-statistics-record.js";
import { derivedDataOf, enabledStream } from "./tables/derived-data.js";
import { schemaOf } from "./tables/query-range.js";
import type { TableCatalog } from "./tables/table-catalog.js";
import { statusOf, type TableDefinition } from "./tables/table-definition.js";
import { collectionOf } from "./tables/table-key.js";
import type { CountedKey, TrafficSampler } from "./traffic/traffic-sampler.js";

export type KeyValue = { readonly S: string } | { readonly N: string } | { readonly B: string };

export interface KeyPart {
  readonly name: string;
  readonly value: KeyValue;
}

export interface NamedKey {
  readonly table: string;
  readonly index: string | undefined;
  readonly key: readonly KeyPart[];
  /** What a principal needs to see the key (H4). */
  readonly permission: Permission;
}

const TYPE_NAMES = { S: "a string", N: "a number", B: "binary, in base64" };

export class Inspector {
  readonly #services: Services;
  readonly #catalog: TableCatalog;

  constructor(services: Services, catalog: TableCatalog) {
    this.#services = services;
    this.#catalog = catalog;
  }

  get traffic(): TrafficSampler {
    return this.#services.traffic;
  }

  /** Changes whenever `tables` may return something else. */
  get generation(): number {
    return this.#catalog.generation;
  }

  /** The tables in this node's catalog, without those that are being deleted. */
  tables(): readonly TableDefinition[] {
    return this.#catalog.all().filter((table) => statusOf(table) === "ACTIVE");
  }

  /** Returns undefined if the table has been deleted, even if a new one has its name. */
  table(tableId: number): TableDefinition | undefined {
    const table = this.#catalog.byId(tableId);
    return table !== undefined && statusOf(table) === "ACTIVE" ? table : undefined;
  }

  /** Returns the names of the tables whose streams have readers that may not follow a split (L23). */
  tablesWithUnknownReaders(): string[] {
    return this.traffic.unknownStreamReaders.tableIds().flatMap((id) => {
      const table = this.table(id);
      return table !== undefined && enabledStream(derivedDataOf(table)) !== undefined ? table.name : [];
    });
  }

  /** Returns the item count of every table, and its size with all indexes, by table id. */
  sizes(): Promise<ReadonlyMap<number, ItemStats>> {
    return this.#services.statistics.ofAll(this.tables());
  }

  /**
   * Returns where a partition key belongs. Text is read as the key's type. Throws CoveyError ResourceNotFoundException,
   * or ValidationException with the name and type of the table's key.
   */
  locate(
    tableName: string,
    given: string | KeyValue,
  ): { key: KeyPart; token: number; partition: PartitionId } {
    const { table } = this.#catalog.described(tableName);
    const { name, type } = table.key.partition;
    const expected = `the partition key of ${tableName} is ${name}, which is ${TYPE_NAMES[type]} (${type})`;
    if (typeof given !== "string" && !(type in given)) throw validationError(expected);
    try {
      const value = canonicalValue(typeof given === "string" ? { [type]: given } : given);
      const partition = this.#services.partitions.current.map.of(collectionOf(table, value).token);
      // Report the token that clients compute. The stored one would give away bits of an encrypted table's sealed key (E3).
      const token = tokenOf(encodeKeyValue(type, value[type]!));
      return { key: { name, value: valueOf(type, value[type]!) }, token, partition };
    } catch (error) {
      if (!(error instanceof CoveyError) || !/^(Validation|Serialization)Exception$/.test(error.code))
        throw error;
      throw validationError(`${expected}: ${error.message}`);
    }
  }

  /** Resolves to what a principal needs to read or change every item of a table, by its current policy and tags (P9). */
  async itemPermissions(tableName: string, reach: readonly ItemReach[]): Promise<readonly Permission[]> {
    await this.#catalog.refresh();
    return everyItemPermissions(targetOf(this.#services, tableName), reach);
  }

  /** Returns the names of a sampled key, or undefined if its table or index no longer exists. */
  name({ tableId, indexId, values }: CountedKey): NamedKey | undefined {
    const table = this.table(tableId);
    if (table === undefined) return undefined;
    const index = derivedDataOf(table).globalIndexes.find(({ id }) => id === indexId);
    if (indexId !== 0 && index === undefined) return undefined;
    const key = schemaOf(table, index).partition.map(({ name, type }, i) => ({
      name,
      value: valueOf(type, values[i]!),
    }));
    const target = targetOf(this.#services, table.name, index?.name);
    // Only a Scan reveals keys that the caller does not know yet. A key can itself be a secret, such as a session id.
    const permission = itemPermission(
      "dynamodb:Scan",
      target,
      { attributes: () => key.map(({ name }) => name), select: "SPECIFIC_ATTRIBUTES" },
      { capacity: undefined },
    );
    return { table: table.name, index: index?.name, key, permission };
  }
}

function valueOf(type: KeyType, content: string): KeyValue {
  return { [type]: content } as KeyValue;
}
