/** Data integrity findings, for metrics and logging. */
import type { LogIndex, NodeId, PartitionId } from "../../core/ids.js";

/** Counts since the node started. */
export class IntegrityCounters {
  /** Scrubs that this node started and completed. */
  scrubs = 0;
  /** Scrubs that this node started and abandoned, because replicas were unavailable or not at the same index. */
  scrubsGivenUp = 0;
  /** Rows that this node hashed into Merkle trees, whichever node started the scrub. */
  rowsHashed = 0;
  /** Rows that differed between replicas, in scrubs that this node started. */
  rowsDifferent = 0;
  /** Differing rows on which no majority agreed. */
  rowsUndecided = 0;
  /** Local rows replaced with the majority's version. */
  rowsHealed = 0;
  /** Number of times a local replica lost its vote because its data could not be trusted. */
  quarantines = 0;
  /** Commands, results and log entries refused as too large for a message. */
  oversized = 0;
}

/** A report that data on disk differs from what was written (R15). */
export type Corruption =
  | {
      readonly kind: "rowDiffers";
      readonly partition: PartitionId;
      readonly appliedIndex: LogIndex;
      readonly leaf: number;
      /** The nodes that disagreed with the majority. Empty if there was no majority. */
      readonly wrong: readonly NodeId[];
    }
  | { readonly kind: "quarantined"; readonly partition: PartitionId; readonly cause: unknown };
