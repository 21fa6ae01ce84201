/** Request and response types for streams; see ../requests.ts. */
import type { ReturnedItem, KeySchemaElement, StreamViewType } from "../requests.js";

export interface ListStreamsInput {
  readonly tableName?: string;
  readonly limit?: number;
  readonly exclusiveStartStreamArn?: string;
}

export interface ListStreamsOutput {
  readonly streams: readonly {
    readonly streamArn: string;
    readonly tableName: string;
    readonly streamLabel: string;
  }[];
  /** Present if there are more streams. */
  readonly lastEvaluatedStreamArn?: string;
}

export interface DescribeStreamInput {
  readonly streamArn: string;
  readonly limit?: number;
  readonly exclusiveStartShardId?: string;
}

export interface Shard {
  readonly shardId: string;
  /** Present if the shard began with a split. Read the parent to its end first. */
  readonly parentShardId?: string;
  readonly sequenceNumberRange: {
    readonly startingSequenceNumber: string;
    /** Present only if the shard is closed. */
    readonly endingSequenceNumber?: string;
  };
}

export interface StreamDescription {
  readonly streamArn: string;
  readonly streamLabel: string;
  readonly streamStatus: "ENABLING" | "ENABLED" | "DISABLING" | "DISABLED";
  readonly streamViewType: StreamViewType;
  readonly creationRequestDateTime: Date;
  readonly tableName: string;
  readonly keySchema: readonly KeySchemaElement[];
  readonly shards: readonly Shard[];
  /** Present if there are more shards. */
  readonly lastEvaluatedShardId?: string;
}

export interface DescribeStreamOutput {
  readonly streamDescription: StreamDescription;
}

export interface GetShardIteratorInput {
  readonly streamArn: string;
  readonly shardId: string;
  readonly shardIteratorType:
    | "TRIM_HORIZON"
    | "LATEST"
    | "AT_SEQUENCE_NUMBER"
    | "AFTER_SEQUENCE_NUMBER"
    | "AT_TIMESTAMP";
  readonly sequenceNumber?: string;
  readonly timestamp?: Date;
}

export interface GetShardIteratorOutput {
  /** Valid for 15 minutes. */
  readonly shardIterator: string;
}

export interface GetRecordsInput {
  readonly shardIterator: string;
  readonly limit?: number;
}

/** One change to an item. */
export interface StreamRecord {
  /** Stays the same if the record is read again. */
  readonly eventID: string;
  readonly eventName: "INSERT" | "MODIFY" | "REMOVE";
  readonly eventVersion: string;
  readonly eventSource: string;
  readonly awsRegion: string;
  readonly dynamodb: {
    /** Has one-second resolution. */
    readonly approximateCreationDateTime: Date;
    readonly keys: ReturnedItem;
    readonly newImage?: ReturnedItem;
    readonly oldImage?: ReturnedItem;
    readonly sequenceNumber: string;
    readonly sizeBytes: number;
    readonly streamViewType: StreamViewType;
  };
  /** Present only if the item was deleted because it expired. */
  readonly userIdentity?: { readonly principalId: string; readonly type: string };
  /** Present only if another region of a global table sent the change. */
  readonly covey?: {
    /** Where the write was made. */
    readonly region: string;
    /** True if the write replaced one of this region that it had not seen. `oldImage` is then the write that lost. */
    readonly conflict: boolean;
  };
}

export interface GetRecordsOutput {
  readonly records: readonly StreamRecord[];
  /** Absent when the shard is closed and all its records have been returned. */
  readonly nextShardIterator?: string;
}

export interface FollowStreamInput {
  readonly streamArn: string;
  /** Positions to resume from, keyed by shard id. Use the `position` of each shard's last page. */
  readonly positions?: Readonly<Record<string, string>>;
  /**
   * If true, shards without a position yield only new records. By default, they start at the oldest record. The
   * children of a followed shard always do.
   */
  readonly fromLatest?: boolean;
  /** Defaults to all shards, also those that later splits open. A parent's records come before its children's. */
  readonly shardIds?: readonly string[];
  /** With `shardIds`: set it if you go on with a shard's children when it ends. Otherwise the cluster does not split by itself. */
  readonly followsSplits?: boolean;
  /** Stops the iteration, even while it is waiting for records. */
  readonly signal?: AbortSignal;
}

/** Records of one shard, in order. */
export interface FollowedRecords {
  readonly shardId: string;
  /** Empty if there are currently no new records. */
  readonly records: readonly StreamRecord[];
  /** The position after these records. Positions do not expire, but records are kept for only 24 hours. */
  readonly position: string;
  /** Whether this is the shard's last page. */
  readonly isClosed: boolean;
}

export interface WatchStreamInput {
  readonly streamArn: string;
  /** Called when a partition has new records, with the sequence number of the newest if that is known. */
  readonly onHead: (partition: number, sequenceNumber: string | undefined) => void;
  /** Called when a node begins or ceases to report. Any partition may then have records that were not reported. */
  readonly onGap: () => void;
  /** Called when a node's call fails. It is repeated. */
  readonly onError?: (error: Error) => void;
  /** Ends the watch. */
  readonly signal: AbortSignal;
}

export interface StreamWatch {
  /** Whether a node that has the partition is reporting. If not, its shard must be polled. */
  covers(partition: number): boolean;
}
