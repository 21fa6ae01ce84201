/** A table as CreateTable, DescribeTable, UpdateTable and DeleteTable answer it. */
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

/** The warm throughput of a table on demand that has never had more. */
const ON_DEMAND_READ_UNITS = 12_000;
const ON_DEMAND_WRITE_UNITS = 4_000;

export function tableArn(config: DatabaseConfig, name: string): string {
  return `arn:aws:dynamodb:${config.region}:${config.accountId}:table/${name}`;
}

/** The time at which the stream was made, as clients see it: it names the stream among those of its table. */
export function streamLabel({ createdAtMs }: TableStream): string {
  return new Date(createdAtMs).toISOString().slice(0, -1);
}

export function streamArn(config: DatabaseConfig, tableName: string, stream: TableStream): string {
  return `${tableArn(config, tableName)}/stream/${streamLabel(stream)}`;
}

/** `figures`: by the number of an index, the table's under 0; what has none yet is shown as empty. */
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

/** While a change of its throughput is on its way to all members, a table or index has what it had. */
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

/** What a table can take at once: at least what is provisioned, and on demand what every new table can. */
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

/** Only tables that are, or once were, on demand say how they are billed. */
function describeBilling(table: TableProperties): object {
  if (table.onDemandSinceMs === undefined) return {};
  return {
    BillingModeSummary: {
      BillingMode: table.billingMode,
      LastUpdateToPayPerRequestDateTime: seconds(table.onDemandSinceMs),
    },
  };
}

/** A disabled stream is still the latest. */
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

/** What the description of an index needs to know of its table. */
interface IndexSurroundings {
  readonly table: TableProperties;
  readonly status: TableStatus;
  /** Of the table. */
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

/** Of the table itself. */
export function tableKeySchema({ key }: TableProperties): readonly object[] {
  return keySchema([key.partition], key.sort === undefined ? [] : [key.sort]);
}

function keySchema(partition: readonly KeyAttribute[], sort: readonly KeyAttribute[]): readonly object[] {
  return [
    ...partition.map(({ name }) => ({ AttributeName: name, KeyType: "HASH" })),
    ...sort.map(({ name }) => ({ AttributeName: name, KeyType: "RANGE" })),
  ];
}

/** Times are numbers of seconds on the wire. */
export function seconds(ms: number): number {
  return ms / 1000;
}
