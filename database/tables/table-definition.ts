/** What the catalog knows of a table. Everything else that DescribeTable shows (status, counts, ARNs) is derived. */
import type { TableKeyring } from "../../access/sealing/table-keyring.js";
import type { Attachments, GlobalIndex } from "./attachments.js";
import type { KeyAttribute, KeySchema } from "../expressions/expressions.js";
import type { OnDemandThroughput, ProjectionType, Throughput } from "./index-settings.js";

export type BillingMode = "PROVISIONED" | "PAY_PER_REQUEST";

export interface LocalIndex {
  /** From 1, in the order of the request; part of the entries' keys. */
  readonly id: number;
  readonly name: string;
  readonly sort: KeyAttribute;
  readonly projection: ProjectionType;
  /** With INCLUDE. */
  readonly included: readonly string[];
}

export interface Tag {
  readonly Key: string;
  readonly Value: string;
}

export interface ResourcePolicy {
  /** As it was given, except that it names principals by their unique ids (P8). */
  readonly json: string;
  readonly revisionId: string;
}

export const TABLE_POLICY = "table";

export interface TableDefinition {
  readonly name: string;
  /** Part of every key of the table's rows; never used for another table. */
  readonly id: number;
  /** The identity that DescribeTable shows: a UUID. */
  readonly uuid: string;
  readonly createdAtMs: number;
  /** 1 when created, one more with every change. */
  readonly revision: number;
  /** Set by DeleteTable; the record disappears when the last row is gone. */
  readonly deletedAtMs?: number;
  readonly key: KeySchema;
  /** As given, in order; DescribeTable repeats them. */
  readonly attributes: readonly KeyAttribute[];
  readonly localIndexes: readonly LocalIndex[];
  /** Absent: the table never had any. */
  readonly attachments?: Attachments;
  readonly billingMode: BillingMode;
  /** When the table last became PAY_PER_REQUEST. */
  readonly onDemandSinceMs?: number;
  /** Zeros with PAY_PER_REQUEST. */
  readonly throughput: Throughput;
  /** What UpdateTable found, by the revision that it made: shown until every member has that revision. */
  readonly replacedThroughput?: Throughput & { readonly atRevision: number };
  readonly onDemandThroughput?: OnDemandThroughput;
  /** Absent until the client names one. */
  readonly tableClass?: string;
  readonly deletionProtection: boolean;
  /** Absent: the table is stored in plaintext, for its whole life. */
  readonly keyring?: TableKeyring;
  /** As in DynamoDB, encryption is described only if a client has asked for it. */
  readonly showsEncryption?: boolean;
  readonly tags: readonly Tag[];
  /** The table's under TABLE_POLICY, and those of its streams under their labels. */
  readonly policies?: Readonly<Record<string, ResourcePolicy>>;
}

/** The names of the table's key attributes. */
export function keyNames(key: KeySchema): readonly string[] {
  return key.sort === undefined ? [key.partition.name] : [key.partition.name, key.sort.name];
}

/** A local index, or a global one. */
export type TableIndex = LocalIndex | GlobalIndex;

export function isGlobalIndex(index: TableIndex): index is GlobalIndex {
  return "partition" in index;
}

/** The key attributes of an index, without those that local indexes have from their table. */
export function indexKeys(index: TableIndex): readonly KeyAttribute[] {
  return isGlobalIndex(index) ? [...index.partition, ...index.sort] : [index.sort];
}

/** The attributes that some key of the table uses: those of indexes that are gone stay in the record. */
export function usedAttributes(table: TableProperties): readonly KeyAttribute[] {
  const indexes: readonly TableIndex[] = [...table.localIndexes, ...(table.attachments?.globalIndexes ?? [])];
  const used = new Set([...keyNames(table.key), ...indexes.flatMap(indexKeys).map(({ name }) => name)]);
  return table.attributes.filter(({ name }) => used.has(name));
}

const PROJECTED = new WeakMap<TableIndex, ReadonlySet<string>>();

/** The attributes that the rows of an index have; `undefined` stands for all attributes. */
export function projectedNames(table: TableDefinition, index: TableIndex): ReadonlySet<string> | undefined {
  if (index.projection === "ALL") return undefined;
  let names = PROJECTED.get(index);
  if (names === undefined) {
    const keys = indexKeys(index).map(({ name }) => name);
    names = new Set([...keyNames(table.key), ...keys, ...index.included]);
    PROJECTED.set(index, names);
  }
  return names;
}

export function localIndexNamed(table: TableDefinition, name: string): LocalIndex | undefined {
  return table.localIndexes.find((index) => index.name === name);
}

/** A definition without the id, which the system group assigns when it creates the table. */
export type TableProperties = Omit<TableDefinition, "id">;
