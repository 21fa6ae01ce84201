/** Builds the table description returned by CreateTable, DescribeTable, UpdateTable and DeleteTable. */
import type { Figures } from "../records/table-statistics-record.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { DatabaseConfig } from "../database-config.js";
import { attachmentsOf, latestStream, type GlobalIndex, type TableStream } from "./attachments.js";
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
 * Builds a TableDescription. `figures` is keyed by index id, with 0 for the table; missing entries are reported as
 * empty.
 */
export function describeTable(
  config: DatabaseConfig,
  table: TableProperties,
  status: TableStatus,
  figures: ReadonlyMap<number, Figures> = new Map(),
): object {
  const arn = tableArn(config, table.name);
  const throughput = shownThroughput(table, table, status);
  const indexes: IndexSurroundings = { table, status, arn, figures };
  const { globalIndexes } = attachmentsOf(table);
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
    TableSizeBytes: figures.get(0)?.bytes ?? 0,
    ItemCount: figures.get(0)?.count ?? 0,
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

/** A table or index keeps reporting its old throughput until the change has reached all members. */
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

/** Warm throughput equals the provisioned throughput, or a new table's default for on-demand tables. */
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

/** Only tables that are or were on-demand report a billing mode. */
function describeBilling(table: TableProperties): object {
  if (table.onDemandSinceMs === undefined) return {};
  return {
    BillingModeSummary: {
      BillingMode: table.billingMode,
      LastUpdateToPayPerRequestDateTime: seconds(table.onDemandSinceMs),
    },
  };
}

/** A disabled stream is still reported as the latest. */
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
interface IndexSurroundings {
  readonly table: TableProperties;
  readonly status: TableStatus;
  /** The table's ARN. */
  readonly arn: string;
  readonly figures: ReadonlyMap<number, Figures>;
}

function describeLocalIndex(index: LocalIndex, { table, arn, figures }: IndexSurroundings): object {
  return {
    IndexName: index.name,
    KeySchema: keySchema([table.key.partition], [index.sort]),
    Projection: describeProjection(index),
    ...describeFigures(index, arn, figures),
  };
}

function describeGlobalIndex(index: GlobalIndex, { table, status, arn, figures }: IndexSurroundings): object {
  const throughput = shownThroughput(table, index, status);
  return {
    IndexName: index.name,
    KeySchema: keySchema(index.partition, index.sort),
    Projection: describeProjection(index),
    IndexStatus: indexStatus(index, status, throughput),
    ...(index.state === "filling" && { Backfilling: index.backfilling === true }),
    ProvisionedThroughput: describeThroughput(throughput),
    ...describeFigures(index, arn, figures),
    ...describeOnDemandThroughput(index.onDemandThroughput),
    WarmThroughput: describeWarmThroughput(table, throughput),
  };
}

function indexStatus(index: GlobalIndex, table: TableStatus, shown: Throughput): TableStatus {
  if (index.state === "closing" || table === "DELETING") return "DELETING";
  if (index.state === "filling" || table === "CREATING") return "CREATING";
  return shown === index.throughput ? "ACTIVE" : "UPDATING";
}

function describeProjection({ projection, included }: TableIndex): object {
  return {
    ProjectionType: projection,
    ...(projection === "INCLUDE" && { NonKeyAttributes: included }),
  };
}

function describeFigures(
  { id, name }: TableIndex,
  arn: string,
  figures: ReadonlyMap<number, Figures>,
): object {
  return {
    IndexSizeBytes: figures.get(id)?.bytes ?? 0,
    ItemCount: figures.get(id)?.count ?? 0,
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
