/**
 * What nodes say to each other: how replicas agree on a log (consensus/messages.ts), how they catch up and compare their
 * data, and how a request gets to the replica that can answer it. Plain readonly values told apart by `kind`; the edge
 * turns them into frames.
 *
 * Cluster and store identities are checked once per stream, when it is opened, and again when either end's identity
 * changes (R16, R34).
 *
 * Byte arrays are never changed after they were handed over.
 */
import type { Ballot } from "../core/ballot.js";
import type { ErrorCode, Outcome } from "../core/errors.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../core/ids.js";
import type { Row } from "../storage/store.js";
import type { ConsensusMessage, LogEntry, MessageHeader } from "./consensus/messages.js";
import type { QuorumReadPart } from "./consensus/quorum-read.js";
import type { Consistency } from "./partitions.js";

export type * from "./consensus/messages.js";

/** "Up to here I have everything committed": lets a replica that was away, or has no active proposer, catch up. */
export interface Digest {
  readonly kind: "digest";
  /** The sender's wall clock, in milliseconds since the epoch. */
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

/** A replica that is behind asks any peer for committed entries (R9, R20). */
export interface CatchUpRequest extends MessageHeader {
  readonly kind: "catchUp";
  readonly fromIndex: LogIndex;
}

/**
 * A node that stands in for a replica that is away asks any other replica for what the one that is away lacks (R9, R20;
 * see stand-ins.ts).
 */
export interface HintRequest extends MessageHeader {
  readonly kind: "hintRequest";
  /** The replica that is away. */
  readonly target: NodeId;
  readonly fromIndex: LogIndex;
}

export interface HintsAnswer extends MessageHeader {
  readonly kind: "hints";
  readonly target: NodeId;
  /** Contiguous, starting at the asked index or at `fromIndex`, the higher of them; none above `commitIndex` (R9). */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /** Below this the target has everything, or the sender keeps hints no longer (R17). */
  readonly fromIndex: LogIndex;
}

/** "I have these committed entries for you": asked for by a CatchUpRequest. */
export interface HintOffer extends MessageHeader {
  readonly kind: "hintOffer";
  readonly fromIndex: LogIndex;
  readonly lastIndex: LogIndex;
}

/** Asks for a snapshot of the partition's applied state (R18). `transferId` tells a new request from a stale answer. */
export interface TransferRequest extends MessageHeader {
  readonly kind: "transferRequest";
  readonly transferId: number;
  /** The last key received of this transfer: go on after it. Absent: begin. */
  readonly afterKey?: Uint8Array | undefined;
}

export interface TransferChunk extends MessageHeader {
  readonly kind: "transferChunk";
  readonly transferId: number;
  readonly rows: readonly Row[];
  /** CRC-32 of all keys and values in order. */
  readonly checksum: number;
  /** The applied index that the snapshot shows, and the ballot of that entry. */
  readonly appliedIndex: LogIndex;
  readonly appliedBallot: Ballot;
  readonly last: boolean;
  /** The sender cannot serve it (not a replica, or in a transfer itself). */
  readonly refused: boolean;
}

/** What every message of a scrub begins with. */
export interface ScrubHeader extends MessageHeader {
  /** Names the scrub: the node that began it never uses it twice. */
  readonly scrubId: number;
}

/** Asks for the hash tree of the replica's state exactly as it is at `appliedIndex` (see merkle-tree.ts). */
export interface ScrubRequest extends ScrubHeader {
  readonly kind: "scrubRequest";
  readonly appliedIndex: LogIndex;
}

export interface ScrubReply extends ScrubHeader {
  readonly kind: "scrubReply";
  /** The asked index; without a tree, how far the sender has applied. */
  readonly appliedIndex: LogIndex;
  /** The tree's leaves. Empty: the sender was past the index, did not reach it, or cannot vouch for its data. */
  readonly tree: Uint8Array;
  readonly rowCount: number;
}

/** Asks for rows of the view that the tree was made of. */
export interface ScrubRowsRequest extends ScrubHeader {
  readonly kind: "scrubRowsRequest";
  /** The leaves whose rows are wanted: one bit for each, leaf 0 the lowest of the first byte. */
  readonly leaves: Uint8Array;
  /** Only rows after this key. Absent: from the first one. */
  readonly afterKey?: Uint8Array | undefined;
}

export interface ScrubRows extends ScrubHeader {
  readonly kind: "scrubRows";
  /** As asked: tells this answer from one to an earlier request. */
  readonly afterKey?: Uint8Array | undefined;
  /** In key order, with their versions. */
  readonly rows: readonly Row[];
  /** There are no more. */
  readonly last: boolean;
  /** The view is closed. */
  readonly refused: boolean;
}

export type ScrubQuestion = ScrubRequest | ScrubRowsRequest;
export type ScrubAnswer = ScrubReply | ScrubRows;

/** What a majority of the replicas holds where the receiver holds something else. */
export interface ScrubHeal extends ScrubHeader {
  readonly kind: "scrubHeal";
  /** Rows to be written; those with an empty value are to be deleted. */
  readonly rows: readonly Row[];
  /** The scrub is over: its view can be closed. */
  readonly last: boolean;
  /** The replicas differ and no majority agrees: the receiver must not serve until a transfer has replaced its data. */
  readonly quarantine: boolean;
}

/**
 * "What do you read, how far have you applied, and how far does your log go?" Sent by any node to all voters (R8). The
 * command is that of the read.
 */
export interface QuorumReadRequest extends MessageHeader {
  readonly kind: "quorumRead";
  /** The sender never uses it twice, also not in another life. */
  readonly requestId: number;
  readonly command: Uint8Array;
}

/** Only a voter answers, under the same epoch (see quorum-read.ts). */
export interface QuorumReadReply extends MessageHeader, QuorumReadPart {
  readonly kind: "quorumReadReply";
  readonly requestId: number;
}

/** What a client asks of one partition, in memory and on its way to another node. */
export interface PartitionRequest {
  readonly partition: PartitionId;
  readonly operation: "write" | "read";
  /** Of a write: strong. */
  readonly consistency: Consistency;
  /** Opaque bytes; the partition's machine knows what they mean. */
  readonly command: Uint8Array;
  /** Empty for reads. */
  readonly operationId: string;
  /** An earlier attempt may still be under way: a negative answer is logged, so that one finds it and does nothing (R11). */
  readonly retry: boolean;
  /** An eventual read must show everything up to here (R37); 0: whatever there is. */
  readonly afterIndex: LogIndex;
}

/** A client's request on its way to the replica that can answer it. */
export interface Forward extends PartitionRequest {
  readonly kind: "forward";
  readonly requestId: number;
  readonly timeoutMs: number;
  /** For how long the client may have been trying the operation; counted on by the receiver (R11). Milliseconds. */
  readonly ageMs: number;
  /** How often the request may still be passed on: a loop guard (R12). */
  readonly hopsLeft: number;
  /** See core/request-trace.ts. Empty or absent: the request is not traced. */
  readonly trace?: string | undefined;
}

export interface ForwardReply {
  readonly kind: "forwardReply";
  readonly requestId: number;
  readonly partition: PartitionId;
  readonly result?: Uint8Array | undefined;
  /** Of a write: its entry's index; 0: it has none. */
  readonly index: LogIndex;
  readonly error?:
    | {
        readonly code: ErrorCode;
        readonly message: string;
        readonly outcome: Outcome;
        readonly retryable: boolean;
      }
    | undefined;
  /** The node that answered or that the sender believes to lead; empty when unknown. */
  readonly proposer: NodeId;
}

/** Topology documents and bootstrap messages travel as opaque bytes that `node` understands. */
export interface ControlMessage {
  readonly kind: "control";
  readonly topic: string;
  readonly bytes: Uint8Array;
}

/** For one replica of the receiver (see partition-replica.ts). */
export type ReplicaMessage =
  ConsensusMessage | CatchUpRequest | HintOffer | TransferRequest | TransferChunk | ScrubQuestion | ScrubHeal;

/** About one partition: for a replica, or for what the replicas of a node share. */
export type PartitionMessage =
  ReplicaMessage | ScrubAnswer | QuorumReadRequest | QuorumReadReply | HintRequest | HintsAnswer;

export type PeerMessage = PartitionMessage | Digest | Forward | ForwardReply | ControlMessage;
