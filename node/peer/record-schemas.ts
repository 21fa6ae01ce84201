/**
 * Defines how each kind of PeerMessage is encoded as a peer.proto Record. One schema per kind serves for both writing
 * and reading.
 *
 * A schema is a function that returns the message as an object literal, with the number and type of every field:
 *
 *     matchIndex: io.unsigned(8, message.matchIndex)
 *
 * With a RecordWriter as `io`, this writes the field and returns its value. With a RecordReader, it returns the
 * received value, and `message` is empty. The compiler checks the literal against the message's type, and V8 runs it as
 * fast as separate code for each direction.
 *
 * To add a kind, add its type to replication/messages.ts, its message to peer.proto, and its schema here. List the
 * fields in ascending order of their numbers, because readers rely on it.
 */
import type { Ballot } from "../../core/ballot.js";
import { ERROR_CODES } from "../../core/errors.js";
import type {
  BallotCheck,
  BallotCheckResult,
  Digest,
  ForwardReply,
  LogEntry,
  PeerMessage,
  TransferChunk,
} from "../../replication/messages.js";

/** Needs its own value: a missing depth means 0, because release 0.1.0 sends none. */
const ANY_DEPTH = 127;

/**
 * Implemented by both the writer and the reader. When writing, each method encodes `value` and returns it. When
 * reading, it ignores `value` and returns the decoded field.
 */
export interface FieldIo {
  /** An integer from 0 to 2^53 - 1. */
  unsigned(field: number, value: number): number;
  unsigned32(field: number, value: number): number;
  fixed32(field: number, value: number): number;
  boolean(field: number, value: boolean): boolean;
  /** One of `choices`, encoded as its 1-based index. */
  choice<T extends string>(field: number, choices: readonly T[], value: T): T;
  /** One of `words`, encoded as a string. A word of a later release is read as `otherwise`. */
  word<T extends string>(field: number, words: readonly T[], otherwise: T, value: T): T;
  /** An id or another short name. */
  id(field: number, value: string): string;
  /** Human-readable text, truncated to a maximum length. */
  text(field: number, value: string): string;
  /** Raw bytes. When reading, the result is a view into the frame, not a copy. */
  bytes(field: number, value: Uint8Array): Uint8Array;
  optionalBytes(field: number, value: Uint8Array | undefined): Uint8Array | undefined;
  /** Omitted on the wire if it equals the message's first ballot. */
  ballot(field: number, value: Ballot): Ballot;
  /**
   * Omitted on the wire if it equals the previous entry's ballot or, for the first entry, the message's first ballot.
   */
  entryBallot(field: number, value: Ballot): Ballot;
  optional<T>(field: number, schema: Schema<T>, value: T | undefined): T | undefined;
  list<T>(field: number, schema: Schema<T>, value: readonly T[]): readonly T[];
}

/** A schema must return all fields, including optional ones. */
export type Schema<T> = (io: FieldIo, value: T) => { readonly [Name in keyof Required<T>]: T[Name] };

export interface RecordSchema<T> {
  /** The kind's field number in Record. */
  readonly number: number;
  readonly fields: Schema<T>;
}

const OPERATIONS = ["write", "read"] as const;
const CONSISTENCIES = ["strong", "eventual"] as const;
const OUTCOMES = ["none", "unknown"] as const;

type Failure = NonNullable<ForwardReply["error"]>;

/** The sender and the receiver of a stream's frames. Nearly every ballot belongs to one of them, and then names it by position. */
export type BallotOwners = readonly Omit<Ballot, "round">[];

const entry: Schema<LogEntry> = (io, entry) => ({
  index: io.unsigned(1, entry.index),
  ballot: io.entryBallot(2, entry.ballot),
  bytes: io.bytes(3, entry.bytes),
});

const row: Schema<TransferChunk["rows"][number]> = (io, row) => ({
  key: io.bytes(1, row.key),
  value: io.bytes(2, row.value),
});

const position: Schema<Digest["partitions"][number]> = (io, position) => ({
  partition: io.unsigned32(1, position.partition),
  epoch: io.unsigned(2, position.epoch),
  commitIndex: io.unsigned(3, position.commitIndex),
  appliedIndex: io.unsigned(4, position.appliedIndex),
  commitBallot: io.ballot(5, position.commitBallot),
});

const ballotCheck: Schema<BallotCheck> = (io, check) => ({
  partition: io.unsigned32(1, check.partition),
  epoch: io.unsigned(2, check.epoch),
  ballot: io.entryBallot(3, check.ballot),
});

const ballotCheckResult: Schema<BallotCheckResult> = (io, result) => ({
  isConfirmed: io.boolean(1, result.isConfirmed),
  commitIndex: io.unsigned(2, result.commitIndex),
});

const failure: Schema<Failure> = (io, failure) => ({
  code: io.word(1, ERROR_CODES, "InternalServerError", failure.code),
  message: io.text(2, failure.message),
  outcome: io.choice(3, OUTCOMES, failure.outcome),
  retryable: io.boolean(4, failure.retryable),
});

export const RECORDS: {
  readonly [Kind in PeerMessage["kind"]]: RecordSchema<Extract<PeerMessage, { kind: Kind }>>;
} = {
  accept: record(1, (io, message) => ({
    kind: "accept",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    previousIndex: io.unsigned(4, message.previousIndex),
    previousBallot: io.ballot(5, message.previousBallot),
    commitIndex: io.unsigned(6, message.commitIndex),
    entries: io.list(7, entry, message.entries),
    matchedEverywhere: io.unsigned(8, message.matchedEverywhere),
    traces: io.text(34, message.traces ?? "") || undefined,
  })),
  accepted: record(2, (io, message) => ({
    kind: "accepted",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    matchIndex: io.unsigned(8, message.matchIndex),
  })),
  acceptRefused: record(3, (io, message) => ({
    kind: "acceptRefused",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    nextIndex: io.unsigned(9, message.nextIndex),
    promised: io.ballot(12, message.promised),
  })),
  confirm: record(4, (io, message) => ({
    kind: "confirm",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    commitIndex: io.unsigned(6, message.commitIndex),
    round: io.unsigned(10, message.round),
  })),
  confirmed: record(5, (io, message) => ({
    kind: "confirmed",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    round: io.unsigned(10, message.round),
  })),
  forward: record(6, (io, message) => ({
    kind: "forward",
    requestId: io.unsigned(1, message.requestId),
    partition: io.unsigned32(2, message.partition),
    operation: io.choice(3, OPERATIONS, message.operation),
    consistency: io.choice(4, CONSISTENCIES, message.consistency),
    command: io.bytes(5, message.command),
    operationId: io.id(6, message.operationId),
    timeoutMs: io.unsigned32(7, wholeMs(message.timeoutMs)),
    hopsLeft: io.unsigned32(8, message.hopsLeft),
    retry: io.boolean(9, message.retry),
    ageMs: io.unsigned(10, wholeMs(message.ageMs)),
    afterIndex: io.unsigned(11, message.afterIndex),
    trace: io.id(12, message.trace ?? "") || undefined,
    depth: depthOf(io.unsigned32(13, message.depth ?? ANY_DEPTH)),
    principal: io.text(14, message.principal ?? "") || undefined,
  })),
  forwardReply: record(7, (io, message) => ({
    kind: "forwardReply",
    requestId: io.unsigned(1, message.requestId),
    partition: io.unsigned32(2, message.partition),
    result: io.optionalBytes(3, message.result),
    error: io.optional(4, failure, message.error),
    leader: io.id(5, message.leader),
    index: io.unsigned(6, message.index),
    isMoved: io.boolean(7, message.isMoved ?? false) || undefined,
    usedMicroseconds: io.unsigned(8, message.usedMicroseconds),
  })),
  digest: record(8, (io, message) => ({
    kind: "digest",
    partitions: io.list(1, position, message.partitions),
    wallMs: io.unsigned(2, message.wallMs),
  })),
  preVote: record(9, (io, message) => ({
    kind: "preVote",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
  })),
  preVoteReply: record(10, (io, message) => ({
    kind: "preVoteReply",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    granted: io.boolean(11, message.granted),
    promised: io.ballot(12, message.promised),
  })),
  prepare: record(11, (io, message) => ({
    kind: "prepare",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    lastBallot: io.ballot(13, message.lastBallot),
    lastIndex: io.unsigned(14, message.lastIndex),
  })),
  promised: record(12, (io, message) => ({
    kind: "promised",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    commitIndex: io.unsigned(6, message.commitIndex),
    granted: io.boolean(11, message.granted),
    promised: io.ballot(12, message.promised),
    lastBallot: io.ballot(13, message.lastBallot),
    lastIndex: io.unsigned(14, message.lastIndex),
  })),
  fetch: record(13, (io, message) => ({
    kind: "fetch",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    fromIndex: io.unsigned(15, message.fromIndex),
  })),
  fetched: record(14, (io, message) => ({
    kind: "fetched",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    entries: io.list(7, entry, message.entries),
    lastIndex: io.unsigned(14, message.lastIndex),
    trimmed: io.boolean(16, message.trimmed),
  })),
  takeOver: record(15, (io, message) => ({
    kind: "takeOver",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
  })),
  catchUp: record(16, (io, message) => ({
    kind: "catchUp",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    fromIndex: io.unsigned(15, message.fromIndex),
  })),
  caughtUp: record(17, (io, message) => ({
    kind: "caughtUp",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    commitIndex: io.unsigned(6, message.commitIndex),
    entries: io.list(7, entry, message.entries),
    trimmed: io.boolean(16, message.trimmed),
  })),
  transferRequest: record(18, (io, message) => ({
    kind: "transferRequest",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    transferId: io.unsigned(17, message.transferId),
    afterKey: io.optionalBytes(18, message.afterKey),
  })),
  transferChunk: record(19, (io, message) => ({
    kind: "transferChunk",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    transferId: io.unsigned(17, message.transferId),
    rows: io.list(19, row, message.rows),
    checksum: io.fixed32(20, message.checksum),
    appliedIndex: io.unsigned(21, message.appliedIndex),
    appliedBallot: io.ballot(22, message.appliedBallot),
    last: io.boolean(23, message.last),
    refused: io.boolean(24, message.refused),
    overdue: io.boolean(25, message.overdue),
  })),
  control: record(20, (io, message) => ({
    kind: "control",
    topic: io.id(1, message.topic),
    bytes: io.bytes(2, message.bytes),
  })),
  scrubRequest: record(21, (io, message) => ({
    kind: "scrubRequest",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    appliedIndex: io.unsigned(21, message.appliedIndex),
    scrubId: io.unsigned(25, message.scrubId),
  })),
  scrubReply: record(22, (io, message) => ({
    kind: "scrubReply",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    appliedIndex: io.unsigned(21, message.appliedIndex),
    scrubId: io.unsigned(25, message.scrubId),
    tree: io.bytes(26, message.tree),
    rowCount: io.unsigned(27, message.rowCount),
  })),
  scrubRowsRequest: record(23, (io, message) => ({
    kind: "scrubRowsRequest",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    afterKey: io.optionalBytes(18, message.afterKey),
    scrubId: io.unsigned(25, message.scrubId),
    leaves: io.bytes(28, message.leaves),
  })),
  scrubRows: record(24, (io, message) => ({
    kind: "scrubRows",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    afterKey: io.optionalBytes(18, message.afterKey),
    rows: io.list(19, row, message.rows),
    last: io.boolean(23, message.last),
    refused: io.boolean(24, message.refused),
    scrubId: io.unsigned(25, message.scrubId),
  })),
  scrubHeal: record(25, (io, message) => ({
    kind: "scrubHeal",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    rows: io.list(19, row, message.rows),
    last: io.boolean(23, message.last),
    scrubId: io.unsigned(25, message.scrubId),
    quarantine: io.boolean(29, message.quarantine),
  })),
  quorumRead: record(26, (io, message) => ({
    kind: "quorumRead",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    requestId: io.unsigned(30, message.requestId),
    command: io.bytes(31, message.command),
    principal: io.text(32, message.principal ?? "") || undefined,
  })),
  quorumReadReply: record(27, (io, message) => ({
    kind: "quorumReadReply",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    lastIndex: io.unsigned(14, message.lastIndex),
    appliedIndex: io.unsigned(21, message.appliedIndex),
    requestId: io.unsigned(30, message.requestId),
    result: io.bytes(32, message.result),
  })),
  hintRequest: record(28, (io, message) => ({
    kind: "hintRequest",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    fromIndex: io.unsigned(15, message.fromIndex),
    target: io.id(33, message.target),
  })),
  hints: record(29, (io, message) => ({
    kind: "hints",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    commitIndex: io.unsigned(6, message.commitIndex),
    entries: io.list(7, entry, message.entries),
    fromIndex: io.unsigned(15, message.fromIndex),
    target: io.id(33, message.target),
  })),
  hintOffer: record(30, (io, message) => ({
    kind: "hintOffer",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    lastIndex: io.unsigned(14, message.lastIndex),
    fromIndex: io.unsigned(15, message.fromIndex),
  })),
  commitRequest: record(31, (io, message) => ({
    kind: "commitRequest",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    requestNumber: io.unsigned(10, message.requestNumber),
  })),
  commitReply: record(32, (io, message) => ({
    kind: "commitReply",
    partition: io.unsigned32(1, message.partition),
    epoch: io.unsigned(2, message.epoch),
    ballot: io.ballot(3, message.ballot),
    commitIndex: io.unsigned(6, message.commitIndex),
    requestNumber: io.unsigned(10, message.requestNumber),
  })),
  barrierRequest: record(33, (io, message) => ({
    kind: "barrierRequest",
    requestId: io.unsigned(1, message.requestId),
    checks: io.list(2, ballotCheck, message.checks),
  })),
  barrierReply: record(34, (io, message) => ({
    kind: "barrierReply",
    requestId: io.unsigned(1, message.requestId),
    results: io.list(2, ballotCheckResult, message.results),
  })),
};

function record<T>(number: number, fields: Schema<T>): RecordSchema<T> {
  return { number, fields };
}

/** Rounds a duration up to whole milliseconds, so that forwarding never understates a request's age. */
function wholeMs(ms: number): number {
  return Math.max(0, Math.ceil(ms));
}

function depthOf(depth: number): number | undefined {
  return depth === ANY_DEPTH ? undefined : depth;
}
