/**
 * The client's request and response types. Members are the camelCase equivalents of DynamoDB's. Items and keys are
 * plain JavaScript values; see `marshalling.ts`.
 */
import type { NativeItem, NativeNumber, NativeValue } from "./marshalling.js";
import type { GlobalTableDescription, GlobalTableUpdate } from "./replica-requests.js";

/** An item in a response. */
export type ReturnedItem = Record<string, NativeValue>;

/** Options that every call accepts. */
export interface CallOptions {
  /** Defaults to the client's `requestTimeoutMs`. */
  readonly timeoutMs?: number;
  /**
   * Idempotency key for a write, up to 64 characters. Repeating a request with the same id within 10 minutes returns
   * the original result. By default, each call gets a new id.
   */
  readonly operationId?: string;
  /**
   * Stops the retries. An attempt in flight is still awaited, so that the outcome of a write is not lost. If the signal
   * is already aborted, nothing is sent and the call rejects with the signal's reason.
   */
  readonly signal?: AbortSignal;
}

type AttributeType = "S" | "N" | "B";
type ReturnConsumedCapacity = "NONE" | "TOTAL" | "INDEXES";

export interface KeySchemaElement {
  readonly attributeName: string;
  readonly keyType: "HASH" | "RANGE";
}

export interface AttributeDefinition {
  readonly attributeName: string;
  readonly attributeType: AttributeType;
}

export interface Index {
  readonly indexName: string;
  readonly keySchema: readonly KeySchemaElement[];
  readonly projection: {
    readonly projectionType: "ALL" | "KEYS_ONLY" | "INCLUDE";
    readonly nonKeyAttributes?: readonly string[];
  };
}

interface Throughput {
  readonly readCapacityUnits: number;
  readonly writeCapacityUnits: number;
}

/** Recorded and described, without effect. It can only increase. */
interface WarmThroughput {
  readonly readUnitsPerSecond?: number;
  readonly writeUnitsPerSecond?: number;
}

interface IndexThroughput {
  readonly warmThroughput?: WarmThroughput;
  /** Only for tables with billing mode "PROVISIONED". */
  readonly provisionedThroughput?: Throughput;
  /** Only for on-demand tables. Use -1 for no limit. */
  readonly onDemandThroughput?: {
    readonly maxReadRequestUnits?: number;
    readonly maxWriteRequestUnits?: number;
  };
}

/** A global secondary index. Its key has 1 to 4 partition attributes, followed by up to 4 sort attributes. */
export interface GlobalIndex extends Index, IndexThroughput {}

/** An index for `searchVectors`. Only an on-demand table can have one. */
export interface VectorIndex extends Omit<Index, "keySchema"> {
  /** The attribute that holds the vector. It is not listed in `attributeDefinitions`. */
  readonly vectorAttribute: { readonly attributeName: string };
  /** From 1 to 4,096. */
  readonly dimensions: number;
  /** The best score is the highest for "DOT_PRODUCT", and otherwise the lowest. */
  readonly distanceFunction: "COSINE" | "DOT_PRODUCT" | "EUCLIDEAN";
  /** The attributes that a search's condition can name: at most one "HASH" and 18 others, all in `attributeDefinitions`. */
  readonly searchSchema?: readonly {
    readonly attributeName: string;
    readonly searchSchemaElementType: "HASH" | "INLINE_FILTER";
  }[];
}

export interface GlobalIndexDescription extends GlobalIndex, IndexState {}

export interface VectorIndexDescription extends VectorIndex, IndexState {}

interface IndexState {
  readonly indexStatus: "CREATING" | "ACTIVE" | "UPDATING" | "DELETING";
  /** Whether existing items are being added to the index. Present only while the index is being built. */
  readonly backfilling?: boolean;
  readonly indexArn: string;
  readonly indexSizeBytes: number;
  readonly itemCount: number;
}

export type StreamViewType = "KEYS_ONLY" | "NEW_IMAGE" | "OLD_IMAGE" | "NEW_AND_OLD_IMAGES";

/** `streamViewType` is set if and only if the stream is enabled. */
export interface StreamSpecification {
  readonly streamEnabled: boolean;
  readonly streamViewType?: StreamViewType;
}

export interface CreateTableInput {
  readonly tableName: string;
  readonly attributeDefinitions: readonly AttributeDefinition[];
  readonly keySchema: readonly KeySchemaElement[];
  readonly localSecondaryIndexes?: readonly Index[];
  readonly globalSecondaryIndexes?: readonly GlobalIndex[];
  readonly vectorIndexes?: readonly VectorIndex[];
  readonly streamSpecification?: StreamSpecification;
  readonly deletionProtectionEnabled?: boolean;
  readonly tags?: readonly { readonly key: string; readonly value: string }[];
  /** An IAM policy document: JSON, up to 20 KB. */
  readonly resourcePolicy?: string;
  /** Default "PAY_PER_REQUEST". */
  readonly billingMode?: "PROVISIONED" | "PAY_PER_REQUEST";
  readonly provisionedThroughput?: Throughput;
  readonly warmThroughput?: WarmThroughput;
}

export interface UpdateTableInput extends GlobalTableUpdate {
  readonly tableName: string;
  readonly attributeDefinitions?: readonly AttributeDefinition[];
  readonly streamSpecification?: StreamSpecification;
  readonly deletionProtectionEnabled?: boolean;
  readonly warmThroughput?: WarmThroughput;
  readonly globalSecondaryIndexUpdates?: readonly (
    | { readonly create: GlobalIndex }
    | { readonly update: { readonly indexName: string } & IndexThroughput }
    | { readonly delete: { readonly indexName: string } }
  )[];
  readonly vectorIndexUpdates?: readonly (
    | { readonly create: VectorIndex }
    | { readonly delete: { readonly indexName: string } }
  )[];
}

export interface TableInput {
  readonly tableName: string;
}

export interface TableDescription extends GlobalTableDescription {
  readonly tableName: string;
  readonly tableStatus: "CREATING" | "ACTIVE" | "UPDATING" | "DELETING";
  readonly tableId?: string;
  readonly tableArn?: string;
  readonly creationDateTime?: Date;
  readonly attributeDefinitions?: readonly AttributeDefinition[];
  readonly keySchema?: readonly KeySchemaElement[];
  readonly localSecondaryIndexes?: readonly Index[];
  readonly globalSecondaryIndexes?: readonly GlobalIndexDescription[];
  readonly vectorIndexes?: readonly VectorIndexDescription[];
  /** Absent unless a stream is enabled. */
  readonly streamSpecification?: StreamSpecification;
  readonly latestStreamArn?: string;
  readonly latestStreamLabel?: string;
  readonly itemCount?: number;
  readonly tableSizeBytes?: number;
  readonly warmThroughput?: WarmThroughput;
  /** Present while the table is being restored. */
  readonly restoreSummary?: {
    readonly sourceBackupArn?: string;
    readonly sourceTableArn?: string;
    readonly restoreDateTime: Date;
    readonly restoreInProgress: boolean;
  };
}

export interface TableOutput {
  readonly tableDescription: TableDescription;
}

export interface DescribeTableOutput {
  readonly table: TableDescription;
}

export interface ListTablesInput {
  readonly exclusiveStartTableName?: string;
  readonly limit?: number;
}

export interface ListTablesOutput {
  readonly tableNames: readonly string[];
  readonly lastEvaluatedTableName?: string;
}

export interface TimeToLiveSpecification {
  readonly enabled: boolean;
  /** The numeric attribute that holds the item's expiry time, in seconds since the Unix epoch. */
  readonly attributeName: string;
}

export interface UpdateTimeToLiveInput {
  readonly tableName: string;
  readonly timeToLiveSpecification: TimeToLiveSpecification;
}

export interface UpdateTimeToLiveOutput {
  readonly timeToLiveSpecification: TimeToLiveSpecification;
}

export interface DescribeTimeToLiveOutput {
  readonly timeToLiveDescription: {
    readonly timeToLiveStatus: "ENABLING" | "ENABLED" | "DISABLING" | "DISABLED";
    /** Absent while TTL is disabled. */
    readonly attributeName?: string;
  };
}

interface ExpressionNames {
  readonly expressionAttributeNames?: Readonly<Record<string, string>>;
  readonly returnConsumedCapacity?: ReturnConsumedCapacity;
}

interface Expressions extends ExpressionNames {
  readonly expressionAttributeValues?: NativeItem;
}

interface Conditional extends Expressions {
  readonly conditionExpression?: string;
  readonly returnValuesOnConditionCheckFailure?: "NONE" | "ALL_OLD";
}

export interface PutItemInput extends Conditional {
  readonly tableName: string;
  readonly item: NativeItem;
  readonly returnValues?: "NONE" | "ALL_OLD";
}

export interface DeleteItemInput extends Conditional {
  readonly tableName: string;
  readonly key: NativeItem;
  readonly returnValues?: "NONE" | "ALL_OLD";
}

export interface UpdateItemInput extends Conditional {
  readonly tableName: string;
  readonly key: NativeItem;
  readonly updateExpression?: string;
  readonly returnValues?: "NONE" | "ALL_OLD" | "UPDATED_OLD" | "ALL_NEW" | "UPDATED_NEW";
}

export interface ConsumedCapacity {
  readonly tableName?: string;
  readonly capacityUnits?: number;
  /** Keyed by index name. Present only with `returnConsumedCapacity: "INDEXES"`. */
  readonly vectorIndexes?: Readonly<Record<string, { readonly vectorWriteRequestBytes: number }>>;
}

interface Output {
  readonly consumedCapacity?: ConsumedCapacity;
}

export interface WriteOutput extends Output {
  /** The attributes selected by `returnValues`. */
  readonly attributes?: ReturnedItem;
}

export interface GetItemInput extends ExpressionNames {
  readonly tableName: string;
  readonly key: NativeItem;
  /**
   * If true, the read reflects all previously acknowledged writes. By default, any replica can serve the read, so the
   * result may be slightly stale.
   */
  readonly consistentRead?: boolean;
  readonly projectionExpression?: string;
}

export interface GetItemOutput extends Output {
  /** Absent if the item does not exist. */
  readonly item?: ReturnedItem;
}

interface PageInput extends Expressions {
  readonly tableName: string;
  readonly indexName?: string;
  readonly filterExpression?: string;
  readonly projectionExpression?: string;
  /** Maximum items to evaluate per page. A page also ends at 1 MB. */
  readonly limit?: number;
  /** The previous page's `lastEvaluatedKey`. */
  readonly exclusiveStartKey?: NativeItem;
  readonly consistentRead?: boolean;
  readonly select?: "ALL_ATTRIBUTES" | "ALL_PROJECTED_ATTRIBUTES" | "SPECIFIC_ATTRIBUTES" | "COUNT";
}

export interface QueryInput extends PageInput {
  readonly keyConditionExpression: string;
  /** Set to false for descending sort key order. */
  readonly scanIndexForward?: boolean;
}

export interface ScanInput extends PageInput {
  readonly segment?: number;
  readonly totalSegments?: number;
}

export interface PageOutput<Item = ReturnedItem> extends Output {
  /** Absent with `select: "COUNT"`. */
  readonly items?: readonly Item[];
  readonly count: number;
  readonly scannedCount: number;
  /** Present if there may be more pages. */
  readonly lastEvaluatedKey?: ReturnedItem;
}

export interface SearchVectorsInput extends Expressions {
  readonly tableName: string;
  readonly indexName: string;
  /** One number for each dimension of the index. */
  readonly searchVector: Float32Array | readonly NativeNumber[];
  /** How many items to return, from 1 to 100. */
  readonly topK: number;
  /** A condition on the search schema. It must select one value of the "HASH" attribute, if there is one. */
  readonly searchConditionExpression?: string;
  /** The vector is returned only if this names it. */
  readonly projectionExpression?: string;
}

export interface SearchVectorsOutput {
  /** The best comes first. `score` is the result of the index's distance function. */
  readonly searchResults: readonly { readonly item: ReturnedItem; readonly score: number }[];
  readonly consumedCapacity?: {
    readonly vectorSearchRequestBytes: number;
    readonly vectorSearchUnits: number;
  };
}

export interface KeysAndAttributes extends ExpressionNames {
  readonly keys: readonly NativeItem[];
  readonly consistentRead?: boolean;
  readonly projectionExpression?: string;
}

export interface BatchGetItemInput {
  /** Keyed by table name. Up to 100 keys in total. */
  readonly requestItems: Readonly<Record<string, KeysAndAttributes>>;
  readonly returnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface BatchGetItemOutput {
  /** Keyed by table name. Items are in no particular order. */
  readonly responses: Readonly<Record<string, readonly ReturnedItem[]>>;
  /** Keys that were not read. The caller should retry them. */
  readonly unprocessedKeys: Readonly<Record<string, KeysAndAttributes>>;
}

export type WriteRequest =
  | { readonly putRequest: { readonly item: NativeItem } }
  | { readonly deleteRequest: { readonly key: NativeItem } };

export interface BatchWriteItemInput {
  /** Keyed by table name. Up to 25 writes in total. */
  readonly requestItems: Readonly<Record<string, readonly WriteRequest[]>>;
  readonly returnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface BatchWriteItemOutput {
  /** Writes that were not applied. The caller should retry them. */
  readonly unprocessedItems: Readonly<Record<string, readonly WriteRequest[]>>;
}

interface Statement {
  /** A PartiQL statement. */
  readonly statement: string;
  /** One value per `?` placeholder. Omit it if there are none. */
  readonly parameters?: readonly NativeValue[];
  readonly consistentRead?: boolean;
  readonly returnValuesOnConditionCheckFailure?: "NONE" | "ALL_OLD";
}

export interface ExecuteStatementInput extends Statement {
  /** Maximum items to evaluate per page. A page also ends at 1 MB. */
  readonly limit?: number;
  /** The previous page's `nextToken`. */
  readonly nextToken?: string;
  readonly returnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface ExecuteStatementOutput extends Output {
  /** The results of a SELECT or a RETURNING clause. */
  readonly items: readonly ReturnedItem[];
  /** Present if there may be more pages. */
  readonly nextToken?: string;
}

export interface BatchExecuteStatementInput {
  /** Up to 25 single-item statements, either all reads or all writes. */
  readonly statements: readonly Statement[];
  readonly returnConsumedCapacity?: ReturnConsumedCapacity;
}

export interface BatchExecuteStatementOutput {
  /** In request order. */
  readonly responses: readonly {
    /** Absent if the statement succeeded. */
    readonly error?: { readonly code: string; readonly message: string; readonly item?: ReturnedItem };
    readonly tableName?: string;
    readonly item?: ReturnedItem;
  }[];
}
