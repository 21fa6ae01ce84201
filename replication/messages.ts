/**
 * Messages between nodes, for consensus (consensus/messages.ts), catching up, scrubbing and forwarding requests. They
 * are plain readonly values discriminated by `kind`, which the transport encodes into frames.
 *
 * Cluster and store identities are checked when a stream is opened, and again when either end's identity changes (R16,
 * R34).
 *
 * Byte arrays must not be modified after they are put in a message.
 */
import type { Ballot } from "../core/ballot.js";
import type { ErrorCode, Outcome } from "../core/errors.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../core/ids.js";
import type { Row } from "../storage/store.js";
import type {
  BallotCheck,
  BallotCheckResult,
  ConsensusMessage,
  LogEntry,
  MessageHeader,
} from "./consensus/messages.js";
import type { QuorumReadPart } from "./consensus/quorum-read.js";
import type { Consistency } from "./partitions.js";

export type * from "./consensus/messages.js";

/** Reports how far the sender has committed, so that a replica that was down or has no active leader can catch up. */
export interface Digest {
  readonly kind: "digest";
  /** The sender's wall clock, as a Unix timestamp in milliseconds. */
  readonly wallMs: number;
  readonly partitions: readonly {
    readonly partition: PartitionId;
    readonly epoch: Epoch;
    readonly commitIndex: LogIndex;
    /** The ballot of the entry at `commitIndex` (R40). */
    readonly commitBallot: Ballot;
    readonly appliedIndex: LogIndex;
  }[];
}

/** A lagging replica's request for committed entries, sent to any peer (R9, R20). */
export interface CatchUpRequest extends MessageHeader {
  readonly kind: "catchUp";
  readonly fromIndex: LogIndex;
}

/**
 * A stand-in's request for the entries that an absent replica is missing, sent to any other replica (R9, R20; see
 * stand-ins.ts).
 */
export interface HintRequest extends MessageHeader {
  readonly kind: "hintRequest";
  /** The absent replica. */
  readonly target: NodeId;
  readonly fromIndex: LogIndex;
}

export interface HintsReply extends MessageHeader {
  readonly kind: "hints";
  readonly target: NodeId;
  /**
   * Contiguous, starting at the requested index or at `fromIndex`, whichever is higher. None is above `commitIndex`
   * (R9).
   */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /** Hints below this index can be dropped: either the target has them or the sender has trimmed them (R17). */
  readonly fromIndex: LogIndex;
}

/** Tells a replica which committed entries a stand-in holds for it. The replica fetches them with a CatchUpRequest. */
export interface HintOffer extends MessageHeader {
  readonly kind: "hintOffer";
  readonly fromIndex: LogIndex;
  readonly lastIndex: LogIndex;
}

/** Requests a snapshot of the partition's applied state (R18). `transferId` lets the requester detect stale replies. */
export interface TransferRequest extends MessageHeader {
  readonly kind: "transferRequest";
  readonly transferId: number;
  /** The last key received, after which the transfer continues. Absent in the first request. */
  readonly afterKey?: Uint8Array | undefined;
}

export interface TransferChunk extends MessageHeader {
  readonly kind: "transferChunk";
  readonly transferId: number;
  readonly rows: readonly Row[];
  /** CRC-32 of all keys and values in order. */
  readonly checksum: number;
  /** The snapshot's applied index, and the ballot of that entry. */
  readonly appliedIndex: LogIndex;
  readonly appliedBallot: Ballot;
  readonly last: boolean;
  /** True if the sender cannot serve the transfer, because it is not a replica or is receiving a transfer itself. */
  readonly refused: boolean;
  /** True once the transfer must stop yielding to clients, to finish before the sender trims its log (S25). */
  readonly overdue: boolean;
}

/** Fields common to all scrub messages. */
export interface ScrubHeader extends MessageHeader {
  /** Scrub id, never reused by the node that started the scrub. */
  readonly scrubId: number;
}

/** Requests the Merkle tree of the replica's state at exactly `appliedIndex` (see merkle-tree.ts). */
export interface ScrubRequest extends ScrubHeader {
  readonly kind: "scrubRequest";
  readonly appliedIndex: LogIndex;
}

export interface ScrubReply extends ScrubHeader {
  readonly kind: "scrubReply";
  /** The requested index or, if there is no tree, the sender's applied index. */
  readonly appliedIndex: LogIndex;
  /** The tree's leaves. Empty if the sender was past the index, did not reach it, or cannot trust its data. */
  readonly tree: Uint8Array;
  readonly rowCount: number;
}

/** Requests rows from the snapshot that the tree was built from. */
export interface ScrubRowsRequest extends ScrubHeader {
  readonly kind: "scrubRowsRequest";
  /** Bitmap of the leaves whose rows are wanted. Leaf 0 is the lowest bit of the first byte. */
  readonly leaves: Uint8Array;
  /** Return only rows after this key. If absent, start at the first row. */
  readonly afterKey?: Uint8Array | undefined;
}

export interface ScrubRows extends ScrubHeader {
  readonly kind: "scrubRows";
  /** Echoed from the request, so that replies to earlier requests can be ignored. */
  readonly afterKey?: Uint8Array | undefined;
  /** In key order, with their versions. */
  readonly rows: readonly Row[];
  /** True if no more rows follow. */
  readonly last: boolean;
  /** True if the snapshot is already closed. */
  readonly refused: boolean;
}

export type AnyScrubRequest = ScrubRequest | ScrubRowsRequest;
export type AnyScrubReply = ScrubReply | ScrubRows;

/** Repairs a replica by sending it the majority's version of the rows that it has wrong. */
export interface ScrubHeal extends ScrubHeader {
  readonly kind: "scrubHeal";
  /** Rows to write. An empty value deletes the row. */
  readonly rows: readonly Row[];
  /** True if the scrub is over and its snapshot can be closed. */
  readonly last: boolean;
  /**
   * True if the replicas differ and there is no majority. The receiver must stop serving until a transfer has replaced
   * its data.
   */
  readonly quarantine: boolean;
}

/**
 * Asks a voter to run a read command and to report its applied index and log end with the result. Any node can send it,
 * to all voters (R8).
 */
export interface QuorumReadRequest extends MessageHeader {
  readonly kind: "quorumRead";
  /** Request id, unique even across restarts of the sender. */
  readonly requestId: number;
  readonly command: Uint8Array;
  /** See `Forward`. */
  readonly principal?: string | undefined;
}

/** A voter's reply to a `QuorumReadRequest`. Only voters in the request's epoch reply (see quorum-read.ts). */
export interface QuorumReadReply extends MessageHeader, QuorumReadPart {
  readonly kind: "quorumReadReply";
  readonly requestId: number;
}

/** Asks a peer for its results for the read barriers that began in one turn (R43). Needs cluster version 3. */
export interface BarrierRequest {
  readonly kind: "barrierRequest";
  /** Request id, unique even across restarts of the sender. */
  readonly requestId: number;
  /** At most one for each partition. The system group has its own number here (see wire-numbers.ts). */
  readonly checks: readonly BallotCheck[];
}

export interface BarrierReply {
  readonly kind: "barrierReply";
  readonly requestId: number;
  /** In the order of the request's checks. */
  readonly results: readonly BallotCheckResult[];
}

/** A client's request to one partition, whether handled locally or forwarded. */
export interface PartitionRequest {
  readonly partition: PartitionId;
  readonly operation: "write" | "read";
  /** Always strong for a write. */
  readonly consistency: Consistency;
  /** Opaque bytes that the partition's state machine interprets. */
  readonly command: Uint8Array;
  /** Empty for reads. */
  readonly operationId: string;
  /**
   * True if an earlier attempt may still be in flight. A negative result is then logged, so that the earlier attempt
   * finds it and does nothing (R11).
   */
  readonly retry: boolean;
  /** An eventual read must reflect all entries up to this index (R37). 0 means no minimum. */
  readonly afterIndex: LogIndex;
  /** The depth that the sender assumed for the partition. Undefined if the request is valid at any depth (L9). */
  readonly depth: number | undefined;
}

/** A client's request, forwarded to a replica that can serve it. */
export interface Forward extends PartitionRequest {
  readonly kind: "forward";
  readonly requestId: number;
  readonly timeoutMs: number;
  /**
   * Upper bound on the time since the client's first attempt. The receiver adds the time that the request waits there
   * (R11).
   */
  readonly ageMs: number;
  /** How many more times the request may be forwarded, to prevent loops (R12). */
  readonly hopsLeft: number;
  /** Empty or absent if the request is not traced. See core/request-trace.ts. */
  readonly trace?: string | undefined;
  /** Whose time the request uses (S23). Absent if its signature was not verified, or if the sender runs 0.2.0. */
  readonly principal?: string | undefined;
}

export interface ForwardReply {
  readonly kind: "forwardReply";
  readonly requestId: number;
  readonly partition: PartitionId;
  readonly result?: Uint8Array | undefined;
  /** The index of a write's log entry, or 0 if there is none. */
  readonly index: LogIndex;
  readonly error?:
    | {
        readonly code: ErrorCode;
        readonly message: string;
        readonly outcome: Outcome;
        readonly retryable: boolean;
      }
    | undefined;
  /** True if the partition has split since the request's depth. There is then neither a result nor an error. */
  readonly isMoved?: boolean | undefined;
  /** The node that served the request or that the sender believes is the leader. Empty if unknown. */
  readonly leader: NodeId;
  /** The time that the request's steps took on the replica, for the coordinator's admission (S23). 0 from release 0.2.0. */
  readonly usedMicroseconds: number;
}

/** Carries topology documents and bootstrap messages as opaque bytes, which `node` interprets. */
export interface ControlMessage {
  readonly kind: "control";
  readonly topic: string;
  readonly bytes: Uint8Array;
}

/** A message handled by one of the receiver's replicas (see partition-replica.ts). */
export type ReplicaMessage =
  | ConsensusMessage
  | CatchUpRequest
  | HintOffer
  | TransferRequest
  | TransferChunk
  | AnyScrubRequest
  | ScrubHeal;

/** A message about one partition, handled by its replica or by a node-wide component. */
export type PartitionMessage =
  | ReplicaMessage
  | AnyScrubReply
  | QuorumReadRequest
  | QuorumReadReply
  | HintRequest
  | HintsReply;

export type PeerMessage =
  | PartitionMessage
  | Digest
  | BarrierRequest
  | BarrierReply
  | Forward
  | ForwardReply
  | ControlMessage;
