/** Builds the table description returned by CreateTable, DescribeTable, UpdateTable and DeleteTable. */
import type { ItemStats } from "../records/table-statistics-record.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { DatabaseConfig } from "../database-config.js";
import { derivedDataOf, latestStream, type GlobalIndex, type TableStream } from "./derived-data.js";
import type { TableStatus } from "./table-catalog.js";
import type { OnDemandThroughput, Throughput } from "./index-settings.js";
import {
  usedAttributes,
  type LocalIndex,
  type TableProperties,
  type TableIndex,
} from "./table-definition.js";

/** The default warm throughput of an on-demand table. */
const ON_DEMAND_READ_UNITS = 12_000;
const ON_DEMAND_WRITE_UNITS = 4_000;

export function tableArn(config: DatabaseConfig, name: string): string {
  return `arn:aws:dynamodb:${config.region}:${config.accountId}:table/${name}`;
}

/** Returns the stream's creation time as the label that identifies it within its table. */
export function streamLabel({ createdAtMs }: TableStream): string {
  return new Date(createdAtMs).toISOString().slice(0, -1);
}

export function streamArn(config: DatabaseConfig, tableName: string, stream: TableStream): string {
  return `${tableArn(config, tableName)}/stream/${streamLabel(stream)}`;
}

/**
 * Builds a TableDescription. `stats` is keyed by index id, with 0 for the table; missing entries are reported as
 * empty.
 */
export function describeTable(
  config: DatabaseConfig,
  table: TableProperties,
  status: TableStatus,
  stats: ReadonlyMap<number, ItemStats> = new Map(),
): object {
  const arn = tableArn(config, table.name);
  const throughput = shownThroughput(table, table, status);
  const indexes: IndexContext = { table, status, arn, stats };
  const { globalIndexes } = derivedDataOf(table);
  return {
    AttributeDefinitions: usedAttributes(table).map(({ name, type }) => ({
      AttributeName: name,
      AttributeType: type,
    })),
    TableName: table.name,
    KeySchema: tableKeySchema(table),
    TableStatus: status,
    CreationDateTime: seconds(table.createdAtMs),
    ProvisionedThroughput: describeThroughput(throughput),
    TableSizeBytes: stats.get(0)?.bytes ?? 0,
    ItemCount: stats.get(0)?.count ?? 0,
    TableArn: arn,
    TableId: table.uuid,
    ...describeBilling(table),
    WarmThroughput: describeWarmThroughput(table, throughput),
    ...(table.localIndexes.length > 0 && {
      LocalSecondaryIndexes: table.localIndexes.map((index) => describeLocalIndex(index, indexes)),
    }),
    ...(globalIndexes.length > 0 && {
      GlobalSecondaryIndexes: globalIndexes.map((index) => describeGlobalIndex(index, indexes)),
    }),
    ...describeStream(config, table),
    ...(table.showsEncryption === true && {
      SSEDescription: { Status: "ENABLED", SSEType: "AES256" },
    }),
    ...(table.tableClass !== undefined && { TableClassSummary: { TableClass: table.tableClass } }),
    DeletionProtectionEnabled: table.deletionProtection,
    ...describeOnDemandThroughput(table.onDemandThroughput),
  };
}

/**
 * Returns the throughput to report for a table or index. The old value is shown until an update has reached all
 * members.
 */
function shownThroughput(
  table: TableProperties,
  { replacedThroughput: replaced, throughput }: Pick<TableProperties, "replacedThroughput" | "throughput">,
  status: TableStatus,
): Throughput {
  return status === "UPDATING" && replaced?.atRevision === table.revision ? replaced : throughput;
}

function describeOnDemandThroughput(throughput: OnDemandThroughput | undefined): object {
  if (throughput === undefined) return {};
  return {
    OnDemandThroughput: {
      MaxReadRequestUnits: throughput.readUnits,
      MaxWriteRequestUnits: throughput.writeUnits,
    },
  };
}

/** Describes the warm throughput, which is the provisioned throughput or, for an on-demand table, a fixed default. */
function describeWarmThroughput({ billingMode }: TableProperties, throughput: Throughput): object {
  const isOnDemand = billingMode === "PAY_PER_REQUEST";
  return {
    ReadUnitsPerSecond: isOnDemand ? ON_DEMAND_READ_UNITS : throughput.readUnits,
    WriteUnitsPerSecond: isOnDemand ? ON_DEMAND_WRITE_UNITS : throughput.writeUnits,
    Status: "ACTIVE",
  };
}

function describeThroughput(throughput: Throughput): object {
  return {
    ...(throughput.increasedAtMs !== undefined && {
      LastIncreaseDateTime: seconds(throughput.increasedAtMs),
    }),
    ...(throughput.decreasedAtMs !== undefined && {
      LastDecreaseDateTime: seconds(throughput.decreasedAtMs),
    }),
    NumberOfDecreasesToday: 0,
    ReadCapacityUnits: throughput.readUnits,
    WriteCapacityUnits: throughput.writeUnits,
  };
}

/** Describes the billing mode, which is reported only if the table is or was on-demand. */
function describeBilling(table: TableProperties): object {
  if (table.onDemandSinceMs === undefined) return {};
  return {
    BillingModeSummary: {
      BillingMode: table.billingMode,
      LastUpdateToPayPerRequestDateTime: seconds(table.onDemandSinceMs),
    },
  };
}

/** Describes the table's latest stream. A disabled stream keeps its label and ARN but has no StreamSpecification. */
function describeStream(config: DatabaseConfig, table: TableProperties): object {
  const stream = latestStream(table);
  if (stream === undefined) return {};
  return {
    ...(stream.disabledAtMs === undefined && {
      StreamSpecification: { StreamEnabled: true, StreamViewType: stream.view },
    }),
    LatestStreamLabel: streamLabel(stream),
    LatestStreamArn: streamArn(config, table.name, stream),
  };
}

/** Table-level data needed to describe an index. */
interface IndexContext {
  readonly table: TableProperties;
  readonly status: TableStatus;
  /** The table's ARN. */
  readonly arn: string;
  readonly stats: ReadonlyMap<number, ItemStats>;
}

function describeLocalIndex(index: LocalIndex, { table, arn, stats }: IndexContext): object {
  return {
    IndexName: index.name,
    KeySchema: keySchema([table.key.partition], [index.sort]),
    Projection: describeProjection(index),
    ...describeStats(index, arn, stats),
  };
}

function describeGlobalIndex(index: GlobalIndex, { table, status, arn, stats }: IndexContext): object {
  const throughput = shownThroughput(table, index, status);
  return {
    IndexName: index.name,
    KeySchema: keySchema(index.partition, index.sort),
    Projection: describeProjection(index),
    IndexStatus: indexStatus(index, status, throughput),
    ...(index.state === "building" && { Backfilling: index.backfilling === true }),
    ProvisionedThroughput: describeThroughput(throughput),
    ...describeStats(index, arn, stats),
    ...describeOnDemandThroughput(index.onDemandThroughput),
    WarmThroughput: describeWarmThroughput(table, throughput),
  };
}

function indexStatus(index: GlobalIndex, table: TableStatus, shown: Throughput): TableStatus {
  if (index.state === "closing" || table === "DELETING") return "DELETING";
  if (index.state === "building" || table === "CREATING") return "CREATING";
  return shown === index.throughput ? "ACTIVE" : "UPDATING";
}

function describeProjection({ projection, included }: TableIndex): object {
  return {
    ProjectionType: projection,
    ...(projection === "INCLUDE" && { NonKeyAttributes: included }),
  };
}

function describeStats({ id, name }: TableIndex, arn: string, stats: ReadonlyMap<number, ItemStats>): object {
  return {
    IndexSizeBytes: stats.get(id)?.bytes ?? 0,
    ItemCount: stats.get(id)?.count ?? 0,
    IndexArn: `${arn}/index/${name}`,
  };
}

/** Returns the KeySchema of the table itself. */
export function tableKeySchema({ key }: TableProperties): readonly object[] {
  return keySchema([key.partition], key.sort === undefined ? [] : [key.sort]);
}

function keySchema(partition: readonly KeyAttribute[], sort: readonly KeyAttribute[]): readonly object[] {
  return [
    ...partition.map(({ name }) => ({ AttributeName: name, KeyType: "HASH" })),
    ...sort.map(({ name }) => ({ AttributeName: name, KeyType: "RANGE" })),
  ];
}

/** Converts milliseconds to seconds, the API's unit for timestamps. */
export function seconds(ms: number): number {
  return ms / 1000;
}
